// Tests who gets the answer to an earlier request with the same Idempotency-Key, and for how long.
import assert from "node:assert/strict";
import { test } from "node:test";
import { minuteMs } from "#domain/time-units.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { type Endpoint, requestApi, signInBrowser, startFurnishedApi } from "./api-fixture.ts";

const headers = { "idempotency-key": "the-same-press" };
const makeVouchers = (caller: Endpoint, count = 1) =>
  requestApi(caller, "POST", "/api/v1/vouchers", { body: { title: "Fair", count, amount: 10_000 }, headers });

test("a repeat gets the first answer, and another caller or another input with its key does not", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  const [first, second] = await Promise.all([makeVouchers(it.web), makeVouchers(it.web)]);
  assert.deepEqual([first.status, second.json], [200, first.json]);
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  const others = [await makeVouchers(boss), await makeVouchers(it.socket), await makeVouchers(it.web, 2)];
  clock.advance(6 * minuteMs);
  others.push(await makeVouchers(it.web));
  assert.equal(new Set([first, ...others].flatMap(({ json }) => json.codes)).size, 6);
});

test("a refused request is handled anew when it is repeated, and a repeat names the same undo", async () => {
  await using it = await startFurnishedApi();
  const rename = () =>
    requestApi(it.web, "PATCH", "/api/v1/users/bob", { body: { name: "Bob Roy" }, headers });
  assert.equal((await rename()).status, 404);
  await requestApi(it.web, "POST", "/api/v1/users", { body: { login: "bob" } });
  const [first, second] = [await rename(), await rename()];
  assert.ok(first.headers["quoin-undo"]);
  assert.equal(second.headers["quoin-undo"], first.headers["quoin-undo"]);
});

test("a list is imported once, and another list of the same length under its key is refused", async () => {
  await using it = await startFurnishedApi();
  const upload = (raw: string) =>
    requestApi(it.web, "POST", "/api/v1/imports", {
      raw,
      headers: { ...headers, "content-type": "text/csv" },
    });
  const [first, second] = await Promise.all([upload("login\numa"), upload("login\numa")]);
  assert.deepEqual([first.json.added, second.json], [1, first.json]);
  assert.equal((await upload("login\neve")).json.code, "command-conflict");
  assert.equal((await requestApi(it.web, "GET", "/api/v1/imports")).json.imports.length, 1);
});
