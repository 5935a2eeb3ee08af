// Keeps the record of how each part of a user's own money, or of their debt, stands with VAT. Where credit and a
// debt of different VAT rules cancel, it returns the VAT that the row has to add or to take out.

import { type UserId, userAccount } from "#domain/ids.ts";
import { type Account, debtOf, ownMoney } from "#domain/money/account.ts";
import { type Money, zero } from "#domain/money/money.ts";
import {
  addCreditPart,
  type CreditPart,
  offsetParts,
  removeCreditPart,
  sliceCreditParts,
  type TaxedCredit,
} from "#domain/money/taxed-credit.ts";
import { negateVat, paymentRateAt, rateOfUnrecordedDebts, type Vat } from "#domain/money/vat.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

type Parts = readonly CreditPart[];

/** The record begins when the VAT rule first changes, because until then all money is taxed alike. */
export const tracksCreditParts = (view: View): boolean => view.get(keys.vat)?.earlier !== undefined;

/** Returns a slice of the user's own money, measured from its newest part. */
export const sliceCredit = (view: View, user: UserId, from: number, to: number): Parts =>
  sliceCreditParts(listParts(view, user, "parts"), from, to, paymentRateAt(view.get(keys.vat), 0));

/**
 * Records own money that is about to be posted to the user. It pays their debt first. `unrecorded` says how a debt
 * from before the record was taxed, if the caller knows.
 */
export function addOwnMoney(view: View, user: UserId, parts: Parts, unrecorded?: CreditPart): readonly Vat[] {
  const { met, rest, vat } = offsetParts(parts, listDebts(view, user, unrecorded));
  removeParts(view, user, "debts", met);
  addParts(view, user, "parts", rest);
  return vat;
}

/** Records own money that is about to be taken from the user. What they do not have becomes a debt. */
export function removeOwnMoney(view: View, user: UserId, parts: Parts): readonly Vat[] {
  const account = findTrackedAccount(view, user);
  if (!account) {
    removeParts(view, user, "parts", parts);
    return [];
  }
  const { met, rest, vat } = offsetParts(parts, sliceCredit(view, user, 0, ownMoney(account)));
  removeParts(view, user, "parts", met);
  for (const part of rest) addDebt(view, user, part);
  return vat.map(negateVat);
}

export function takeLatestCredit(view: View, user: UserId, amount: Money): Parts {
  const taken = sliceCredit(view, user, 0, amount);
  removeParts(view, user, "parts", taken);
  return taken;
}

/** Returns the parts of a user's debt, which is about to pass to another account. */
export function takeDebts(view: View, user: UserId): Parts {
  const taken = listDebts(view, user);
  removeParts(view, user, "debts", taken);
  return taken;
}

/** Writes nothing while all debts are taxed alike, since an unlimited account adds to its debt with every print. */
export function addDebt(view: View, user: UserId, part: CreditPart): void {
  if (part.amount <= 0 || !findTrackedAccount(view, user)) return;
  const isUsual = part.permille === rateOfUnrecordedDebts(view.get(keys.vat));
  if (!isUsual || listParts(view, user, "debts").length > 0) addParts(view, user, "debts", [part]);
}

/** Records that the oldest `amount` of the user's debt is about to be written off. */
export function markWrittenOff(view: View, user: UserId, amount: Money): void {
  if (!tracksCreditParts(view)) return;
  const oldestFirst = listDebts(view, user).toReversed();
  addParts(view, user, "writtenOff", sliceCreditParts(oldestFirst, 0, amount, undefined));
}

/** Returns the parts of a write-off that is undone. One from before the record follows its cause, if as old. */
export function takeWrittenOff(view: View, user: UserId, amount: Money, causedAt: number): Parts {
  const rule = view.get(keys.vat);
  const recordedFrom =
    rule?.earlier?.find(({ recordsDebts }) => recordsDebts)?.until ?? Number.POSITIVE_INFINITY;
  const permille = paymentRateAt(rule, Math.min(causedAt, recordedFrom - 1));
  const taken = sliceCreditParts(listParts(view, user, "writtenOff"), 0, amount, permille);
  removeParts(view, user, "writtenOff", taken);
  return taken;
}

function listDebts(view: View, user: UserId, unrecorded?: CreditPart): Parts {
  const debt = debtOf(findTrackedAccount(view, user) ?? { balance: zero });
  const permille = unrecorded ? unrecorded.permille : rateOfUnrecordedDebts(view.get(keys.vat));
  return sliceCreditParts(listParts(view, user, "debts"), 0, debt, permille);
}

/** A cut-off box knows only what was lent to it, so debts are recorded when its journal is booked. */
function findTrackedAccount(view: View, user: UserId): Account | undefined {
  const account = tracksCreditParts(view) ? view.get(keys.account(userAccount(user))) : undefined;
  return account?.lent ? undefined : account;
}

const listParts = (view: View, user: UserId, list: keyof TaxedCredit): Parts =>
  tracksCreditParts(view) ? (view.get(keys.taxedCredit(user))?.[list] ?? []) : [];

function addParts(view: View, user: UserId, list: keyof TaxedCredit, added: Parts): void {
  if (added.length > 0)
    putParts(view, user, list, added.reduceRight(addCreditPart, listParts(view, user, list)));
}

function removeParts(view: View, user: UserId, list: keyof TaxedCredit, removed: Parts): void {
  if (removed.length > 0)
    putParts(view, user, list, removed.reduce(removeCreditPart, listParts(view, user, list)));
}

function putParts(view: View, user: UserId, list: keyof TaxedCredit, parts: Parts): void {
  if (!tracksCreditParts(view) || !view.get(keys.user(user))) return;
  view.put(keys.taxedCredit(user), { parts: [], ...view.get(keys.taxedCredit(user)), [list]: parts });
}
