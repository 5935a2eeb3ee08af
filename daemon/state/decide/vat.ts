// VAT is due with each print or with each payment, and every amount bears it once: also where the rule changes between the payment and
// the print, or between a payment and its way back.
import { type Account, ownMoney } from "../../domain/account.ts";
import { defined } from "../../domain/defined.ts";
import { correctionOf, ownerOf, type RowId, rowId, type UserId } from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import { type Money, money, rounded } from "../../domain/money.ts";
import { addPart, type CreditPart, removePart, sliceParts, vatOfPayOut } from "../../domain/taxed-credit.ts";
import { paymentRateAt, rowVat, vatBetween, vatIn, vatRefunded } from "../../domain/vat.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import type { EarlierRows } from "./repeat.ts";
import { findMoneyRow, findRow } from "./rows.ts";

type RowVat = Pick<MoneyRow, "vat" | "moreVat" | "untaxed" | "prepaid">;

/** Returns the VAT of money that comes in, by the rule of its time, and notes the rate with the person's credit. */
export function taxPayment(view: View, user: UserId, amount: Money): RowVat {
  const permille = paymentRateAt(view.get(keys.vat), view.today);
  changeParts(view, user, (parts) => addPart(parts, { amount, ...defined({ permille }) }));
  return permille ? { vat: vatIn(amount, permille) } : {};
}

/** Returns the VAT of a pay-out, which names no payment: the latest payments go back, each at the rate that it bore. */
export function taxPayOut(view: View, user: UserId, amount: Money): RowVat {
  const vat = vatOfPayOut(takeLatest(view, user, amount));
  return vat.length === 0 && paymentRateAt(view.get(keys.vat), view.today) !== undefined
    ? { untaxed: true }
    : rowVat(vat);
}

/** Hands the rates of credit on to the person who gets it. A transfer itself bears no VAT. */
export function transferTaxedCredit(view: View, from: UserId, to: UserId, amount: Money): void {
  const given = takeLatest(view, from, amount);
  changeParts(view, to, (parts) => given.reduceRight(addPart, parts));
}

interface Reversal {
  readonly user: UserId;
  /** Row of the payment. */
  readonly payment: RowId;
  /** Sum that had gone back of the payment before this row, and after it. It goes down where a reversal is undone. */
  readonly before: number;
  readonly after: number;
}

/** Returns the VAT of a payment that goes back, or comes again: at the rate of its row, or of the entry that corrected that row. */
export function taxReversal(
  view: View,
  { user, payment, before, after }: Reversal,
  past: EarlierRows,
): RowVat {
  const paid = findMoneyRow(view, payment, past);
  const correction = findRow(view, rowId(correctionOf(payment), 0), past);
  const permille = (correction?.kind === "audit" ? correction : paid)?.vat?.permille;
  // A payment without VAT was either not taxed yet, or taxed at 0 %.
  const isExempt = paymentRateAt(view.get(keys.vat), paid?.at ?? view.at) === 0;
  const part = {
    amount: money(Math.abs(after - before)),
    ...defined({ permille: permille ?? (isExempt ? 0 : undefined) }),
  };
  changeParts(view, user, (parts) => (after > before ? removePart(parts, part) : addPart(parts, part)));
  return permille ? { vat: vatBetween(money(after), money(before), permille) } : {};
}

interface Charge {
  /** The account before the charge, and after it. */
  readonly before: Account;
  readonly after: Account;
  /** Rate of the price profile. */
  readonly permille: number;
}

/** Returns the VAT of a charge. Own credit bears it unless its payment did; granted money and debts follow the rule of the day. */
export function taxCharge(view: View, { before, after, permille }: Charge): RowVat {
  const rule = view.get(keys.vat);
  const own = sliceParts(
    partsOf(view, ownerOf(before.id)),
    ownMoney(after),
    ownMoney(before),
    paymentRateAt(rule, 0),
  );
  const sum = (parts: readonly CreditPart[]): number =>
    parts.reduce((total, { amount }) => total + amount, 0);
  const other = paymentRateAt(rule, view.today) === undefined ? before.balance - after.balance - sum(own) : 0;
  const taxable = sum(own.filter((part) => part.permille === undefined)) + other;
  const prepaid = keepsParts(view) ? own.filter((part) => part.permille !== undefined) : [];
  return {
    ...(taxable > 0 && permille > 0 ? { vat: vatIn(money(taxable), permille) } : {}),
    ...(prepaid.length > 0 ? { prepaid } : {}),
  };
}

/** Returns the VAT that a refund of `amount` takes out of a charge of `paid`. The credit comes back taxed as it was before the charge. */
export function taxRefund(
  view: View,
  { user, vat, prepaid = [], grants = [] }: MoneyRow,
  paid: Money,
  amount: Money,
): RowVat {
  if (amount <= 0) return {};
  const share = (part: number): Money => rounded(BigInt(part) * BigInt(amount), BigInt(paid));
  const untaxed = [...prepaid, ...grants].reduce<number>((rest, part) => rest - part.amount, paid);
  const returned = [
    ...(vat || prepaid.length > 0 ? [{ amount: money(Math.max(0, untaxed)) }] : []),
    ...prepaid,
  ];
  changeParts(view, user, (parts) =>
    returned.map((part) => ({ ...part, amount: share(part.amount) })).reduceRight(addPart, parts),
  );
  return vat ? { vat: vatRefunded(vat, paid, amount) } : {};
}

function takeLatest(view: View, user: UserId, amount: Money): readonly CreditPart[] {
  const taken = sliceParts(partsOf(view, user), 0, amount, paymentRateAt(view.get(keys.vat), 0));
  changeParts(view, user, (parts) => taken.reduce(removePart, parts));
  return taken;
}

/** Until the rule changes for the first time all credit is taxed alike, and no record is kept. */
const keepsParts = (view: View): boolean => view.get(keys.vat)?.earlier !== undefined;

const partsOf = (view: View, user: UserId): readonly CreditPart[] =>
  keepsParts(view) ? (view.get(keys.taxedCredit(user))?.parts ?? []) : [];

function changeParts(
  view: View,
  user: UserId,
  change: (parts: readonly CreditPart[]) => readonly CreditPart[],
): void {
  if (!keepsParts(view) || !view.get(keys.user(user))) return;
  const before = view.get(keys.taxedCredit(user));
  view.put(keys.taxedCredit(user), { ...before, parts: change(before?.parts ?? []) });
}
