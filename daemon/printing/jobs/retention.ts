// Ends the time of documents: jobs that were not fetched are canceled, and the documents of ended jobs are destroyed within a minute.
import { longestHoldMs } from "../../domain/period.ts";
import type { JobId } from "../../domain/ids.ts";
import { isHeld, type Job } from "../../domain/job.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { HoldTimes } from "./hold-times.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import type { Spool } from "../spool/spool.ts";

/** Held jobs that have waited longer than `holdMs`, those that waited longest first. Being printed is not waiting. */
export const overdue = (jobs: readonly Job[], holdMs: number, waitedMs: (job: JobId) => number): Job[] =>
  jobs
    .filter((job) => isHeld(job) && waitedMs(job.id) > holdMs + (job.holdUntil ? longestHoldMs : 0))
    .sort((a, b) => waitedMs(b.id) - waitedMs(a.id));

/** Part of its time that is left when the owner of a job is warned, and the longest such time. */
const warnedPart = 1 / 6;
const longestWarningMs = 24 * 60 * 60_000;

/** Held jobs whose owners are to be warned, with the time that is left. */
export const expiring = (
  jobs: readonly Job[],
  holdMs: number,
  waitedMs: (job: JobId) => number,
): { job: JobId; leftMs: number }[] =>
  jobs.flatMap((job) => {
    const wholeMs = holdMs + (job.holdUntil ? longestHoldMs : 0);
    const leftMs = wholeMs - waitedMs(job.id);
    const isNow = leftMs > 0 && leftMs <= Math.min(wholeMs * warnedPart, longestWarningMs);
    return isHeld(job) && !job.warned && isNow ? [{ job: job.id, leftMs }] : [];
  });

/**
 * Files that are not needed now and were not at the last look. Once is not enough: a file may exist a moment before its job is reported.
 */
export const unneeded = (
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

/** Two looks make 40 s at most; with the work itself that is within the minute promised. */
const lookEveryMs = 20_000;
/** Jobs canceled in one look: each is a commit, and a thousand forgotten ones need not go at once. */
const mostCanceledAtOnce = 100;

export interface RetentionParts {
  readonly spool: Pick<Spool, "ids" | "isBeingWritten" | "destroy">;
  readonly clock: Clock;
  readonly log: Log;
  /** Time for which a job waits for its owner: a setting, read at each look. */
  readonly holdMs: () => number;
  /** Jobs whose bytes are in this box. */
  readonly jobs: () => readonly Job[];
  readonly holds: Pick<HoldTimes, "count" | "of" | "keep">;
  /** Says whether the state, intake or a release still needs a job's document. */
  readonly needed: (id: JobId) => boolean;
  /** Time for which printed documents stay, so that their sender can print them again. */
  readonly keepPrintedMs: () => number;
  /** Proposes cancel-job. What it refuses is asked again at the next look. */
  readonly cancel: (job: JobId, reason: "retention") => Promise<unknown>;
  /** Proposes warn-expiry. */
  readonly warn: (job: JobId, leftMs: number) => Promise<unknown>;
}

export interface Retention {
  /** Looks now. */
  sweep(): Promise<void>;
  /** A job has ended: its bytes go at once, unless it was printed and they stay for a while. */
  ended(id: JobId, printed: boolean): Promise<void>;
  /** Says whether the document of a printed job is still there. */
  keeps(id: JobId): boolean;
  start(): void;
  stop(): Promise<void>;
}

/** Creates the regular sweep that warns owners, cancels overdue jobs and destroys documents. */
export function createRetention(parts: RetentionParts): Retention {
  const { spool, holds, clock, log } = parts;
  let watched: ReadonlySet<JobId> = new Set();
  /** Printed jobs whose bytes stay, until when (monotonic ms). A restart ends it for all. */
  const printed = new Map<JobId, number>();
  let schedule: ScheduledTask | undefined;

  const cancelOverdue = async (): Promise<void> => {
    const jobs = parts.jobs();
    holds.count(jobs.map(({ id }) => id));
    await holds.keep();
    for (const { job, leftMs } of expiring(jobs, parts.holdMs(), (id) => holds.of(id))) {
      await attempt("owner not warned", job, () => parts.warn(job, leftMs));
    }
    const late = overdue(jobs, parts.holdMs(), (id) => holds.of(id)).slice(0, mostCanceledAtOnce);
    for (const job of late) {
      await attempt("job not canceled", job.id, () => parts.cancel(job.id, "retention"));
    }
    if (late.length > 0) log.info("jobs nobody fetched canceled", { jobs: late.length });
  };

  /** A document that is still arriving is never cleaned up, however slow its line: intake ends it. */
  const needed = (id: JobId): boolean => spool.isBeingWritten(id) || parts.needed(id) || keeps(id);
  const keeps = (id: JobId): boolean => (printed.get(id) ?? 0) > clock.monotonic();

  const destroyUnneeded = async (): Promise<void> => {
    const { destroy, watch } = unneeded(await spool.ids(), needed, watched);
    watched = watch;
    for (const id of destroy) await destroyOne(id);
  };

  const destroyOne = (id: JobId): Promise<void> =>
    attempt("document not destroyed yet", id, () => spool.destroy(id));

  /** One job that cannot be dealt with does not keep the others: it is met again at the next look. */
  const attempt = async (otherwise: string, job: JobId, act: () => Promise<unknown>): Promise<void> => {
    try {
      await act();
    } catch (error) {
      log.warn(otherwise, { job, error });
    }
  };

  const look = async (): Promise<void> => {
    for (const id of printed.keys()) if (!keeps(id)) printed.delete(id);
    await cancelOverdue();
    await destroyUnneeded();
  };

  return {
    sweep: look,
    keeps,
    ended: async (id, wasPrinted) => {
      const keptMs = wasPrinted ? parts.keepPrintedMs() : 0;
      if (keptMs === 0) return destroyOne(id);
      printed.set(id, clock.monotonic() + keptMs);
    },
    start: () => {
      schedule = every(lookEveryMs, "retention", look, { clock, log });
    },
    stop: async () => {
      await schedule?.stop();
      holds.count(parts.jobs().map(({ id }) => id));
      await holds.keep(true);
    },
  };
}
