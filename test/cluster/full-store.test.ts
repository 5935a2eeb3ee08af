// Tests that the store reports each transaction's true outcome when its etcd is full. With several concurrent
// writers, etcd applies some transactions even though it answers them with an error.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EtcdClient } from "#cluster/etcd/etcd-client.ts";
import { AmbiguousOutcome, type StateStore, StoreUnavailable } from "#cluster/index.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { startEtcd } from "#test/fakes/etcd.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { commitWrites, put } from "./conformance/engine.ts";

const skip = needs("etcd");

/** Small enough to fill within a second. */
const storeBytes = 4 * 1024 * 1024;
const writers = 16;

interface WrittenKeys {
  readonly committed: readonly string[];
  readonly refused: readonly string[];
  readonly unknown: readonly string[];
}

/**
 * Keeps writing one key until the store has refused it repeatedly. Returns the written values, grouped by
 * reported outcome.
 */
async function fill(store: StateStore, key: string, life: number): Promise<WrittenKeys> {
  const outcomes = { committed: [] as string[], refused: [] as string[], unknown: [] as string[] };
  for (let n = 0; outcomes.refused.length + outcomes.unknown.length < 3; n++) {
    const value = `${life}.${n}`.padEnd(8_000, ".");
    const revision = (await store.get(key))?.revision ?? 0;
    try {
      const { committed } = await store.commit({
        compares: [{ key, revision }],
        writes: [
          { key, value },
          { key: `${key}/${life}.${n}`, value: "" },
        ],
      });
      assert.ok(committed);
      outcomes.committed.push(`${life}.${n}`);
    } catch (error) {
      assert.ok(error instanceof StoreUnavailable || error instanceof AmbiguousOutcome, String(error));
      (error instanceof StoreUnavailable ? outcomes.refused : outcomes.unknown).push(`${life}.${n}`);
    }
  }
  return outcomes;
}

test("a full etcd store reports correctly whether each transaction was applied", {
  skip,
}, async (t) => {
  const etcd = await startEtcd({ storeBytes });
  t.after(() => etcd.stop());
  const store = await etcd.open();
  const client = new EtcdClient({ address: new URL(etcd.member.client).host, clock });
  const keys = Array.from({ length: writers }, (_, i) => `writer${i}`);
  for (const key of keys) await commitWrites(store, put(key, ""));
  let refused = 0;
  for (let life = 0; life < (isSweep ? 5 : 2); life++) {
    const outcomes = await Promise.all(keys.map((key) => fill(store, key, life)));
    for (const [i, key] of keys.entries()) {
      const there = new Set(
        (await store.range(`${key}/${life}.`)).items.map((item) => item.key.slice(key.length + 1)),
      );
      const { committed, refused: not, unknown } = outcomes[i] as WrittenKeys;
      assert.deepEqual(
        not.filter((one) => there.has(one)),
        [],
        "told as not written, and there",
      );
      assert.deepEqual(
        committed.filter((one) => !there.has(one)),
        [],
        "told as written, and not there",
      );
      assert.deepEqual(unknown, [], "what can be found out is not left open");
      refused += not.length;
    }
    await store.compact((await store.status()).revision);
    await client.defragment();
    for (const alarm of await client.alarms()) await client.disarm(alarm);
  }
  assert.ok(refused >= writers);
  client.close();
  await store.close();
});
