// Tests when commits and inspections wait for a burst of jobs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommitBatches } from "#printing/jobs/commit-batches.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/**
 * Sends jobs for two seconds, and returns the times at which an inspector that is never busy got its turn.
 */
async function turnsOfInspection(jobsIn10Ms: number): Promise<number[]> {
  const clock = new ManualClock();
  const batches = new CommitBatches(clock);
  const turns: number[] = [];
  let isWaiting = false;
  while (clock.monotonic() < 2_000) {
    for (let job = 0; job < jobsIn10Ms; job++) {
      batches.countJob();
      void batches.wait();
    }
    if (!isWaiting) {
      isWaiting = true;
      void batches.yieldToBurst().then(() => {
        turns.push(clock.monotonic());
        isWaiting = false;
      });
    }
    await clock.advance(10);
  }
  return turns;
}

test("document inspection is not postponed at a hundred jobs a second", async () => {
  assert.equal((await turnsOfInspection(1)).length, 200);
});

test("during a burst of jobs, document inspection still runs every half second", async () => {
  const halfSeconds = (await turnsOfInspection(20)).map((ms) => Math.floor(ms / 500));
  assert.deepEqual(halfSeconds, [1, 2, 3]);
});
