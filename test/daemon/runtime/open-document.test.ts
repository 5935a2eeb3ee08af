// Tests that an ODS file gives the rows that the same sheet gives as XLSX, hidden ones marked.
import assert from "node:assert/strict";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { readRowBatches } from "#runtime/sheets/sheet-parser.ts";
import { toOpenDocument } from "#test/fixtures/open-document.ts";

async function read(file: Uint8Array, choice = {}): Promise<unknown[]> {
  const found: unknown[] = [];
  for await (const batch of readRowBatches(file, choice)) found.push(...batch);
  return found;
}

/** The markup follows what LibreOffice writes. */
const rows = `<table:table-row><table:table-cell table:number-columns-repeated="2"/>
<table:table-cell table:number-columns-repeated="2"><office:annotation><text:p>note</text:p></office:annotation>
<text:p>Léa<text:s/>&amp; <text:span>Co</text:span></text:p></table:table-cell>
<table:table-cell table:number-columns-repeated="16380"/></table:table-row>
<table:table-row table:number-rows-repeated="3"><table:table-cell/></table:table-row>
<table:table-row table:number-rows-repeated="2" table:visibility="filter">
<table:table-cell office:value="0.385"><text:p>0,39 €</text:p></table:table-cell>
<table:covered-table-cell><text:p>covered</text:p></table:covered-table-cell>
<table:table-cell office:value="42"><text:p>0042</text:p></table:table-cell>
<table:table-cell office:date-value="2026-12-03T08:00:00"><text:p>03/12/26</text:p></table:table-cell>
<table:table-cell office:value="0"><text:p>#DIV/0!</text:p></table:table-cell>
<table:table-cell office:value="1.23456789012346E+017"><text:p>1,23E+17</text:p></table:table-cell></table:table-row>
<table:table-row table:number-rows-repeated="1048570"><table:table-cell/></table:table-row>`;

test("an ODS file is read by its values, with repeated and hidden rows and its other sheets", async () => {
  const file = toOpenDocument({ Old: rows, Cover: "", List: rows }, "Old");
  const names: unknown[] = [];
  const cells = ["0.385", "", "0042", "2026-12-03", "#DIV/0!", "1.23e+17"];
  assert.deepEqual(await read(file, { place: 1, onSheets: (found: unknown) => names.push(found) }), [
    { row: 1, cells: ["", "", "Léa & Co", "Léa & Co"] },
    { row: 5, cells, hidden: true },
    { row: 6, cells, hidden: true },
  ]);
  assert.deepEqual(names, [{ sheets: ["Cover", "List"], hiddenSheets: ["Old"] }]);
});

test("a text document, a locked spreadsheet and an endless one are refused for what they are", async () => {
  const pack = (type: string, name: string) =>
    zipSync(
      { mimetype: strToU8(`application/vnd.oasis.opendocument.${type}`), [name]: strToU8("?") },
      { level: 0 },
    );
  await assert.rejects(read(pack("text", "content.xml")), { problem: "no-list" });
  for (const name of ["content.xml", "encrypted-package"])
    await assert.rejects(read(pack("spreadsheet", name)), { problem: "old-excel" });
  const endless = toOpenDocument({ List: rows.replace('rows-repeated="2"', 'rows-repeated="999999999"') });
  await assert.rejects(read(endless), { problem: "too-large" });
});
