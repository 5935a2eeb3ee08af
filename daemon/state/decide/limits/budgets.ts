// Decides the commands of budgets: their terms, allocations, refills and removal.

import { defined } from "#domain/defined.ts";
import { type Budget, type BudgetAccount, postAllocation } from "#domain/limits/budget.ts";
import { type BudgetOwner, budgetAccount, namesBudget } from "#domain/limits/purse.ts";
import { availableCredit, spendableCredit, toRefusedAccount } from "#domain/money/account.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { currencyUnit, type Money, money } from "#domain/money/money.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { namesNewField } from "#state/fields/field-facts.ts";
import type { ChangeOf } from "#state/fields/field-table.ts";
import { type BudgetTerm, budgetFields } from "#state/fields/limits.ts";
import { budgetOf, storedBudgetAccount, titleOfBudget, toNewBudget } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import { readTable } from "#state/storage/tables.ts";
import type { View } from "#state/storage/transaction-view.ts";
import {
  type CommandHeader,
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import {
  bookAllocation,
  bookDueRefill,
  countActivityBudget,
  reopenBudget,
  saveBudget,
} from "./budget-booking.ts";

export type BudgetChange = ChangeOf<Budget, BudgetTerm>;

export interface BudgetCommands {
  /** Opens the budget of a department or an activity, or changes its terms. */
  "set-budget": { input: { owner: BudgetOwner; change: BudgetChange } & SeenVersion; answer: Budget };
  /** Adds money to a budget, which is opened if need be. A negative amount takes an allocation back. */
  "allocate-budget": {
    input: { owner: BudgetOwner; amount: Money; reason: string };
    answer: { balance: Money };
  };
  /** Books the refills that are due. */
  "refill-budget": { input: { owner: BudgetOwner }; answer: Done };
  /** Removes a budget whose balance is zero. Its rows stay in the ledger. */
  "remove-budget": { input: { owner: BudgetOwner }; answer: Done };
}

export const budgetCommands: CommandTable<BudgetCommands> = {
  "set-budget": { decide: setBudget, ...usualRules.operator("local.change") },
  "allocate-budget": {
    decide: allocateBudget,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: isSameAllocation,
  },
  "refill-budget": {
    decide: refillBudget,
    ...usualRules.operator("administrator"),
    repeat: "idempotent",
  },
  "remove-budget": {
    decide: (command, view) => removeBudget(view, command, command.owner) ?? done,
    observer: "administrator",
    permission: "local.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof BudgetCommands> = CommandOf<BudgetCommands, N>;

/** Maximum amount of one allocation or refill (1,000,000.00), to catch typing mistakes. */
const maxAllocation = money(1_000_000 * currencyUnit);
const tooMuch = badInput("amount", "most-money", { total: maxAllocation });
const notPositive = badInput("amount", "positive");

export function setBudget(command: Command<"set-budget">, view: View): Budget | Refusal {
  const { owner, change } = command;
  const id = budgetAccount(owner);
  const before = budgetOf(view, owner);
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "budget", name: owner.name });
  if (namesNewField(budgetFields, change) && !isEveryBoxUpdated(view)) return refuse("upgrade-under-way");
  const invalid = validateChange(change);
  if (invalid) return invalid;
  // An activity's budget pays for all of the activity's members, so it cannot be kept for some groups.
  if (change.groups && owner.kind === "activity") return refuse("bad-input", { field: "groups" });
  // What was due under the former terms is booked by those terms.
  bookDueRefill(view, id);
  const changed = { ...(before ?? toNewBudget(view, owner)), ...change, version: nextVersion(before) };
  const budget = withoutEmpty<Budget>(changed, budgetFields);
  saveBudget(view, budget);
  appendAuditRow(view, command, "budget set", budget.owner.name);
  bookDueRefill(view, id);
  return budget;
}

function validateChange({ refill, share, ...terms }: BudgetChange): Refusal | undefined {
  if (Object.values(terms).some((term) => typeof term === "number" && term < 0)) return notPositive;
  for (const amount of [refill, share].flatMap((each) => each?.amount ?? [])) {
    if (amount <= 0) return notPositive;
    if (amount > maxAllocation) return tooMuch;
  }
  if (!refill) return undefined;
  const { way, amount, ceiling } = refill;
  const isUseless = ceiling !== undefined && (way === "fill-up" || ceiling < amount);
  return isUseless ? badInput("ceiling", "ceiling") : undefined;
}

export function allocateBudget(
  command: Command<"allocate-budget">,
  view: View,
): { balance: Money } | Refusal {
  const { id: act, by, owner, amount, reason } = command;
  if (act === undefined) return badInput("id", "key");
  if (amount === 0) return notPositive;
  if (Math.abs(amount) > maxAllocation) return tooMuch;
  if (reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const budget = reopenBudget(view, owner);
  const before = bookDueRefill(view, budgetAccount(owner)) as BudgetAccount;
  const account = toRefusedAccount(before, -amount);
  const missing = -amount - availableCredit(account);
  if (amount < 0 && missing > 0)
    return refuse("account-limit-reached", {
      account: before.id,
      missing: money(Math.min(missing, -amount)),
      spendable: spendableCredit(account),
      // Tells the box to recall what is lent, and to try again.
      ...(missing <= account.allowances ? { lent: account.allowances } : {}),
    });
  const after = postAllocation(before, amount);
  bookAllocation(view, budget, { act, by, reason, before, after });
  return { balance: after.balance };
}

function isSameAllocation({ owner, amount, reason }: Command<"allocate-budget">, row: MoneyRow): boolean {
  const [leg] = row.legs;
  const isSameReason = reason === row.reason || row.deleted?.["reason"] !== undefined;
  return leg?.account === budgetAccount(owner) && leg.amount === amount && isSameReason;
}

function refillBudget({ owner }: Command<"refill-budget">, view: View): Done {
  bookDueRefill(view, budgetAccount(owner));
  return done;
}

/**
 * Removes a budget's terms, if it has any. Refused while it holds or owes money, or while it is a
 * group's payer. The account stays, because the ledger numbers its rows without a gap.
 */
export function removeBudget(view: View, command: CommandHeader, owner: BudgetOwner): Refusal | undefined {
  const budget = budgetOf(view, owner);
  if (!budget) return undefined;
  const account = storedBudgetAccount(view, budgetAccount(owner));
  const { id, balance, reserved, generation = 0 } = account;
  const name = titleOfBudget(view, budget.owner);
  if (reserved > 0) return refuse("budget-in-use", { name, reserved });
  if (balance !== 0)
    return refuse("budget-in-use", balance > 0 ? { name, balance } : { name, debt: money(-balance) });
  const group = readTable(view, "group-payers")
    .values()
    .find((each) => namesBudget(each, owner))?.owner.name;
  if (group !== undefined) return refuse("budget-in-use", { name, group });
  view.delete(keys.budget(id));
  const { within: _former, ...emptied } = account;
  const kept: BudgetAccount = {
    ...emptied,
    generation: generation + 1,
    ...defined({ within: budget.within }),
  };
  view.put(keys.account(id), kept);
  countActivityBudget(view, owner, -1);
  appendAuditRow(view, command, "budget removed", budget.owner.name);
  return undefined;
}
