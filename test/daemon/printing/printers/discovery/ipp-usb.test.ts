// Tests an IPP-over-USB printer as ipp-usb serves it. The box uses the only host name that ipp-usb accepts,
// and does not confuse the printer with one plugged into another box.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { createDiscovery } from "#printing/printers/discovery/index.ts";
import { loopbackInterfaces } from "#printing/printers/discovery/interfaces.ts";
import { openPrinter, toClusterUri } from "#printing/printers/drivers/registry.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { createLog } from "#runtime/logs/log.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { startIppUsb } from "#test/fakes/printers/ipp-usb.ts";
import { buildPrintOrder, createRecordingWatcher } from "../drivers/driver-fixture.ts";

const here = "box-1" as BoxId;
const there = "box-2" as BoxId;

test("an IPP-over-USB printer is discovered under localhost, and its pages are printed and counted", async (t) => {
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const cable = await startIppUsb(printer, "Example Desk 4 (USB)");
  t.after(() => cable.close());
  const guard = new Guard();
  const access = { community: "public", port: 161 };
  const log = createLog({ level: "error" });
  const found = await createDiscovery({
    clock,
    random,
    access,
    guard,
    log,
    interfaces: loopbackInterfaces,
  }).pluggedIn();
  const uri = `ipp://localhost:${cable.port}/ipp/print`;
  assert.deepEqual(
    found.filter(({ name }) => name.endsWith("(USB)")),
    [{ name: "Example Desk 4 (USB)", uri, model: "Example Desk 4", color: true, duplex: true }],
  );

  const trust = { accept: async () => true, forget: async () => undefined };
  const address = toClusterUri(here, uri);
  assert.equal(toClusterUri(there, address), address, "set again at another box, it stays where it is");
  const device = openPrinter(address, { clock, trust, guard, box: here });
  assert.ok(!isRefusal(device));
  const document = buildCalibrationPdf("On a cable");
  const order = {
    ...buildPrintOrder(3),
    bytes: document.length,
    document: async function* () {
      yield document;
    },
  };
  const evidence = await device.print(order, createRecordingWatcher());
  assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["completed", 3, 3]);

  const elsewhere = openPrinter(address, { clock, trust, guard, box: there });
  assert.ok(!isRefusal(elsewhere));
  await assert.rejects(
    elsewhere.print(order, createRecordingWatcher()),
    (error) => isFault(error) && error.trouble === "printer-elsewhere",
  );
  assert.equal(printer.paper.length, 3);
});
