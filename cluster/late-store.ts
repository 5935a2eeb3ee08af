// A store that may not be there yet, or was lost and comes back: while it is away, requests fail at once with nothing written.
import type { ReadMarks } from "./read-marks.ts";
import { type StateStore, StoreUnavailable } from "./store.ts";
import { errorMessage } from "./error-message.ts";

export interface LateStore extends StateStore {
  /** Once it was opened. */
  readonly ready: Promise<void>;
}

/** Opens again and again until it is there. `reads` hears of each read at a past revision. */
export function lateStore(
  open: () => Promise<StateStore>,
  clock: { after(ms: number, act: () => void): () => void },
  reads?: Pick<ReadMarks, "mark">,
  everyMs = 200,
): LateStore {
  let store: StateStore | undefined;
  let why = "it has not been opened yet";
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
      why = errorMessage(error);
      if (!closed) cancel = clock.after(everyMs, () => void attempt());
    }
  };
  void attempt();
  const there = (): StateStore => {
    if (!store) throw new StoreUnavailable(`the store is not there: ${why}`);
    return store;
  };
  return {
    ready,
    commit: async (transaction) => there().commit(transaction),
    range: async (prefix, options) => {
      if (options?.at !== undefined) reads?.mark(options.at);
      return there().range(prefix, options);
    },
    get: async (key) => there().get(key),
    watch: (prefix, from, signal) => there().watch(prefix, from, signal),
    compact: async (revision) => there().compact(revision),
    status: async () => there().status(),
    close: async () => {
      closed = true;
      cancel();
      await store?.close();
    },
  };
}
