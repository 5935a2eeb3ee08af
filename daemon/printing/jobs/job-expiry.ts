// Enforces retention: cancels jobs that nobody released in time, and destroys the documents of ended jobs
// within a minute.

import type { JobId } from "#domain/ids.ts";
import { maxHoldMs } from "#domain/jobs/hold-until.ts";
import type { Job } from "#domain/jobs/job.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import type { Spool } from "../spool/spool.ts";
import type { HoldTimes } from "./held-time-counter.ts";

/**
 * The held jobs that have waited longer than `holdMs`, longest first. Jobs being printed are not included.
 */
export const findOverdueJobs = (
  jobs: readonly Job[],
  holdMs: number,
  waitedMs: (job: JobId) => number,
): Job[] =>
  jobs
    .filter((job) => rulesOf(job).expires && waitedMs(job.id) > holdMs + (job.holdUntil ? maxHoldMs : 0))
    .sort((a, b) => waitedMs(b.id) - waitedMs(a.id));

/**
 * Owners are warned when this fraction of the hold time remains, but no earlier than `maxWarningMs` before
 * expiry.
 */
const warningFraction = 1 / 6;
const maxWarningMs = 24 * 60 * 60_000;

/** The held jobs whose owners are due a warning, each with its remaining time. */
export const findExpiringJobs = (
  jobs: readonly Job[],
  holdMs: number,
  waitedMs: (job: JobId) => number,
): { job: JobId; leftMs: number }[] =>
  jobs.flatMap((job) => {
    const wholeMs = holdMs + (job.holdUntil ? maxHoldMs : 0);
    const leftMs = wholeMs - waitedMs(job.id);
    const isDue = leftMs > 0 && leftMs <= Math.min(wholeMs * warningFraction, maxWarningMs);
    return rulesOf(job).expires && !job.warned && isDue ? [{ job: job.id, leftMs }] : [];
  });

/**
 * Finds the spool files that were unneeded in both this sweep and the previous one. One sweep is not enough,
 * because a file can exist just before its job is visible.
 */
export const findUnneededFiles = (
  ids: readonly JobId[],
  needed: (id: JobId) => boolean,
  before: ReadonlySet<JobId>,
): { destroy: JobId[]; watch: Set<JobId> } => {
  const idle = ids.filter((id) => !needed(id));
  return {
    destroy: idle.filter((id) => before.has(id)),
    watch: new Set(idle.filter((id) => !before.has(id))),
  };
};

/**
 * The time between retention sweeps. Destroying a document takes two sweeps, 40 s at most, which is within
 * the promised minute.
 */
const sweepIntervalMs = 20_000;
/** Limit per sweep, because each cancellation is a commit and a backlog is not urgent. */
const maxCancelsPerSweep = 100;

export interface RetentionDeps {
  readonly spool: Pick<Spool, "ids" | "isBeingWritten" | "destroy">;
  readonly clock: Clock;
  readonly log: Log;
  /** How long a job is held for its owner. It is a setting, so it is read on every sweep. */
  readonly holdMs: () => number;
  /** For the job of a visitor without an account, when the visit ends. That replaces the hold time. */
  readonly visitEndOf?: (job: Job) => number | undefined;
  /** The jobs whose documents are in this box's spool. */
  readonly jobs: () => readonly Job[];
  readonly holds: Pick<HoldTimes, "count" | "of" | "keep" | "isSettling" | "forgetDate">;
  /**
   * Says whether a job's document is still needed: by the job's record in the store, by the code that
   * receives jobs, or by a print in progress.
   */
  readonly needed: (id: JobId) => boolean;
  /** How long printed documents are kept for reprinting. */
  readonly keepPrintedMs: () => number;
  /** Executes the `cancel-job` command. A refused cancellation is retried in the next sweep. */
  readonly cancel: (job: JobId, reason: "retention") => Promise<unknown>;
  /** Executes the `warn-expiry` command. */
  readonly warn: (job: JobId, leftMs: number) => Promise<unknown>;
}

export interface Retention {
  /** Runs a sweep now. */
  sweep(): Promise<void>;
  /**
   * Called when a job has ended. Destroys its document at once, unless it was printed and is kept for
   * reprinting.
   */
  ended(id: JobId, printed: boolean): Promise<void>;
  /** Says whether a printed job's document is still kept. */
  keeps(id: JobId): boolean;
  start(): void;
  stop(): Promise<void>;
}

/** The closing of a visit cancels its jobs within this time, unless this box is cut off. */
const visitClosingMs = 60_000;

function hasOutlivedVisit({ visitEndOf, holds }: RetentionDeps, job: Job): boolean {
  const end = visitEndOf?.(job);
  if (end === undefined || !rulesOf(job).expires) return false;
  return job.createdAt + holds.of(job.id) > end + visitClosingMs;
}

/** Creates the regular sweep that warns owners, cancels overdue jobs and destroys documents. */
export function createRetention(deps: RetentionDeps): Retention {
  const { spool, holds, clock, log } = deps;
  let watched: ReadonlySet<JobId> = new Set();
  /**
   * Printed jobs whose documents are kept, each with its expiry (monotonic ms). A restart expires them all.
   */
  const printed = new Map<JobId, number>();
  let schedule: ScheduledTask | undefined;

  const cancelOverdue = async (): Promise<void> => {
    const all = deps.jobs();
    const jobs = all.filter((job) => deps.visitEndOf?.(job) === undefined);
    holds.count(all);
    await holds.keep();
    // A warning says when the job expires, so hold it back until the box knows how long it was off.
    const expiring = holds.isSettling() ? [] : findExpiringJobs(jobs, deps.holdMs(), (id) => holds.of(id));
    for (const { job, leftMs } of expiring) {
      holds.forgetDate(job);
      await attempt("owner not warned", job, () => deps.warn(job, leftMs));
    }
    const overdueJobs = [
      ...findOverdueJobs(jobs, deps.holdMs(), (id) => holds.of(id)),
      ...all.filter((job) => hasOutlivedVisit(deps, job)),
    ].slice(0, maxCancelsPerSweep);
    for (const job of overdueJobs) {
      await attempt("job not canceled", job.id, () => deps.cancel(job.id, "retention"));
    }
    if (overdueJobs.length > 0) log.info("jobs nobody fetched canceled", { jobs: overdueJobs.length });
  };

  /**
   * A document that is still arriving is never destroyed here, however slow the upload; intake handles that.
   */
  const needed = (id: JobId): boolean => spool.isBeingWritten(id) || deps.needed(id) || keeps(id);
  const keeps = (id: JobId): boolean => (printed.get(id) ?? 0) > clock.monotonic();

  const destroyUnneeded = async (): Promise<void> => {
    const { destroy, watch } = findUnneededFiles(await spool.ids(), needed, watched);
    watched = watch;
    for (const id of destroy) await destroyOne(id);
  };

  const destroyOne = (id: JobId): Promise<void> =>
    attempt("document not destroyed yet", id, () => spool.destroy(id));

  /** A failure for one job must not block the others, so it is logged and retried in the next sweep. */
  const attempt = async (
    failureMessage: string,
    job: JobId,
    action: () => Promise<unknown>,
  ): Promise<void> => {
    try {
      await action();
    } catch (error) {
      log.warn(failureMessage, { job, error });
    }
  };

  const sweep = async (): Promise<void> => {
    for (const id of printed.keys()) if (!keeps(id)) printed.delete(id);
    await cancelOverdue();
    await destroyUnneeded();
  };

  return {
    sweep,
    keeps,
    ended: async (id, wasPrinted) => {
      const keptMs = wasPrinted ? deps.keepPrintedMs() : 0;
      if (keptMs === 0) return destroyOne(id);
      printed.set(id, clock.monotonic() + keptMs);
    },
    start: () => {
      schedule = runEvery(sweepIntervalMs, "retention", sweep, { clock, log });
    },
    stop: async () => {
      await schedule?.stop();
      holds.count(deps.jobs());
      await holds.keep(true);
    },
  };
}
