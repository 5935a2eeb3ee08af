// Reads a list as people save it (CSV, text with tabs, XLSX) into rows of text. Pure but for the libraries that it calls.
import { isDate } from "node:util/types";
import { parse } from "csv-parse/sync";
import { readSheet } from "read-excel-file/node";

export interface SheetRow {
  /** Row number in the spreadsheet, from 1. */
  readonly row: number;
  readonly cells: readonly string[];
}

/** Reasons why a file is no list; each has its sentence. */
export type SheetProblem = "empty" | "old-excel" | "damaged" | "no-list";

const isZip = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b;
/** The container of XLS, and of XLSX with a password. */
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

/** Excel keeps 15 digits of a number: the rest of a longer one is lost, and it is told in the form in which Excel shows it. */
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
  const text = decoded(bytes);
  if (text.includes("\0")) return "no-list";
  const [, named] = /^sep=(.)\r?\n/i.exec(text) ?? [];
  const body = named === undefined ? text : text.slice(text.indexOf("\n") + 1);
  try {
    const records = parse(body, {
      delimiter: named ?? delimiterOf(body),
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
    const before = named === undefined ? 0 : 1;
    return records.map(({ record, info }) => ({ row: info.lines + before, cells: record }));
  } catch {
    return "damaged";
  }
}

/** A byte-order mark names the encoding; without one it is UTF-8, or else what Windows saves in Western Europe. */
function decoded(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** The one that most lines have most of, looked for in the first lines: a title above the list has none. */
function delimiterOf(text: string): string {
  const lines = text.split(/\r?\n|\r/, 20);
  // Cells hold commas and semicolons, and hardly ever a tab.
  const filled = lines.filter((line) => line.trim() !== "");
  if (2 * filled.filter((line) => line.trim().includes("\t")).length > filled.length) return "\t";
  const counted = (delimiter: string): number =>
    lines.reduce((sum, line) => sum + line.split(delimiter).length - 1, 0);
  const [most = ";"] = ["\t", ";", ","].toSorted((a, b) => counted(b) - counted(a));
  return most;
}
