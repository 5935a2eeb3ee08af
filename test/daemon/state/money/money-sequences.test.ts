// Tests that no sequence of moves, refunds and debts turns a gift into cash, or taxes an amount twice or never.
import assert from "node:assert/strict";
import { test } from "node:test";
import { reviewWorld } from "#test/fakes/api/api-books.ts";
import { setPayer } from "../limits/budget-fixtures.ts";
import { person, setQuota } from "../limits/counted-jobs.ts";
import { amelie } from "../school.ts";
import { drawSteps, Sequence } from "./money-sequences.ts";
import { euro } from "./pockets.ts";

test("random sequences leave pockets and VAT as the model has them, and the review lists nothing", async () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const sequence = new Sequence();
    const steps = drawSteps(seed, Object.keys(sequence.steps));
    const faults = sequence.play(steps).settleUp().findFaults();
    const listed = await reviewWorld(sequence.world).mistakes();
    assert.deepEqual([...faults, ...listed, ...sequence.world.breaches()], [], `seed ${seed}: ${steps}`);
  }
});

for (const [title, steps, own, granted] of [
  [
    "a charge that comes back takes own money, not a later grant",
    "pay 5, print 5, grant 5, moveAndBack",
    0,
    5,
  ],
  ["a grant pays no debt by way of a move", "print 5, grant 5, moveAndBack, moveAndBack", -5, 5],
  [
    "a grant that has ended lapses when its charge is moved",
    "grant 3, pay 2, print 5, endGrants, move",
    2,
    0,
  ],
  ["a refund undoes a write-off behind a later debt", "print 5, writeOff 5, print 5, refund, refund", 0, 0],
  ["a refund first cancels the debt that was not written off", "print 10, writeOff 4, refundHalf", -1, 0],
] as const)
  test(title, () => {
    assert.deepEqual(new Sequence().play(steps).bursary.pockets(amelie), [own * euro, granted * euro]);
  });

for (const [title, steps, taxed] of [
  ["a debt that bore VAT is paid without any", "print 5, taxPayments 1, pay 8", { 200: 5, 100: 3 }],
  [
    "a debt that bore no VAT bears it when it is paid",
    "taxPayments 1, print 5, taxPrints, pay 8",
    { 100: 5 },
  ],
  [
    "a payment of a debt bears the rate of its day",
    "taxPayments 1, print 5, taxPayments 2, pay 5",
    { 200: 5 },
  ],
  [
    "a write-off leaves later payments taxed",
    "print 5, writeOff 5, taxPayments 1, pay 2",
    { 200: 5, 100: 2 },
  ],
  [
    "a paid debt is refunded as taxed credit",
    "taxPayments 1, pay 1, print 3, pay 2, refund, print 3",
    { 100: 3 },
  ],
  ["a moved charge bears the rate of its pages' day", "printOnBudget 5, priceVat 1, move", { 200: 5 }],
  ["a charge that comes back bears its first rate", "print 5, priceVat 1, moveAndBack", { 200: 5 }],
] as const)
  test(title, () => {
    assert.deepEqual(new Sequence().play(steps).taxedByRate(), taxed);
  });

test("pages that the establishment paid bear the rate of their day when the person takes them over", () => {
  const sequence = new Sequence();
  setPayer(sequence.world, { kind: "user", name: amelie }, { pays: "establishment" });
  assert.deepEqual(sequence.play("printOnBudget 5, priceVat 1, move").taxedByRate(), { 200: 5 });
});

test("pages that own money paid are not offered when their charge comes back", () => {
  const sequence = new Sequence();
  setQuota(sequence.world, person, { pages: 2 }, { offered: { beyond: "credit" } });
  sequence.play("pay 3, print 5");
  setQuota(sequence.world, person, { pages: 50 }, { offered: { beyond: "credit" } });
  assert.equal(sequence.play("moveAndBack").own, 0);
});
