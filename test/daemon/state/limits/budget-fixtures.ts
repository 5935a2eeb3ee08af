// Helpers for tests of budgets: a school in which Amélie teaches in the department of letters.

import type { CommandId } from "#domain/ids.ts";
import { userAccount } from "#domain/ids.ts";
import { type BudgetOwner, budgetAccount, type PayerOwner, type PayerSetting } from "#domain/limits/purse.ts";
import type { Account } from "#domain/money/account.ts";
import { type BookkeepingSettings, presetAccounts } from "#domain/money/bookkeeping.ts";
import { type MonthClosing, nextMonth } from "#domain/money/closed-month.ts";
import { isMoneyRow, type JobRow, type MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { beginningOf } from "#runtime/days.ts";
import type { BudgetChange } from "#state/decide/limits/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, createSchool, operator } from "../school.ts";
import type { World } from "../world.ts";
import { changeAmelie } from "./counted-jobs.ts";

export const letters: BudgetOwner = { kind: "department", name: "Lettres" };
export const theatre: BudgetOwner = { kind: "activity", name: "theatre" };

export const setBudget = (world: World, owner: BudgetOwner, change: BudgetChange): void =>
  void world.must({ name: "set-budget", by: operator, owner, change });

export const allocate = (world: World, owner: BudgetOwner, amount: number) =>
  world.execute({
    name: "allocate-budget",
    by: operator,
    id: `allocate-${world.revision}` as CommandId,
    owner,
    amount: money(amount),
    reason: "this term",
  });

export const setPayer = (world: World, owner: PayerOwner, setting: PayerSetting): void =>
  void world.must({ name: "set-payer", by: operator, owner, setting });

/** Amélie has 1.00 of her own. Her department's budget pays, and holds `amount`. A black side costs 0.05. */
export function createBudgetSchool(amount = 50_000): World {
  const world = createSchool(money(10_000));
  changeAmelie(world, { department: letters.name });
  setBudget(world, letters, { pays: true });
  allocate(world, letters, amount);
  return world;
}

export const accountOf = (world: World, owner?: BudgetOwner): Account =>
  world.get(keys.account(owner ? budgetAccount(owner) : userAccount(amelie))) as Account;

/** The balances of the department's budget and of Amélie. */
export const balancesOf = (world: World): readonly number[] => [
  accountOf(world, letters).balance,
  accountOf(world).balance,
];

export const lastMoneyRow = (world: World): MoneyRow | undefined => world.rows.findLast(isMoneyRow);
export const lastJobRow = (world: World): JobRow | undefined =>
  world.rows.findLast((row) => row.kind === "job");

export const closingOf = (month: string, zone = "UTC"): MonthClosing => ({
  month,
  from: beginningOf(`${month}-01`, zone),
  to: beginningOf(`${nextMonth(month)}-01`, zone),
  zone,
  currency: "EUR",
  site: "",
  budgets: [letters],
  silentBoxes: [],
});

export const frenchBookkeeping: BookkeepingSettings = {
  journalCode: "IMP",
  language: "fr",
  firstMonth: 1,
  siren: "",
  accounts: presetAccounts("french"),
};
