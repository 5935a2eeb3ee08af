// Tests how a budget is refilled, and when its head is warned.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dateAt } from "#domain/calendar.ts";
import {
  type BudgetAccount,
  listRefillSteps,
  postAllocation,
  type Refill,
  warningLevelOf,
} from "#domain/limits/budget.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { openAccount } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { owner } from "#test/daemon/state/school.ts";
import { testStart } from "#test/fakes/clock.ts";

const account: BudgetAccount = { ...openAccount(budgetAccount(owner), true), balance: money(30) };
const monthly: Refill = { way: "add", amount: money(100), span: "month", zone: "UTC" };

const applyDueRefill = (before: BudgetAccount, refill: Refill, today: number): BudgetAccount =>
  listRefillSteps(before, refill, dateAt(today, refill.zone), () => true).at(-1)?.after ?? before;

test("a refill adds every missed period up to the ceiling, or fills up, and never takes money away", () => {
  for (const [change, nextRefill, balance, funded] of [
    [{}, "2026-12-01", 30, undefined],
    [{}, "2026-11-01", 130, 130],
    [{}, "2026-09-01", 330, 330],
    [{ ceiling: money(200) }, "2026-09-01", 200, 200],
    [{ ceiling: money(20) }, "2026-09-01", 30, undefined],
    [{ way: "fill-up" }, "2026-09-01", 100, 100],
  ] as const) {
    const after = applyDueRefill(
      { ...account, nextRefill },
      { ...monthly, ...change },
      Date.UTC(2026, 10, 1),
    );
    assert.deepEqual([after.balance, after.funded, after.nextRefill], [balance, funded, "2026-12-01"]);
  }
  assert.equal(applyDueRefill(account, monthly, testStart).balance, 130);
});

test("the warning level is a tenth of the last funding unless the budget sets its own", () => {
  assert.equal(warningLevelOf({ owner }, postAllocation(account, money(970))), 100);
  assert.equal(warningLevelOf({ owner }, { ...account, funded: money(-500) }), 0);
  assert.equal(warningLevelOf({ owner, warnBelow: money(0) }, { ...account, funded: money(500) }), 0);
});
