// The VAT included in a payment. It is computed once per receipt, and a month's VAT is the sum of its
// receipts.
import { sumBy } from "../sum.ts";
import { divideRounded, type Money, money, zero } from "./money.ts";

export interface Vat {
  /** Rate on the net amount: 200 is 20 %. */
  readonly permille: number;
  readonly net: Money;
  readonly amount: Money;
}

/** Whether VAT is due on prints or on payments, and the rate for payments. */
export interface VatRule {
  readonly due: "print" | "payment";
  readonly permille: number;
  /** Previous rules, oldest first. Absent if the state knows of no earlier rule. */
  readonly earlier?: readonly EarlierVatRule[];
  readonly version?: number;
}

interface EarlierVatRule extends Pick<VatRule, "due" | "permille"> {
  /** ms since 1970. */
  readonly until: number;
  /** Set if the VAT status of debts was being recorded when this rule ended. */
  readonly recordsDebts?: true;
}

/** The action name (`act`) of the ledger's audit row that records a new VAT rule. */
export const vatRuleSet = "VAT rule set";

interface RowVat {
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
}

/** Returns the fields in which a row holds VAT at several rates. */
export const toRowVatFields = ([vat, ...moreVat]: readonly Vat[]): RowVat => ({
  ...(vat ? { vat } : {}),
  ...(moreVat.length > 0 ? { moreVat } : {}),
});

/** Lists the VAT of a row at all its rates. */
export const listVat = ({ vat, moreVat = [] }: RowVat): readonly Vat[] => (vat ? [vat, ...moreVat] : []);

const maxEarlierRules = 50;

/** Returns the VAT rate on payments at a time, or undefined if VAT was then due on prints. */
export function paymentRateAt(rule: VatRule | undefined, at: number): number | undefined {
  const ruleThen = rule?.earlier?.find(({ until }) => at < until) ?? rule;
  return ruleThen?.due === "payment" ? ruleThen.permille : undefined;
}

/** Debts without a record count as made under the rule that held when the records began. */
export function rateOfUnrecordedDebts(rule: VatRule | undefined): number | undefined {
  const ruleThen = rule?.earlier?.find(({ recordsDebts }) => recordsDebts) ?? rule;
  return ruleThen?.due === "payment" ? ruleThen.permille : undefined;
}

/**
 * When the VAT rule changes, adds the old rule to the history of earlier rules that the new rule carries. The
 * oldest rule in that history is never dropped, because it applies to credit paid in before the first change.
 */
export function withEarlierRule(rule: VatRule, before: VatRule | undefined, until: number): VatRule {
  const { due = "print", permille = 0, earlier = [] } = before ?? {};
  if (due === rule.due && (due === "print" || permille === rule.permille)) return rule;
  const all = [...earlier, { due, permille, until, recordsDebts: true as const }];
  return { ...rule, earlier: all.length > maxEarlierRules ? all.toSpliced(1, 1) : all };
}

/** Splits a gross amount into net and VAT. Only the VAT is rounded, so the two add up exactly. */
export function vatIn(paid: Money, permille: number): Vat {
  const amount = divideRounded(BigInt(paid) * BigInt(permille), BigInt(1000 + permille));
  return { permille, net: money(paid - amount), amount };
}

/** Returns the negated VAT of an amount, so that a charge and its full refund cancel exactly. */
export const reversedVatIn = (amount: Money, permille: number): Vat => negateVat(vatIn(amount, permille));

export const negateVat = ({ permille, net, amount }: Vat): Vat => ({
  permille,
  net: money(0 - net),
  amount: money(0 - amount),
});

/** Returns the amount that bears this VAT, the VAT included. */
export const grossOf = (all: readonly Vat[]): Money => money(sumBy(all, ({ net, amount }) => net + amount));

/** Adds VAT up to one entry for each rate, rounded once. Rates that cancel are left out. */
export const mergeVat = (all: readonly Vat[]): Vat[] =>
  [...Map.groupBy(all, ({ permille }) => permille)].flatMap(([permille, ofRate]) => {
    const gross = grossOf(ofRate);
    if (gross === 0) return [];
    return gross > 0 ? vatIn(gross, permille) : reversedVatIn(money(-gross), permille);
  });

/**
 * Returns the VAT on one part of a payment: the part that takes the running total from `from` to `to`. The
 * result is the VAT on `to` minus the VAT on `from`, so that the parts add up exactly to the payment's VAT
 * despite rounding.
 */
export function vatBetween(from: Money, to: Money, permille: number): Vat {
  const amount = vatIn(to, permille).amount - vatIn(from, permille).amount;
  return { permille, net: money(to - from - amount), amount: money(amount) };
}

export interface VatTotal extends Vat {
  readonly receipts: number;
}

/**
 * Adds a receipt or refund to the running total of its rate, so that a year's receipts need not be in memory
 * at once.
 */
export function addVat(
  totals: Map<number, VatTotal>,
  { permille, net, amount }: Vat,
  isReceipt = net >= 0,
): void {
  const before = totals.get(permille) ?? { net: zero, amount: zero, receipts: 0 };
  totals.set(permille, {
    permille,
    net: money(before.net + net),
    amount: money(before.amount + amount),
    receipts: before.receipts + (isReceipt ? 1 : 0),
  });
}
