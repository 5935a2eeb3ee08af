// The box's own copy of the keys: every read is from here, at once, also when no other box can be reached. It follows one feed, revision by
// revision; where that is impossible, everything is read anew and the differences are reported as one change.
import type { Heartbeat, Feed } from "./feed.ts";
import { StoreReplaced } from "./feed.ts";
import type { FollowedProjection } from "./followed-keys.ts";
import {
  type Position,
  type ProjectionClock,
  ProjectionFile,
  type KeyWrite,
  type Scope,
} from "./projection-file.ts";
import {
  type Change,
  RevisionCompacted,
  type KeyValue,
  type Revision,
  type RevisionChanges,
} from "./store.ts";
import { errorMessage } from "./error-message.ts";

export interface Replica extends FollowedProjection {
  readonly position: Position;
  readonly keys: number;
  /** Kind of feed that was copied; undefined: nothing was read yet. */
  readonly scope: Scope | undefined;
  state(): ReplicaState;
  /** Reads everything once more and mends what differs, and says so in the log. Answers the keys that did. */
  compare(): Promise<readonly string[]>;
  /** Leaves no trace of deleted records in the file. */
  rewrite(): Promise<void>;
}

export interface ReplicaState {
  /** A feed is being followed now. */
  readonly linked: boolean;
  /** The executor, as last heard. */
  readonly executor?: string;
  /** Reason why no feed is followed. */
  readonly problem?: string;
}

export interface ProjectionOptions {
  readonly directory: string;
  /** Tried in order, each time a link is lost. */
  readonly feeds: readonly Feed[];
  readonly clock: ProjectionClock;
  readonly log: {
    info(event: string, facts?: object): void;
    warn(event: string, facts?: object): void;
    error(event: string, facts?: object): void;
  };
}

/** Between two rounds of trying all feeds. */
const firstPauseMs = 100;
const lastPauseMs = 3_000;
/** Interval for trying a lost feed again while another one is followed. */
const lookEveryMs = 2_000;
/** Revisions read ahead of the disk. */
const mostWaiting = 2_000;

/** Answers as soon as the copy on the disk can be read. Throws Damaged never: a damaged copy is thrown away. */
export function openProjection(options: ProjectionOptions): Replica {
  const file = new ProjectionFile(options.directory, options.clock, (why) =>
    options.log.warn("the copy of the ledger was thrown away and is read anew", { why }),
  );
  return new LocalReplica(file, options);
}

class LocalReplica implements Replica {
  readonly #file: ProjectionFile;
  readonly #options: ProjectionOptions;
  readonly #followers = new Set<(changes: RevisionChanges) => void>();
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;
  /** Read, not yet on the disk. */
  #waiting: RevisionChanges[] = [];
  #writing: Promise<void> | undefined;
  #failure: unknown;
  /** Nothing changed since the disk's position up to here. */
  #beat: Revision = 0;
  #state: ReplicaState = { linked: false };
  #feed: Feed | undefined;

  constructor(file: ProjectionFile, options: ProjectionOptions) {
    this.#file = file;
    this.#options = options;
    this.#running = this.#run();
  }

  get revision(): Revision {
    return Math.max(this.#file.position.revision, this.#beat);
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

  follow(tell: (changes: RevisionChanges) => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  state(): ReplicaState {
    return this.#state;
  }

  async compare(): Promise<readonly string[]> {
    await this.#flushed();
    const feed = this.#feed;
    if (!feed) return [];
    // Later changes wait, so that both sides are of one revision.
    let found: readonly KeyWrite[] = [];
    this.#writing = this.#mend(feed).then(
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
    await this.#flushed();
    await this.#file.close();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    for (let pauseMs = firstPauseMs; !signal.aborted; ) {
      for (const feed of this.#options.feeds) {
        if (signal.aborted) return;
        try {
          await this.#followOne(feed, () => (pauseMs = firstPauseMs));
        } catch (error) {
          this.#lost(error);
        }
      }
      await this.#pause(pauseMs);
      pauseMs = Math.min(pauseMs * 2, lastPauseMs);
    }
  }

  /** Until the link is lost. */
  async #followOne(feed: Feed, linked: () => void): Promise<void> {
    const head = await feed.head();
    const { position } = this;
    const isOther = head.incarnation !== position.incarnation || feed.scope !== this.#file.scope;
    if (isOther || head.revision < position.revision) await this.#readAnew(feed, head);
    const { signal, done } = this.#whilePreferred(feed);
    for (;;) {
      try {
        this.#feed = feed;
        this.#state = { ...this.#state, linked: true };
        linked();
        for await (const next of feed.changes(this.position, signal)) {
          if ("beat" in next) this.#heard(next);
          else await this.#take(next);
        }
        return done();
      } catch (error) {
        done();
        if (!(error instanceof RevisionCompacted) && !(error instanceof StoreReplaced)) throw error;
        await this.#readAnew(
          feed,
          error instanceof RevisionCompacted ? "what came since is gone" : "another life of the ledger",
        );
      }
    }
  }

  /** Until one that comes before it can be followed again. */
  #whilePreferred(feed: Feed): { readonly signal: AbortSignal; done(): void } {
    const { feeds, clock } = this.#options;
    const better = feeds.slice(0, feeds.indexOf(feed));
    const found = new AbortController();
    const look = async (): Promise<void> => {
      const heads = await Promise.allSettled(better.map((one) => one.head()));
      if (heads.some(({ status }) => status === "fulfilled")) found.abort();
      else if (!found.signal.aborted) cancel = clock.after(lookEveryMs, () => void look());
    };
    let cancel = better.length > 0 ? clock.after(lookEveryMs, () => void look()) : () => undefined;
    const done = (): void => {
      cancel();
      found.abort();
    };
    return { signal: AbortSignal.any([this.#stop.signal, found.signal]), done };
  }

  #heard({ beat, executor }: Heartbeat): void {
    if (this.#waiting.length === 0 && !this.#writing) this.#beat = Math.max(this.#beat, beat);
    if (executor !== this.#state.executor && executor !== undefined)
      this.#state = { ...this.#state, executor };
  }

  /** Put aside until the disk has taken what came before; then all that waits goes at once. */
  async #take(changes: RevisionChanges): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#waiting.push(changes);
    this.#writing ??= this.#write();
    if (this.#waiting.length >= mostWaiting) await this.#writing;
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
        for (const changes of taken) for (const tell of this.#followers) tell(changes);
      }
    } catch (error) {
      this.#failure = error;
      this.#options.log.error("the copy of the ledger could not be written", { error });
    } finally {
      this.#writing = undefined;
    }
  }

  async #flushed(): Promise<void> {
    while (this.#writing) await this.#writing;
  }

  async #readAnew(feed: Feed, why: Position | string): Promise<void> {
    await this.#flushed();
    this.#failure = undefined;
    const { at, items } = await feed.snapshot();
    const first = this.position.incarnation === "";
    if (!first) this.#options.log.warn("the ledger is read anew", { why, from: this.position, at });
    const differing = await this.#differences(items);
    this.#beat = 0;
    const changes: Change[] = differing.filter(({ key, value }) => this.#file.get(key)?.value !== value);
    await this.#tell({ revision: at.revision, changes }, differing, at, feed.scope);
    this.#options.log.info("the ledger was read", { keys: this.keys, changed: changes.length, ...at });
  }

  async #tell(
    changes: RevisionChanges,
    puts: readonly KeyWrite[],
    position: Position,
    scope = this.#file.scope,
  ): Promise<void> {
    await this.#file.write(puts, position, scope);
    for (const tell of this.#followers) tell(changes);
  }

  async #mend(feed: Feed): Promise<readonly KeyWrite[]> {
    const at = this.#file.position;
    const { items } = await feed.snapshot(at.revision);
    const differing = await this.#differences(items);
    if (differing.length > 0) await this.#tell({ revision: at.revision, changes: differing }, differing, at);
    return differing;
  }

  /** Two lists in the same order, walked together. */
  async #differences(items: AsyncIterable<readonly KeyValue[]>): Promise<KeyWrite[]> {
    const puts: KeyWrite[] = [];
    const old = this.#file.scan("")[Symbol.iterator]();
    let before = old.next();
    for await (const page of items) {
      for (const { key, value, revision } of page) {
        while (!before.done && order(before.value.key, key) < 0) {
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
    await this.#flushed();
    const rewriting = this.#file.rewrite();
    this.#writing = rewriting.catch(() => undefined).then(() => this.#write());
    await rewriting;
  }

  #lost(error: unknown): void {
    const problem = errorMessage(error);
    if (this.#state.linked) this.#options.log.warn("the ledger is not followed", { problem });
    this.#feed = undefined;
    this.#state = { ...this.#state, linked: false, problem };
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

/** LMDB's and etcd's: of the bytes. */
const order = (a: string, b: string): number =>
  a === b ? 0 : Buffer.compare(Buffer.from(a), Buffer.from(b));
