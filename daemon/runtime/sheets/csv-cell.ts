// Writes one cell of a CSV file.

/** Names are typed by people: read as a formula, they would act on the computer that opens the file. */
export function csvCell(typed: string): string {
  const inert = /^[=+\-@\t\r]/.test(typed) ? `'${typed}` : typed;
  return /[";,\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
