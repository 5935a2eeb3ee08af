// Tests the short code that links a screen: it works once, for ten minutes, and cannot be guessed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

async function drawCode({ web }: ServedBox): Promise<string> {
  const body = { terminal: "door", printer: "hall" };
  const { json } = await requestApi(web, "POST", "/api/v1/screen-code", { body });
  return /\/e\/(\w{4}-\w{4})$/.exec(json.address)?.[1] ?? assert.fail(json.address);
}

const link = ({ api }: ServedBox, token: string) =>
  requestApi({ url: api.addresses.http }, "POST", "/api/v1/kiosk", { body: { token } });

const listTerminals = ({ box }: ServedBox) =>
  box.deps.accounting.query({ name: "terminals" }).map(({ name }) => name);

test("a screen's code makes the terminal when it is used, and links only one screen", async () => {
  await using it = await startFurnishedApi();
  const code = await drawCode(it);
  assert.equal(await drawCode(it), code, "it stays while somebody may be typing it");
  assert.deepEqual(listTerminals(it), ["hall"]);
  const statuses = (await Promise.all([link(it, code), link(it, code.toUpperCase())])).map(
    ({ status }) => status,
  );
  assert.deepEqual(statuses.toSorted(), [200, 401]);
  assert.deepEqual(listTerminals(it).toSorted(), ["door", "hall"]);
  assert.notEqual(await drawCode(it), code);
});

test("a screen's code is replaced after ten minutes", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  const code = await drawCode(it);
  clock.advance(10 * 60_000);
  assert.equal((await link(it, code)).status, 401);
  assert.equal((await link(it, await drawCode(it))).status, 200);
});

test("after twenty wrong codes, an address is refused the right one too", async () => {
  await using it = await startFurnishedApi();
  const code = await drawCode(it);
  for (let attempt = 0; attempt < 20; attempt++) assert.equal((await link(it, "0000-0000")).status, 401);
  assert.equal((await link(it, code)).status, 429);
  assert.deepEqual(listTerminals(it), ["hall"]);
});

test("wrong codes lock nothing while no code is on offer", async () => {
  await using it = await startFurnishedApi();
  for (let attempt = 0; attempt < 21; attempt++) assert.equal((await link(it, "0000-0000")).status, 401);
  assert.equal((await link(it, await drawCode(it))).status, 200);
});
