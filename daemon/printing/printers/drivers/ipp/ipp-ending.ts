// Ends the watch of a job at an IPP printer: cancels the job, and waits for page counters that lag behind its state.
import { defined } from "#domain/defined.ts";
import type { FinalState } from "#domain/jobs/charges/page-count-evidence.ts";
import { addReading, finalStateOf, hasRisen, type ReadingSummary } from "./ipp-evidence.ts";
import { goneMs, isReading, tryPoll, type WatchDeps, type WatchResult } from "./ipp-watch.ts";

/**
 * Cancelling at the end of a page takes a few seconds. If it is not confirmed within this time, the outcome
 * is `unknown` and listed for review.
 */
const cancelTimeoutMs = 30_000;
const cancelRetryMs = 5_000;
const confirmPollMs = 250;

/**
 * Cancels the job and waits until the printer reports that it has ended. The result is `unknown` if it does
 * not in time, or does not know the job.
 */
export async function cancelJobAndConfirm(
  { clock, view }: Pick<WatchDeps, "clock" | "view">,
  initial: ReadingSummary,
): Promise<WatchResult & { readonly final: FinalState }> {
  let summary = initial;
  const limit = clock.timeout(cancelTimeoutMs);
  let canceledAt = Number.NEGATIVE_INFINITY;
  let goneSince: number | undefined;
  let keeps = false;
  while (!limit.aborted) {
    const now = clock.monotonic();
    if (now - canceledAt >= cancelRetryMs && (await view.cancel(limit).catch(() => false))) canceledAt = now;
    const found = await tryPoll(view, limit);
    if (isReading(found)) {
      summary = addReading(summary, found);
      const final = finalStateOf(found.state);
      if (final !== undefined) return { seen: summary, final };
    }
    // Only a response shows whether the printer still has the job.
    if (!(found instanceof Error)) {
      goneSince = typeof found === "object" ? undefined : (goneSince ?? now);
      keeps = goneSince === undefined || (found === "untold" && !Number.isFinite(canceledAt));
    }
    if (goneSince !== undefined && now - goneSince >= goneMs) break;
    await clock.sleep(confirmPollMs, limit).catch(() => undefined);
  }
  return { seen: summary, final: "unknown", keeps };
}

/**
 * A printer's page counters can lag the job's final state by the time it takes to print a page. They count as
 * final after 2 s without change. Some printers call a job completed while they still print it, so a printer that is
 * not idle gets longer for each page.
 */
const steadyMs = 2_000;
const busySteadyMs = 30_000;
/** A counter that keeps changing without rising is given up after this long. */
const lagLimitMs = 15_000;

/** Keeps polling after the final state, until the counter stops changing or reaches the expected number. */
export async function readFinalCounts(
  { clock, view, expected, progress }: WatchDeps,
  stop: AbortSignal,
  { seen, final }: WatchResult,
): Promise<ReadingSummary> {
  let summary = seen;
  let changedAt = clock.monotonic();
  let risenAt = changedAt;
  const isShort = ({ impressions, sheets }: ReadingSummary): boolean =>
    (impressions.last ?? sheets.last ?? Number.POSITIVE_INFINITY) < (expected?.impressions ?? 0);
  const isStillPrinting = async (): Promise<boolean> => {
    if (final !== "completed" || stop.aborted || !isShort(summary)) return false;
    if (clock.monotonic() - risenAt > busySteadyMs) return false;
    const status = await view.status(clock.timeout(lagLimitMs)).catch(() => undefined);
    return status !== undefined && status.state !== "idle";
  };
  if (final === "unknown" || finalStateOf(seen.last?.state) === undefined) return seen;
  while (expected === undefined || summary.impressions.last !== expected.impressions) {
    const now = clock.monotonic();
    if (now - changedAt >= steadyMs || now - risenAt >= lagLimitMs) {
      if (!(await isStillPrinting())) break;
      progress({ state: "printing", ...defined({ impressions: summary.impressions.last }) });
      changedAt = clock.monotonic();
    }
    await clock.sleep(confirmPollMs);
    const found = await tryPoll(view, clock.timeout(lagLimitMs));
    if (typeof found === "string") break;
    if (!isReading(found)) continue;
    const before = summary;
    summary = addReading(summary, found);
    if (summary.impressions.last !== before.impressions.last || summary.sheets.last !== before.sheets.last)
      changedAt = clock.monotonic();
    if (isShort(summary) && hasRisen(before, summary)) risenAt = clock.monotonic();
  }
  return summary;
}
