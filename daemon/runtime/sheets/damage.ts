// Recognises what a spreadsheet does to a value that it takes for a number, a date or a formula. Pure.

export type Damage = "formula-error" | "shortened" | "lost-digits" | "made-date" | "made-number";

/**
 * What a column's values are. A `name` identifies something, as does a `code`, which also has neither decimals nor
 * commas between thousands.
 */
export type ValueKind = "code" | "name" | "other";

/** The errors of Excel, in the main European languages, and those of LibreOffice and Google Sheets. */
const errorWords =
  "REF|BEZUG|RIF|VALUE|VALEUR|WERT|VALORE?|NAME|NOME?|NOMBRE|NUM|ZAHL|NULL?O?|DIV/0|SPILL|CALC|ERROR";
const formulaError = new RegExp(`^(?:#[¡¿]?(?:${errorWords})[!?]|#N/[AD]|#NV|#{3,}|Err\\s?:\\d{3})$`);
/** `3E2` may be a class and `4E123456` a card: a spreadsheet writes a sign or decimals. */
const exponentForm = /^\d{1,3}(?:[.,]\d+e[+-]?\d+|e\+\d+)$/i;
const numberForm = /^(?:\d{3,}[.,]00?|\d{1,3}(?:,\d{3}){2,}(?:\.00)?)$/;
const month = "(?:janv?|feb|f[ée]vr?|mars?|apr|avr|ma[iy]|jui?n|jui?l|aug|ao[uû]t|sept?|oct|nov|d[ée]c)\\.?";
const dayForms = [
  "(?:19|20)\\d\\d-[01]\\d-[0-3]\\d",
  "[0-3]?\\d[-/.][0-3]?\\d[-/.](?:19|20)\\d\\d",
  "[0-3]?\\d/[0-3]?\\d/\\d\\d",
  `[0-3]?\\d-${month}(?:-\\d{2,4})?`,
];
const dayForm = new RegExp(`^(?:${dayForms.join("|")})(?:[ T]\\d\\d?:[\\d:]+)?$`, "i");
/** The code `1-45` becomes `Jan-45`. An intake or a project may really be named so. */
const monthForm = new RegExp(`^${month}-\\d\\d$`, "i");

/** Spreadsheets write English months with a capital, so `jan-12` is somebody's login. */
const smallEnglishMonth = /^(?:jan|feb|mar|apr|may|jun|jul|aug|sep)-/;

/** Removes the brackets by which an operator says that `[2026-09-01]` is meant as it stands. */
export function unwrapDateLike(cell: string): string {
  const inner = /^\[(.+)\]$/.exec(cell)?.[1];
  return inner !== undefined && (dayForm.test(inner) || monthForm.test(inner)) ? inner : cell;
}

/** Says whether a number has more than the 15 digits that a spreadsheet keeps, and so has not been rounded. */
export const isUnroundedLongNumber = (cell: string): boolean => /^\d{15}0*[1-9]\d*$/.test(cell);

/**
 * Returns how a cell was damaged, if it was. One long number in ten ends with a zero anyway, so a few zeros after
 * the 15th digit are no damage in a column that `keepsLongNumbers`.
 */
export function findDamage(cell: string, kind: ValueKind, keepsLongNumbers = false): Damage | undefined {
  if (formulaError.test(cell)) return "formula-error";
  if (kind === "other") return undefined;
  if (exponentForm.test(cell)) return "shortened";
  if ((keepsLongNumbers ? /^[1-9]\d{14}0{4,}$/ : /^[1-9]\d{14}0+$/).test(cell)) return "lost-digits";
  if (dayForm.test(cell) || (kind === "code" && monthForm.test(cell) && !smallEnglishMonth.test(cell)))
    return "made-date";
  return kind === "code" && numberForm.test(cell) ? "made-number" : undefined;
}
