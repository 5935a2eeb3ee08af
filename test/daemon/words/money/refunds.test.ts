// Tests how a decision on a refund is put in words.
import assert from "node:assert/strict";
import { test } from "node:test";
import "#words/index.ts";
import { describeDecision } from "#words/money/refunds.ts";

test("a refund's message says whether pages or money were returned, and to whom", () => {
  const reader = { language: "en", money: (amount: number) => `€${amount}` } as const;
  const describe = (request: Omit<Parameters<typeof describeDecision>[1], "pages">): string =>
    describeDecision(reader, { pages: 3, ...request });
  assert.equal(
    describe({ offered: true, decision: { amount: 0, pages: 2, granted: true } }),
    "2 pages put back in the quota",
  );
  assert.equal(describe({ decision: { amount: 0, granted: true } }), "3 pages refunded");
  assert.equal(describe({ decision: { amount: 1 } }), "€1 refunded as credit");
  assert.equal(describe({ purse: "department:Arts", decision: { amount: 1 } }), "€1 refunded to the budget");
  assert.equal(describe({ offered: true, decision: { amount: 0 } }), "Refused");
});
