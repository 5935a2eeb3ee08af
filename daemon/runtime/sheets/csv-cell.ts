// Writes one cell of a CSV file.

/**
 * Escapes a text cell. Text that starts like a formula gets an apostrophe, to prevent CSV injection through
 * user-entered names.
 */
export function escapeCsvCell(typed: string): string {
  const inert = /^[=+\-@\t\r]/.test(typed) ? `'${typed}` : typed;
  return /[";,\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
