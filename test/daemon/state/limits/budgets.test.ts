// Tests budgets that pay for prints: which purse is chosen, what is charged, and what is refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Purse } from "#domain/limits/purse.ts";
import { encodeRuleEffect } from "#domain/limits/rule-effect.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { amelie, asAmelie, byBox, createSchool, operator } from "../school.ts";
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
import { changeAmelie, print, release, sendJob, settle, tryRelease } from "./counted-jobs.ts";

const sentenceOf = (outcome: unknown): string => refusalSentence("en", outcome as Refusal, "EUR");

/** Prints one side, and returns who paid. */
function payerOfPrint(world: World, more: { purse?: Purse; activity?: string } = {}): Purse {
  print(world, 1, 0, more);
  return lastJobRow(world)?.purse ?? "credit";
}

test("a teacher's print is charged to her department's budget in her name, not to her own credit", () => {
  const world = createBudgetSchool();
  const reservation = release(world, sendJob(world, 40));
  assert.deepEqual([accountOf(world, letters).reserved, accountOf(world).reserved], [20_000, 0]);
  settle(world, reservation, 40);
  assert.deepEqual(balancesOf(world), [30_000, 10_000]);
  assert.partialDeepStrictEqual(lastMoneyRow(world), {
    kind: "charge",
    login: "amelie",
    purse: "department:Lettres",
    legs: [
      { account: "budget.department.lettres", amount: -20_000, n: 2, balance: 30_000 },
      { account: "revenue", amount: 20_000 },
    ],
  });
  assert.partialDeepStrictEqual(lastJobRow(world), { charged: 20_000, purse: "department:Lettres" });
  assert.deepEqual(world.breaches(), []);
});

test("a jammed print charges the budget for the printed pages, and a voided one for nothing", () => {
  const world = createBudgetSchool();
  settle(world, release(world, sendJob(world, 10)), 4);
  const job = sendJob(world, 10);
  world.must({ name: "void", by: byBox, reservation: release(world, job), job, reason: "printer off" });
  assert.deepEqual([...balancesOf(world), accountOf(world, letters).reserved], [48_000, 10_000, 0]);
});

test("an exhausted budget refuses the print, and the user pays only by choosing to", () => {
  const world = createBudgetSchool(1_000);
  const job = sendJob(world, 3);
  assert.equal(
    sentenceOf(tryRelease(world, job)),
    "The budget of “Lettres” has €0.10 left. Print fewer pages, or pay yourself.",
  );
  world.must({ name: "change-job", by: asAmelie, job, purse: "credit" });
  settle(world, release(world, job), 3);
  assert.deepEqual(balancesOf(world), [1_000, 8_500]);

  setPayer(world, { kind: "user", name: amelie }, { pays: "department", forbidsCredit: true });
  const next = sendJob(world, 3);
  assert.equal(
    sentenceOf(tryRelease(world, next)),
    "The budget of “Lettres” has €0.10 left. Print fewer pages.",
  );
  assert.match(
    sentenceOf(world.execute({ name: "change-job", by: asAmelie, job: next, purse: "credit" })),
    /personal credit is not allowed/,
  );
});

test("who pays for a print is decided by the job's own choice, then its billing code, user, groups and department", () => {
  const world = createBudgetSchool();
  changeAmelie(world, { groups: ["teachers", "staff"], activities: ["theatre", "choir"] });
  assert.equal(payerOfPrint(world), "department:Lettres");
  setPayer(world, { kind: "group", name: "Teachers" }, { pays: "credit" });
  assert.equal(payerOfPrint(world), "credit");
  setPayer(world, { kind: "group", name: "staff" }, { pays: "establishment" });
  assert.equal(payerOfPrint(world), "establishment", "the most generous group");
  setPayer(world, { kind: "user", name: amelie }, { pays: "department" });
  assert.equal(payerOfPrint(world), "department:Lettres");
  allocate(world, theatre, 10_000);
  assert.equal(
    payerOfPrint(world, { activity: "theatre" }),
    "department:Lettres",
    "it pays only when chosen",
  );
  assert.equal(payerOfPrint(world, { purse: "activity:theatre" }), "activity:theatre");
  assert.equal(lastJobRow(world)?.activity, "theatre");
  setBudget(world, theatre, { pays: true });
  assert.equal(payerOfPrint(world, { activity: "theatre" }), "activity:theatre");
  assert.equal(payerOfPrint(world, { activity: "theatre", purse: "credit" }), "credit");
  assert.deepEqual(world.breaches(), []);
});

test("prints paid by the establishment are unlimited, move no money and record their value", () => {
  const world = createSchool();
  const rows = world.rows.length;
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  print(world, 400);
  assert.partialDeepStrictEqual(lastJobRow(world), { purse: "establishment", charged: 0, price: 200_000 });
  assert.deepEqual(
    world.rows.slice(rows).map(({ kind }) => kind),
    ["audit", "job"],
  );
});

test("only current members can charge a budget, whatever the job requests", () => {
  const world = createBudgetSchool();
  setBudget(world, theatre, { pays: true });
  allocate(world, theatre, 10_000);
  assert.ok(isRefusal(tryRelease(world, sendJob(world, 1, 0, { activity: "theatre" }))));
  for (const purse of ["activity:theatre", "establishment"] as const) {
    const job = sendJob(world, 1);
    for (const by of [asAmelie, operator])
      assert.partialDeepStrictEqual(world.execute({ name: "change-job", by, job, purse }), {
        refused: "purse-not-allowed",
      });
    assert.ok(isRefusal(tryRelease(world, sendJob(world, 1, 0, { purse }))));
  }
  const chosen = sendJob(world, 1, 0, { purse: "department:Lettres" });
  changeAmelie(world, { department: "Maths" });
  assert.match(sentenceOf(tryRelease(world, chosen)), /“Lettres” has no budget that pays for this person/);
  assert.deepEqual([accountOf(world, theatre).balance, accountOf(world).balance], [10_000, 10_000]);
});

test("the user must confirm again if the payer changes from a budget to their own credit", () => {
  const world = createBudgetSchool();
  const job = sendJob(world, 1);
  const effect = encodeRuleEffect({ purse: "department:Lettres" });
  setBudget(world, letters, { pays: false });
  assert.match(sentenceOf(tryRelease(world, job, { effect })), /^Who pays for this has changed/);
  setBudget(world, letters, { pays: true });
  assert.ok(!isRefusal(tryRelease(world, job, { effect })));
});
