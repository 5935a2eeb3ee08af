// Tests converting between tapped pages and typed page ranges.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatPageRanges, parsePageRanges } from "#webui/portal/jobs/page-ranges.ts";

test("typed page ranges select the matching pages", () => {
  for (const [text, pages] of [
    ["", []],
    ["2", [2]],
    ["1-3, 5", [1, 2, 3, 5]],
    ["4-", [4, 5, 6]],
    ["-2", [1, 2]],
    ["5-99", [5, 6]],
    ["six", []],
  ] as const)
    assert.deepEqual([...parsePageRanges(text, 6)], pages, text);
});

test("pages selected by tapping are written as the shortest page-range text, which is empty if all are selected", () => {
  assert.equal(formatPageRanges(new Set([5, 1, 2, 3]), 6), "1-3, 5");
  assert.equal(formatPageRanges(new Set([2]), 6), "2");
  assert.equal(formatPageRanges(new Set([1, 2, 3]), 3), "");
});
