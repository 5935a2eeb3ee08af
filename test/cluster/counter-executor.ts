// A test command, "add n to these keys", for the executor that runs and commits commands. The sums reveal
// lost or repeated commands.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, beforeEach } from "node:test";
import {
  type CommitResult,
  createExecutor,
  type Decision,
  type EmbeddedStore,
  type Executor,
  openEmbeddedStore,
  type Projection,
  type ReadKey,
  type StateStore,
  type Transaction,
} from "#cluster/index.ts";

export interface Add {
  readonly keys: readonly string[];
  readonly amount: number;
  /** If true, the command is refused when a sum would go below 0. */
  readonly floor?: boolean;
  readonly fail?: boolean;
}

/** Decides the command; its outcome is the new sums, or "refused". */
function decide(command: Add, read: ReadKey): Decision<number[] | "refused"> {
  const reads = new Map<string, number>();
  const writes = new Map<string, string | undefined>();
  const sums: number[] = [];
  for (const key of command.keys) {
    const found = read(key);
    reads.set(key, found?.revision ?? 0);
    sums.push(Number(found?.value ?? 0) + command.amount);
    writes.set(key, String(sums.at(-1)));
  }
  if (command.fail) throw new Error("a bug in decide");
  if (command.floor && sums.some((sum) => sum < 0)) return { outcome: "refused", reads, writes: new Map() };
  return { outcome: sums, reads, writes };
}

export type CommitInterceptor = (
  commit: () => Promise<CommitResult>,
  transaction: Transaction,
  nth: number,
) => Promise<CommitResult>;

/** Wraps a store so that its commits are recorded and pass through `intercept`. */
function interceptCommits(
  store: StateStore,
  intercept: CommitInterceptor,
): StateStore & { commits: Transaction[] } {
  const commits: Transaction[] = [];
  return Object.assign(Object.create(store) as StateStore, {
    commits,
    get: (key: string) => store.get(key),
    commit: (transaction: Transaction) => {
      commits.push(transaction);
      return intercept(() => store.commit(transaction), transaction, commits.length);
    },
  });
}

export const addCommand = (key: string, amount = 1): Add => ({ keys: [key], amount });

export interface CounterExecutor {
  readonly store: EmbeddedStore;
  executorOn(on: StateStore, projection?: Projection, more?: object): Executor<Add, number[] | "refused">;
  intercepted(intercept?: CommitInterceptor): StateStore & { commits: Transaction[] };
  value(key: string): Promise<number>;
}

/** Provides a real store for the calling test file, emptied before each test. */
export function setUpCounterStore(): CounterExecutor {
  const root = mkdtempSync(join(tmpdir(), "quoin-executor-"));
  let store: EmbeddedStore;
  before(async () => {
    store = await openEmbeddedStore({ directory: root });
  });
  after(async () => {
    await store.close();
    rmSync(root, { recursive: true });
  });
  beforeEach(async () => {
    for (;;) {
      const { items } = await store.range("", { limit: 500 });
      if (items.length === 0) return;
      await store.commit({ compares: [], writes: items.map(({ key }) => ({ key, value: undefined })) });
    }
  });
  return {
    get store() {
      return store;
    },
    executorOn: (on, projection = store.projection, more = {}) =>
      createExecutor<Add, number[] | "refused", number>({
        store: on,
        projection,
        decide,
        stamp: (order) => order,
        ...more,
      }),
    intercepted: (intercept = (commit) => commit()) => interceptCommits(store, intercept),
    value: async (key) => Number((await store.get(key))?.value ?? 0),
  };
}
