// Decides pay-outs of credit and transfers between users.

import { type UserId, userAccount } from "#domain/ids.ts";
import { ownMoney } from "#domain/money/account.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { notifyUserAlways } from "../reports/notifications.ts";
import { moveCredit } from "./movement.ts";
import { taxPayOut, transferTaxedCredit } from "./vat.ts";

export interface PayOutCommands {
  /** Pays a user their credit; `reason` is the reference of the payment. */
  "pay-out": { input: { user: UserId; amount: Money; reason: string }; answer: { balance: Money } };
  transfer: {
    input: { user: UserId; to: UserId; amount: Money; reason: string };
    answer: { balance: Money };
  };
  /** Allows or forbids transfers of credit between users. */
  "set-transfers": { input: { open: boolean }; answer: Done };
}

export const payOutCommands: CommandTable<PayOutCommands> = {
  "pay-out": {
    decide: payOut,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
  transfer: {
    decide: transfer,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
  "set-transfers": { decide: setTransfers, ...usualRules.operator("administrator") },
};

type Command<N extends keyof PayOutCommands> = CommandOf<PayOutCommands, N>;

/**
 * Refuses an amount above the money that the user paid in, even if the user has no credit limit. Granted
 * money can never be paid out or transferred.
 */
function checkOwnMoneyCovers(
  view: View,
  { user, amount }: Pick<Command<"pay-out">, "user" | "amount">,
): Refusal | undefined {
  if (amount <= 0) return badInput("amount", "positive");
  const account = view.get(keys.account(userAccount(user)));
  const own = account ? ownMoney(account) : money(0);
  return amount > own ? badInput("amount", "most-money", { total: own }) : undefined;
}

function payOut(command: Command<"pay-out">, view: View): { balance: Money } | Refusal {
  return (
    checkOwnMoneyCovers(view, command) ??
    moveCredit({ ...command, amount: money(-command.amount) }, view, {
      movement: "pay-out",
      names: taxPayOut(view, command.user, command.amount),
      limit: "payable",
    })
  );
}

/** Transfers credit between two users in one transaction, with one row for each account. */
function transfer(command: Command<"transfer">, view: View): { balance: Money } | Refusal {
  const { user, to, amount } = command;
  if (!view.get(keys.transfers)?.open) return refuse("transfers-off");
  if (user === to) return badInput("login", "yourself");
  const recipient = view.get(keys.user(to));
  if (!recipient || recipient.closed) return notFound("user", recipient?.login ?? to);
  const refused = checkOwnMoneyCovers(view, command);
  if (refused) return refused;
  const movement = {
    movement: "transfer",
    within: true,
    limit: "payable",
  } as const;
  const debit = moveCredit({ ...command, amount: money(-amount) }, view, movement);
  if (isRefusal(debit)) return debit;
  const names = transferTaxedCredit(view, user, to, amount);
  const credit = moveCredit({ ...command, user: to }, view, { ...movement, names });
  if (isRefusal(credit)) return credit;
  notifyReceiver(view, command, recipient);
  return debit;
}

/** One giver's unread gifts add up in one message, so that many small ones cannot push other news out. */
function notifyReceiver(view: View, { user, amount }: Command<"transfer">, receiver: User): void {
  const giver = view.get(keys.user(user));
  if (!giver || !isEveryBoxUpdated(view)) return;
  const id = `gift ${user}`;
  const unread = view.get(keys.messages(receiver.id))?.find((message) => message.id === id)?.amount ?? 0;
  const message = { id, amount: money(unread + amount), facts: { givenBy: giver.name || giver.login } };
  notifyUserAlways(view, { ...receiver, mailed: [], notices: { refunded: "confirm" } }, "refunded", message);
}

function setTransfers(command: Command<"set-transfers">, view: View): Done {
  const before = view.get(keys.transfers);
  if ((before?.open ?? false) !== command.open) {
    view.put(keys.transfers, { ...before, open: command.open });
    appendAuditRow(view, command, command.open ? "transfers allowed" : "transfers forbidden", "transfers");
  }
  return done;
}
