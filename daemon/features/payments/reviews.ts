// Asks providers, for 13 months after a payment, whether they took money back: a box that the internet cannot reach hears no notification.
import { type PaymentId, paymentPrefixAt } from "../../domain/ids.ts";
import { type Payment, reviewedForMs } from "../../domain/payment.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Bookkeeper } from "./bookkeeper.ts";
import type { PaymentRecords } from "./payment-records.ts";
import type { ReportLog } from "./report-log.ts";
import { dayMs, weekMs } from "../../domain/time-units.ts";

interface ReviewParts {
  readonly records: PaymentRecords;
  readonly bookkeeper: Pick<Bookkeeper, "refreshPayment">;
  readonly reportLog: Pick<ReportLog, "readNote" | "writeNote">;
  /** Says whether a payment's provider can tell of reversals. */
  readonly isReviewable: (payment: Payment) => boolean;
  readonly isStopped: () => boolean;
  readonly clock: Pick<Clock, "now">;
}

/** Kept on disk, so that days on which the box was off are made up for. */
interface ReviewProgress {
  /** Time up to which all questions that were due have been asked, ms since 1970. */
  readonly until: number;
  /** Payments for which no answer was recorded. */
  readonly again: readonly PaymentId[];
}

const weeklyForMs = 27 * weekMs;
/** Questions under way at once. */
const atOnce = 8;
/** Payments that are asked for again within the hour; the others wait for their next turn. */
const maxAgain = 1_000;

/** Ages at which a payment is asked for, highest first: a day, then every week for half a year, then every four weeks. */
const reviewAges: readonly number[] = Array.from(
  { length: Math.ceil(reviewedForMs / weekMs) },
  (_, week) => dayMs + week * weekMs,
)
  .filter((age, week) => age < weeklyForMs || week % 4 === 1)
  .toReversed();

/** Returns the spans of beginnings whose payments have reached one of these ages between two times. Spans that overlap are joined. */
export function dueSpans(since: number, now: number): readonly (readonly [from: number, before: number])[] {
  const spans: [number, number][] = [];
  for (const age of reviewAges) {
    const last = spans.at(-1);
    if (last && since - age <= last[1]) last[1] = now - age;
    else spans.push([since - age, now - age]);
  }
  return spans;
}

/** Asks for each credited payment whose turn has come since the last review. */
export async function reviewPayments(parts: ReviewParts): Promise<void> {
  const { records, reportLog, clock, isStopped } = parts;
  const now = clock.now();
  const before = await reportLog.readNote<ReviewProgress>("review");
  const since = before && before.until <= now ? before.until : now - weekMs;
  const earlier = new Set(before?.again);
  const again = await askEach(
    parts,
    [...earlier].flatMap((id) => records.find(id) ?? []).filter(({ at }) => now - at < reviewedForMs),
  );
  for (const [from, to] of dueSpans(since, now))
    for (const page of records.credited(paymentPrefixAt(from), paymentPrefixAt(to))) {
      const due = page.filter(({ id }) => !earlier.has(id));
      again.push(...(await askEach(parts, due)));
      if (isStopped()) return;
    }
  await reportLog.writeNote("review", { until: now, again: again.slice(-maxAgain) } satisfies ReviewProgress);
}

/** Returns the payments for which no answer was recorded, and might be in an hour. */
async function askEach(
  { bookkeeper, isReviewable, isStopped }: ReviewParts,
  payments: readonly Payment[],
): Promise<PaymentId[]> {
  const due = payments.filter(isReviewable);
  const failed: PaymentId[] = [];
  for (let i = 0; i < due.length && !isStopped(); i += atOnce)
    await Promise.all(
      due.slice(i, i + atOnce).map(async (payment) => {
        const refused = await bookkeeper.refreshPayment(payment);
        if (refused && refused.refused !== "payment-refused") failed.push(payment.id);
      }),
    );
  return failed;
}
