// Tests what is charged for a job that vanishes from an IPP printer before a page was counted.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CountingProfile, judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { createPassingHabits } from "#domain/printers/printer-habits.ts";
import { buildIppEvidence, emptyReadingSummary } from "#printing/printers/drivers/ipp/ipp-evidence.ts";
import { type JobSighting, type WatchedJob, watchJob } from "#printing/printers/drivers/ipp/ipp-watch.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";

const expected = { impressions: 10, copies: 1, duplex: false };
const printing = (impressions: number): JobSighting => ({ state: "processing", reasons: [], impressions });

/** Returns a function that follows a job through these sightings, after which the idle printer knows it no more. */
function createPrinter(counting: CountingProfile) {
  let now = 0;
  const clock: Clock = { ...systemClock, monotonic: () => now, sleep: async (ms) => void (now += ms) };
  const counter = { countsWhilePrinting: false };
  return async (...sightings: JobSighting[]) => {
    const view: WatchedJob = {
      poll: async () => sightings.shift() ?? "gone",
      cancel: async () => false,
      status: async () => ({ state: "idle", reasons: [] }),
      lastByteAt: () => undefined,
      hasDocument: true,
      unanswered: false,
      mayBeSetAside: false,
    };
    const deps = { clock, view, habits: createPassingHabits(), progress: () => undefined, expected, counter };
    const ended = await watchJob(deps, new AbortController().signal, emptyReadingSummary);
    const evidence = buildIppEvidence(ended.seen, ended.final ?? "unknown", true, ended);
    const { impressions, verified, review } = judgeEvidence(evidence, expected, counting);
    return [impressions, verified, review];
  };
}

test("a job that vanishes at a count of 0 is not charged if the printer counts while it prints", async () => {
  const print = createPrinter("none");
  assert.deepEqual(await print(printing(0)), [10, false, undefined], "it may count only at the end");
  assert.deepEqual(await print(printing(0), printing(9)), [10, false, undefined]);
  assert.deepEqual(await print(printing(0)), [0, false, "printer-lost"]);
});

test("a job that vanishes from a printer that was never seen at work is listed for review", async () => {
  assert.deepEqual(await createPrinter("none")(), [10, false, "no-count"]);
});

test("a job that vanishes at a count of 0 is listed for review if calibration has proven that count", async () => {
  const print = createPrinter({ perCopy: false, countsBlankBacks: false, calibratedAt: 0, source: "ipp" });
  assert.deepEqual(await print(printing(0)), [10, false, "no-count"]);
});
