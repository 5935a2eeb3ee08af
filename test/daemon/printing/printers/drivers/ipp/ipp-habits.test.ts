// Tests that old and non-conforming IPP printers still print.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { boolean, keyword, text } from "#ipp-protocol/build.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { withPassingTroubleWaitedOut } from "#printing/printers/passing-trouble.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const start = async (t: TestContext, options: FakePrinterOptions = {}, times = 10) => {
  const printer = await startFakePrinter({ pages: 1, ...options });
  t.after(() => printer.close());
  return {
    printer,
    device: createIppPrinter(printer.uri, {
      clock: createFastClock(times),
      trust: { accept: async () => true },
    }),
  };
};

const testTimeout = (): AbortSignal => AbortSignal.timeout(20_000);

for (const [major, minor] of [[1, 1] as const, [1, 0] as const])
  for (const [toOthers, how] of [
    [statuses.versionNotSupported, "says so"],
    [statuses.badRequest, "calls others a bad request"],
    [statuses.ok, "answers others with nothing"],
  ] as const)
    test(`a printer that speaks IPP/${major}.${minor} only, and ${how}, is asked in its own version from then on`, async (t) => {
      const { printer, device } = await start(t, {
        speaks: [major, minor],
        toOthers,
        createsJobs: minor === 1,
      });
      assert.equal((await device.capabilities(testTimeout())).makeModel, "Quoin Fake Printer");
      const formats = 4;
      const tries = (minor === 1 ? 2 : 3) + formats;
      assert.deepEqual(
        printer.asked,
        Array.from({ length: tries }, () => operations.getPrinterAttributes),
      );
      assert.equal((await device.status(testTimeout())).state, "idle");
      assert.equal(printer.asked.length, tries + 1);
      assert.deepEqual(
        [(await device.print(buildPrintOrder(1), createRecordingWatcher())).final, printer.paper.length],
        ["completed", 1],
      );
    });

test("a job at a printer of IPP/1.1 is found again after a restart, too", async (t) => {
  const { printer, device } = await start(t, { speaks: [1, 1], toOthers: statuses.ok });
  const order = buildPrintOrder(1);
  const following = createRecordingWatcher();
  await device.print(order, following);
  const later = createIppPrinter(printer.uri, {
    clock: createFastClock(10),
    trust: { accept: async () => true },
  });
  assert.equal(
    (await later.recall(order.reference, following.handles[0], createRecordingWatcher())).final,
    "completed",
  );
});

test("a printer with a placeholder cups-version is not taken for CUPS, so its count is trusted", async (t) => {
  const { device } = await start(t, { pages: 10, supplies: [text("cups-version", "cups-version")] });
  assert.equal((await device.capabilities(testTimeout())).passesOn, undefined);
  assert.partialDeepStrictEqual(await device.print(buildPrintOrder(10), createRecordingWatcher()), {
    source: "ipp",
    impressions: 10,
  });
});

const temporaryRefusals: Record<string, (printer: FakePrinter, times: number) => void> = {
  "not accepting jobs": (printer, times) =>
    printer.refuse(operations.createJob, statuses.notAcceptingJobs, times),
  "not possible": (printer, times) => printer.refuse(operations.createJob, statuses.notPossible, times),
  "a busy reply to a capability query": (printer, times) =>
    printer.refuse(operations.getPrinterAttributes, statuses.busy, times),
  "printer-is-accepting-jobs = false": (printer, times) =>
    printer.say([boolean("printer-is-accepting-jobs", false)], times),
  "spool-area-full": (printer, times) =>
    printer.say([keyword("printer-state-reasons", "none", "spool-area-full-report")], times),
  "HTTP 204": (printer, times) => printer.refuseHttp(204, times),
  "HTTP 503": (printer, times) => printer.refuseHttp(503, times),
};
for (const [how, say] of Object.entries(temporaryRefusals)) {
  test(`a printer that signals busy with ${how} is waited for`, async (t) => {
    const { printer, device } = await start(t);
    say(printer, 3);
    const following = createRecordingWatcher();
    const patient = withPassingTroubleWaitedOut(device, { clock: createFastClock(10) });
    assert.equal((await patient.print(buildPrintOrder(1), following)).final, "completed");
    assert.ok(following.updates.some(({ state }) => state === "waiting"));
    assert.equal(printer.paper.length, 1);
  });

  test(`a printer that signals busy with ${how} gets nothing, and may be tried later`, async (t) => {
    const { printer, device } = await start(t, {}, 200);
    say(printer, 1_000_000);
    const order = buildPrintOrder(1);
    await assert.rejects(
      device.print(order, createRecordingWatcher()),
      (error) => isFault(error, "printer-failed") && error.retry === "later",
    );
    assert.equal(order.pulled, 0);
  });
}

test("a job that the printer refuses as a bad request is not asked for again", async (t) => {
  const { printer, device } = await start(t);
  printer.refuse(operations.createJob, statuses.badRequest, 1);
  await assert.rejects(device.print(buildPrintOrder(1), createRecordingWatcher()), /0x0400/);
  assert.equal(printer.asked.filter((each) => each === operations.createJob).length, 1);
});

for (const status of ["internalError", "jobCanceled"] as const)
  test(`a document that a printer reads and answers with ${status} may have printed, and is not sent again`, async (t) => {
    const { printer, device } = await start(t, { createsJobs: false }, 50);
    printer.refuse(operations.printJob, statuses[status], 1);
    const patient = withPassingTroubleWaitedOut(device, { clock: createFastClock(50) });
    const { final, sent } = await patient.print(buildPrintOrder(1), createRecordingWatcher());
    const tries = printer.asked.filter((each) => each === operations.printJob).length;
    assert.deepEqual([final, sent, tries], ["aborted", true, 1]);
  });
