// Tests that a card reader plugged in during the first run is assigned to the first printer, without a
// restart or a prompt, and stays with the printer that it is moved to.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("during first setup, a release terminal is created for the first printer only if the card reader is recognised", async () => {
  await using it = await startFurnishedApi();
  const { deps } = it.box;
  const plugged: Awaited<ReturnType<typeof deps.terminals.unused>>[number][] = [
    { driver: "keyboard-wedge", kind: "reader", vendorId: "046d", productId: "c31c" },
  ];
  deps.terminals.unused = async () => plugged;
  const given: unknown[] = [];
  deps.settings.change = async ({ values }) => void given.push(JSON.parse(values["terminals"] ?? ""));
  const printer = deps.accounting.query({ name: "printers" })[0]?.name;
  const use = () => requestApi(it.socket, "POST", "/api/v1/first-run/terminal", { body: { printer } });
  assert.deepEqual((await use()).json, { restarts: false });
  plugged.push({
    driver: "keyboard-wedge",
    kind: "reader",
    vendorId: "09d8",
    productId: "0410",
    known: true,
  });
  assert.deepEqual((await use()).json, { terminal: printer, restarts: false });
  const device = { driver: "keyboard-wedge", vendorId: "09d8", productId: "0410" };
  assert.deepEqual(given, [[{ name: printer, printers: [printer], devices: [device] }]]);
});

test("a terminal's new printer is copied to its entry in the settings, which the next start applies", async () => {
  await using it = await startFurnishedApi();
  const { settings } = it.box.deps;
  const entry = { name: "hall", printers: ["hall"], devices: [{ driver: "pcsc" }] };
  settings.writtenValue = () => [entry];
  const given: unknown[] = [];
  settings.change = async ({ values }) => void given.push(JSON.parse(values["terminals"] ?? ""));
  await requestApi(it.socket, "PUT", "/api/v1/printers/annex", { body: { uri: "folder:/srv/annex" } });
  for (const printer of ["hall", "annex"])
    await requestApi(it.socket, "PUT", "/api/v1/terminals/hall", { body: { printers: [printer] } });
  assert.deepEqual(given, [[{ ...entry, printers: ["annex"] }]]);
});

test("the first run learns that the card that was shown has got an owner since", async () => {
  await using it = await startFurnishedApi();
  const ask = async () => (await requestApi(it.socket, "GET", "/api/v1/first-run/school?card=04B2C000")).json;
  assert.partialDeepStrictEqual(await ask(), { isCardTaken: false });
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "secretary" } });
  await requestApi(it.socket, "POST", "/api/v1/users/secretary/cards", { body: { number: "04B2C000" } });
  assert.partialDeepStrictEqual(await ask(), { isCardTaken: true });
});
