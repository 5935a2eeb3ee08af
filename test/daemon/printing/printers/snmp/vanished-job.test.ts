// Tests what a printer's lifetime counter proves about a job that has vanished from the printer's list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Evidence, endUntoldReason, judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { LifeCountEvidence } from "#printing/printers/snmp/page-evidence.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";

test("a vanished job is not charged if a counter that has counted before stands still", async () => {
  let [seconds, count] = [0, 0];
  const sleep = async (): Promise<void> => void seconds++;
  const clock: Clock = { ...systemClock, monotonic: () => seconds * 1000, sleep };
  const readCount = () => ({ unit: "impressions", count }) as const;
  const moment = async () => ({ model: "", reasons: [], state: "idle" as const, count: readCount() });
  const lifeCount = new LifeCountEvidence({ moment }, clock);
  const expected = { impressions: 3, copies: 1, duplex: false };
  const vanished: Evidence = { source: "ipp", final: "completed", sent: true, reasons: [endUntoldReason] };
  const charge = async (sidesOut: number): Promise<number> => {
    const { signal } = new AbortController();
    const job = { before: readCount(), expected, progress: () => undefined, signal };
    count += sidesOut;
    return judgeEvidence(await lifeCount.addPages(vanished, job), expected, undefined).impressions;
  };
  assert.equal(await charge(0), 3, "this counter may never count");
  assert.deepEqual([await charge(3), await charge(0), await charge(0), await charge(3)], [3, 0, 0, 3]);
});
