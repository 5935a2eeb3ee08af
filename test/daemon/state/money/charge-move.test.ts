// Tests moving a charge to another payer: money, VAT, quotas, offered pages and reports end up as if the new payer
// had paid from the start.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { verifyLedger } from "#books/ledger-verification.ts";
import { sumUserUsage } from "#books/queries.ts";
import { sumTakings } from "#books/reports/period-totals.ts";
import { computeReport } from "#books/reports/report-queries.ts";
import { actorOfKey } from "#domain/access/actor.ts";
import {
  copyReservationId,
  type JobId,
  type PriceName,
  type ReservationId,
  refundCommandId,
} from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { type Actor, isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { movedChargeId } from "#domain/money/moved-charge.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { rowsOfCommand } from "#test/fakes/api/api-books.ts";
import {
  accountOf,
  allocate,
  balancesOf,
  createBudgetSchool,
  lastMoneyRow,
  letters,
  setPayer,
  theatre,
} from "../limits/budget-fixtures.ts";
import { changeAmelie, formatQuotaUsage, person, print, refund, setQuota } from "../limits/counted-jobs.ts";
import { addCopier } from "../printers/copier-fixtures.ts";
import { addStaff, amelie, asAmelie, byBox, hall, operator } from "../school.ts";
import type { World } from "../world.ts";

const budget = "department:Lettres";
const ownCredit = { purse: "credit" } as const;

const tryMove = (world: World, reservation: ReservationId, purse: Purse, by: Actor = operator) =>
  world.execute({
    name: "move-charge",
    by,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    purse,
    reason: "wrong payer",
  });

function move(world: World, reservation: ReservationId, purse: Purse): ReservationId {
  const outcome = tryMove(world, reservation, purse);
  assert.ok(!isRefusal(outcome), JSON.stringify(outcome));
  return movedChargeId(reservation);
}

/** Verifies the ledger, and returns what people, budgets and the establishment paid according to the reports. */
function reportPayers(world: World): readonly number[] {
  const books = new BooksFile(":memory:");
  books.append(world.rows, { incarnation: "i", revision: 1 });
  assert.partialDeepStrictEqual(verifyLedger(books), { ok: true });
  const period = { from: 0, to: world.now + 1 };
  const { charged, budgets, establishment } = computeReport(books, { by: "user", ...period }).total;
  assert.equal(sumTakings(books, period.from, period.to).charged, charged);
  assert.equal(sumUserUsage(books, amelie, 0).charged, charged - budgets);
  books.close();
  return [charged - budgets, budgets, establishment];
}

test("a charge can be moved between a user and budgets, and its refund goes to the last payer", () => {
  const world = createBudgetSchool(50_000);
  changeAmelie(world, { activities: [theatre.name] });
  allocate(world, theatre, 5_000);
  const own = print(world, 4, 0, ownCredit);
  const first = move(world, own, "department:lettres");
  assert.deepEqual(balancesOf(world), [48_000, 10_000]);
  assert.partialDeepStrictEqual(world.rows.slice(-2), [
    { kind: "refund", movedTo: budget, reason: "wrong payer" },
    { kind: "charge", movedFrom: "credit", purse: budget, reason: "wrong payer" },
  ]);
  assert.deepEqual(reportPayers(world), [0, 2_000, 0]);
  const second = move(world, first, "activity:theatre");
  assert.deepEqual([...balancesOf(world), accountOf(world, theatre).balance], [50_000, 10_000, 3_000]);
  const third = move(world, second, "credit");
  assert.deepEqual([...balancesOf(world), accountOf(world, theatre).balance], [50_000, 8_000, 5_000]);
  assert.deepEqual(reportPayers(world), [2_000, 0, 0]);

  const last = move(world, third, budget);
  for (const gone of [own, first, second, third])
    assert.deepEqual(refund(world, gone, 500), refuse("command-conflict"));
  assert.partialDeepStrictEqual(refund(world, last, 2_001), { refused: "bad-input" });
  refund(world, last, 500);
  assert.deepEqual(balancesOf(world), [48_500, 10_000]);
  assert.deepEqual(tryMove(world, last, "credit"), refuse("command-conflict"));
  assert.deepEqual(reportPayers(world), [0, 1_500, 0]);
});

test("repeating a request to move a charge to another payer does nothing, even after its idempotency record has expired", () => {
  const world = createBudgetSchool(50_000);
  const own = print(world, 4, 0, ownCredit);
  move(world, own, budget);
  const count = world.rows.length;
  move(world, own, budget);
  world.past = (id) => rowsOfCommand(world.rows, id);
  world.records.delete(keys.receipt(refundCommandId(own)));
  move(world, own, budget);
  assert.deepEqual(refund(world, own, 2_000), refuse("command-conflict"));
  assert.equal(world.rows.length, count);
});

test("a charge moves to the establishment and back, if that pays for its person", () => {
  const world = createBudgetSchool(15_000);
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  const before = balancesOf(world);
  const own = print(world, 8, 0, ownCredit);
  const charged = balancesOf(world);
  const lines = lastMoneyRow(world)?.lines ?? assert.fail();
  const moved = move(world, own, "establishment");
  assert.deepEqual(balancesOf(world), before);
  assert.partialDeepStrictEqual(lastMoneyRow(world), { purse: "establishment", price: 4_000 });
  move(world, moved, "credit");
  assert.deepEqual([balancesOf(world), lastMoneyRow(world)?.lines], [charged, lines]);
});

test("a charge cannot be moved to a payer without funds, a budget that its user may not use, or its current payer", () => {
  const world = createBudgetSchool(15_000);
  allocate(world, theatre, 50_000);
  const large = print(world, 24);
  const own = print(world, 8, 0, ownCredit);
  const count = world.rows.length;
  for (const [charge, purse, expected] of [
    [large, "credit", { refused: "account-limit-reached", with: { missing: 6_000 } }],
    [own, budget, { refused: "budget-reached", with: { missing: 1_000 } }],
    [own, "activity:theatre", { refused: "purse-not-allowed" }],
    [own, "credit", { refused: "charge-not-movable", with: { same: 1 } }],
    [own, "establishment", { refused: "charge-not-movable", with: { establishment: 1 } }],
  ] as const)
    assert.partialDeepStrictEqual(tryMove(world, charge, purse), expected);
  assert.equal(world.rows.length, count);
  allocate(world, letters, 1_000);
  move(world, own, budget);
  assert.deepEqual(balancesOf(world), [0, 10_000]);
});

test("moving a charge to a budget reverses its VAT, and moving it to the user adds VAT", () => {
  const world = createBudgetSchool(50_000);
  const { price } = world.get(keys.printer(hall)) as { price: never };
  world.apply(new Map([[keys.price(price), { ...(world.get(keys.price(price)) as object), vat: 250 }]]));
  const sumVat = (): number =>
    world.rows.filter(isMoneyRow).reduce((sum, { vat }) => sum + (vat?.amount ?? 0), 0);
  const own = print(world, 10, 0, ownCredit);
  assert.equal(sumVat(), 1_000);
  const moved = move(world, own, budget);
  assert.equal(sumVat(), 0);
  const back = move(world, moved, "credit");
  assert.equal(sumVat(), 1_000);
  refund(world, back, 5_000);
  assert.equal(sumVat(), 0);
});

test("moving a charge to a budget returns the user's free pages, and moving it to the user uses them", () => {
  const world = createBudgetSchool(50_000);
  setQuota(world, person, { pages: 6 }, { offered: { beyond: "credit" } });
  const standing = (): unknown[] => [formatQuotaUsage(world, person), ...reportPayers(world)];
  const whole = print(world, 2, 0, ownCredit);
  const partly = print(world, 10, 0, ownCredit);
  assert.deepEqual(standing(), ["6/6 pages a month", 3_000, 0, 3_000]);
  const moved = [partly, whole].map((charge) => move(world, charge, budget));
  assert.deepEqual(standing(), ["0/6 pages a month", 0, 6_000, 0]);
  assert.deepEqual(balancesOf(world), [44_000, 10_000]);

  const [offeredAgain, paidAgain] = moved.toReversed().map((each) => move(world, each, "credit"));
  assert.deepEqual(standing(), ["6/6 pages a month", 3_000, 0, 3_000]);
  assert.deepEqual(balancesOf(world), [50_000, 7_000]);
  assert.ok(offeredAgain && paidAgain);
  assert.partialDeepStrictEqual(refund(world, offeredAgain, 1), { refused: "bad-input" });
  refund(world, offeredAgain, 0, { pages: 2 });
  refund(world, paidAgain, 3_000);
  assert.deepEqual(standing(), ["0/6 pages a month", 0, 0, 0]);
});

test("a charge that is moved to another payer and back costs the person the same as at first", () => {
  const world = createBudgetSchool(50_000);
  setQuota(world, person, { pages: 5, color: 1 }, { offered: { beyond: "credit" } });
  const charge = print(world, 5, 1, ownCredit);
  move(world, move(world, charge, budget), "credit");
  assert.deepEqual(
    balancesOf(world),
    [50_000, 8_000],
    "the black pages are offered, and the colour one paid",
  );
});

test("moving last month's charge to another payer uses none of this month's free pages", () => {
  const world = createBudgetSchool(50_000);
  setQuota(world, person, { pages: 6 }, { offered: { beyond: "refuse" } });
  const charge = print(world, 4);
  world.now = Date.UTC(2026, 1, 3);
  move(world, charge, "credit");
  assert.deepEqual([formatQuotaUsage(world, person), accountOf(world).balance], ["0/6 pages a month", 8_000]);
});

test("a charge moved to another project's budget counts once against the user's quota, and moves to that project's quota", () => {
  const world = createBudgetSchool(50_000);
  changeAmelie(world, { activities: [theatre.name, "choir"] });
  const choir = { kind: "activity", name: "choir" } as const;
  for (const owner of [person, theatre, choir]) setQuota(world, owner, { pages: 10 });
  allocate(world, theatre, 5_000);
  const usage = (): string[] => [person, choir, theatre].map((owner) => formatQuotaUsage(world, owner));
  const moved = move(world, print(world, 4, 0, { activity: "choir" }), "activity:theatre");
  assert.deepEqual(usage(), ["4/10 pages a month", "0/10 pages a month", "4/10 pages a month"]);
  assert.equal(lastMoneyRow(world)?.activity, "theatre");
  refund(world, moved, 1_000);
  assert.deepEqual(usage(), ["2/10 pages a month", "0/10 pages a month", "2/10 pages a month"]);
});

test("the reported total of prints paid by the establishment falls when one is refunded or its charge is moved to a budget", () => {
  const world = createBudgetSchool(50_000);
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  const [first, second] = [print(world, 4), print(world, 2)];
  assert.deepEqual(reportPayers(world), [0, 0, 3_000]);
  refund(world, first, 0, { pages: 1 });
  move(world, second, budget);
  assert.deepEqual(reportPayers(world), [0, 1_000, 1_500]);
});

test("if a charge is moved to a budget while its refund request is open, granting the request refunds that budget", () => {
  const world = createBudgetSchool(50_000);
  const reservation = print(world, 4, 0, ownCredit);
  const request = { reservation, job: "j", pages: 4, printed: 4, amount: money(2_000), reason: "streaks" };
  world.must({ name: "request-refund", by: asAmelie, user: amelie, request });
  const moved = move(world, reservation, budget);
  const decision = { user: amelie, reservation: moved, amount: money(2_000), reason: "yes" };
  world.must({ name: "decide-refund", by: operator, ...decision });
  assert.deepEqual(balancesOf(world), [50_000, 10_000]);
  assert.equal(world.get(keys.refundRequest(reservation)), undefined);
});

/** Books 20 copies at 0.10 each, for which nobody was signed in. */
function copyForNobody(world: World): ReservationId {
  const prices = { mono: money(1_000), color: money(5_000) };
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: prices } });
  const { name: copier } = world.must(addCopier());
  const job = "c1" as JobId;
  const sides = [{ color: false, size: "a4", count: 20 }] as const;
  world.must({ name: "book-copies", by: byBox, copier, job, number: 1, service: "copy", title: "", sides });
  return copyReservationId(job);
}

test("copies that were nobody's are charged once, after the offered pages and beyond the credit", () => {
  const world = createBudgetSchool(1_000);
  setQuota(world, person, { pages: 2 }, { offered: { beyond: "credit" } });
  const copies = copyForNobody(world);
  assert.partialDeepStrictEqual(tryMove(world, copies, budget), { refused: "budget-reached" });
  move(world, copies, "credit");
  assert.deepEqual(balancesOf(world), [1_000, -8_000]);
  assert.deepEqual(reportPayers(world), [18_000, 0, 2_000]);
  assert.partialDeepStrictEqual(lastMoneyRow(world), { counted: { offered: { pages: 2 } } });
  assert.ok(isRefusal(tryMove(world, copies, budget)));
  move(world, copies, "credit");
  assert.deepEqual(balancesOf(world), [1_000, -8_000]);
});

test("once charged, copies that were nobody's are moved and refunded like any others", () => {
  const world = createBudgetSchool(50_000);
  setQuota(world, person, { pages: 100 });
  const standing = (): unknown[] => [formatQuotaUsage(world, person), ...balancesOf(world)];
  const copies = copyForNobody(world);
  const first = move(world, copies, "credit");
  assert.deepEqual(standing(), ["20/100 pages a month", 50_000, -10_000]);
  const second = move(world, first, budget);
  assert.deepEqual(standing(), ["20/100 pages a month", 30_000, 10_000]);
  assert.deepEqual(reportPayers(world), [0, 20_000, 0]);
  assert.partialDeepStrictEqual(tryMove(world, second, "credit"), { refused: "account-limit-reached" });
  assert.ok(isRefusal(refund(world, copies, 20_000)));
  assert.ok(isRefusal(refund(world, first, 20_000)));
  refund(world, second, 20_000);
  assert.deepEqual(standing(), ["0/100 pages a month", 50_000, 10_000]);
  assert.deepEqual(reportPayers(world), [0, 0, 0]);
});

test("last month's copies that were nobody's are paid today, and leave this month's quota alone", () => {
  const world = createBudgetSchool(50_000);
  setQuota(world, person, { pages: 100 });
  const copies = copyForNobody(world);
  world.now = Date.UTC(2026, 1, 3);
  move(world, copies, budget);
  assert.deepEqual(
    [formatQuotaUsage(world, person), ...balancesOf(world)],
    ["0/100 pages a month", 30_000, 10_000],
  );
  assert.ok((lastMoneyRow(world)?.at ?? 0) >= Date.UTC(2026, 1, 3));
});

test("a cashier or a cashier's key cannot charge copies that were nobody's, and an operator can", () => {
  const world = createBudgetSchool(50_000);
  addStaff(world, "marie", ["cashier"]);
  addStaff(world, "paul", ["operator"]);
  const copies = copyForNobody(world);
  const chargeAs = (name: string) => tryMove(world, copies, budget, { kind: "operator", name });
  assert.deepEqual(chargeAs("marie"), refuse("account-authorization-failed"));
  world.must({ name: "add-api-key", by: operator, key: { name: "desk", hash: "h", scopes: ["cashier"] } });
  assert.deepEqual(chargeAs(actorOfKey("desk")), refuse("account-authorization-failed"));
  assert.ok(!isRefusal(chargeAs("paul")));
  assert.deepEqual(reportPayers(world), [0, 20_000, 0]);
});
