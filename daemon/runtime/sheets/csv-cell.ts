// Writes one cell of a CSV file, and reads it back.

/** Text that starts like a formula gets an apostrophe, to prevent CSV injection through user-entered names. */
export const neutralizeFormula = (typed: string): string =>
  /^[=+\-@\t\r]/.test(typed) ? `'${typed}` : typed;

/** A spreadsheet that expects semicolons ignores the quotes of a file with commas, and begins a cell at these places. */
const innerFormula = /(?<=[;\r\n])(?="*[=+\-@])/g;

/** Takes the apostrophes of `escapeCsvCell` away again. */
export const restoreFormula = (cell: string): string => cell.replaceAll(/(?<=^|[;\r\n])'(?="*[=+\-@])/g, "");

/** Escapes a text cell, so that a spreadsheet reads it as text. */
export function escapeCsvCell(typed: string): string {
  const inert = neutralizeFormula(typed).replaceAll(innerFormula, "'");
  return /[";,\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
