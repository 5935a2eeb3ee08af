// Writes to budgets and their accounts: terms, allocations, refills, and the warning when a charge leaves little.

import { dateAt, noonOf } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type AccountId, nobody } from "#domain/ids.ts";
import { type Budget, type BudgetAccount, warningLevelOf } from "#domain/limits/budget.ts";
import { type BudgetOwner, budgetAccount, toBudgetName } from "#domain/limits/purse.ts";
import { withOwedAmount } from "#domain/money/account.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { contraAccountOf, movements } from "#domain/money/movement.ts";
import {
  budgetOf,
  storedBudgetAccount,
  titleOfBudget,
  toNewBudget,
  unitOfBudget,
} from "#state/money/budgets.ts";
import { listRefillsDue } from "#state/money/purse-funds.ts";
import { findPresentHead } from "#state/people/unit-head.ts";
import { inPlaceTime } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { contraLeg, customerLeg } from "../money/legs.ts";
import { notifyBudgetHead } from "../reports/notifications.ts";

/** Stores a budget's terms, and fits its account to them. */
export function saveBudget(view: View, budget: Budget): void {
  const id = budgetAccount(budget.owner);
  if (!view.get(keys.budget(id))) countActivityBudget(view, budget.owner, 1);
  view.put(keys.budget(id), budget);
  view.put(keys.account(id), fitAccountToTerms(view, storedBudgetAccount(view, id), budget));
}

/**
 * Call this when a department or an activity is stored. A budget that was opened before it, in other capitals or
 * accents, takes its spelling, by which head and title are found.
 */
export function adoptUnitName(view: View, owner: BudgetOwner): void {
  const budget = budgetOf(view, owner);
  if (budget && !view.get(keys.unit(owner.kind, budget.owner.name)))
    view.put(keys.budget(budgetAccount(owner)), { ...budget, owner });
}

export function countActivityBudget(view: View, { kind }: BudgetOwner, change: 1 | -1): void {
  if (kind === "activity")
    view.put(keys.activityBudgetCount, (view.get(keys.activityBudgetCount) ?? 0) + change);
}

/**
 * Sets or lifts the account's limit. What an unlimited budget has overspent is owed once it gets a limit. The
 * periods that passed without a refill are forgotten, so that a new refill does not make up for them.
 */
function fitAccountToTerms(view: View, before: BudgetAccount, { unlimited, refill }: Budget): BudgetAccount {
  const { nextRefill, ...account } = before;
  // Without a refill there is no time zone by which to say that the last refilled period is over.
  const isKept =
    nextRefill !== undefined && (!refill || nextRefill > dateAt(view.today, inPlaceTime(view, refill).zone));
  return {
    ...withOwedAmount({ ...account, limited: !unlimited }, unlimited ? 0 : Number.POSITIVE_INFINITY),
    ...(isKept ? { nextRefill } : {}),
  };
}

/** Returns a budget whose money moves. If there is none, opens one that pays only when it is chosen. */
export function reopenBudget(view: View, owner: BudgetOwner): Budget {
  const existing = budgetOf(view, owner);
  const budget = existing ?? { ...toNewBudget(view, owner), version: 1 };
  if (!existing) saveBudget(view, budget);
  return budget;
}

interface Allocation {
  /** The id from which the ledger row's id is made. */
  readonly act: string;
  readonly by: Actor;
  readonly reason?: string;
  readonly before: BudgetAccount;
  readonly after: BudgetAccount;
}

/** Stores a budget's account after an allocation or a refill, and writes the ledger row, which names no user. */
export function bookAllocation(view: View, { owner }: Budget, allocation: Allocation): void {
  const { act, by, reason, before, after } = allocation;
  view.put(keys.account(after.id), after);
  const amount = money(after.balance - before.balance);
  if (amount === 0) return;
  view.append(act, {
    kind: movements.allocation.kind,
    by,
    legs: [customerLeg(after, amount), contraLeg(contraAccountOf({ movement: "allocation" }), amount)],
    user: nobody,
    login: "",
    [owner.kind]: owner.name,
    purse: toBudgetName(owner),
    ...defined({ reason }),
  });
}

/**
 * Books the refills of a budget that are due, and returns its account. Undefined if there is no such budget. A
 * refill of an earlier day is dated at that day's noon, which is in its month in other time zones too.
 */
export function bookDueRefill(view: View, id: AccountId): BudgetAccount | undefined {
  const budget = view.get(keys.budget(id));
  if (!budget) return undefined;
  const by = { kind: "box", name: view.box } as const;
  const zone = budget.refill ? inPlaceTime(view, budget.refill).zone : "UTC";
  for (const { day, before, after } of listRefillsDue(view, budget))
    view.part({ at: day < dateAt(view.today, zone) ? noonOf(day, zone) : view.at }, (then) =>
      bookAllocation(then, budget, { act: `refill.${id}.${after.n}`, by, before, after }),
    );
  return storedBudgetAccount(view, id);
}

/**
 * Call this once a charge is stored in a budget's account. Warns its head if the balance fell below the warning
 * level. A budget that was removed while a cut-off box still charged it is opened again, to show what it owes.
 */
export function noteBudgetCharge(
  view: View,
  owner: BudgetOwner,
  before: BudgetAccount,
  after: BudgetAccount,
): void {
  if (after.balance === before.balance) return;
  const budget = reopenBudget(view, owner);
  const level = warningLevelOf(budget, after);
  if (level === 0 || before.balance < level || after.balance >= level) return;
  const head = findPresentHead(view, unitOfBudget(view, budget.owner));
  if (head)
    notifyBudgetHead(view, head, {
      id: `${after.id} ${after.n} low`,
      amount: after.balance,
      facts: { budget: titleOfBudget(view, budget.owner) },
    });
}
