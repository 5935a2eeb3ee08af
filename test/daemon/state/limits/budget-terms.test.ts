// Tests the money and terms of budgets: allocations, refills, limits, warnings, removal, and who may do what.
import assert from "node:assert/strict";
import { test } from "node:test";
import { actorOfKey } from "#domain/access/actor.ts";
import { dateAt } from "#domain/calendar.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { Refill } from "#domain/limits/budget.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { amelie, byBox, operator } from "../school.ts";
import { listMailOrders } from "../stored-world.ts";
import type { World } from "../world.ts";
import {
  accountOf,
  allocate,
  balancesOf,
  createBudgetSchool,
  lastMoneyRow,
  letters,
  setBudget,
  setPayer,
  theatre,
} from "./budget-fixtures.ts";
import { isRefused, print, refund, release, sendJob, tryRelease } from "./counted-jobs.ts";

const sentenceOf = (outcome: unknown): string => refusalSentence("en", outcome as Refusal, "EUR");
const monthly = (way: Refill["way"], amount: number): Refill => ({
  way,
  amount: money(amount),
  span: "month",
  zone: "UTC",
});

/** Moves to the first day of a month of 2026, books the refills, and returns the balance. */
function balanceIn(world: World, month: number): number {
  world.now = Date.UTC(2026, month - 1, 1);
  world.must({ name: "refill-budget", by: byBox, owner: letters });
  return accountOf(world, letters).balance;
}

test("a budget's monthly refill is added once for each month, including missed ones, until the balance reaches its ceiling", () => {
  const world = createBudgetSchool(10_000);
  const refill = { ...monthly("add", 20_000), ceiling: money(100_000) };
  setBudget(world, letters, { refill });
  assert.partialDeepStrictEqual(lastMoneyRow(world), {
    kind: "adjustment",
    login: "",
    purse: "department:Lettres",
    legs: [{ amount: 20_000, balance: 30_000 }, { account: "allocations" }],
  });
  setBudget(world, letters, { refill: null });
  setBudget(world, letters, { refill });
  assert.deepEqual(
    [2, 2, 4, 5, 6].map((month) => balanceIn(world, month)),
    [50_000, 50_000, 90_000, 100_000, 100_000],
  );
  setBudget(world, letters, { refill: null });
  print(world, 200);
  world.now = Date.UTC(2026, 10, 3);
  setBudget(world, letters, { refill });
  assert.deepEqual(balancesOf(world), [20_000, 10_000], "the months without a refill are not made up for");
});

test("an empty budget with a monthly refill is full for the next month's first print, unless its department was closed", () => {
  const world = createBudgetSchool(80_000);
  setBudget(world, letters, { refill: monthly("fill-up", 50_000) });
  print(world, 160);
  assert.ok(isRefused(world, 1));
  world.now = Date.UTC(2026, 1, 1);
  print(world, 10);
  assert.equal(accountOf(world, letters).balance, 45_000);
  world.must({ name: "set-unit", by: operator, unit: { ...letters, closed: true } });
  assert.deepEqual([balanceIn(world, 3), ...world.breaches()], [45_000]);
});

/** Lists the month and the amount of each refill. */
const listRefills = (world: World): [string, number][] =>
  world.rows
    .filter(isMoneyRow)
    .filter(({ id }) => id.startsWith("refill."))
    .map(({ at, legs }) => [dateAt(at, "UTC").slice(0, 7), legs[0]?.amount ?? 0]);

test("each missed refill has its own row in its own month, also if the department is closed before it is booked", () => {
  const world = createBudgetSchool(10_000);
  setBudget(world, letters, {
    refill: { ...monthly("add", 20_000), ceiling: money(80_000), zone: "Europe/Paris" },
  });
  world.now = Date.UTC(2026, 4, 20);
  world.must({ name: "set-unit", by: operator, unit: { ...letters, closed: true } });
  assert.deepEqual(listRefills(world).map(String), [
    "2026-01,20000",
    "2026-02,20000",
    "2026-03,20000",
    "2026-04,10000",
  ]);
});

test("three years of missed daily refills fit into one transaction, each in its month", () => {
  const world = createBudgetSchool();
  setBudget(world, letters, { refill: { ...monthly("add", 1), span: "day" } });
  balanceIn(world, 37);
  const refills = listRefills(world);
  assert.ok(refills.length < 100);
  const sumOf = (wanted: string): number =>
    sumBy(refills, ([month, amount]) => (month === wanted ? amount : 0));
  assert.deepEqual(["2026-02", "2028-02", "2028-11", "2028-12"].map(sumOf), [28, 29, 30, 31]);
});

test("no change of a refill gives the same month twice, even on its last evening west of Greenwich", () => {
  const world = createBudgetSchool(10_000);
  const refill = { ...monthly("add", 20_000), zone: "America/Martinique" };
  world.now = Date.UTC(2026, 2, 1, 1);
  for (const other of [
    null,
    { ...refill, span: "day" },
    { ...refill, way: "fill-up" },
    { ...refill, zone: "Pacific/Tahiti" },
  ] as const)
    for (const each of [refill, other, refill]) setBudget(world, letters, { refill: each });
  assert.equal(accountOf(world, letters).balance, 30_000);
});

test("the timer books a refill of another time zone only once its month has begun at the box", () => {
  const world = createBudgetSchool();
  setBudget(world, letters, { refill: { ...monthly("add", 10_000), zone: "Europe/Paris" } });
  const listDue = (hour: number) => {
    world.now = Date.UTC(2026, 1, 1, hour);
    return finishAtOnce(answerQuery({ name: "due-refills", zone: "America/Martinique" }, world.reader));
  };
  assert.deepEqual([listDue(3), listDue(4)], [[], [letters]]);
});

test("a wrong clock does not refill a budget early", () => {
  const world = createBudgetSchool(10_000);
  setBudget(world, letters, { refill: monthly("add", 10_000) });
  world.skew = Date.UTC(2026, 1, 1) - world.now;
  assert.equal(balanceIn(world, 2), 20_000);
});

test("an unlimited budget can go negative, and once limited refuses prints until the deficit is covered", () => {
  const world = createBudgetSchool(1_000);
  setBudget(world, letters, { unlimited: true });
  print(world, 10);
  setBudget(world, letters, { unlimited: false });
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [-4_000, 10_000]);
  allocate(world, letters, 4_400);
  assert.ok(isRefused(world, 1));
  allocate(world, letters, 100);
  print(world, 1);
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [0, 10_000]);
});

test("a budget's funding can be withdrawn only as far as it is neither spent nor reserved", () => {
  const world = createBudgetSchool();
  release(world, sendJob(world, 20));
  assert.equal(
    sentenceOf(allocate(world, letters, -45_000)),
    "Only €4.00 can be taken out: €0.50 is missing.",
  );
  assert.deepEqual(allocate(world, letters, -40_000), { balance: 10_000 });
  assert.deepEqual([accountOf(world).balance, ...world.breaches()], [10_000]);
});

test("a department is not removed while its budget holds money or pays for a group", () => {
  const world = createBudgetSchool();
  const remove = () =>
    world.execute({ name: "remove-unit", by: operator, kind: "department", unit: "Lettres" });
  assert.equal(sentenceOf(remove()), "The budget of “Lettres” still holds €5.00. Take it back first.");
  allocate(world, letters, -50_000);
  const teachers = { kind: "group", name: "teachers" } as const;
  setPayer(world, teachers, { pays: "department:lettres" });
  assert.match(sentenceOf(remove()), /pays for the group “teachers”/);
  world.must({ name: "set-payer", by: operator, owner: teachers });
  assert.deepEqual(remove(), { done: true });
  print(world, 1);
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [0, 9_500]);
});

function addUser(world: World, login: string, change: Command<"change-user">["change"]): UserId {
  const user = `u-${login}` as UserId;
  world.must({ name: "add-user", by: operator, user, login, displayName: login, limited: true });
  world.must({ name: "change-user", by: operator, user, change });
  return user;
}

test("a budget's manager is mailed once each time it drops to 10 %", () => {
  const world = createBudgetSchool();
  const manager = addUser(world, "head", { email: "head@school.example" });
  world.must({ name: "set-unit", by: operator, unit: { ...letters, manager } });
  const mails = (): string[] =>
    listMailOrders(world).flatMap((mail) =>
      mail.kind === "message" && mail.user === manager ? messageSentence("en", mail.message, "EUR", "") : [],
    );
  print(world, 90);
  assert.deepEqual(mails(), []);
  print(world, 1);
  print(world, 1);
  assert.deepEqual(mails(), [
    "The budget of “Lettres” has €0.45 left. Ask for an allocation before it runs out.",
  ]);
  allocate(world, letters, 46_000);
  print(world, 95);
  assert.equal(mails().length, 2);
});

test("a budget that lacks money sends people to its head, unless the head has left", () => {
  const world = createBudgetSchool(500);
  const manager = addUser(world, "head", { name: "Rose Martin" });
  world.must({ name: "set-unit", by: operator, unit: { ...letters, manager } });
  const readRefusal = (): string => sentenceOf(tryRelease(world, sendJob(world, 50)));
  assert.match(readRefusal(), /Ask Rose Martin/);
  world.must({ name: "close-user", by: operator, user: manager, jobs: [], reason: "left" });
  assert.match(readRefusal(), /The budget of “Lettres” has/);
  assert.doesNotMatch(readRefusal(), /Rose Martin/);
});

const allocation = (
  world: World,
  name: string,
  owner: BudgetOwner,
  more: Partial<Command<"allocate-budget">> = {},
) =>
  world.execute({
    name: "allocate-budget",
    by: { kind: "operator", name },
    id: `a-${world.revision}` as CommandId,
    owner,
    amount: money(600_000),
    reason: "term",
    ...more,
  });

test("a department's administrator can fund only that department's budget, and its head, cashiers and operators cannot", () => {
  const world = createBudgetSchool();
  addUser(world, "of-letters", { roles: ["administrator"], scope: { departments: ["Lettres"] } });
  addUser(world, "of-north", { roles: ["administrator"], scope: { sites: ["north"] } });
  addUser(world, "staff", { roles: ["cashier", "operator"] });
  const manager = addUser(world, "head", { roles: ["department-head"] });
  world.must({ name: "set-unit", by: operator, unit: { ...letters, manager } });
  for (const name of ["of-north", "staff", "head"])
    assert.ok(isRefusal(allocation(world, name, letters)), name);
  assert.ok(isRefusal(allocation(world, "of-letters", theatre)));
  assert.deepEqual(allocation(world, "of-letters", letters), { balance: 650_000 });
});

test("large budget allocations and letting somebody print at the establishment's cost need re-authentication and approval", () => {
  const world = createBudgetSchool();
  for (const [safeguards, refused] of [
    [{ lacksProof: true }, "proof-needed"],
    [{ amount: money(500_000) }, "approval-separate"],
  ] as const) {
    const header = { by: operator, safeguards };
    const outcomes = [
      allocation(world, "cli", letters, { safeguards }),
      world.execute({ name: "set-budget", ...header, owner: letters, change: { unlimited: true } }),
      world.execute({
        name: "set-budget",
        ...header,
        owner: letters,
        change: { refill: monthly("add", 50_000) },
      }),
      world.execute({
        name: "set-payer",
        ...header,
        owner: { kind: "group", name: "all" },
        setting: { pays: "establishment" },
      }),
    ];
    assert.deepEqual(
      outcomes.map((outcome) => (outcome as Refusal).refused),
      Array(4).fill(refused),
    );
    assert.ok(!isRefusal(allocation(world, "cli", letters, { safeguards, amount: money(500_000) })));
  }
});

test("an API key without money rights cannot make a budget or the establishment pay for a user", () => {
  const world = createBudgetSchool();
  allocate(world, theatre, 10_000);
  setPayer(world, { kind: "group", name: "staff" }, { pays: "establishment" });
  world.must({ name: "add-api-key", by: operator, key: { name: "sync", hash: "h", scopes: ["people"] } });
  const user = addUser(world, "bob", {});
  const change = (fields: Command<"change-user">["change"], of = user) =>
    world.execute({
      name: "change-user",
      by: { kind: "operator", name: actorOfKey("sync") },
      user: of,
      change: fields,
    });
  for (const fields of [
    { department: "lettres" },
    { activities: ["theatre"] },
    { activities: ["*"] },
    { groups: ["staff"] },
  ])
    assert.match(sentenceOf(change(fields)), /would then pay for bob/, JSON.stringify(fields));
  assert.ok(!isRefusal(change({ department: "Maths", activities: ["choir"] })));
  assert.ok(!isRefusal(change({ name: "Amélie M." }, amelie)));
});

test("erasing a person deletes the setting for who pays for them, and leaves the budget's totals unchanged", () => {
  const world = createBudgetSchool();
  const user = addUser(world, "bob", {});
  setPayer(world, { kind: "user", name: user }, { pays: "department:Lettres" });
  world.must({ name: "close-user", by: operator, user, jobs: [], reason: "left" });
  world.must({
    name: "erase-user",
    by: operator,
    user,
    marks: { salt: "s", hashes: [] },
    tokens: [],
    sessions: [],
  });
  assert.deepEqual([world.get(keys.payer(user)), ...balancesOf(world)], [undefined, 50_000, 10_000]);
});

test("a refund to a budget comes on top of a refill that is due, whether or not the refill was booked yet", () => {
  for (const isRefillBooked of [true, false]) {
    const world = createBudgetSchool(50_000);
    setBudget(world, letters, { refill: monthly("fill-up", 50_000) });
    const charge = print(world, 10);
    world.now = Date.UTC(2026, 1, 1);
    if (isRefillBooked) balanceIn(world, 2);
    refund(world, charge, 2_000);
    assert.equal(balanceIn(world, 2), 52_000);
  }
});
