// The VAT that a person's own credit bore when it was paid in. Credit is spent oldest first, so a balance always consists of the latest
// payments: a list of payments by rate says what is in it, and a charge need not change that list.
import { type Money, money } from "./money.ts";
import { type Vat, vatGivenBack } from "./vat.ts";

/** Part of a person's credit, from consecutive payments with the same rate of VAT. */
export interface CreditPart {
  readonly amount: Money;
  /** Absent: paid in while VAT was due with prints, so not taxed yet. */
  readonly permille?: number;
}

/** A person's payments, the latest first. */
export interface TaxedCredit {
  readonly parts: readonly CreditPart[];
}

/** Changes of the rate that one balance can span. */
const maxParts = 20;

/** Puts a payment in front of the earlier ones. */
export function addPart(parts: readonly CreditPart[], part: CreditPart): readonly CreditPart[] {
  const [latest, ...earlier] = parts;
  if (part.amount <= 0) return parts;
  if (latest === undefined || latest.permille !== part.permille) return [part, ...parts].slice(0, maxParts);
  return [{ ...latest, amount: money(latest.amount + part.amount) }, ...earlier];
}

/** Returns the parts between two depths of a balance, counted from the latest payment. `oldestRate` holds below the last known part. */
export function sliceParts(
  parts: readonly CreditPart[],
  from: number,
  to: number,
  oldestRate: number | undefined,
): CreditPart[] {
  const oldest = {
    amount: money(Math.max(0, to)),
    ...(oldestRate === undefined ? {} : { permille: oldestRate }),
  };
  const slice: CreditPart[] = [];
  let depth = 0;
  for (const part of [...parts, oldest]) {
    const amount = Math.min(to, depth + part.amount) - Math.max(from, depth);
    if (amount > 0) slice.push({ ...part, amount: money(amount) });
    depth += part.amount;
  }
  return slice;
}

/** Takes an amount out of the latest parts of its rate. */
export function removePart(
  parts: readonly CreditPart[],
  { amount, permille }: CreditPart,
): readonly CreditPart[] {
  let rest: number = amount;
  return parts.flatMap((part) => {
    const taken = part.permille === permille ? Math.min(rest, part.amount) : 0;
    rest -= taken;
    return taken === part.amount ? [] : [{ ...part, amount: money(part.amount - taken) }];
  });
}

/** Returns the VAT that goes back with these parts, one amount for each rate. */
export function vatOfPayOut(parts: readonly CreditPart[]): Vat[] {
  const byRate = new Map<number, number>();
  for (const { permille, amount } of parts)
    if (permille) byRate.set(permille, (byRate.get(permille) ?? 0) + amount);
  return [...byRate].map(([permille, amount]) => vatGivenBack(money(amount), permille));
}
