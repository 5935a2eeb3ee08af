// Tests approvals: actions above the limits are held, run once when another administrator approves, and
// expire after a week.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { approvalTimeoutMs } from "#domain/access/approval.ts";
import type { UserId } from "#domain/ids.ts";
import type { PeopleImporter } from "#features/lists/importer.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { carryOutApprovedActs } from "#test/fakes/api/api-parts.ts";
import { partial } from "#test/fakes/partial.ts";

async function startWithApprovalRule() {
  const it = await startFurnishedApi();
  Object.assign(it.box.deps, { data: it.data });
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  const other = await signInBrowser(it, "other", ["administrator"]);
  const set = await requestApi(boss, "PUT", "/api/v1/approvals", { body: { amount: 1_000_000, people: 2 } });
  assert.deepEqual(set.json, { amount: 1_000_000, people: 2 });
  const acts = async () => (await requestApi(boss, "GET", "/api/v1/approvals")).json.acts;
  const judge = async (who: typeof boss, approved: boolean) =>
    requestApi(
      who,
      "POST",
      `/api/v1/approvals/${(await acts()).find(({ state }: { state: string }) => state === "waiting")?.id}`,
      {
        body: { approved },
      },
    );
  return { it, boss, other, acts, judge };
}

const balance = async (it: ServedBox): Promise<number> =>
  (await requestApi(it.web, "GET", "/api/v1/users/ann")).json.balance;
const topUp = (amount: number, key: string) => ({
  body: { amount, reason: "prize" },
  headers: { "idempotency-key": `prize-${key}-1` },
});

test("a top-up above the limit waits for a second administrator's approval, and is credited once", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  const before = await balance(it);
  assert.equal(
    (await requestApi(boss, "POST", "/api/v1/users/ann/top-ups", topUp(1_000_000, "small"))).status,
    200,
    "up to the limit at once",
  );
  const large = topUp(1_000_001, "large");
  for (let i = 0; i < 2; i++)
    assert.equal(
      (await requestApi(boss, "POST", "/api/v1/users/ann/top-ups", large)).json.code,
      "approval-needed",
    );
  assert.equal((await acts()).length, 1, "sent twice, it is one request");
  assert.equal((await acts())[0].name, "Ann Martin", "the other one sees whom it is for");
  const found = (await requestApi(boss, "GET", "/api/v1/findings")).json.findings;
  assert.ok(found.some(({ code }: { code: string }) => code === "approvals-wait"));
  assert.equal((await judge(boss, true)).json.code, "approval-own");
  assert.equal(
    (
      await requestApi(it.web, "POST", `/api/v1/approvals/${(await acts())[0].id}`, {
        body: { approved: true },
      })
    ).status,
    403,
  );
  await carryOutApprovedActs(it.box.deps);
  assert.equal(await balance(it), before + 1_000_000);
  assert.equal((await judge(other, true)).status, 200);
  for (let i = 0; i < 2; i++) await carryOutApprovedActs(it.box.deps);
  assert.equal(await balance(it), before + 2_000_001);
  assert.deepEqual([(await acts())[0].state, (await acts())[0].judge], ["done", "other"]);
});

test("a large import, and lifting the approval limits, need a second administrator", async () => {
  const { it, boss, other, judge, acts } = await startWithApprovalRule();
  await using _it = it;
  const list = { raw: "login\nbob\neve\nzoe", headers: { "content-type": "application/octet-stream" } };
  assert.equal((await requestApi(boss, "POST", "/api/v1/imports", list)).json.code, "approval-needed");
  const login = async () => (await requestApi(it.web, "GET", "/api/v1/users/zoe")).status;
  assert.equal(await login(), 404);
  await judge(other, true);
  await carryOutApprovedActs(it.box.deps);
  assert.equal(await login(), 200);
  assert.equal(
    (await requestApi(boss, "PUT", "/api/v1/approvals", { body: { amount: 0, people: 0 } })).json.code,
    "approval-needed",
  );
  const args = (await acts()).find(({ kind }: { kind: string }) => kind === "rule");
  assert.deepEqual(args.rule, { amount: 0, people: 0 });
  assert.equal((await judge(boss, false)).json.state, "refused", "whoever asked may take it back");
  assert.equal(
    (await requestApi(boss, "PUT", "/api/v1/approvals", { body: { amount: 500, people: 1 } })).status,
    200,
    "a lower one holds at once",
  );
  assert.equal((await acts()).length, 2);
});

test("a request that nobody approves expires after a week", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  await requestApi(boss, "POST", "/api/v1/users/ann/top-ups", topUp(5_000_000, "late"));
  it.box.world.now += approvalTimeoutMs + 1;
  assert.equal((await judge(other, true)).status, 404);
  assert.equal((await acts()).length, 1);
});

test("repeating an approved top-up's request with a larger amount books only the approved amount", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  const before = await balance(it);
  await requestApi(boss, "POST", "/api/v1/users/ann/top-ups", topUp(1_000_001, "same"));
  await judge(other, true);
  await requestApi(boss, "POST", "/api/v1/users/ann/top-ups", topUp(90_000_000, "same"));
  await carryOutApprovedActs(it.box.deps);
  assert.equal(await balance(it), before + 1_000_001);
  assert.deepEqual(
    (await acts()).map(({ amount }: { amount: number }) => amount).toSorted(),
    [1_000_001, 90_000_000],
  );
});

test("nobody approves what their own API key asked for", async () => {
  const { it, boss, other, judge } = await startWithApprovalRule();
  await using _it = it;
  const { token } = (
    await requestApi(boss, "POST", "/api/v1/api-keys", { body: { name: "mine", scopes: ["money"] } })
  ).json;
  const key = { url: it.api.addresses.http, token } as const;
  assert.equal(
    (await requestApi(key, "POST", "/api/v1/users/ann/top-ups", topUp(2_000_000, "key"))).json.code,
    "approval-needed",
  );
  assert.equal((await judge(boss, true)).json.code, "approval-own");
  assert.equal((await judge(other, true)).status, 200);
});

test("a cashier's top-ups and vouchers above the limit also need approval", async () => {
  const { it, boss, acts } = await startWithApprovalRule();
  await using _it = it;
  const cashier = await signInBrowser(it, "desk", ["cashier"]);
  assert.equal(
    (await requestApi(cashier, "POST", "/api/v1/users/ann/top-ups", topUp(2_000_000, "desk"))).json.code,
    "approval-needed",
  );
  const vouchers = { body: { title: "Prize", amount: 600_000, count: 2 } };
  assert.equal((await requestApi(boss, "POST", "/api/v1/vouchers", vouchers)).json.code, "approval-needed");
  assert.equal((await acts()).length, 2);
});

test("an import awaiting approval is stored encrypted and is never applied twice", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  const { deps } = it.box;
  const list = {
    raw: "login;pin\nbob;73519\neve;73520\nzoe;73521",
    headers: { "content-type": "application/octet-stream" },
  };
  const { execute: propose } = deps.accounting;
  // Run the upkeep task when the approval request has been saved but does not yet appear in the box's state.
  const asking = async (...args: Parameters<typeof propose>) => {
    if (args[0].name === "ask-approval") await carryOutApprovedActs(deps);
    return propose(...args);
  };
  Object.assign(deps.accounting, { execute: asking });
  assert.equal((await requestApi(boss, "POST", "/api/v1/imports", list)).json.code, "approval-needed");
  const files = await readdir(join(it.data, "approvals"));
  assert.equal(files.length, 1);
  assert.doesNotMatch(
    await readFile(join(it.data, "approvals", files[0] ?? ""), "utf8"),
    /73519|NzM1MTk|zoe/,
  );
  await judge(other, true);
  let runs = 0;
  const working = deps.importer.within(deps);
  const failing = partial<PeopleImporter>({
    plan: (...args) => working.plan(...args),
    run: () => Promise.reject(new Error(`stopped ${++runs}`)),
  });
  const importer = { within: () => failing };
  for (let i = 0; i < 3; i++) await carryOutApprovedActs({ ...deps, importer });
  assert.equal(runs, 1);
  assert.equal((await acts())[0].state, "failed");
});

/** Adds three pupils, one more than the rule allows without approval. */
function pupilsOf({ box }: ServedBox, groups: readonly string[] = []): readonly string[] {
  return ["bob", "eve", "zoe"].map((login) => {
    const user = `u-${login}` as UserId;
    box.world.must({
      name: "add-user",
      by: { kind: "operator", name: "cli" },
      user,
      login,
      displayName: login,
      limited: true,
      groups,
    });
    return user;
  });
}

const actOn = (users: readonly string[], what: object, key: string) => ({
  body: { users, what },
  headers: { "idempotency-key": `many-${key}-1` },
});
const sizeOf = ({ kind, people, amount }: { kind: string; people: number; amount?: number }) => [
  kind,
  people,
  amount,
];

test("a bulk top-up or bulk switch to unlimited credit needs a second administrator, and the top-up credits each user once", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  const users = pupilsOf(it);
  const balances = () =>
    Promise.all(
      ["bob", "eve", "zoe"].map(
        async (login) => (await requestApi(boss, "GET", `/api/v1/users/${login}`)).json.balance,
      ),
    );
  const gift = actOn(users, { act: "top-up", amount: 10_000, reason: "gift" }, "gift");
  assert.equal((await requestApi(boss, "POST", "/api/v1/users/acts", gift)).json.code, "approval-needed");
  assert.deepEqual((await acts()).map(sizeOf), [["credit", 3, 30_000]]);
  assert.deepEqual(await balances(), [0, 0, 0]);
  await judge(other, true);
  await carryOutApprovedActs(it.box.deps);
  assert.equal((await requestApi(boss, "POST", "/api/v1/users/acts", gift)).status, 200);
  assert.deepEqual(await balances(), [10_000, 10_000, 10_000]);
  const limit = (limited: boolean) =>
    requestApi(
      boss,
      "POST",
      "/api/v1/users/acts",
      actOn(users, { act: "limit", limited }, `limit-${limited}`),
    );
  assert.deepEqual([(await limit(false)).json.code, (await limit(true)).status], ["approval-needed", 200]);
});

test("a group's recurring free credit needs approval only if its yearly total exceeds the limit", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  pupilsOf(it, ["Élèves"]);
  const plan = (amount: number, span = "month") =>
    requestApi(boss, "PUT", "/api/v1/grants/eleves", { body: { amount, span } });
  const plans = async () =>
    (await requestApi(boss, "GET", "/api/v1/grants")).json.plans.map(
      ({ amount }: { amount: number }) => amount,
    );
  assert.equal((await plan(20_000)).json.code, "approval-needed");
  assert.deepEqual([(await acts()).map(sizeOf), await plans()], [[["grant", 3, 720_000]], []]);
  await judge(other, true);
  await carryOutApprovedActs(it.box.deps);
  assert.deepEqual(await plans(), [20_000]);
  assert.equal((await plan(10_000)).status, 200);
  assert.equal((await plan(10_000, "day")).json.code, "approval-needed");
});

test("adding many people to a group that gets free credit, or giving a guest much credit, needs approval", async () => {
  const { it, boss, acts } = await startWithApprovalRule();
  await using _it = it;
  const users = pupilsOf(it);
  assert.equal(
    (await requestApi(boss, "PUT", "/api/v1/grants/club", { body: { amount: 10_000, span: "month" } }))
      .status,
    200,
  );
  const act = async (what: object, key: string) =>
    (await requestApi(boss, "POST", "/api/v1/users/acts", actOn(users, what, key))).json.code;
  assert.equal(await act({ act: "join", kind: "group", unit: "Club" }, "join"), "approval-needed");
  assert.deepEqual((await acts()).map(sizeOf), [["grant", 3, 360_000]]);
  assert.equal(await act({ act: "groups", groups: ["club"] }, "groups"), "approval-needed");
  assert.equal(await act({ act: "join", kind: "group", unit: "choir" }, "choir"), undefined);
  const nested = await requestApi(boss, "PUT", "/api/v1/groups/choir", { body: { parents: ["club"] } });
  assert.equal(nested.json.code, "approval-needed", "nor by putting their group into it");
  const guest = { endsAt: it.box.world.now + approvalTimeoutMs, credit: 2_000_000 };
  assert.equal(
    (await requestApi(boss, "POST", "/api/v1/guests", { body: guest })).json.code,
    "approval-needed",
  );
});

test("credit in a nightly synced list needs approval only once", async () => {
  const { it, boss, other, acts, judge } = await startWithApprovalRule();
  await using _it = it;
  const send = async (head: string) => {
    const list = {
      raw: `login;${head}\nbob;5\neve;5\nzoe;5`,
      headers: { "content-type": "application/octet-stream" },
    };
    return (await requestApi(boss, "POST", "/api/v1/sources/paying/file", list)).json.code;
  };
  const ended = () =>
    until(
      "the run",
      async () => (await requestApi(boss, "GET", "/api/v1/sources/paying")).json.source.run?.endedAt,
    );
  assert.equal(await send("comment"), undefined);
  await ended();
  assert.equal(await send("credit"), "approval-needed");
  assert.deepEqual((await acts()).map(sizeOf), [["import", 3, 150_000]]);
  await judge(other, true);
  const list = { file: "paying", columns: ["login", "credit"] };
  assert.equal(
    (await requestApi(boss, "PUT", "/api/v1/sources/paying", { body: { list } })).json.code,
    "approval-needed",
  );
  await carryOutApprovedActs(it.box.deps);
  await ended();
  assert.equal((await requestApi(boss, "GET", "/api/v1/users/zoe")).json.balance, 50_000);
  assert.equal(await send("credit"), undefined);
  await ended();
});

test("a secretary's bulk action is carried out once it is approved", async () => {
  const { it, other, judge } = await startWithApprovalRule();
  await using _it = it;
  const secretary = await signInBrowser(it, "sue", ["secretary"]);
  const closing = actOn(pupilsOf(it), { act: "close" }, "close");
  assert.equal(
    (await requestApi(secretary, "POST", "/api/v1/users/acts", closing)).json.code,
    "approval-needed",
  );
  await judge(other, true);
  await carryOutApprovedActs(it.box.deps);
  assert.equal((await requestApi(other, "GET", "/api/v1/users?left=true")).json.total, 3);
});
