// Chooses the word for a line of an account statement, for the pages, the reports and the command line.
import type { AdjustmentPurpose, UnpaidOrigin } from "#domain/money/credit-origin.ts";
import type { PaymentMeans } from "#domain/money/movement.ts";

const kinds = ["charge", "refund", "top-up", "adjustment"] as const;

interface StatementLine {
  readonly kind: string;
  readonly amount: number;
  readonly means?: PaymentMeans | undefined;
  readonly origin?: UnpaidOrigin | undefined;
  readonly purpose?: AdjustmentPurpose | undefined;
}

type MovementLabel =
  `money.${(typeof kinds)[number] | PaymentMeans | UnpaidOrigin | AdjustmentPurpose | "reinstated" | "pay-out-undone"}`;

/**
 * Returns the key of the text that labels a line. An unknown kind counts as an adjustment. A payment reversal
 * that adds credit undoes an earlier reversal, so it is labelled "reinstated".
 */
export function movementLabelOf({ kind, amount, means, origin, purpose }: StatementLine): MovementLabel {
  if (origin) return `money.${origin}`;
  if (means === "reversal" && amount > 0) return "money.reinstated";
  if (purpose === "pay-out" && amount > 0) return "money.pay-out-undone";
  return `money.${purpose ?? means ?? kinds.find((each) => each === kind) ?? "adjustment"}`;
}

/** Returns a line's reason, unless it only repeats the line's label. */
export const reasonBeside = (label: string, reason: string | undefined): string | undefined =>
  reason?.toLowerCase() === label.toLowerCase() ? undefined : reason;
