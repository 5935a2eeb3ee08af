// Tests how far a job moves a printer's lifetime counter.
import assert from "node:assert/strict";
import { test } from "node:test";
import { computeCounterIncrement, countRange, paperOf } from "#domain/printers/lifetime-counter.ts";

test("each kind of counter adds its own count of sheets, sides and blank backs", () => {
  const kinds = ["sheets", "sides", "backs", "all-backs"] as const;
  for (const [impressions, copies, duplex, large, added] of [
    [3, 1, false, 0, [3, 3, 3, 3]],
    [1, 1, true, 0, [1, 1, 1, 2]],
    [6, 2, true, 0, [4, 6, 8, 8]],
    [4, 1, true, 0, [2, 4, 4, 4]],
    [3, 1, true, 3, [4, 6, 8, 8]],
    [3, 1, true, 1, [3, 4, 6, 6]],
  ] as const) {
    const paper = paperOf({ impressions, copies, duplex, large });
    assert.deepEqual(
      kinds.map((counts) => computeCounterIncrement({ counts, large: 2 }, paper)),
      added,
    );
  }
});

test("three A3 sides on two sheets add between two and eight to an unknown counter", () => {
  assert.deepEqual(countRange({ sides: 3, sheets: 2, large: 3, duplex: true }), { min: 2, max: 8 });
});
