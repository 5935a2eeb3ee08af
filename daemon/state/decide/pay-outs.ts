// Credit that leaves an account in another way than by printing: paid out in money, or given to another user.
import { ownMoney } from "../../domain/account.ts";
import { userAccount, type UserId } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { move } from "./movement.ts";
import { isSameMovement } from "./repeat.ts";
import { taxPayOut, transferTaxedCredit } from "./vat.ts";

export interface PayOutCommands {
  /** Pays a user their credit; `reason` is the reference of the payment. */
  "pay-out": { input: { user: UserId; amount: Money; reason: string }; answer: { balance: Money } };
  transfer: {
    input: { user: UserId; to: UserId; amount: Money; reason: string };
    answer: { balance: Money };
  };
  /** Lets people give credit to each other, or not. */
  "set-transfers": { input: { open: boolean }; answer: { done: true } };
}

export const payOutCommands: CommandTable<PayOutCommands> = {
  "pay-out": {
    decide: payOut,
    level: 2,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
  transfer: {
    decide: transfer,
    level: 2,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
  "set-transfers": {
    decide: setTransfers,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof PayOutCommands> = CommandOf<PayOutCommands, N>;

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
function payOut(command: Command<"pay-out">, view: View, stamp: Stamp): { balance: Money } | Refusal {
  return (
    refusesBeyond(view, command) ??
    move({ ...command, amount: money(-command.amount) }, view, stamp, {
      movement: "pay-out",
      names: taxPayOut(view, command.user, command.amount),
      limit: "payable",
    })
  );
}

/** Both accounts in one transaction, each with its own row. */
function transfer(command: Command<"transfer">, view: View, stamp: Stamp): { balance: Money } | Refusal {
  const { user, to, amount } = command;
  if (!view.get(keys.transfers)?.open) return refuse("transfers-off");
  if (user === to) return refuse("bad-input", { field: "login", detail: "yourself" });
  const taker = view.get(keys.user(to));
  if (!taker || taker.closed) return refuse("no-such-thing", { kind: "user", name: taker?.login ?? to });
  const refused = refusesBeyond(view, command);
  if (refused) return refused;
  const how = {
    movement: "transfer",
    within: true,
    limit: "payable",
  } as const;
  const given = move({ ...command, amount: money(-amount) }, view, stamp, how);
  if (isRefusal(given)) return given;
  transferTaxedCredit(view, user, to, amount);
  const taken = move({ ...command, user: to }, view, stamp, how);
  return isRefusal(taken) ? taken : given;
}

/** Allows or forbids transfers of credit between users. */
function setTransfers(command: Command<"set-transfers">, view: View): { done: true } {
  const before = view.get(keys.transfers);
  if ((before?.open ?? false) !== command.open) {
    view.put(keys.transfers, { ...before, open: command.open });
    audit(view, command, command.open ? "transfers allowed" : "transfers forbidden", "transfers");
  }
  return { done: true };
}
