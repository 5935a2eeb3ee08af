// Reserves all jobs of a confirmed selection before the first prints, so that every refusal is known by then, and
// nothing else can spend their credit. Each is sent only at its turn, because a jam or a stop must keep it waiting.
import type { JobId, UserId } from "#domain/ids.ts";
import type { Problem } from "./states-and-timeouts.ts";
import type { TerminalRelease } from "./terminal-service-interface.ts";

interface Entry {
  readonly user: UserId;
  /** Resolves with undefined if the job could not be reserved. */
  readonly release: Promise<TerminalRelease | undefined>;
  isReserved?: boolean;
  isTaken?: true;
  isStopped?: true;
}

export class ReservedJobs {
  readonly #entries = new Map<JobId, Entry>();
  readonly #freeing = new Map<UserId, Promise<unknown>>();
  readonly #stopped: (job: JobId) => void;
  #wanted: ReadonlySet<JobId> = new Set();

  /** `stopped` is called when somebody stops a job from elsewhere before its turn. */
  constructor(stopped: (job: JobId) => void = () => undefined) {
    this.#stopped = stopped;
  }

  /**
   * Reserves jobs in the order in which they were priced, and stops at the first that is refused. Skips those that
   * are reserved already. `reserve` must not reject.
   */
  async add<Order extends { readonly job: JobId }>(
    user: UserId,
    orders: readonly Order[],
    reserve: (order: Order) => Promise<TerminalRelease | Problem>,
  ): Promise<{ readonly job: JobId; readonly problem: Problem } | undefined> {
    for (const order of orders) {
      const { job } = order;
      if (this.#entries.has(job) || !this.#wanted.has(job)) continue;
      const answer = reserve(order);
      const entry: Entry = { user, release: answer.then((each) => ("done" in each ? each : undefined)) };
      this.#entries.set(job, entry);
      const reserved = await answer;
      if (!("done" in reserved)) {
        if (this.#entries.get(job) === entry) this.#entries.delete(job);
        return { job, problem: reserved };
      }
      entry.isReserved = true;
      const noteEnd = (): void => {
        if (this.#entries.get(job) !== entry || entry.isTaken) return;
        entry.isStopped = true;
        this.#stopped(job);
      };
      // A reservation that was lost is reported at the job's turn.
      reserved.done.then(noteEnd, () => undefined);
    }
    return undefined;
  }

  has(job: JobId): boolean {
    return this.#entries.get(job)?.isReserved === true;
  }

  /** Hands over a job whose turn has come. It counts as reserved until `forget`. */
  take(job: JobId): Entry["release"] | undefined {
    const entry = this.#entries.get(job);
    if (entry) entry.isTaken = true;
    return entry?.release;
  }

  forget(job: JobId): void {
    if (this.#entries.get(job)?.isTaken) this.#entries.delete(job);
  }

  /** Frees the reservations of all other jobs, which are then held again. */
  keepOnly(wanted: ReadonlySet<JobId>): void {
    this.#wanted = wanted;
    for (const [job, { user, release, isTaken, isStopped }] of this.#entries) {
      if (wanted.has(job) || isTaken) continue;
      this.#entries.delete(job);
      if (isStopped) continue;
      const freed = release.then((reserved) => {
        reserved?.stop();
        return reserved?.done;
      });
      const all = Promise.allSettled([this.#freeing.get(user), freed]).then(() => {
        if (this.#freeing.get(user) === all) this.#freeing.delete(user);
      });
      this.#freeing.set(user, all);
    }
  }

  /** Resolves once this user's freed jobs are held again. Undefined if they all are. */
  whenFreed(user: UserId): Promise<unknown> | undefined {
    return this.#freeing.get(user);
  }
}
