// Tests a year of a lease's invoices together: what evens out is not accused, and nothing is billed twice.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, addMonths } from "#domain/calendar.ts";
import { currencyUnit, money } from "#domain/money/money.ts";
import { sumAll } from "#domain/sum.ts";
import type { Invoice, LeaseTerms } from "#features/leases/rules/lease.ts";
import { keepAccount, midnightOf, readingOn, terms } from "./lease-fixture.ts";

const starts = "2025-01-01";
const months = (first: number, end: number) => ({
  from: addMonths(starts, first),
  to: addDays(addMonths(starts, end), -1),
});

/** The quarters make 40, 30, 10 and 40 thousand pages. */
const readings = [100, 140, 170, 180, 220].map((thousands, n) => {
  const day = addMonths(starts, 3 * n);
  return {
    ...readingOn(0),
    day,
    at: midnightOf(day),
    total: 1000 * thousands,
    black: 1000 * thousands,
    color: 0,
  };
});

const bill = (first: number, end: number, thousands: number, more: Partial<Invoice> = {}): Invoice => ({
  ...months(first, end),
  black: { clicks: 1000 * thousands },
  ...more,
});
const quarters = (...thousands: number[]): Invoice[] =>
  thousands.map((each, n) => bill(3 * n, 3 * n + 3, each));
const indexed = (quarter: number, from: number, to: number): Invoice => ({
  ...months(3 * quarter, 3 * quarter + 3),
  black: { clicks: 1000 * (to - from), oldIndex: 1000 * from, newIndex: 1000 * to },
});
const rent = (first: number, end: number, euros = 450): Invoice => ({
  ...months(first, end),
  rent: money(euros * currencyUnit),
});
const credit = (invoice: Invoice): Invoice => ({ ...invoice, kind: "credit" });

/** The euros claimed from each accused invoice, by its place. A thousand clicks cost one euro. */
function claims(
  invoices: readonly Invoice[],
  own: Partial<LeaseTerms> = {},
  read = readings,
): Record<number, number> {
  const { checks } = keepAccount(invoices, read, { starts, blackPerThousand: money(currencyUnit), ...own });
  const accused = checks.filter(({ verdict }) => verdict === "over" || verdict === "above");
  return Object.fromEntries(
    accused.map(({ invoice, amount }) => [invoices.indexOf(invoice), amount / currencyUnit]),
  );
}

test("clicks that a later invoice evens out are not claimed, and those that it keeps are", () => {
  assert.deepEqual(claims(quarters(30, 40, 10, 40)), {});
  assert.deepEqual(claims(quarters(40, 30, 30, 20)), {});
  assert.deepEqual(claims(quarters(40, 36, 10, 40)), { 1: 6 });
  assert.deepEqual(claims(quarters(43, 30, 30, 20)), { 0: 3 });
  assert.deepEqual(claims(quarters(43, 30, 15, 40)), { 0: 3, 2: 5 });
  assert.deepEqual(
    claims([indexed(0, 100, 150), indexed(2, 170, 180)]),
    {},
    "the correction was not entered",
  );
});

test("the lessor may be ahead by estimates and advances until the true-up", () => {
  const advances = quarters(35, 35, 35, 35).map((each): Invoice => ({ ...each, kind: "advance" }));
  assert.deepEqual(claims(advances), {});
  assert.deepEqual(claims([...advances, bill(0, 12, -20)]), {});
  assert.deepEqual(claims([...advances, bill(0, 12, -5)]), { 4: 15 });
  assert.deepEqual(claims([bill(0, 3, 50, { kind: "estimate" }), bill(3, 6, 30)]), { 1: 10 });
  assert.deepEqual(claims(quarters(35, 35, 35), { trueUpMonths: 12 }), {});
});

test("a page is billed once, whether periods overlap, indexes overlap or an invoice comes twice", () => {
  assert.deepEqual(claims([bill(0, 3, 40), bill(0, 6, 70)]), { 1: 40 });
  assert.deepEqual(claims([bill(0, 3, 40), bill(2, 6, 42)]), { 1: 12 });
  assert.deepEqual(claims([bill(0, 6, 70), bill(3, 6, 30)]), { 1: 30 });
  assert.deepEqual(claims([...quarters(40, 30, 10, 40), bill(0, 12, 120)]), { 4: 120 });
  for (const read of [readings, []]) {
    assert.deepEqual(claims([indexed(0, 100, 140), indexed(1, 135, 170)], {}, read), { 1: 5 });
    assert.deepEqual(claims([indexed(0, 100, 140), indexed(1, 100, 170)], {}, read), { 1: 40 });
    assert.deepEqual(claims([bill(0, 3, 40), bill(0, 3, 40)], {}, read), { 1: 40 });
  }
  assert.deepEqual(claims([indexed(0, 100, 175), bill(3, 6, -5), indexed(2, 170, 180)]), {});
  assert.deepEqual(claims([bill(0, 3, 25), bill(0, 3, 15)]), {}, "a second invoice may bill the rest");
});

test("a repeated number of clicks that does not follow the use is an advance until the year ends", () => {
  assert.deepEqual(claims(quarters(30, 30, 30)), {});
  assert.deepEqual(claims([indexed(0, 100, 140), indexed(1, 140, 180)]), {});
  assert.deepEqual(claims(quarters(40, 40, 10)), { 1: 10 });
  assert.deepEqual(claims(quarters(46, 30, 30)), { 0: 6 });
  assert.equal(sumAll(Object.values(claims(quarters(35, 35, 35, 35)))), 20);
  const { checks } = keepAccount(quarters(45, 45), readings, { blackMinimum: 45_000 });
  assert.deepEqual(checks[1]?.doubts, ["minimum"]);
  const even = readings.map((each, n) => ({ ...each, total: 30_000 * n, black: 30_000 * n }));
  assert.deepEqual(claims(quarters(33, 33), {}, even), { 0: 3, 1: 3 });
});

test("clicks that are given back before the next true-up are no longer claimed", () => {
  assert.deepEqual(claims(quarters(40, 36, 10), { trueUpMonths: 6 }), { 1: 6 });
  assert.deepEqual(claims(quarters(40, 36, 4), { trueUpMonths: 6 }), {});
});

test("an index that goes back must give back the whole estimate", () => {
  assert.deepEqual(claims([indexed(0, 100, 180), indexed(1, 177, 170), indexed(2, 170, 180)], {}, []), {
    1: 3,
  });
});

test("an estimated index below the minimum adds nothing to the bill, and is not accused", () => {
  const third = (clicks: number) => [
    { ...months(6, 9), black: { clicks, oldIndex: 170_000, newIndex: 185_000 } },
  ];
  const own = { blackMinimum: 25_000 };
  assert.deepEqual(claims(third(25_000), own), {});
  assert.equal(keepAccount(third(30_000), readings, own).counters[0]?.excess, 5_000);
});

test("a claim leaves the lessor the price of the clicks that the same mistake left out", () => {
  const own = { colorPerThousand: money(10 * currencyUnit) };
  const color = { clicks: 5_000 };
  assert.deepEqual(claims([bill(0, 3, 40, { color })], own), { 0: 50 });
  assert.deepEqual(claims([bill(0, 3, 35, { color })], own), { 0: 45 });
  assert.deepEqual(claims([bill(0, 3, 35, { color }), bill(3, 6, 35.5)], own), { 0: 50, 1: 0.5 });
  assert.deepEqual(claims([bill(0, 3, -20, { color }), bill(0, 3, -20, { color })], own, []), { 1: 30 });
});

test("a day of rent is billed once", () => {
  assert.deepEqual(claims([rent(0, 3), rent(2, 5)]), { 1: 150 });
  assert.deepEqual(claims([rent(0, 3, 400), rent(0, 3, 50)]), {});
  const withRent = quarters(40, 30, 10).map((each) => ({ ...each, rent: terms.rent }));
  assert.deepEqual(claims(withRent), {});
  assert.deepEqual(claims([...withRent, rent(3, 6)]), { 3: 450 });
  assert.deepEqual(claims([rent(0, 3), ...withRent]), {}, "undated rents may be those of the next quarter");
});

test("a minimum is due even if unused, and excuses nothing later", () => {
  const own = { blackMinimum: 25_000 };
  assert.deepEqual(claims(quarters(40, 30, 25, 40), own), {});
  assert.deepEqual(claims(quarters(40, 30, 35, 40), own), { 2: 10 });
  assert.deepEqual(claims(quarters(44, 30, 25, 46), own), { 0: 4, 3: 6 });
});

test("included pages are paid once", () => {
  const yearly = { blackIncluded: 100_000, includedPeriod: "year" } as const;
  assert.deepEqual(claims(quarters(25, 25, 25, 45), yearly), {});
  assert.deepEqual(claims(quarters(40, 40, 40, 40), { ...yearly, blackIncluded: 160_000 }), {});
  assert.deepEqual(claims([...quarters(25, 25, 25, 25), bill(0, 12, 120)], yearly), { 4: 100 });
  const charging = (charged: number) =>
    claims([{ ...months(0, 3), black: { clicks: 40_000, charged } }], { blackIncluded: 25_000 });
  assert.deepEqual([charging(15_000), charging(40_000)], [{}, { 0: 25 }]);
});

test("the included pages of a broken quarter may be counted by its days", () => {
  const invoice = { from: "2025-01-04", to: "2025-03-31", black: { clicks: 100_000, charged: 13_000 } };
  assert.deepEqual(claims([invoice], { blackIncluded: 90_000 }, []), {});
});

test("a credit note lowers the claim by what it gives back", () => {
  assert.deepEqual(claims([...quarters(46, 30), credit(bill(0, 3, 4))]), { 0: 2 });
  assert.deepEqual(claims([bill(0, 3, 46), credit(bill(0, 3, 46)), bill(0, 3, 40)]), {});
  assert.deepEqual(claims([indexed(0, 100, 150), credit(bill(0, 3, 10)), indexed(1, 140, 170)]), {});
  assert.deepEqual(claims([rent(0, 3), rent(2, 5), credit(rent(2, 3, 150))]), {});
  assert.deepEqual(claims([rent(0, 3, 480), credit(rent(0, 3, 480)), rent(0, 3)]), {});
  assert.deepEqual(
    claims([bill(0, 3, 46), credit({ ...months(0, 3), refund: money(6 * currencyUnit) })]),
    {},
  );
});

test("after missing invoices, the account's difference is the claim, and no other invoice is said to settle", () => {
  // The second invoice begins 3,000 clicks before its quarter, and ends 1,000 before the quarter does.
  const invoices = [indexed(0, 100, 150), indexed(2, 167, 179)];
  const read = readings.map((each, n) => (n > 1 ? { ...each, serial: "another" } : each));
  const { checks, counters } = keepAccount(invoices, read, { starts });
  const [first, second] = invoices.map((invoice) => checks.find((check) => check.invoice === invoice));
  assert.partialDeepStrictEqual(counters, [{ billed: 62_000, least: 53_000, most: 53_000, excess: 9_000 }]);
  assert.ok(first?.doubts.includes("other-invoices"));
  assert.equal(second?.verdict, "unproven");
});
