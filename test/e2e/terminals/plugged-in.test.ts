// Tests a card reader that is plugged in but that no terminal uses. The console offers the reader, assigns it
// to a terminal, and saves the assignment in the settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { findPair } from "../support/box-pair.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, openConsolePage } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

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
  const { box } = await startHall(t, { box: { config: "version: 1\ndevices: { simulated: true }\n" } });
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
  const { box: id } = await box.client.call("GET /api/v1/status", {});
  const offered = [known, { ...keyboard, could: candidates }].map((device) => ({ ...device, box: id }));
  await page.route("**/api/v1/discovery/devices?*", (route) => route.fulfill({ json: { devices: offered } }));
  const usbPrinter = { name: "Laser", uri: `simulated:${box.data}/laser`, suggested: "laser" };
  await page.route("**/api/v1/discovery/printers?*", (route) =>
    route.fulfill({ json: { printers: [usbPrinter] } }),
  );
  await openConsolePage(page, "Appareils");
  for (const text of ["Nouveau lecteur", "ELATEC TWN4", "Appareil branché", "Logitech USB Keyboard"])
    await page.getByText(text, { exact: true }).waitFor();
  await picture("plugged-in", true);
  await accessible();
  const beside = page.getByRole("dialog");
  // Among several boxes, a terminal without any device stands at none, so the console asks for the place.
  if (findPair(box.data)) {
    await page.getByRole("link", { name: "Nouveau lecteur" }).click();
    await beside.getByRole("button", { name: "Installer", exact: true }).click();
  } else await page.getByRole("button", { name: "Installer ici" }).first().click();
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
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  const finding = findings.find(({ subject }) => subject === "hall/keyboard-wedge");
  assert.match(finding?.sentence ?? "", /^Card reader \(hall\): /);

  await beside.getByRole("button", { name: "Fermer" }).click();
  await page.getByRole("button", { name: "Installer", exact: true }).first().click();
  await page.getByRole("heading", { level: 1, name: "laser" }).waitFor();
  const { queues } = await box.client.call("GET /api/v1/queues", {});
  assert.deepEqual(queues.find((queue) => queue.default)?.printers, ["hall", "laser"]);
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
