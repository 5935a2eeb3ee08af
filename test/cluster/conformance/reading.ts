// Conformance tests for reading: current and historical ranges, watches from a past revision, and the effect
// of compaction on both.
import assert from "node:assert/strict";
import { test } from "node:test";
import { RevisionCompacted, type StateStore } from "#cluster/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { collectWatch, commitWrites, keysOf, put, type WithStore } from "./engine.ts";

export function testRanges(using: WithStore): void {
  const fill = (store: StateStore) =>
    commitWrites(store, ...["b/2", "a", "b/1", "b", "b0", "b/10", "c"].map((key) => put(key, key)));

  test(
    "a range read returns the keys under a prefix in byte order",
    using(async (store) => {
      await fill(store);
      assert.deepEqual(keysOf((await store.range("b/")).items), ["b/1", "b/10", "b/2"]);
      assert.deepEqual(keysOf((await store.range("")).items), ["a", "b", "b/1", "b/10", "b/2", "b0", "c"]);
      assert.deepEqual(keysOf((await store.range("nothing")).items), []);
    }),
  );

  test(
    "keys are sorted by their UTF-8 bytes, not by UTF-16",
    using(async (store) => {
      await commitWrites(store, put("\u{1f600}", ""), put("\uffee", ""), put("z", ""), put("é", ""));
      assert.deepEqual(keysOf((await store.range("")).items), ["z", "é", "\uffee", "\u{1f600}"]);
    }),
  );

  test(
    "paging through a range with `limit` and `after` skips no key",
    using(async (store) => {
      await fill(store);
      const walked: string[] = [];
      for (let after: string | undefined; ;) {
        const { items } = await store.range("b", { limit: 2, ...(after === undefined ? {} : { after }) });
        walked.push(...keysOf(items));
        if (items.length < 2) break;
        after = items[1]?.key;
      }
      assert.deepEqual(walked, ["b", "b/1", "b/10", "b/2", "b0"]);
    }),
  );

  test(
    "the `after` cursor may be a missing key, or a key outside the prefix",
    using(async (store) => {
      await fill(store);
      assert.deepEqual(keysOf((await store.range("b/", { after: "b/11" })).items), ["b/2"]);
      assert.deepEqual(keysOf((await store.range("b/", { after: "a" })).items), ["b/1", "b/10", "b/2"]);
      assert.deepEqual(keysOf((await store.range("b/", { after: "bz" })).items), []);
    }),
  );

  test(
    "a range read returns nothing newer than its revision during concurrent writes",
    using(async (store) => {
      const writing = (async () => {
        for (let i = 0; i < 300; i++)
          await commitWrites(store, put(`key-${i % 7}`, `${i}`), put("last", `${i}`));
      })();
      const stopped = writing.then(() => true);
      while (!(await Promise.race([stopped, Promise.resolve(false)]))) {
        const { revision, items } = await store.range("");
        for (const { key, revision: of } of items)
          assert.ok(of <= revision, `${key} is of ${of} in a range of ${revision}`);
        assert.equal(items.find(({ key }) => key === "last")?.revision ?? 0, revision);
        await store.get("last");
        await systemClock.sleep(0);
      }
    }),
  );

  test(
    "a range read at a past revision returns the keys as they were then",
    using(async (store) => {
      await commitWrites(store, put("a", "1"), put("b", "1"), put("c", "1"));
      await commitWrites(store, put("b", undefined), put("a", "2"));
      await commitWrites(store, put("d", "3"), put("a", undefined));
      const value = async (revision: number, options: object = {}) => {
        const answer = await store.range("", { at: revision, ...options });
        assert.equal(answer.revision, revision);
        return answer.items.map((item) => `${item.key}${item.value}@${item.revision}`).join(" ");
      };
      assert.equal(await value(0), "");
      assert.equal(await value(1), "a1@1 b1@1 c1@1");
      assert.equal(await value(2), "a2@2 c1@1");
      assert.equal(await value(3), "c1@1 d3@3");
      assert.equal(await value(1, { limit: 2 }), "a1@1 b1@1");
      assert.equal(await value(1, { limit: 2, after: "b" }), "c1@1");
    }),
  );

  test(
    "a revision that is not yet written cannot be read",
    using(async (store) => {
      await assert.rejects(store.range("", { at: 1 }), RangeError);
    }),
  );
}

export function testWatches(using: WithStore): void {
  test(
    "a watch replays past revisions and then live ones, complete and in order",
    using(async (store) => {
      await commitWrites(store, put("a", "1"));
      await commitWrites(store, put("a", "2"), put("b", "2"));
      const seen = collectWatch(store, "", 2, 3);
      await commitWrites(store, put("c", "3"));
      await commitWrites(store, put("b", undefined), put("c", "4"));
      assert.deepEqual(await seen, [
        { revision: 2, changes: [put("a", "2"), put("b", "2")] },
        { revision: 3, changes: [put("c", "3")] },
        { revision: 4, changes: [put("b", undefined), put("c", "4")] },
      ]);
    }),
  );

  test(
    "a watch may start at a future revision",
    using(async (store) => {
      const seen = collectWatch(store, "", 2, 1);
      await commitWrites(store, put("a", "1"));
      await commitWrites(store, put("a", "2"));
      assert.deepEqual(await seen, [{ revision: 2, changes: [put("a", "2")] }]);
    }),
  );

  test(
    "a watch reports only changes under its prefix",
    using(async (store) => {
      await commitWrites(store, put("q/a", "1"), put("k/a", "1"));
      await commitWrites(store, put("k/b", "2"));
      await commitWrites(store, put("q/b", "3"));
      assert.deepEqual(await collectWatch(store, "q/", 1, 2), [
        { revision: 1, changes: [put("q/a", "1")] },
        { revision: 3, changes: [put("q/b", "3")] },
      ]);
    }),
  );

  test(
    "a watch reports concurrent commits as separate, complete revisions",
    using(async (store) => {
      const seen = collectWatch(store, "", 1, 200);
      await Promise.all(
        Array.from({ length: 200 }, (_, i) => commitWrites(store, put(`x${i}`, "1"), put(`y${i}`, "1"))),
      );
      for (const [i, { revision, changes }] of (await seen).entries()) {
        assert.equal(revision, i + 1);
        assert.equal(changes.length, 2);
        assert.equal(changes[0]?.key.slice(1), changes[1]?.key.slice(1), "both halves of one transaction");
      }
    }),
  );

  test(
    "a watcher that pauses reading misses no change",
    using(async (store) => {
      await commitWrites(store, put("a", "first"));
      const stop = new AbortController();
      const seen: number[] = [];
      for await (const { revision } of store.watch("", 1, stop.signal)) {
        seen.push(revision);
        if (revision === 1) for (let i = 0; i < 50; i++) await commitWrites(store, put("a", `${i}`));
        if (revision === 51) stop.abort();
      }
      assert.deepEqual(
        seen,
        Array.from({ length: 51 }, (_, i) => i + 1),
      );
    }),
  );

  test(
    "a watch ends when its signal aborts, even before it has started",
    using(async (store) => {
      const stop = new AbortController();
      const ended = (async () => {
        for await (const _ of store.watch("", 1, stop.signal)) assert.fail("nothing was written");
      })();
      stop.abort();
      await ended;
      for await (const _ of store.watch("", 1, stop.signal)) assert.fail("already aborted");
    }),
  );

  test(
    "an acknowledged commit is visible to watches and range reads",
    using(async (store) => {
      for (let i = 1; i <= 20; i++) {
        const revision = await commitWrites(store, put("a", `${i}`));
        assert.equal((await store.range("")).items[0]?.value, `${i}`);
        assert.deepEqual(await collectWatch(store, "", revision, 1), [
          { revision, changes: [put("a", `${i}`)] },
        ]);
      }
    }),
  );
}

export function testCompaction(using: WithStore): void {
  const five = async (store: StateStore): Promise<void> => {
    for (let i = 1; i <= 5; i++) await commitWrites(store, put("a", `${i}`), put(`only${i}`, "x"));
  };

  test(
    "compaction drops only the history before the given revision",
    using(async (store) => {
      await five(store);
      await store.compact(3);
      assert.equal((await store.status()).compacted, 3);
      assert.equal((await store.get("a"))?.value, "5");
      assert.equal((await store.range("a", { at: 3 })).items[0]?.value, "3");
      await assert.rejects(
        store.range("", { at: 2 }),
        (error: unknown) => error instanceof RevisionCompacted && error.compacted === 3,
      );
      assert.equal((await collectWatch(store, "a", 4, 2)).length, 2);
      await assert.rejects(collectWatch(store, "a", 2, 1), RevisionCompacted);
    }),
  );

  test(
    "compacting at an older revision does nothing, and at a future one is refused",
    using(async (store) => {
      await five(store);
      await store.compact(4);
      await store.compact(2);
      assert.equal((await store.status()).compacted, 4);
      await assert.rejects(store.compact(6), RangeError);
    }),
  );

  test(
    "a watcher overtaken by compaction gets an error instead of a gap",
    using(async (store) => {
      await five(store);
      const stop = new AbortController();
      const watch = store.watch("a", 1, stop.signal)[Symbol.asyncIterator]();
      assert.equal((await watch.next()).value.revision, 1);
      await store.compact(5);
      // An engine may deliver some revisions before it reports the compaction, but it must not skip any.
      let last = 1;
      await assert.rejects(async () => {
        for (;;) {
          const { value } = await watch.next();
          assert.equal(value.revision, last + 1);
          last = value.revision;
          if (last === 5) throw new RevisionCompacted(5);
        }
      }, RevisionCompacted);
      stop.abort();
    }),
  );
}
