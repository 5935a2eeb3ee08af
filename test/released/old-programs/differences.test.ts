// Tests how the list of accepted differences judges what an old program found.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listProblems } from "./differences.ts";

const accepted = [{ program: "data-1", difference: /^rows was 20 and is 21$/, reason: "A row was missing." }];
const judge = (program: string, differences: readonly string[], skipped = 0): string[] =>
  listProblems({ program, differences, skipped }, accepted);

test("an entry accepts its own difference, and only in its own program", () => {
  assert.deepEqual(judge("data-1", ["rows was 20 and is 21"]), []);
  assert.deepEqual(judge("data-1", ["rows was 20 and is 21", "ended.0.charged was 3 and is 4"]), [
    "data-1 differs: ended.0.charged was 3 and is 4",
  ]);
  assert.deepEqual(judge("data-2", ["rows was 20 and is 21"]), ["data-2 differs: rows was 20 and is 21"]);
});

test("an entry that no longer occurs is a problem, unless its test may have been skipped", () => {
  assert.deepEqual(judge("data-1", []), [
    "data-1 no longer has the accepted difference /^rows was 20 and is 21$/",
  ]);
  assert.deepEqual(judge("data-1", [], 1), []);
});
