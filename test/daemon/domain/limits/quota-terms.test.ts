// Tests changing a quota. A change normally waits for the next quota period; these tests check which parts of
// it apply immediately.
import assert from "node:assert/strict";
import { test } from "node:test";
import { immediateTerms, type Quota } from "../../../../daemon/domain/limits/quota.ts";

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
