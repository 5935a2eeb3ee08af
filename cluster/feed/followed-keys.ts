// A box's local copy of the store's keys, with a subscription that delivers their changes in order.
import type { Projection, Revision, RevisionChanges, StateStore } from "../store.ts";

/** A local copy of the store's keys whose changes can be subscribed to. */
export interface FollowedProjection extends Projection {
  /**
   * Calls `listener` with each new revision, in order, once it can be read here. `listener` must not throw or
   * block. Returns a function that unsubscribes.
   */
  follow(listener: (changes: RevisionChanges) => void): () => void;
  close(): Promise<void>;
}

interface FeedParts {
  readonly store: Pick<StateStore, "watch">;
  readonly projection: Projection;
}

/** Adds change subscriptions to `projection`, the synchronous view of a store's own keys. */
export function followProjection({ store, projection }: FeedParts): FollowedProjection {
  const followers = new Set<(changes: RevisionChanges) => void>();
  const stop = new AbortController();
  const watching = watchStore(store, projection.revision + 1, stop.signal, (changes) => {
    for (const listener of followers) listener(changes);
  });
  return {
    get: (key) => projection.get(key),
    scan: (prefix, options) => projection.scan(prefix, options),
    get revision() {
      return projection.revision;
    },
    follow: (listener) => {
      followers.add(listener);
      return () => followers.delete(listener);
    },
    close: async () => {
      stop.abort();
      await watching;
    },
  };
}

async function watchStore(
  store: Pick<StateStore, "watch">,
  from: Revision,
  signal: AbortSignal,
  listener: (changes: RevisionChanges) => void,
): Promise<void> {
  for await (const changes of store.watch("", from, signal)) listener(changes);
}
