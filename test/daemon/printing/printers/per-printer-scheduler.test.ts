// Tests that each printer gets one job at a time.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createPrinterQueues,
  maxPileGapMs,
  maxPrinterWaitMs,
  maxWaitingPerPrinter,
  pileOpenMs,
} from "#printing/printers/per-printer-scheduler.ts";
import { isFault } from "#runtime/faults.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/** Lets pending promise callbacks run. */
const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const never = new AbortController().signal;

function gate(): { open: () => void; passed: Promise<void> } {
  let open = (): void => undefined;
  const passed = new Promise<void>((resolve) => (open = resolve));
  return { open, passed };
}

test("a printer's jobs run in arrival order, and each learns its queue position", async () => {
  const lanes = createPrinterQueues<string>(new ManualClock());
  const gates: ReturnType<typeof gate>[] = [gate(), gate(), gate()];
  const notices: string[] = [];
  const ran: number[] = [];
  const run = (i: number, passed: Promise<void>): Promise<void> => {
    ran.push(i);
    return passed;
  };
  const running = gates.map(({ passed }, i) =>
    lanes.runExclusive(
      "p",
      never,
      (ahead) => notices.push(`${i}:${ahead}`),
      () => run(i, passed),
    ),
  );
  await flushPromises();
  assert.deepEqual([ran, lanes.length("p")], [[0], 3]);
  await lanes.runExclusive(
    "other",
    never,
    () => assert.fail(),
    async () => undefined,
  );
  for (const [i, { open }] of gates.entries()) {
    open();
    await running[i];
    await flushPromises();
  }
  assert.deepEqual([ran, notices, lanes.length("p")], [[0, 1, 2], ["1:1", "2:2", "2:1"], 0]);
});

test("a job that fails or stops waiting frees its place in the printer's queue", async () => {
  const lanes = createPrinterQueues<string>(new ManualClock());
  const first = gate();
  const stop = new AbortController();
  const failing = lanes.runExclusive(
    "p",
    never,
    () => undefined,
    async () => {
      await first.passed;
      throw new Error("broken");
    },
  );
  const waiting = lanes.runExclusive(
    "p",
    stop.signal,
    () => undefined,
    async () => assert.fail(),
  );
  const third = lanes.runExclusive(
    "p",
    never,
    () => undefined,
    async () => "done",
  );
  stop.abort();
  await assert.rejects(waiting, (error) => isFault(error, "printer-failed"));
  first.open();
  await assert.rejects(failing, /broken/);
  assert.equal(await third, "done");
  await assert.rejects(
    lanes.runExclusive(
      "p",
      stop.signal,
      () => undefined,
      async () => assert.fail(),
    ),
    (error) => isFault(error, "printer-failed"),
  );
});

test("a printer's queue is limited in length and waiting time", async () => {
  const clock = new ManualClock();
  const lanes = createPrinterQueues<string>(clock);
  const first = gate();
  const running = lanes.runExclusive(
    "p",
    never,
    () => undefined,
    () => first.passed,
  );
  const waiting = Array.from({ length: maxWaitingPerPrinter }, () =>
    lanes.runExclusive(
      "p",
      never,
      () => undefined,
      async () => assert.fail(),
    ),
  );
  const outcomes = Promise.allSettled(waiting);
  await assert.rejects(
    lanes.runExclusive(
      "p",
      never,
      () => undefined,
      async () => assert.fail(),
    ),
    (error) => isFault(error, "overloaded"),
  );
  clock.advance(maxPrinterWaitMs);
  assert.ok(
    (await outcomes).every((each) => each.status === "rejected" && isFault(each.reason, "overloaded")),
  );
  assert.equal(lanes.length("p"), 1);
  first.open();
  await running;
});

test("waiting jobs can be reordered, but the running job stays", async () => {
  const lanes = createPrinterQueues<string>(new ManualClock());
  const first = gate();
  const ran: string[] = [];
  const notices: string[] = [];
  const running = ["a", "b", "c", "d"].map((who) =>
    lanes.runExclusive(
      "p",
      never,
      (ahead) => notices.push(`${who}:${ahead}`),
      async () => {
        ran.push(who);
        await first.passed;
      },
      who,
    ),
  );
  await flushPromises();
  assert.deepEqual(
    [lanes.next("p", "d"), lanes.next("p", "b", "c"), lanes.next("p", "a"), lanes.next("p", "b", "x")],
    [true, true, false, false],
  );
  assert.deepEqual(notices.slice(3), ["d:1", "b:2", "c:3", "c:2", "b:3"]);
  first.open();
  await Promise.all(running);
  assert.deepEqual(ran, ["a", "d", "c", "b"]);
});

/** A job's name begins with its person's letter. */
function createPiles() {
  const clock = new ManualClock();
  const queues = createPrinterQueues<string>(clock);
  const printed: string[] = [];
  const ahead = new Map<string, number>();
  const places = new Map<string, () => void>();
  let endPrint = (): void => undefined;
  const confirm = (...jobs: string[]): void => {
    for (const job of jobs) places.set(job, queues.expect("p", job.slice(0, 1), job));
  };
  const send = (...jobs: string[]): Promise<void> => {
    for (const job of jobs) {
      const print = (): Promise<void> => {
        printed.push(job);
        return new Promise((resolve) => (endPrint = resolve));
      };
      void queues
        .runExclusive("p", never, (count) => ahead.set(job, count), print, job)
        .then(places.get(job));
    }
    return flushPromises();
  };
  const finish = async (count = 1): Promise<void> => {
    for (let i = 0; i < count; i++) await flushPromises().then(() => endPrint());
    await flushPromises();
  };
  return { clock, queues, printed, ahead, places, confirm, send, finish };
}

test("a confirmed batch keeps its printer between its documents, and the next person is told how many come first", async () => {
  const { printed, ahead, confirm, send, finish } = createPiles();
  confirm("A1", "A2", "A3", "N1", "N2");
  await send("A1", "N1", "N2");
  assert.deepEqual([ahead.get("N1"), ahead.get("N2")], [3, 4]);
  for (const job of ["A2", "A3"]) await finish().then(() => send(job));
  await finish(3);
  assert.deepEqual(printed, ["A1", "A2", "A3", "N1", "N2"]);
});

test("documents that two people release in turns come out as two piles", async () => {
  const { printed, confirm, send, finish } = createPiles();
  const jobs = ["X1", "A1", "N1", "A2", "N2", "A3"];
  confirm(...jobs);
  await send(...jobs);
  await finish(6);
  assert.deepEqual(printed, ["X1", "A1", "A2", "A3", "N1", "N2"]);
});

test("a pile gives way when its rest is freed, does not come, is held by the printer, or is passed by an operator", async () => {
  const ways: ((piles: ReturnType<typeof createPiles>) => unknown)[] = [
    ({ places }) => places.get("A2")?.(),
    ({ clock }) => clock.advance(maxPileGapMs),
    ({ queues }) => queues.giveWay("p"),
    ({ queues }) => queues.next("p", "N1"),
  ];
  for (const giveWay of ways) {
    const piles = createPiles();
    piles.confirm("A1", "A2", "N1");
    await piles.send("A1", "N1");
    await piles.finish();
    assert.deepEqual(piles.printed, ["A1"]);
    giveWay(piles);
    await flushPromises();
    assert.deepEqual(piles.printed, ["A1", "N1"]);
  }
});

test("somebody who goes on sending does not keep the printer for ever", async () => {
  const { clock, printed, confirm, send, finish } = createPiles();
  confirm("A1", "N1");
  await send("A1", "N1");
  clock.advance(pileOpenMs + 1);
  confirm("A2");
  await send("A2");
  await finish(2);
  assert.deepEqual(printed, ["A1", "N1", "A2"]);
});
