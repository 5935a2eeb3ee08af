// Decides payments, corrections and grants made by an administrator or at a till.

import { defined } from "#domain/defined.ts";
import { type TillName, type UserId, undoIdOf, userAccount } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { noteCorrection, type Pocket, splitCorrection } from "#domain/money/correction.ts";
import { haveSameExpiry, isGrantExpired, listRemainingGrants, sumOfGrants } from "#domain/money/grant.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { PayForm } from "#domain/money/till.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { findHeir } from "../users.ts";
import { type DebitLimit, type MovementRequest, moveCredit, moveCreditWithRow } from "./movement.ts";
import { findOpenTill, recordReceipt, rememberReceipt } from "./tills.ts";
import { markCarriedOver, markNewDebt, taxPayment } from "./vat.ts";

export interface CreditCommands {
  /**
   * Adds credit to a user's account. `till` is the till where the money was paid; the answer then has a
   * receipt number. `after` is the last receipt number that the till's box issued or reserved. `alone` in the
   * answer means that the box was cut off, so `balance` is only the balance known to that box.
   *
   * `onlyHere` promises that this command's id is sent to no other box. Only the box that takes the payment
   * reads it: it is neither stored nor passed on. `deferred` in the answer means that the money cannot be spent
   * until the box is connected again.
   */
  "top-up": {
    input: {
      user: UserId;
      amount: Money;
      reason: string;
      till?: PayingTill;
      after?: number;
      onlyHere?: boolean;
    };
    answer: { balance: Money; alone?: true; deferred?: true; receipt?: string };
  };
  /**
   * Corrects a user's balance. With `own`, only the money that the user paid in changes, and granted money is
   * left alone. That is used, for example, for a purchase at a machine. An observer names its machine's till in
   * `soldAt`. With `toBalance`, `amount` is 0, and the correction is whatever leads to that balance. `pocket` is the
   * money that an operator wants a negative amount to take.
   */
  adjust: {
    input: {
      user: UserId;
      amount: Money;
      reason: string;
      own?: true;
      soldAt?: TillName;
      toBalance?: Money;
      pocket?: Pocket;
    };
    answer: { balance: Money };
  };
  /**
   * Books a balance from another product as the user's own money, outside the takings. A negative `amount` is a
   * debt, or undoes an earlier balance.
   */
  "carry-over": { input: { user: UserId; amount: Money; reason: string }; answer: { balance: Money } };
  /** Gives free credit that expires on the day `next` and is never paid out. */
  "grant-credit": {
    input: { user: UserId; amount: Money; next: string; zone: string; reason: string };
    answer: { balance: Money };
  };
  /** Takes back a grant of which nothing was spent. */
  "take-back-grant": {
    input: { user: UserId; amount: Money; next: string; zone: string; reason: string };
    answer: { balance: Money };
  };
}

/** The till at which a payment is made, and the form of payment. */
export interface PayingTill {
  readonly name: TillName;
  readonly form: PayForm;
}

export const creditCommands: CommandTable<CreditCommands> = {
  "top-up": {
    decide: topUp,
    // At a till, the limit that an administrator set for it applies.
    observer: ({ till }) => (till === undefined ? "administrator" : "nothing"),
    permission: "money.add",
    offline: "journal-amounts",
    repeat: (command, row) => isSameMovement(command, row, "top-up", command.amount),
  },
  adjust: {
    decide: adjust,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) =>
      command.toBalance === undefined
        ? isSameMovement(command, row, "adjustment", command.amount)
        : isSameMovement(command, row, "adjustment") && row.legs[0]?.balance === command.toBalance,
  },
  "carry-over": {
    decide: carryOver,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", command.amount),
  },
  "grant-credit": {
    decide: grantCredit,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", command.amount),
  },
  "take-back-grant": {
    decide: takeBackGrant,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
};

type Command<N extends keyof CreditCommands> = CommandOf<CreditCommands, N>;

function topUp(command: Command<"top-up">, view: View): CreditCommands["top-up"]["answer"] | Refusal {
  const { amount, by, till: payingTill } = command;
  if (amount <= 0) return badInput("amount", "positive");
  if (payingTill === undefined)
    return moveCredit(command, view, {
      movement: "top-up",
      names: taxPayment(view, command.user, amount),
    });
  const openedTill = findOpenTill(view, payingTill.name, by);
  if (isRefusal(openedTill)) return openedTill;
  const forms = { [payingTill.form]: amount };
  // Coins that a hopper did not give are credited again, under the pay-out's id with this ending.
  const isRest = by.kind === "box" && command.id?.endsWith(".rest");
  const rest = isRest ? ({ undispensed: true } as const) : {};
  const till = recordReceipt(view, command, openedTill.till, { act: "paid", forms, ...rest });
  if (isRefusal(till)) return till;
  const rowFields = { till, ...taxPayment(view, command.user, amount) };
  const moved = moveCreditWithRow(command, view, {
    movement: "till-payment",
    till: payingTill.name,
    names: rowFields,
    takingsLimit: openedTill.till.mostADay,
  });
  return isRefusal(moved)
    ? moved
    : rememberReceipt(view, command, { ...moved, ...rowFields, form: payingTill.form });
}

function carryOver(command: Command<"carry-over">, view: View): { balance: Money } | Refusal {
  if (command.amount === 0) return badInput("amount", "not-zero");
  const names = markCarriedOver(view, command.user, command.amount);
  // A debt was run up in the other product, so no limit of this one applies. An undo takes only what is there.
  const isDebt = !command.id?.endsWith(undoIdOf("")) && !view.get(keys.user(command.user))?.closed;
  return moveCredit(command, view, { movement: "carry-over", names, ...(isDebt && { limit: "none" }) });
}

function adjust(command: Command<"adjust">, view: View): { balance: Money } | Refusal {
  const { user, toBalance } = command;
  if (toBalance === undefined) return bookCorrection(command, view);
  const amount = money(toBalance - (computeCurrentCredit(view, user, view.today)?.account.balance ?? 0));
  return amount === 0 ? { balance: toBalance } : bookCorrection({ ...command, amount }, view);
}

function bookCorrection(command: Command<"adjust">, view: View): { balance: Money } | Refusal {
  const { user, amount, own, pocket } = command;
  if (amount === 0) return badInput("amount", "not-zero");
  if (pocket && amount > 0) return badInput("pocket", "takes-only");
  const account = computeCurrentCredit(view, user, view.today)?.account;
  const grants = account && !own ? splitCorrection(account, amount, view.today, pocket) : [];
  if (pocket === "free" && sumOfGrants(grants) < -amount)
    return badInput("amount", "most-money", { total: sumOfGrants(grants) });
  // A failed sale is refunded even if the buyer's visit has ended since.
  const isFailedSale = own && amount > 0 && command.by.kind === "box";
  const names = grants.length > 0 ? { grants } : {};
  return postCorrection(command, view, { names, limit: isFailedSale ? "none" : "overdraft" });
}

export interface CorrectionTerms {
  readonly names: Pick<MoneyRow, "grants" | "corrects">;
  readonly limit: DebitLimit;
  /** When the correction was booked that this one undoes. The debt that it made may have been written off since. */
  readonly chargedAt?: number;
}

/** Books a correction whose part of free credit is decided, and keeps count of what corrections have taken. */
export function postCorrection(
  command: MovementRequest & { readonly own?: true },
  view: View,
  terms: CorrectionTerms,
): { balance: Money } | Refusal {
  const { user, amount, own } = command;
  const account = computeCurrentCredit(view, user, view.today)?.account;
  const moved = moveCredit(command, view, { movement: "correction", ...terms });
  if (isRefusal(moved) || !account) return moved;
  const { corrected: _before, ...after } = view.get(keys.account(userAccount(user))) as Account;
  markNewDebt(view, account, after);
  if (own) return moved;
  const corrected = noteCorrection(account, amount, terms.names.grants ?? [], view.today);
  view.put(keys.account(after.id), { ...after, ...defined({ corrected }) });
  return moved;
}

function grantCredit(command: Command<"grant-credit">, view: View): { balance: Money } | Refusal {
  const { amount, next, zone } = command;
  if (amount <= 0) return badInput("amount", "positive");
  if (isGrantExpired({ next, zone }, view.today)) return badInput("until", "past");
  return moveCredit(command, view, {
    movement: "grant",
    names: { grants: [{ amount, next, zone }] },
  });
}

function takeBackGrant(command: Command<"take-back-grant">, view: View): { balance: Money } | Refusal {
  const { amount, next, zone } = command;
  // The grant of a joined account has passed on.
  const user = findHeir(view, view.get(keys.user(command.user)))?.id ?? command.user;
  const account = computeCurrentCredit(view, user, view.today)?.account;
  const found = account && listRemainingGrants(account).find((grant) => haveSameExpiry(grant, command));
  if (!account || !found || found.amount < amount || account.reserved > 0)
    return refuse("account-limit-reached", { missing: money(amount - (found?.amount ?? 0)) });
  const rowFields = { grants: [{ amount, next, zone }] };
  return moveCredit({ ...command, user, amount: money(-amount) }, view, {
    movement: "grant",
    names: rowFields,
  });
}
