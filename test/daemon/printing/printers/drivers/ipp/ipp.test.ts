// Tests successful and failing jobs at an IPP printer. The driver's report matches what was really printed,
// and nothing is sent twice.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import {
  type FakePrinter,
  type FakePrinterOptions,
  type Quirks,
  startFakePrinter,
} from "#test/fakes/printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const start = async (t: TestContext, options: FakePrinterOptions = {}, times = 10) => {
  const printer = await startFakePrinter(options);
  t.after(() => printer.close());
  return {
    printer,
    device: createIppPrinter(printer.uri, {
      clock: createFastClock(times),
      trust: { accept: async () => true },
    }),
  };
};

const beforeTheDocument = (printer: FakePrinter): readonly number[] =>
  printer.asked.slice(0, printer.asked.indexOf(operations.sendDocument));

test("the IPP driver creates the job on the printer and saves its id before it starts reading the document", async (t) => {
  const { printer, device } = await start(t, { pages: 3 });
  const order = buildPrintOrder(3);
  const following = createRecordingWatcher();
  let pulledWhenStarted = -1;
  const evidence = await device.print(order, {
    ...following,
    started: async (handle) => {
      pulledWhenStarted = order.pulled;
      await following.started(handle);
    },
  });
  assert.equal(pulledWhenStarted, 0);
  assert.deepEqual(following.handles, ["1:quoin"]);
  assert.ok(beforeTheDocument(printer).includes(operations.createJob));
  assert.equal(printer.asked.filter((each) => each === operations.sendDocument).length, 1);
  assert.deepEqual(evidence, {
    source: "ipp",
    final: "completed",
    sent: true,
    impressions: 3,
    sheets: 3,
    reasons: ["job-completed-successfully"],
  });
  assert.equal(printer.documents[0]?.length, order.bytes);
});

test("an IPP printer's output follows the job's copies, duplex, colour, pages per sheet and page ranges", async (t) => {
  const { printer, device } = await start(t, { pages: 10 });
  const ticket = {
    copies: 2,
    sides: "two-sided-long-edge",
    color: "monochrome",
    numberUp: 2,
    pageRanges: [
      [2, 4],
      [9, 10],
    ],
    media: "iso_a4_210x297mm",
  } as const;
  const evidence = await device.print(buildPrintOrder(6, { ticket }), createRecordingWatcher());
  assert.deepEqual(
    printer.paper.map(({ pages, side, sheet, copy }) => [copy, sheet, side, ...pages]),
    [
      [1, 1, "front", 2, 3],
      [1, 1, "back", 4, 9],
      [1, 2, "front", 10],
      [2, 3, "front", 2, 3],
      [2, 3, "back", 4, 9],
      [2, 4, "front", 10],
    ],
  );
  assert.ok(printer.paper.every(({ monochrome }) => monochrome));
  assert.deepEqual([evidence.impressions, evidence.sheets], [6, 4]);
});

test("stapling and punching are requested only from printers that advertise them", async (t) => {
  const { printer, device } = await start(t, { pages: 2, finishings: [3, 5, 20, 28] });
  assert.deepEqual((await device.capabilities(AbortSignal.timeout(10_000))).finishings, {
    staple: 20,
    punch: 5,
  });
  await device.print(buildPrintOrder(2, { ticket: { finishing: "staple-punch" } }), createRecordingWatcher());
  await device.print(buildPrintOrder(2, { reference: "0197-job.0197-box.1.2" }), createRecordingWatcher());
  assert.deepEqual(
    printer.jobs.map(({ ticket }) => ticket.finishings),
    [[20, 5], [3]],
  );
  const without = await start(t, { pages: 2 });
  await assert.rejects(
    without.device.print(buildPrintOrder(2, { ticket: { finishing: "staple" } }), createRecordingWatcher()),
    /cannot do finishings/,
  );
  assert.deepEqual(without.printer.jobs, []);
});

test("a job that needs an option its IPP printer lacks fails with the option's name, before anything is sent", async (t) => {
  const { printer, device } = await start(t, { pages: 2, maxCopies: 1 });
  const order = buildPrintOrder(4, { ticket: { copies: 2, numberUp: 16 } });
  const following = createRecordingWatcher();
  await assert.rejects(device.print(order, following), /cannot do copies, number-up/);
  assert.deepEqual([order.pulled, following.handles.length, printer.jobs.length], [0, 0, 0]);
});

test("a printer without Create-Job gets the document once by Print-Job, and the job completes with its page count", async (t) => {
  const { printer, device } = await start(t, { pages: 2, createsJobs: false });
  const order = buildPrintOrder(2);
  const following = createRecordingWatcher();
  const evidence = await device.print(order, following);
  assert.deepEqual(following.handles, [":quoin"]);
  assert.deepEqual([evidence.final, evidence.impressions, printer.documents.length], ["completed", 2, 1]);
});

const counting: readonly [name: string, quirks: Quirks, impressions: number | undefined, reasons?: string][] =
  [
    ["all copies", {}, 6],
    ["one copy", { counts: "copy" }, 3],
    ["sheets", { counts: "sheets" }, 4],
    ["blank backs too", { countsBlankBacks: true }, 8],
    ["nothing", { counts: "none" }, undefined],
    ["back to 0 at the end", { zeroAtEnd: true }, undefined],
    ["more than was sent", { overcount: 40 }, 46],
    ["late", { lagMs: 150 }, 6],
    ["down at the end", { goesBack: 7 }, 6, "quoin-counter-went-back"],
  ];
for (const [name, quirks, expected, reason] of counting) {
  test(`the driver passes on the raw count of a printer that counts ${name}`, async (t) => {
    const { printer, device } = await start(t, { pages: 3, pageMs: 30, quirks }, 5);
    const order = buildPrintOrder(6, { ticket: { copies: 2, sides: "two-sided-long-edge" } });
    const evidence = await device.print(order, createRecordingWatcher());
    assert.equal(printer.paper.length, 6);
    assert.equal(evidence.impressions, expected);
    if (reason) assert.ok(evidence.reasons?.includes(reason));
  });
}

test("a job on a printer that never counts pages is reported as completed with 0 pages", async (t) => {
  const { device } = await start(t, { pages: 1, quirks: { zeroAtEnd: true } });
  const evidence = await device.print(buildPrintOrder(1), createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions], ["completed", 0]);
});

for (const reportsJamIn of ["job", "reasons", "printer"] as const) {
  test(`a jam signalled by the ${reportsJamIn} is reported, and canceling gives the exact printed count`, async (t) => {
    const { printer, device } = await start(t, { pages: 5, pageMs: 5, quirks: { reportsJamIn } });
    printer.jam(2);
    const following = createRecordingWatcher();
    const printing = device.print(buildPrintOrder(5), following);
    const stopped = await following.until(({ state }) => state === "stopped");
    assert.equal(stopped.impressions, 2);
    assert.ok(stopped.reasons?.includes("media-jam-error"));
    following.stop();
    const evidence = await printing;
    assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["canceled", 2, 2]);
  });
}

test("if a jammed printer ignores a cancel, the result warns that more pages may print", async (t) => {
  const { printer, device } = await start(t, { pages: 5, pageMs: 5 });
  printer.jam(2);
  printer.refuse(operations.cancelJob, statuses.notPossible, 1_000_000);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(5), following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  assert.partialDeepStrictEqual(await printing, { final: "unknown", impressions: 2, keeps: true });
});

test("a job whose jam is cleared ends with one page count for the whole job", async (t) => {
  const { printer, device } = await start(t, { pages: 5, pageMs: 5 });
  printer.jam(3);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(5), following);
  await following.until(({ state }) => state === "stopped");
  printer.resume();
  const evidence = await printing;
  assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["completed", 5, 5]);
});

test("a printer that stops accepting data is reported as stopped, and the job canceled with no pages", async (t) => {
  const { printer, device } = await start(t, { pages: 5 }, 20);
  printer.stall(200_000);
  const order = buildPrintOrder(5, { chunks: 1000 });
  const following = createRecordingWatcher();
  const printing = device.print(order, following);
  await following.until(
    ({ state, reasons }) => state === "stopped" && (reasons?.includes("quoin-not-taking-data") ?? false),
  );
  following.stop();
  const evidence = await printing;
  assert.ok(order.pulled < order.bytes);
  assert.deepEqual(
    [evidence.final, evidence.impressions, evidence.sent, printer.paper.length],
    ["canceled", 0, true, 0],
  );
});

test("an unreachable IPP printer causes an error before any data is sent", async (t) => {
  const { printer, device } = await start(t, {}, 50);
  printer.vanish();
  const order = buildPrintOrder(1);
  const following = createRecordingWatcher();
  await assert.rejects(
    device.print(order, following),
    (error) => isFault(error, "printer-failed") && error.retry === "later",
  );
  assert.deepEqual([order.pulled, following.handles], [0, []]);
});

test("if the connection to an IPP printer breaks mid-document, the job's outcome is unknown and it is not sent again", async (t) => {
  const { printer, device } = await start(t, { pages: 3 }, 50);
  printer.vanish({ bytes: 300_000 });
  const evidence = await device.print(buildPrintOrder(3, { chunks: 500 }), createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.sent, printer.paper.length], ["unknown", true, 0]);
  await printer.comeBack();
  assert.equal(printer.asked.filter((each) => each === operations.sendDocument).length, 0);
});

test("polling resumes when a printer disappears mid-job and comes back", async (t) => {
  const { printer, device } = await start(t, { pages: 6, pageMs: 20 }, 50);
  printer.vanish({ impressions: 2 });
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(6), following);
  const stopped = await following.until(({ state }) => state === "stopped");
  assert.deepEqual(stopped.reasons, ["printer-unreachable"]);
  await printer.comeBack();
  const evidence = await printing;
  assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["completed", 6, 6]);
});

test("if a printer stays unreachable mid-job, the job ends with an unknown outcome and the last page count reported", async (t) => {
  const { printer, device } = await start(t, { pages: 60, pageMs: 50 }, 50);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(60), following);
  const seen = await following.until(({ impressions }) => (impressions ?? 0) >= 2);
  printer.vanish();
  await following.until(({ reasons }) => reasons?.includes("printer-unreachable") ?? false);
  following.stop();
  const evidence = await printing;
  assert.deepEqual([evidence.final, evidence.sent, evidence.keeps], ["unknown", true, undefined]);
  assert.ok(
    (evidence.impressions ?? 0) >= (seen.impressions ?? 0) &&
      (evidence.impressions ?? 0) <= printer.paper.length,
  );
});

test("if a job vanishes from the printer's job list, it ends with an unknown outcome and the last page count reported", async (t) => {
  const { printer, device } = await start(t, { pages: 60, pageMs: 50 }, 20);
  const following = createRecordingWatcher();
  const printing = device.print(buildPrintOrder(60), following);
  await following.until(({ impressions }) => (impressions ?? 0) >= 2);
  printer.forget();
  const evidence = await printing;
  assert.equal(evidence.final, "unknown");
  assert.ok((evidence.impressions ?? 0) >= 2);
});

test("a printer that stays busy causes an error with nothing sent", async (t) => {
  const { printer, device } = await start(t, {}, 100);
  printer.refuse(operations.createJob, statuses.busy, 1_000_000);
  const order = buildPrintOrder(1);
  const following = createRecordingWatcher();
  await assert.rejects(
    device.print(order, following),
    (error) => isFault(error, "printer-failed") && error.retry === "later",
  );
  assert.deepEqual([order.pulled, following.handles], [0, []]);
});

test("a document that the printer refuses after receiving it is taken back, with the printer's reason", async (t) => {
  for (const createsJobs of [true, false]) {
    const { printer, device } = await start(t, { pages: 1, createsJobs }, 50);
    printer.refuse(
      createsJobs ? operations.sendDocument : operations.printJob,
      statuses.documentFormatError,
      1,
    );
    const refused = t.mock.fn(async () => undefined);
    await assert.rejects(device.print(buildPrintOrder(1), { ...createRecordingWatcher(), refused }), {
      trouble: "printer-rejects-document",
    });
    assert.deepEqual([refused.mock.callCount(), printer.paper.length], [1, 0]);
    assert.ok(printer.jobs.every(({ state }) => state === "canceled"));
  }
});

test("a job is withdrawn before sending if the printer would ignore its copy count", async (t) => {
  const { printer, device } = await start(t, { leavesAside: ["copies"] });
  const order = buildPrintOrder(2, { ticket: { copies: 2 } });
  const following = createRecordingWatcher();
  await assert.rejects(
    device.print(order, following),
    (error) => isFault(error, "printer-failed") && error.retry === "never",
  );
  assert.deepEqual(
    [order.pulled, following.handles, printer.jobs.map(({ state }) => state)],
    [0, [], ["canceled"]],
  );
});

test("nothing is sent if the printer's job id cannot be saved", async (t) => {
  const { printer, device } = await start(t);
  const order = buildPrintOrder(1);
  const following = { ...createRecordingWatcher(), started: () => Promise.reject(new Error("disk full")) };
  await assert.rejects(device.print(order, following), /disk full/);
  assert.deepEqual([order.pulled, printer.jobs.map(({ state }) => state)], [0, ["canceled"]]);
});

test("a job canceled before its first byte sends nothing", async (t) => {
  const { printer, device } = await start(t);
  const order = buildPrintOrder(1);
  const following = createRecordingWatcher();
  await assert.rejects(
    device.print(order, { ...following, started: async () => following.stop() }),
    (error) => isFault(error, "printer-failed"),
  );
  assert.deepEqual(
    [order.pulled, printer.paper.length, printer.jobs.map(({ state }) => state)],
    [0, 0, ["canceled"]],
  );
});

test("a printer that ignores the HTTP header Expect: 100-continue, or refuses it, gets the document all the same", async (t) => {
  for (const expect of ["silence", 417] as const) {
    const { printer, device } = await start(t, { pages: 1, expect });
    assert.equal((await device.print(buildPrintOrder(1), createRecordingWatcher())).impressions, 1);
    assert.equal(printer.documents.length, 1);
  }
});
