// Payments in and corrections, as people make them: by an administrator, or at a till.
import type { Account } from "../../domain/account.ts";
import { splitCorrection } from "../../domain/correction.ts";
import { defined } from "../../domain/defined.ts";
import { endTogether, hasEnded, leftOfGrants } from "../../domain/grant.ts";
import { adjustments, cash, grants, userAccount } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { tillAccount } from "../../domain/till.ts";
import type { Command, Outcome } from "../commands.ts";
import { creditNow } from "../credit.ts";
import { keys } from "../keys.ts";
import { debtsFrom, levelOf } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { move, moveWithRow } from "./movement.ts";
import { keepReceipt, openTillOf, recordReceipt } from "./tills.ts";
import { taxPayment } from "./vat.ts";

/** Credits a payment to a user. At a till it is also a line of that till, with a receipt. */
export function topUp(command: Command<"top-up">, view: View, stamp: Stamp): Outcome<"top-up"> {
  const { amount, by, till: asked } = command;
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (asked === undefined)
    return move(command, view, stamp, {
      kind: "top-up",
      against: cash,
      names: taxPayment(view, command.user, amount),
    });
  const here = openTillOf(view, asked.name, by, stamp);
  if (isRefusal(here)) return here;
  const forms = { [asked.form]: amount };
  const till = recordReceipt(view, command, here.till, { act: "paid", forms });
  if (isRefusal(till)) return till;
  const names = { till, ...taxPayment(view, command.user, amount) };
  const moved = moveWithRow(command, view, stamp, {
    kind: "top-up",
    against: tillAccount(asked.name),
    names,
    most: here.till.mostADay,
  });
  return isRefusal(moved) ? moved : keepReceipt(view, command, { ...moved, ...names, form: asked.form });
}

/** Corrects a user's balance, up or down, against the account of adjustments. */
export function adjust(command: Command<"adjust">, view: View, stamp: Stamp): { balance: Money } | Refusal {
  const { user, amount, own } = command;
  if (amount === 0) return refuse("bad-input", { field: "amount", detail: "not-zero" });
  const account = own ? undefined : creditNow(view, user, view.today)?.account;
  const split = account && splitCorrection(account, amount, view.today);
  const names = split && split.grants.length > 0 ? { grants: split.grants } : {};
  // The price of a failed sale goes back also where the buyer's visit has ended since.
  const limit = own && amount > 0 && command.by.kind === "box" ? { limit: "none" as const } : {};
  const moved = move(command, view, stamp, { kind: "adjustment", against: adjustments, names, ...limit });
  if (isRefusal(moved) || !split || levelOf(view.get(keys.meta)) < debtsFrom) return moved;
  const { corrected: _before, ...after } = view.get(keys.account(userAccount(user))) as Account;
  view.put(keys.account(after.id), { ...after, ...defined({ corrected: split.corrected }) });
  return moved;
}

/** Gives a user granted money, whose end must not have passed. */
export function grantCredit(
  command: Command<"grant-credit">,
  view: View,
  stamp: Stamp,
): { balance: Money } | Refusal {
  const { amount, next, zone } = command;
  if (amount <= 0) return refuse("bad-input", { field: "amount", detail: "positive" });
  if (hasEnded({ next, zone }, view.today)) return refuse("bad-input", { field: "until", detail: "past" });
  return move(command, view, stamp, {
    kind: "adjustment",
    against: grants,
    names: { grants: [{ amount, next, zone }] },
  });
}

/** Refused once a part of it was spent, or is set aside. */
export function takeBackGrant(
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
    kind: "adjustment",
    against: grants,
    names,
  });
}
