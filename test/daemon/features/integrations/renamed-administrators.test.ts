// Tests that approvals and rights follow the person, whatever happens to their login.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const askGift = async (caller: Caller) =>
  assert.equal(
    (await ask(caller, "POST /users/ann/top-ups", { amount: 9_000_000, reason: "gift" })).json.code,
    "approval-needed",
  );

test("an administrator who asks under the login cli cannot approve under another, but a colleague can", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  await site.switchOnApprovals();
  await must(boss, "PATCH /users/boss", { login: "cli" });
  await askGift(boss);
  await must(boss, "PATCH /users/cli", { login: "chief", logins: [] });
  assert.equal((await must(boss, "GET /approvals")).acts[0].own, true);
  assert.equal(await site.judge(boss), "approval-own");
  await must(other, "PATCH /users/other", { login: "api" });
  assert.equal(await site.judge(other), undefined);
  const { id, balance } = await must(it.socket, "GET /users/ann");
  assert.equal(balance, 9_050_000);
  const gift = it.box.world.rows.findLast((row) => "user" in row && row.user === id);
  assert.deepEqual(gift?.by, { kind: "operator", name: "chief", user: "u-boss" });
  assert.partialDeepStrictEqual((await must(it.socket, "GET /approvals")).acts, [
    { by: "cli", byName: "boss", judge: "api", judgeName: "other", state: "done" },
  ]);
});

test("the request of an administrator who has left is not carried out for the one who got their login", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const third = await signInBrowser(it, "third", ["administrator"]);
  await site.switchOnApprovals();
  await askGift(boss);
  await must(it.socket, "DELETE /users/boss");
  await must(third, "PATCH /users/third", { login: "boss" });
  assert.equal(await site.judge(other), undefined);
  assert.equal((await must(it.socket, "GET /approvals")).acts[0].state, "failed");
  assert.equal((await must(it.socket, "GET /users/ann")).balance, 50_000);
});

test("the approval of a new key serves its requester under a new login, and not the heir of the former one", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const third = await signInBrowser(it, "third", ["administrator"]);
  const askKey = (caller: Caller) => ask(caller, "POST /api-keys", { name: "k", scopes: ["administrator"] });
  await site.switchOnApprovals();
  assert.equal((await askKey(boss)).json.code, "approval-then-repeat");
  await site.judge(other);
  await must(boss, "PATCH /users/boss", { login: "chief" });
  await must(boss, "PATCH /users/chief", { logins: [] });
  await must(third, "PATCH /users/third", { login: "boss" });
  assert.equal((await askKey(third)).json.code, "approval-then-repeat");
  assert.equal((await askKey(boss)).status, 200);
});

test("a cashier whose login is api takes money, gives no role, and shares no idempotency key with the token", async () => {
  await using site = await startWithTwoAdministrators();
  const { it } = site;
  const cashier = await signInBrowser(it, "api", ["cashier"]);
  for (const caller of [it.web, cashier])
    await ask(caller, "POST /users/ann/top-ups", { amount: 10_000, reason: "cash" }, "the-same-key");
  assert.equal((await must(it.socket, "GET /users/ann")).balance, 70_000);
  assert.equal((await ask(cashier, "PATCH /users/ann", { roles: ["cashier"] })).status, 403);
});
