// Savings: what a print did not use, because a rule changed it, it went to a cheaper printer, or it was never
// released.
import { divideRounded, type Money, money } from "../money/money.ts";

/**
 * The causes of savings: printing in black instead of colour, printing two-sided, using a cheaper printer,
 * and never releasing a document.
 */
export const savingCauses = ["black", "two-sided", "cheaper", "not-released"] as const;
export type SavingCause = (typeof savingCauses)[number];

/** Filters for finding jobs by their savings. `any` matches every cause except `declined`. */
export const savingFilters = [...savingCauses, "declined", "any"] as const;
export type SavingFilter = (typeof savingFilters)[number];

export interface Saving {
  /** Money saved: the difference in price. */
  readonly amount: Money;
  /**
   * Number of sides affected: printed in black, in duplex or elsewhere, or all sides of a document that was
   * never released.
   */
  readonly sides: number;
  /** Sheets of paper that were not used. */
  readonly sheets: number;
}

/**
 * Savings by cause. `declined` is what a suggested cheaper printer would have saved; it is never included in
 * sums.
 */
export type Savings = Readonly<Partial<Record<SavingCause | "declined", Saving>>>;

/** Savings of a print that stopped after `printed` of its `expected` sides. */
export function savingsOfPart(savings: Savings, printed: number, expected: number): Savings {
  if (printed >= expected) return savings;
  const part = (n: number): Money =>
    divideRounded(BigInt(n) * BigInt(printed), BigInt(Math.max(1, expected)));
  const parts = Object.entries(savings).map(([cause, { amount, sides, sheets }]) => {
    const saving: Saving = { amount: part(amount), sides: part(sides), sheets: part(sheets) };
    return [cause, saving] as const;
  });
  return Object.fromEntries(parts.filter(([, { amount, sides, sheets }]) => amount + sides + sheets > 0));
}

/** Returns what a print saved compared with the request, or undefined if it saved neither money nor paper. */
export function savingOf(
  before: { readonly total: Money; readonly sheets: number },
  after: { readonly total: Money; readonly sheets: number },
  sides: number,
): Saving | undefined {
  const amount = money(Math.max(0, before.total - after.total));
  const sheets = Math.max(0, before.sheets - after.sheets);
  return amount + sheets === 0 ? undefined : { amount, sides, sheets };
}
