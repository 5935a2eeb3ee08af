// Tests budgets and payers over the command line and the API: what they say, who sees them, and approvals.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { toWebhookEvent } from "#features/integrations/webhooks/events.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { createBudgetSchool } from "#test/daemon/state/limits/budget-fixtures.ts";
import { print } from "#test/daemon/state/limits/counted-jobs.ts";
import { operator } from "#test/daemon/state/school.ts";

const letters = "department:Lettres";

test("an administrator creates a budget, funds it idempotently, withdraws from it and sets who pays", async () => {
  await using it = await startFurnishedApi();
  const run = (...words: string[]) => runQuoinInProcess([...words, "--data", it.data]);
  const say = async (...words: string[]): Promise<string> => {
    const { stdout, stderr } = await run(...words);
    return stdout + stderr;
  };
  await must(it.socket, "PATCH /users/ann", { department: "Lettres", groups: ["teachers"] });
  assert.match(
    await say("budget", "set", "department:lettres", "--pays", "--code", "6064"),
    /“Lettres” stands at €0\.00\.\nIt pays for its members\.\nAccounting code: 6064/,
  );
  for (const _ of [1, 2])
    assert.match(
      await say("budget", "allocate", letters, "100.00", "--reason", "term", "--key", "allocation-1"),
      /balance is €100\.00/,
    );
  assert.match(await say("budget", "take-back", letters, "30.00", "--reason", "cut"), /balance is €70\.00/);
  assert.match(
    await say("budget", "set", letters, "--add", "50.00", "--ceiling", "90.00"),
    /stands at €90\.00\.\nIt pays[\s\S]*gets €50\.00 each month[\s\S]*no head/,
  );
  const terms = async (...options: string[]) =>
    (await run("budget", "set", letters, ...options, "--json")).json;
  assert.partialDeepStrictEqual(
    await terms("--fill-up", "80.00", "--period", "term", "--warn-below", "7.00", "--unlimited"),
    {
      refill: { way: "fill-up", amount: 800_000, span: "term" },
      warnBelow: 70_000,
      unlimited: true,
    },
  );
  const { refill, unlimited, warnBelow } = await terms("--end-refills", "--no-unlimited");
  assert.deepEqual([refill, unlimited, warnBelow], [undefined, false, 70_000]);
  assert.equal((await run("budget", "show", letters, "--json")).json.balance, 900_000);
  assert.match(await say("budget", "list"), /department:Lettres +€90\.00 +for its members +6064/);
  assert.match(
    await say("payer", "show", "ann"),
    /Who pays: the budget of “Lettres” \(€90\.00\)\nMay choose: personal credit \(€5\.00\)/,
  );
  assert.match(
    await say("payer", "set", "group:teachers", "establishment", "--no-credit"),
    /teachers: the establishment/,
  );
  assert.match(await say("payer", "list"), /group:teachers +the establishment +not allowed/);
  assert.partialDeepStrictEqual(await must(await signInBrowser(it, "ann"), "GET /me/purses"), {
    preset: "establishment",
    group: "teachers",
  });
  await say("payer", "remove", "group:teachers");
  assert.match(await say("payer", "list"), /No payer is set/);

  for (const [code, sentence, ...words] of [
    [1, /budget.*Letres/, "budget", "allocate", "department:Letres", "1.00", "--reason", "typo"],
    [1, /still holds €90\.00/, "budget", "remove", letters],
    [1, /only for a refill that adds/, "budget", "set", letters, "--fill-up", "5.00", "--ceiling", "9.00"],
    [1, /budget.*P-9/, "payer", "set", "user:ann", "activity:P-9"],
    [2, /isn't like department:Physics/, "budget", "show", "user:ann"],
    [2, /go with an amount/, "budget", "set", letters, "--period", "week"],
    [2, /isn't credit, establishment/, "payer", "set", "user:ann", "school"],
  ] as const) {
    const result = await run(...words);
    assert.equal(result.code, code, words.join(" "));
    assert.match(result.stderr, sentence);
  }
});

test("a department head sees only their own budget, and a large allocation needs approval", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const head = await signInBrowser(it, "head", ["department-head"]);
  await must(it.socket, "PATCH /users/head", { department: "Lettres" });
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  for (const name of ["Lettres", "Maths"])
    await must(it.socket, `PATCH /budgets/department/${name}`, { pays: true });
  await site.switchOnApprovals();
  const asked = await ask(boss, "POST /budgets/department/Lettres/allocations", {
    amount: 9_000_000,
    reason: "year",
  });
  assert.equal(asked.json.code, "approval-needed");
  assert.equal(await site.judge(other), undefined);
  const { budgets, lines } = await must(head, "GET /budgets");
  assert.deepEqual([lines, budgets.length], [[], 1]);
  assert.partialDeepStrictEqual(budgets, [{ name: "Lettres", balance: 9_000_000, manager: "head" }]);
  assert.equal((await ask(head, "GET /budgets/department/Maths")).status, 404);
});

test("webhooks distinguish a budget's money from a person's", () => {
  const world = createBudgetSchool();
  print(world, 2);
  assert.partialDeepStrictEqual(world.rows.flatMap((row) => toWebhookEvent(row) ?? []).slice(-3), [
    {
      type: "money.corrected",
      data: { movement: "allocation", amount: 0, purse: letters, budgetAmount: 50_000 },
    },
    {
      type: "money.charged",
      data: { login: "amelie", amount: 0, budgetAmount: -1_000, budgetBalance: 49_000 },
    },
    { type: "job.completed", data: { purse: letters, charged: 1_000 } },
  ]);
});

test("adding a member to an unlimited budget needs re-authentication and approval, even by its manager", async () => {
  await using site = await startWithTwoAdministrators();
  const { it } = site;
  const head = await signInBrowser(it, "head");
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  await must(it.socket, "PATCH /budgets/department/Lettres", { pays: true, unlimited: true });
  const members = "budgets/department/Lettres/members";
  const payerOfAnn = async (): Promise<string> => (await must(it.socket, "GET /users/ann/purses")).preset;
  await must(head, `PUT /me/${members}/ann`);
  site.skip(15 * 60_000);
  await must(head, `DELETE /me/${members}/ann`);
  assert.equal((await ask(head, `PUT /me/${members}/ann`)).json.code, "proof-needed");
  await must(it.socket, "PATCH /users/ann", { department: "Lettres" });
  await must(head, `DELETE /me/${members}/ann`);
  assert.equal((await ask(head, `PUT /me/${members}/ann`)).json.code, "proof-needed", "undoing a removal");

  await site.switchOnApprovals();
  assert.match((await ask(head, `PUT /me/${members}/ann`)).json.detail, /Lettres/);
  assert.equal((await ask(it.web, `PUT /${members}/ann`)).json.code, "approval-needed");
  assert.equal(await payerOfAnn(), "credit");
  assert.equal(await site.judge(await signInBrowser(it, "third", ["administrator"])), undefined);
  assert.equal(await payerOfAnn(), letters);
});

test("searching a budget's members finds those past the first 500, and no non-members", async () => {
  await using it = await startFurnishedApi();
  const head = await signInBrowser(it, "head");
  for (let n = 100; n <= 600; n++) {
    const person = { user: `u-${n}` as UserId, login: `m${n}`, displayName: `Zoé ${n}` };
    it.box.world.must({ name: "add-user", by: operator, ...person, limited: true, department: "Lettres" });
  }
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  await must(it.socket, "PATCH /budgets/department/Lettres", { pays: true });
  await must(it.socket, "PUT /budgets/department/Lettres/members/head");
  const use = "budgets/department/Lettres/use";
  assert.equal((await must(it.socket, `GET /${use}`)).hasMoreMembers, true);
  const last = [{ login: "m600", name: "Zoé 600" }];
  assert.deepEqual((await must(it.socket, `GET /${use}?search=zoe+600`)).members, last);
  assert.deepEqual((await must(head, `GET /me/${use}?search=m600`)).members, last);
  assert.deepEqual((await must(head, `GET /me/${use}?search=ann`)).members, []);
});

test("a share is proposed, set, shown for each member and removed", async () => {
  await using it = await startFurnishedApi();
  const run = (verb: string, ...options: string[]) =>
    runQuoinInProcess(["budget", verb, letters, ...options, "--data", it.data]);
  await must(it.socket, "PATCH /users/ann", { department: "Lettres" });
  assert.match((await run("set", "--pays", "--unlimited")).stdout, /To prevent that, add --share/);
  assert.match(
    (await run("set", "--share", "2.00", "--share-period", "week")).stdout,
    /may spend €2\.00 each week/,
  );
  for (const wrong of [
    ["--share", "0"],
    ["--share-period", "day"],
    ["--share", "1.00", "--end-share"],
  ])
    assert.notEqual((await run("set", ...wrong)).stderr, "");
  await run("set", "--code", "6064");
  assert.match((await run("members")).stdout, /ann.*€2\.00 left of €2\.00/);
  assert.partialDeepStrictEqual(await must(await signInBrowser(it, "ann"), "GET /me"), {
    payer: { spendable: 20_000, share: { amount: 20_000, left: 20_000, span: "week" } },
  });
  assert.equal((await run("set", "--end-share", "--json")).json.share, undefined);
});
