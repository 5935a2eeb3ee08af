// Tests how the console words a quota's limits.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule, type TestWords, words } from "./plain-modules.ts";

interface QuotaWords {
  describeLimits(words: TestWords, limits: object): string;
}

test("the console names each limit that a quota has, also one of zero, and tells sheets from pages", async () => {
  const { describeLimits } = await loadPlainModule<QuotaWords>("admin/who-may-what/quota-words.ts");
  assert.equal(describeLimits(words, { pages: 100, amount: 50_000 }), "100 pages and €5.00");
  assert.equal(describeLimits(words, { pages: 1, sheets: true }), "1 sheet");
  assert.equal(describeLimits(words, { color: 0 }), words.say("may.quota.color", { n: 0 }));
  assert.equal(describeLimits(words, {}), "");
});
