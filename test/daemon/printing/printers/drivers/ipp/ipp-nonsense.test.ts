// Tests malformed printer responses at every stage of a job. If nothing was sent yet, the driver reports a
// fault; otherwise it reports what it knows was printed. It never crashes or hangs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { isFault } from "#runtime/faults.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { kindsOfNonsense, type NonsenseKind } from "#test/fakes/printers/printer-nonsense.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const open = async () => {
  const printer = await startFakePrinter({ pages: 3 });
  return {
    printer,
    device: createIppPrinter(printer.uri, {
      clock: createFastClock(50),
      trust: { accept: async () => true },
    }),
  };
};

for (const kind of kindsOfNonsense) {
  test(`if a printer answers every request with ${kind}, no document is sent`, async () => {
    const { printer, device } = await open();
    printer.answer(kind);
    const order = buildPrintOrder(3);
    const following = createRecordingWatcher();
    await assert.rejects(device.print(order, following), (error) => isFault(error, "printer-failed"));
    assert.deepEqual([order.pulled, printer.paper.length], [0, 0]);
    for (const ask of [device.capabilities, device.status])
      await assert.rejects(ask(following.signal), (error) => isFault(error, "printer-failed"));
    await printer.close();
  });

  test(`if a printer answers the document with ${kind}, the job's later status decides the outcome`, async () => {
    const { printer, device } = await open();
    printer.answer(kind, [operations.sendDocument]);
    const order = buildPrintOrder(3);
    const evidence = await device.print(order, createRecordingWatcher());
    assert.equal(evidence.sent, true);
    assert.equal(printer.documents.length, 1);
    assert.deepEqual([evidence.final, evidence.impressions], ["completed", printer.paper.length]);
    await printer.close();
  });
}

const statelessKinds: readonly NonsenseKind[] = ["no-attributes", "wild-values"];

for (const kind of statelessKinds)
  test(`if a printer describes its jobs with ${kind}, its own state tells the end, without a count`, async () => {
    const { printer, device } = await open();
    printer.answer(kind, [operations.getJobAttributes, operations.getJobs]);
    const { final, impressions, reasons } = await device.print(buildPrintOrder(3), createRecordingWatcher());
    assert.deepEqual(
      [final, impressions, reasons, printer.paper.length],
      ["completed", undefined, ["job-end-untold"], 3],
    );
    await printer.close();
  });

for (const kind of kindsOfNonsense.filter((each) => !statelessKinds.includes(each))) {
  test(`if a printer answers every status query with ${kind}, no unproven page is charged`, async () => {
    const { printer, device } = await open();
    printer.answer(kind, [operations.getJobAttributes, operations.getJobs]);
    const order = buildPrintOrder(3);
    const following = createRecordingWatcher();
    const printing = device.print(order, following);
    await following.until(({ state }) => state === "stopped");
    following.stop();
    const evidence = await printing;
    assert.deepEqual([evidence.final, evidence.impressions, evidence.sent], ["unknown", undefined, true]);
    assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
      impressions: 0,
      verified: false,
      none: false,
      review: "printer-lost",
    });
    await printer.close();
  });
}

test("an endless printer response does not exhaust memory", async () => {
  const { printer, device } = await open();
  printer.answer("endless");
  const before = process.memoryUsage().rss;
  for (let i = 0; i < 10; i++)
    await assert.rejects(device.status(AbortSignal.timeout(20_000)), (error) =>
      isFault(error, "printer-failed"),
    );
  assert.ok(process.memoryUsage().rss - before < 64 * 1024 * 1024);
  await printer.close();
});
