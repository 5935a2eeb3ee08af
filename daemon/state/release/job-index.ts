// In-memory index of live jobs by owner and number, plus the most recently ended jobs. Built from the store
// at start and kept parsed, so that listing jobs at a terminal needs no parsing.
import type { BoxId, JobId, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { SharedPurse } from "#domain/limits/purse.ts";
import type { QuotaUse } from "#domain/limits/quota-usage.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";

/** A job that recently left the store, kept in memory so that clients can still ask how it ended. */
export interface EndedJob {
  readonly job: Job;
  readonly state: JobRow["ended"];
  readonly endedAt: number;
  readonly impressions: number;
  readonly charged: Money;
  /**
   * Copied from the job's ledger row: the expected impressions, the price if nothing was charged, and why the
   * job stopped.
   */
  readonly expected?: number;
  readonly price?: Money;
  readonly reason?: string;
  /** What quotas offered of the job. */
  readonly offered?: QuotaUse;
  /** Who paid, unless it was the job's owner. */
  readonly purse?: SharedPurse;
  /** Why the job needs review, if it was charged without proof from the printer. */
  readonly review?: string;
  /** The held job that its rest became. */
  readonly restJob?: JobId;
}

/** Enough for clients that ask how their job ended; older jobs are in the ledger. */
const maxEndedJobs = 500;

export class JobIndex {
  /** Only this box's jobs are indexed by number, because each box numbers its jobs independently. */
  readonly #box: BoxId | undefined;
  /** Live jobs, in the order in which they reached this box. */
  readonly #live = new Map<JobId, Job>();
  readonly #byUser = new Map<UserId, Set<JobId>>();
  readonly #byNumber = new Map<number, JobId>();
  readonly #withApprovals = new Set<JobId>();
  /** Ended jobs, in order of ending, oldest first. */
  readonly #ended = new Map<JobId, EndedJob>();
  readonly #endedByNumber = new Map<number, JobId>();

  constructor(box?: BoxId) {
    this.#box = box;
  }

  /** A number stands for the job that the client sent, not for its rest. */
  #isOwn({ spoolBox, rest }: Job): boolean {
    return !rest && (this.#box === undefined || spoolBox === this.#box);
  }

  /** Adds or updates a job. Returns the previous owner if the owner changed. */
  put(job: Job): UserId | undefined {
    const owner = job.sender.user;
    const before = this.#live.get(job.id)?.sender.user;
    if (before !== owner) this.#removeFromUser(before, job.id);
    this.#live.set(job.id, job);
    if (job.approvals) this.#withApprovals.add(job.id);
    if (this.#isOwn(job)) this.#byNumber.set(job.number, job.id);
    const jobs = owner && this.#byUser.get(owner);
    if (jobs) jobs.add(job.id);
    else if (owner !== undefined) this.#byUser.set(owner, new Set([job.id]));
    return before === owner ? undefined : before;
  }

  /** Removes a job from the live jobs and returns its last record. `row` says how the job ended. */
  end(id: JobId, row: JobRow | undefined): Job | undefined {
    const last = this.#live.get(id);
    if (!last) return undefined;
    this.#live.delete(id);
    this.#withApprovals.delete(id);
    // The number may have been reused for a newer job.
    if (this.#byNumber.get(last.number) === id) this.#byNumber.delete(last.number);
    this.#removeFromUser(last.sender.user, id);
    if (row) this.#rememberEnded(last, row);
    return last;
  }

  #rememberEnded(last: Job, row: JobRow): void {
    const { ended, at, impressions, charged, expected, price, reason, offered, purse, review } = row;
    this.#ended.set(last.id, {
      job: last,
      state: ended,
      endedAt: at,
      impressions,
      charged,
      ...(expected ? { expected } : {}),
      ...(price ? { price } : {}),
      ...(reason ? { reason } : {}),
      ...(offered ? { offered } : {}),
      ...(purse ? { purse } : {}),
      ...(review ? { review } : {}),
      ...(row.restJob ? { restJob: row.restJob } : {}),
    });
    if (this.#isOwn(last)) this.#endedByNumber.set(last.number, last.id);
    for (const { job } of this.#ended.values()) {
      if (this.#ended.size <= maxEndedJobs) break;
      this.#forgetEnded(job);
    }
  }

  /** A job for which `change` returns undefined is forgotten. */
  amendEnded(change: (ended: EndedJob) => EndedJob | undefined): void {
    for (const [id, ended] of this.#ended) {
      const changed = change(ended);
      if (changed) this.#ended.set(id, changed);
      else this.#forgetEnded(ended.job);
    }
  }

  #forgetEnded({ id, number }: Job): void {
    this.#ended.delete(id);
    if (this.#endedByNumber.get(number) === id) this.#endedByNumber.delete(number);
  }

  job(id: JobId): Job | undefined {
    return this.#live.get(id);
  }

  *jobsOf(user: UserId): Iterable<Job> {
    for (const id of this.#byUser.get(user) ?? []) {
      const job = this.#live.get(id);
      if (job) yield job;
    }
  }

  /** The live jobs for which somebody was asked for approval. */
  withApprovals(): readonly Job[] {
    return [...this.#withApprovals].flatMap((id) => this.#live.get(id) ?? []);
  }

  all(): Iterable<Job> {
    return this.#live.values();
  }

  byNumber(number: number): Job | undefined {
    const id = this.#byNumber.get(number);
    return id === undefined ? undefined : this.#live.get(id);
  }

  ended({ id, number }: { id?: JobId; number?: number }): EndedJob | undefined {
    const jobId = id ?? (number === undefined ? undefined : this.#endedByNumber.get(number));
    return jobId === undefined ? undefined : this.#ended.get(jobId);
  }

  /** Newest first. */
  allEnded(): readonly EndedJob[] {
    return [...this.#ended.values()].reverse();
  }

  #removeFromUser(user: UserId | undefined, job: JobId): void {
    if (user === undefined) return;
    const jobs = this.#byUser.get(user);
    jobs?.delete(job);
    if (jobs?.size === 0) this.#byUser.delete(user);
  }
}
