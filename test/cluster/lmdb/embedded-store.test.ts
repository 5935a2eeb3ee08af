// Runs the store conformance suite on the embedded engine.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openEmbeddedStore, StoreUnavailable } from "#cluster/index.ts";
import { testStoreConformance } from "../store-conformance.ts";

testStoreConformance("embedded store", async () => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-store-"));
  let store = await openEmbeddedStore({ directory });
  return {
    store,
    reopen: async () => {
      await store.close();
      store = await openEmbeddedStore({ directory });
      return store;
    },
    destroy: async () => {
      await store.close();
      await rm(directory, { recursive: true });
    },
  };
});

test("the embedded database's status gives its engine's name, its revision and its number of keys", async () => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-store-"));
  const store = await openEmbeddedStore({ directory });
  await store.commit({ compares: [], writes: [{ key: "/q/a", value: "1" }] });
  const { engine, revision, keys } = await store.status();
  assert.deepEqual({ engine, revision, keys }, { engine: "embedded", revision: 1, keys: 1 });
  await store.close();
  await rm(directory, { recursive: true });
});

test("a closed store refuses reads instead of using LMDB's freed transaction", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-store-"));
  t.after(() => rm(directory, { recursive: true }));
  const store = await openEmbeddedStore({ directory });
  await store.close();
  assert.throws(() => store.projection.get("/q/a"), StoreUnavailable);
  assert.throws(() => [...store.projection.scan("/q/")], StoreUnavailable);
});
