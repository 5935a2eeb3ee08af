// Tests that each request waits until the box has caught up with recent changes. If a component of the box is
// stuck, only the first requests are delayed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCatchUp, maxCatchUpMs } from "#runtime/catch-up.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const isResolved = (promise: Promise<void>): Promise<boolean> =>
  Promise.race([promise.then(() => true), yieldToEventLoop().then(() => false)]);

test("a request waits until recent jobs and ledger rows have been written, and leaves no timer behind", async () => {
  const clock = new ManualClock();
  const jobs = Promise.withResolvers<void>();
  const ledger = Promise.withResolvers<void>();
  const request = createCatchUp([() => jobs.promise, () => ledger.promise], clock)();
  jobs.resolve();
  assert.equal(await isResolved(request), false);
  ledger.resolve();
  assert.equal(await isResolved(request), true);
  assert.equal(clock.waiting, 0);
});

test("after one request times out waiting for the ledger to be written, later ones do not wait until that write has finished", async () => {
  const clock = new ManualClock();
  let ledger = Promise.withResolvers<void>();
  const catchUp = createCatchUp([() => ledger.promise], clock);
  const first = catchUp();
  clock.advance(maxCatchUpMs);
  assert.equal(await isResolved(first), true);
  assert.equal(await isResolved(catchUp()), true);

  ledger.resolve();
  await yieldToEventLoop();
  ledger = Promise.withResolvers<void>();
  assert.equal(await isResolved(catchUp()), false);
});
