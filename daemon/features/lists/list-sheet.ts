// Reads the sheet of a file that lists people. A workbook may begin with a cover sheet.
import { Readable } from "node:stream";
import type { Clock } from "../../runtime/clock.ts";
import type { SheetProblem } from "../../runtime/sheets/sheet-limits.ts";
import { readSheetInWorker, readUploadBytes } from "../../runtime/sheets/sheet-reader.ts";
import type { SheetRow } from "../../runtime/sheets/sheet.ts";
import { type ImportedList, type ListChoices, namesPeople, parseUserList } from "./columns.ts";

/** How many sheets are searched for the list. */
const maxSearchedSheets = 5;

export interface ListSheet {
  readonly list: ImportedList;
  /** All rows of the sheet, with its titles and headers. */
  readonly rows: readonly SheetRow[];
  /** The names of a workbook's visible sheets, and the number of the one that was read, from 1. */
  readonly sheets: readonly string[];
  readonly sheet: number;
}

/** Reads the chosen sheet, or else the first one whose headers name people. */
export async function readListSheet(
  file: AsyncIterable<Uint8Array>,
  clock: Clock,
  choices: ListChoices & { readonly sheet?: number | undefined },
): Promise<ListSheet | SheetProblem> {
  const bytes = await readUploadBytes(file);
  if (bytes === "too-large") return bytes;
  let sheets: readonly string[] = [];
  const read = (sheet: number): Promise<readonly SheetRow[] | SheetProblem> =>
    readSheetInWorker(Readable.from([bytes]), clock, {
      place: sheet - 1,
      onSheets: (names) => {
        sheets = names;
      },
    });
  let sheet = choices.sheet ?? 1;
  let rows = await read(sheet);
  const last = choices.sheet === undefined ? Math.min(sheets.length, maxSearchedSheets) : 0;
  const rate = (found: typeof rows): number =>
    typeof found === "string" ? (found === "empty" ? 0 : certain) : rateList(found, choices);
  for (let next = 2, best = last > 1 ? rate(rows) : certain; next <= last && best < certain; next++) {
    const other = await read(next);
    const rating = typeof other === "string" ? 0 : rate(other);
    if (rating > best) [rows, sheet, best] = [other, next, rating];
  }
  return typeof rows === "string" ? rows : { list: parseUserList(rows, choices), rows, sheets, sheet };
}

const certain = Number.POSITIVE_INFINITY;

/** A sheet with headers or with logins is the list. Of the others, the one with the most cells is taken. */
function rateList(rows: readonly SheetRow[], { currency, from = "list" }: ListChoices): number {
  const list = parseUserList(rows, { currency, from });
  const known = list.columns.filter(({ field }) => field !== undefined);
  const hasLogins = known.some(({ field }) => field === "login");
  const isHeaded = list.headerRow > 0 && known.length > 1 && namesPeople(list);
  return hasLogins || isHeaded ? certain : list.rows.length * list.columns.length;
}
