// Polls providers for refunds and chargebacks for 13 months after each payment, because a box that is not
// reachable from the internet gets no notifications.
import { z } from "zod";
import { type PaymentId, paymentPrefixAt } from "#domain/ids.ts";
import { type Payment, reversalWindowMs } from "#domain/money/payment.ts";
import { dayMs, weekMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import { type Stored, storedText } from "#runtime/formats/json-file.ts";
import type { Bookkeeper } from "./payment-booking.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { PaymentReportLog } from "./report-log.ts";

interface ReviewParts {
  readonly records: PaymentRecords;
  readonly bookkeeper: Pick<Bookkeeper, "refreshPayment">;
  readonly reportLog: Pick<PaymentReportLog, "readNote" | "writeNote">;
  /** Says whether a payment's provider can report reversals. */
  readonly isReviewable: (payment: Payment) => boolean;
  readonly isStopped: () => boolean;
  readonly clock: Pick<Clock, "now">;
}

/**
 * How far the checks for refunds and chargebacks have got. It is saved to disk, so that checks missed while
 * the box was off are made up later.
 */
const reviewProgress = z.object({
  /** Every check for refunds and chargebacks that was due up to this time (ms since 1970) has been made. */
  until: z.number(),
  /** Payments whose check failed and is to be retried. */
  again: z.array(storedText<PaymentId>()),
});

const weeklyForMs = 27 * weekMs;
/** The most concurrent status requests. */
const maxConcurrentRequests = 8;
/** The most failed checks to retry in the next hourly run. The rest wait for their next scheduled check. */
const maxRetries = 1_000;

/**
 * The ages at which a payment is checked, in descending order: after a day, then weekly for half a year, then
 * every four weeks.
 */
const reviewAges: readonly number[] = Array.from(
  { length: Math.ceil(reversalWindowMs / weekMs) },
  (_, week) => dayMs + week * weekMs,
)
  .filter((age, week) => age < weeklyForMs || week % 4 === 1)
  .toReversed();

/**
 * Works out which payments are due for a check: those that reached one of the `reviewAges` between `since`
 * and `now`. Returns them as ranges of payment start times, with overlapping ranges merged.
 */
export function dueReviewRanges(
  since: number,
  now: number,
): readonly (readonly [from: number, before: number])[] {
  const spans: [number, number][] = [];
  for (const age of reviewAges) {
    const last = spans.at(-1);
    if (last && since - age <= last[1]) last[1] = now - age;
    else spans.push([since - age, now - age]);
  }
  return spans;
}

/**
 * Asks the payment providers whether credited payments have been refunded or charged back. Covers each
 * payment whose check has come due since the last run.
 */
export async function reviewPayments(parts: ReviewParts): Promise<void> {
  const { records, reportLog, clock, isStopped } = parts;
  const now = clock.now();
  const before = await reportLog.readNote("review", reviewProgress);
  const since = before && before.until <= now ? before.until : now - weekMs;
  const retried = new Set(before?.again);
  const retryIds = await checkPayments(
    parts,
    [...retried].flatMap((id) => records.find(id) ?? []).filter(({ at }) => now - at < reversalWindowMs),
  );
  for (const [from, to] of dueReviewRanges(since, now))
    for (const page of records.credited(paymentPrefixAt(from), paymentPrefixAt(to))) {
      const due = page.filter(({ id }) => !retried.has(id));
      retryIds.push(...(await checkPayments(parts, due)));
      if (isStopped()) return;
    }
  await reportLog.writeNote("review", {
    until: now,
    again: retryIds.slice(-maxRetries),
  } satisfies Stored<typeof reviewProgress>);
}

/** Checks the payments and returns the ids of those that failed and are worth retrying. */
async function checkPayments(
  { bookkeeper, isReviewable, isStopped }: ReviewParts,
  payments: readonly Payment[],
): Promise<PaymentId[]> {
  const due = payments.filter(isReviewable);
  const failed: PaymentId[] = [];
  for (let i = 0; i < due.length && !isStopped(); i += maxConcurrentRequests)
    await Promise.all(
      due.slice(i, i + maxConcurrentRequests).map(async (payment) => {
        const refusal = await bookkeeper.refreshPayment(payment);
        if (refusal && refusal.refused !== "payment-refused") failed.push(payment.id);
      }),
    );
  return failed;
}
