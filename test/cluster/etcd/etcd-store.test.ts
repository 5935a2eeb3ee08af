// Runs the store conformance suite on a real etcd, and tests that an unusable etcd is refused.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { EtcdClient } from "#cluster/etcd/etcd-client.ts";
import { openEtcdStore } from "#cluster/etcd/etcd-store.ts";
import { AmbiguousOutcome, RevisionCompacted, StoreUnavailable } from "#cluster/index.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { type Etcd, startEtcd } from "#test/fakes/etcd.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { commitWrites, put } from "../conformance/engine.ts";
import { testStoreConformance } from "../store-conformance.ts";

const skip = needs("etcd");

if (!skip)
  testStoreConformance(
    "etcd store",
    async () => {
      const etcd = await startEtcd();
      let store = await etcd.open();
      return {
        store,
        reopen: async () => {
          await store.close();
          await etcd.restart();
          store = await etcd.open();
          return store;
        },
        destroy: async () => {
          await store.close();
          await etcd.stop();
        },
      };
    },
    isSweep ? 25 : 5,
  );

const withEtcd = (act: (etcd: Etcd) => Promise<void>) => async () => {
  const etcd = await startEtcd();
  try {
    await act(etcd);
  } finally {
    await etcd.stop();
  }
};

test(
  "the etcd database's status gives its engine's name, its revision, its number of keys and its size",
  { skip },
  withEtcd(async (etcd) => {
    const store = await etcd.open();
    await commitWrites(store, put("/q/a", "1"));
    const { engine, revision, keys, compacted, bytes } = await store.status();
    assert.deepEqual(
      { engine, revision, keys, compacted },
      { engine: "etcd", revision: 1, keys: 1, compacted: 0 },
    );
    assert.ok(bytes > 0);
    await store.close();
  }),
);

test(
  "a subscription to etcd's changes fails when its server stops, and resumes without gaps or duplicates",
  { skip },
  withEtcd(async (etcd) => {
    const store = await etcd.open();
    const seen: number[] = [];
    const follow = async (from: number, upTo: number): Promise<void> => {
      const stop = new AbortController();
      for await (const { revision } of store.watch("", from, stop.signal))
        if (seen.push(revision) === upTo) stop.abort();
    };
    const first = assert.rejects(follow(1, 60), StoreUnavailable);
    for (let i = 1; i <= 20; i++) await commitWrites(store, put("a", `${i}`));
    await etcd.restart();
    await first;
    const other = await etcd.open();
    for (let i = 21; i <= 60; i++) await commitWrites(other, put("a", `${i}`));
    await follow(seen.length + 1, 60);
    assert.deepEqual(
      seen,
      Array.from({ length: 60 }, (_, i) => i + 1),
    );
    await Promise.all([store.close(), other.close()]);
  }),
);

test(
  "an etcd watch that starts at the compacted revision is told to reload all data, so that it misses no deletion",
  { skip },
  withEtcd(async (etcd) => {
    const store = await etcd.open();
    await commitWrites(store, put("a", "1"));
    await commitWrites(store, put("a", undefined));
    await commitWrites(store, put("b", "1"));
    await store.compact(2);
    const first = async (from: number) => {
      for await (const changes of store.watch("", from, new AbortController().signal)) return changes;
      return undefined;
    };
    await assert.rejects(first(2), RevisionCompacted);
    assert.deepEqual(await first(3), { revision: 3, changes: [{ key: "b", value: "1" }] });
    await store.close();
  }),
);

test(
  "a range of etcd keys fetched in several requests is consistent despite concurrent writes",
  { skip },
  withEtcd(async (etcd) => {
    const store = await etcd.open();
    for (let part = 0; part < 5; part++)
      await commitWrites(store, ...Array.from({ length: 500 }, (_, i) => put(`k${part}-${i}`, "first")));
    const [ranged] = await Promise.all([
      store.range("k"),
      commitWrites(store, put("k0-0", "second"), put("k4-499", undefined)),
    ]);
    assert.equal(ranged.items.length, ranged.revision === 5 ? 2500 : 2499);
    assert.equal((await store.range("k", { at: 5 })).items.length, 2500);
    await store.close();
  }),
);

test("a write to an unreachable etcd is reported as definitely not applied", async () => {
  const address = `127.0.0.1:${await freePort()}`;
  await assert.rejects(openEtcdStore({ address, clock, timeoutMs: 2_000 }), StoreUnavailable);
});

test("a server that is not etcd causes an error within the timeout", {
  timeout: 10_000,
}, async () => {
  const server = createServer(
    (socket) => void socket.on("error", () => undefined).write("SSH-2.0-nonsense\r\n"),
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  await assert.rejects(
    openEtcdStore({ address: `127.0.0.1:${port}`, clock, timeoutMs: 1_000 }),
    StoreUnavailable,
  );
  server.close();
});

test("a write sent to a lost leader fails promptly with an unknown outcome", {
  timeout: 10_000,
}, async () => {
  const server = createServer((socket) => void socket.on("error", () => undefined)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  const first = new AbortController();
  const second = new AbortController();
  let reign = first.signal;
  const client = new EtcdClient({
    address: `127.0.0.1:${port}`,
    clock,
    timeoutMs: 60_000,
    reign: () => reign,
  });
  const put = {
    compare: [],
    success: [{ request_put: { key: Buffer.from("a"), value: Buffer.from("1") } }],
    failure: [],
  };
  const sent = client.transact(put);
  reign = second.signal;
  const later = client.transact(put);
  first.abort();
  await assert.rejects(sent, AmbiguousOutcome);
  second.abort();
  await assert.rejects(later, AmbiguousOutcome);
  client.close();
  server.close();
});
