// Tests paginating plain text: it is laid out as on a screen, without extra pages.
import assert from "node:assert/strict";
import { test } from "node:test";
import { paginate } from "#printing/documents/convert/text/text-lines.ts";
import { fc } from "#test/runner/properties.ts";

const sheet = { columns: 10, lines: 3 };
const pages = (text: string): string[][] => paginate(text, sheet, 100) ?? assert.fail("too many pages");

test("Unix, Windows and old Mac line endings all split lines", () => {
  for (const end of ["\n", "\r\n", "\r"])
    assert.deepEqual(pages(["a", "", "b", ""].join(end)), [["a", "", "b"]]);
});

test("tab stops are at every eighth column", () => {
  assert.deepEqual(paginate("a\tb\n1234567\tb\n12345678\tb", { columns: 80, lines: 60 }, 1), [
    ["a       b", "1234567 b", "12345678        b"],
  ]);
});

test("long lines wrap at word boundaries where possible, without losing a character", async () => {
  assert.deepEqual(pages("one two three"), [["one two", "three"]]);
  assert.deepEqual(pages("0123456789abcdef"), [["0123456789", "abcdef"]]);
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom("a", "é", "😀", " "), maxLength: 60 }), (line) => {
      const signs = (text: string): string => text.replaceAll(" ", "");
      const set = paginate(line, { columns: 10, lines: 99 }, 1) ?? [];
      assert.equal(signs(set.flat().join("")), signs(line));
      assert.ok(set.flat().every((piece) => Array.from(piece).length <= 10));
    }),
  );
});

test("text wrapping handles double-width, combining and right-to-left characters", () => {
  assert.deepEqual(pages("打印机在走廊"), [["打印机在走", "廊"]]);
  assert.deepEqual(pages("e\u0323\u0331".repeat(10)), [["\u1eb9\u0331".repeat(10)]]);
  assert.deepEqual(paginate("ab\t打\t|", { columns: 80, lines: 60 }, 1), [["ab      打      |"]]);
  assert.deepEqual(pages("שלום לכם 2026"), [["שלום לכם", "\u200f2026"]]);
});

test("a form feed starts a new page, and blank pages are kept only between printed ones", () => {
  assert.deepEqual(pages("\fa\n\f\f\nb\f\n\f"), [["a"], [""], ["", "b"]]);
  assert.deepEqual(pages(" \n\f"), []);
  assert.deepEqual(pages("1\n2\n3\n4"), [["1", "2", "3"], ["4"]]);
});

test("terminal and printer control codes are stripped from plain text", () => {
  assert.deepEqual(pages("\x1b[1;31mred\x1b[0m"), [["red"]]);
  assert.deepEqual(pages("N\bNA\bA _\bx"), [["NA x"]]);
});

test("paginating endless text stops at a limit", () => {
  assert.equal(paginate("x\n".repeat(1_000), sheet, 5), undefined);
});
