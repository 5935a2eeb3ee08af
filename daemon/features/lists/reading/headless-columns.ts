// Guesses the columns of a list of people that has no headers. Pure.

import { isInCapitals } from "#domain/people/person-names.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { cellsInColumn, maxHeaderSearchRows } from "#runtime/sheets/table.ts";
import { type ColumnFields, type ImportField, syncedFields } from "./import-fields.ts";

export const mailAddress = /^[^\s@]+@[^\s@]+$/;
const nameForm = /^\p{L}[\p{L}\p{M} ,'’-]+$/u;
const classForm = /^(?:\d ?\p{L}[\p{L}\d -]{0,8}|\d{3}|(?:CP|CE[12]|CM[12])\b.{0,4})$/u;
const sampleRows = 200;

/**
 * The first column is the login, unless it holds names. The others are recognised by their content. A column is
 * never guessed to hold credit.
 */
export function guessFields(rows: readonly SheetRow[]): ColumnFields {
  const allMatch = (i: number, form: RegExp): boolean =>
    rows.every(({ cells }) => !cells[i] || form.test(cells[i])) && rows.some(({ cells }) => cells[i]);
  const width = Math.min(
    Math.max(...rows.slice(0, maxHeaderSearchRows).map(({ cells }) => cells.length)),
    syncedFields.length,
  );
  const columns = Array.from({ length: width }, (_, i) => cellsInColumn(rows.slice(0, sampleRows), i));
  if (beginsWithNames(columns)) return guessNameFields(columns);
  const found = columns.map((_, i): ImportField | undefined => {
    if (i === 0) return "login";
    if (allMatch(i, mailAddress)) return "email";
    if (allMatch(i, /^[yn]$/i)) return "limited";
    return allMatch(i, /^(?=.*\d)[0-9a-f]{6,32}$/i) ? "card" : undefined;
  });
  const afterCard = found.indexOf("card") + 1;
  if (afterCard > 0 && allMatch(afterCard, /^\d{4,8}$/)) found[afterCard] = "pin";
  const name = found.findIndex((field, i) => field === undefined && allMatch(i, /^\D*\p{L}{2}/u));
  return found.map((field, i) => (i === name ? "name" : field));
}

type Cells = readonly string[];

const mostly = (cells: Cells, fits: (cell: string) => boolean): boolean =>
  2 * cells.filter(fits).length > cells.length;
const isName = (cell: string): boolean => nameForm.test(cell);
const isOneName = (cell: string): boolean => isName(cell) && !cell.includes(" ");
const isWholeName = (cell: string): boolean => isName(cell) && cell.includes(" ");
const isCapitalised = (cell: string): boolean => isName(cell) && /^\p{Lu}\p{M}*\p{Ll}/u.test(cell);

/**
 * `Léa` and `MARTIN Léa` are names. `LEA` and `lea` may be logins, and count as names beside a second column of
 * single names that differ from row to row. A class followed by names begins no list of logins either, nor do
 * bare words with accents in a list that has classes.
 */
function beginsWithNames([first = [], second = [], ...others]: readonly Cells[]): boolean {
  if (mostly(first, (cell) => isCapitalised(cell) || isWholeName(cell))) return true;
  if (mostly(first, (cell) => classForm.test(cell)) && new Set(first).size < first.length) return true;
  const hasClasses = [second, ...others].some((cells) => mostly(cells, (cell) => classForm.test(cell)));
  if (hasClasses && first.every(isName) && first.some((cell) => /\P{ASCII}/u.test(cell))) return true;
  if (mayBeFirstNames(first, [second, ...others], hasClasses)) return true;
  const isVaried = 2 * new Set(second).size > second.length;
  if (!mostly(first, isName) || !mostly(second, isOneName) || !isVaried) return false;
  return mostly(first, isInCapitals) || !mostly(second, isCapitalised);
}

/** Matches two consonants with which hardly any first name begins, as in `jdupont`. */
const initialAndSurname = /^(?![bcfgkptv][lr]|[cdgkpstz]h|d[jmry]|s[ckptvw]|[dgk]w)[b-df-hj-np-tv-xz]{2}/i;

/**
 * Says whether a column of single words may hold first names. It may if the list has classes, or if it is the
 * only column and is in capitals. The words are logins instead if another column has full names or matching
 * mail addresses, or if many of them look like `jdupont`.
 */
function mayBeFirstNames(words: Cells, others: readonly Cells[], hasClasses: boolean): boolean {
  const standsAlone = others.every((cells) => cells.length === 0);
  if (!mostly(words, isName) || !(hasClasses || (standsAlone && mostly(words, isInCapitals)))) return false;
  const logins = new Set(words.map((word) => word.toLowerCase()));
  const confirmsLogin = (cell: string): boolean =>
    isWholeName(cell) || (mailAddress.test(cell) && logins.has(cell.replace(/@.*/, "").toLowerCase()));
  if (others.some((cells) => mostly(cells, confirmsLogin))) return false;
  return 4 * words.filter((word) => initialAndSurname.test(word)).length < words.length;
}

/** Only capitals tell a surname from a first name. Without them the operator has to choose. */
function guessNameFields(columns: readonly Cells[]): ColumnFields {
  const names = columns.flatMap((cells, i) => (mostly(cells, isName) ? [i] : [])).slice(0, 2);
  const find = (fits: (cell: string) => boolean): number | undefined =>
    names.find((i) => mostly(columns[i] ?? [], fits));
  const whole = find((cell) => isWholeName(cell) && !isInCapitals(cell));
  const [last, first] = [find(isInCapitals), find(isCapitalised)];
  const isPair = last !== undefined && first !== undefined && whole !== names[0];
  const department = columns.findIndex((cells) => mostly(cells, (cell) => classForm.test(cell)));
  return columns.map((cells, i): ImportField | undefined => {
    if (isPair && (i === last || i === first)) return i === last ? "lastName" : "firstName";
    if (!isPair && i === whole) return "name";
    if (i === department) return "department";
    return mostly(cells, (cell) => mailAddress.test(cell)) ? "email" : undefined;
  });
}
