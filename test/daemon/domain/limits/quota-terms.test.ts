// Tests changing a quota. A change normally waits for the next quota period; these tests check which parts of
// it apply immediately. Also tests which of a user's quotas applies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { immediateTerms, limitsOf, type Quota } from "#domain/limits/quota.ts";

test("a limit on printed sides takes effect at once if the quota's earlier limit on sheets had already been removed", () => {
  const monthly = { owner: { kind: "group", name: "pupils" }, span: "month", zone: "UTC" } as const;
  const change = (before: Quota | undefined, after: Quota): Quota => ({
    ...after,
    immediate: immediateTerms(before, after, 1),
  });
  const sheets = change(undefined, { ...monthly, limits: { pages: 60 }, sheets: true });
  const moneyOnly = change(sheets, { ...monthly, limits: { amount: 40_000 } });

  assert.deepEqual(change(moneyOnly, { ...monthly, limits: { pages: 25 } }).immediate, {
    at: 1,
    limits: { pages: 25 },
  });
  assert.deepEqual(change(sheets, { ...monthly, limits: { pages: 25 } }).immediate, {
    at: 1,
    limits: { pages: 60 },
    sheets: true,
  });
});

const quotaPer = (span: Quota["span"], limits: Quota["limits"]): Quota => ({
  owner: { kind: "group", name: span },
  span,
  zone: "UTC",
  limits,
});
const describeLimits = (own: Quota | undefined, groups: readonly Quota[]): string[] =>
  limitsOf(own, groups).map(({ limit, unit, quota }) => `${limit} ${unit} a ${quota.span}`);

test("among group quotas of different periods, the one that allows most per day applies, for each unit", () => {
  const groups = [
    quotaPer("week", { pages: 50, color: 1 }),
    quotaPer("month", { pages: 100, color: 20 }),
    quotaPer("year", { pages: 1_000 }),
  ];
  for (const order of [groups, groups.toReversed()])
    assert.deepEqual(describeLimits(undefined, order), ["50 pages a week", "20 color a month"]);
  assert.deepEqual(describeLimits(quotaPer("day", { pages: 0 }), groups), ["0 pages a day"]);
  assert.deepEqual(describeLimits(undefined, []), []);
});

test("a group quota that offers its pages wins over a larger one that only caps", () => {
  const offering: Quota = { ...quotaPer("month", { pages: 10 }), offered: { beyond: "refuse" } };
  assert.deepEqual(describeLimits(undefined, [quotaPer("day", { pages: 99 }), offering]), [
    "10 pages a month",
  ]);
});
