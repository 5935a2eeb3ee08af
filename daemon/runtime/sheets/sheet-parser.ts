// Parses a CSV, tab-separated, XLSX or ODS file, or SIECLE's XML, into rows of text, a slice of the file at a time.
import { readDelimitedRows } from "./delimited-text.ts";
import { readOpenDocumentRows } from "./open-document.ts";
import { isWorkbook, type SheetChoice, type SheetRow } from "./sheet.ts";
import { maxCellLength, maxColumns, maxPaddedColumns, maxRowLength, SheetRefused } from "./sheet-limits.ts";
import { findSiecleExport, readSiecleRows } from "./siecle-export.ts";
import { readWorkbookRows } from "./workbook.ts";
import { listEntries } from "./workbook-archive.ts";

/** The characters and cells after which a batch is full. */
const batchLength = 32 * 1024;

/** Detects an OLE container, used by XLS and by password-protected XLSX. */
const isOle = (bytes: Uint8Array): boolean => bytes[0] === 0xd0 && bytes[1] === 0xcf;

function readRows(file: Buffer, choice: SheetChoice): AsyncIterable<readonly SheetRow[]> {
  if (!isWorkbook(file)) return readDelimitedRows(file);
  const entries = listEntries(file);
  if (!entries.has("mimetype")) return readWorkbookRows(entries, choice);
  // OpenDocument stores its media type uncompressed.
  if (!entries.get("mimetype")?.packed.includes("spreadsheet")) throw new SheetRefused("no-list");
  const content = entries.get("content.xml");
  // What a password has encrypted is stored as it is, and does not begin like XML.
  if (!content || (content.method === 0 && !content.packed.includes("<office:")))
    throw new SheetRefused("old-excel");
  return readOpenDocumentRows(content, choice);
}

/** Yields the rows with content in small batches. Throws if the file is damaged or a row is too large. */
export async function* readRowBatches(
  bytes: Uint8Array,
  choice: SheetChoice = {},
): AsyncGenerator<readonly SheetRow[]> {
  if (isOle(bytes)) throw new SheetRefused("old-excel");
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  let batch: SheetRow[] = [];
  let length = 0;
  const pupils = await findSiecleExport(file);
  for await (const rows of pupils ? readSiecleRows(pupils) : readRows(file, choice)) {
    for (const { cells: padded, ...row } of rows) {
      const width = padded.findLastIndex((cell) => cell !== "") + 1;
      if (width === 0) continue;
      const cells = padded.length > maxPaddedColumns ? padded.slice(0, width) : padded;
      const rowLength = cells.reduce((sum, cell) => sum + cell.length + 1, 0);
      if (width > maxColumns || rowLength > maxRowLength || cells.some((cell) => cell.length > maxCellLength))
        throw new SheetRefused("too-wide");
      batch.push({ ...row, cells });
      length += rowLength;
      if (length < batchLength) continue;
      yield batch;
      batch = [];
      length = 0;
    }
  }
  yield batch;
}
