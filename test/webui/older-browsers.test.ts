// Tests what stands in for newer selectors and functions in older browsers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createContext, runInContext } from "node:vm";
import { toPlainSelectors } from "#webui/browsers/plain-selectors.ts";
import { toPlainSheet } from "#webui/browsers/plain-sheet.ts";
import { parseSelectors, specificityOf } from "#webui/browsers/selector-syntax.ts";
import type { Marker } from "#webui/shared/older-browsers/plain-styles.ts";
import { addPolyfills, polyfills } from "#webui/shared/older-browsers/polyfills.ts";

const stripPadding = (css: string): string => css.replaceAll(/:not\([.#]?_\)/g, "");

test("a selector becomes plain ones, whose specificity is its own plus a constant", () => {
  for (const [selector, expected, [ids, classes, types]] of [
    ['.a[b="),"]', '.a[b="),"]', [0, 2, 0]],
    [":where([dark]) .a:where(input,.b):before", "[dark] input.a:before,[dark] .a.b:before", [0, 1, 1]],
    [":is(#a,.b>i) p", "#a p,.b>i p", [1, 0, 1]],
    ["a:not(.b,.c:not(.d))", "a:not(.b):not(.c),a:not(.b).d", [0, 2, 1]],
  ] as const) {
    const plain = toPlainSelectors(selector, []).join();
    assert.equal(stripPadding(plain), expected);
    for (const tokens of parseSelectors(plain))
      assert.deepEqual(specificityOf(tokens), [ids, classes + 5, types + 2]);
  }
});

test("what plain CSS cannot say becomes a marker, and what a marker cannot follow fails the build", () => {
  const markers: Marker[] = [];
  const plain = toPlainSelectors("p .a:has(>b,+i) a:not(p a)", markers).join();
  assert.equal(stripPadding(plain), "p .a[data-marker-0] a:not([data-marker-1])");
  assert.deepEqual(markers, [{ selector: ".a", has: [">b", "+i"] }, { selector: "p a" }]);
  assert.throws(() => toPlainSelectors("a:has(:hover)", []), /cannot follow/);
  assert.throws(() => toPlainSelectors(":where(#a)", []), /too much/);
});

test("a plain sheet keeps :focus-visible apart, and has neither dvh nor unused components", () => {
  const css = "a,b:focus-visible{top:5dvh}.m_123456{top:0}@keyframes a{to{top:0}}";
  assert.equal(
    stripPadding(toPlainSheet(css, new Set(), [])),
    "a{top:5vh}b:focus-visible{top:5vh}@keyframes a{to{top:0}}",
  );
});

test("the polyfills answer as the real functions do", () => {
  const realm = createContext();
  const calls = `((list) => JSON.stringify([
    list.at(-1), list.at(9), "ab".at(-2), list.findLast((n, i) => n > 1 && i < 2), list.toReversed(),
    list.toSorted(), list.toSorted((a, b) => a - b), [...Map.groupBy(new Set(list), (n) => n % 2)],
    Object.hasOwn(list, 0), Object.hasOwn(list, "map"), Object.keys(Promise.withResolvers()), list,
  ]))([3, 10, 1, 2])`;
  const expected = runInContext(calls, realm);
  for (const path of Object.keys(polyfills)) runInContext(`delete ${path}`, realm);
  addPolyfills(runInContext("globalThis", realm));
  assert.equal(runInContext(calls, realm), expected);
});
