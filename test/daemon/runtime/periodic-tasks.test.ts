// Tests periodic tasks and orderly shutdown.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createLog } from "#runtime/logs/log.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { createShutdown } from "#runtime/shutdown.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function createCollectingLog() {
  const lines: string[] = [];
  return { lines, log: createLog({ level: "info", sink: { write: (line) => void lines.push(line) } }) };
}

test("frequent tasks that began at different moments run on the same beats, and a rare one keeps its time", async () => {
  const clock = new ManualClock();
  const { log } = createCollectingLog();
  const runs = [() => 500, 2_000, 5_000, 20_000].map((ms) => {
    const times: number[] = [];
    clock.advance(200);
    runEvery(ms, "looking", () => void times.push(clock.monotonic()), { clock, log });
    return times;
  });
  while (clock.monotonic() < 21_000) {
    await flushPromises();
    clock.advance(100);
  }
  assert.deepEqual(
    runs.map((times) => times.slice(0, 2)),
    [[500, 1_000], [2_000, 4_000], [5_000, 10_000], [20_800]],
  );
});

test("a periodic task's runs never overlap, and continue after one throws", async () => {
  const clock = new ManualClock();
  const { log, lines } = createCollectingLog();
  let runs = 0;
  let finish: () => void = () => {};
  const schedule = runEvery(
    1000,
    "looking",
    async () => {
      runs++;
      if (runs === 2) throw new Error("not this time");
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
    },
    { clock, log },
  );
  clock.advance(999);
  assert.equal(runs, 0);
  clock.advance(1);
  assert.equal(runs, 1);
  clock.advance(10_000);
  assert.equal(runs, 1, "the first still runs");
  const joined = schedule.runNow();
  finish();
  await joined;
  assert.equal(runs, 1, "soon joins the run under way");
  clock.advance(1000);
  await flushPromises();
  assert.equal(runs, 2);
  assert.match(lines[0] ?? "", /"work":"looking".*not this time/);
  clock.advance(1000);
  assert.equal(runs, 3);
  const stopping = schedule.stop();
  let stopped = false;
  void stopping.then(() => {
    stopped = true;
  });
  await flushPromises();
  assert.equal(stopped, false, "stop waits for the run under way");
  finish();
  await stopping;
  clock.advance(10_000);
  await schedule.runNow();
  assert.deepEqual([runs, clock.waiting], [3, 0]);
});

test("shutdown runs in reverse start order, and a failing or hanging step does not block the rest", async () => {
  const clock = new ManualClock();
  const { log } = createCollectingLog();
  const order: string[] = [];
  const shutdown = createShutdown({ clock, log, limitMs: 5000 });
  shutdown.add("store", () => void order.push("store"));
  shutdown.add("hanging", () => {
    order.push("hanging");
    return new Promise(() => {});
  });
  shutdown.add("failing", async () => {
    order.push("failing");
    throw new Error("already gone");
  });
  shutdown.add("doors", async () => void order.push("doors"));
  assert.equal(shutdown.begun, false);
  const ending = shutdown.run("test");
  while (order.length < 3) await flushPromises();
  await flushPromises();
  assert.deepEqual(order, ["doors", "failing", "hanging"]);
  assert.equal(shutdown.begun, true);
  clock.advance(5000);
  assert.deepEqual(await ending, ["failing", "hanging"]);
  assert.deepEqual(order, ["doors", "failing", "hanging", "store"]);
  assert.deepEqual(await shutdown.run("again"), ["failing", "hanging"]);
  assert.equal(order.length, 4);
  assert.equal(clock.waiting, 0);
});
