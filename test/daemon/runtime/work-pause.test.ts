// Tests that long work waits for a release, and that no number of releases starves it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { maxOwedMs, maxPauseMs, WorkPause } from "#runtime/work-pause.ts";
import { ManualClock } from "#test/fakes/clock.ts";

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

test("a pause ends at a time limit, and neither a later release nor an earlier one changes its end", async () => {
  const clock = new ManualClock();
  const pause = new WorkPause(clock);
  const endFirst = pause.begin();
  clock.after(50, () => pause.begin());
  assert.equal(await measureWait(clock, pause), maxPauseMs);
  pause.begin();
  endFirst();
  assert.equal(await measureWait(clock, pause), maxPauseMs);
});

test("each of a row of releases has its pause, and an endless row leaves background work half of the time", async () => {
  const clock = new ManualClock();
  const pause = new WorkPause(clock);
  clock.advance(60_000); // quiet time must not be saved up for later pauses
  const start = clock.monotonic();
  const waits: number[] = [];
  while (clock.monotonic() - start < 10_000) {
    pause.begin();
    waits.push(await measureWait(clock, pause));
    clock.advance(1);
  }
  assert.equal(waits.indexOf(0), 1 + maxOwedMs / maxPauseMs);
  const pausedMs = waits.reduce((sum, ms) => sum + ms);
  const workedMs = waits.length;
  assert.ok(pausedMs - workedMs <= maxOwedMs + maxPauseMs, `paused ${pausedMs} ms, worked ${workedMs} ms`);
});
