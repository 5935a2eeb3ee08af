// Compares the block-based sorted collection with a plain sorted array.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SortedIndex } from "#state/storage/sorted-index.ts";
import { Chance } from "#test/sim/random.ts";

interface Item {
  readonly id: string;
  value: number;
}

const inOrder = (items: Iterable<Item>): Item[] =>
  [...items].sort((a, b) => a.value - b.value || (a.id < b.id ? -1 : 1));

test("the sorted index stays ordered under random changes, in both directions from any position", () => {
  const chance = new Chance(7);
  const items = new Set<Item>(
    Array.from({ length: 3_000 }, (_, i) => ({ id: `i${i}`, value: chance.below(50) })),
  );
  const ordered = new SortedIndex<Item>(({ value }) => value, items);
  const change = (n: number): void => {
    for (let i = 0; i < n; i++) {
      const item = chance.is(0.5)
        ? { id: `n${n}.${i}`, value: chance.below(50) }
        : chance.pick([...items].slice(0, 100));
      if (items.has(item)) ordered.delete(item);
      if (items.has(item) && chance.is(0.5)) items.delete(item);
      else {
        item.value = chance.below(50);
        ordered.add(item);
        items.add(item);
      }
    }
  };
  for (const n of [0, 3_000, 10]) {
    change(n);
    const expected = inOrder(items);
    assert.deepEqual([...ordered.iterateAfter(undefined, false)], expected);
    assert.deepEqual([...ordered.iterateAfter(undefined, true)], expected.toReversed());
    for (const i of [0, 511, 512, expected.length - 1]) {
      const { id, value: at } = expected[i] as Item;
      assert.deepEqual([...ordered.iterateAfter({ id, at }, false)], expected.slice(i + 1));
      assert.deepEqual([...ordered.iterateAfter({ id, at }, true)], expected.slice(0, i).toReversed());
    }
  }
});

test("the sorted index accepts a new item after its last one is removed", () => {
  const item = { id: "a", value: 1 };
  const ordered = new SortedIndex<Item>(({ value }) => value, [item]);
  ordered.delete(item);
  assert.deepEqual(
    [...ordered.iterateAfter(undefined, true), ...ordered.iterateAfter({ id: "a", at: 1 }, false)],
    [],
  );
  ordered.add(item);
  assert.deepEqual([...ordered.iterateAfter(undefined, false)], [item]);
});
