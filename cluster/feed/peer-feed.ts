// Reads the store's change feed from a voting box. Used by boxes that run no etcd, and by a voting box whose
// own etcd is down.

import { RequestRejected } from "../peers/peer-reply.ts";
import type { Peers } from "../peers/peer-server.ts";
import {
  type Change,
  type KeyValue,
  metaKey,
  type Revision,
  RevisionCompacted,
  StoreUnavailable,
} from "../store.ts";
import { type Feed, StoreReplaced } from "./feed.ts";
import { executorField, type FeedLine, feedPaths } from "./feed-lines.ts";
import { decompressFeed } from "./feed-packing.ts";
import type { Position, Scope } from "./local-replica-file.ts";

/**
 * Creates a feed of store changes that is read from a voting box over the network. Each attempt to follow the
 * feed starts with `head()`, which calls `next` to pick another voting box.
 */
export function peerFeed(
  peers: Pick<Peers, "call">,
  next: () => string | undefined,
  scope: Scope = "shared",
): Feed {
  let node: string | undefined;
  const callVoter = (path: string, query: Record<string, string> = {}, signal?: AbortSignal) => {
    if (node === undefined) throw new StoreUnavailable("no box that votes is known");
    return peers.call(node, path, { query: { ...query, scope }, ...(signal ? { signal } : {}) });
  };
  return {
    scope,
    head: async () => {
      node = next();
      return (await callVoter(feedPaths.head)).json<Position>();
    },
    snapshot: async (revision) => {
      const lines = splitLines(
        (await callVoter(feedPaths.snapshot, revision === undefined ? {} : { at: String(revision) })).body,
      );
      const { value } = await lines.next();
      return { at: JSON.parse(value ?? "{}") as Position, items: readSnapshotPages(lines) };
    },
    changes: async function* (after, signal) {
      const query = { incarnation: after.incarnation, after: String(after.revision) };
      const reply = await callVoter(feedPaths.feed, query, signal).catch((error: unknown) => {
        throw error instanceof RequestRejected && error.code === "other-life" ? new StoreReplaced() : error;
      });
      for await (const text of splitLines(decompressFeed(reply.body))) {
        const line = JSON.parse(text) as FeedLine | { readonly gone: Revision };
        if ("gone" in line) throw new RevisionCompacted(line.gone);
        if ("b" in line) yield { beat: line.b, ...executorField(line.e) };
        else {
          const changes = line.c.map(([key, value]): Change => ({ key, value }));
          if (
            changes.some(({ key, value }) => key === metaKey && isOtherIncarnation(value, after.incarnation))
          )
            throw new StoreReplaced();
          yield { revision: line.r, changes };
        }
      }
      throw new StoreUnavailable("the box that relayed the ledger went away");
    },
  };
}

const isOtherIncarnation = (meta: string | undefined, incarnation: string): boolean =>
  meta === undefined || (JSON.parse(meta) as { incarnation?: string }).incarnation !== incarnation;

async function* readSnapshotPages(lines: AsyncGenerator<string>): AsyncGenerator<readonly KeyValue[]> {
  let count = 0;
  for await (const text of lines) {
    const line = JSON.parse(text) as
      | readonly (readonly [string, string, number])[]
      | { readonly end: number };
    if ("end" in line) {
      if (line.end !== count)
        throw new StoreUnavailable(`the snapshot has ${count} keys, and said ${line.end}`);
      return;
    }
    count += line.length;
    yield line.map(([key, value, revision]) => ({ key, value, revision }));
  }
  throw new StoreUnavailable("the snapshot was cut");
}

/** Far more than any revision needs: a transaction holds at most a million bytes. */
const maxLineBytes = 16 * 1024 * 1024;

async function* splitLines(body: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of body) {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      yield rest.toString("utf8", 0, end);
      rest = rest.subarray(end + 1);
    }
    if (rest.length > maxLineBytes) throw new StoreUnavailable("a line of the feed that does not end");
  }
}
