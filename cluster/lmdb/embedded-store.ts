// The StateStore of a single box, on LMDB. Reads are answered at once from the last state written to disk.
// Concurrent commits share one disk flush. LMDB's `overlappingSync` option is off, so a commit is on disk
// when its promise resolves.
import { mkdirSync } from "node:fs";
import { checkTransaction, Draft } from "../draft.ts";
import type { KeyChange } from "../records.ts";
import {
  type CommitResult,
  type KeyValue,
  type Projection,
  type Revision,
  type RevisionChanges,
  RevisionCompacted,
  type StateStore,
  type StoreStatus,
  StoreUnavailable,
  type Transaction,
} from "../store.ts";
import { DataFile } from "./data-file.ts";
import { acceptScan, scanDataFile } from "./data-file-check.ts";
import { lockDirectory } from "./data-lock.ts";
import { DiskFailed } from "./lmdb-file.ts";
import { type MirrorOptions, prepareMirroredFile } from "./mirror.ts";

export interface EmbeddedOptions {
  readonly directory: string;
  /** Set during a restore: allows a new data file to replace a damaged one that was moved into quarantine. */
  readonly restoring?: boolean;
  /** Keeps a second data file, so that the store survives damage to either. */
  readonly mirror?: MirrorOptions;
  /** How many recent revisions stay available to `watch` and `range`. */
  readonly keepRevisions?: number;
  /**
   * Called once if the disk fails during a commit. The store then accepts nothing until the process restarts
   * and checks its file.
   */
  readonly failed?: (error: Error) => void;
}

export interface EmbeddedStore extends StateStore {
  /** Synchronous read access to this store's keys. */
  readonly projection: Projection;
  /** False if no mirror was asked for, or the disk had no room for it. */
  readonly isMirrored: boolean;
  /**
   * Discards all history and rewrites the file, leaving no trace of deleted records. Commits wait until it is
   * done.
   */
  rewrite(): Promise<void>;
}

/**
 * Number of past revisions kept in the history by default. A watcher of the store that falls further behind
 * must re-read all keys. A quiet office takes days to write 10 000 revisions.
 */
const defaultKeptRevisions = 10_000;
/**
 * Limits the size of the store's history when revisions are large. 64 MB is small next to the stored print
 * jobs, and can be read in a second.
 */
const maxHistoryBytes = 64 * 1024 * 1024;
/**
 * Limits how much history one disk flush deletes: at most as many old revisions as the flush adds, plus this
 * many. The limit keeps a large clean-up from delaying the flush.
 */
const maxCompactedPerFlush = 64;
/**
 * Maximum number of queued transactions. That is about 0.1 s of work, at 500 disk flushes a second with
 * hundreds of transactions in each. When the queue is full, further commits fail at once with an overload
 * error.
 */
const maxQueuedCommits = 20_000;
/** Limit of transactions in one flush, so that a flush does not block the thread for long. */
const maxCommitsPerFlush = 1_000;
const rangePageSize = 512;

/**
 * Locks the directory, checks its data file and opens the store. Throws {@link StoreInUse},
 * {@link StoreDamaged}, and {@link StoreUnavailable} where the file could not be checked.
 */
export async function openEmbeddedStore(options: EmbeddedOptions): Promise<EmbeddedStore> {
  const { directory, mirror, restoring = false } = options;
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const lock = lockDirectory(directory);
  try {
    const { found, isMirrored } = mirror
      ? await prepareMirroredFile(directory, mirror)
      : { found: acceptScan(directory, await scanDataFile(directory), restoring), isMirrored: false };
    const file = new DataFile(directory, found, isMirrored ? mirror : undefined);
    return new LmdbStore(file, lock.release, options);
  } catch (error) {
    lock.release();
    throw error;
  }
}

type PendingCommit = {
  readonly act: (draft: Draft) => CommitResult;
  readonly resolve: (answer: CommitResult) => void;
  readonly reject: (error: unknown) => void;
};

class LmdbStore implements EmbeddedStore {
  readonly projection: Projection;
  readonly isMirrored: boolean;
  readonly #file: DataFile;
  readonly #releaseLock: () => void;
  readonly #keepRevisions: number;
  readonly #onFailure: ((error: Error) => void) | undefined;
  #waiting: PendingCommit[] = [];
  #pumping: Promise<void> | undefined;
  /** The reason why the store no longer accepts commits; undefined while it accepts them. */
  #refusalReason: string | undefined;
  readonly #waitingWatchers = new Set<() => void>();

  constructor(file: DataFile, release: () => void, options: EmbeddedOptions) {
    this.#file = file;
    this.isMirrored = file.isMirrored;
    this.#releaseLock = release;
    this.#keepRevisions = options.keepRevisions ?? defaultKeptRevisions;
    this.#onFailure = options.failed;
    const items = (prefix: string, after: string | undefined, limit: number): KeyValue[] =>
      this.#items(prefix, after, limit);
    this.projection = {
      get: (key) => file.entry(key),
      *scan(prefix, { after, limit = Infinity } = {}) {
        // Read in pages, so that no read transaction stays open while the caller works. A synchronous loop
        // still sees one consistent state.
        for (let left = limit, last = after; left > 0;) {
          const page = items(prefix, last, Math.min(left, rangePageSize));
          yield* page;
          if (page.length < rangePageSize) return;
          left -= page.length;
          last = page.at(-1)?.key;
        }
      },
      get revision() {
        return file.summary.revision;
      },
    };
  }

  async commit(transaction: Transaction): Promise<CommitResult> {
    checkTransaction(transaction);
    return this.#enqueue((draft) => draft.add(transaction));
  }

  async get(key: string): Promise<KeyValue | undefined> {
    const entry = this.#file.entry(key);
    return entry && { key, value: entry.value, revision: entry.revision };
  }

  async range(
    prefix: string,
    { at, limit = Infinity, after }: { at?: Revision; limit?: number; after?: string } = {},
  ): Promise<{ revision: Revision; items: readonly KeyValue[] }> {
    const { revision, compacted } = this.#file.summary;
    if (at === undefined || at === revision) return { revision, items: this.#items(prefix, after, limit) };
    if (at > revision) throw new RangeError(`revision ${at} is not yet written; the store is at ${revision}`);
    if (at < compacted) throw new RevisionCompacted(compacted);
    // Reconstruct the past: the first change to a key after `at` holds the value that it had at `at`.
    const before = new Map<string, KeyChange["before"]>();
    for (let next = at + 1; next <= revision; next++) {
      for (const change of this.#file.version(next) ?? []) {
        if (
          change.key.startsWith(prefix) &&
          (after === undefined || compareByteOrder(change.key, after) > 0) &&
          !before.has(change.key)
        )
          before.set(change.key, change.before);
      }
    }
    const items = this.#items(prefix, after, limit + before.size).filter(({ key }) => !before.has(key));
    for (const [key, entry] of before) if (entry) items.push({ key, ...entry });
    items.sort((a, b) => compareByteOrder(a.key, b.key));
    return { revision: at, items: items.slice(0, limit) };
  }

  async *watch(prefix: string, from: Revision, signal: AbortSignal): AsyncGenerator<RevisionChanges> {
    // Read from the history instead of queueing changes: a slow watcher then costs no memory, and one that
    // falls too far behind gets RevisionCompacted.
    for (let next = Math.max(from, 1); !signal.aborted;) {
      const { revision, compacted } = this.#file.summary;
      if (next < compacted || from < compacted) throw new RevisionCompacted(compacted);
      if (this.#refusalReason === closedMessage) throw new StoreUnavailable(closedMessage);
      if (next > revision) {
        await this.#sleep(signal);
        continue;
      }
      const changes = (this.#file.version(next) ?? [])
        .filter(({ key }) => key.startsWith(prefix))
        .map(({ key, value }) => ({ key, value }));
      from = ++next;
      if (changes.length > 0) yield { revision: next - 1, changes };
    }
  }

  async compact(revision: Revision): Promise<void> {
    if (revision > this.#file.summary.revision)
      throw new RangeError(`revision ${revision} is not yet written`);
    await this.#enqueue((draft) => {
      this.#dropHistory(draft, revision, Infinity);
      return { committed: true, revision: draft.summary.revision };
    });
  }

  async rewrite(): Promise<void> {
    await this.#enqueue((draft) => {
      this.#dropHistory(draft, draft.summary.revision + 1, Infinity);
      return { committed: true, revision: draft.summary.revision };
    });
    while (this.#pumping) await this.#pumping;
    if (this.#refusalReason !== undefined) throw new StoreUnavailable(this.#refusalReason);
    const rewriting = this.#file.rewrite();
    this.#pumping = rewriting.catch(() => undefined).then(() => this.#pump());
    await rewriting;
  }

  async status(): Promise<StoreStatus> {
    const { revision, compacted, keys } = this.#file.summary;
    return { engine: "embedded", revision, compacted, keys, bytes: this.#file.bytes() };
  }

  async close(): Promise<void> {
    if (this.#refusalReason === closedMessage) return;
    while (this.#pumping) await this.#pumping;
    this.#refusalReason = closedMessage;
    this.#wake();
    await this.#file.close();
    this.#releaseLock();
  }

  #enqueue(act: PendingCommit["act"]): Promise<CommitResult> {
    if (this.#refusalReason !== undefined) throw new StoreUnavailable(this.#refusalReason);
    if (this.#waiting.length >= maxQueuedCommits)
      throw new StoreUnavailable(`${maxQueuedCommits} transactions are already waiting`);
    return new Promise((resolve, reject) => {
      this.#waiting.push({ act, resolve, reject });
      this.#pumping ??= Promise.resolve().then(() => this.#pump());
    });
  }

  /** Flushes one group of transactions at a time; the next group accumulates meanwhile. */
  async #pump(): Promise<void> {
    while (this.#waiting.length > 0) await this.#flush(this.#waiting.splice(0, maxCommitsPerFlush));
    this.#pumping = undefined;
  }

  async #flush(group: readonly PendingCommit[]): Promise<void> {
    const answers: (() => void)[] = [];
    try {
      if (this.#refusalReason !== undefined) throw new StoreUnavailable(this.#refusalReason);
      const draft = new Draft(this.#file.summary, (key) => this.#file.entry(key));
      for (const { act, resolve } of group) {
        const answer = act(draft);
        answers.push(() => resolve(answer));
      }
      // If these transactions changed nothing, skip the disk write. Their results are still safe to report,
      // because everything they compared against was flushed earlier.
      if (draft.summary !== this.#file.summary) {
        this.#trim(draft);
        await this.#file.write(draft);
        this.#wake();
      }
    } catch (error) {
      if (error instanceof DiskFailed) this.#fail(error);
      for (const { reject } of group) reject(error instanceof DiskFailed ? error.cause : error);
      return;
    }
    for (const answer of answers) answer();
  }

  #fail(error: DiskFailed): void {
    this.#refusalReason = `the disk failed (${error.message}); the box must start again and check its data`;
    this.#onFailure?.(error);
  }

  #trim(draft: Draft): void {
    const { versions, versionsBytes, revision } = draft.summary;
    const oldest = revision - versions + 1;
    if (versions > this.#keepRevisions)
      this.#dropHistory(
        draft,
        revision - this.#keepRevisions + 1,
        draft.versions.length + maxCompactedPerFlush,
      );
    else if (versionsBytes > maxHistoryBytes)
      this.#dropHistory(
        draft,
        oldest + draft.versions.length + 1,
        draft.versions.length + maxCompactedPerFlush,
      );
  }

  /**
   * Drops up to `limit` revisions below `upTo` from the history. Revisions that `draft` adds are kept,
   * because they are not in the file yet.
   */
  #dropHistory(draft: Draft, upTo: Revision, limit: number): void {
    const end = Math.min(upTo, draft.versions[0]?.revision ?? Infinity);
    for (
      let revision = Math.max(draft.summary.compacted, 1);
      revision < end && limit > 0;
      revision++, limit--
    ) {
      const stored = this.#file.versionRecord(revision);
      if (stored) draft.forget(revision, stored.size, stored.sum);
    }
  }

  #items(prefix: string, after: string | undefined, limit: number): KeyValue[] {
    return this.#file.entries(prefix, after, limit);
  }

  #wake(): void {
    for (const wake of [...this.#waitingWatchers]) wake();
  }

  #sleep(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waitingWatchers.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#waitingWatchers.add(wake);
      signal.addEventListener("abort", wake, { once: true });
    });
  }
}

const closedMessage = "the store is closed";

const compareByteOrder = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b));
