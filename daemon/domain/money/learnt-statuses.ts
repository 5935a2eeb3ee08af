// What a contract has learnt about the statuses of a provider that does not publish their meaning.
import type { PaymentId } from "../ids.ts";

/** A status as the provider gives it. */
export interface RawStatus {
  readonly value: string;
  readonly hasError: boolean;
}

export interface LearntStatuses {
  /** Statuses of pages that nobody had opened yet. */
  readonly waiting: readonly string[];
  /** Statuses of payments that ended without money. */
  readonly unpaid: readonly string[];
  /** The one status that is credited. Absent until the test payment has shown it. */
  readonly paid?: string;
  /** The pages of a test that is under way. */
  readonly test?: {
    /** Nobody is shown this page, so it tells what time alone does to a status. */
    readonly untouched: { readonly id: PaymentId; readonly reference: string };
    readonly toCancel: PaymentId;
    readonly toPay?: PaymentId;
  };
}

export const nothingLearnt: LearntStatuses = { waiting: [], unpaid: [] };

/** What an administrator reports, in this order: they begin, have canceled one page, and have paid another. */
export const testSteps = ["start", "canceled", "debited"] as const;
export type TestStep = (typeof testSteps)[number];

export const awaitsTestPayment = (statuses: LearntStatuses | undefined): boolean =>
  statuses !== undefined && statuses.paid === undefined;

/** Returns undefined if the meaning is unknown. Until the test has passed, its canceled page may be a paid one. */
export function interpretStatus(
  { waiting, unpaid, paid }: LearntStatuses,
  { value, hasError }: RawStatus,
): "open" | "canceled" | "paid" | undefined {
  if (waiting.includes(value)) return "open";
  if (paid === undefined) return undefined;
  if (unpaid.includes(value)) return "canceled";
  return value === paid && !hasError ? "paid" : undefined;
}

/** Whether the status of the page that was paid differs from every status that was seen without money. */
export const provesPayment = ({ waiting, unpaid }: LearntStatuses, { value, hasError }: RawStatus): boolean =>
  !hasError && !waiting.includes(value) && !unpaid.includes(value);

/** More than any provider has, unless it puts something else into the field. */
const maxUnpaidStatuses = 50;

/** Whether an administrator may declare that a status means "not paid". */
export const mayLearnUnpaid = (statuses: LearntStatuses | undefined, value: string | undefined): boolean =>
  statuses?.paid !== undefined && value !== statuses.paid && statuses.unpaid.length < maxUnpaidStatuses;

export const addStatus = (
  statuses: LearntStatuses,
  list: "waiting" | "unpaid",
  value: string,
): LearntStatuses => ({
  ...statuses,
  [list]: [...new Set([...statuses[list], value])],
});
