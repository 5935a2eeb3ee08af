// Tests what a budget's head may change, the payer that a job names, and a quota that becomes a budget.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, asAmelie, operator } from "../school.ts";
import type { World } from "../world.ts";
import {
  accountOf,
  allocate,
  balancesOf,
  createBudgetSchool,
  lastJobRow,
  lastMoneyRow,
  letters,
  setBudget,
  setPayer,
  theatre,
} from "./budget-fixtures.ts";
import {
  changeAmelie,
  createQuotaSchool,
  formatQuotaUsage,
  print,
  refund,
  sendJob,
  setQuota,
  tryRelease,
} from "./counted-jobs.ts";

const head = "u-helene" as UserId;
const asHead = { kind: "user", name: "helene" } as const;
const codeOf = (outcome: unknown): string => (isRefusal(outcome) ? outcome.refused : "done");

/** Hélène, who has no role, is the head of the budget of letters. */
function createSchoolWithHead(): World {
  const world = createBudgetSchool();
  world.must({
    name: "add-user",
    by: operator,
    user: head,
    login: "helene",
    displayName: "Hélène",
    limited: true,
  });
  world.must({ name: "set-unit", by: operator, unit: { ...letters, manager: head } });
  return world;
}

const setMember = (world: World, isMember: boolean, owner: BudgetOwner = letters): string =>
  codeOf(
    world.execute({ name: "set-budget-member", by: asHead, user: head, owner, member: amelie, isMember }),
  );

test("a budget's manager can add somebody from another department, and the budget then pays for them", () => {
  const world = createSchoolWithHead();
  changeAmelie(world, { department: "Sciences" });
  const before = world.get(keys.user(amelie));
  assert.equal(setMember(world, true), "done");
  assert.deepEqual(world.get(keys.user(amelie)), before);
  print(world, 2);
  assert.deepEqual(balancesOf(world), [49_000, 10_000]);
  assert.equal(lastMoneyRow(world)?.department, "Sciences");
  setMember(world, false);
  assert.equal(world.get(keys.budgetMember(amelie)), undefined);
  print(world, 2);
  assert.deepEqual(balancesOf(world), [49_000, 9_000]);
});

test("a user removed from a budget stays in the department but pays for themselves", () => {
  const world = createSchoolWithHead();
  const chosen = sendJob(world, 1, 0, { purse: "department:Lettres" });
  setPayer(world, { kind: "user", name: amelie }, { pays: "department:Lettres" });
  assert.equal(setMember(world, false), "done");
  assert.partialDeepStrictEqual(world.get(keys.user(amelie)), { department: "Lettres" });
  assert.equal(codeOf(tryRelease(world, chosen)), "purse-not-allowed");
  print(world, 2);
  assert.deepEqual(balancesOf(world), [50_000, 9_000]);
  setMember(world, true);
  assert.equal(codeOf(tryRelease(world, chosen)), "done");
});

test("a budget's manager can change only that budget, and cannot shift costs to the establishment", () => {
  const world = createSchoolWithHead();
  setBudget(world, theatre, { pays: true });
  assert.equal(setMember(world, true, theatre), "no-such-thing");
  for (const user of [amelie, head])
    assert.equal(
      codeOf(
        world.execute({
          name: "set-budget-member",
          by: asAmelie,
          user,
          owner: letters,
          member: head,
          isMember: true,
        }),
      ),
      "no-such-thing",
    );
  changeAmelie(world, { groups: ["staff"] });
  setPayer(world, { kind: "group", name: "staff" }, { pays: "establishment" });
  setPayer(world, { kind: "user", name: amelie }, { pays: "department:Lettres" });
  assert.equal(setMember(world, false), "account-authorization-failed");
});

test("the account named by a print client selects the payer, but never somebody else's budget", () => {
  const world = createBudgetSchool();
  setBudget(world, theatre, { pays: false });
  allocate(world, theatre, 10_000);
  for (const activity of ["theatre", "activity:theatre", "department:Letres", "unknown code"])
    assert.equal(
      codeOf(tryRelease(world, sendJob(world, 1, 0, { activity }))),
      "purse-not-allowed",
      activity,
    );
  changeAmelie(world, { activities: ["theatre", "chess"] });
  const paying = (activity: string): unknown => {
    print(world, 1, 0, { activity });
    return lastJobRow(world)?.purse;
  };
  assert.deepEqual(["Personnel", "theatre", "activity:theatre"].map(paying), [
    undefined,
    "department:Lettres",
    "activity:theatre",
  ]);
  assert.equal(lastJobRow(world)?.activity, "theatre");
  setBudget(world, letters, { pays: false });
  assert.equal(paying("lettres"), "department:Lettres");
});

test("a spending quota can be converted, once, into a budget that holds its remaining amount and is refilled next period", () => {
  const world = createQuotaSchool();
  const owner = { kind: "department", name: "physics" } as const;
  setQuota(world, owner, { amount: 20_000, pages: 100 });
  print(world, 4);
  const convert = (id: string): string =>
    codeOf(
      world.execute({ name: "convert-quota", by: operator, id: id as CommandId, owner, reason: "left" }),
    );
  assert.deepEqual([convert("first"), convert("second")], ["done", "no-such-thing"]);
  print(world, 2);
  assert.deepEqual([accountOf(world, owner).balance, accountOf(world).balance], [17_000, 998_000]);
  assert.equal(formatQuotaUsage(world, owner), "6/100 pages a month");
  world.now += 31 * 24 * 3_600_000;
  print(world, 2);
  assert.equal(accountOf(world, owner).balance, 19_000);
});

test("a deleted budget that a refund brings back does not pay for its former members until they are added again", () => {
  for (const way of ["added", "payer"] as const) {
    const world = createSchoolWithHead();
    changeAmelie(world, { department: "Sciences" });
    const join = (): unknown =>
      way === "added"
        ? setMember(world, true)
        : setPayer(world, { kind: "user", name: amelie }, { pays: "department:Lettres" });
    join();
    const charge = print(world, 100);
    world.must({ name: "remove-budget", by: operator, owner: letters });
    refund(world, charge, 500);
    setBudget(world, letters, { pays: true });
    print(world, 1);
    assert.deepEqual(balancesOf(world), [500, 9_500], way);
    join();
    print(world, 1);
    assert.deepEqual(balancesOf(world), [0, 9_500], way);
  }
});

test("a budget created before its department is managed by that department's head, matching the name in any letter case", () => {
  const world = createSchoolWithHead();
  const typed = { kind: "department", name: "sciences" } as const;
  setBudget(world, typed, { pays: true });
  setPayer(world, { kind: "group", name: "staff" }, { pays: "department:sciences" });
  world.must({ name: "set-unit", by: operator, unit: { ...typed, name: "Sciences", manager: head } });
  assert.equal(setMember(world, true, typed), "done");
  assert.equal(codeOf(world.execute({ name: "remove-budget", by: operator, owner: typed })), "budget-in-use");
});

test("a job that names a budget which does not exist waits, also if its owner has no budget at all", () => {
  const world = createQuotaSchool();
  const job = sendJob(world, 1, 0, { activity: "department:Physics" });
  assert.equal(codeOf(tryRelease(world, job)), "purse-not-allowed");
});
