// Tests copying one key-value store into another. The copy must be complete and equal to the original. It
// counts as valid only once one special record, the head record, has been written to it.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import {
  AmbiguousOutcome,
  dumpStore,
  type EmbeddedStore,
  openEmbeddedStore,
  type StateStore,
  StoreDamaged,
} from "#cluster/index.ts";
import { metaKey } from "#cluster/store.ts";
import { readDump } from "#cluster/store-dump.ts";
import { copyStore, fillStore, moveToEtcd } from "#cluster/store-migration.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { startEtcd } from "#test/fakes/etcd.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { commitWrites, put } from "./conformance/engine.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-move-"));
after(() => rmSync(root, { recursive: true }));
let opened = 0;
const openFreshStore = () => openEmbeddedStore({ directory: join(root, `${opened++}`) });

async function linesOf(store: StateStore): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of dumpStore(store)) lines.push(line);
  return lines;
}

const isHead = (line: string): boolean => line.includes('"quoin":') || line.includes(`"${metaKey}"`);
const contents = async (store: StateStore): Promise<string[]> =>
  (await linesOf(store)).filter((line) => !isHead(line));
const headOf = async (store: StateStore): Promise<unknown> =>
  JSON.parse((await store.get(metaKey))?.value ?? "null");

/**
 * Creates a store to copy from. It has keys that sort before and after the key of the head record, values of
 * several lengths and writing systems, a deleted key, and some older revisions.
 */
async function createFilledStore(keys: number): Promise<EmbeddedStore> {
  const store = await openFreshStore();
  await fillStore(
    store,
    (function* () {
      for (let i = 0; i < keys; i++)
        yield {
          key: `${i % 2 ? "/k/row/" : "/q/user/"}${String(i).padStart(8, "0")}`,
          value: JSON.stringify({ n: i, name: "é€ÿ".repeat(i % 40) }),
        };
    })(),
  );
  await commitWrites(
    store,
    put(metaKey, JSON.stringify({ schema: 1, incarnation: "old", currency: "EUR" })),
    put("/q/gone", "1"),
  );
  await commitWrites(store, put("/q/gone", undefined), put("/q/long", "x".repeat(65_536)));
  return store;
}

test("migration copies thousands of keys into etcd unchanged", {
  skip: needs("etcd"),
  timeout: 120_000,
}, async (t) => {
  const count = isSweep ? 50_000 : 3_000;
  const from = await createFilledStore(count);
  const etcd = await startEtcd();
  const to = await etcd.open();
  t.after(async () => {
    await Promise.all([from.close(), to.close()]);
    await etcd.stop();
  });
  const beganAt = clock.monotonic();
  const { keys } = await moveToEtcd({ from, to, incarnation: "new" });
  t.diagnostic(`${keys} keys moved in ${Math.round(clock.monotonic() - beganAt)} ms`);
  assert.equal(keys, count + 1);
  assert.deepEqual(await contents(to), await contents(from));
  assert.deepEqual(await headOf(to), { schema: 1, incarnation: "new", currency: "EUR" });
  assert.deepEqual(
    await headOf(from),
    { schema: 1, incarnation: "old", currency: "EUR" },
    "what it was moved from is untouched",
  );
});

describe("a failed store migration", () => {
  let from: EmbeddedStore;
  before(async () => {
    from = await createFilledStore(2_000);
  });
  after(() => from.close());

  /** Wraps a store so that it runs a hook before its nth commit. */
  const withFault = (to: StateStore, nth: number, bend: () => Promise<void>): StateStore => {
    let commits = 0;
    return Object.assign(Object.create(to) as StateStore, {
      commit: async (transaction: Parameters<StateStore["commit"]>[0]) => {
        if (++commits === nth) await bend();
        return to.commit(transaction);
      },
      range: to.range.bind(to),
      get: to.get.bind(to),
      status: to.status.bind(to),
    });
  };

  test("an interrupted migration to etcd is never marked complete, and a retry into a new store succeeds", async () => {
    for (let nth = 1; ; nth++) {
      const to = await openFreshStore();
      const cut = withFault(to, nth, async () => {
        throw new AmbiguousOutcome("the line dropped");
      });
      const moved = await moveToEtcd({ from, to: cut, incarnation: "new" }).catch((error: unknown) => error);
      const head = await headOf(to);
      await to.close();
      if (!(moved instanceof AmbiguousOutcome)) {
        assert.ok(nth > 8, `it was cut off ${nth - 1} times`);
        assert.deepEqual(head, { schema: 1, incarnation: "new", currency: "EUR" });
        return;
      }
      assert.equal(head, null, `the head stood there before transaction ${nth}`);
    }
  });

  test("migration into a store that loses data fails and is not marked complete", async () => {
    for (const wrong of [
      put("/q/user/00000010", "other"),
      put("/q/user/00000010", undefined),
      put("/z", "more"),
    ]) {
      const to = await openFreshStore();
      const forgetful = withFault(to, 8, async () => void (await commitWrites(to, wrong)));
      await assert.rejects(moveToEtcd({ from, to: forgetful, incarnation: "new" }), StoreDamaged);
      assert.equal(await headOf(to), null);
      await to.close();
    }
  });

  test("migration to etcd fails if the old database is written to during the copy", async () => {
    const to = await openFreshStore();
    const meanwhile = withFault(
      to,
      3,
      async () => void (await commitWrites(from, put("/q/user/00000001", "late"))),
    );
    await assert.rejects(moveToEtcd({ from, to: meanwhile, incarnation: "new" }), TypeError);
    await to.close();
  });

  test("database migration refuses a non-empty target, unsorted keys and a missing metadata record", async () => {
    const items = (...keys: string[]) => keys.map((key) => ({ key, value: "{}" }));
    await assert.rejects(copyStore(items("/q/a", metaKey), from, "new"), /only an empty store/);
    for (const [keys, error] of [
      [["/q/b", "/q/a", metaKey], TypeError],
      [["/q/a", "/q/a", metaKey], TypeError],
      [["/q/a", "/q/b"], StoreDamaged],
      [[], StoreDamaged],
    ] as const) {
      const to = await openFreshStore();
      await assert.rejects(copyStore(items(...keys), to, "new"), error);
      assert.equal(await to.get(metaKey), undefined);
      await to.close();
    }
  });
});

describe("rebuilding a store from other sources", () => {
  test("restore rebuilds the store from a backup or from the box's local copy", async () => {
    const from = await createFilledStore(3_000);
    const lines = await linesOf(from);
    for (const items of [readDump(lines), from.projection.scan("")]) {
      const to = await openFreshStore();
      await copyStore(items, to, "third");
      assert.deepEqual(await contents(to), await contents(from));
      assert.equal(((await headOf(to)) as { incarnation: string }).incarnation, "third");
      await to.close();
    }
    const to = await openFreshStore();
    await assert.rejects(copyStore(readDump(lines.slice(0, -1)), to, "fourth"), StoreDamaged);
    assert.equal(await to.get(metaKey), undefined, "a backup that was cut off makes no store");
    await Promise.all([to.close(), from.close()]);
  });
});
