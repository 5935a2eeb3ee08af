// Tests a card reader that is plugged in but that no terminal uses. The console offers the reader, assigns it
// to a terminal, and saves the assignment in the settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "../setup/tools.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole, openConsolePage } from "./console.ts";
import { startHall } from "./hall.ts";

const skip = needs("chromium-headless-shell");
const reader = {
  driver: "keyboard-wedge",
  kind: "reader",
  vendorId: "09d8",
  productId: "0410",
  serialNumber: "08FF",
};
const known = { ...reader, name: "ELATEC TWN4", known: true };
const keyboard = {
  driver: "keyboard-wedge",
  kind: "reader",
  vendorId: "046d",
  productId: "c31c",
  name: "Logitech USB Keyboard",
};
const candidates = [
  { driver: "keyboard-wedge", kind: "reader" },
  { driver: "number-pad", kind: "keypad" },
];

test("one click in the console adds a newly plugged-in card reader to a terminal's settings, with no restart needed", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t, { box: { config: "version: 1\n" } });
  const { devices } = await box.client.call("GET /api/v1/discovery/devices", {});
  // Ignore the virtual reader that other tests need installed, which the machine's own pcscd may offer.
  assert.deepEqual(
    devices.filter(({ port }) => !port?.startsWith("Virtual PCD")),
    [],
    "nothing is plugged in here",
  );
  const printers = ["hall"];
  await box.client.call("PUT /api/v1/terminals/{terminal}", {
    params: { terminal: "hall" },
    body: { printers },
  });
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box);
  await page.route("**/api/v1/discovery/devices", (route) =>
    route.fulfill({ json: { devices: [known, { ...keyboard, could: candidates }] } }),
  );
  await openConsolePage(page, "Imprimantes", "Terminaux");
  await page.getByText("Un lecteur de cartes est branché : ELATEC TWN4 (09d8:0410).").waitFor();
  await page.getByText("On dirait un lecteur de cartes : Logitech USB Keyboard (046d:c31c).").waitFor();
  await picture("plugged-in", true);
  await accessible();
  await page.getByRole("button", { name: "L'utiliser à hall" }).first().click();
  await page.unroute("**/api/v1/discovery/devices");
  await page.getByRole("link", { name: "hall" }).click();
  const beside = page.getByRole("dialog");
  await beside.getByText(/^hall\/keyboard-wedge/).waitFor();
  await beside.getByRole("button", { name: "Apprendre d'une carte" }).click();
  await beside.getByRole("button", { name: "Lire la carte" }).waitFor();
  await picture("reader-learning", true);
  await accessible();
  const { settings, waits } = await box.client.call("GET /api/v1/settings", {});
  assert.equal(waits, false, "no restart is needed");
  assert.equal(
    settings.find(({ name }) => name === "terminals")?.value,
    [
      "- name: hall",
      "  printers:",
      "    - hall",
      "  devices:",
      "    - driver: keyboard-wedge",
      "      vendorId: 09d8",
      '      productId: "0410"',
      "      serialNumber: 08FF",
    ].join("\n"),
  );
});

test("the console says so when terminals are fixed by the operator's settings file", { skip }, async (t) => {
  const { box } = await startHall(t);
  const { kind: _kind, ...body } = reader;
  await assert.rejects(
    box.client.call("POST /api/v1/terminals/{terminal}/devices", {
      params: { terminal: "hall" },
      body,
    }),
    /quoin\.yaml/,
  );
});
