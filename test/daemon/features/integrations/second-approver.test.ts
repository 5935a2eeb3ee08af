// Tests what waits for a second administrator by its effect, and who does not count as a second one.
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { dayMs, weekMs } from "#domain/time-units.ts";
import { signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const askGift = async (caller: Caller) =>
  assert.equal(
    (await ask(caller, "POST /users/ann/top-ups", { amount: 9_000_000, reason: "gift" })).json.code,
    "approval-needed",
  );
const lifted = { amount: 0, people: 0 };

test("nobody can approve a request from an API key that they created, even indirectly", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  const second = await site.makeKey(await site.makeKey(boss, "one"), "two", "money");
  await site.switchOnApprovals();
  await must(boss, "DELETE /api-keys/one");
  await askGift(second);
  await must(boss, "DELETE /api-keys/two");
  assert.equal(await site.judge(boss), "approval-own");
  assert.equal(await site.judge(other), undefined);
});

test("after one administrator sets another's password, even indirectly, neither can approve the other's requests for a week", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  await signInBrowser(it, "third", ["administrator"]);
  const key = await site.makeKey(boss, "mine");
  await site.switchOnApprovals();
  const other = await site.become(key, "other");
  const third = await site.become(other, "third");
  for (const [asker, approver] of [
    [boss, other],
    [other, boss],
    [boss, third],
    [third, boss],
    [key, third],
  ] as const) {
    await askGift(asker);
    assert.equal(await site.judge(approver), "approval-own");
    await site.judge(asker, false);
  }
  site.skip(weekMs);
  await askGift(key);
  assert.equal(await site.judge(await site.signIn("other")), undefined);
});

test("whoever set a user's role or mail address this week cannot approve that user's requests", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const third = await signInBrowser(it, "third");
  await must(boss, "PATCH /users/third", { roles: ["administrator"] });
  await must(boss, "PATCH /users/other", { email: "boss@elsewhere.example" });
  await site.switchOnApprovals();
  await askGift(third);
  assert.equal(await site.judge(other), "approval-own");
  assert.equal(await site.judge(boss), "approval-own");
});

test("new administrators, overdrafts and unlimited credit take effect only after approval", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  await signInBrowser(it, "local", ["administrator"], { sites: ["north"] });
  await must(it.web, "PATCH /users/local", { endsAt: it.box.world.now + dayMs });
  await must(it.web, "PUT /grants/rich", { amount: 9_000_000, span: "year" });
  await site.switchOnApprovals();
  for (const [request, body] of [
    ["PATCH /users/local", { endsAt: 0 }],
    ["PATCH /users/local", { scope: { sites: [] } }],
    ["PATCH /users/ann", { overdraft: 9_000_000 }],
    ["PATCH /users/ann", { groups: ["rich"] }],
    ["PATCH /users/ann", { limited: false }],
    ["POST /imports", "login,groups\nnew,rich\n"],
    ["PATCH /users/ann", { roles: ["administrator"] }],
  ] as const) {
    assert.equal((await ask(boss, request, body)).json.code, "approval-needed", JSON.stringify(body));
    assert.equal(await site.judge(other), undefined);
  }
  const { acts } = await must(boss, "GET /approvals");
  assert.deepEqual(new Set(acts.map(({ state }: { state: string }) => state)), new Set(["done"]));
  assert.deepEqual((await must(boss, "GET /users/ann")).roles, ["administrator"]);
  await must(boss, "PATCH /users/new", { roles: ["cashier"] });
});

test("once its creation is approved, repeating the request for an administrator API key issues one key, and no second", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  await site.switchOnApprovals();
  const create = () => ask(boss, "POST /api-keys", { name: "all", scopes: ["administrator"] });
  for (let i = 0; i < 2; i++) assert.equal((await create()).json.code, "approval-then-repeat");
  assert.equal((await must(boss, "GET /approvals")).acts.length, 1);
  await site.judge(other);
  await must(site.withToken((await create()).json.token), "DELETE /api-keys/all");
  assert.equal((await create()).json.code, "approval-then-repeat");
});

test("a site's only administrator needs no approval to appoint another or lift the approval limits", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  await site.switchOnApprovals();
  await must(it.web, "DELETE /users/other");
  await must(boss, "PUT /approvals", { amount: 300_000, people: 20 });
  await must(boss, "PATCH /users/ann", { roles: ["administrator"] });
  assert.equal((await ask(boss, "PUT /approvals", lifted)).json.code, "approval-needed");
});

test("removing the only other administrator does not bypass approvals for a week", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss } = site;
  const key = await site.makeKey(boss, "mine");
  await site.switchOnApprovals();
  await must(boss, "PATCH /users/other", { roles: [] });
  for (const caller of [boss, key])
    assert.equal((await ask(caller, "PUT /approvals", lifted)).json.code, "approval-needed");
  site.skip(weekMs);
  await must(key, "PUT /approvals", lifted);
});

test("enabling a sign-in service and restoring a backup both need approval", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  await site.switchOnApprovals();
  const service = { kind: "cas", address: "https://cas.example/cas" };
  await must(boss, "PUT /sign-in-services/mine", service);
  const offer = await ask(boss, "PUT /sign-in-services/mine", { ...service, offered: true });
  assert.equal(offer.json.code, "approval-needed");
  assert.equal((await must(other, "GET /approvals")).acts[0].subject, "mine");
  const restore = await ask(boss, "POST /restore/start", { id: "upload", name: "quoin" });
  assert.equal(restore.json.code, "approval-needed");
});

const listStates = async (caller: Caller): Promise<string[]> =>
  (await must(caller, "GET /approvals")).acts.map(({ state }: { state: string }) => state).toSorted();

test("an approved request runs only once, even if it is sent again with the same idempotency key", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  await site.switchOnApprovals();
  const send = async () =>
    (await ask(boss, "POST /vouchers", { title: "Gift", amount: 300_000, count: 1 }, "the-same-key")).json
      .code;
  await send();
  await site.judge(other);
  assert.deepEqual([await send(), await send()], ["approval-needed", "approval-needed"]);
  assert.deepEqual(await listStates(boss), ["done", "waiting"]);
  assert.equal((await must(boss, "GET /vouchers")).batches.length, 1);
});

test("a file awaiting approval cannot be replaced by reusing its idempotency key", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  await site.switchOnApprovals();
  await ask(boss, "POST /imports", "login,credit\nmodest,21\n", "the-same-key");
  const [shown] = (await must(other, "GET /approvals")).acts;
  await ask(boss, "POST /imports", "login,credit\nrich,900\n", "the-same-key");
  await must(other, `POST /approvals/${shown.id}`, { approved: true });
  await site.judge(other, false);
  assert.equal((await must(boss, "GET /users/modest")).balance, 210_000);
  assert.equal((await ask(boss, "GET /users/rich")).status, 404);
});

test("an approved request fails if its target changed, its size grew or its author has left", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss, other } = site;
  await must(boss, "POST /users", { login: "puppet" });
  await must(boss, "PATCH /users/ann", { logins: ["alias"] });
  await site.switchOnApprovals();
  await ask(boss, "PATCH /users/alias", { roles: ["administrator"] });
  await must(boss, "PATCH /users/ann", { logins: [] });
  await must(boss, "PATCH /users/puppet", { logins: ["alias"] });
  await site.judge(other);

  await ask(boss, "PUT /grants/few", { amount: 300_000, span: "year" });
  for (const login of ["ann", "puppet"]) await must(boss, `PATCH /users/${login}`, { groups: ["few"] });
  await site.judge(other);

  await ask(boss, "POST /terminals/hall/coins", { amount: 300_000 });
  await must(site.it.web, "PATCH /users/boss", { roles: [] });
  const insert = mock.fn(async () => undefined);
  Object.assign(site.it.box.deps.terminals, { insert });
  await site.judge(other);
  assert.equal(insert.mock.callCount(), 0);
  assert.deepEqual(await listStates(other), ["failed", "failed", "failed"]);
});

test("uploading a user list needs approval if any sync that reads the file would grant credit above the limit", async () => {
  await using site = await startWithTwoAdministrators();
  const { boss } = site;
  await site.switchOnApprovals();
  await must(boss, "PUT /sources/first", { list: { file: "second", columns: ["login", "credit"] } });
  const { json } = await ask(boss, "POST /sources/second/file", "login,comment\nrich,900\n");
  assert.equal(json.code, "approval-needed");
});
