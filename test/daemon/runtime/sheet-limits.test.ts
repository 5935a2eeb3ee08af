// Tests that spreadsheets beyond a limit are refused by name, and that untidy real ones are read.
import assert from "node:assert/strict";
import { test } from "node:test";
import { collectRows } from "#runtime/sheets/sheet.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { buildWorkbook, sharedTextRow, withDeclaredSize } from "#test/fixtures/workbooks.ts";

const readText = (text: string) => readSheetRows(Buffer.from(text));
const login = [{ row: 1, cells: ["login"] }];

test("an XLSX file is refused if it declares a huge unpacked size, or unpacks to more than it declares", async () => {
  const workbook = buildWorkbook(sharedTextRow(1) + " ".repeat(100_000));
  assert.deepEqual(await readSheetRows(workbook), login);
  assert.equal(await readSheetRows(withDeclaredSize(workbook, 2 ** 31)), "too-much");
  assert.equal(await readSheetRows(withDeclaredSize(workbook, 100)), "damaged");
  assert.equal(await readSheetRows(workbook.subarray(0, 200)), "damaged");
});

test("a spreadsheet with a value far outside its table is refused, but an empty formatted cell there is ignored", async () => {
  const withRow = (row: string) => readSheetRows(buildWorkbook(sharedTextRow(1) + row));
  assert.equal(await withRow(sharedTextRow(1_048_576, "XFD")), "far-cell");
  assert.equal(await withRow('<row r="4000000000"/>'), "far-cell");
  assert.deepEqual(await withRow('<row r="5000"><c r="XFD5000" s="1"/></row>'), login);
  assert.equal(await withRow(`<row ${"w r=".repeat(1_000)}"2"/>`), "damaged");
});

test("a workbook's shared string counts towards the size limit each time it is used", async () => {
  const rows = Array.from({ length: 1_200 }, (_, i) => sharedTextRow(i + 1)).join("");
  const sharing = (length: number) => buildWorkbook(rows, `<si><t>${"a".repeat(length)}</t></si>`);
  assert.equal(await readSheetRows(sharing(30_000)), "too-much");
  assert.equal(await readSheetRows(sharing(40_000)), "too-wide");
});

test("spreadsheet rows over the memory limit are refused, counting a shared string once", async () => {
  const listOf = (cell: (n: number) => string) =>
    async function* () {
      for (let row = 1; row <= 3_000; row++)
        yield [{ row, cells: Array.from({ length: 1_000 }, (_, i) => cell(1_000 * row + i)) }];
    };
  assert.equal(await collectRows(listOf(String)(), false), "too-much");
  assert.equal((await collectRows(listOf(() => "6 B")(), false)).length, 3_000);
});

test("a workbook's XML is refused for deep nesting, a DOCTYPE or endless text", async () => {
  const withXml = (xml: string) => readSheetRows(buildWorkbook(sharedTextRow(1) + xml));
  assert.equal(await withXml("<a>".repeat(50) + "</a>".repeat(50)), "damaged");
  assert.equal(await withXml("<!DOCTYPE a>"), "damaged");
  assert.equal(await withXml(" ".repeat(2_000_000)), "too-much");
  assert.equal(await withXml(sharedTextRow(1)), "damaged");
  assert.equal(await withXml('<row><c t="s"><v>1</v></c></row>'), "damaged");
});

test("a CSV row that never ends is refused, though its lines are short", async () => {
  assert.equal(await readText(`a${`${";".repeat(1_000)}"\n"`.repeat(1_200)}`), "too-wide");
  assert.equal(await readText('login\n"ann'), "damaged");
});

test("a CSV file with too many rows or columns or a huge cell is refused; Excel's empty columns are not", async () => {
  assert.equal(await readText("a\n".repeat(100_001)), "too-large");
  assert.equal(await readText(`a${"\n".repeat(1_100_000)}`), "too-large");
  assert.equal(await readText("a;".repeat(1_001)), "too-wide");
  assert.equal(await readText("a".repeat(40_000)), "too-wide");
  assert.deepEqual(await readText(`login${";".repeat(16_383)}\n\n${";".repeat(16_383)}\nann\n`), [
    ...login,
    { row: 4, cells: ["ann"] },
  ]);
});
