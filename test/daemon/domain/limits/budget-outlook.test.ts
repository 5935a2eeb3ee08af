// Tests the forecast of whether a budget lasts the year.
import assert from "node:assert/strict";
import { test } from "node:test";
import { schoolCalendar } from "#domain/calendar.ts";
import { describeBudgetYear, judgeBudget } from "#domain/limits/budget-outlook.ts";
import { money } from "#domain/money/money.ts";

test("a budget is said to last only at both the year's pace and the recent one", () => {
  const days = describeBudgetYear("2027-01-31", schoolCalendar);
  for (const [balance, year, recent, prospect] of [
    [200, 100, 20, "lasts"],
    [50, 100, 20, "runs-out"],
    [200, 100, 90, "uncertain"],
    [9_000, 10, 10, "uncertain"],
    [200, 0, 0, "uncertain"],
    [0, 100, 20, "empty"],
  ] as const)
    assert.equal(
      judgeBudget({ budget: {}, balance: money(balance) }, { year, recent }, days).prospect,
      prospect,
    );
  const unlimited = { budget: { unlimited: true }, balance: money(-5) } as const;
  assert.equal(judgeBudget(unlimited, { year: 5, recent: 5 }, days).prospect, "unlimited");
});
