// Tests which plan of regular free credit applies, and what it gives in a year.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Span, schoolCalendar } from "#domain/calendar.ts";
import { findGrantPlan, type GrantPlan, yearlyAmount } from "#domain/money/grant-plan.ts";
import { money } from "#domain/money/money.ts";

const plan = (amount: number, span: Span): GrantPlan => ({
  group: span,
  amount: money(amount),
  span,
  zone: "UTC",
});

test("a member of several groups gets the plan that gives most per day, and the first of equal ones", () => {
  const plans = { staff: plan(300, "month"), pupils: plan(71, "week"), guests: plan(10, "day") };
  assert.deepEqual(findGrantPlan(plans, ["staff", "Pupils", "guests"]), plans.pupils);
  assert.deepEqual(findGrantPlan(plans, ["guests", "staff"]), plans.guests);
  assert.equal(findGrantPlan(plans, ["constructor"]), undefined);
  assert.equal(findGrantPlan(undefined, ["staff"]), undefined);
});

test("a plan's yearly amount counts whole periods", () => {
  for (const [span, amount] of [
    ["day", 3650],
    ["week", 520],
    ["month", 120],
    ["term", 30],
    ["year", 10],
  ] as const)
    assert.equal(yearlyAmount(plan(10, span), schoolCalendar), amount);
  assert.equal(yearlyAmount(undefined, schoolCalendar), 0);
});
