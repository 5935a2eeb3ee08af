// Conformance tests for transactions: their compares and writes are atomic and produce one revision.
import assert from "node:assert/strict";
import { test } from "node:test";
import { StoreUnavailable, storeLimits } from "#cluster/index.ts";
import { fc } from "#test/runner/properties.ts";
import { atRevision, collectWatch, commitWrites, put, type WithStore } from "./engine.ts";

export function testTransactions(using: WithStore): void {
  test(
    "a new store is at revision 0 and holds nothing",
    using(async (store) => {
      const { revision, keys } = await store.status();
      assert.deepEqual({ revision, keys }, { revision: 0, keys: 0 });
      assert.equal(await store.get("a"), undefined);
    }),
  );

  test(
    "each writing transaction makes one revision, which its keys then carry",
    using(async (store) => {
      assert.equal(await commitWrites(store, put("a", "1"), put("b", "1")), 1);
      assert.equal(await commitWrites(store, put("b", "2")), 2);
      assert.deepEqual(await store.get("a"), { key: "a", value: "1", revision: 1 });
      assert.deepEqual(await store.get("b"), { key: "b", value: "2", revision: 2 });
    }),
  );

  test(
    "writing the same value again makes a new revision",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      assert.equal(await commitWrites(store, put("a", "1")), 2);
      assert.equal((await store.get("a"))?.revision, 2);
    }),
  );

  test(
    "deleting a missing key changes nothing",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      assert.equal(await commitWrites(store, put("gone", undefined)), 1);
      assert.equal(await commitWrites(store, put("gone", undefined), put("a", "2")), 2);
      assert.deepEqual(await collectWatch(store, "", 2, 1), [{ revision: 2, changes: [put("a", "2")] }]);
    }),
  );

  test(
    "comparing a key with revision 0 succeeds only while the key is absent",
    using(async (store) => {
      const claim = () => store.commit({ compares: [atRevision("a", 0)], writes: [put("a", "mine")] });
      assert.equal((await claim()).committed, true);
      assert.equal((await claim()).committed, false);
      await commitWrites(store, put("a", undefined));
      assert.equal((await claim()).committed, true);
    }),
  );

  test(
    "comparing a key's revision fails once the key is changed, deleted or recreated",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      const cas = (revision: number, value: string | undefined) =>
        store.commit({ compares: [atRevision("a", revision)], writes: [put("a", value)] });
      assert.equal((await cas(1, "2")).committed, true);
      assert.equal((await cas(1, "3")).committed, false);
      assert.equal((await cas(2, undefined)).committed, true);
      assert.equal((await cas(2, "4")).committed, false);
      await commitWrites(store, put("a", "2"));
      assert.equal(
        (await cas(2, "5")).committed,
        false,
        "the same value at another revision is another state",
      );
    }),
  );

  test(
    "one failed comparison prevents all writes of a transaction",
    using(async (store) => {
      await commitWrites(store, put("a", "1"), put("b", "1"));
      const answer = await store.commit({
        compares: [atRevision("a", 1), atRevision("b", 7), atRevision("c", 0)],
        writes: [put("a", "2"), put("b", "2"), put("c", "2")],
      });
      assert.deepEqual(answer, { committed: false, revision: 1, found: [] });
      assert.deepEqual((await store.range("")).items, [
        { key: "a", value: "1", revision: 1 },
        { key: "b", value: "1", revision: 1 },
      ]);
    }),
  );

  test(
    "a failed transaction returns the requested keys in order, missing ones as undefined",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      await commitWrites(store, put("b", "2"));
      const answer = await store.commit({
        compares: [atRevision("a", 0)],
        writes: [put("a", "x")],
        otherwise: ["b", "none", "a"],
      });
      assert.deepEqual(answer, {
        committed: false,
        revision: 2,
        found: [{ key: "b", value: "2", revision: 2 }, undefined, { key: "a", value: "1", revision: 1 }],
      });
    }),
  );

  test(
    "a transaction without writes makes no new revision",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      assert.deepEqual(
        await store.commit({ compares: [atRevision("a", 1), atRevision("b", 0)], writes: [] }),
        {
          committed: true,
          revision: 1,
        },
      );
      assert.equal((await store.commit({ compares: [atRevision("a", 2)], writes: [] })).committed, false);
      assert.equal((await store.status()).revision, 1);
    }),
  );

  test(
    "of many who claim the same key at once exactly one gets it",
    using(async (store) => {
      const claims = await Promise.all(
        Array.from({ length: 100 }, (_, i) =>
          store.commit({
            compares: [atRevision("lock", 0)],
            writes: [put("lock", `${i}`)],
            otherwise: ["lock"],
          }),
        ),
      );
      const winners = claims.flatMap((claim, i) => (claim.committed ? [i] : []));
      assert.equal(winners.length, 1);
      for (const claim of claims)
        if (!claim.committed) assert.equal(claim.found[0]?.value, `${winners[0]}`, "losers see the winner");
    }),
  );

  test(
    "no increment is lost among concurrent writers that retry",
    using(async (store) => {
      await commitWrites(store, put("counter", "0"));
      const increment = async (): Promise<void> => {
        for (;;) {
          const now = await store.get("counter");
          const next = await store.commit({
            compares: [atRevision("counter", now?.revision ?? 0)],
            writes: [put("counter", String(Number(now?.value) + 1))],
          });
          if (next.committed) return;
        }
      };
      await Promise.all(
        Array.from({ length: 8 }, async () => {
          for (let i = 0; i < 10; i++) await increment();
        }),
      );
      assert.equal((await store.get("counter"))?.value, "80");
    }),
  );

  test(
    "keys and values come back as they were, whatever the text",
    using(async (store) => {
      await fc.assert(
        fc.property(
          fc.string({ unit: "binary", minLength: 1, maxLength: 60 }),
          fc.string({ unit: "binary", maxLength: 300 }),
          async (key, value) => {
            await commitWrites(store, put(key, value));
            assert.equal((await store.get(key))?.value, value);
            assert.ok(
              (await store.range(key)).items.some((item) => item.key === key && item.value === value),
            );
          },
        ),
        { numRuns: 60 },
      );
    }),
  );

  test(
    "database values up to the maximum length are read back unchanged",
    using(async (store) => {
      const values = [1, 4000, 4097, 20_000, storeLimits.valueLength].map((length) => "é".repeat(length));
      await commitWrites(store, ...values.map((value, i) => put(`v${i}`, value)));
      for (const [i, value] of values.entries()) assert.equal((await store.get(`v${i}`))?.value, value);
    }),
  );

  test(
    "an invalid transaction throws a TypeError and writes nothing",
    using(async (store) => {
      const bad = [
        [put("a", "1"), put("a", "2")],
        [put("", "1")],
        [put("k".repeat(storeLimits.keyBytes + 1), "1")],
        [put("é".repeat(600), "1")],
        [put("a", "v".repeat(storeLimits.valueLength + 1))],
        [put("a", "\ud800")],
        [put("\udc00", "1")],
        Array.from({ length: storeLimits.operations + 1 }, (_, i) => put(`${i}`, "1")),
      ];
      for (const writes of bad) await assert.rejects(store.commit({ compares: [], writes }), TypeError);
      assert.equal((await store.status()).revision, 0);
    }),
  );

  test(
    "a transaction of the maximum size succeeds",
    using(async (store) => {
      const keys = Array.from({ length: storeLimits.operations }, (_, i) => `key${i}`);
      assert.equal(
        (
          await store.commit({
            compares: keys.map((key) => atRevision(key, 0)),
            writes: keys.map((key) => put(key, "1")),
          })
        ).committed,
        true,
      );
      assert.equal((await store.status()).keys, storeLimits.operations);
    }),
  );

  test(
    "a closed store refuses requests",
    using(async (store) => {
      await store.close();
      await assert.rejects(store.commit({ compares: [], writes: [put("a", "1")] }), StoreUnavailable);
    }),
  );
}
