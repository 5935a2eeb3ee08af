// Tests that the cells of workbooks are read as a spreadsheet shows them, also across slices and threads.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { readSheet } from "read-excel-file/node";
import { systemClock } from "#runtime/clock.ts";
import { readSheetInWorker } from "#runtime/sheets/sheet-reader.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { workbook } from "#test/fixtures/workbook.ts";
import { buildWorkbook } from "#test/fixtures/workbooks.ts";

const readInWorker = (file: Uint8Array) => readSheetInWorker(Readable.from([file]), systemClock);

test("every type of workbook cell is read, with or without a reference, and short rows are padded", async () => {
  const rows = `<row><c t="s"><v>0</v></c><c t="inlineStr"><is><t> a_x000D_b &amp; &#x1F600; </t></is></c></row>
    <x:row r="3"><x:c r="B3" t="b"><x:v>1</x:v></x:c><c t="e"><v>#N/A</v></c><c t="str"><f>A1</f><v><![CDATA[<a>]]></v></c></x:row>
    <row><c><f>0.1+0.2</f><v>0.30000000000000004</v></c><c><v>1234567890123456</v></c><c t="d"><v>2027-01-31</v></c></row>`;
  const shared = "<si><r><t>Amé</t></r><r><rPr><b/></rPr><t>lie</t></r><rPh><t>guide</t></rPh></si>";
  assert.deepEqual(await readSheetRows(buildWorkbook(rows, shared)), [
    { row: 1, cells: ["Amélie", "a\rb & 😀", "", ""] },
    { row: 3, cells: ["", "true", "#N/A", "<a>"] },
    { row: 4, cells: ["0.3", "1.23e+15", "2027-01-31", ""] },
  ]);
});

test("a numeric cell with a date format is read as a date", async () => {
  const codes = ["dd\\/mm\\/yyyy;@", "[$-40C]d mmm yy", "#,##0.00 &quot;d&quot;;[Red]-0", "General"];
  const formats = codes.map((code, i) => `<numFmt numFmtId="${164 + i}" formatCode="${code}"/>`);
  const cellStyles = [14, 164, 165, 166, 167, 2].map((format) => `<xf numFmtId="${format}"/>`);
  const styles = `<numFmts>${formats.join("")}</numFmts><cellXfs>${cellStyles.join("")}</cellXfs>`;
  const row = `<row>${cellStyles.map((_, i) => `<c s="${i}"><v>46418</v></c>`).join("")}</row>`;
  assert.deepEqual(await readSheetRows(buildWorkbook(row, "", styles)), [
    { row: 1, cells: ["2027-01-31", "2027-01-31", "2027-01-31", "46418", "46418", "46418"] },
  ]);
});

test("the spreadsheet worker thread returns every cell of a 2,000-row XLSX or CSV file unchanged", async () => {
  const list = Array.from({ length: 2_000 }, (_, i) => [
    `user${i}`,
    `Cœur <${i}> & 😀 ${"é".repeat(i % 30)}!`,
  ]);
  const file = await workbook(list);
  const expected = (await readSheet(Buffer.from(file))).map((cells, i) => ({ row: i + 1, cells }));
  assert.equal(expected.length, list.length);
  assert.deepEqual(await readInWorker(file), expected);
  assert.deepEqual(
    await readInWorker(Buffer.from(list.map((cells) => cells.join(";")).join("\r\n"))),
    expected,
  );
  assert.equal(await readInWorker(file.subarray(0, 500)), "damaged");
});

test("spreadsheet zeros, times, durations and early 1900 dates are read as displayed", async () => {
  const cells = [
    ["0000", 42, "0042"],
    ["0000", 4.5, "4.5"],
    ["h:mm", 0.354166666666667, "08:30:00"],
    ["[hh]:mm:ss", 10.5, "252:00:00"],
    ["yyyymmdd", 46418, "2027-01-31"],
    ["[$-411]ggge&quot;年&quot;m&quot;月&quot;d", 46418, "2027-01-31"],
    ["dd/mm/yyyy", 15, "1900-01-15"],
    ["dd/mm/yyyy", 61, "1900-03-01"],
    ["0.00E+00", 1500, "1500"],
  ] as const;
  const formats = cells.map(([code], i) => `<numFmt numFmtId="${164 + i}" formatCode="${code}"/>`);
  const cellStyles = cells.map((_, i) => `<xf numFmtId="${164 + i}"/>`);
  const styles = `<numFmts>${formats.join("")}</numFmts><cellXfs>${cellStyles.join("")}</cellXfs>`;
  const row = `<row>${cells.map(([, value], i) => `<c s="${i}"><v>${value}</v></c>`).join("")}</row>`;
  assert.deepEqual(await readSheetRows(buildWorkbook(row, "", styles)), [
    { row: 1, cells: cells.map(([, , shown]) => shown) },
  ]);
});

test("XLSX inline strings are read as text with LF line endings, and ISO date cells as a plain date or time", async () => {
  const row = `<row><c t="inlineStr"><v>1.0</v><is><t>1.</t></is></c><c t="inlineStr"><is><t>a\r\nb</t></is></c>
    <c t="d"><v>2027-01-31T00:30:00+02:00</v></c><c t="d"><v>08:30:00</v></c></row>`;
  assert.deepEqual(await readSheetRows(buildWorkbook(row)), [
    { row: 1, cells: ["1.", "a\nb", "2027-01-31", "08:30:00"] },
  ]);
});

test("the first visible worksheet is read from a strict workbook with 1904 dates and unusual paths", async () => {
  const strict = "http://purl.oclc.org/ooxml/officeDocument/relationships";
  const relate = (...targets: (readonly [kind: string, target: string])[]): string =>
    `<Relationships>${targets.map(([kind, to], i) => `<Relationship Id="r${i}" Type="${strict}/${kind}" Target="${to}"/>`).join("")}</Relationships>`;
  const sheet = (day: number): string =>
    `<worksheet><sheetData><row><c s="0"><v>${day}</v></c></row></sheetData></worksheet>`;
  const parts = {
    "_rels\\.rels": relate(["officeDocument", "/book/main.xml"]),
    "book\\main.xml": `<workbook><workbookPr date1904="true"/><sheets><sheet state="hidden" r:id="r0"/>
      <sheet r:id="r1"/><sheet r:id="r3"/><sheet r:id="r2"/></sheets></workbook>`,
    "book\\_rels\\main.xml.rels": relate(
      ["worksheet", "other.xml"],
      ["chartsheet", "chart.xml"],
      ["worksheet", "other.xml"],
      ["worksheet", "../list.xml"],
      ["styles", "styles.xml"],
    ),
    "book\\other.xml": sheet(100),
    "List.xml": sheet(1),
    "book\\styles.xml": `<styleSheet><cellXfs><xf numFmtId="14"/></cellXfs></styleSheet>`,
  };
  const file = zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
  assert.deepEqual(await readSheetRows(Buffer.from(file)), [{ row: 1, cells: ["1904-01-02"] }]);
});
