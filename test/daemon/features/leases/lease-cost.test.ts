// Tests the calendar of a lease, the true cost of a page, and the forecast of included pages.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, addMonths } from "#domain/calendar.ts";
import type { ClosedDays } from "#domain/closures.ts";
import { money } from "#domain/money/money.ts";
import { countDays, countPeriods, includedPeriodOn, leaseStageOn } from "#features/leases/rules/lease.ts";
import { computePageCost, expectYearCost, measureIncludedUse } from "#features/leases/rules/lease-cost.ts";
import { readClickPrice, readClicks } from "#features/leases/words/clicks.ts";
import { quarter, terms } from "./lease-fixture.ts";

test("the reminder to give notice on a printer lease starts three months before the notice deadline", () => {
  assert.deepEqual(includedPeriodOn({ ...terms, starts: "2024-01-15" }, "2025-04-14"), {
    from: "2025-01-15",
    to: "2025-04-14",
  });
  assert.equal(countPeriods({ from: "2025-01-15", to: "2025-04-14" }, "quarter"), 1);
  assert.deepEqual(
    ["2028-06-29", "2028-06-30", "2028-09-30", "2028-10-01", "2029-01-01"].map((day) =>
      leaseStageOn(terms, day),
    ),
    ["running", "notice-due", "notice-due", "ending", "ended"],
  );
});

test("a page's true cost is the lessor's page price plus a share of the rent, paper and VAT", () => {
  const spans = [{ ...quarter, black: 40_000, color: 5_000 }];
  const { total, perPage } = computePageCost(
    { ...terms, ream: money(50_000), vat: 200 },
    { ...quarter, spans },
    quarter,
    0.5,
  );
  // (450 of rent + 154 + 192.50 of clicks + 225 of paper) × 1.2
  assert.equal(total, 12_258_000);
  assert.deepEqual(perPage, { black: 226, color: 642 });
  assert.deepEqual(computePageCost(terms, { ...quarter, spans: [] }, quarter, 1), {
    ...quarter,
    clicks: { black: 0, color: 0 },
    total: terms.rent,
  });
});

test("a lease's included pages do not carry over to the next quarter", () => {
  const spans = [{ ...quarter, black: 0, color: 5_000 }];
  const { total } = computePageCost(
    { ...terms, colorIncluded: 3_000 },
    { ...quarter, to: "2025-06-30", spans },
    { ...quarter, to: "2025-06-30" },
    1,
  );
  assert.equal(total, 2 * terms.rent + 2_000 * 385);
});

test("a lease's page forecast uses the same weeks of last year if they are known, and otherwise the current daily rate", () => {
  const own = { ...terms, colorIncluded: 2_000 };
  const january = { from: "2025-01-01", to: "2025-01-30", black: 0, color: 1_000 };
  assert.deepEqual(measureIncludedUse(own, { ...january, spans: [january] }, "2025-01-31").forecast, {
    black: 0,
    color: 3_000,
    extra: 385_000,
  });
  const quietYear = { from: "2024-01-31", to: january.to };
  assert.deepEqual(measureIncludedUse(own, { ...quietYear, spans: [january] }, "2025-01-31").forecast, {
    black: 0,
    color: 1_000,
    extra: 0,
  });
});

test("prices and page counts are parsed in invoice number formats, or rejected", () => {
  for (const text of ["0,00385", "0.00385 €", ",00385", "0,00385 EUR HT"])
    assert.equal(readClickPrice(text), 38_500, text);
  for (const text of ["", "-0,1", "0,00000001", "38,5", "1e-3"])
    assert.equal(readClickPrice(text), undefined, text);
  for (const text of ["4210", "4\u202f210", "4,210", "4.210", "4'210", "4 210,00"])
    assert.equal(readClicks(text), 4_210, text);
  for (const text of ["", "-1", "4,21", "4210 €", "42 10", "4,2E+3"])
    assert.equal(readClicks(text), undefined, text);
});

/** A school's black pages in each month from September on: 120,000 a year, and none in summer. */
const schoolMonths = [140, 100, 110, 70, 110, 70, 120, 80, 100, 100, 0, 0].map((share) => 120 * share);
const schoolTerms = {
  ...terms,
  starts: "2024-09-01",
  rent: money(1_500_000),
  includedPeriod: "year",
} as const;
const monthsOf = (first: number, end: number) => ({
  from: addMonths(schoolTerms.starts, first),
  to: addDays(addMonths(schoolTerms.starts, end), -1),
});
const schoolHistory = (months: number, factor = 1) => ({
  ...monthsOf(0, months),
  spans: Array.from({ length: months }, (_, n) => ({
    ...monthsOf(n, n + 1),
    black: factor * (schoolMonths[n % 12] ?? 0),
    color: 0,
  })),
});

test("a school that makes exactly its yearly included pages pays only the rent, from its first month on", () => {
  const own = { ...schoolTerms, blackIncluded: 120_000 };
  for (let months = 1; months <= 30; months++) {
    const known = monthsOf(Math.max(0, months - 12), months);
    const cost = computePageCost(own, schoolHistory(months), known, 1);
    assert.equal(cost.total, 500_000 * Math.min(12, months), `month ${months}`);
    const { perPage } = expectYearCost(own, schoolHistory(months), known, 1) ?? cost;
    assert.ok(Math.abs((perPage?.black ?? 0) - 50) <= 1, `month ${months}`);
  }
});

test("until a summer is read, a year's cost is also given for a place that stays open", () => {
  const expectAfter = (months: number) => {
    const known = monthsOf(0, months);
    const spans = [{ ...known, black: 1_000 * countDays(known), color: 0 }];
    return expectYearCost(schoolTerms, { ...known, spans }, known, 1);
  };
  const costOf = (days: number) => 4 * schoolTerms.rent + days * terms.blackPerThousand;
  assert.partialDeepStrictEqual(expectAfter(3), { total: costOf(303), totalWithSummer: costOf(365) });
  assert.deepEqual([expectAfter(11)?.total, expectAfter(11)?.totalWithSummer], [costOf(365), undefined]);
});

test("pages far beyond the included ones cost money before those are used up", () => {
  const { total } = computePageCost(
    { ...schoolTerms, blackIncluded: 120_000 },
    schoolHistory(3, 2),
    monthsOf(0, 3),
    1,
  );
  assert.ok(total > 2 * schoolTerms.rent);
});

test("an unused minimum is part of the true cost", () => {
  const { total } = computePageCost(
    { ...schoolTerms, blackMinimum: 200_000 },
    schoolHistory(18),
    monthsOf(6, 18),
    1,
  );
  assert.equal(total, 4 * schoolTerms.rent + 200 * terms.blackPerThousand);
});

test("a lease's year is expected at the pace of the place's open days", () => {
  const history = { ...quarter, spans: [{ ...quarter, black: 100 * countDays(quarter), color: 0 }] };
  const expect = (closed: ClosedDays) => expectYearCost(terms, { ...history, closed }, quarter, 1);
  assert.equal(expect({})?.clicks.black, 36_500);
  assert.equal(expect({ closures: [{ from: "08-03", to: "08-22" }] })?.clicks.black, 34_500);
  assert.equal(expect({})?.totalWithSummer, undefined);
});
