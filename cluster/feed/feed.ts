// The change feed, from which a box builds its local copy of the store's keys. A voter (a box that runs etcd)
// reads the feed directly from the store. Any other box receives the feed from a voter's daemon.

import {
  type KeyValue,
  metaKey,
  type Revision,
  type RevisionChanges,
  type StateStore,
  StoreUnavailable,
} from "../store.ts";
import type { Position, Scope } from "./local-replica-file.ts";

/**
 * Says that nothing changed up to revision `beat`. `executor`, if known, is the box that currently runs the
 * cluster's commands.
 */
export interface Heartbeat {
  readonly beat: number;
  readonly executor?: string;
}

export interface Snapshot {
  readonly at: Position;
  /** The entries, in byte order of the keys. */
  readonly items: AsyncIterable<readonly KeyValue[]>;
}

export interface Feed {
  readonly scope: Scope;
  /**
   * Returns the store's newest revision and its incarnation, an id that changes when the store is restored or
   * recreated.
   */
  head(): Promise<Position>;
  /** Returns all of this feed's keys at revision `at`, by default the newest. Throws RevisionCompacted. */
  snapshot(at?: Revision): Promise<Snapshot>;
  /**
   * Yields, whole and in order, each later revision that changed this feed's keys. Throws RevisionCompacted,
   * StoreUnavailable or {@link StoreReplaced}.
   */
  changes(after: Position, signal: AbortSignal): AsyncIterable<RevisionChanges | Heartbeat>;
}

/**
 * Thrown when a reader asks to continue the change feed from a position in a store that has since been
 * restored, recovered or recreated. Such a store has a new id (its incarnation), and the old positions are
 * not valid in it.
 */
export class StoreReplaced extends Error {
  override readonly name = "OtherLife";
}

const snapshotPageSize = 500;

/**
 * Creates a change feed that reads directly from a store. `shared` selects the store keys that non-voting
 * boxes may receive. Without `shared`, the feed carries all keys.
 */
export function storeFeed(
  store: Pick<StateStore, "range" | "watch">,
  shared?: (key: string) => boolean,
): Feed {
  const isShared = shared ?? (() => true);
  const head = async (): Promise<Position> => {
    const { revision, items } = await store.range(metaKey, { limit: 1 });
    return { incarnation: incarnationOf(items[0]?.value), revision };
  };
  return {
    scope: shared ? "shared" : "all",
    head,
    snapshot: async (revision) => {
      const now = await head();
      const at = { ...now, revision: revision ?? now.revision };
      return { at, items: readItemsAt(store, at.revision, isShared) };
    },
    changes: async function* (after, signal) {
      const now = await head();
      if (now.incarnation !== after.incarnation || now.revision < after.revision) throw new StoreReplaced();
      for await (const { revision, changes } of store.watch("", after.revision + 1, signal)) {
        const meta = changes.find(({ key }) => key === metaKey);
        if (meta && incarnationOf(meta.value) !== after.incarnation) throw new StoreReplaced();
        const shared = changes.filter(({ key }) => isShared(key));
        yield shared.length > 0 ? { revision, changes: shared } : { beat: revision };
      }
    },
  };
}

async function* readItemsAt(
  store: Pick<StateStore, "range">,
  at: number,
  isShared: (key: string) => boolean,
): AsyncGenerator<readonly KeyValue[]> {
  for (let after: string | undefined; ;) {
    const { items } = await store.range("", {
      at,
      limit: snapshotPageSize,
      ...(after === undefined ? {} : { after }),
    });
    const shared = items.filter(({ key }) => isShared(key));
    if (shared.length > 0) yield shared;
    after = items.at(-1)?.key;
    if (items.length < snapshotPageSize) return;
  }
}

/**
 * Reads the store's incarnation (an id that changes when the store is restored or recreated) from its meta
 * record. Throws {@link StoreUnavailable} if the id is missing: the store is then still being created and
 * must not be read.
 */
export function incarnationOf(meta: string | undefined): string {
  const { incarnation } = meta === undefined ? {} : (JSON.parse(meta) as { incarnation?: string });
  if (incarnation === undefined) throw new StoreUnavailable("this store is still being made");
  return incarnation;
}
