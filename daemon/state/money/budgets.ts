// Reads budgets: their terms, their accounts, and who may charge them.
import { isSubScope, type Reach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { AccountId } from "#domain/ids.ts";
import type { Budget, BudgetAccount, ListedBudget } from "#domain/limits/budget.ts";
import {
  type BudgetOwner,
  budgetAccount,
  budgetOwnerOf,
  isSameBudget,
  type OwnedPayerSetting,
  type SharedPurse,
} from "#domain/limits/purse.ts";
import type { QuotaUse } from "#domain/limits/quota-usage.ts";
import { openAccount } from "#domain/money/account.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { mayPrintFor } from "./activities.ts";

export const budgetOf = (view: KeyReader, owner: BudgetOwner | undefined): Budget | undefined =>
  owner && view.get(keys.budget(budgetAccount(owner)));

/** Finds the budget that a purse names. */
export const budgetOfPurse = (view: KeyReader, purse: string | undefined): Budget | undefined =>
  budgetOf(view, budgetOwnerOf(purse));

/** Finds the budget that a person's record lists, unless it was removed since. */
export function findListedBudget(view: KeyReader, listed: ListedBudget): Budget | undefined {
  const budget = budgetOf(view, listed);
  return budget?.generation === listed.generation ? budget : undefined;
}

/** Whether the budget that a payer names was removed, even if another one has its name now. */
export function isPayerRemoved(view: KeyReader, { pays, generation }: OwnedPayerSetting): boolean {
  const owner = budgetOwnerOf(pays);
  return owner !== undefined && !findListedBudget(view, { ...owner, ...defined({ generation }) });
}

/** Returns the terms of a budget that is opened: none, except what tells it from earlier ones. */
export const toNewBudget = (view: KeyReader, owner: BudgetOwner): Budget => ({
  owner,
  ...defined({ generation: storedBudgetAccount(view, budgetAccount(owner)).generation }),
});

export const unitOfBudget = (view: KeyReader, { kind, name }: BudgetOwner): Unit =>
  view.get(keys.unit(kind, name)) ?? { kind, name };

export const titleOfBudget = (view: KeyReader, owner: BudgetOwner): string =>
  unitOfBudget(view, owner).title ?? owner.name;

/** Returns the facts with which a message to a user names the budget or the establishment that paid. */
export function toPurseFacts(
  view: KeyReader,
  purse: SharedPurse | undefined,
): Readonly<Record<string, string>> {
  const owner = budgetOwnerOf(purse);
  return defined({ purse, purseTitle: owner && titleOfBudget(view, owner) });
}

/** Returns the facts of a message about a print that its owner did not pay, or not wholly. */
export function toPaidByFacts(
  view: KeyReader,
  purse: SharedPurse | undefined,
  offered: QuotaUse | undefined,
): Readonly<Record<string, string | number>> | undefined {
  if (purse) return toPurseFacts(view, purse);
  return offered?.pages ? { offered: offered.pages } : undefined;
}

/** Whether a user is in the budget's department, or may print for its activity. */
export function belongsToUnit(view: KeyReader, user: User, owner: BudgetOwner): boolean {
  const names = owner.kind === "activity" ? (user.activities ?? []) : [user.department ?? ""];
  if (names.some((name) => isSameBudget(owner, { kind: owner.kind, name }))) return true;
  return owner.kind === "activity" && mayPrintFor(view, user, owner.name);
}

export const storedBudgetAccount = (view: KeyReader, id: AccountId): BudgetAccount =>
  view.get(keys.account(id)) ?? openAccount(id, true);

/** Whether a budget is that of one of these departments, or of an activity and opened by their administrator. */
export function isBudgetWithin(view: KeyReader, reach: Reach, owner: BudgetOwner): boolean {
  if (reach === "everywhere") return true;
  const budget = budgetOf(view, owner);
  return owner.kind === "department"
    ? reach.departments.includes((budget?.owner ?? owner).name)
    : isSubScope(budget?.within, reach);
}
