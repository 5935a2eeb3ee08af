// Tests printing to a queue of a real CUPS server.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { judgeEvidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { isRefusal } from "#domain/refusal.ts";
import { text } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf, printTestPages } from "#printing/printers/calibration.ts";
import { createIppPrinter } from "#printing/printers/drivers/ipp/ipp.ts";
import { openPrinter, toClusterUri } from "#printing/printers/drivers/registry.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { startCupsd } from "#test/fakes/cupsd.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { buildPrintOrder, createRecordingWatcher } from "./driver-fixture.ts";

test("a job sent to CUPS arrives and is found by id and name, but CUPS's page count is not trusted", {
  skip: needsCupsd(),
}, async (t) => {
  const cupsd = await startCupsd();
  t.after(cupsd.close);
  const device = createIppPrinter(cupsd.uri, { clock: systemClock, trust: { accept: async () => true } });
  assert.ok((await device.capabilities(AbortSignal.timeout(5_000))).formats.includes("application/pdf"));
  const order = {
    ...buildPrintOrder(3),
    document: async function* () {
      yield buildCalibrationPdf();
    },
  };
  const following = createRecordingWatcher();
  const evidence = await device.print(order, following);
  assert.deepEqual(cupsd.paper(), Buffer.from(buildCalibrationPdf()));
  assert.equal(evidence.final, "completed");
  // CUPS's socket backend reports "PAGE: 1 1" for any raw job (CUPS 2.4.2), so its count must be ignored.
  assert.equal(evidence.impressions, undefined);
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), {
    impressions: 3,
    verified: false,
    none: false,
  });
  for (const handle of [following.handles[0], ":quoin"])
    assert.equal((await device.recall(order.reference, handle, createRecordingWatcher())).final, "completed");
  assert.equal(
    (
      await device.recall(
        buildPrintOrder(1, { reference: "never.sent" }).reference,
        ":quoin",
        createRecordingWatcher(),
      )
    ).final,
    "unknown",
  );
});

test("a local CUPS queue with a vendor driver can print, but its page count is unverified", {
  skip: needsCupsd(),
}, async (t) => {
  const cupsd = await startCupsd(undefined, "drv:///sample.drv/laserjet.ppd");
  t.after(cupsd.close);
  const box = "box-1" as BoxId;
  const uri = toClusterUri(box, cupsd.uri.replace("127.0.0.1", "localhost"));
  const trust = { accept: async () => true, forget: async () => undefined };
  const device = openPrinter(uri, { clock: systemClock, trust, guard: new Guard(), box });
  assert.ok(!isRefusal(device));
  const document = buildCalibrationPdf();
  const order = {
    ...buildPrintOrder(3),
    document: async function* () {
      yield document;
    },
  };
  const evidence = await device.print(order, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions], ["completed", undefined]);
  assert.equal(
    cupsd.paper().subarray(0, 2).toString("latin1"),
    "\x1bE",
    "what came out of the cable is the driver's",
  );
  const calibration = { device, reference: () => order.reference };
  const request = { language: "en", isAttended: false } as const;
  assert.deepEqual(await printTestPages(calibration, request, createRecordingWatcher()), { passesOn: true });
});

test("a job that CUPS's filters cannot read is canceled at once, and the next one prints", {
  skip: needsCupsd(),
}, async (t) => {
  const cupsd = await startCupsd(undefined, "drv:///sample.drv/generic.ppd");
  t.after(cupsd.close);
  const device = createIppPrinter(cupsd.uri, { clock: systemClock, trust: { accept: async () => true } });
  const print = (reference: string, bytes: Uint8Array) => {
    const document = async function* () {
      yield bytes;
    };
    return device.print({ ...buildPrintOrder(3, { reference }), document }, createRecordingWatcher());
  };
  const broken = await print(
    "a.b.1.1",
    Buffer.from("%PDF-1.4\nnothing that any reader of PDF could make a page of\n"),
  );
  assert.deepEqual([broken.final, broken.sent, broken.reasons], ["aborted", true, ["printer-refuses"]]);
  assert.equal((await print("a.b.1.2", buildCalibrationPdf())).final, "completed");
});

test("the printed page count of a stopped CUPS job is reported as unknown", async (t) => {
  const printer = await startFakePrinter({ pages: 5, pageMs: 5, supplies: [text("cups-version", "2.4.2")] });
  t.after(() => printer.close());
  const device = createIppPrinter(printer.uri, {
    clock: createFastClock(10),
    trust: { accept: async () => true },
  });
  printer.jam(2);
  const order = buildPrintOrder(5);
  const following = createRecordingWatcher();
  const printing = device.print(order, following);
  await following.until(({ state }) => state === "stopped");
  following.stop();
  const evidence = await printing;
  assert.deepEqual(
    [evidence.final, evidence.impressions, evidence.sheets],
    ["canceled", undefined, undefined],
  );
  const listed = { impressions: 0, verified: false, none: false, review: "stopped-without-count" };
  assert.deepEqual(judgeEvidence(evidence, order.expected, undefined), listed);
  const recalled = await device.recall(order.reference, following.handles[0], createRecordingWatcher());
  assert.deepEqual([recalled.final, recalled.impressions], ["canceled", undefined], "nor after a restart");
});
