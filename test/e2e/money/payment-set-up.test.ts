// Tests setting up payment devices in the console and on the command line, from the ports that the box finds.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { startDispenser } from "#test/fakes/devices/card-dispenser.ts";
import { newMachine, plugInMachine } from "#test/fakes/devices/cash-machine.ts";
import { VendingMachine } from "#test/fakes/devices/mdb-adapter.ts";
import { listUsbAdapters } from "#test/fakes/devices/usb-adapters.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, openConsolePage } from "../support/browser/console.ts";
import { startHallInOwnProcess } from "../support/hall.ts";

const params = { terminal: "hall" };

/** Starts a box whose `udevadm` lists two adapters, with coin devices and with a vending machine behind them. */
async function startWithAdapters(t: TestContext) {
  const usb = await newDirectory();
  const machine = newMachine();
  const cables = [
    await plugInMachine(join(usb, "A1"), machine),
    await new VendingMachine().plugIn(join(usb, "B2")),
  ];
  const env = await listUsbAdapters(usb, { A1: "FTDI_FT232R", B2: "FTDI_FT232R" });
  const { box } = await startHallInOwnProcess(t, {
    box: { config: "version: 1\ndevices: { simulated: true }\n", env },
  });
  t.after(async () => {
    await Promise.all(cables.map((cable) => cable.unplug()));
    await removeDirectory(usb);
  });
  await box.client.call("PUT /api/v1/terminals/{terminal}", { params, body: { printers: ["hall"] } });
  const ready = (kind: string) =>
    until(`the device of the kind ${kind}`, async () => {
      const { terminals } = await box.client.call("GET /api/v1/terminals", {});
      return terminals[0]?.devices.find((each) => each.kind === kind && each.state === "ready")?.payment;
    });
  const till = async () =>
    (await box.client.call("GET /api/v1/tills", {})).tills.find(({ name }) => name === "coins-hall");
  return { box, machine, usb, ready, till };
}

test("a coin acceptor is added, tried, changed and removed in the console", {
  skip: needs("socat") || needs("window"),
  timeout,
}, async (t) => {
  const { box, machine, till } = await startWithAdapters(t);
  const { page, picture, assertAccessible } = await openConsole(t, box);
  await openConsolePage(page, "Appareils");
  await page
    .getByText(/FTDI FT232R/)
    .first()
    .waitFor();
  await page.getByRole("link", { name: "Terminal", exact: true }).click();
  const panel = page.getByRole("dialog");
  const press = (name: string) => panel.getByRole("button", { name }).click();
  await press("Ajouter un monnayeur");
  await picture("payment-add");
  await press("Ajouter l'appareil");
  await waitForAmount(panel.getByText(/Rend la monnaie en pièces de 0,50/));
  await press("Essayer avec une pièce");
  await until("the slot", () => machine.insert(100) || undefined);
  await waitForAmount(panel.getByText(/Inséré\s: 1,00\s€\. Rendu\s: 1,00/));
  assert.equal((await till())?.held.cash, 0);
  await picture("payment-trial");
  await page.setViewportSize(sizes.phone);
  await press("Modifier l'appareil");
  await panel.getByRole("checkbox", { name: /^0,05/ }).uncheck();
  await picture("payment-change");
  await assertAccessible();
  await press("Enregistrer l'appareil");
  await waitForAmount(panel.getByText(/Accepte\s: 0,10/));
  await press("Retirer l'appareil");
  await panel.getByRole("button", { name: "Ajouter un monnayeur" }).waitFor();

  // Among several boxes, a terminal without any device stands at none, and the console would ask for the place.
  await box.client.call("POST /api/v1/terminals/{terminal}/devices", {
    params,
    body: { driver: "simulated-reader" },
  });
  // No coin acceptor answers on the second adapter, so the console asks what it is.
  await press("Fermer");
  await page.getByRole("button", { name: "Installer ici" }).nth(1).click();
  await panel.getByText("Aucun monnayeur trouvé").waitFor();
  await panel.getByLabel("Type d'appareil").selectOption({ label: "Distributeur automatique" });
  await picture("payment-unknown");
  await press("Installer");
  await page.waitForURL(/mdb-vending/);
});

test("payment devices are added only at found ports, and a trial coin that stays becomes a voucher", {
  skip: needs("socat"),
  timeout,
}, async (t) => {
  const { box, machine, usb, ready, till } = await startWithAdapters(t);
  const add = (more: object) =>
    box.client.call("POST /api/v1/terminals/{terminal}/devices", { params, body: { kind: "cash", ...more } });
  const adapter = { vendorId: "0403", productId: "6001", serialNumber: "A1" };
  await assert.rejects(add({ ...adapter, port: join(usb, "udevadm") }), /port is unknown/);
  await assert.rejects(add({ ...adapter, options: { price: 100 } }), /price/);
  await assert.rejects(add({ ...adapter, serialNumber: "B2" }), /No coin acceptor found/);
  await add({ driver: "simulated-coins" });
  await ready("cash");
  await assert.rejects(add(adapter), /already has/);
  await box.quoin("device", "remove", "hall", "cash");
  await add({ ...adapter, options: {} });
  await assert.rejects(add({ ...adapter, kind: "vending" }), /in use/);
  await ready("cash");

  const trial = box.client.call("POST /api/v1/terminals/{terminal}/coin-trial", { params });
  await until("the slot", () => machine.insert(20) || undefined);
  const { inserted, returned, voucher } = await trial;
  assert.deepEqual([inserted, returned, voucher?.length], [2_000, 0, 14]);
  assert.deepEqual([(await till())?.held.cash, (await till())?.unclaimed], [2_000, []]);

  const dispenser = await startDispenser(["CAFE0001"]);
  t.after(() => dispenser.close());
  await box.quoin("device", "add", "hall", "vending");
  await add({ kind: "dispenser", address: dispenser.address, options: { empty: 1 } });
  await box.quoin("device", "set", "hall", "dispenser", "--price", "1.50");
  assert.deepEqual((await ready("dispenser")).options, { empty: 1, price: 15_000 });
  await ready("vending");
  assert.equal((await box.quoin("ledger", "verify"))["ok"], true);
});
