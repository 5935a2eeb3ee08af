// Keeps the store of a cluster small for years: forgets history that is not needed, gives its room back to the members' disks one by one,
// and lets a full store accept writes again. One box does it at a time, the one whose etcd leads.
import { HistoryHorizon } from "./history-horizon.ts";
import type { StoreFile, StoreSize } from "./store-file.ts";
import type { Revision, StateStore } from "./store.ts";

/** Another member of the store. */
export interface OtherMember {
  readonly name: string;
  /** Last size that the member reported; undefined where it does not answer or is too old to tell. */
  readonly size: StoreSize | undefined;
  /** Holds nearly all that was written. A member that lags may be sent the whole store, which must not meet a defragmentation. */
  readonly isInStep: boolean;
  /** Answers its size then. */
  defragment(): Promise<StoreSize>;
}

export interface StoreUpkeepParts {
  readonly store: Pick<StateStore, "compact">;
  readonly file: StoreFile;
  /** The newest revision of this box's own copy. */
  readonly head: () => Revision;
  readonly copies: () => readonly Revision[];
  readonly reads: () => readonly Revision[];
  readonly others: () => readonly OtherMember[];
  /** Lets that member lead. */
  readonly handOver: (name: string) => Promise<void>;
  readonly clock: { monotonic(): number };
  readonly log: {
    info(event: string, facts?: object): void;
    warn(event: string, facts?: object): void;
    error(event: string, facts?: object): void;
  };
}

/** Each compaction looks through all keys: it waits until so much can go. */
const leastRevisions = 1_000;
/** A smaller file is not worth the second in which its member answers nothing. */
const leastBytes = 64 * 1024 * 1024;

/** Until a full store that was defragmented, and stayed full, is once more. */
const againMs = 60_000;

/** There is little room left: copies that are away are waited for no longer. */
const isTight = ({ file, limit }: StoreSize): boolean => file >= limit / 2;
const isLoose = ({ file, used }: StoreSize): boolean => file >= leastBytes && used <= file / 2;
const hasRoom = ({ file, limit }: StoreSize): boolean => file <= limit * 0.9;

/** Compacts and defragments the cluster's store, one step at each `look`. */
export class StoreUpkeep {
  readonly #parts: StoreUpkeepParts;
  readonly #horizon = new HistoryHorizon();
  #compacted: Revision = 0;
  /** Time at which a full store was last defragmented, and its compacted revision then. */
  #defragmented = { at: Number.NEGATIVE_INFINITY, compacted: 0 };

  constructor(parts: StoreUpkeepParts) {
    this.#parts = parts;
  }

  /** To be called every some seconds where this box's etcd leads. */
  async look(): Promise<void> {
    const { file, log } = this.#parts;
    const size = await file.look();
    if (size.full) log.warn("the ledger's store is full: it is made smaller", size);
    await this.#compact(size.full || isTight(size), size.full ? 1 : leastRevisions);
    const sizes = await this.#giveBack(size.full);
    if (!size.full) return;
    if (!sizes.every(hasRoom))
      return log.error("the ledger's store stays full: what it holds now needs all its room", { sizes });
    await file.reopen();
    log.info("the ledger's store accepts writes again", { sizes });
  }

  async #compact(tight: boolean, least: number): Promise<void> {
    const { store, head, copies, reads, clock } = this.#parts;
    const upTo = this.#horizon.next({
      now: clock.monotonic(),
      head: head(),
      copies: copies(),
      reads: reads(),
      tight,
    });
    if (upTo - this.#compacted < least) return;
    await store.compact(upTo);
    this.#compacted = upTo;
  }

  /**
   * One member after the other, so that the rest can decide; the one that leads last, and not while it decides where another can. Answers the size of
   * each, as far as it is known.
   */
  async #giveBack(full: boolean): Promise<readonly StoreSize[]> {
    const { file, others, handOver, log } = this.#parts;
    const frees = full && this.#freesMore();
    // A member's size lags behind its last writes, so one that still seems to have room may be as full as the others.
    const isDue = full ? (size: StoreSize): boolean => frees && isTight(size) : isLoose;
    const sizes: StoreSize[] = [];
    for (const member of others()) {
      if (member.size === undefined) continue;
      sizes.push(
        member.isInStep && isDue(member.size) ? await this.#defragment(member, member.size) : member.size,
      );
    }
    const own = await file.look();
    if (!isDue(own)) return [...sizes, own];
    const heir = full ? undefined : others().find(({ isInStep }) => isInStep);
    if (heir) {
      await handOver(heir.name);
      return [...sizes, own];
    }
    const now = await file.defragment();
    log.info("this member's store was defragmented", { before: own.file, now: now.file });
    return [...sizes, now];
  }

  /**
   * Says whether a full store has room to give back. Its sizes do not tell: a member counts as used what it has just forgotten, until the
   * next write. So it is tried after each compaction, and again where a member took longer to forget.
   */
  #freesMore(): boolean {
    const at = this.#parts.clock.monotonic();
    const { at: last, compacted } = this.#defragmented;
    if (this.#compacted === 0 || (this.#compacted === compacted && at - last < againMs)) return false;
    this.#defragmented = { at, compacted: this.#compacted };
    return true;
  }

  async #defragment({ name, defragment }: OtherMember, before: StoreSize): Promise<StoreSize> {
    const { log } = this.#parts;
    try {
      const now = await defragment();
      log.info("a member's store was defragmented", { member: name, before: before.file, now: now.file });
      return now;
    } catch (error) {
      log.warn("a member's store was not defragmented", { member: name, error });
      return before;
    }
  }
}
