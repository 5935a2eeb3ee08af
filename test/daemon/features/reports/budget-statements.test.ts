// Tests closed months and moved charges over the command line and the API: what they say, and who may see what.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId } from "#domain/ids.ts";
import { previousMonth } from "#domain/money/closed-month.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { dayMs } from "#domain/time-units.ts";
import type { BudgetStatementView } from "#features/reports/routes/budget-statements.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { letters, setBudget } from "#test/daemon/state/limits/budget-fixtures.ts";
import { operator as by } from "#test/daemon/state/school.ts";

test("a budget's manager can read only that budget's statements, with or without a role", async () => {
  await using it = await startFurnishedApi();
  const head = await signInBrowser(it, "head", ["department-head"]);
  const ann = await signInBrowser(it, "ann");
  await must(it.socket, "PATCH /users/head", { department: "Lettres" });
  await must(it.socket, "PUT /departments/Lettres", { manager: "head" });
  await must(it.socket, "PUT /activities/theatre", { manager: "ann" });
  for (const name of ["department/Lettres", "activity/theatre"])
    await must(it.socket, `PATCH /budgets/${name}`, { code: "6064" });
  const run = (...words: string[]) => runQuoinInProcess([...words, "--data", it.data]);
  const { closable: month } = await must(it.socket, "GET /budget-statements");
  assert.match((await run("month", "show")).stdout, /No month is closed yet\.\n.* can be closed\./);
  assert.equal((await ask(head, `PUT /closed-months/${month}`)).status, 403);
  assert.match((await run("month", "close", month)).stdout, /is closed\.[\s\S]*001 +theatre +6064/);

  const { statements } = await must(it.socket, "GET /budget-statements");
  const [ofTheatre, ofLetters] = (statements as BudgetStatementView[]).map(({ number }) => number);
  for (const [caller, path, own, other] of [
    [head, "/budget-statements", ofLetters, ofTheatre],
    [head, "/me/budget-statements", ofLetters, ofTheatre],
    [ann, "/me/budget-statements", ofTheatre, ofLetters],
  ] as const) {
    const seen: BudgetStatementView[] = (await must(caller, `GET ${path}`)).statements;
    assert.deepEqual(
      seen.map(({ number }) => number),
      [own],
    );
    assert.equal((await ask(caller, `GET ${path}/${own}/file?as=csv`)).status, 200);
    assert.equal((await ask(caller, `GET ${path}/${other}/file?as=csv`)).status, 404);
  }
  assert.equal((await ask(head, `GET /closed-months/${month}/journal?as=csv`)).status, 403);

  for (const [code, sentence, ...words] of [
    [1, /in their order/, "close", previousMonth(month)],
    [1, /isn't closed/, "journal", previousMonth(month), `${it.data}/journal.csv`],
    [1, /statement.*nonsense/, "statement", "nonsense", `${it.data}/statement.pdf`],
    [2, /isn't a month like/, "close", "2026-13"],
    [2, /must end in one of \.csv, \.xlsx/, "journal", month, "journal.pdf"],
  ] as const) {
    const result = await run("month", ...words);
    assert.equal(result.code, code, words.join(" "));
    assert.match(result.stderr, sentence);
  }
});

test("a box that is cut off is named before the month is closed", async (t) => {
  await using it = await startFurnishedApi();
  assert.equal((await must(it.socket, "GET /budget-statements")).awaitedBoxes, undefined);
  const { cluster } = it.box.deps;
  const view = await cluster.view("en");
  const boxes = [{ name: "annex", state: "silent", seenAt: 1 }];
  t.mock.method(cluster, "view", async () => ({ ...view, boxes }));
  const { stdout } = await runQuoinInProcess(["month", "show", "--data", it.data]);
  assert.match(stdout, /can be closed\.\nThe box annex has not reported everything/);
});

test("the command says the time of an unconfirmed clock, before and when a month is closed", async (t) => {
  await using it = await startFurnishedApi();
  const run = async (...words: string[]) =>
    (await runQuoinInProcess(["month", ...words, "--data", it.data])).stdout;
  const warning = /The box's clock says \d+ \w+ \d{4}.*nobody has confirmed it/;
  assert.doesNotMatch(await run("show"), warning);
  t.mock.method(it.box.deps.time, "trust", () => ({ trusted: false, why: "unset" }));
  assert.match(await run("show"), warning);
  assert.match(await run("close", (await must(it.socket, "GET /budget-statements")).closable), warning);
});

test("a person's history names the budget that paid by its title", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  await must(it.socket, "PATCH /users/ann", { department: "erc" });
  await must(it.socket, "PUT /departments/erc", { title: "ERC Manuscripts" });
  await must(it.socket, "PATCH /budgets/department/erc", {});
  await must(it.socket, "POST /budgets/department/erc/allocations", { amount: 5_000, reason: "term" });
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const job = it.box.hold("Essay", id).id;
  await must(ann, `POST /me/jobs/${job}/release`, { printer: "hall", shown: 1_000 });
  await new Promise(setImmediate);
  await must(it.socket, `PUT /jobs/${job}/payer`, { purse: "department:erc", reason: "research" });
  assert.equal((await must(ann, "GET /me/history")).jobs[0].purseTitle, "ERC Manuscripts");
});

test("an operator who moves a job's charge to a department's budget refunds the user and debits the budget, only once", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  await must(it.socket, "PATCH /users/ann", { department: "Lettres" });
  await must(it.socket, "PATCH /budgets/department/Lettres", {});
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const job = it.box.hold("Essay", id).id;
  await must(ann, `POST /me/jobs/${job}/release`, { printer: "hall", shown: 1_000 });
  await new Promise(setImmediate);
  const purse = "department:Lettres";
  const recharge = () =>
    runQuoinInProcess(["job", "recharge", job, purse, "--reason", "class", "--data", it.data]);
  assert.match((await recharge()).stderr, /“Lettres” lacks €0\.10\. Nothing was moved/);
  await must(it.socket, "POST /budgets/department/Lettres/allocations", { amount: 5_000, reason: "term" });
  const { charge } = (await must(it.socket, `GET /jobs/${job}`)).movable;
  for (const _ of [1, 2])
    assert.match((await recharge()).stdout, /€0\.10 given back.*Lettres.*€0\.10 charged/);
  assert.partialDeepStrictEqual(await must(it.socket, `GET /jobs/${job}`), {
    purse,
    moved: { from: "credit", reason: "class" },
    refundable: 1_000,
  });
  assert.partialDeepStrictEqual((await must(ann, "GET /me/history")).jobs, [{ purse }]);
  assert.match(JSON.stringify(await must(it.socket, "GET /audit/changes")), /moved to another payer/);

  await must(it.socket, `PUT /jobs/${job}/payer`, { purse: "credit", reason: "private" });
  await must(it.socket, `PUT /jobs/${job}/payer`, { purse, charge, reason: "class" });
  assert.equal((await must(it.socket, "GET /budgets/department/Lettres")).balance, 5_000);
  assert.equal((await must(it.socket, `PUT /jobs/${job}/refund`, { reason: "stain" })).balance, 50_000);
  assert.match((await recharge()).stderr, /already refunded or moved/);
});

test("asked to skip unused budgets, a closing still numbers one that holds money and did not move", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const { closable: last } = await must(it.socket, "GET /budget-statements");
  const first = previousMonth(last);
  const today = world.now;
  world.now = Date.parse(`${first}-15`);
  for (const owner of [letters, { kind: "activity", name: "idle" } as const])
    setBudget(world, owner, { pays: true });
  const id = "term" as CommandId;
  world.must({ name: "allocate-budget", by, id, owner: letters, amount: money(10_000), reason: "term" });
  world.now = today;
  const close = async (path: string): Promise<string[]> =>
    (await must(it.socket, `PUT /closed-months/${path}`)).statements.map(
      ({ number, name, closing }: BudgetStatementView) => `${number.slice(-3)} ${name} ${closing}`,
    );
  assert.deepEqual(await close(first), ["001 idle 0", "002 Lettres 10000"]);
  assert.deepEqual(await close(`${last}?skipUnused=true`), ["001 Lettres 10000"]);
});

test("closing a month first books the refill that was due in it", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const { closable: month } = await must(it.socket, "GET /budget-statements");
  const today = world.now;
  world.now = Date.parse(`${previousMonth(month)}-15`);
  setBudget(world, letters, { refill: { way: "add", amount: money(10_000), span: "month", zone: "UTC" } });
  world.now = today;
  const { statements } = await must(it.socket, `PUT /closed-months/${month}`);
  assert.partialDeepStrictEqual(statements, [{ opening: 10_000, allocated: 10_000, lateRows: 0 }]);
});

test("the first closing is offered for the first month of the past year in which money moved", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const { closable: last } = await must(it.socket, "GET /budget-statements");
  const first = previousMonth(last);
  const today = world.now;
  for (const at of [today - 500 * dayMs, Date.parse(`${first}-15`)]) {
    world.now = at;
    setBudget(world, letters, { pays: true });
    const id = `term-${at}` as CommandId;
    world.must({ name: "allocate-budget", by, id, owner: letters, amount: money(10_000), reason: "term" });
  }
  world.now = today;
  assert.equal((await must(it.socket, "GET /budget-statements")).closable, first);
  assert.partialDeepStrictEqual(await must(it.socket, `PUT /closed-months/${first}`), {
    closable: last,
    statements: [{ opening: 10_000, allocated: 10_000 }],
  });
});
