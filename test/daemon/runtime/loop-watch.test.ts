// Tests that event-loop stalls are reported if the box caused them, but not if other programs had the CPU.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { watchLoop } from "#runtime/loop-watch.ts";
import { ManualClock } from "#test/fakes/clock.ts";

function startWatch() {
  const clock = new ManualClock();
  const thread = { workedMs: 0, closed: 0, endTurn: (): void => undefined };
  const watch = watchLoop(clock, () => (thread.workedMs += 600), {
    workedMs: () => thread.workedMs,
    onEachTurn: (listener) => (thread.endTurn = listener),
    close: () => thread.closed++,
  });
  const takeTurn = (workedMs: number, waitedMs = 0): void => {
    thread.workedMs += workedMs;
    clock.advance(workedMs + waitedMs);
    thread.endTurn();
  };
  return { clock, thread, watch, takeTurn };
}

test("event-loop stall statistics exclude start-up, waiting and runs of short turns, and need no timer", () => {
  const { clock, thread, watch, takeTurn } = startWatch();
  takeTurn(0, 5_020);
  assert.deepEqual(watch.delays(), { longestMs: 0, long: 0, totalMs: 0 });
  assert.equal(clock.waiting, 0);
  takeTurn(30);
  for (let turn = 0; turn < 200; turn++) takeTurn(1);
  assert.deepEqual(watch.delays(), { longestMs: 30, long: 0, totalMs: 0 });
  takeTurn(80);
  takeTurn(10, 300);
  assert.deepEqual(watch.delays(), { longestMs: 80, long: 1, totalMs: 80 });
  watch.stop();
  assert.equal(thread.closed, 1);
});

test("the event-loop statistics include a stall as soon as it ends, even one that overlaps the end of start-up", () => {
  const { thread, watch, takeTurn } = startWatch();
  takeTurn(200);
  takeTurn(8_000);
  assert.deepEqual(watch.delays(), { longestMs: 8_000, long: 1, totalMs: 8_000 });
  thread.workedMs += 1_000;
  assert.deepEqual(watch.delays(), { longestMs: 8_000, long: 2, totalMs: 9_000 });
  takeTurn(0, 20);
  assert.equal(watch.delays().long, 2);
});

test("200 ms of computation on the main thread is recorded as an event-loop stall", async (t) => {
  const started = Promise.withResolvers<void>();
  const soon: Clock = { ...systemClock, after: (ms, act) => systemClock.after(Math.min(ms, 20), act) };
  const loop = watchLoop(soon, started.resolve);
  t.after(loop.stop);
  await started.promise;
  // Include system time, because reading the CPU usage is mostly kernel work.
  const spent = (): number => {
    const { user, system } = process.threadCpuUsage();
    return user + system;
  };
  const until = spent() + 200_000;
  while (spent() < until);
  while (loop.delays().long === 0) await systemClock.sleep(5);
  assert.ok(loop.delays().longestMs > 50);
});
