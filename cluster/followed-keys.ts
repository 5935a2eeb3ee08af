// The copy of the keys that a box reads, and every change to it in order.
import type { Projection, Revision, RevisionChanges, StateStore } from "./store.ts";

/** A copy whose changes are told. */
export interface FollowedProjection extends Projection {
  /** Calls with each revision once it can be read here, in order, from now on. `tell` must not throw or wait. The answer stops the calls. */
  follow(tell: (changes: RevisionChanges) => void): () => void;
  close(): Promise<void>;
}

interface FeedParts {
  readonly store: Pick<StateStore, "watch">;
  readonly projection: Projection;
}

/** Makes a projection that can be followed, over a store that reads its own data at once. */
export function followed({ store, projection }: FeedParts): FollowedProjection {
  const followers = new Set<(changes: RevisionChanges) => void>();
  const stop = new AbortController();
  const watching = watch(store, projection.revision + 1, stop.signal, (changes) => {
    for (const tell of followers) tell(changes);
  });
  return {
    get: (key) => projection.get(key),
    scan: (prefix, options) => projection.scan(prefix, options),
    get revision() {
      return projection.revision;
    },
    follow: (tell) => {
      followers.add(tell);
      return () => followers.delete(tell);
    },
    close: async () => {
      stop.abort();
      await watching;
    },
  };
}

async function watch(
  store: Pick<StateStore, "watch">,
  from: Revision,
  signal: AbortSignal,
  tell: (changes: RevisionChanges) => void,
): Promise<void> {
  for await (const changes of store.watch("", from, signal)) tell(changes);
}
