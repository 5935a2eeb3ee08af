// Decides payments, corrections and grants made by an administrator or at a till.

import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  type RowId,
  rowId,
  type TillName,
  takeBackCommandId,
  type UserId,
  undoIdOf,
  userAccount,
} from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { splitCorrection } from "#domain/money/correction.ts";
import { haveSameExpiry, isGrantExpired, listRemainingGrants } from "#domain/money/grant.ts";
import { movementOfRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { isSettlement } from "#domain/money/settlement.ts";
import type { PayForm } from "#domain/money/till.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { computeCurrentCredit } from "#state/money/current-credit.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { findHeir } from "../users.ts";
import { type MovementRequest, moveCredit, moveCreditWithRow } from "./movement.ts";
import { findMoneyRow, hasRow } from "./rows.ts";
import { findOpenTill, recordReceipt, rememberReceipt } from "./tills.ts";
import { markCarriedOver, markNewDebt, taxPayment, taxReversal } from "./vat.ts";
import { takeBackWriteOff } from "./write-offs.ts";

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
   * `soldAt`. With `toBalance`, `amount` is 0, and the correction is whatever leads to that balance.
   */
  adjust: {
    input: { user: UserId; amount: Money; reason: string; own?: true; soldAt?: TillName; toBalance?: Money };
    answer: { balance: Money };
  };
  /**
   * Reverses the payment that the command `payment` booked without a till, and its VAT. The command's id is
   * derived from the payment, so that happens only once. A named list reverses only a `part`, which follows the
   * amount reversed `before`, and has ids of its own. With `row` instead of `payment`, it reverses the row that
   * settled an account: see `isSettlement`.
   */
  "take-back-top-up": {
    input: {
      user: UserId;
      payment?: CommandId;
      row?: RowId;
      reason: string;
      part?: { before: number; amount: Money };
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
  "take-back-top-up": {
    decide: takeBackTopUp,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, command.row ? row.kind : "top-up"),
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

/** Reverses a payment that went through no till. Refused if the user's own money no longer covers it. */
function takeBackTopUp(command: Command<"take-back-top-up">, view: View): { balance: Money } | Refusal {
  const { user, id, part } = command;
  if (command.payment === undefined) return takeBackSettlement(command, view);
  if (!part && id !== undoIdOf(command.payment)) return badInput("id", "key");
  const payment = view.past(command.payment)[0]?.id ?? rowId(command.payment, 0);
  const paid = findMoneyRow(view, payment);
  const amount = paid?.legs[0]?.amount ?? 0;
  if (paid?.user !== user || movementOfRow(paid) !== "top-up" || paid.suspense || amount <= 0)
    return notFound("receipt", payment);
  if (hasRow(view, takeBackCommandId(payment))) return refuse("cannot-undo");
  const { before, amount: reversed } = part ?? { before: 0, amount };
  if (before < 0 || reversed <= 0 || before + reversed > amount) return badInput("amount", "positive");
  const vat = taxReversal(view, { user, payment, before, after: before + reversed });
  return moveCredit({ ...command, amount: money(-reversed) }, view, {
    movement: "top-up",
    names: { ...vat, corrects: payment },
    ...(part && { limit: "payable" }),
  });
}

/** Books the opposite of a row that settled an account, with its VAT, even if the account is closed. */
function takeBackSettlement(command: Command<"take-back-top-up">, view: View): { balance: Money } | Refusal {
  const { row: corrects, user: owner } = command;
  if (corrects === undefined || command.id !== takeBackCommandId(corrects)) return badInput("id", "key");
  const row = findMoneyRow(view, corrects);
  const leg = row?.legs[0];
  if (!row || !leg || row.user !== owner) return notFound("receipt", corrects);
  const user = view.get(keys.user(owner));
  const account = view.get(keys.account(userAccount(owner)));
  if (!user || !account || user.erasedAt !== undefined) return refuse("cannot-undo", { erased: 1 });
  if (!isSettlement(row, { isLast: leg.n === account.n, isClosed: user.closed }))
    return refuse("cannot-undo");
  const reversal = { ...command, amount: money(-leg.amount) };
  const movement = movementOfRow(row);
  if (movement === "correction") return bookCorrection(reversal, view, corrects);
  if (movement === "write-off") {
    // A refund may have undone some of it already.
    const amount = money(Math.min(leg.amount, account.writtenOff?.amount ?? 0));
    if (amount <= 0) return refuse("cannot-undo", { moved: user.name });
    const names = { ...takeBackWriteOff(view, owner, amount, row.at), corrects };
    return moveCredit({ ...command, amount: money(-amount) }, view, { movement, names, limit: "none" });
  }
  // The undo may bring back an earlier debt, but must not take money that is reserved or lent to another box.
  const isInUse = account.reserved > 0 || account.allowances > 0 || Boolean(account.slices?.length);
  const [before, after] = movement === "pay-out" ? [-leg.amount, 0] : [0, leg.amount];
  return moveCredit(reversal, view, {
    movement: movement === "pay-out" ? movement : "top-up",
    names: { ...taxReversal(view, { user: owner, payment: corrects, before, after }), corrects },
    limit: movement === "top-up" && isInUse && !user.closed ? "overdraft" : "none",
  });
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

/** `corrects` is the row of a correction that this one takes back. */
function bookCorrection(
  command: MovementRequest & { readonly own?: true },
  view: View,
  corrects?: RowId,
): { balance: Money } | Refusal {
  const { user, amount, own } = command;
  if (amount === 0) return badInput("amount", "not-zero");
  const account = computeCurrentCredit(view, user, view.today)?.account;
  const split = account && !own ? splitCorrection(account, amount, view.today) : undefined;
  const rowFields = split && split.grants.length > 0 ? { grants: split.grants } : {};
  // A failed sale is refunded even if the buyer's visit has ended since.
  const isFailedSale = own && amount > 0 && command.by.kind === "box";
  const limit = isFailedSale || corrects ? { limit: "none" as const } : {};
  const names = { ...rowFields, ...defined({ corrects }) };
  const moved = moveCredit(command, view, { movement: "correction", names, ...limit });
  if (isRefusal(moved) || !account) return moved;
  const { corrected: _before, ...after } = view.get(keys.account(userAccount(user))) as Account;
  markNewDebt(view, account, after);
  if (split) view.put(keys.account(after.id), { ...after, ...defined({ corrected: split.corrected }) });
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
