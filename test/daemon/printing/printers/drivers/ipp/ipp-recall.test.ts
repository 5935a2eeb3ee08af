// Tests restarts during a delivery: the box asks the printer about the job, and never sends it again.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { ReservationId } from "#domain/ids.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { buildPrintOrder, createRecordingWatcher, type TestOrder } from "../driver-fixture.ts";

const deviceOf = (printer: FakePrinter, times = 20) =>
  createIppPrinter(printer.uri, { clock: createFastClock(times), trust: { accept: async () => true } });

const start = async (t: TestContext, options: FakePrinterOptions = {}): Promise<FakePrinter> => {
  const printer = await startFakePrinter(options);
  t.after(() => printer.close());
  return printer;
};

/** Simulates kill -9 during a delivery by abandoning the driver's promises. */
async function sendAndDie(
  printer: FakePrinter,
  order: TestOrder,
  when: (printer: FakePrinter) => boolean,
): Promise<string | undefined> {
  const following = createRecordingWatcher();
  deviceOf(printer, 1)
    .print(order, following)
    .catch(() => undefined);
  while (!when(printer)) await new Promise((resolve) => setImmediate(resolve));
  return following.handles[0];
}

const countSends = (printer: FakePrinter): number =>
  printer.asked.filter((each) => each === operations.sendDocument || each === operations.printJob).length;

test("a job that finished while the box was down is reported as completed with its page count, and is not sent again", async (t) => {
  const printer = await start(t, { pages: 4 });
  const order = buildPrintOrder(4);
  const handle = await sendAndDie(printer, order, () => printer.paper.length === 4);
  const evidence = await deviceOf(printer).recall(order.reference, handle, createRecordingWatcher());
  assert.deepEqual(
    [evidence.final, evidence.impressions, evidence.sent, countSends(printer)],
    ["completed", 4, true, 1],
  );
});

test("after a restart, a job that is still printing is monitored to its end", async (t) => {
  const printer = await start(t, { pages: 10, pageMs: 30 });
  const order = buildPrintOrder(10);
  const handle = await sendAndDie(printer, order, () => printer.paper.length >= 2);
  const following = createRecordingWatcher();
  const evidence = await deviceOf(printer).recall(order.reference, handle, following);
  assert.deepEqual(
    [evidence.final, evidence.impressions, printer.paper.length, countSends(printer)],
    ["completed", 10, 10, 1],
  );
  assert.ok(following.updates.some(({ state }) => state === "printing"));
});

test("after a restart, a jammed job can be canceled and its printed pages are counted", async (t) => {
  const printer = await start(t, { pages: 10 });
  printer.jam(3);
  const order = buildPrintOrder(10);
  const handle = await sendAndDie(printer, order, () => printer.paper.length === 3);
  const following = createRecordingWatcher();
  const recalling = deviceOf(printer).recall(order.reference, handle, following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  const evidence = await recalling;
  assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["canceled", 3, 3]);
});

test("after a restart, a job whose id the printer never returned is found there by the tracking token in its name", async (t) => {
  const printer = await start(t, { pages: 2, createsJobs: false });
  await deviceOf(printer).print(
    buildPrintOrder(1, { reference: "another.job.1.1" }),
    createRecordingWatcher(),
  );
  const order = buildPrintOrder(2);
  const handle = await sendAndDie(printer, order, () => printer.paper.length === 4);
  assert.equal(handle, ":quoin");
  const evidence = await deviceOf(printer).recall(order.reference, handle, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions], ["completed", 2]);
});

test("a job whose document did not arrive in full is canceled, not waited for", async (t) => {
  const printer = await start(t, { pages: 2 });
  printer.stall(100_000);
  const order = buildPrintOrder(2, { chunks: 200 });
  const handle = await sendAndDie(printer, order, () => order.pulled > 200_000);
  const evidence = await deviceOf(printer).recall(order.reference, handle, createRecordingWatcher());
  assert.deepEqual(
    [evidence.final, evidence.impressions, evidence.sent, printer.paper.length],
    ["canceled", 0, true, 0],
  );
});

test("after a restart, a job with no saved printer job id counts as unsent, and the empty job on the printer is removed", async (t) => {
  const printer = await start(t);
  const order = buildPrintOrder(1);
  void deviceOf(printer).print(order, {
    ...createRecordingWatcher(),
    started: () => new Promise(() => undefined),
  });
  while (printer.jobs.length === 0) await new Promise((resolve) => setImmediate(resolve));
  const evidence = await deviceOf(printer).recall(order.reference, undefined, createRecordingWatcher());
  assert.deepEqual([evidence.sent, printer.jobs.map(({ state }) => state)], [false, ["canceled"]]);
});

test("after a printer's power cycle, another job with the same id is not mistaken for ours", async (t) => {
  const printer = await start(t, { pages: 2 });
  const order = buildPrintOrder(2);
  const handle = await sendAndDie(printer, order, () => printer.paper.length === 2);
  printer.restart();
  await deviceOf(printer).print(
    buildPrintOrder(2, { reference: "somebody.else.1.1" }),
    createRecordingWatcher(),
  );
  assert.equal(handle, "1:quoin");
  assert.deepEqual(
    printer.jobs.map(({ id }) => id),
    [1],
  );
  const evidence = await deviceOf(printer).recall(order.reference, handle, createRecordingWatcher());
  assert.deepEqual(evidence, { source: "ipp", final: "unknown", sent: true });
});

test("recovering a job from an unreachable printer fails, so that it is retried", async (t) => {
  const printer = await start(t);
  printer.vanish();
  await assert.rejects(
    deviceOf(printer).recall("a.b.1.1" as ReservationId, "1:quoin", createRecordingWatcher()),
    (error) => isFault(error, "printer-failed") && error.retry === "later",
  );
});

test("after a restart, a job whose saved printer job id is invalid is looked up on the printer by name", async (t) => {
  const printer = await start(t, { pages: 2 });
  const order = buildPrintOrder(2);
  await deviceOf(printer).print(order, createRecordingWatcher());
  for (const handle of ["", "garbage", "99999999999999999999:x", "-1:y", "1"]) {
    const evidence = await deviceOf(printer).recall(order.reference, handle, createRecordingWatcher());
    assert.deepEqual([evidence.final, evidence.impressions], ["completed", 2], handle);
  }
});
