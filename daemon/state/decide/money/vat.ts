// Computes the VAT of payments, charges and refunds. A setting (the VAT rule) decides whether VAT is due when
// users pay in or when they print. Each amount is taxed exactly once, even if that setting changes between a
// payment and a print, whichever comes first. All but `taxCharge` are called before the money is posted.

import { defined } from "#domain/defined.ts";
import { ownerOf, type RowId, rowId, type UserId, vatCorrectionCommandId } from "#domain/ids.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import { type Account, debtOf, ownMoney } from "#domain/money/account.ts";
import { readFunding } from "#domain/money/charge-funding.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { type CreditPart, scaleParts, sliceCreditParts, vatOfPayOut } from "#domain/money/taxed-credit.ts";
import {
  grossOf,
  listVat,
  mergeVat,
  paymentRateAt,
  reversedVatIn,
  toRowVatFields,
  type Vat,
  vatBetween,
  vatIn,
} from "#domain/money/vat.ts";
import { totalAmount } from "#domain/sum.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findMoneyRow, findRow } from "./rows.ts";
import {
  addDebt,
  addOwnMoney,
  removeOwnMoney,
  sliceCredit,
  takeLatestCredit,
  tracksCreditParts,
} from "./taxed-credit.ts";

type RowVat = Pick<MoneyRow, "vat" | "moreVat" | "vatOffset" | "untaxed" | "prepaid" | "debt">;

/** Adds to a row's own VAT what is due because its money met a debt, or credit, of the other rule. */
const withOffset = (own: readonly Vat[], offset: readonly Vat[]): RowVat =>
  offset.length === 0
    ? toRowVatFields(own)
    : { ...toRowVatFields(mergeVat([...own, ...offset])), vatOffset: true };

/**
 * Returns the VAT of an incoming payment under the current VAT rule. Also records the rate with the user's
 * credit, so that the same money is not taxed again when it is spent.
 */
export function taxPayment(view: View, user: UserId, amount: Money): RowVat {
  const part = toPaidPart(view, amount);
  return withOffset(listVat(vatOfPaidPart(part)), addOwnMoney(view, user, [part]));
}

/** Returns an amount with the VAT rate that payments bear at a time, if they bear any. */
export const toPaidPart = (view: View, amount: Money, at = view.today): CreditPart => ({
  amount,
  ...defined({ permille: paymentRateAt(view.get(keys.vat), at) }),
});

export const vatOfPaidPart = ({ amount, permille }: CreditPart): RowVat =>
  permille ? { vat: vatIn(amount, permille) } : {};

/** Returns the VAT of a row that credits money which was paid in earlier: none, unless it pays a debt. */
export const markTaxedCredit = (view: View, user: UserId, ...parts: readonly CreditPart[]): RowVat =>
  withOffset([], addOwnMoney(view, user, parts));

/** The opposite of `markTaxedCredit`, for a row that takes own money and is no sale. */
export const markTaxedDebit = (view: View, user: UserId, ...parts: readonly CreditPart[]): RowVat =>
  withOffset([], removeOwnMoney(view, user, parts));

/**
 * Records the VAT status of a balance from another product; a negative `amount` removes it again. Where payments
 * are taxed, this money was taxed when it was paid in, so it is not taxed when spent.
 */
export const markCarriedOver = (view: View, user: UserId, amount: Money): RowVat =>
  (amount > 0 ? markTaxedCredit : markTaxedDebit)(view, user, toPaidPart(view, money(Math.abs(amount))));

/** Records by which rule the debt is taxed that a debit has just added, and returns that debt. */
export function markNewDebt(view: View, before: Account, after: Account, at = view.today): CreditPart {
  const debt = toPaidPart(view, money(debtOf(after) - debtOf(before)), at);
  addDebt(view, ownerOf(before.id), debt);
  return debt;
}

/**
 * Returns the VAT of a pay-out. A pay-out does not refer to a particular payment, so it is treated as
 * reversing the user's latest payments, each at the VAT rate that it was taxed at.
 */
export function taxPayOut(view: View, user: UserId, amount: Money): RowVat {
  const vat = vatOfPayOut(takeLatestCredit(view, user, amount));
  return vat.length === 0 && paymentRateAt(view.get(keys.vat), view.today) !== undefined
    ? { untaxed: true }
    : toRowVatFields(vat);
}

/** Moves the recorded VAT rates of transferred credit to the recipient, and returns the VAT of their row. */
export const transferTaxedCredit = (view: View, from: UserId, to: UserId, amount: Money): RowVat =>
  markTaxedCredit(view, to, ...takeLatestCredit(view, from, amount));

/** Returns the VAT that a correcting entry has added to a row. */
export function findCorrectedVat(view: View, row: RowId): readonly Vat[] {
  const correction = findRow(view, rowId(vatCorrectionCommandId(row), 0));
  return correction?.kind === "audit" ? listVat(correction) : [];
}

interface Reversal {
  readonly user: UserId;
  /** Ledger row of the payment. */
  readonly payment: RowId;
  /**
   * How much of the payment was reversed in total before this ledger row, and how much after it. The total
   * goes down when a reversal is undone.
   */
  readonly before: number;
  readonly after: number;
}

/**
 * Returns the VAT for reversing a payment, or for undoing such a reversal. The rate comes from the payment's
 * ledger row, or from the correcting entry if that row was corrected. A pay-out counts as a payment that was
 * reversed whole.
 */
export function taxReversal(view: View, { user, payment, before, after }: Reversal): RowVat {
  const paid = findMoneyRow(view, payment);
  const corrected = findCorrectedVat(view, payment);
  const sign = paid?.means === "pay-out" ? -1 : 1;
  const taxed = mergeVat([...listVat(paid ?? {}), ...corrected])
    .map((vat) => ({ amount: money(sign * grossOf([vat])), permille: vat.permille }))
    .filter(({ amount }) => amount > 0);
  // A payment without VAT was either not taxed yet, or taxed at 0 %.
  const isExempt = paymentRateAt(view.get(keys.vat), paid?.at ?? view.at) === 0;
  const parts = sliceCreditParts(
    taxed,
    Math.min(before, after),
    Math.max(before, after),
    isExempt ? 0 : undefined,
  );
  const vat = taxed.flatMap(({ amount, permille }, i) => {
    const within = (total: number): Money =>
      money(Math.max(0, Math.min(amount, total - totalAmount(taxed.slice(0, i)))));
    return within(after) === within(before) ? [] : vatBetween(within(after), within(before), permille);
  });
  return withOffset(vat, (after > before ? removeOwnMoney : addOwnMoney)(view, user, parts));
}

interface Charge {
  /** The account before the charge, and after it. */
  readonly before: Account;
  readonly after: Account;
  /** VAT rate of the price profile. */
  readonly permille: number;
  /** When the pages were made, by the clock of the box, ms since 1970. */
  readonly madeAt: number;
}

/**
 * Returns the VAT of a charge. The part paid with money that the user paid in is taxed now, unless it was
 * already taxed when it was paid in. The part paid with granted credit, or left as debt, is taxed by the
 * VAT rule of its time. What a budget pays is no sale, and bears no VAT.
 */
export function taxCharge(view: View, { before, after, permille, madeAt }: Charge): RowVat {
  if (isBudgetAccount(before.id)) return {};
  const at = madeAt + view.today - view.at;
  const own = sliceCredit(view, ownerOf(before.id), ownMoney(after), ownMoney(before));
  const debt = markNewDebt(view, before, after, at);
  const other = toPaidPart(view, money(before.balance - after.balance - totalAmount(own)), at);
  const taxable = sumUntaxed([...own, other]);
  const prepaid = tracksCreditParts(view) ? own.filter((part) => part.permille !== undefined) : [];
  return {
    ...(taxable > 0 && permille > 0 ? { vat: vatIn(money(taxable), permille) } : {}),
    ...(prepaid.length > 0 ? { prepaid } : {}),
    ...(debt.amount > 0 && tracksCreditParts(view) ? { debt } : {}),
  };
}

const sumUntaxed = (parts: readonly CreditPart[]): number =>
  totalAmount(parts.filter(({ permille }) => permille === undefined));

/**
 * Returns the VAT to reverse when `amount` is refunded from a charge: that of the money which goes back, own money
 * first. It gets back the tax status that it had before the charge.
 */
export function taxRefund(view: View, charge: MoneyRow, amount: Money): RowVat {
  if (amount <= 0) return {};
  const { user, vat, at } = charge;
  const rule = view.get(keys.vat);
  const { own, taxedWithPayments, debt, areGrantsTaxed } = readFunding(charge, paymentRateAt(rule, at));
  const rest = money(Math.max(0, own - totalAmount(taxedWithPayments)));
  // Until the rule first changes, a charge does not name the credit that was taxed when it was paid in.
  const followsFirstRule = !vat && at < (rule?.earlier?.[0]?.until ?? 0);
  const spent = [followsFirstRule ? toPaidPart(view, rest, at) : { amount: rest }, ...taxedWithPayments];
  const returned = scaleParts(spent, money(Math.min(own, amount)));
  const taxed = money(sumUntaxed(returned) + (areGrantsTaxed ? amount - totalAmount(returned) : 0));
  const offset = addOwnMoney(view, user, returned, debt.amount > 0 && !charge.debt ? debt : undefined);
  return withOffset(vat && taxed > 0 ? [reversedVatIn(taxed, vat.permille)] : [], offset);
}
