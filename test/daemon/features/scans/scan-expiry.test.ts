// Tests that scans are kept by the calendar, and that a step of the clock deletes none.

import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { ManualClock, testStart } from "#test/fakes/clock.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { amelie, createScanFixture, pdf, scanner } from "./scan-fixture.ts";

test("a stored scan is deleted after fourteen days, but not because the box's clock jumps ahead", async (t) => {
  const steady = new ManualClock();
  let aheadMs = 0;
  const clock: Clock = {
    now: () => steady.now() + aheadMs,
    monotonic: () => steady.monotonic(),
    after: (ms, act) => steady.after(ms, act),
    sleep: (ms, signal) => steady.sleep(ms, signal),
    timeout: (ms) => steady.timeout(ms),
  };
  const fixture = await createScanFixture(t, clock);
  await fixture.scans.take({ scanner, document: Readable.from([Buffer.from("%PDF-1.4\n%%EOF")]) });
  await fixture.scans.close();
  const countAfterStart = async (): Promise<number> => {
    await (await fixture.again()).close();
    return fixture.store.list().length;
  };
  aheadMs = 400 * dayMs;
  fixture.time.state = "stepped";
  assert.equal(await countAfterStart(), 1);
  fixture.time.state = "network";
  aheadMs = 13 * dayMs;
  assert.equal(await countAfterStart(), 1);
  aheadMs = 15 * dayMs;
  assert.equal(await countAfterStart(), 0);
});

test("a scan that could not be delivered to the cloud is kept for ninety days", async (t) => {
  let days = 0;
  const fixture = await createScanFixture(t, { ...systemClock, now: () => testStart + days * dayMs });
  fixture.time.state = "network";
  await fixture.scans.take({ scanner, owner: amelie, to: "cloud", document: Readable.from([pdf]) });
  await untilEqual("the scan's problem", () => fixture.store.list()[0]?.problem, "cloud-off");
  await fixture.scans.close();
  const counts: number[] = [];
  for (days of [15, 91]) {
    await (await fixture.again()).close();
    counts.push(fixture.store.list().length);
  }
  assert.deepEqual(counts, [1, 0]);
});
