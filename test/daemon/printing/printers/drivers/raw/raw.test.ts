// Tests successful and failing jobs at a printer on a raw TCP port. The driver's report matches what was
// really printed.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { judgeEvidence, markDoubtfulZero } from "#domain/jobs/charges/page-count-evidence.ts";
import type { PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import {
  type PjlPrinter,
  type PjlPrinterOptions,
  startPjlPrinter,
} from "#test/fakes/printers/pjl-printer.ts";
import { plainVariables } from "#test/fakes/printers/pjl-printer-info.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const deviceOf = ({ port }: PjlPrinter, times = 20) =>
  createRawPrinter({ host: "127.0.0.1", port }, { clock: createFastClock(times) });
const start = async (t: TestContext, options: PjlPrinterOptions = {}, times = 20) => {
  const printer = await startPjlPrinter(options);
  t.after(() => printer.close());
  return { printer, device: deviceOf(printer, times) };
};
const testTimeout = (): AbortSignal => AbortSignal.timeout(20_000);

test("a raw TCP printer reports its capabilities and state", async (t) => {
  const { printer, device } = await start(t);
  const { askedAt, ...capabilities } = await device.capabilities(testTimeout());
  assert.ok(askedAt > 0);
  assert.deepEqual(capabilities, {
    makeModel: "Example LaserPrinter 400",
    formats: [
      "application/vnd.hp-PCL",
      "application/vnd.hp-PCLXL",
      "application/postscript",
      "application/pdf",
    ],
    color: true,
    collations: ["collated", "uncollated"],
    colorModes: ["auto", "monochrome", "color"],
    duplex: true,
    copies: 999,
    media: ["na_letter_8.5x11in", "iso_a4_210x297mm", "iso_a5_148x210mm"],
    mediaDefault: "iso_a4_210x297mm",
  });
  assert.deepEqual(await device.status(testTimeout()), { state: "idle", reasons: [] });
  printer.jam(0, 41_002);
  assert.deepEqual(await device.status(testTimeout()), { state: "stopped", reasons: ["media-empty"] });
});

test("a raw TCP job is recorded before sending, and prints with its copies, duplex and colour", async (t) => {
  const { printer, device } = await start(t, { pages: 3 });
  const ticket = {
    copies: 2,
    sides: "two-sided-short-edge",
    color: "monochrome",
    media: "iso_a4_210x297mm",
  } as const;
  const order = buildPrintOrder(6, { ticket, chunks: 3 });
  const following = createRecordingWatcher();
  let pulledWhenStarted = -1;
  const evidence = await device.print(order, {
    ...following,
    started: async (handle) => {
      pulledWhenStarted = order.pulled;
      await following.started(handle);
    },
  });
  assert.deepEqual([pulledWhenStarted, following.handles], [0, ["counter:1000"]]);
  assert.deepEqual(evidence, { source: "pjl", final: "completed", sent: true, impressions: 6 });
  assert.deepEqual(
    printer.paper.map(({ copy, page, duplex, gray }) => [copy, page, duplex, gray]),
    [1, 2].flatMap((copy) => [1, 2, 3].map((page) => [copy, page, true, true])),
  );
  assert.deepEqual([printer.documents.length, printer.documents[0]?.length], [1, order.bytes]);
  for (const command of ["SET BINDING=SHORTEDGE", "SET PAPER=A4", "ENTER LANGUAGE=PDF"])
    assert.ok(printer.commands.includes(command), command);
});

const counting: readonly [name: string, options: PjlPrinterOptions, impressions: number][] = [
  ["of one copy", { counts: "copy" }, 3],
  ["always as 0, but sends page events,", { counts: "zero" }, 6],
  ["neither per job nor as events, but has a counter,", { counts: "none", omittedStatus: ["PAGE"] }, 6],
  ["only through its counter", { omittedStatus: ["JOB", "PAGE"] }, 6],
  ["only when polled", { omittedStatus: ["JOB", "PAGE", "DEVICE"] }, 6],
];
for (const [name, options, impressions] of counting) {
  test(`a job completes with ${impressions} sides counted on a PJL printer that reports pages ${name}`, async (t) => {
    const { device } = await start(t, { pages: 3, pageMs: 5, ...options });
    const evidence = await device.print(
      buildPrintOrder(6, { ticket: { copies: 2 } }),
      createRecordingWatcher(),
    );
    assert.deepEqual(evidence, { source: "pjl", final: "completed", sent: true, impressions });
  });
}

test("a document that the printer discards is not reported as printed", async (t) => {
  const { device } = await start(t, { pages: 0, omittedStatus: ["JOB"] });
  const evidence = await device.print(buildPrintOrder(2), createRecordingWatcher());
  assert.deepEqual(evidence, {
    source: "pjl",
    final: "aborted",
    sent: true,
    impressions: 0,
    reasons: ["printer-printed-nothing"],
  });
});

test("a job that a calibrated printer completes without a page is in doubt, unless it waits there for a PIN", async (t) => {
  const { device } = await start(t, { pages: 0 });
  const counting = { perCopy: false, countsBlankBacks: false, calibratedAt: 1, source: "pjl" } as const;
  const listReasons = async (more: Partial<PrintOrder>) =>
    markDoubtfulZero(
      await device.print({ ...buildPrintOrder(2), ...more }, createRecordingWatcher()),
      counting,
    ).reasons;
  assert.deepEqual(await listReasons({}), ["printer-printed-nothing"]);
  assert.equal(await listReasons({ original: { locked: true } }), undefined);
});

test("a job on a printer with no back channel is charged as sent and marked unverified", async (t) => {
  const { printer, device } = await start(t, { pages: 2, mute: true }, 40);
  const capabilities = await device.capabilities(testTimeout());
  assert.deepEqual(
    [capabilities.formats, capabilities.makeModel, capabilities.askedAt],
    [["application/pdf"], "", 0],
  );
  assert.deepEqual(await device.status(testTimeout()), { state: "idle", reasons: [] });
  const order = buildPrintOrder(4, { ticket: { copies: 2 } });
  const following = createRecordingWatcher();
  const evidence = await device.print(order, following);
  assert.deepEqual(
    [evidence, printer.paper.length],
    [{ source: "quote", final: "completed", sent: true }, 4],
  );
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
    impressions: 4,
    verified: false,
    none: false,
  });
  assert.deepEqual(await device.recall(order.reference, following.handles[0], createRecordingWatcher()), {
    source: "quote",
    final: "unknown",
    sent: true,
  });
});

test("manually entered printer capabilities apply only to a printer that reports none itself", async (t) => {
  for (const mute of [true, false]) {
    const { printer } = await start(t, { mute });
    const query = new URLSearchParams("takes=PCL&color=no");
    const device = createRawPrinter(
      { host: "127.0.0.1", port: printer.port },
      { clock: createFastClock(20), uriOptions: query },
    );
    const { formats, color, duplex } = await device.capabilities(testTimeout());
    assert.deepEqual([formats.length, color, duplex], mute ? [1, false, true] : [4, true, true]);
  }
});

test("missing colour, duplex or copy support is reported before anything is sent", async (t) => {
  const { printer, device } = await start(t, { variables: plainVariables });
  const order = buildPrintOrder(4, { ticket: { copies: 2, sides: "two-sided-long-edge", color: "color" } });
  const following = createRecordingWatcher();
  await assert.rejects(device.print(order, following), /cannot do copies, sides, print-color-mode/);
  assert.deepEqual([order.pulled, following.handles.length, printer.documents.length], [0, 0, 0]);
});

test("a jam is reported with its reason during a job, and cleared when it is fixed", async (t) => {
  const { printer, device } = await start(t, { pages: 5 });
  printer.jam(2);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(5), following);
  const stopped = await following.until(({ state }) => state === "stopped");
  assert.deepEqual(stopped, { state: "stopped", impressions: 2, reasons: ["media-jam"], keeps: true });
  assert.deepEqual(await device.status(testTimeout()), { state: "stopped", reasons: ["media-jam"] });
  printer.resume();
  assert.deepEqual(await printing, { source: "pjl", final: "completed", sent: true, impressions: 5 });
});

test("canceling mid-transfer stops sending and reports the pages printed", async (t) => {
  const { printer, device } = await start(t, { pageBytes: 64 * 1024, pageMs: 2 });
  const following = createRecordingWatcher();
  const order = buildPrintOrder(500, { chunks: 500 });
  const slow = {
    ...order,
    document: async function* () {
      for await (const chunk of order.document()) {
        yield chunk;
        await new Promise((resolve) => setImmediate(resolve));
      }
    },
  };
  const printing = device.print(slow, following);
  await following.until(({ impressions = 0 }) => impressions >= 3);
  following.stop();
  const evidence = await printing;
  assert.deepEqual([evidence.final, evidence.impressions], ["canceled", printer.paper.length]);
  assert.ok(order.pulled < order.bytes && printer.paper.length < 500);
});

test("a job canceled during a jam on a raw TCP printer reports the pages printed, and warns that more may come out", async (t) => {
  const { printer, device } = await start(t, { pages: 5 }, 50);
  printer.jam(2);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(5), following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  const evidence = await printing;
  assert.deepEqual(evidence, { source: "pjl", final: "unknown", sent: true, impressions: 2, keeps: true });
  const { impressions, review } = judgeEvidence(evidence, buildPrintOrder(5).expected, undefined);
  assert.deepEqual([impressions, review], [2, "may-come-out"]);
  printer.resume();
  while (printer.paper.length < 5) await new Promise((resolve) => setImmediate(resolve));
});

test("a printer that stops accepting data is reported as stalled, and gets no more after a cancel", async (t) => {
  const { printer, device } = await start(t, { pages: 1 }, 50);
  printer.stall(100_000);
  const order = buildPrintOrder(1, { chunks: 400 });
  const following = createRecordingWatcher();
  const printing = device.print(order, following);
  const stopped = await following.until(({ state }) => state === "stopped");
  assert.deepEqual(stopped.reasons, ["quoin-not-taking-data"]);
  following.stop();
  const evidence = await printing;
  assert.deepEqual([evidence.final, printer.documents.length, printer.paper.length], ["unknown", 0, 0]);
});

test("a printer that disconnects mid-document is asked afterwards how much it printed", async (t) => {
  const { printer, device } = await start(t, { pageBytes: 64 * 1024 });
  printer.hangUp(200_000);
  const evidence = await device.print(buildPrintOrder(100, { chunks: 100 }), createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions], ["aborted", printer.paper.length]);
  assert.ok(printer.paper.length >= 3);
});

test("a printer lost mid-job has its page counter read when it returns", async (t) => {
  const { printer, device } = await start(t, { pages: 6, pageMs: 20 });
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(6), following);
  await following.until(({ impressions = 0 }) => impressions >= 2);
  printer.vanish();
  await following.until(({ reasons }) => reasons?.includes("printer-unreachable") ?? false);
  await printer.comeBack();
  assert.deepEqual(await printing, { source: "pjl", final: "completed", sent: true, impressions: 6 });
});

test("a printer that floods its connection is dropped, and asked again for its page count", async (t) => {
  const { printer, device } = await start(t, { pages: 3 }, 50);
  printer.jam(1);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(3), following);
  await following.until(({ state }) => state === "stopped");
  const noise = Buffer.alloc(1024 * 1024, '@PJL USTATUS DEVICE\r\nCODE=10023\r\n\f@PJL INFO ID\r\n"\u0000');
  for (let i = 0; i < 20; i++) printer.say(noise);
  printer.resume();
  assert.deepEqual(await printing, { source: "pjl", final: "completed", sent: true, impressions: 3 });
});

test("an unreachable raw TCP printer causes an error with nothing sent", async (t) => {
  const { printer, device } = await start(t);
  printer.vanish();
  const order = buildPrintOrder(1);
  await assert.rejects(
    device.print(order, createRecordingWatcher()),
    (error) => isFault(error, "printer-failed") && error.trouble === "printer-unreachable",
  );
  await assert.rejects(device.status(testTimeout()), (error) => isFault(error, "printer-failed"));
  assert.equal(order.pulled, 0);
});

test("a PJL printer that serves another client is busy, and prints once it is free", async (t) => {
  const { printer, device } = await start(t, { pages: 1 });
  await device.capabilities(testTimeout());
  const other = deviceOf(printer);
  const first = createRecordingWatcher();
  const second = createRecordingWatcher();
  printer.jam(0, 41_213); // out of paper
  const printing = other.print(buildPrintOrder(1, { reference: "other.1" }), first);
  await first.until(({ state }) => state === "stopped");
  await assert.rejects(
    device.print(buildPrintOrder(1), second),
    (error) =>
      isFault(error, "printer-failed") && error.trouble === "printer-busy" && error.retry === "later",
  );
  assert.equal(second.handles.length, 0);
  printer.resume();
  assert.equal((await printing).impressions, 1);
  const evidence = await device.print(buildPrintOrder(1), second);
  assert.deepEqual(evidence, { source: "pjl", final: "completed", sent: true, impressions: 1 });
});

test("after a restart, an interrupted raw TCP job gets its page count from the printer's counter and is marked unconfirmed", async (t) => {
  const { printer } = await start(t, { pages: 8, pageMs: 30, omittedStatus: ["JOB"] });
  const order = buildPrintOrder(8);
  const following = createRecordingWatcher();
  // Simulates a crash: once this is aborted, the driver's sleeps never end.
  const crash = new AbortController();
  const mortal = {
    ...createFastClock(1),
    sleep: (ms: number, signal?: AbortSignal) =>
      crash.signal.aborted ? new Promise<void>(() => undefined) : createFastClock(1).sleep(ms, signal),
  };
  void createRawPrinter({ host: "127.0.0.1", port: printer.port }, { clock: mortal }).print(order, following);
  await following.until(({ impressions = 0 }) => impressions >= 1);
  crash.abort();
  printer.vanish();
  await assert.rejects(
    deviceOf(printer).recall(order.reference, following.handles[0], createRecordingWatcher()),
    (error) => isFault(error, "printer-failed"),
  );
  await printer.comeBack();
  const evidence = await deviceOf(printer).recall(
    order.reference,
    following.handles[0],
    createRecordingWatcher(),
  );
  assert.deepEqual(evidence, { source: "pjl", final: "unknown", sent: true, impressions: 8 });
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined).review, "never-confirmed");
  assert.equal(
    (await deviceOf(printer).recall(order.reference, undefined, createRecordingWatcher())).sent,
    false,
  );
  assert.equal(printer.documents.length, 1);
});

test("pages of a later job are not attributed to a job from before the restart", async (t) => {
  const { printer, device } = await start(t, { pages: 3 });
  const before = `counter:${printer.counter - 2}`;
  await device.print(buildPrintOrder(3), createRecordingWatcher());
  const evidence = await device.recall(buildPrintOrder(1).reference, before, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions], ["unknown", 2]);
});
