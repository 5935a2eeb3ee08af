// Payments in and corrections, as people make them: by an administrator, or at a till.
import type { Account } from "../../domain/account.ts";
import { splitCorrection } from "../../domain/correction.ts";
import { defined } from "../../domain/defined.ts";
import { endTogether, hasEnded, leftOfGrants } from "../../domain/grant.ts";
import { type TillName, userAccount, type UserId } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { PayForm } from "../../domain/till.ts";
import { creditNow } from "../credit.ts";
import { keys } from "../keys.ts";
import { debtsFrom, levelOf } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { move, moveWithRow } from "./movement.ts";
import { isSameMovement } from "./repeat.ts";
import { keepReceipt, openTillOf, recordReceipt } from "./tills.ts";
import { taxPayment } from "./vat.ts";

export interface CreditCommands {
  /**
   * `alone`: by a box that is cut off, which tells the balance as far as it knows. `till`: paid at a till, whose receipt is answered. `after`: number of the last receipt that its box gave or reserved.
   */
  "top-up": {
    input: { user: UserId; amount: Money; reason: string; till?: PayingTill; after?: number };
    answer: { balance: Money; alone?: true; receipt?: string };
  };
  /** `own`: granted money is neither taken nor restored, as for a purchase at a machine or an imported balance. */
  adjust: { input: { user: UserId; amount: Money; reason: string; own?: true }; answer: { balance: Money } };
  /** Gives money that ends on the day `next`, and is never paid out. */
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

/** Till at which a payment is made, and its form. */
export interface PayingTill {
  readonly name: TillName;
  readonly form: PayForm;
}

export const creditCommands: CommandTable<CreditCommands> = {
  "top-up": {
    decide: topUp,
    level: 1,
    // At a till the limit holds that an administrator set for it.
    observer: ({ till }) => (till === undefined ? "administrator" : "nothing"),
    permission: "money.add",
    offline: "journal-amounts",
    repeat: (command, row) => isSameMovement(command, row, "top-up", command.amount),
  },
  adjust: {
    decide: adjust,
    level: 1,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", command.amount),
  },
  "grant-credit": {
    decide: grantCredit,
    level: 2,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", command.amount),
  },
  "take-back-grant": {
    decide: takeBackGrant,
    level: 2,
    observer: "administrator",
    permission: "money.correct",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment", -command.amount),
  },
};

type Command<N extends keyof CreditCommands> = CommandOf<CreditCommands, N>;

/** Credits a payment to a user. At a till it is also a line of that till, with a receipt. */
function topUp(
  command: Command<"top-up">,
  view: View,
  stamp: Stamp,
): CreditCommands["top-up"]["answer"] | Refusal {
  const { amount, by, till: asked } = command;
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (asked === undefined)
    return move(command, view, stamp, {
      movement: "top-up",
      names: taxPayment(view, command.user, amount),
    });
  const here = openTillOf(view, asked.name, by, stamp);
  if (isRefusal(here)) return here;
  const forms = { [asked.form]: amount };
  const till = recordReceipt(view, command, here.till, { act: "paid", forms });
  if (isRefusal(till)) return till;
  const names = { till, ...taxPayment(view, command.user, amount) };
  const moved = moveWithRow(command, view, stamp, {
    movement: "till-payment",
    till: asked.name,
    names,
    most: here.till.mostADay,
  });
  return isRefusal(moved) ? moved : keepReceipt(view, command, { ...moved, ...names, form: asked.form });
}

/** Corrects a user's balance, up or down, against the account of adjustments. */
function adjust(command: Command<"adjust">, view: View, stamp: Stamp): { balance: Money } | Refusal {
  const { user, amount, own } = command;
  if (amount === 0) return refuse("bad-input", { field: "amount", detail: "not-zero" });
  const account = own ? undefined : creditNow(view, user, view.today)?.account;
  const split = account && splitCorrection(account, amount, view.today);
  const names = split && split.grants.length > 0 ? { grants: split.grants } : {};
  // The price of a failed sale goes back also where the buyer's visit has ended since.
  const limit = own && amount > 0 && command.by.kind === "box" ? { limit: "none" as const } : {};
  const moved = move(command, view, stamp, { movement: "correction", names, ...limit });
  if (isRefusal(moved) || !split || levelOf(view.get(keys.meta)) < debtsFrom) return moved;
  const { corrected: _before, ...after } = view.get(keys.account(userAccount(user))) as Account;
  view.put(keys.account(after.id), { ...after, ...defined({ corrected: split.corrected }) });
  return moved;
}

/** Gives a user granted money, whose end must not have passed. */
function grantCredit(
  command: Command<"grant-credit">,
  view: View,
  stamp: Stamp,
): { balance: Money } | Refusal {
  const { amount, next, zone } = command;
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (hasEnded({ next, zone }, view.today)) return refuse("bad-input", { field: "until", detail: "past" });
  return move(command, view, stamp, {
    movement: "grant",
    names: { grants: [{ amount, next, zone }] },
  });
}

/** Refused once a part of it was spent, or is set aside. */
function takeBackGrant(
  command: Command<"take-back-grant">,
  view: View,
  stamp: Stamp,
): { balance: Money } | Refusal {
  const { amount, next, zone } = command;
  const account = creditNow(view, command.user, view.today)?.account;
  const found = account && leftOfGrants(account).find((grant) => endTogether(grant, command));
  if (!account || !found || found.amount < amount || account.reserved > 0)
    return refuse("account-limit-reached", { missing: amount - (found?.amount ?? 0) });
  const names = { grants: [{ amount, next, zone }] };
  return move({ ...command, amount: money(-amount) }, view, stamp, {
    movement: "grant",
    names,
  });
}
