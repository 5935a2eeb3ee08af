// The readers of lists and logs, with their samples and costly shapes.
import { splitBackupLines } from "#features/backup/backup-file.ts";
import { parseUserList } from "#features/lists/reading/columns.ts";
import { readPrintLog } from "#features/print-servers/print-log-parser.ts";
import { inSlices } from "#runtime/event-loop.ts";
import {
  isTotalLabel,
  normalizeAmountHeader,
  parseAmountCell,
  parseDateCell,
  parseYesNoCell,
} from "#runtime/sheets/cells.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { buildWorkbook, sharedTextRow } from "#test/fixtures/workbooks.ts";
import { numbered, type Reader, readAll, repeated } from "./shapes.ts";
import { xmlShapes } from "./xml-readers.ts";

const event =
  "<Event xmlns='urn:e'><System><EventID>307</EventID><TimeCreated SystemTime='2026-12-21T08:15:30Z'/><Computer>PC</Computer></System><UserData><Param1>1</Param1><Param2>Title</Param2><Param3>A\\amelie</Param3><Param5>Hall</Param5><Param8>2</Param8></UserData></Event>";
const pageLine = (job: number): string =>
  `hall amelie ${job} [21/Dec/2026:02:19:14 +0000] total 2 - localhost Title A4 one-sided\n`;
const mebibyte = 1024 * 1024;

export const listReaders: Record<string, Reader> = {
  "print logs": {
    size: mebibyte,
    samples: [`<Events>${event}</Events>`, pageLine(1), `Dec 21 host cupsd[1]: "${pageLine(1).trim()}"\n`],
    shapes: {
      ...xmlShapes("<Event>", "</Event>"),
      events: repeated("", event),
      "empty events": repeated("", "<Event></Event>"),
      jobs: numbered("", pageLine),
      "one job": repeated("", pageLine(1)),
      "short lines": repeated("", "xxxxxxx\n"),
      "lines in Latin-1": repeated("", "xxxxxxé\n"),
    },
    prepare: (text) => () => readPrintLog(Buffer.from(text, "latin1")),
  },
  "CSV files": {
    size: mebibyte / 2,
    // The library makes an error for each row of another length, however short the row is.
    factor: 80,
    isInThread: true,
    samples: ['login;name;credit\r\namelie;"Martin; A";2,50\r\n', "sep=,\nlogin,credit\namelie,2.5\n"],
    shapes: {
      "empty lines": repeated("a;b\n", "\n"),
      "uneven rows": repeated("a;b\n", "a;b;c\n"),
      columns: repeated("", "a;"),
      "empty columns": repeated("", `a${";".repeat(16_383)}\n`),
      "one cell": repeated("", "a"),
      "open quote": repeated('"', "a\n"),
      quotes: repeated("a", '"'),
    },
    prepare: (text) => async () => {
      const rows = await readSheetRows(Buffer.from(text, "latin1"));
      return typeof rows === "string" || parseUserList(rows, { currency: "EUR" });
    },
  },
  "XLSX files": {
    size: mebibyte,
    isInThread: true,
    samples: [
      `${sharedTextRow(1)}<row r="2"><c r="B2" t="inlineStr"><is><t>a_x000D_</t></is></c><c r="C2"><v>2.5</v></c></row>`,
    ],
    shapes: {
      ...xmlShapes('<row r="1">', "</row>"),
      "one long text used everywhere": numbered("", sharedTextRow),
      "a far cell": (size) => sharedTextRow(1) + sharedTextRow(size, "XFD"),
      "a far row": (size) => `${sharedTextRow(1)}<row r="${size}000"/>`,
    },
    prepare: (rows) => {
      const workbook = buildWorkbook(rows, `<si><t>a${" ".repeat(30_000)}b</t></si>`);
      return () => readSheetRows(workbook);
    },
  },
  "shared texts and styles of XLSX files": {
    size: mebibyte,
    isInThread: true,
    samples: [
      '<si><r><t>a_x000D_&amp;</t></r><rPh><t>b</t></rPh></si><numFmts><numFmt numFmtId="164" formatCode="[$-40C]d\\ mmm &quot;a&quot;;@"/></numFmts><cellXfs><xf numFmtId="164"/></cellXfs>',
    ],
    shapes: {
      ...xmlShapes("<si><t>", "</t></si>"),
      "empty texts": repeated("", "<si/>"),
      runs: repeated("<si>", "<r><t>a</t></r>", "</si>"),
      styles: repeated("<cellXfs>", "<xf/>", "</cellXfs>"),
      formats: repeated("<numFmts>", `<numFmt formatCode="${"[".repeat(255)}"/>`, "</numFmts>"),
    },
    prepare: (xml) => {
      const workbook = buildWorkbook(sharedTextRow(1), xml, xml);
      return () => readSheetRows(workbook);
    },
  },
  "cells of lists and statements": {
    size: 32_000,
    samples: [
      "-1 234,50 €",
      "(EUR 2.25)",
      "Solde (en €)",
      "31/12/2027 10:00",
      "1er janv. 2027",
      "non limité",
    ],
    shapes: { spaces: repeated("1", " ", "1"), words: repeated("€", " en", "!a") },
    prepare: (cell) => () => [
      parseAmountCell(cell, "EUR"),
      normalizeAmountHeader(cell, "EUR"),
      parseDateCell(cell, undefined),
      parseYesNoCell(cell),
      isTotalLabel(cell),
    ],
  },
  "lines of backups": {
    size: 16 * mebibyte,
    samples: [`{"key":"${"a".repeat(200)}"}\n`],
    shapes: { "one line": repeated("", "a") },
    prepare: (text) => {
      const bytes = joinShortLines(Buffer.from(text));
      const chunks = async function* (): AsyncGenerator<string> {
        for await (const slice of inSlices(bytes)) yield slice.toString();
      };
      return () => readAll(splitBackupLines(chunks()));
    },
  },
};

/** A restore ends at the first line that is no record, and no record is this short. */
function joinShortLines(bytes: Buffer): Buffer {
  const [lineFeed, space, minLength] = [0x0a, 0x20, 20];
  let lineStart = 0;
  for (let at = 0; at < bytes.length; at++) {
    if (bytes[at] !== lineFeed) continue;
    if (at - lineStart <= minLength) bytes[at] = space;
    else lineStart = at + 1;
  }
  return bytes;
}
