// Settles a debt by hand, because it was paid outside the tills or is written off.

import { type UserId, userAccount } from "#domain/ids.ts";
import { type Account, debtOf } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import { badInput, isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { moveCredit } from "./movement.ts";
import { markWrittenOff } from "./taxed-credit.ts";
import { taxPayment } from "./vat.ts";

export interface DebtCommands {
  /** Settles all or part of a debt. `reason` is the payment's reference, or why the debt is written off. */
  "settle-debt": {
    input: { user: UserId; amount: Money; how: "paid" | "written-off"; reason: string };
    answer: { balance: Money };
  };
}

export const debtCommands: CommandTable<DebtCommands> = {
  "settle-debt": {
    decide: settleDebt,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) =>
      isSameMovement(command, row, command.how === "paid" ? "top-up" : "adjustment", command.amount),
  },
};

function settleDebt(
  command: CommandOf<DebtCommands, "settle-debt">,
  view: View,
): { balance: Money } | Refusal {
  const { user, amount, how } = command;
  const key = keys.account(userAccount(user));
  const before = view.get(key);
  if (!before) return notFound("user", user);
  if (amount <= 0) return badInput("amount", "positive");
  if (amount > debtOf(before)) return badInput("amount", "most-money", { total: debtOf(before) });
  if (how === "paid")
    return moveCredit(command, view, {
      movement: "top-up",
      names: taxPayment(view, user, amount),
    });
  markWrittenOff(view, user, amount);
  const moved = moveCredit(command, view, { movement: "write-off" });
  if (isRefusal(moved)) return moved;
  const left = money(debtOf(before) - amount);
  const writtenOff = {
    amount: money((before.writtenOff?.amount ?? 0) + amount),
    at: view.at,
    ...(left > 0 ? { left } : {}),
  };
  view.put(key, { ...(view.get(key) as Account), writtenOff });
  return moved;
}
