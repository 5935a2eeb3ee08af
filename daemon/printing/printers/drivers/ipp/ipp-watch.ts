// Watches one job at an IPP printer until the job ends. It polls with backoff, reports when printing stalls,
// and waits for the printer to confirm a cancellation. It also waits for page counters that are updated after
// the job has ended.
import { defined } from "#domain/defined.ts";
import type { FinalState } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { JobWatcher, PrinterStatus, Progress } from "../driver-interface.ts";
import { addReading, finalStateOf, isStopped, type ReadingSummary } from "./ipp-evidence.ts";
import type { JobReading } from "./ipp-messages.ts";

/**
 * The result of one poll. `unseen`: not listed yet, because its document is still being sent. `gone`: the
 * printer responds but does not know the job.
 */
export type JobSighting = JobReading | "unseen" | "gone";

export interface WatchedJob {
  /** Polls the job. Throws Fault printer-failed if the printer does not respond, or responds with garbage. */
  poll(signal: AbortSignal): Promise<JobSighting>;
  /**
   * Asks the printer to cancel the job. Throws Fault printer-failed if that fails; returns false if the job
   * cannot be found.
   */
  cancel(signal: AbortSignal): Promise<boolean>;
  status(signal: AbortSignal): Promise<PrinterStatus>;
  /**
   * When the network last accepted a byte of the document (monotonic ms); undefined unless it is being sent.
   */
  lastByteAt(): number | undefined;
  /**
   * True if the device is a print server, which skips a job that its filters cannot read and continues with
   * the next.
   */
  readonly mayBeSetAside: boolean;
}

export interface WatchDeps {
  readonly clock: Clock;
  readonly view: WatchedJob;
  readonly progress: JobWatcher["progress"];
  /**
   * Says whether this is a PIN-protected print that the printer has fully received, and may hold for days.
   */
  readonly isLocked?: () => boolean;
}

export interface WatchResult {
  readonly seen: ReadingSummary;
  /** The job's final state; undefined if watching stopped before the job ended. */
  readonly final?: FinalState;
  /** True if the printer still has the job although it was asked to cancel it. */
  readonly keeps?: boolean;
  /** True if a print server has skipped the job: it has not ended there, but will never print. */
  readonly isSetAside?: boolean;
}

/**
 * The polling interval starts short, so that a short job's end is seen quickly, and grows to spare the
 * printer's slow processor.
 */
const minPollMs = 100;
const maxPollMs = 2_000;
/**
 * After this long without progress, the printer's own state is polled too. No working printer was seen to
 * pause longer between pages.
 */
const stallMs = 5_000;
/**
 * A printer that is silent this long counts as unreachable. A couple of missed responses only mean that it is
 * busy.
 */
const silentMs = 10_000;
/**
 * A job must be unknown to the printer this long to count as gone, because printers may list a new job with a
 * delay.
 */
const goneMs = 3_000;

/**
 * Watches until the job ends, the signal aborts, or the printer has been silent for `lostAfterMs` (unlimited
 * by default).
 */
export async function watchJob(
  { clock, view, progress, isLocked }: WatchDeps,
  signal: AbortSignal,
  initial: ReadingSummary,
  lostAfterMs = Number.POSITIVE_INFINITY,
): Promise<WatchResult> {
  let summary = initial;
  let pollMs = minPollMs;
  let goneSince: number | undefined;
  let answeredAt = clock.monotonic();
  let movedAt = clock.monotonic();
  while (!signal.aborted) {
    const found = await tryPoll(view, signal);
    if (signal.aborted) break;
    const now = clock.monotonic();
    const lastContactAt = Math.max(answeredAt, view.lastByteAt() ?? 0);
    if (found === undefined) {
      if (now - lastContactAt > lostAfterMs) return { seen: summary, final: "unknown" };
      if (now - lastContactAt > silentMs) progress(toProgress(summary, "stopped", ["printer-unreachable"]));
    } else answeredAt = now;
    if (found !== undefined) goneSince = found === "gone" ? (goneSince ?? now) : undefined;
    if (goneSince !== undefined && now - goneSince >= goneMs) return { seen: summary, final: "unknown" };
    let moved = false;
    if (typeof found === "object") {
      moved =
        found.state !== summary.last?.state || (found.impressions ?? 0) > (summary.impressions.highest ?? 0);
      summary = addReading(summary, found);
      const final = finalStateOf(found.state);
      if (final !== undefined) return { seen: summary, final };
    }
    if (moved) movedAt = now;
    if (isLocked?.() && waitsForPin(summary, now - movedAt)) return { seen: summary, final: "completed" };
    if (view.mayBeSetAside && now - movedAt > setAsideAfterMs && (await isSetAside(view, signal, summary)))
      return { seen: summary, isSetAside: true };
    if (found !== undefined) progress(await determineProgress(view, signal, summary, now, movedAt));
    pollMs = moved ? minPollMs : Math.min(maxPollMs, pollMs * 1.5);
    await clock.sleep(pollMs, signal).catch(() => undefined);
  }
  return { seen: summary };
}

/** Printers show a PIN-protected print as held, as waiting for its password, or as pending indefinitely. */
const waitsForPin = ({ last }: ReadingSummary, unmovedForMs: number): boolean =>
  last?.state === "pending-held" ||
  last?.reasons.includes("job-password-wait") ||
  (last?.state === "pending" && unmovedForMs > stallMs);

/**
 * How long a job must stay stopped before the box concludes that the print server has skipped it. The wait is
 * needed because CUPS also shows a job as stopped briefly between two attempts to print it.
 */
const setAsideAfterMs = 2_000;

/**
 * Says whether a print server skipped the job: CUPS leaves it `processing-stopped` while the queue is idle,
 * whereas a jammed printer reports itself as stopped.
 */
async function isSetAside(view: WatchedJob, signal: AbortSignal, { last }: ReadingSummary): Promise<boolean> {
  if (last?.state !== "processing-stopped") return false;
  return (await view.status(signal).catch(() => undefined))?.state === "idle";
}

/**
 * Polls the job; undefined if there is no response or it lacks a state. Errors other than Fault
 * printer-failed are bugs and propagate.
 */
async function tryPoll(view: WatchedJob, signal: AbortSignal): Promise<JobSighting | undefined> {
  try {
    const found = await view.poll(signal);
    return typeof found === "object" && found.state === undefined ? undefined : found;
  } catch (error) {
    if (isFault(error, "printer-failed")) return undefined;
    throw error;
  }
}

const toProgress = (
  summary: ReadingSummary,
  state: Progress["state"],
  reasons: readonly string[],
): Progress => ({
  state,
  ...defined({ impressions: summary.impressions.highest }),
  ...(reasons.length === 0 ? {} : { reasons }),
});

/**
 * Determines the job's progress. A printer that is out of paper may show it in the job's state, in the job's
 * state reasons, or in the printer's state. It may also just stop accepting bytes.
 */
async function determineProgress(
  view: WatchedJob,
  signal: AbortSignal,
  summary: ReadingSummary,
  now: number,
  movedAt: number,
): Promise<Progress> {
  const sentAt = view.lastByteAt();
  const reasons = summary.last?.reasons ?? [];
  const stopped = summary.last !== undefined && isStopped(summary.last);
  const quietMs = now - Math.max(movedAt, sentAt ?? 0);
  if (stopped || quietMs > stallMs) {
    const status = await view.status(signal).catch(() => undefined);
    if (stopped || status?.state === "stopped")
      return toProgress(summary, "stopped", [...(status?.reasons ?? []), ...reasons]);
  }
  if (sentAt !== undefined && now - sentAt > silentMs)
    return toProgress(summary, "stopped", ["quoin-not-taking-data"]);
  return toProgress(summary, sentAt === undefined ? "printing" : "sending", []);
}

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
    if (typeof found === "object") {
      summary = addReading(summary, found);
      const final = finalStateOf(found.state);
      if (final !== undefined) return { seen: summary, final };
    }
    if (found !== undefined) goneSince = typeof found === "object" ? undefined : (goneSince ?? now);
    // Only a response shows whether the printer still has the job.
    if (found !== undefined) keeps = goneSince === undefined;
    if (goneSince !== undefined && now - goneSince >= goneMs) break;
    await clock.sleep(confirmPollMs, limit).catch(() => undefined);
  }
  return { seen: summary, final: "unknown", keeps };
}

/**
 * A printer's page counters can lag the job's final state by the time it takes to print a page. They count as
 * final after 2 s without change, or after 15 s in all.
 */
const steadyMs = 2_000;
const lagLimitMs = 15_000;

/** Keeps polling after the final state, until the counter stops changing or reaches the expected number. */
export async function waitForLateCounters(
  { clock, view }: Pick<WatchDeps, "clock" | "view">,
  initial: ReadingSummary,
  expected: number | undefined,
): Promise<ReadingSummary> {
  let summary = initial;
  const limit = clock.timeout(lagLimitMs);
  let changedAt = clock.monotonic();
  while (
    !limit.aborted &&
    clock.monotonic() - changedAt < steadyMs &&
    (expected === undefined || summary.impressions.last !== expected)
  ) {
    await clock.sleep(confirmPollMs, limit).catch(() => undefined);
    const found = await tryPoll(view, limit);
    if (found === "gone" || found === "unseen") break;
    if (found === undefined) continue;
    if (found.impressions !== undefined && found.impressions !== summary.impressions.last)
      changedAt = clock.monotonic();
    summary = addReading(summary, found);
  }
  return summary;
}
