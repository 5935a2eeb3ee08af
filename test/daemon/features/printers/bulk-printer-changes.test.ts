// Tests the changes of one field of a printer, and of several printers at once.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { keys } from "#state/storage/keys.ts";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const ask = (it: ServedBox, method: string, path: string, body: object) =>
  requestApi(it.web, method, `/api/v1/${path}`, { body });

const keyOf = (name: string) => keys.printer(name as PrinterName);

function read({ box }: ServedBox, name: string): Omit<Printer, "version"> {
  const { version: _version, ...printer } = box.world.get(keyOf(name)) as Printer;
  return printer;
}

test("a script changes one field of a printer, and adds none by a typing mistake", async () => {
  await using it = await startFurnishedApi();
  await ask(it, "PATCH", "printers/hall", { title: "Hall", pinNeeded: true });
  const before = read(it, "hall");
  assert.equal((await ask(it, "PATCH", "printers/hall", { place: "Stairs" })).json.printer.place, "Stairs");
  assert.partialDeepStrictEqual(read(it, "hall"), { uri: before.uri, title: "Hall", pinNeeded: true });
  assert.equal((await ask(it, "PATCH", "printers/hall", { place: "Attic", version: 1 })).status, 412);
  assert.equal((await ask(it, "PATCH", "printers/hal", { uri: "folder:/srv/hal" })).status, 404);
});

test("one change goes to all named printers, with a preview and one undo", async () => {
  await using it = await startFurnishedApi();
  await ask(it, "PUT", "printers/annex", { uri: "folder:/srv/annex" });
  const printers = ["hall", "annex"];
  const before = printers.map((name) => read(it, name));
  const body = { printers: [...printers, "gone"], change: { outOfService: true } };
  assert.equal((await ask(it, "POST", "previews/printers/acts", body)).json.lines[0].count, 2);
  const { json, headers } = await ask(it, "POST", "printers/acts", body);
  assert.deepEqual([json.done, json.failed.length], [printers, 1]);
  assert.deepEqual(
    printers.map((name) => read(it, name)),
    before.map((printer) => ({ ...printer, outOfService: true })),
  );
  await ask(it, "POST", "undo", { act: headers["quoin-undo"] });
  assert.deepEqual(
    printers.map((name) => read(it, name)),
    before,
  );
});

test("a copy takes the terms of use, and no address, identity, password or habit", async () => {
  await using it = await startFurnishedApi();
  await ask(it, "PUT", "prices/staff", { mono: 100, color: 200 });
  await ask(it, "PUT", "printers/annex", { uri: "folder:/srv/annex", title: "Annex", cleared: true });
  const terms = { price: "staff", groups: ["East"], pinNeeded: true };
  const own = { title: "Hall", place: "Stairs", comment: "Leased", outOfService: true };
  await ask(it, "PATCH", "printers/hall", { ...terms, ...own, hours: [{ from: "08:00", to: "18:00" }] });
  const device = {
    identity: { serial: "X1" },
    login: { user: "print", sealed: "00" },
    snmp: { user: "reader" },
    accounting: { make: "canon", sealed: "00" },
    habits: [{ habit: "no-chunks" }],
    format: "application/pdf",
  };
  it.box.world.apply(new Map([[keyOf("hall"), { ...read(it, "hall"), ...device }]]));
  const { cleared: _removed, ...kept } = read(it, "annex");
  await ask(it, "POST", "printers/acts", { printers: ["annex"], copyFrom: "hall" });
  assert.deepEqual(read(it, "annex"), { ...kept, ...terms, open: read(it, "hall").open });
});

test("an address, a password, an empty change and an unknown model are refused", async () => {
  await using it = await startFurnishedApi();
  const statusOf = async (what: object) =>
    (await ask(it, "POST", "printers/acts", { printers: ["hall"], ...what })).status;
  for (const change of [{ uri: "folder:/srv/x" }, { login: { user: "u", password: "p" } }, {}])
    assert.equal(await statusOf({ change }), 400);
  assert.equal(await statusOf({ copyFrom: "gone" }), 404);
});
