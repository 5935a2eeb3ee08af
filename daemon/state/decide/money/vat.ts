// Computes the VAT of payments, charges and refunds. A setting (the VAT rule) decides whether VAT is due when
// users pay in or when they print. Each amount is taxed exactly once, even if that setting changes between a
// payment and a later print or refund.
import { type Account, ownMoney } from "../../../domain/money/account.ts";
import { defined } from "../../../domain/defined.ts";
import { ownerOf, type RowId, rowId, type UserId, vatCorrectionCommandId } from "../../../domain/ids.ts";
import type { MoneyRow } from "../../../domain/money/ledger.ts";
import { divideRounded, type Money, money } from "../../../domain/money/money.ts";
import { isBudgetAccount } from "../../../domain/limits/purse.ts";
import {
  addCreditPart,
  type CreditPart,
  removeCreditPart,
  sliceCreditParts,
  vatOfPayOut,
} from "../../../domain/money/taxed-credit.ts";
import { paymentRateAt, toRowVatFields, vatBetween, vatIn, vatOfRefund } from "../../../domain/money/vat.ts";
import { totalAmount } from "../../../domain/sum.ts";
import { keys } from "../../keys.ts";
import type { View } from "../../transaction-view.ts";
import type { EarlierRows } from "../repeated-commands.ts";
import { findMoneyRow, findRow } from "./rows.ts";

type RowVat = Pick<MoneyRow, "vat" | "moreVat" | "untaxed" | "prepaid">;

/**
 * Returns the VAT of an incoming payment under the current VAT rule. Also records the rate with the user's
 * credit, so that the same money is not taxed again when it is spent.
 */
export function taxPayment(view: View, user: UserId, amount: Money): RowVat {
  const part = toPaidPart(view, amount);
  markTaxedCredit(view, user, part);
  return vatOfPaidPart(part);
}

/** Returns an incoming amount with the VAT rate that payments bear today, if they bear any. */
export const toPaidPart = (view: View, amount: Money): CreditPart => ({
  amount,
  ...defined({ permille: paymentRateAt(view.get(keys.vat), view.today) }),
});

export const vatOfPaidPart = ({ amount, permille }: CreditPart): RowVat =>
  permille ? { vat: vatIn(amount, permille) } : {};

/** Records with the user's credit at which rate a part of it was taxed when it was paid in. */
export const markTaxedCredit = (view: View, user: UserId, part: CreditPart): void =>
  changeParts(view, user, (parts) => addCreditPart(parts, part));

/**
 * Records the VAT status of a balance from another product; a negative `amount` removes it again. The row bears
 * no VAT. Where payments are taxed, this money was taxed when it was paid in, so it is not taxed when spent.
 */
export function markCarriedOver(view: View, user: UserId, amount: Money): void {
  const permille = paymentRateAt(view.get(keys.vat), view.today);
  const part = { amount: money(Math.abs(amount)), ...defined({ permille }) };
  changeParts(view, user, (parts) => (amount > 0 ? addCreditPart : removeCreditPart)(parts, part));
}

/**
 * Returns the VAT of a pay-out. A pay-out does not refer to a particular payment, so it is treated as
 * reversing the user's latest payments, each at the VAT rate that it was taxed at.
 */
export function taxPayOut(view: View, user: UserId, amount: Money): RowVat {
  const vat = vatOfPayOut(takeLatestParts(view, user, amount));
  return vat.length === 0 && paymentRateAt(view.get(keys.vat), view.today) !== undefined
    ? { untaxed: true }
    : toRowVatFields(vat);
}

/** Moves the recorded VAT rates of transferred credit to the recipient. The transfer itself is not taxed. */
export function transferTaxedCredit(view: View, from: UserId, to: UserId, amount: Money): void {
  const transferred = takeLatestParts(view, from, amount);
  changeParts(view, to, (parts) => transferred.reduceRight(addCreditPart, parts));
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
 * ledger row, or from the correcting entry if that row was corrected.
 */
export function taxReversal(
  view: View,
  { user, payment, before, after }: Reversal,
  past: EarlierRows,
): RowVat {
  const paid = findMoneyRow(view, payment, past);
  const correction = findRow(view, rowId(vatCorrectionCommandId(payment), 0), past);
  const permille = (correction?.kind === "audit" ? correction : paid)?.vat?.permille;
  // A payment without VAT was either not taxed yet, or taxed at 0 %.
  const isExempt = paymentRateAt(view.get(keys.vat), paid?.at ?? view.at) === 0;
  const part = {
    amount: money(Math.abs(after - before)),
    ...defined({ permille: permille ?? (isExempt ? 0 : undefined) }),
  };
  changeParts(view, user, (parts) =>
    after > before ? removeCreditPart(parts, part) : addCreditPart(parts, part),
  );
  return permille ? { vat: vatBetween(money(after), money(before), permille) } : {};
}

interface Charge {
  /** The account before the charge, and after it. */
  readonly before: Account;
  readonly after: Account;
  /** VAT rate of the price profile. */
  readonly permille: number;
}

/**
 * Returns the VAT of a charge. The part paid with money that the user paid in is taxed now, unless it was
 * already taxed when it was paid in. The part paid with granted credit, or left as debt, is taxed by the
 * current VAT rule. What a budget pays is no sale, and bears no VAT.
 */
export function taxCharge(view: View, { before, after, permille }: Charge): RowVat {
  if (isBudgetAccount(before.id)) return {};
  const rule = view.get(keys.vat);
  const own = sliceCreditParts(
    creditPartsOf(view, ownerOf(before.id)),
    ownMoney(after),
    ownMoney(before),
    paymentRateAt(rule, 0),
  );
  const sum = (parts: readonly CreditPart[]): number => totalAmount(parts);
  const other = paymentRateAt(rule, view.today) === undefined ? before.balance - after.balance - sum(own) : 0;
  const taxable = sum(own.filter((part) => part.permille === undefined)) + other;
  const prepaid = tracksCreditParts(view) ? own.filter((part) => part.permille !== undefined) : [];
  return {
    ...(taxable > 0 && permille > 0 ? { vat: vatIn(money(taxable), permille) } : {}),
    ...(prepaid.length > 0 ? { prepaid } : {}),
  };
}

/**
 * Returns the VAT to reverse when `amount` is refunded from a charge of `paid`. The refunded credit gets back
 * the tax status that it had before the charge.
 */
export function taxRefund(
  view: View,
  { user, vat, prepaid = [], grants = [] }: MoneyRow,
  paid: Money,
  amount: Money,
): RowVat {
  if (amount <= 0) return {};
  const share = (part: number): Money => divideRounded(BigInt(part) * BigInt(amount), BigInt(paid));
  const untaxed = [...prepaid, ...grants].reduce<number>((rest, part) => rest - part.amount, paid);
  const returned = [
    ...(vat || prepaid.length > 0 ? [{ amount: money(Math.max(0, untaxed)) }] : []),
    ...prepaid,
  ];
  changeParts(view, user, (parts) =>
    returned.map((part) => ({ ...part, amount: share(part.amount) })).reduceRight(addCreditPart, parts),
  );
  return vat ? { vat: vatOfRefund(vat, paid, amount) } : {};
}

function takeLatestParts(view: View, user: UserId, amount: Money): readonly CreditPart[] {
  const taken = sliceCreditParts(creditPartsOf(view, user), 0, amount, paymentRateAt(view.get(keys.vat), 0));
  changeParts(view, user, (parts) => taken.reduce(removeCreditPart, parts));
  return taken;
}

/**
 * Whether the state records, for each user's credit, the VAT rates at which it was paid in. That starts only
 * when the VAT rule first changes, because until then all credit is taxed alike.
 */
const tracksCreditParts = (view: View): boolean => view.get(keys.vat)?.earlier !== undefined;

const creditPartsOf = (view: View, user: UserId): readonly CreditPart[] =>
  tracksCreditParts(view) ? (view.get(keys.taxedCredit(user))?.parts ?? []) : [];

function changeParts(
  view: View,
  user: UserId,
  change: (parts: readonly CreditPart[]) => readonly CreditPart[],
): void {
  if (!tracksCreditParts(view) || !view.get(keys.user(user))) return;
  const before = view.get(keys.taxedCredit(user));
  view.put(keys.taxedCredit(user), { ...before, parts: change(before?.parts ?? []) });
}
