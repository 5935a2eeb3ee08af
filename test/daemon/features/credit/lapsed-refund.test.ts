// Tests that an operator is told when a refund goes back to free credit that has ended.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { summarizeJobMoney } from "#features/credit/job-refund-lookup.ts";

test("a print that was paid in part with free credit says how much of its refund is lost once that has ended", () => {
  const ending = { job: "essay", reservation: "essay.1", user: "ann", impressions: 10 } as unknown as JobRow;
  const charge = {
    ...ending,
    legs: [{ account: "user.ann", amount: -5_000 }],
    grants: [{ amount: 3_000, next: "2027-02-01", zone: "UTC" }],
  } as unknown as MoneyRow;
  const books = { chargesOfJob: () => [charge], entry: () => undefined };
  const summarize = (day: string) => {
    const core = { books, clock: { now: () => Date.parse(day) } } as unknown as Core;
    const { refundable, lapsed } = summarizeJobMoney(core, ending);
    return [refundable, lapsed];
  };
  assert.deepEqual(summarize("2027-01-31"), [5_000, undefined]);
  assert.deepEqual(summarize("2027-02-01"), [5_000, 3_000]);
});
