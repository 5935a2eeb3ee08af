// Credit that leaves an account in another way than by printing: paid out in money, or given to another user.
import { ownMoney } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import { payouts, transfers, userAccount } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { move } from "./movement.ts";
import { audit } from "./users.ts";
import { taxPayOut, transferTaxedCredit } from "./vat.ts";

/** Part of a command that `move` carries out. */
type MovementCommand = Pick<Command<"adjust">, "by" | "id" | "user" | "reason">;
const moving = ({ by, id, user, reason }: MovementCommand, amount: Money): Command<"adjust"> => ({
  name: "adjust",
  by,
  user,
  reason,
  amount,
  ...defined({ id }),
});

/** Refuses more than a person's own money, limited or not: what the place gave them stays here. */
function refusesBeyond(
  view: View,
  { user, amount }: Pick<Command<"pay-out">, "user" | "amount">,
): Refusal | undefined {
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  const account = view.get(keys.account(userAccount(user)));
  const own = account ? ownMoney(account) : money(0);
  return amount > own
    ? refuse("bad-input", { field: "amount", detail: "most-money", total: own })
    : undefined;
}

/** Books a pay-out of a user's own money; granted money is never paid out. */
export const payOut = (command: Command<"pay-out">, view: View, stamp: Stamp): { balance: Money } | Refusal =>
  refusesBeyond(view, command) ??
  move(moving(command, money(-command.amount)), view, stamp, {
    kind: "adjustment",
    against: payouts,
    names: { means: "pay-out", ...taxPayOut(view, command.user, command.amount) },
    limit: "payable",
  });

/** Both accounts in one transaction, each with its own row. */
export function transfer(
  command: Command<"transfer">,
  view: View,
  stamp: Stamp,
): { balance: Money } | Refusal {
  const { user, to, amount } = command;
  if (!view.get(keys.transfers)?.open) return refuse("transfers-off");
  if (user === to) return refuse("bad-input", { field: "login", detail: "yourself" });
  const taker = view.get(keys.user(to));
  if (!taker || taker.closed) return refuse("no-such-thing", { kind: "user", name: taker?.login ?? to });
  const refused = refusesBeyond(view, command);
  if (refused) return refused;
  const how = {
    kind: "adjustment",
    against: transfers,
    names: { means: "transfer" },
    within: true,
    limit: "payable",
  } as const;
  const given = move(moving(command, money(-amount)), view, stamp, how);
  if (isRefusal(given)) return given;
  transferTaxedCredit(view, user, to, amount);
  const taken = move(moving({ ...command, user: to }, amount), view, stamp, how);
  return isRefusal(taken) ? taken : given;
}

/** Allows or forbids transfers of credit between users. */
export function setTransfers(command: Command<"set-transfers">, view: View): { done: true } {
  const before = view.get(keys.transfers);
  if ((before?.open ?? false) !== command.open) {
    view.put(keys.transfers, { ...before, open: command.open });
    audit(view, command, command.open ? "transfers allowed" : "transfers forbidden", "transfers");
  }
  return { done: true };
}
