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

/**
 * Keeps polling after the final state, until the counter stops changing or reaches the expected number. A job that
 * was called completed without having been seen at work may still lack pages. If its printer then stands still or
 * falls silent, it is waited for like any other, and its end is unknown if `stop` ends that wait.
 */
export async function readFinalCounts(
  deps: WatchDeps,
  stop: AbortSignal,
  ended: WatchResult,
): Promise<WatchResult> {
  const { clock, view, expected, progress } = deps;
  let { seen, final } = ended;
  if (final === "unknown" || finalStateOf(seen.last?.state) === undefined) return ended;
  let changedAt = clock.monotonic();
  let risenAt = changedAt;
  let hasBeenAway = false;
  const isEarly = !seen.hasBegun;
  const isShort = (): boolean =>
    final === "completed" &&
    (seen.impressions.last ?? seen.sheets.last ?? Number.POSITIVE_INFINITY) <
      (expected?.impressions ?? (isEarly ? Number.POSITIVE_INFINITY : 0));
  while (expected === undefined || seen.impressions.last !== expected.impressions) {
    const now = clock.monotonic();
    if (now - changedAt >= steadyMs || now - risenAt >= lagLimitMs) {
      if (!isShort() || (stop.aborted && !isEarly)) break;
      const status = await view.status(clock.timeout(lagLimitMs)).catch(() => undefined);
      const counted = defined({ impressions: seen.impressions.last });
      const isStuck = isEarly && (status === undefined || status.state === "stopped");
      if (!isStuck && (!status || status.state === "idle" || now - risenAt > busySteadyMs)) break;
      if (stop.aborted && (isStuck || hasRisen(ended.seen, seen)))
        return { seen, final: "unknown", keeps: true };
      if (isStuck)
        progress({ state: "stopped", reasons: status?.reasons ?? ["printer-unreachable"], ...counted });
      else progress({ state: "printing", ...counted });
      changedAt = clock.monotonic();
      if (isStuck) risenAt = changedAt;
      if (isStuck) await clock.sleep(steadyMs);
    }
    await clock.sleep(confirmPollMs);
    const found = await tryPoll(view, clock.timeout(lagLimitMs));
    if (found === "gone" && hasBeenAway && isEarly && isShort()) return { seen, final: "unknown" };
    if (found === "gone" || found === "unseen") break;
    hasBeenAway = found instanceof Error;
    if (!isReading(found)) continue;
    const before = seen;
    seen = addReading(seen, found);
    // The printer takes its word back if it fails at a job that it had called completed.
    if (final === "completed") final = finalStateOf(found.state) ?? final;
    if (seen.impressions.last !== before.impressions.last || seen.sheets.last !== before.sheets.last)
      changedAt = clock.monotonic();
    if (isShort() && hasRisen(before, seen)) risenAt = clock.monotonic();
  }
  return { ...ended, ...defined({ final }), seen };
}
