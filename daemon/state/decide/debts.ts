// Ends a debt by hand: it was paid outside the tills, or the site gives it up.
import { type Account, debtOf } from "../../domain/account.ts";
import { userAccount, type UserId } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { move } from "./movement.ts";
import { isSameMovement } from "./repeat.ts";
import { taxPayment } from "./vat.ts";

export interface DebtCommands {
  /** Ends a debt, or a part of it. `reason`: the reference of the payment, or why it is written off. */
  "settle-debt": {
    input: { user: UserId; amount: Money; how: "paid" | "written-off"; reason: string };
    answer: { balance: Money };
  };
}

export const debtCommands: CommandTable<DebtCommands> = {
  "settle-debt": {
    decide: settleDebt,
    level: 3,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) =>
      isSameMovement(command, row, command.how === "paid" ? "top-up" : "adjustment", command.amount),
  },
};

type Command<N extends keyof DebtCommands> = CommandOf<DebtCommands, N>;

/** Books a payment or a write-off of a debt, in whole or in part. Neither can leave own money. */
function settleDebt(command: Command<"settle-debt">, view: View, stamp: Stamp): { balance: Money } | Refusal {
  const { user, amount, how } = command;
  const key = keys.account(userAccount(user));
  const before = view.get(key);
  if (!before) return refuse("no-such-thing", { kind: "user", name: user });
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (amount > debtOf(before))
    return refuse("bad-input", { field: "amount", detail: "most-money", total: debtOf(before) });
  if (how === "paid")
    return move(command, view, stamp, {
      movement: "top-up",
      names: taxPayment(view, user, amount),
    });
  const moved = move(command, view, stamp, { movement: "write-off" });
  if (isRefusal(moved)) return moved;
  const writtenOff = { amount: money((before.writtenOff?.amount ?? 0) + amount), at: stamp.at };
  view.put(key, { ...(view.get(key) as Account), writtenOff });
  return moved;
}
