// Delays the deletion of held jobs by a few seconds so that it can be undone. The timer runs on the box, so
// it works even if the web page is closed.
import { type Actor, mayUndo } from "#domain/access/actor.ts";
import type { JobId } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";

export interface Deletion {
  readonly by: Actor;
  /** How long the deletion can be undone. */
  readonly ms: number;
  /**
   * Deletes the job. Resolves to false if the outcome is not decided yet, and is then retried. Never rejects.
   */
  readonly act: () => Promise<boolean>;
}

interface PendingDeletion extends Deletion {
  readonly stop: () => void;
  /** Set while the deletion is being carried out. */
  readonly running?: Promise<void>;
}

/** Delay before retrying when the store or another box did not respond. */
const retryDelayMs = 10_000;

/** Pending deletions, kept in memory only. If one is lost, its job just stays held and expires as usual. */
export class PendingJobDeletions {
  readonly #clock: Pick<Clock, "after">;
  readonly #pending = new Map<JobId, PendingDeletion>();
  #closed = false;

  constructor(clock: Pick<Clock, "after">) {
    this.#clock = clock;
  }

  /**
   * Schedules a deletion. A repeated request does not restart the timer, except that an operator's deletion
   * replaces the owner's.
   */
  begin(job: JobId, deletion: Deletion): void {
    const before = this.#pending.get(job);
    if (before && (before.running || before.by.kind === "operator" || deletion.by.kind !== "operator"))
      return;
    before?.stop();
    this.#schedule(job, deletion, deletion.ms);
  }

  /** Says whether the job is to be deleted, or is being deleted. */
  has(job: JobId): boolean {
    return this.#pending.has(job);
  }

  /**
   * Says whether `by` can undo a deletion that has not started yet. Operators can undo any, users only their
   * own.
   */
  canUndo(job: JobId, by: Actor): boolean {
    const pending = this.#pending.get(job);
    if (!pending || pending.running) return false;
    return mayUndo(pending.by, by);
  }

  /** Undoes a deletion. Says whether there was one that `by` can undo. */
  undo(job: JobId, by: Actor): boolean {
    if (!this.canUndo(job, by)) return false;
    this.#pending.get(job)?.stop();
    return this.#pending.delete(job);
  }

  /** Runs all pending deletions now, for shutdown. */
  async finish(): Promise<void> {
    this.#closed = true;
    await Promise.all(
      [...this.#pending].map(([job, pending]) => {
        pending.stop();
        return pending.running ?? this.#run(job, pending);
      }),
    );
  }

  #schedule(job: JobId, deletion: Deletion, ms: number): void {
    this.#pending.set(job, { ...deletion, stop: this.#clock.after(ms, () => void this.#run(job, deletion)) });
  }

  #run(job: JobId, deletion: Deletion): Promise<void> {
    const running = deletion.act().then((isDecided) => {
      if (isDecided || this.#closed) this.#pending.delete(job);
      else this.#schedule(job, deletion, retryDelayMs);
    });
    this.#pending.set(job, { ...deletion, stop: () => undefined, running });
    return running;
  }
}
