// Relays the store's changes from a voting box to the non-voting boxes (observers). Each revision is encoded
// once and kept in one buffer for all listeners. A slow listener needs no extra memory: it is served from the
// store once the revisions it needs have left the buffer.

import type { PeerAnswer, PeerCall, Peers } from "../peers/peer-server.ts";
import {
  AmbiguousOutcome,
  type Revision,
  type RevisionChanges,
  RevisionCompacted,
  type StateStore,
  StoreUnavailable,
} from "../store.ts";
import { type Feed, type Heartbeat, StoreReplaced, storeFeed } from "./feed.ts";
import { encodeFeedLine, executorField, feedPaths } from "./feed-lines.ts";
import { compressFeed } from "./feed-packing.ts";
import type { Position } from "./local-replica-file.ts";

export interface RelayOptions {
  readonly store: Pick<StateStore, "range" | "watch">;
  /** Says whether a key is shared with boxes that do not vote. */
  readonly shows: (key: string) => boolean;
  readonly isVoter: (node: string) => boolean;
  readonly executor: () => string | undefined;
  readonly clock: { after(ms: number, act: () => void): () => void };
}

/**
 * Interval of heartbeats, which tell every listener which box is the executor and that the connection is
 * alive.
 */
const heartbeatMs = 1_000;
/** Size of the buffer for listeners that lag a little, in characters: a few minutes at a busy school. */
const maxBufferedChars = 4 * 1024 * 1024;

interface RelayedRevision {
  readonly revision: Revision;
  readonly line: string;
}

/** Sends the store's changes to all non-voting boxes, using a single watch of the store. */
export class Relay {
  readonly #options: RelayOptions;
  readonly #stop = new AbortController();
  /** The buffered revisions, without gaps. */
  #buffer: RelayedRevision[] = [];
  #bufferedChars = 0;
  /**
   * `#newest` is the newest revision seen, even if it changed no key that observers receive. `#bufferedAfter`
   * is the last revision before the buffer starts.
   */
  #newest: Revision = 0;
  #bufferedAfter: Revision = 0;
  #incarnation: string | undefined;
  readonly #waitingListeners = new Set<() => void>();
  #beats = 0;
  #cancelBeat: () => void = () => undefined;

  constructor(options: RelayOptions) {
    this.#options = options;
    void this.#run();
    this.#scheduleHeartbeat();
  }

  serve(peers: Pick<Peers, "serve">): void {
    const { store, shows, isVoter } = this.#options;
    const shared = storeFeed(store, shows);
    const all = storeFeed(store);
    // Only voting boxes may receive all store keys; the other boxes get a subset. Refuse a box that asks for
    // all keys but is not yet known to be a voter. Do not send it the subset instead, because it would take
    // that for the whole store.
    const withFeed =
      (answer: (call: PeerCall, feed: Feed) => Promise<PeerAnswer>) =>
      async (call: PeerCall): Promise<PeerAnswer> => {
        if (call.query.get("scope") !== "all") return answer(call, shared);
        if (isVoter(call.node)) return answer(call, all);
        return {
          status: 403,
          body: { code: "no-voter", problem: "this box does not vote, as far as is known here" },
        };
      };
    peers.serve(feedPaths.head, async () => ({ body: await shared.head() }));
    peers.serve(
      feedPaths.snapshot,
      withFeed(async (call, feed) => serveSnapshot(feed, call.query)),
    );
    peers.serve(
      feedPaths.feed,
      withFeed((call, feed) => this.#serveFeed(call, feed)),
    );
  }

  close(): void {
    this.#stop.abort();
    this.#cancelBeat();
    this.#wake();
  }

  async #serveFeed({ query, signal }: PeerCall, feed: Feed): Promise<PeerAnswer> {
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
      feed.scope === "all"
        ? this.#withHeartbeats(feed.changes(after, ended), ended)
        : this.#sharedLines(after, ended);
    const headers = { "content-type": "application/x-ndjson", "content-encoding": "deflate" };
    return { headers, body: compressFeed(body) };
  }

  /**
   * Streams all keys straight from the store, adding heartbeats. Only a voter whose own etcd is down asks for
   * this.
   */
  async *#withHeartbeats(
    changes: AsyncIterable<RevisionChanges | Heartbeat>,
    signal: AbortSignal,
  ): AsyncGenerator<string> {
    const source = changes[Symbol.asyncIterator]();
    let at = 0;
    for (let next = source.next(); !signal.aborted;) {
      const received = await Promise.race([next, this.#sleep(signal).then(() => undefined)]);
      if (received?.done) return;
      if (received) {
        at = "beat" in received.value ? received.value.beat : received.value.revision;
        yield encodeFeedLine(received.value);
        next = source.next();
      } else yield encodeFeedLine({ beat: at, ...executorField(this.#options.executor()) });
    }
  }

  async *#sharedLines(after: Position, signal: AbortSignal): AsyncGenerator<string> {
    let at = after.revision;
    try {
      if (at < this.#bufferedAfter) {
        // The listener is behind the buffer: read from the store until it has caught up.
        for await (const next of storeFeed(this.#options.store, this.#options.shows).changes(after, signal)) {
          yield encodeFeedLine(next);
          at = "beat" in next ? next.beat : next.revision;
          if (at >= this.#bufferedAfter) break;
        }
      }
    } catch (error) {
      if (error instanceof RevisionCompacted) return yield `${JSON.stringify({ gone: error.compacted })}\n`;
      throw error;
    }
    const { incarnation } = after;
    for (let beats = -1; !signal.aborted && this.#incarnation === incarnation;) {
      // the listener fell behind the buffer; end the stream so that it reconnects from its position
      if (at < this.#bufferedAfter) return;
      const next = this.#bufferedSince(at);
      if (next.length > 0) {
        at = next.at(-1)?.revision ?? at;
        yield next.map(({ line }) => line).join("");
      } else if (beats !== this.#beats) {
        beats = this.#beats;
        at = Math.max(at, this.#newest);
        yield encodeFeedLine({ beat: at, ...executorField(this.#options.executor()) });
      } else await this.#sleep(signal);
    }
  }

  #bufferedSince(after: Revision): readonly RelayedRevision[] {
    let low = 0;
    for (let high = this.#buffer.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((this.#buffer[middle]?.revision ?? 0) <= after) low = middle + 1;
      else high = middle;
    }
    return this.#buffer.slice(low);
  }

  async #run(): Promise<void> {
    const { store, shows, clock } = this.#options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        const feed = storeFeed(store, shows);
        const head = await feed.head();
        this.#begin(head);
        for await (const next of feed.changes(head, signal)) this.#append(next);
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
      await new Promise<void>((resolve) => clock.after(heartbeatMs, resolve));
    }
  }

  #begin({ incarnation, revision }: Position): void {
    this.#buffer = [];
    this.#bufferedChars = 0;
    this.#incarnation = incarnation;
    this.#newest = revision;
    this.#bufferedAfter = revision;
    this.#wake();
  }

  #append(next: RevisionChanges | Heartbeat): void {
    this.#newest = "beat" in next ? next.beat : next.revision;
    if ("beat" in next) return;
    const line = encodeFeedLine(next);
    this.#buffer.push({ revision: next.revision, line });
    this.#bufferedChars += line.length;
    while (this.#bufferedChars > maxBufferedChars && this.#buffer.length > 1) {
      const evicted = this.#buffer.shift();
      this.#bufferedChars -= evicted?.line.length ?? 0;
      this.#bufferedAfter = evicted?.revision ?? this.#bufferedAfter;
    }
    this.#wake();
  }

  #scheduleHeartbeat(): void {
    this.#cancelBeat = this.#options.clock.after(heartbeatMs, () => {
      this.#beats++;
      this.#wake();
      this.#scheduleHeartbeat();
    });
  }

  #wake(): void {
    for (const wake of [...this.#waitingListeners]) wake();
  }

  #sleep(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const wake = (): void => {
        this.#waitingListeners.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#waitingListeners.add(wake);
      signal.addEventListener("abort", wake, { once: true });
    });
  }
}

async function serveSnapshot(feed: Feed, query: URLSearchParams): Promise<PeerAnswer> {
  const requestedRevision = query.get("at");
  const { at, items } = await feed.snapshot(
    requestedRevision === null ? undefined : Number(requestedRevision),
  );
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
