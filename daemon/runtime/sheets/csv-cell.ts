// Writes one cell of a CSV file, and reads it back.

/** Text that starts like a formula gets an apostrophe, to prevent CSV injection through user-entered names. */
export const neutralizeFormula = (typed: string): string =>
  /^[=+\-@\t\r]/.test(typed) ? `'${typed}` : typed;

/** Takes the apostrophe of `neutralizeFormula` away again. */
export const restoreFormula = (cell: string): string => cell.replace(/^'(?=[=+\-@])/, "");

/** Escapes a text cell, so that a spreadsheet reads it as text. */
export function escapeCsvCell(typed: string): string {
  const inert = neutralizeFormula(typed);
  return /[";,\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
