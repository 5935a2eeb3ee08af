// Tests which earlier period a report compares with.
import assert from "node:assert/strict";
import { test } from "node:test";
import { schoolCalendar } from "#domain/calendar.ts";
import { previousPeriod } from "#domain/reports/comparison.ts";

const lateStart = { yearStarts: "09-15", terms: ["09-15", "02-10"] };

for (const [what, period, before, calendar = schoolCalendar] of [
  ["a month so far", "2027-03-01 2027-03-15", "2027-02-01 2027-02-15"],
  ["a whole month", "2027-02-01 2027-02-28", "2027-01-01 2027-01-31"],
  ["the first month of a term", "2027-01-01 2027-01-31", "2026-12-01 2026-12-31"],
  ["two months within a term", "2027-02-01 2027-03-31", "2026-12-01 2027-01-31"],
  ["a term", "2026-09-01 2026-12-31", "2025-09-01 2025-12-31"],
  ["a school year so far", "2026-09-01 2027-01-09", "2025-09-01 2026-01-09"],
  ["a year that begins within a month", "2026-09-15 2027-09-14", "2025-09-15 2026-09-14", lateStart],
  ["more than a year", "2026-01-01 2027-03-10", "2024-01-01 2025-03-10"],
  ["a Monday", "2027-01-11 2027-01-11", "2027-01-04 2027-01-04"],
  ["Monday to Friday", "2027-01-11 2027-01-15", "2027-01-04 2027-01-08"],
  ["ten days", "2027-01-18 2027-01-27", "2027-01-04 2027-01-13"],
] as const)
  test(`${what}, ${period}, is compared with ${before}`, () => {
    const [from = "", to = ""] = period.split(" ");
    assert.equal(Object.values(previousPeriod({ from, to }, calendar)).join(" "), before);
  });
