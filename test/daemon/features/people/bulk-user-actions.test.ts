// Tests bulk actions on users over HTTP: each user is handled separately, failures are reported, and nothing
// is applied twice.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const post = (it: ServedBox, body: unknown, key = "a-key-of-its-own") =>
  requestApi(it.socket, "POST", "/api/v1/users/acts", { body, headers: { "idempotency-key": key } });

const idOf = async (it: ServedBox, login: string): Promise<UserId> =>
  (await requestApi(it.socket, "GET", `/api/v1/users/${login}`)).json.id;

test("a bulk top-up is idempotent and reports unknown users", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "bob", name: "Bob" } });
  const ann = await idOf(it, "ann");
  const bob = await idOf(it, "bob");
  const body = { users: [ann, bob, "nobody"], what: { act: "top-up", amount: 20_000, reason: "grant" } };
  const response = await post(it, body);
  assert.equal(response.status, 200);
  assert.deepEqual(response.json.done, [ann, bob]);
  assert.match(response.json.failed[0].sentence, /no user “nobody”/);
  assert.deepEqual((await post(it, body)).json.done, [ann, bob]);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/bob")).json.balance, 20_000);
  assert.equal(
    (await requestApi(it.socket, "POST", "/api/v1/users/acts", { body })).status,
    400,
    "without a key nothing moves",
  );
});

test("in a bulk change of users, one user's failure does not block the others", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "bob", limited: false } });
  const ann = await idOf(it, "ann");
  const bob = await idOf(it, "bob");
  await post(it, { users: [ann, bob], what: { act: "department", department: "3B" } }, "department-3b");
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/ann")).json.department, "3B");
  await post(it, { users: [ann, bob], what: { act: "department", department: "" } }, "department-none");
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/ann")).json.department, undefined);
  const low = { users: [bob, ann], what: { act: "adjust", amount: -60_000, reason: "fee" } };
  const fee = await post(it, low, "fee-of-2026");
  assert.deepEqual([fee.json.done, fee.json.failed.length], [[bob], 1], "who is limited has only 5.00");
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "cleo" } });
  const cleo = await idOf(it, "cleo");
  const closed = await post(it, { users: [cleo, cleo], what: { act: "close" } }, "close-cleo");
  assert.deepEqual(closed.json, { done: [cleo], failed: [] });
  const late = await post(it, { users: [cleo], what: { act: "limit", limited: true } }, "limit-cleo");
  assert.equal(late.json.failed.length, 1);
});

test("an edit based on a stale version is refused with 412 and a message", async () => {
  await using it = await startFurnishedApi();
  const before = (await requestApi(it.socket, "GET", "/api/v1/users/ann")).json;
  await requestApi(it.socket, "PATCH", "/api/v1/users/ann", {
    body: { name: "Ann Bell", version: before.version },
  });
  const second = await requestApi(it.socket, "PATCH", "/api/v1/users/ann", {
    body: { name: "Anna", version: before.version },
  });
  assert.deepEqual([second.status, second.json.code], [412, "changed-meanwhile"]);
  assert.match(second.json.detail, /Somebody else just changed the user “ann”/);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/ann")).json.name, "Ann Bell");
  assert.equal(
    (
      await requestApi(it.socket, "PUT", "/api/v1/printers/hall", {
        body: { uri: "folder:/other", version: 0 },
      })
    ).status,
    409,
    "the name is taken",
  );
});

test("a secretary changes many people at once, but not their money, nor anybody with a role or of another site", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "bob", site: "north" } });
  await signInBrowser(it, "boss", ["administrator"]);
  await requestApi(it.socket, "PATCH", "/api/v1/users/boss", { body: { site: "north" } });
  const secretary = await signInBrowser(it, "sue", ["secretary"], { sites: ["north"] });
  const users = await Promise.all(["bob", "boss", "ann"].map((login) => idOf(it, login)));
  const act = async (what: { act: string; [field: string]: unknown }) => {
    const headers = { "idempotency-key": `key-of-${what.act}` };
    const answer = await requestApi(secretary, "POST", "/api/v1/users/acts", {
      body: { users, what },
      headers,
    });
    assert.equal(answer.status, 200);
    assert.doesNotMatch(answer.text, /Ann Martin/);
    return answer.json.done;
  };
  assert.deepEqual(await act({ act: "join", kind: "group", unit: "choir" }), users.slice(0, 1));
  for (const name of ["top-up", "adjust"])
    assert.deepEqual(await act({ act: name, amount: 10_000, reason: "gift" }), []);
  const { groups, balance } = (await requestApi(it.socket, "GET", "/api/v1/users/bob")).json;
  assert.deepEqual([groups, balance], [["choir"], 0]);
});
