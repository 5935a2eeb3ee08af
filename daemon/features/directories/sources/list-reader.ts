// Reads people from a list in the box's folder of lists, by the same columns as a list that is pasted.
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "../../../domain/defined.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { SyncedFields } from "../../../domain/source.ts";
import { fieldsOfKind, textFields } from "../../../domain/person-fields.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { makeDirectory, replaceFile } from "../../../runtime/files.ts";
import { listedAmount, listedAnswer } from "../../../runtime/sheets/cells.ts";
import { type ImportedList, type ImportField, listOf } from "../import/columns.ts";
import { refusesRow } from "../import/plan.ts";
import { listBytes, readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import type { SheetRow } from "../../../runtime/sheets/sheet.ts";
import { cellsFor } from "../../../runtime/sheets/table.ts";
import type { ReadEnd, ReadPage } from "./directory-reader.ts";
import type { ListOptions } from "./list-options.ts";
import { type CheckedPerson, checkPerson, type FoundPerson } from "./source-person.ts";

interface ListParts {
  readonly options: ListOptions;
  /** The box's folder of lists. */
  readonly folder: string;
  readonly clock: Clock;
  readonly currency: string;
}

/** People that are handed on at once. */
const atOnce = 500;

/**
 * Yields the checked people of a list's file, or of `document` in its place, a page at a time. Returns the file's marker, and the problem if
 * it is unusable.
 */
export async function* readList(
  { options, folder, clock, currency }: ListParts,
  document?: AsyncIterable<Uint8Array>,
): AsyncGenerator<ReadPage, ReadEnd> {
  const path = join(folder, options.file);
  const marker = document ? "" : await fileMarker(folder, options.file);
  if (marker === undefined) return { problem: "file-missing", detail: path };
  const rows = await readSheetApart(document ?? createReadStream(path), clock);
  if (typeof rows === "string") return { problem: `list-${rows}`, marker };
  const list = listOf(rows, { currency, fields: options.columns?.map((field) => field || undefined) });
  // Guessed columns are for a person to look at, as with a list that is pasted.
  const isGuessed = options.columns === undefined && list.columns.every(({ head }) => head === "");
  if (isGuessed || !list.columns.some(({ field }) => field === "login"))
    return { problem: "list-no-login", marker };
  for (let start = 0; start < list.rows.length; start += atOnce) {
    yield list.rows.slice(start, start + atOnce).map((row) => checkRow(list, row, currency));
    await clock.sleep(0);
  }
  return { marker };
}

/** Puts a file into the folder in the place of the one before. */
export async function keepList(
  folder: string,
  name: string,
  document: AsyncIterable<Uint8Array>,
): Promise<Refusal | undefined> {
  const bytes = await listBytes(document);
  if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
  await makeDirectory(folder);
  await replaceFile(join(folder, name), bytes);
  return undefined;
}

/** Changes whenever the file does. undefined: there is none. */
export async function fileMarker(folder: string, file: string): Promise<string | undefined> {
  const found = await stat(join(folder, file)).catch(() => undefined);
  return found?.isFile() ? `${Math.round(found.mtimeMs)}:${found.size}` : undefined;
}

/** A row with an unclear amount or answer is a person all the same, without that cell: else they would count as a leaver. */
function checkRow(list: ImportedList, row: SheetRow, currency: string): CheckedPerson {
  const refused = refusesRow(list, row);
  const problems = refused ? [refused] : [];
  const [typed] = refused ? [] : cellsFor(list, row, "credit");
  const credit = typed === undefined ? undefined : listedAmount(typed, currency);
  if (typed !== undefined && credit === undefined)
    problems.push({ row: row.row, why: "bad-credit", what: typed });
  for (const what of [...cellsFor(list, row, "limited"), ...cellsFor(list, row, "asksActivity")])
    if (listedAnswer(what) === undefined) problems.push({ row: row.row, why: "bad-answer", what });
  const checked =
    refused?.why === "total"
      ? { problems: [] }
      : checkPerson({ ...personOfRow(list, row), ...defined({ credit: credit || undefined }) });
  return {
    ...checked,
    problems: [...problems.map((problem) => ({ ...problem, row: String(row.row) })), ...checked.problems],
  };
}

/** Reads a person out of a row, with only the fields that the list has columns for. Without an id, the login is the id. */
function personOfRow({ columns }: Pick<ImportedList, "columns">, { row, cells }: SheetRow): FoundPerson {
  const has = (field: ImportField): boolean => columns.some((column) => column.field === field);
  const all = (field: ImportField): readonly string[] =>
    cells.filter((cell, i) => cell !== "" && columns[i]?.field === field);
  const one = (field: ImportField): string => all(field)[0] ?? "";
  const several = (field: ImportField): readonly string[] =>
    all(field).flatMap((cell) => cell.split(/[,;|]/));
  const login = one("login");
  const name = one("name") || [one("firstName"), one("lastName")].filter((part) => part !== "").join(" ");
  const fields: SyncedFields = {
    ...(has("name") || has("firstName") || has("lastName") ? { name: name || login } : {}),
    ...Object.fromEntries(textFields.filter(has).map((field) => [field, one(field)])),
    ...Object.fromEntries(
      fieldsOfKind("units")
        .filter(has)
        .map((field) => [field, several(field)]),
    ),
    ...defined({ limited: listedAnswer(one("limited")), asksActivity: listedAnswer(one("asksActivity")) }),
  };
  return {
    row: String(row),
    id: one("id") || login.toLowerCase(),
    login,
    fields,
    disabled: false,
    ...(has("card") ? { cards: all("card") } : {}),
    ...Object.fromEntries(
      (["code", "pin"] as const).flatMap((field) =>
        one(field) === "" ? [] : [[field, one(field).replace(/\s+/g, "")]],
      ),
    ),
  };
}
