// Reads the sheet of a file that lists people. A workbook may begin with a cover sheet.

import type { Clock } from "#runtime/clock.ts";
import type { ListFile, SheetRow } from "#runtime/sheets/sheet.ts";
import type { SheetProblem } from "#runtime/sheets/sheet-limits.ts";
import { certainSheet, findSheet } from "#runtime/sheets/sheet-reader.ts";
import { type ImportedList, type ListChoices, namesPeople, parseUserList } from "./columns.ts";

export interface ListSheet extends ListFile {
  readonly list: ImportedList;
}

/** Reads the chosen sheet, or else the first one whose headers name people. */
export async function readListSheet(
  file: AsyncIterable<Uint8Array>,
  clock: Clock,
  choices: ListChoices & { readonly sheet?: number | undefined },
): Promise<ListSheet | SheetProblem> {
  const found = await findSheet(file, clock, {
    sheet: choices.sheet,
    rate: (rows) => rateList(rows, choices),
  });
  return typeof found === "string" ? found : { ...found, list: parseUserList(found.rows, choices) };
}

/** A sheet with headers or with logins is the list. Of the others, the one with the most cells is taken. */
function rateList(rows: readonly SheetRow[], { currency, from = "list" }: ListChoices): number {
  const list = parseUserList(rows, { currency, from });
  const known = list.columns.filter(({ field }) => field !== undefined);
  const hasLogins = known.some(({ field }) => field === "login");
  const isHeaded = list.headerRow > 0 && known.length > 1 && namesPeople(list);
  return hasLogins || isHeaded ? certainSheet : list.rows.length * list.columns.length;
}
