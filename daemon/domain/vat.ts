// VAT contained in a payment. Prices include it, so it is taken out once for each receipt, and a month is the sum of its receipts.
import { type Money, money, rounded, zero } from "./money.ts";

export interface Vat {
  /** Rate on the net amount: 200 is 20 %. */
  readonly permille: number;
  readonly net: Money;
  readonly amount: Money;
}

/** Time at which VAT is due, and the rate of payments. */
export interface VatRule {
  readonly due: "print" | "payment";
  readonly permille: number;
  /** Rules that held before, the oldest first. Absent: this one has always held, as far as the state knows. */
  readonly earlier?: readonly EarlierVatRule[];
  readonly version?: number;
}

interface EarlierVatRule extends Pick<VatRule, "due" | "permille"> {
  /** ms since 1970. */
  readonly until: number;
}

/** Act of the ledger's row that records a rule. */
export const vatRuleSet = "VAT rule set";

interface RowVat {
  readonly vat?: Vat;
  readonly moreVat?: readonly Vat[];
}

/** Returns the fields in which a row holds VAT at several rates. */
export const rowVat = ([vat, ...moreVat]: readonly Vat[]): RowVat => ({
  ...(vat ? { vat } : {}),
  ...(moreVat.length > 0 ? { moreVat } : {}),
});

/** Lists the VAT of a row at all its rates. */
export const listVat = ({ vat, moreVat = [] }: RowVat): readonly Vat[] => (vat ? [vat, ...moreVat] : []);

const maxEarlierRules = 50;

/** Returns the rate of payments at a time; undefined where VAT was due with prints. */
export function paymentRateAt(rule: VatRule | undefined, at: number): number | undefined {
  const held = rule?.earlier?.find(({ until }) => at < until) ?? rule;
  return held?.due === "payment" ? held.permille : undefined;
}

/** Keeps the rule that a new one replaces. The oldest always stays: credit from before the first change is taxed by it. */
export function withEarlierRule(rule: VatRule, before: VatRule | undefined, until: number): VatRule {
  const { due = "print", permille = 0, earlier = [] } = before ?? {};
  if (due === rule.due && (due === "print" || permille === rule.permille)) return rule;
  const all = [...earlier, { due, permille, until }];
  return { ...rule, earlier: all.length > maxEarlierRules ? all.toSpliced(1, 1) : all };
}

/** Net and VAT are together what was paid, to the last digit: only the VAT is rounded. */
export function vatIn(paid: Money, permille: number): Vat {
  const amount = rounded(BigInt(paid) * BigInt(permille), BigInt(1000 + permille));
  return { permille, net: money(paid - amount), amount };
}

/** The same to the last digit where all of it is given back, so that a charge and its refund are nothing together. */
export function vatGivenBack(amount: Money, permille: number): Vat {
  const vat = vatIn(amount, permille);
  return { permille, net: money(0 - vat.net), amount: money(0 - vat.amount) };
}

/** Returns the VAT of the step from one sum to another, so that the steps of a payment add up to its VAT to the last digit. */
export function vatBetween(from: Money, to: Money, permille: number): Vat {
  const amount = vatIn(to, permille).amount - vatIn(from, permille).amount;
  return { permille, net: money(to - from - amount), amount: money(amount) };
}

/** Returns the VAT that a refund of `amount` takes out of a charge of `paid`, of which perhaps only a part bore VAT. */
export const vatRefunded = ({ permille, net, amount: vat }: Vat, paid: Money, amount: Money): Vat =>
  vatGivenBack(rounded(BigInt(net + vat) * BigInt(amount), BigInt(paid)), permille);

export interface VatTotal extends Vat {
  readonly receipts: number;
}

/** Adds a receipt, or what was given back of one, to the others of its rate: a year of them is never in memory at once. */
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
