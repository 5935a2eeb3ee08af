// Tests the bounded queue: ordering, limits, priorities without starvation, and a shutdown that leaves
// nothing waiting.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BoundedQueue, createBoundedQueue } from "#runtime/bounded-queue.ts";
import { isFault } from "#runtime/faults.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { fc } from "#test/runner/properties.ts";

const queueOf = (clock: ManualClock, more: { maxRunning?: number; maxWaiting?: number } = {}): BoundedQueue =>
  createBoundedQueue({ name: "test", clock, maxRunning: 1, maxWaiting: 10, maxPauseMs: 5_000, ...more });

/** Creates a task that finishes when `end` is called. */
function work<T>(result: T): { run: () => Promise<T>; end: () => void; started: Promise<void> } {
  const begun = Promise.withResolvers<void>();
  const done = Promise.withResolvers<T>();
  return {
    run: () => {
      begun.resolve();
      return done.promise;
    },
    end: () => done.resolve(result),
    started: begun.promise,
  };
}

const flushPromises = async (): Promise<void> => {
  for (let i = 0; i < 20; i++) await Promise.resolve();
};

test("queued tasks start in arrival order, within the concurrency limit", async () => {
  const queue = queueOf(new ManualClock(), { maxRunning: 2 });
  const order: number[] = [];
  const works = [0, 1, 2, 3].map((n) => work(n));
  const results = works.map(({ run }, n) =>
    queue.run(() => {
      order.push(n);
      return run();
    }),
  );
  await flushPromises();
  assert.deepEqual(order, [0, 1]);
  works[1]?.end();
  assert.equal(await results[1], 1);
  await works[2]?.started;
  assert.deepEqual(order, [0, 1, 2]);
  for (const { end } of works) end();
  assert.deepEqual(await Promise.all(results), [0, 1, 2, 3]);
});

test("a full task queue refuses as overloaded, and accepts again when there is room", async () => {
  const queue = queueOf(new ManualClock(), { maxWaiting: 1 });
  const first = work("a");
  const second = work("b");
  const running = queue.run(first.run);
  const waiting = queue.run(second.run);
  await assert.rejects(
    queue.run(async () => "c"),
    (error) => isFault(error, "overloaded") && error.retry === "later",
  );
  first.end();
  await running;
  const third = queue.run(async () => "c");
  second.end();
  assert.deepEqual(await Promise.all([waiting, third]), ["b", "c"]);
});

test("a full task queue refuses a further task even while a pause leaves some of its slots idle", async () => {
  const queue = queueOf(new ManualClock(), { maxRunning: 3, maxWaiting: 1 });
  const first = work("a");
  const running = queue.run(first.run);
  const resume = queue.pause();
  const waiting = queue.run(async () => "b");
  const refused = queue.run(async () => "c");
  assert.equal(queue.waiting, 1);
  await assert.rejects(refused, (error) => isFault(error, "overloaded"));
  resume();
  first.end();
  assert.deepEqual(await Promise.all([running, waiting]), ["a", "b"]);
});

test("a paused task queue starts nothing until the pause times out, and then runs one task at a time", async () => {
  const clock = new ManualClock();
  const queue = queueOf(clock, { maxRunning: 2 });
  const resume = queue.pause();
  const works = [work(0), work(1)];
  const results = works.map(({ run }) => queue.run(run));
  await flushPromises();
  assert.equal(queue.running, 0);
  clock.advance(4_999);
  assert.equal(queue.running, 0);
  clock.advance(1);
  assert.equal(queue.running, 1);
  works[0]?.end();
  await works[1]?.started;
  works[1]?.end();
  await Promise.all(results);
  resume();
  resume(); // calling it twice is harmless
  assert.equal(await queue.run(async () => "free"), "free");
});

test("a task queue that was paused twice starts tasks only after both pauses have ended", async () => {
  const queue = queueOf(new ManualClock());
  const one = queue.pause();
  const two = queue.pause();
  const waiting = queue.run(async () => "done");
  one();
  await flushPromises();
  assert.equal(queue.waiting, 1);
  two();
  assert.equal(await waiting, "done");
});

test("an aborted task leaves the queue, and the next moves up", async () => {
  const queue = queueOf(new ManualClock());
  const first = work("a");
  const running = queue.run(first.run);
  const giveUp = new AbortController();
  let ran = false;
  const left = queue.run(async () => (ran = true), { signal: giveUp.signal });
  const after = queue.run(async () => "c");
  giveUp.abort(new Error("gone home"));
  await assert.rejects(left, /gone home/);
  first.end();
  assert.deepEqual([await running, await after, ran], ["a", "c", false]);
  await assert.rejects(
    queue.run(async () => "d", { signal: giveUp.signal }),
    /gone home/,
  );
});

test("a task that throws frees its slot", async () => {
  const queue = queueOf(new ManualClock());
  await assert.rejects(
    queue.run(() => Promise.reject(new Error("broke"))),
    /broke/,
  );
  assert.equal(await queue.run(async () => 1), 1);
});

test("closing the queue rejects waiting tasks and waits for running ones", async () => {
  const queue = queueOf(new ManualClock());
  const first = work("a");
  const running = queue.run(first.run);
  const waiting = queue.run(async () => "b");
  const refused = assert.rejects(waiting, (error) => isFault(error, "overloaded"));
  let closed = false;
  const closing = queue.close().then(() => (closed = true));
  await refused;
  assert.equal(closed, false);
  first.end();
  await closing;
  assert.equal(await running, "a");
  await assert.rejects(
    queue.run(async () => "c"),
    (error) => isFault(error, "overloaded"),
  );
});

test("under random operations the task queue never exceeds its running and waiting limits, and every task ends", async () => {
  const step = fc.oneof(
    fc.record({
      kind: fc.constant("come" as const),
      fails: fc.boolean(),
    }),
    fc.record({ kind: fc.constant("end" as const) }),
    fc.record({ kind: fc.constant("pause" as const) }),
    fc.record({ kind: fc.constant("resume" as const) }),
    fc.record({ kind: fc.constant("wait" as const), ms: fc.integer({ min: 1, max: 6_000 }) }),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: "max" }), async (steps) => {
      const clock = new ManualClock();
      const queue = queueOf(clock, { maxRunning: 3, maxWaiting: 5 });
      const ends: (() => void)[] = [];
      const resumes: (() => void)[] = [];
      const settled: Promise<unknown>[] = [];
      for (const one of steps) {
        if (one.kind === "come") {
          const held = work("x");
          const started = queue.run(async () => {
            ends.push(held.end);
            await held.run();
            if (one.fails) throw new Error("fails");
          });
          settled.push(started.catch(() => {}));
        } else if (one.kind === "end") ends.shift()?.();
        else if (one.kind === "pause") resumes.push(queue.pause());
        else if (one.kind === "resume") resumes.shift()?.();
        else clock.advance(one.ms);
        await flushPromises();
        assert.ok(queue.running <= 3 && queue.waiting <= 5);
      }
      for (const resume of resumes) resume();
      for (await flushPromises(); queue.running > 0; await flushPromises())
        for (const end of ends.splice(0)) end();
      await queue.idle();
      await Promise.all(settled);
    }),
    { numRuns: 200 },
  );
});
