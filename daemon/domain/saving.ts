// Savings: what a print did not use, because a rule changed it, it went to a cheaper printer, or it was never released.
import { type Money, money, rounded } from "./money.ts";

/** Black instead of colour, both sides of a sheet, a cheaper printer, and a document that was never released. */
export const savingCauses = ["black", "two-sided", "cheaper", "not-released"] as const;
export type SavingCause = (typeof savingCauses)[number];

/** Cause by which jobs are found; any: one of those that save something. */
export const savedBys = [...savingCauses, "declined", "any"] as const;
export type SavedBy = (typeof savedBys)[number];

export interface Saving {
  /** Difference in price. */
  readonly amount: Money;
  /** Printed sides that changed: in black, on a shared sheet, or elsewhere; of a document that was not released, all of them. */
  readonly sides: number;
  /** Sheets of paper that were not used. */
  readonly sheets: number;
}

/** `declined`: what a printer that a rule suggested would have saved, where its owner printed elsewhere. No saving, and in no sum of them. */
export type Savings = Readonly<Partial<Record<SavingCause | "declined", Saving>>>;

/** Savings of a print that stopped after `printed` of its `expected` sides. */
export function savingsOfPart(savings: Savings, printed: number, expected: number): Savings {
  if (printed >= expected) return savings;
  const part = (n: number): Money => rounded(BigInt(n) * BigInt(printed), BigInt(Math.max(1, expected)));
  const parts = Object.entries(savings).map(([cause, { amount, sides, sheets }]) => {
    const saving: Saving = { amount: part(amount), sides: part(sides), sheets: part(sheets) };
    return [cause, saving] as const;
  });
  return Object.fromEntries(parts.filter(([, { amount, sides, sheets }]) => amount + sides + sheets > 0));
}

/** Difference between a print as it was asked for and as it is made. undefined: it costs no less, and uses no less paper. */
export function savingOf(
  before: { readonly total: Money; readonly sheets: number },
  after: { readonly total: Money; readonly sheets: number },
  sides: number,
): Saving | undefined {
  const amount = money(Math.max(0, before.total - after.total));
  const sheets = Math.max(0, before.sheets - after.sheets);
  return amount + sheets === 0 ? undefined : { amount, sides, sheets };
}
