// A purse is what pays for a job: the person's credit, the establishment, or the budget of a department or an
// activity. A job has exactly one.

import type { Span } from "../calendar.ts";
import { type AccountId, type UserId, userAccount } from "../ids.ts";
import type { UsableAmount } from "../money/account.ts";
import type { Money } from "../money/money.ts";
import type { Refusal } from "../refusal.ts";
import { foldForSearch } from "../search-text.ts";

export const budgetKinds = ["department", "activity"] as const;

/** The department or activity to which a budget belongs. */
export interface BudgetOwner {
  readonly kind: (typeof budgetKinds)[number];
  readonly name: string;
}

/**
 * Tells a budget from earlier ones of the same name. What refers to a budget copies its generation, and so ends
 * with that budget's removal.
 */
export interface BudgetGeneration {
  /** How many budgets of this name were removed before. Absent if none was. */
  readonly generation?: number;
}

/** A budget as jobs, ledger rows and the API name it, such as `department:Physics`. */
export type BudgetName = `${BudgetOwner["kind"]}:${string}`;

export type Purse = "credit" | "establishment" | BudgetName;

/** A purse other than the person's credit. Records leave their `purse` out where the person pays. */
export type SharedPurse = Exclude<Purse, "credit">;

/** A purse, with what it can pay at this box now. */
export interface PurseStanding {
  readonly purse: Purse;
  /** The title of a budget's department or activity. */
  readonly title?: string;
  /** Absent if there is no limit. */
  readonly spendable?: Money;
  /** What the purse holds for this person, and why `spendable` differs from that. Both are absent if it does not. */
  readonly credit?: Money;
  readonly usable?: UsableAmount;
  /** Present if a budget limits what this person spends of it. `spendable` is never more than is left of that. */
  readonly share?: ShareStanding;
  /** Set if a budget pays for nothing now, whatever it holds. */
  readonly stopped?: Refusal;
}

export interface ShareStanding {
  readonly amount: Money;
  readonly span: Span;
  /** What is neither spent nor reserved. What is lent to boxes counts as left. */
  readonly left: Money;
  /** The day on which it renews. */
  readonly next: string;
}

/** Who pays for a group or a person. `department` stands for the budget of each person's department. */
export interface PayerSetting {
  readonly pays: Purse | "department";
  /** Set if the person may not choose to pay from their own credit instead. */
  readonly forbidsCredit?: true;
  readonly version?: number;
}

/** Whom a payer is set for: a user by id, or a group by name. */
export interface PayerOwner {
  readonly kind: "user" | "group";
  readonly name: string;
}

export interface OwnedPayerSetting extends PayerSetting, BudgetGeneration {
  readonly owner: PayerOwner;
}

export const toBudgetName = ({ kind, name }: BudgetOwner): BudgetName => `${kind}:${name}`;

/** Returns the department or activity of a budget's name, or undefined for any other purse. */
export function budgetOwnerOf(purse: string | undefined): BudgetOwner | undefined {
  const kind = budgetKinds.find((each) => purse?.startsWith(`${each}:`));
  return kind && purse ? { kind, name: purse.slice(kind.length + 1) } : undefined;
}

const prefix = "budget.";

/** Returns the id of a budget's account. As with quotas, capitals and accents make no difference. */
export const budgetAccount = ({ kind, name }: BudgetOwner): AccountId =>
  `${prefix}${kind}.${encodeURIComponent(foldForSearch(name).toWellFormed())}` as AccountId;

/** Returns the owner of a budget's account, without the capitals and accents of its name. */
export const budgetOwnerOfAccount = (id: AccountId): BudgetOwner | undefined =>
  isBudgetAccount(id)
    ? budgetOwnerOf(decodeURIComponent(id.slice(prefix.length).replace(".", ":")))
    : undefined;

export const isBudgetAccount = (id: AccountId): boolean => id.startsWith(prefix);

/** Returns the account that pays for a user's job. The establishment has none. */
export function payingAccount(user: UserId, purse: Purse = "credit"): AccountId | undefined {
  const owner = budgetOwnerOf(purse);
  return owner ? budgetAccount(owner) : purse === "credit" ? userAccount(user) : undefined;
}

export const isSameBudget = (a: BudgetOwner, b: BudgetOwner): boolean =>
  budgetAccount(a) === budgetAccount(b);

/** Whether a payer is the budget of this department or activity. */
export function namesBudget({ pays }: PayerSetting, owner: BudgetOwner): boolean {
  const named = budgetOwnerOf(pays);
  return named !== undefined && isSameBudget(named, owner);
}

/** Returns the `purse` field of a quote, an order or a ledger row. */
export const toPurseField = (purse: Purse | undefined): { readonly purse?: SharedPurse } =>
  purse === undefined || purse === "credit" ? {} : { purse };

/** Ranks a setting: of several groups, that with the highest number pays. */
const generosityOf = ({ pays }: PayerSetting): number =>
  pays === "establishment" ? 3 : pays === "department" ? 1 : pays === "credit" ? 0 : 2;

/** Sorts the settings of a person's groups, the most generous first. Equal ones keep their order. */
export const sortByGenerosity = <T extends PayerSetting>(settings: readonly T[]): readonly T[] =>
  settings.toSorted((a, b) => generosityOf(b) - generosityOf(a));
