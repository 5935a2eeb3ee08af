// Ends a debt by hand: it was paid outside the tills, or the site gives it up.
import { type Account, debtOf } from "../../domain/account.ts";
import { cash, userAccount, writeOffs } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { move } from "./movement.ts";
import { taxPayment } from "./vat.ts";

/** Books a payment or a write-off of a debt, in whole or in part. Neither can leave own money. */
export function settleDebt(
  command: Command<"settle-debt">,
  view: View,
  stamp: Stamp,
): { balance: Money } | Refusal {
  const { user, amount, how } = command;
  const key = keys.account(userAccount(user));
  const before = view.get(key);
  if (!before) return refuse("no-such-thing", { kind: "user", name: user });
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (amount > debtOf(before))
    return refuse("bad-input", { field: "amount", detail: "most-money", total: debtOf(before) });
  if (how === "paid")
    return move(command, view, stamp, {
      kind: "top-up",
      against: cash,
      names: taxPayment(view, user, amount),
    });
  const moved = move(command, view, stamp, { kind: "adjustment", against: writeOffs });
  if (isRefusal(moved)) return moved;
  const writtenOff = { amount: money((before.writtenOff?.amount ?? 0) + amount), at: stamp.at };
  view.put(key, { ...(view.get(key) as Account), writtenOff });
  return moved;
}
