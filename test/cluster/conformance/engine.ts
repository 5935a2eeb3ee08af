// Types and helpers through which the conformance tests use a store engine.
import assert from "node:assert/strict";
import type { KeyValue, RevisionChanges, StateStore } from "#cluster/index.ts";

export interface OpenedStore {
  readonly store: StateStore;
  /** Closes the store and opens it again on the same data. */
  reopen(): Promise<StateStore>;
  destroy(): Promise<void>;
}

/** Gives a test a fresh, empty store. */
export type WithStore = (
  act: (store: StateStore, opened: OpenedStore) => Promise<void>,
) => () => Promise<void>;

export const put = (key: string, value: string | undefined) => ({ key, value });
export const atRevision = (key: string, revision: number) => ({ key, revision });

/** Commits the writes, which must succeed, and returns the revision. */
export async function commitWrites(
  store: StateStore,
  ...writes: { key: string; value: string | undefined }[]
): Promise<number> {
  const answer = await store.commit({ compares: [], writes });
  assert.equal(answer.committed, true);
  return answer.revision;
}

/** Returns the first `count` revisions that a watch delivers. */
export async function collectWatch(
  store: StateStore,
  prefix: string,
  from: number,
  count: number,
): Promise<RevisionChanges[]> {
  const stop = new AbortController();
  const seen: RevisionChanges[] = [];
  for await (const changes of store.watch(prefix, from, stop.signal)) {
    seen.push(changes);
    if (seen.length >= count) break;
  }
  stop.abort();
  return seen;
}

export const keysOf = (items: readonly KeyValue[]): string[] => items.map(({ key }) => key);
