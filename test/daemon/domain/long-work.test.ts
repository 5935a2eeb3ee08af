// Long work gives the same result as the same work done at once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finishAtOnce, sortInSteps } from "#domain/long-work.ts";

test("sorting in steps gives the order of toSorted, with equal items in their old order", () => {
  for (const length of [0, 1, 512, 513, 5_000]) {
    const items = Array.from({ length }, (_, n) => ({ n, key: (n * 7919) % 97 }));
    const byKey = (a: { key: number }, b: { key: number }): number => a.key - b.key;
    assert.deepEqual(finishAtOnce(sortInSteps(items, byKey)), items.toSorted(byKey));
  }
});
