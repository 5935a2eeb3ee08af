// Tests debts over the API and the command line: who sees them and how they are settled. Also tests that a
// user's personal data cannot be erased while the user has a debt or an unfinished payment.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ContractName, PaymentId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, type ServedBox, signInBrowser, startTestApi } from "#test/daemon/http/api-fixture.ts";

const english = { "accept-language": "en" };
const by = { kind: "operator", name: "cli" } as const;

async function post(it: ServedBox, path: string, body: unknown): Promise<void> {
  const headers = { "idempotency-key": `key-${it.box.world.revision}-of-test` };
  const answer = await requestApi(it.socket, "POST", `/api/v1/${path}`, { body, headers });
  assert.ok(answer.status < 300, answer.text);
}

/** Adds a user with an overdraft debt of 2.00 and a grant of the same amount. */
async function addDebtor(it: ServedBox, login: string, profile: object = {}): Promise<void> {
  await post(it, "users", { login, name: login, ...profile });
  await requestApi(it.socket, "PATCH", `/api/v1/users/${login}`, { body: { overdraft: 20_000 } });
  await post(it, `users/${login}/adjustments`, { amount: -20_000, reason: "a lost card" });
  await post(it, `users/${login}/grants`, { amount: 20_000, until: "2099-01-01", reason: "new term" });
}

test("a debt blocks the erasure of a user's data, and stays listed after the user leaves until paid or written off", async () => {
  await using it = await startTestApi();
  const quoin = async (...words: string[]): Promise<string> =>
    (await runQuoinInProcess([...words, "--data", it.data])).stdout;
  await addDebtor(it, "zoe");
  const me = (await requestApi(await signInBrowser(it, "zoe"), "GET", "/api/v1/me")).json;
  assert.deepEqual([me.balance, me.own, me.debt], [0, 0, 20_000]);
  assert.match(await quoin("debt", "list"), /No guest or former user owes money\.\s+Add --all/);
  assert.match(await quoin("debt", "list", "--all"), /zoe .*Current user .*€2\.00/);
  const refused = await requestApi(it.socket, "DELETE", "/api/v1/users/zoe/data", { headers: english });
  assert.match(refused.text, /zoe still owes €2\.00/);

  assert.match(await quoin("user", "remove", "zoe"), /€2\.00 is still owed/);
  assert.match(await quoin("debt", "list"), /zoe .*Left .*€2\.00[\s\S]*1 person owes €2\.00/);
  const { findings } = (await requestApi(it.socket, "GET", "/api/v1/findings", { headers: english })).json;
  assert.equal(
    findings.find(({ code }: { code: string }) => code === "debts")?.sentence,
    "1 guest or former user owes €2.00.",
  );
  assert.match(await quoin("debt", "paid", "zoe", "--amount", "2.50", "--reason", "SEPA 7"), /zoe: .*€2\.00/);
  assert.match(
    await quoin("debt", "paid", "zoe", "--amount", "0.50", "--reason", "SEPA 7"),
    /€0\.50 recorded as paid/,
  );
  assert.match(await quoin("debt", "write-off", "zoe", "--reason", "moved away"), /€1\.50 written off/);
  assert.match(await quoin("ledger", "statement", "zoe"), /Debt written off: moved away/);
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/debts")).json, {
    people: [],
    count: 0,
    total: 0,
  });
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/zoe/data")).status, 200);
});

test("an administrator of one department sees the debts of its people only", async () => {
  await using it = await startTestApi();
  await addDebtor(it, "zoe", { department: "Physics" });
  await addDebtor(it, "yan", { department: "Arts" });
  const head = await signInBrowser(it, "head", ["administrator"], { departments: ["Physics"] });
  const { people, total } = (await requestApi(head, "GET", "/api/v1/debts?all=true")).json;
  assert.deepEqual([people.map(({ login }: { login: string }) => login), total], [["zoe"], 20_000]);
});

test("a pending payment blocks a user's erasure, but free credit does not", async () => {
  await using it = await startTestApi();
  const { world } = it.box;
  await post(it, "users", { login: "zoe", name: "Zoé" });
  await post(it, "users/zoe/grants", { amount: 20_000, until: "2099-01-01", reason: "new term" });
  const user = (await requestApi(it.socket, "GET", "/api/v1/users/zoe")).json.id as UserId;
  const contract = "cards" as ContractName;
  const id = "QN1" as PaymentId;
  const at = it.box.deps.clock.now();
  world.must({
    name: "set-payment-contract",
    by,
    contract: { name: contract, provider: "stripe", mode: "live" },
  });
  const payment = {
    id,
    user,
    contract,
    amount: money(50_000),
    mode: "live",
    state: "pending",
    box: world.from,
    at,
    until: at,
  } as const;
  world.must({ name: "begin-payment", by, payment });
  const refused = await requestApi(it.socket, "DELETE", "/api/v1/users/zoe/data", { headers: english });
  assert.match(refused.text, /Zoé has an open online payment of €5\.00/);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/zoe")).json.closed, false);
  world.must({ name: "change-payment", by, payment: id, change: { state: "refused" } });
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/zoe/data")).status, 200);
});
