// Parses a CSV, tab-separated or XLSX file into rows of text. Pure apart from the libraries it calls.
import { isDate } from "node:util/types";
import { parse } from "csv-parse/sync";
import { readSheet } from "read-excel-file/node";

export interface SheetRow {
  /** Row number in the spreadsheet, from 1. */
  readonly row: number;
  readonly cells: readonly string[];
}

/** The reasons why a file cannot be read as a list. Each has a translated message. */
export type SheetProblem = "empty" | "old-excel" | "damaged" | "no-list";

const isZip = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b;
/** Detects an OLE container, used by XLS and by password-protected XLSX. */
const isOle = (bytes: Uint8Array): boolean => bytes[0] === 0xd0 && bytes[1] === 0xcf;

export async function readSheetRows(bytes: Uint8Array): Promise<readonly SheetRow[] | SheetProblem> {
  if (isOle(bytes)) return "old-excel";
  const rows = isZip(bytes) ? await workbookRows(bytes) : textRows(bytes);
  if (typeof rows === "string") return rows;
  const filled = rows.filter(({ cells }) => cells.some((cell) => cell !== ""));
  return filled.length === 0 ? "empty" : filled;
}

async function workbookRows(bytes: Uint8Array): Promise<readonly SheetRow[] | SheetProblem> {
  try {
    const rows = await readSheet(Buffer.from(bytes));
    return rows.map((cells, i) => ({ row: i + 1, cells: cells.map(cellText) }));
  } catch {
    return "damaged"; // the library throws a bare TypeError on some valid sheets, too
  }
}

/**
 * Excel keeps only 15 digits. A longer number has lost digits, so it is returned in exponent form, as Excel
 * shows it.
 */
const exactDigits = 15;

function cellText(value: unknown): string {
  if (value === null || value === undefined) return "";
  // A formula's 0.1 + 0.2 is stored as 0.30000000000000004.
  if (typeof value === "number")
    return Math.abs(value) >= 10 ** exactDigits
      ? value.toExponential(2)
      : String(Number(value.toPrecision(exactDigits)));
  if (isDate(value)) return value.toISOString().slice(0, 10);
  return String(value).trim();
}

function textRows(bytes: Uint8Array): readonly SheetRow[] | SheetProblem {
  const text = decodeText(bytes);
  if (text.includes("\0")) return "no-list";
  const [, declaredDelimiter] = /^sep=(.)\r?\n/i.exec(text) ?? [];
  const body = declaredDelimiter === undefined ? text : text.slice(text.indexOf("\n") + 1);
  try {
    const records = parse(body, {
      delimiter: declaredDelimiter ?? detectDelimiter(body),
      record_delimiter: ["\r\n", "\n", "\r"],
      info: true,
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: false,
      trim: true,
    }) as unknown as readonly {
      readonly record: readonly string[];
      readonly info: { readonly lines: number };
    }[];
    const before = declaredDelimiter === undefined ? 0 : 1;
    return records.map(({ record, info }) => ({ row: info.lines + before, cells: record }));
  } catch {
    return "damaged";
  }
}

/** Decodes text using its byte-order mark if it has one, otherwise as UTF-8, falling back to Windows-1252. */
function decodeText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/**
 * Detects the delimiter as the most frequent candidate in the first 20 lines, since a title line may contain
 * none.
 */
function detectDelimiter(text: string): string {
  const lines = text.split(/\r?\n|\r/, 20);
  // Prefer tabs if most lines have one: cells often contain commas and semicolons, but rarely tabs.
  const filled = lines.filter((line) => line.trim() !== "");
  if (2 * filled.filter((line) => line.trim().includes("\t")).length > filled.length) return "\t";
  const countOf = (delimiter: string): number =>
    lines.reduce((sum, line) => sum + line.split(delimiter).length - 1, 0);
  const [bestDelimiter = ";"] = ["\t", ";", ","].toSorted((a, b) => countOf(b) - countOf(a));
  return bestDelimiter;
}
