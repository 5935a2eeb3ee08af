// Delays deletions of waiting jobs by some seconds, so that they can be undone, whatever becomes of the page.
import { type Actor, mayUndo } from "../../domain/actor.ts";
import type { JobId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";

export interface Deletion {
  readonly by: Actor;
  /** Time in which it can be undone. */
  readonly ms: number;
  /** Deletes the job. Answers whether that is decided: otherwise it is called again later. Never rejects. */
  readonly act: () => Promise<boolean>;
}

interface PendingDeletion extends Deletion {
  readonly stop: () => void;
  /** Present from the call of `act` to its answer. */
  readonly running?: Promise<void>;
}

/** A store or a box that did not answer is asked again after this. */
const againMs = 10_000;

/** Pending deletions, in memory only: a job that is not deleted after all waits on, and expires like any other. */
export class Deletions {
  readonly #clock: Pick<Clock, "after">;
  readonly #pending = new Map<JobId, PendingDeletion>();
  #closed = false;

  constructor(clock: Pick<Clock, "after">) {
    this.#clock = clock;
  }

  /** Calls `act` after `ms`. Asked again it goes on from where it is; only an operator's deletion replaces that of the owner. */
  begin(job: JobId, deletion: Deletion): void {
    const before = this.#pending.get(job);
    if (before && (before.running || before.by.kind === "operator" || deletion.by.kind !== "operator"))
      return;
    before?.stop();
    this.#wait(job, deletion, deletion.ms);
  }

  /** Says whether the job is to be deleted, or is being deleted. */
  has(job: JobId): boolean {
    return this.#pending.has(job);
  }

  /** Says whether `by` can undo the deletion: operators any, users their own. One that has begun cannot be undone. */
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

  /** Deletes at once what is pending: the box stops. */
  async finish(): Promise<void> {
    this.#closed = true;
    await Promise.all(
      [...this.#pending].map(([job, pending]) => {
        pending.stop();
        return pending.running ?? this.#run(job, pending);
      }),
    );
  }

  #wait(job: JobId, deletion: Deletion, ms: number): void {
    this.#pending.set(job, { ...deletion, stop: this.#clock.after(ms, () => void this.#run(job, deletion)) });
  }

  #run(job: JobId, deletion: Deletion): Promise<void> {
    const running = deletion.act().then((isDecided) => {
      if (isDecided || this.#closed) this.#pending.delete(job);
      else this.#wait(job, deletion, againMs);
    });
    this.#pending.set(job, { ...deletion, stop: () => undefined, running });
    return running;
  }
}
