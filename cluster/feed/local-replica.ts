// The box's own copy of the store's keys. All reads are served from it at once, even when no other box is
// reachable. The copy applies the revisions of one change feed in order. If it cannot continue from its last
// revision, it loads a snapshot and reports the differences as one change.

import { errorMessage } from "../error-message.ts";
import type { Log } from "../log.ts";
import {
  type Change,
  type KeyValue,
  type Revision,
  type RevisionChanges,
  RevisionCompacted,
} from "../store.ts";
import { type Feed, type Heartbeat, StoreReplaced } from "./feed.ts";
import type { FollowedProjection } from "./followed-keys.ts";
import {
  type KeyWrite,
  type Position,
  type ProjectionClock,
  ProjectionFile,
  type Scope,
} from "./local-replica-file.ts";

export interface Replica extends FollowedProjection {
  readonly position: Position;
  readonly keys: number;
  /**
   * Whether this copy holds all of the store's keys or only those shared with non-voting boxes; undefined if
   * nothing has been copied yet.
   */
  readonly scope: Scope | undefined;
  state(): ReplicaState;
  /** Calls `listener` whenever a feed fails, and returns a function that unsubscribes. */
  followLinkLoss(listener: () => void): () => void;
  /**
   * Compares the copy with a snapshot of the store, then repairs and logs any differences. Returns the keys
   * that differed.
   */
  compare(): Promise<readonly string[]>;
  /** Rewrites the file, leaving no trace of deleted records. */
  rewrite(): Promise<void>;
}

export interface ReplicaState {
  /** Whether a change feed is connected at the moment. */
  readonly linked: boolean;
  /** The box that currently runs the cluster's commands, according to the change feed's last heartbeat. */
  readonly executor?: string;
  /** Why no change feed is connected, if none is. */
  readonly problem?: string;
}

export interface ProjectionOptions {
  readonly directory: string;
  /** The copy in `directory`, if the caller has already opened it. The replica closes it. */
  readonly file?: ProjectionFile;
  /** The feeds in order of preference; they are tried again each time the link is lost. */
  readonly feeds: readonly Feed[];
  readonly clock: ProjectionClock;
  readonly log: Log;
}

/** Back-off between two rounds of trying all feeds. */
const firstPauseMs = 100;
const maxPauseMs = 3_000;
/** How often a preferred feed is retried while another one is followed. */
const preferredFeedRetryMs = 2_000;
/** Limit of revisions that are received but not yet written to disk. */
const maxQueuedRevisions = 2_000;

/** Opens the copy on disk without following any feed. A damaged copy is discarded. */
export const openProjectionFile = ({
  directory,
  clock,
  log,
}: Omit<ProjectionOptions, "feeds">): ProjectionFile =>
  new ProjectionFile(directory, clock, (reason) =>
    log.warn("the copy of the ledger was thrown away and is read anew", { why: reason }),
  );

/** Opens the copy on disk and returns at once. Never throws StoreDamaged: a damaged copy is discarded. */
export const openProjection = (options: ProjectionOptions): Replica =>
  new LocalReplica(options.file ?? openProjectionFile(options), options);

class LocalReplica implements Replica {
  readonly #file: ProjectionFile;
  readonly #options: ProjectionOptions;
  readonly #followers = new Set<(changes: RevisionChanges) => void>();
  readonly #linkLossListeners = new Set<() => void>();
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;
  /** Revisions that are received but not yet written to disk. */
  #waiting: RevisionChanges[] = [];
  #writing: Promise<void> | undefined;
  #failure: unknown;
  /**
   * Revision named by the last heartbeat. No key changed between the revision stored in the file and this
   * one.
   */
  #heartbeatRevision: Revision = 0;
  /** The last heartbeat's revision, until the changes that came before it are written. */
  #waitingBeat: Revision = 0;
  #state: ReplicaState = { linked: false };
  #feed: Feed | undefined;

  constructor(file: ProjectionFile, options: ProjectionOptions) {
    this.#file = file;
    this.#options = options;
    this.#running = this.#run();
  }

  get revision(): Revision {
    return Math.max(this.#file.position.revision, this.#heartbeatRevision);
  }

  get position(): Position {
    return { ...this.#file.position, revision: this.revision };
  }

  get scope(): Scope | undefined {
    return this.#file.scope;
  }

  get keys(): number {
    return this.#file.keys;
  }

  get(key: string): { readonly value: string; readonly revision: Revision } | undefined {
    return this.#file.get(key);
  }

  scan(prefix: string, options?: { after?: string; limit?: number }): Iterable<KeyValue> {
    return this.#file.scan(prefix, options);
  }

  follow(listener: (changes: RevisionChanges) => void): () => void {
    this.#followers.add(listener);
    return () => this.#followers.delete(listener);
  }

  state(): ReplicaState {
    return this.#state;
  }

  followLinkLoss(listener: () => void): () => void {
    this.#linkLossListeners.add(listener);
    return () => this.#linkLossListeners.delete(listener);
  }

  async compare(): Promise<readonly string[]> {
    await this.#flush();
    const feed = this.#feed;
    if (!feed) return [];
    // Setting `#writing` holds back later changes, so that the local copy and the store's snapshot are
    // compared at the same revision.
    let found: readonly KeyWrite[] = [];
    this.#writing = this.#repair(feed).then(
      (differing) => {
        found = differing;
      },
      (error: unknown) => this.#options.log.warn("the copy of the ledger was not compared", { error }),
    );
    await this.#writing;
    this.#writing = this.#waiting.length > 0 ? this.#write() : undefined;
    if (found.length > 0)
      this.#options.log.error("the copy of the ledger differed and was mended", {
        keys: found.map(({ key }) => key).slice(0, 20),
      });
    return found.map(({ key }) => key);
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#running;
    await this.#flush();
    await this.#file.close();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    for (let pauseMs = firstPauseMs; !signal.aborted;) {
      for (const feed of this.#options.feeds) {
        if (signal.aborted) return;
        try {
          await this.#followFeed(feed, () => (pauseMs = firstPauseMs));
        } catch (error) {
          this.#onLinkLost(error);
        }
      }
      await this.#pause(pauseMs);
      pauseMs = Math.min(pauseMs * 2, maxPauseMs);
    }
  }

  /** Follows one feed until the link is lost. */
  async #followFeed(feed: Feed, linked: () => void): Promise<void> {
    const head = await feed.head();
    const { position } = this;
    const isIncompatible = head.incarnation !== position.incarnation || feed.scope !== this.#file.scope;
    if (isIncompatible || head.revision < position.revision) await this.#loadSnapshot(feed, head);
    const { signal, done } = this.#whilePreferred(feed);
    for (;;) {
      try {
        this.#feed = feed;
        this.#state = { ...this.#state, linked: true };
        linked();
        for await (const next of feed.changes(this.position, signal)) {
          if ("beat" in next) this.#onHeartbeat(next);
          else await this.#enqueue(next);
        }
        return done();
      } catch (error) {
        done();
        if (!(error instanceof RevisionCompacted) && !(error instanceof StoreReplaced)) throw error;
        await this.#loadSnapshot(
          feed,
          error instanceof RevisionCompacted ? "what came since is gone" : "another life of the ledger",
        );
      }
    }
  }

  /** Returns a signal that aborts as soon as a more preferred feed is reachable again. */
  #whilePreferred(feed: Feed): { readonly signal: AbortSignal; done(): void } {
    const { feeds, clock } = this.#options;
    const preferred = feeds.slice(0, feeds.indexOf(feed));
    const found = new AbortController();
    const probe = async (): Promise<void> => {
      const heads = await Promise.allSettled(preferred.map((other) => other.head()));
      if (heads.some(({ status }) => status === "fulfilled")) found.abort();
      else if (!found.signal.aborted) cancel = clock.after(preferredFeedRetryMs, () => void probe());
    };
    let cancel =
      preferred.length > 0 ? clock.after(preferredFeedRetryMs, () => void probe()) : () => undefined;
    const done = (): void => {
      cancel();
      found.abort();
    };
    return { signal: AbortSignal.any([this.#stop.signal, found.signal]), done };
  }

  #onHeartbeat({ beat, executor }: Heartbeat): void {
    this.#waitingBeat = beat;
    this.#reachBeat();
    if (executor !== this.#state.executor && executor !== undefined)
      this.#state = { ...this.#state, executor };
  }

  /** Followers hear of a revision without changes too, because a request may be waiting for it. */
  #reachBeat(): void {
    if (this.#waiting.length > 0 || this.#writing || this.#failure !== undefined) return;
    const revision = this.#waitingBeat;
    if (revision <= this.revision) return;
    this.#heartbeatRevision = revision;
    for (const listener of this.#followers) listener({ revision, changes: [] });
  }

  /** Queues a revision. When the current write finishes, everything queued is written together. */
  async #enqueue(changes: RevisionChanges): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#waiting.push(changes);
    this.#writing ??= this.#write();
    if (this.#waiting.length >= maxQueuedRevisions) await this.#writing;
  }

  async #write(): Promise<void> {
    try {
      while (this.#waiting.length > 0) {
        const taken = this.#waiting;
        this.#waiting = [];
        const puts = taken.flatMap(({ revision, changes }) =>
          changes.map((change): KeyWrite => ({ ...change, revision })),
        );
        const revision = taken.at(-1)?.revision ?? this.revision;
        await this.#file.write(puts, { ...this.#file.position, revision });
        for (const changes of taken) for (const listener of this.#followers) listener(changes);
      }
    } catch (error) {
      this.#failure = error;
      this.#options.log.error("the copy of the ledger could not be written", { error });
    } finally {
      this.#writing = undefined;
    }
    this.#reachBeat();
  }

  async #flush(): Promise<void> {
    while (this.#writing) await this.#writing;
  }

  async #loadSnapshot(feed: Feed, reason: Position | string): Promise<void> {
    await this.#flush();
    this.#failure = undefined;
    this.#waitingBeat = 0;
    const { at, items } = await feed.snapshot();
    const first = this.position.incarnation === "";
    if (!first) this.#options.log.warn("the ledger is read anew", { why: reason, from: this.position, at });
    const differing = await this.#differences(items);
    this.#heartbeatRevision = 0;
    const changes: Change[] = differing.filter(({ key, value }) => this.#file.get(key)?.value !== value);
    await this.#writeAndNotify({ revision: at.revision, changes }, differing, at, feed.scope);
    this.#options.log.info("the ledger was read", { keys: this.keys, changed: changes.length, ...at });
  }

  async #writeAndNotify(
    changes: RevisionChanges,
    puts: readonly KeyWrite[],
    position: Position,
    scope = this.#file.scope,
  ): Promise<void> {
    await this.#file.write(puts, position, scope);
    for (const listener of this.#followers) listener(changes);
  }

  async #repair(feed: Feed): Promise<readonly KeyWrite[]> {
    const at = this.#file.position;
    const { items } = await feed.snapshot(at.revision);
    const differing = await this.#differences(items);
    if (differing.length > 0)
      await this.#writeAndNotify({ revision: this.revision, changes: differing }, differing, at);
    return differing;
  }

  /** Returns the writes that turn the file into the snapshot, by merging the two sorted lists. */
  async #differences(items: AsyncIterable<readonly KeyValue[]>): Promise<KeyWrite[]> {
    const puts: KeyWrite[] = [];
    const old = this.#file.scan("")[Symbol.iterator]();
    let before = old.next();
    for await (const page of items) {
      for (const { key, value, revision } of page) {
        while (!before.done && compareByteOrder(before.value.key, key) < 0) {
          puts.push({ key: before.value.key, value: undefined, revision: before.value.revision });
          before = old.next();
        }
        const same = !before.done && before.value.key === key ? before.value : undefined;
        if (same?.value !== value || same.revision !== revision) puts.push({ key, value, revision });
        if (same) before = old.next();
      }
    }
    for (; !before.done; before = old.next())
      puts.push({ key: before.value.key, value: undefined, revision: before.value.revision });
    return puts;
  }

  async rewrite(): Promise<void> {
    await this.#flush();
    const rewriting = this.#file.rewrite();
    this.#writing = rewriting.catch(() => undefined).then(() => this.#write());
    await rewriting;
  }

  #onLinkLost(error: unknown): void {
    const problem = errorMessage(error);
    if (this.#state.linked) this.#options.log.warn("the ledger is not followed", { problem });
    this.#feed = undefined;
    this.#state = { ...this.#state, linked: false, problem };
    for (const listener of this.#linkLossListeners) listener();
  }

  #pause(ms: number): Promise<void> {
    const { signal } = this.#stop;
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const end = (): void => {
        cancel();
        signal.removeEventListener("abort", end);
        resolve();
      };
      const cancel = this.#options.clock.after(ms, end);
      signal.addEventListener("abort", end);
    });
  }
}

/** Compares keys in byte order, as LMDB and etcd do. */
const compareByteOrder = (a: string, b: string): number =>
  a === b ? 0 : Buffer.compare(Buffer.from(a), Buffer.from(b));
