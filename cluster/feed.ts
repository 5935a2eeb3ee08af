// Sources of a copy of the keys: the store itself on a voter, a voter's daemon on any other box.
import { metaKey } from "./store-move.ts";
import type { Position, Scope } from "./projection-file.ts";
import {
  type KeyValue,
  type Revision,
  type RevisionChanges,
  type StateStore,
  StoreUnavailable,
} from "./store.ts";

/** Message that nothing changed up to this revision, with the current executor, as far as is known. */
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
  /** The store's life, and its newest revision. */
  head(): Promise<Position>;
  /** All that this feed shows, at one revision: the newest, or that one. Throws Compacted. */
  snapshot(at?: Revision): Promise<Snapshot>;
  /** Each later revision that touched what this feed shows, whole and in order. Throws Compacted, Unavailable or {@link StoreReplaced}. */
  changes(after: Position, signal: AbortSignal): AsyncIterable<RevisionChanges | Heartbeat>;
}

/** The store is not the one that position is of: it was restored, recovered or begun anew. */
export class StoreReplaced extends Error {
  override readonly name = "OtherLife";
}

const keysAtOnce = 500;

/** The feed of a store itself. `shows`: which keys are shared with boxes that do not vote; all are shown without it. */
export function storeFeed(
  store: Pick<StateStore, "range" | "watch">,
  shared?: (key: string) => boolean,
): Feed {
  const shows = shared ?? (() => true);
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
      return { at, items: itemsAt(store, at.revision, shows) };
    },
    changes: async function* (after, signal) {
      const now = await head();
      if (now.incarnation !== after.incarnation || now.revision < after.revision) throw new StoreReplaced();
      for await (const { revision, changes } of store.watch("", after.revision + 1, signal)) {
        const meta = changes.find(({ key }) => key === metaKey);
        if (meta && incarnationOf(meta.value) !== after.incarnation) throw new StoreReplaced();
        const shown = changes.filter(({ key }) => shows(key));
        yield shown.length > 0 ? { revision, changes: shown } : { beat: revision };
      }
    },
  };
}

async function* itemsAt(
  store: Pick<StateStore, "range">,
  at: number,
  shows: (key: string) => boolean,
): AsyncGenerator<readonly KeyValue[]> {
  for (let after: string | undefined; ; ) {
    const { items } = await store.range("", {
      at,
      limit: keysAtOnce,
      ...(after === undefined ? {} : { after }),
    });
    const shown = items.filter(({ key }) => shows(key));
    if (shown.length > 0) yield shown;
    after = items.at(-1)?.key;
    if (items.length < keysAtOnce) return;
  }
}

/**
 * Reads the incarnation from a store's head.
 * Throws {@link StoreUnavailable} where there is none: nothing may be read from a store that is still being made.
 */
export function incarnationOf(meta: string | undefined): string {
  const { incarnation } = meta === undefined ? {} : (JSON.parse(meta) as { incarnation?: string });
  if (incarnation === undefined) throw new StoreUnavailable("this store is still being made");
  return incarnation;
}
