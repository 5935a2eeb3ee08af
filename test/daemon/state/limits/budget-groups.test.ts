// Tests for whom of a department its budget pays.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery } from "#state/queries.ts";
import { amelie, operator as by } from "../school.ts";
import type { World } from "../world.ts";
import { balancesOf, createBudgetSchool, letters, setBudget, setPayer, theatre } from "./budget-fixtures.ts";
import { changeAmelie, print, sendJob, tryRelease } from "./counted-jobs.ts";
import { readWithPeople } from "./peopled-sites.ts";

const codeOf = (outcome: unknown): string => (isRefusal(outcome) ? outcome.refused : "done");
const listOpen = (world: World) => answerQuery({ name: "open-budgets" }, readWithPeople(world));

test("a budget that is kept for the teachers refuses a student of its department, however she names it", () => {
  const world = createBudgetSchool();
  changeAmelie(world, { groups: ["students"] });
  const jobs = [{ purse: "department:Lettres" } as const, { activity: "lettres" }].map((named) =>
    sendJob(world, 1, 0, named),
  );
  setBudget(world, letters, { groups: ["Teachers"] });
  setPayer(world, { kind: "group", name: "students" }, { pays: "department" });
  assert.deepEqual(
    jobs.map((job) => codeOf(tryRelease(world, job))),
    ["purse-not-allowed", "purse-not-allowed"],
  );
  print(world, 2);
  assert.deepEqual(balancesOf(world), [50_000, 9_000]);
});

test("a budget's groups are matched through nesting and in any spelling, and its head can add somebody else", () => {
  const world = createBudgetSchool();
  setBudget(world, letters, { groups: ["Équipe"] });
  world.must({ name: "set-unit", by, unit: { kind: "group", name: "tutors", parents: ["equipe"] } });
  changeAmelie(world, { groups: ["Tutors"] });
  print(world, 2);
  changeAmelie(world, { groups: [] });
  print(world, 2);
  assert.deepEqual(balancesOf(world), [49_000, 9_000]);
  world.must({ name: "set-budget-member", by, owner: letters, member: amelie, isMember: true });
  print(world, 2);
  assert.deepEqual(balancesOf(world), [48_000, 9_000]);
});

test("the budget of an activity takes no groups", () => {
  const change = { groups: ["teachers"] };
  assert.equal(
    codeOf(createBudgetSchool().execute({ name: "set-budget", by, owner: theatre, change })),
    "bad-input",
  );
});

test("a budget is listed while a group that prepays can spend it", () => {
  const world = createBudgetSchool();
  changeAmelie(world, { groups: ["students"] });
  assert.deepEqual(listOpen(world), []);
  const open = [{ group: "Students", people: 1, budgets: ["Lettres"] }];
  world.must({
    name: "set-grant-plan",
    by,
    group: "Students",
    plan: { amount: money(500), span: "month", zone: "UTC" },
  });
  assert.deepEqual(listOpen(world), open);
  setPayer(world, { kind: "group", name: "Students" }, { pays: "credit" });
  assert.deepEqual(listOpen(world), open);
  setBudget(world, letters, { groups: ["teachers"] });
  assert.deepEqual(listOpen(world), []);
  setBudget(world, letters, { groups: ["students"] });
  assert.deepEqual(listOpen(world), open);
  setBudget(world, letters, { groups: ["club"] });
  changeAmelie(world, { groups: ["students", "club"] });
  assert.deepEqual(listOpen(world), open);
  setBudget(world, letters, { groups: null });
  setPayer(world, { kind: "group", name: "teachers" }, { pays: "department" });
  changeAmelie(world, { groups: ["students", "teachers"] });
  assert.deepEqual(listOpen(world), []);
});
