// Tests a printer that speaks IPP over its USB cable, as ipp-usb serves it: reached by the one name it answers to, and mistaken for no
// other box's.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "../../../../../daemon/domain/ids.ts";
import { isRefusal } from "../../../../../daemon/domain/refusal.ts";
import { testDocument } from "../../../../../daemon/printing/printers/calibration.ts";
import { createDiscovery } from "../../../../../daemon/printing/printers/discovery/index.ts";
import { loopback } from "../../../../../daemon/printing/printers/discovery/interfaces.ts";
import { Guard } from "../../../../../daemon/runtime/outgoing/guard.ts";
import { addressFrom, openPrinter } from "../../../../../daemon/printing/printers/drivers/registry.ts";
import { systemClock as clock } from "../../../../../daemon/runtime/clock.ts";
import { isFault } from "../../../../../daemon/runtime/faults.ts";
import { createLog } from "../../../../../daemon/runtime/log.ts";
import { systemRandom as random } from "../../../../../daemon/runtime/random.ts";
import { startIppUsb } from "../../../../fakes/ipp-usb.ts";
import { startFakePrinter } from "../../../../fakes/printer.ts";
import { follow, orderOf } from "../drivers/setting.ts";

const here = "box-1" as BoxId;
const there = "box-2" as BoxId;

test("it is found under localhost, whatever address this machine's name has, and prints what is counted", async (t) => {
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
    interfaces: loopback,
  }).pluggedIn();
  const uri = `ipp://localhost:${cable.port}/ipp/print`;
  assert.deepEqual(
    found.filter(({ name }) => name.endsWith("(USB)")),
    [{ name: "Example Desk 4 (USB)", uri, model: "Example Desk 4", color: true, duplex: true }],
  );

  const trust = { accept: async () => true, forget: async () => undefined };
  const address = addressFrom(here, uri);
  assert.equal(addressFrom(there, address), address, "set again at another box, it stays where it is");
  const device = openPrinter(address, { clock, trust, guard, box: here });
  assert.ok(!isRefusal(device));
  const document = testDocument("On a cable");
  const order = {
    ...orderOf(3),
    bytes: document.length,
    document: async function* () {
      yield document;
    },
  };
  const evidence = await device.print(order, follow());
  assert.deepEqual([evidence.final, evidence.impressions, printer.paper.length], ["completed", 3, 3]);

  const elsewhere = openPrinter(address, { clock, trust, guard, box: there });
  assert.ok(!isRefusal(elsewhere));
  await assert.rejects(
    elsewhere.print(order, follow()),
    (error) => isFault(error) && error.trouble === "printer-elsewhere",
  );
  assert.equal(printer.paper.length, 3);
});
