// Tests parsing page ranges as people type them, rejecting invalid ones, and formatting them again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatPageRanges, parseRanges } from "#domain/jobs/options/page-ranges.ts";

test("page ranges accept single pages, ranges and open ends, and empty means all", () => {
  const taken: [string, [number, number][]][] = [
    ["", []],
    [" 3 ", [[3, 3]]],
    [
      "1-3, 5;7",
      [
        [1, 3],
        [5, 5],
        [7, 7],
      ],
    ],
    ["1 – 2", [[1, 2]]],
    ["-4", [[1, 4]]],
    ["8-", [[8, 999_999]]],
  ];
  for (const [text, ranges] of taken) assert.deepEqual(parseRanges(text), ranges, text);
});

test("invalid page ranges are refused, however long the input", () => {
  for (const text of [
    "0",
    "3-1",
    "a",
    "1-2-3",
    "-",
    "1 2",
    "1.5",
    "1234567",
    "x".repeat(10_000),
    Array(101).fill("1").join(),
  ])
    assert.equal(parseRanges(text), undefined, text.slice(0, 20));
});

test("parsed page ranges are formatted back as text", () => {
  for (const text of ["", "3", "1-3, 5, 8-"]) assert.equal(formatPageRanges(parseRanges(text)), text);
});
