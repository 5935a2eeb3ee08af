// The spool's quotas: bytes and jobs per sender and in total, and free disk space. Counted in memory; free
// space is queried about once a second at most.
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { SlotLimiter } from "../jobs/slot-limiter.ts";

export interface SpoolLimits {
  /** Size limit of one document, after decompression. */
  readonly documentBytes: number;
  /** Limit of bytes waiting for one user, or for one address if the user is not authenticated. */
  readonly personBytes: number;
  readonly totalBytes: number;
  /**
   * Limit on the number of one sender's waiting jobs. It is needed besides the limit on bytes, because even a
   * tiny job takes a record in the replicated store and appears in every list of jobs.
   */
  readonly personJobs: number;
  readonly totalJobs: number;
  /**
   * Disk space kept free for the store, the ledger and the logs, which must never fail because of print jobs.
   */
  readonly keepFreeBytes: number;
}

/**
 * The disk's block size. A file counts against the quota in whole blocks, at least one, so that a hundred
 * thousand empty jobs are not free.
 */
export const blockBytes = 4096;
/** Rounds a size in bytes up to whole blocks, at least one. */
export const roundUpToBlocks = (bytes: number): number =>
  Math.max(1, Math.ceil(bytes / blockBytes)) * blockBytes;

/** With less room than this beyond the space that is kept free, the disk counts as full. */
export const tightRoomBytes = 64 * 1024 * 1024;

const refreshIntervalMs = 1000;
/** Also query free space after this many bytes, which a fast network delivers in well under a second. */
const refreshAfterBytes = 64 * 1024 * 1024;

/** Counts the bytes and jobs in the spool, and refuses those beyond a limit. */
export class SpoolQuota {
  private readonly limits: SpoolLimits;
  private readonly clock: Clock;
  private readonly askFree: () => Promise<number>;
  private readonly persons = new Map<string, number>();
  private readonly jobs: SlotLimiter;
  private total = 0;
  private free = Number.POSITIVE_INFINITY;
  private askedAt = Number.NEGATIVE_INFINITY;
  private takenSince = 0;
  private asking: Promise<void> | undefined;

  constructor(limits: SpoolLimits, clock: Clock, askFree: () => Promise<number>) {
    this.limits = limits;
    this.clock = clock;
    this.askFree = askFree;
    this.jobs = new SlotLimiter(limits.personJobs, limits.totalJobs);
  }

  get bytes(): number {
    return this.total;
  }

  /** Free bytes on the disk at the last query, less what has been admitted since. */
  get freeBytes(): number {
    return this.free - this.takenSince;
  }

  /** Queries the free disk space, unless the last result is recent. */
  async refresh(): Promise<void> {
    if (this.clock.monotonic() - this.askedAt < refreshIntervalMs && this.takenSince < refreshAfterBytes)
      return;
    this.asking ??= (async () => {
      try {
        const before = this.takenSince;
        this.free = await this.askFree();
        this.takenSince = Math.max(0, this.takenSince - before);
        this.askedAt = this.clock.monotonic();
      } finally {
        this.asking = undefined;
      }
    })();
    await this.asking;
  }

  /** Returns a refusal if `extraBytes` cannot be added to a document of `currentBytes`. Reserves nothing. */
  refuses(person: string, currentBytes: number, extraBytes: number): Refusal | undefined {
    const { documentBytes, personBytes, totalBytes, keepFreeBytes } = this.limits;
    if (currentBytes + extraBytes > documentBytes)
      return refuse("document-too-large", { limit: documentBytes });
    if ((this.persons.get(person) ?? 0) + extraBytes > personBytes)
      return refuse("spool-quota-reached", { limit: personBytes });
    if (this.total + extraBytes > totalBytes || this.freeBytes - extraBytes < keepFreeBytes)
      return refuse("spool-full");
    return undefined;
  }

  /** Returns a refusal if this sender may not add another job. */
  checkJob(person: string): Refusal | undefined {
    const full = this.jobs.reachedLimit(person);
    if (full === undefined) return undefined;
    return full === "each"
      ? refuse("spool-quota-reached", { jobs: this.limits.personJobs })
      : refuse("spool-full");
  }

  enter(person: string): void {
    this.jobs.take(person);
  }

  leave(person: string): void {
    this.jobs.release(person);
  }

  take(person: string, bytes: number): void {
    this.total += bytes;
    this.takenSince += bytes;
    this.persons.set(person, (this.persons.get(person) ?? 0) + bytes);
  }

  give(person: string, bytes: number): void {
    this.total -= bytes;
    const left = (this.persons.get(person) ?? 0) - bytes;
    if (left > 0) this.persons.set(person, left);
    else this.persons.delete(person);
  }
}
