// Tests that event-loop stalls are reported if the box caused them, but not if other programs had the CPU.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Clock, systemClock } from "../../../daemon/runtime/clock.ts";
import { watchLoop } from "../../../daemon/runtime/loop-watch.ts";
import { ManualClock } from "../../fakes/clock.ts";

test("event-loop stall statistics exclude start-up and time spent waiting for the CPU", () => {
  const clock = new ManualClock();
  const due = clock.monotonic.bind(clock);
  let late = 0;
  let waited = 0;
  let closed = 0;
  clock.monotonic = () => due() + late;
  const loop = watchLoop(clock, () => (late += 500), { ms: () => waited, close: () => closed++ });
  /** Makes the next 20 ms timer fire `ms` late. */
  const isLate = (ms: number): void => {
    late += ms;
    clock.advance(20);
  };
  clock.advance(5_020);
  assert.deepEqual(loop.delays(), { longestMs: 0, long: 0, totalMs: 0 });
  isLate(30);
  assert.deepEqual(loop.delays(), { longestMs: 30, long: 0, totalMs: 0 });
  isLate(80);
  assert.deepEqual(loop.delays(), { longestMs: 80, long: 1, totalMs: 80 });
  waited += 300;
  isLate(310);
  assert.deepEqual(loop.delays(), { longestMs: 80, long: 1, totalMs: 80 });
  loop.stop();
  assert.deepEqual([clock.waiting, closed], [0, 1]);
});

test("the event-loop statistics include a stall as soon as it ends, even one that overlaps the end of start-up", () => {
  const clock = new ManualClock();
  const due = clock.monotonic.bind(clock);
  let late = 0;
  clock.monotonic = () => due() + late;
  const loop = watchLoop(clock, () => undefined, { ms: () => 0, close: () => undefined });
  late += 200;
  clock.advance(20);
  late += 8_000;
  clock.advance(5_000);
  assert.deepEqual(loop.delays(), { longestMs: 8_000, long: 1, totalMs: 8_000 });
  late += 1_020;
  assert.deepEqual(loop.delays(), { longestMs: 8_000, long: 2, totalMs: 9_000 });
  clock.advance(20);
  assert.equal(loop.delays().long, 2);
  loop.stop();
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
