// Tests the periods that the console's reports offer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listPeriodPresets } from "#words/periods.ts";

const periodsOn = (today: string): string[] =>
  listPeriodPresets(today).map(({ name, from, to }) => `${name} ${from} ${to}`);

test("on 31 August the three terms cover the school year without a gap", () => {
  assert.deepEqual(periodsOn("2026-08-31"), [
    "month 2026-08-01 2026-08-31",
    "last-month 2026-07-01 2026-07-31",
    "term-1 2025-09-01 2025-12-31",
    "term-2 2026-01-01 2026-03-31",
    "term-3 2026-04-01 2026-08-31",
    "school-year 2025-09-01 2026-08-31",
    "calendar-year 2026-01-01 2026-08-31",
  ]);
});

test("on 1 September reports offer the new school year, with its first term only", () => {
  assert.deepEqual(periodsOn("2026-09-01"), [
    "month 2026-09-01 2026-09-01",
    "last-month 2026-08-01 2026-08-31",
    "term-1 2026-09-01 2026-09-01",
    "school-year 2026-09-01 2026-09-01",
    "calendar-year 2026-01-01 2026-09-01",
  ]);
});

test("the report of a running term ends today", () => {
  assert.deepEqual(
    periodsOn("2028-02-29").filter((period) => period.startsWith("term")),
    ["term-1 2027-09-01 2027-12-31", "term-2 2028-01-01 2028-02-29"],
  );
});

test("reports offer a university's semesters, and a library's year only once", () => {
  const startsOf = (yearStarts: string, second: string): string[] =>
    listPeriodPresets("2027-03-10", { yearStarts, terms: [yearStarts, second] })
      .slice(2)
      .map(({ from }) => from);
  assert.deepEqual(startsOf("09-01", "02-01"), ["2026-09-01", "2027-02-01", "2026-09-01", "2027-01-01"]);
  assert.deepEqual(startsOf("01-01", "07-01"), ["2027-01-01", "2027-01-01"]);
});
