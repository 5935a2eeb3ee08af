// Collects the rows of a spreadsheet as they are read, and stops when they would take too much memory.
import {
  maxPaddedColumns,
  maxRows,
  maxRowsBytes,
  maxTextLength,
  problemOf,
  type SheetProblem,
} from "./sheet-limits.ts";

export interface SheetRow {
  /** Row number in the spreadsheet, from 1. */
  readonly row: number;
  readonly cells: readonly string[];
  /** Set if a filter or a person has hidden the row. */
  readonly hidden?: true;
}

/** Which sheet of a workbook is read. */
export interface SheetChoice {
  /** Its place among the visible sheets of cells, from 0. */
  readonly place?: number;
  /** Receives the names of the sheets. */
  readonly onSheets?: (names: SheetNames) => void;
}

export interface SheetNames {
  /** The visible sheets of cells. Empty if the file is no workbook. */
  readonly sheets: readonly string[];
  readonly hiddenSheets: readonly string[];
}

/** The sheet of a file that was read. */
export interface ListFile extends SheetNames {
  /** Its number among `sheets`, from 1. */
  readonly sheet: number;
  /** All its rows, with titles and headers. */
  readonly rows: readonly SheetRow[];
}

// What V8 takes for a row with its array, for a place in that array, and for a string apart from its text.
const rowBytes = 96;
const cellBytes = 8;
const stringBytes = 24;

/** How many texts are remembered, so that a group or a town that many rows name is kept only once. */
const maxKnownTexts = 65_536;

/** An XLSX or ODS file is a ZIP archive. */
export const isWorkbook = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b;

/** Returns all rows, or why they are not read. With `isGrid`, each row is filled up to the widest. */
export async function collectRows(
  batches: AsyncIterable<readonly SheetRow[]>,
  isGrid: boolean,
): Promise<readonly SheetRow[] | SheetProblem> {
  const rows: SheetRow[] = [];
  const known = new Map<string, string>();
  let bytes = 0;
  let textLength = 0;
  let width = 0;
  const keepText = (text: string): string => {
    textLength += text.length;
    const kept = known.get(text);
    if (kept !== undefined) return kept;
    if (known.size === maxKnownTexts) known.clear();
    known.set(text, text);
    bytes += stringBytes + text.length * (/[\u0100-\uffff]/.test(text) ? 2 : 1);
    return text;
  };
  try {
    for await (const batch of batches) {
      for (const { row, cells, hidden } of batch) {
        if (rows.length === maxRows) return "too-large";
        width = Math.max(width, cells.length);
        bytes += rowBytes + cellBytes * cells.length;
        rows.push({ row, cells: cells.map(keepText), ...(hidden && { hidden }) });
      }
      if (bytes > maxRowsBytes || textLength > maxTextLength) return "too-much";
    }
  } catch (error) {
    return problemOf(error);
  }
  if (rows.length === 0) return "empty";
  if (!isGrid || width > maxPaddedColumns) return rows;
  // A workbook leaves out empty cells. Its first rows may be a header, whose length says how wide a row may be.
  const missing = rows.reduce((sum, { cells }) => sum + width - cells.length, 0);
  if (bytes + cellBytes * missing > maxRowsBytes) return "too-much";
  for (const [i, { cells, ...row }] of rows.entries())
    if (cells.length < width) rows[i] = { ...row, cells: cells.concat(Array(width - cells.length).fill("")) };
  return rows;
}
