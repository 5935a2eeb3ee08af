// Tests that text exported from a spreadsheet prints in columns, and that other text is unchanged.
import assert from "node:assert/strict";
import { test } from "node:test";
import { alignColumns } from "#printing/documents/convert/text/text-table.ts";

const lines = (text: string, columns = 40): string[] => alignColumns(text, columns).split("\n");

test("delimited text prints in aligned columns with numbers right-aligned, for any separator", () => {
  const people = [
    ["Name", "Class", "Credit"],
    ["Zoé", "3A", "12,50 €"],
    ["Jo", "6B", "5,00 €"],
  ];
  const seen = ["Name  Class  Credit", "Zoé   3A     12,50 €", "Jo    6B      5,00 €"];
  assert.deepEqual(lines(people.map((row) => row.join(";")).join("\r\n")), seen);
  assert.deepEqual(lines(people.map((row) => row.join("\t")).join("\n")), seen);
  assert.deepEqual(lines(people.map((row) => row.map((cell) => `"${cell}"`).join(",")).join("\n")), seen);
  assert.deepEqual(lines(people.map((row) => `${row.join("; ")};`).join("\n")), seen);
  assert.deepEqual(lines(`sep=;\n${people.map((row) => row.join(";")).join("\n")}`), seen);
  assert.deepEqual(lines(`All who eat on Monday\n${people.map((row) => row.join(";")).join("\n")}`), [
    "All who eat on Monday",
    ...seen,
  ]);
});

test("a quoted CSV field prints on one line with its separators and quotes", () => {
  assert.deepEqual(lines('a;b\n"x;y";"He said ""yes"""\n"one\ntwo";z'), [
    "a        b",
    'x;y      He said "yes"',
    "one two  z",
  ]);
});

test("wide table columns wrap, and columns that do not fit move to further pages", () => {
  const long = "one two three four five six seven eight";
  assert.deepEqual(lines(`a;b\n1;${long}\n2;c`, 30), [
    "a  b",
    "1  one two three four five six",
    "   seven eight",
    "2  c",
  ]);
  const wide = Array(3)
    .fill(["a".repeat(12), "b".repeat(12), "c".repeat(12)].join(";"))
    .join("\n");
  const pages = alignColumns(wide, 30).split("\f");
  assert.deepEqual(
    pages.map((page) => page.split("\n")[0]),
    [`${"a".repeat(12)}  ${"b".repeat(12)}`, "c".repeat(12)],
  );
});

test("letters, poems, programs and notes are not mistaken for tables", () => {
  const texts = [
    "Dear Ann, dear Bob, dear all,\nwe meet, as ever, at noon,\nin, say, the hall,\n",
    "int a;\nint b;\nint c;\n",
    "one, two\nthree, four\nfive, six\n",
    "Bread,milk\nEggs,salt\nTea,oil\n",
    'He said: "no;\nnot ; me\nor;you\n',
    "",
  ];
  for (const text of texts) assert.equal(alignColumns(text, 40), text);
});
