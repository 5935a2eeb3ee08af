// Tests how the console words a quota's limits.
import assert from "node:assert/strict";
import { test } from "node:test";
import { describeLimits } from "#words/printing/print-terms.ts";
import { createWording } from "../wording.ts";

test("the console names each limit that a quota has, also one of zero, and tells sheets from pages", () => {
  const words = createWording("en");
  assert.equal(describeLimits(words, { pages: 100, amount: 50_000, sheets: false }), "100 pages and €5.00");
  assert.equal(describeLimits(words, { pages: 1, sheets: true }), "1 sheet");
  assert.equal(describeLimits(words, { color: 0, sheets: false }), words.say("may.quota.color", { n: 0 }));
  assert.equal(describeLimits(words, { sheets: false }), "");
});
