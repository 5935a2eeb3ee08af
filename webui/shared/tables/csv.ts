// Writes CSV with each language's separator and decimal sign, and escapes cells that a spreadsheet would run
// as formulas.
import type { Language } from "#words/index.ts";
import { hasDecimalComma } from "../../../daemon/words/format.ts";

export type Cell = string | number;

/** Without a byte order mark, spreadsheets read UTF-8 as a legacy encoding. */
const byteOrderMark = "\uFEFF";

export function toCsv(language: Language, rows: readonly (readonly Cell[])[]): string {
  const separator = hasDecimalComma(language) ? ";" : ",";
  return (
    byteOrderMark +
    rows.map((row) => row.map((cell) => formatCell(language, cell)).join(separator)).join("\r\n") +
    "\r\n"
  );
}

function formatCell(language: Language, cell: Cell): string {
  if (typeof cell === "number")
    return hasDecimalComma(language) ? String(cell).replace(".", ",") : String(cell);
  // Titles and names are untrusted, so prefix anything that a spreadsheet would run as a formula.
  const inert = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
  return /[";,\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
