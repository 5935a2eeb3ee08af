// Tests that long work waits for a release, and that no number of releases starves it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { maxPauseMs, WorkPause } from "../../../daemon/runtime/work-pause.ts";
import { ManualClock } from "../../fakes/clock.ts";

/** Returns how long work has to wait on the test's clock. */
async function measureWait(clock: ManualClock, pause: WorkPause): Promise<number> {
  const start = clock.monotonic();
  const isOver = pause.wait().then(() => true);
  while ((await Promise.race([isOver, new Promise(setImmediate)])) !== true) clock.advance(1);
  return clock.monotonic() - start;
}

test("background work waits while a pause is in force, and runs without delay otherwise", async () => {
  const clock = new ManualClock();
  const pause = new WorkPause(clock);
  assert.equal(await measureWait(clock, pause), 0);
  clock.after(20, pause.begin());
  assert.equal(await measureWait(clock, pause), 20);
});

test("a pause of background work ends at a time limit, and the work then runs equally long before it can be paused again", async () => {
  const clock = new ManualClock();
  const pause = new WorkPause(clock);
  const endFirst = pause.begin();
  clock.after(50, () => pause.begin());
  assert.equal(await measureWait(clock, pause), maxPauseMs);
  clock.advance(maxPauseMs - 1);
  pause.begin();
  assert.equal(await measureWait(clock, pause), 0);
  clock.advance(1);
  pause.begin();
  endFirst();
  assert.equal(await measureWait(clock, pause), maxPauseMs);
});
