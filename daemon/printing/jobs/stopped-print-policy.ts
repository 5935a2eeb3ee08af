// Decides when to offer the user to stop a print, and when to cancel it automatically. Cancelling matters
// because pages left in a stopped printer may be confidential. Pure: it takes a delivery's state and the
// time, and returns the next step.
import type { ExpectedPages } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Progress } from "../printers/drivers/driver-interface.ts";

export interface DeliveryLimits {
  /** Once the printer has been stopped this long, the user is offered to stop the job and be refunded. */
  readonly offerAfterMs: number;
  /**
   * Once the printer has been stopped this long, the job is canceled, because its pages may be confidential.
   */
  readonly cancelAfterMs: number;
  /**
   * The fixed part of the time limit for printing a job. It allows for other senders' jobs at the printer,
   * for warming up, and for a user who chooses to wait at a stopped printer.
   */
  readonly baseMs: number;
  /** Extra time for each impression: the slowest inkjet in photo mode takes 20 s. */
  readonly perImpressionMs: number;
  /** The overall time limit, however large the job. Beyond it an operator must look at the printer. */
  readonly maxMs: number;
}

/** Stopping is offered after 2 minutes; after 5 the job is canceled. */
export const defaultDeliveryLimits: DeliveryLimits = {
  offerAfterMs: 120_000,
  cancelAfterMs: 300_000,
  baseMs: 15 * 60_000,
  perImpressionMs: 20_000,
  maxMs: 6 * 3_600_000,
};

/** The state of one delivery that the policy needs. Times are monotonic ms. */
export interface DeliveryWatch {
  readonly startedAt: number;
  readonly limitMs: number;
  /** When the printer stopped; undefined while it is making progress. */
  readonly stoppedAt?: number;
  readonly offered: boolean;
  /** True once the person who released the job has left the terminal. */
  readonly left: boolean;
}

export type NextStep =
  | { readonly do: "wait"; readonly until: number }
  | { readonly do: "offer" }
  | { readonly do: "cancel"; readonly why: "left-a-stopped-printer" | "stopped-too-long" | "too-slow" };

/** Creates the state of a new delivery, with a time limit that grows with the expected impressions. */
export const startDeliveryWatch = (
  now: number,
  expected: ExpectedPages,
  limits: DeliveryLimits,
): DeliveryWatch => ({
  startedAt: now,
  limitMs: Math.min(limits.maxMs, limits.baseMs + expected.impressions * limits.perImpressionMs),
  offered: false,
  left: false,
});

/** Says whether the printer has stopped during the print, or has a trouble that keeps it from taking the print. */
export const isAtStandstill = ({ state, reasons }: Progress): boolean =>
  state === "stopped" || (state === "waiting" && reasons !== undefined);

/**
 * Updates the state of a watched print with the printer's latest progress. When a stopped printer resumes,
 * the time of the stop is forgotten, so that the next stop is timed from zero.
 */
export function applyProgress(watch: DeliveryWatch, progress: Progress, now: number): DeliveryWatch {
  if (isAtStandstill(progress)) return watch.stoppedAt === undefined ? { ...watch, stoppedAt: now } : watch;
  if (watch.stoppedAt === undefined) return watch;
  const { stoppedAt: _, ...moving } = watch;
  return { ...moving, offered: false };
}

/** Decides the next step of a delivery: wait, offer to stop, or cancel. */
export function decideNextStep(watch: DeliveryWatch, now: number, limits: DeliveryLimits): NextStep {
  const end = watch.startedAt + watch.limitMs;
  if (now >= end) return { do: "cancel", why: "too-slow" };
  if (watch.stoppedAt === undefined) return { do: "wait", until: end };
  const stoppedMs = now - watch.stoppedAt;
  if (stoppedMs >= limits.cancelAfterMs) return { do: "cancel", why: "stopped-too-long" };
  if (stoppedMs >= limits.offerAfterMs) {
    if (watch.left) return { do: "cancel", why: "left-a-stopped-printer" };
    if (!watch.offered) return { do: "offer" };
    return { do: "wait", until: Math.min(end, watch.stoppedAt + limits.cancelAfterMs) };
  }
  return { do: "wait", until: Math.min(end, watch.stoppedAt + limits.offerAfterMs) };
}
