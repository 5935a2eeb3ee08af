// Wraps a store that may not be reachable yet. Until it has been opened, requests fail at once and write
// nothing.

import { errorMessage } from "./error-message.ts";
import type { ReadMarks } from "./feed/read-marks.ts";
import { type StateStore, StoreUnavailable } from "./store.ts";

export interface LateStore extends StateStore {
  /** Resolves once the store has been opened. */
  readonly ready: Promise<void>;
}

/** Retries `open` until it succeeds. Each read at a past revision is reported to `reads`. */
export function createLateStore(
  open: () => Promise<StateStore>,
  clock: { after(ms: number, act: () => void): () => void },
  reads?: Pick<ReadMarks, "mark">,
  retryMs = 200,
): LateStore {
  let store: StateStore | undefined;
  let lastFailure = "it has not been opened yet";
  let closed = false;
  let cancel = (): void => undefined;
  const { promise: ready, resolve } = Promise.withResolvers<void>();
  const attempt = async (): Promise<void> => {
    try {
      const opened = await open();
      if (closed) return await opened.close();
      store = opened;
      resolve();
    } catch (error) {
      lastFailure = errorMessage(error);
      if (!closed) cancel = clock.after(retryMs, () => void attempt());
    }
  };
  void attempt();
  const requireStore = (): StateStore => {
    if (!store) throw new StoreUnavailable(`the store is not there: ${lastFailure}`);
    return store;
  };
  return {
    ready,
    commit: async (transaction) => requireStore().commit(transaction),
    range: async (prefix, options) => {
      if (options?.at !== undefined) reads?.mark(options.at);
      return requireStore().range(prefix, options);
    },
    get: async (key) => requireStore().get(key),
    watch: (prefix, from, signal) => requireStore().watch(prefix, from, signal),
    compact: async (revision) => requireStore().compact(revision),
    status: async () => requireStore().status(),
    close: async () => {
      closed = true;
      cancel();
      await store?.close();
    },
  };
}
