// Relays a voter's changes to observers, each revision written once for all who listen. A slow one costs no memory here: revisions that are
// no longer kept are read from the store for it.
import { type Heartbeat, type Feed, StoreReplaced, storeFeed } from "./feed.ts";
import { executorOf, lineOf, paths } from "./feed-lines.ts";
import { packed } from "./feed-packing.ts";
import type { PeerAnswer, PeerCall, Peers } from "./peers.ts";
import type { Position } from "./projection-file.ts";
import {
  AmbiguousOutcome,
  RevisionCompacted,
  type Revision,
  type RevisionChanges,
  type StateStore,
  StoreUnavailable,
} from "./store.ts";

export interface RelayOptions {
  readonly store: Pick<StateStore, "range" | "watch">;
  /** Says which keys other boxes are shown. */
  readonly shows: (key: string) => boolean;
  readonly isVoter: (node: string) => boolean;
  readonly executor: () => string | undefined;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

/** Interval of heartbeats, which tell every listener which box is the executor and that the connection is alive. */
const beatMs = 1_000;
/** Kept for those who are a little behind, in characters; some minutes of a busy school. */
const mostKept = 4 * 1024 * 1024;

interface RelayedRevision {
  readonly revision: Revision;
  readonly line: string;
}

/** One watch of the store for all observers. */
export class Relay {
  readonly #options: RelayOptions;
  readonly #stop = new AbortController();
  /** Consecutive: nothing between the first and the last is missing. */
  #kept: RelayedRevision[] = [];
  #length = 0;
  /** The newest revision seen, shown or not; and the last before what is kept. */
  #newest: Revision = 0;
  #keptAfter: Revision = 0;
  #incarnation: string | undefined;
  readonly #sleepers = new Set<() => void>();
  #beats = 0;
  #cancelBeat: () => void = () => undefined;

  constructor(options: RelayOptions) {
    this.#options = options;
    void this.#run();
    this.#beat();
  }

  serve(peers: Pick<Peers, "serve">): void {
    const { store, shows, isVoter } = this.#options;
    const shared = storeFeed(store, shows);
    const all = storeFeed(store);
    // Only voters get everything. A box that is not known to vote yet is told so: a part must not be taken for the whole.
    const fed =
      (answer: (call: PeerCall, feed: Feed) => Promise<PeerAnswer>) =>
      async (call: PeerCall): Promise<PeerAnswer> => {
        if (call.query.get("scope") !== "all") return answer(call, shared);
        if (isVoter(call.node)) return answer(call, all);
        return {
          status: 403,
          body: { code: "no-voter", problem: "this box does not vote, as far as is known here" },
        };
      };
    peers.serve(paths.head, async () => ({ body: await shared.head() }));
    peers.serve(
      paths.snapshot,
      fed(async (call, feed) => snapshotAnswer(feed, call.query)),
    );
    peers.serve(
      paths.feed,
      fed((call, feed) => this.#answer(call, feed)),
    );
  }

  close(): void {
    this.#stop.abort();
    this.#cancelBeat();
    this.#wake();
  }

  async #answer({ query, signal }: PeerCall, feed: Feed): Promise<PeerAnswer> {
    const after: Position = {
      incarnation: query.get("incarnation") ?? "",
      revision: Number(query.get("after") ?? 0),
    };
    if (this.#incarnation === undefined)
      return {
        status: 503,
        body: { code: "not-yet", problem: "this box does not follow the ledger itself now" },
      };
    if (after.incarnation !== this.#incarnation || after.revision > this.#newest)
      return { status: 409, body: { code: "other-life", problem: "the ledger is another one now" } };
    const ended = AbortSignal.any([signal, this.#stop.signal]);
    const body =
      feed.scope === "all" ? this.#withBeats(feed.changes(after, ended), ended) : this.#lines(after, ended);
    const headers = { "content-type": "application/x-ndjson" };
    // Older boxes do not ask for compression.
    if (query.get("packed") !== "1") return { headers, body };
    return { headers: { ...headers, "content-encoding": "deflate" }, body: packed(body) };
  }

  /** Straight from the store: only another voter whose own is away asks for this. */
  async *#withBeats(
    changes: AsyncIterable<RevisionChanges | Heartbeat>,
    signal: AbortSignal,
  ): AsyncGenerator<string> {
    const source = changes[Symbol.asyncIterator]();
    let at = 0;
    for (let next = source.next(); !signal.aborted; ) {
      const come = await Promise.race([next, this.#sleep(signal).then(() => undefined)]);
      if (come?.done) return;
      if (come) {
        at = "beat" in come.value ? come.value.beat : come.value.revision;
        yield lineOf(come.value);
        next = source.next();
      } else yield lineOf({ beat: at, ...executorOf(this.#options.executor()) });
    }
  }

  async *#lines(after: Position, signal: AbortSignal): AsyncGenerator<string> {
    let at = after.revision;
    try {
      if (at < this.#keptAfter) {
        // Too far behind for what is kept: from the store, until it has caught up.
        for await (const next of storeFeed(this.#options.store, this.#options.shows).changes(after, signal)) {
          yield lineOf(next);
          at = "beat" in next ? next.beat : next.revision;
          if (at >= this.#keptAfter) break;
        }
      }
    } catch (error) {
      if (error instanceof RevisionCompacted) return yield `${JSON.stringify({ gone: error.compacted })}\n`;
      throw error;
    }
    const { incarnation } = after;
    for (let beats = -1; !signal.aborted && this.#incarnation === incarnation; ) {
      if (at < this.#keptAfter) return; // slower than what comes: it begins again from where it is
      const next = this.#keptFrom(at);
      if (next.length > 0) {
        at = next.at(-1)?.revision ?? at;
        yield next.map(({ line }) => line).join("");
      } else if (beats !== this.#beats) {
        beats = this.#beats;
        at = Math.max(at, this.#newest);
        yield lineOf({ beat: at, ...executorOf(this.#options.executor()) });
      } else await this.#sleep(signal);
    }
  }

  #keptFrom(after: Revision): readonly RelayedRevision[] {
    let low = 0;
    for (let high = this.#kept.length; low < high; ) {
      const middle = (low + high) >> 1;
      if ((this.#kept[middle]?.revision ?? 0) <= after) low = middle + 1;
      else high = middle;
    }
    return this.#kept.slice(low);
  }

  async #run(): Promise<void> {
    const { store, shows, clock } = this.#options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        const feed = storeFeed(store, shows);
        const head = await feed.head();
        this.#begin(head);
        for await (const next of feed.changes(head, signal)) this.#take(next);
      } catch (error) {
        if (
          error instanceof StoreReplaced ||
          error instanceof StoreUnavailable ||
          error instanceof AmbiguousOutcome ||
          error instanceof RevisionCompacted
        ) {
          this.#incarnation = undefined;
          this.#wake();
        } else throw error;
      }
      await new Promise<void>((resolve) => clock.after(beatMs, resolve));
    }
  }

  #begin({ incarnation, revision }: Position): void {
    this.#kept = [];
    this.#length = 0;
    this.#incarnation = incarnation;
    this.#newest = revision;
    this.#keptAfter = revision;
    this.#wake();
  }

  #take(next: RevisionChanges | Heartbeat): void {
    this.#newest = "beat" in next ? next.beat : next.revision;
    if ("beat" in next) return;
    const line = lineOf(next);
    this.#kept.push({ revision: next.revision, line });
    this.#length += line.length;
    while (this.#length > mostKept && this.#kept.length > 1) {
      const gone = this.#kept.shift();
      this.#length -= gone?.line.length ?? 0;
      this.#keptAfter = gone?.revision ?? this.#keptAfter;
    }
    this.#wake();
  }

  #beat(): void {
    this.#cancelBeat = this.#options.clock.after(beatMs, () => {
      this.#beats++;
      this.#wake();
      this.#beat();
    });
  }

  #wake(): void {
    for (const wake of [...this.#sleepers]) wake();
  }

  #sleep(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const wake = (): void => {
        this.#sleepers.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#sleepers.add(wake);
      signal.addEventListener("abort", wake, { once: true });
    });
  }
}

async function snapshotAnswer(feed: Feed, query: URLSearchParams): Promise<PeerAnswer> {
  const asked = query.get("at");
  const { at, items } = await feed.snapshot(asked === null ? undefined : Number(asked));
  return {
    headers: { "content-type": "application/x-ndjson" },
    body: (async function* () {
      yield `${JSON.stringify(at)}\n`;
      let count = 0;
      for await (const page of items) {
        count += page.length;
        yield `${JSON.stringify(page.map(({ key, value, revision }) => [key, value, revision]))}\n`;
      }
      yield `${JSON.stringify({ end: count })}\n`;
    })(),
  };
}
