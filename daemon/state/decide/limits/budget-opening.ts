// Decides the commands that open several budgets at once, or one together with its first balance: that of an
// imported shared account, or what is left of a quota of money.

import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { Budget } from "#domain/limits/budget.ts";
import { type BudgetOwner, budgetAccount } from "#domain/limits/purse.ts";
import { type Quota, spanAt } from "#domain/limits/quota.ts";
import type { Money } from "#domain/money/money.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findConvertibleQuota } from "#state/limits/convertible-quota.ts";
import { quotaOf } from "#state/limits/remaining-quota.ts";
import { budgetOf, storedBudgetAccount } from "#state/money/budgets.ts";
import { inPlaceTime } from "#state/place-time.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { setUnit } from "../people/units.ts";
import { allocateBudget, type BudgetChange, setBudget } from "./budgets.ts";
import { setQuota } from "./quotas.ts";

interface NewBudget {
  readonly owner: BudgetOwner;
  readonly change: BudgetChange;
  readonly manager?: UserId;
}

export interface BudgetOpeningCommands {
  /** Opens all these budgets and names their heads, or does nothing. Refused if one of them exists. */
  "open-budgets": { input: { budgets: readonly NewBudget[] }; answer: Done };
  /** Opens a budget that pays. Refused if there is one, so that no balance is allocated twice. */
  "open-budget": {
    input: { amount: Money; reason: string } & Pick<
      Budget,
      "owner" | "unlimited" | "refill" | "groups" | "code" | "lastDay"
    >;
    answer: Budget;
  };
  /**
   * Replaces a quota of money by a budget that pays. The budget starts with what the quota has left, and is
   * filled up to the quota's limit from the next period on. Limits on pages stay.
   */
  "convert-quota": { input: { owner: BudgetOwner; reason: string }; answer: Budget };
}

const rules = usualRules.operator("administrator");

export const budgetOpeningCommands: CommandTable<BudgetOpeningCommands> = {
  "open-budgets": { decide: openBudgets, ...usualRules.operator("local.change") },
  "open-budget": { decide: openBudget, ...rules },
  "convert-quota": { decide: convertQuota, ...rules, permission: "local.change" },
};

type Command<N extends keyof BudgetOpeningCommands> = CommandOf<BudgetOpeningCommands, N>;

function openBudgets({ budgets, ...header }: Command<"open-budgets">, view: View): Done | Refusal {
  for (const { owner, change, manager } of budgets) {
    const unit = manager && setUnit({ ...header, name: "set-unit", unit: { ...owner, manager } }, view);
    if (isRefusal(unit)) return unit;
    const opened = setBudget({ ...header, name: "set-budget", owner, change, version: 0 }, view);
    if (isRefusal(opened)) return opened;
  }
  return done;
}

function openBudget(command: Command<"open-budget">, view: View): Budget | Refusal {
  const { owner, amount, unlimited, refill, groups, code, lastDay } = command;
  if (budgetOf(view, owner)) return refuse("changed-meanwhile", { kind: "budget", name: owner.name });
  const change = { pays: true, ...defined({ unlimited, groups, code, lastDay }) };
  const opened = setBudget({ ...command, name: "set-budget", change }, view);
  if (isRefusal(opened)) return opened;
  const allocated = amount > 0 ? allocateBudget({ ...command, name: "allocate-budget" }, view) : undefined;
  if (isRefusal(allocated)) return allocated;
  if (!refill) return opened;
  // The first balance stands for the current period, so the refills begin with the next.
  const account = storedBudgetAccount(view, budgetAccount(owner));
  const postponed = { ...account, nextRefill: spanAt(inPlaceTime(view, refill), view.today).next };
  view.put(keys.account(account.id), postponed);
  return setBudget({ ...command, name: "set-budget", change: { refill } }, view);
}

function convertQuota(command: Command<"convert-quota">, view: View): Budget | Refusal {
  const { owner } = command;
  const found = findConvertibleQuota(view, owner, view.today);
  if (!found) return notFound("quota", owner.name);
  const { version: _version, limits, ...quota } = quotaOf(view, owner) as Quota;
  const { amount: _converted, ...pageLimits } = limits;
  const kept = setQuota({ ...command, name: "set-quota", quota: { ...quota, limits: pageLimits } }, view);
  if (isRefusal(kept)) return kept;
  const { left, limit, span } = found;
  const refill = limit > 0 ? ({ way: "fill-up", amount: limit, span, zone: quota.zone } as const) : undefined;
  return openBudget({ ...command, name: "open-budget", amount: left, ...defined({ refill }) }, view);
}
