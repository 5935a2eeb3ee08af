// Parses spreadsheet cells with amounts, yes/no answers and dates in the ways that people write them. Pure.
import type { Money } from "#domain/money/money.ts";
import { readAmount } from "#words/format.ts";

/** Normalises a header for comparison: lower-case letters and digits only, without accents. */
export const normalizeHeader = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "");

const symbols = new Map<string, string>();

/** Returns a currency's symbol, such as `€` for EUR. */
function symbolOf(currency: string): string {
  const known = symbols.get(currency);
  if (known !== undefined) return known;
  const parts = new Intl.NumberFormat("en", {
    style: "currency",
    currency,
    currencyDisplay: "narrowSymbol",
  }).formatToParts(0);
  const symbol = parts.find(({ type }) => type === "currency")?.value ?? currency;
  symbols.set(currency, symbol);
  return symbol;
}

/** Removes the site's currency name or symbol from a cell or header. Other currencies are left in. */
export function withoutCurrency(text: string, currency: string): string {
  const currencyWords = [
    currency.toLowerCase(),
    symbolOf(currency).toLowerCase(),
    ...(currency === "EUR" ? ["euro", "euros"] : []),
  ];
  return text
    .replaceAll(/\p{Sc}|\p{L}+/gu, (word) => (currencyWords.includes(word.toLowerCase()) ? "" : word))
    .trim();
}

/**
 * Normalises a spreadsheet column's header and drops the site's currency from it, so "Solde (en €)" becomes
 * `solde`. A header that names another currency matches no import field.
 */
export function normalizeAmountHeader(head: string, currency: string): string {
  const bare = withoutCurrency(head, currency);
  if (/\p{Sc}/u.test(bare)) return "";
  return normalizeHeader(bare === head.trim() ? head : bare.replace(/\b(en|in)\W*$/i, ""));
}

/** Finds the field of a header. `headers` has the normalised headers of each field, with spaces between them. */
export const findFieldOf = <Field extends string>(
  headers: Readonly<Record<Field, string>>,
  name: string,
): Field | undefined =>
  (Object.keys(headers) as Field[]).find((field) => headers[field].split(" ").includes(name));

/** Parses an amount. Returns undefined if it is invalid, ambiguous or in another currency. */
export function parseAmountCell(cell: string, currency: string): Money | undefined {
  // Accountants write a debt as (2.25) or 2.25-.
  const bare = withoutCurrency(cell, currency).replace(/^\((.+)\)$|^(\d.*)-$/, "-$1$2");
  return /[\p{L}\p{Sc}]/u.test(bare) ? undefined : readAmount(bare);
}

/** Says whether a cell is a PIN: 4 to 16 digits. */
export const isPin = (cell: string): boolean => /^\d{4,16}$/.test(cell);

/** Removes what protects a code from a spreadsheet: the formula `="00123"`, or the apostrophe of `'00123`. */
export const unwrapCode = (cell: string): string => cell.replace(/^="(.*)"$|^'([^']*)$/, "$1$2");

const yes =
  /^(oui|o|yes|y|1|x|true|vrai|on|actif|active|activee?|enabled|limitee?s?|limited|restreinte?s?|restricted)$/;
const no =
  /^(non?|n|0|false|faux|off|inactif|inactive|desactivee?|disabled|illimit.*|(un|non|not|sans)(limit|restr).*)$/;

/** Parses yes or no in French or English; "unlimited" counts as no. Returns undefined for anything else. */
export function parseYesNoCell(cell: string): boolean | undefined {
  const word = normalizeHeader(cell);
  return yes.test(word) ? true : no.test(word) ? false : undefined;
}

/** Parses whether an account is open. These words answer no other question: an "open" limit is no limit. */
export function parseOpenClosedCell(cell: string): boolean | undefined {
  const word = normalizeHeader(cell);
  if (/^(open|ouverte?)$/.test(word)) return true;
  return /^(closed|fermee?|close?|cloturee?)$/.test(word) ? false : undefined;
}

/** Says whether a cell is the label of a totals row. */
export const isTotalLabel = (cell: string): boolean =>
  /^(grand|sous|sub)?(total|totals|totaux|somme|sum)(general|generale|generaux|ttc|ht|dessoldes|balance|balances)?$/.test(
    normalizeHeader(cell),
  );

export const dateOrders = ["day-first", "month-first"] as const;
export type DateOrder = (typeof dateOrders)[number];

const isoDay = /^(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})(?:[T ].*)?$/;
const localDay = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4}|\d\d)(?: .*)?$/;

const namedDay = /^(?:(\d{1,2})(?:er)?[ -](\p{L}{3,9})\.?|(\p{L}{3,9})\.? (\d{1,2}),?)[ -](\d{4}|\d\d)$/u;
/** Prefixes of the month names in English and French. */
const months = [
  "jan",
  "feb|fev",
  "mar",
  "apr|avr",
  "may|mai",
  "jun|juin",
  "jul|juil",
  "aug|aou",
  "sep",
  "oct",
  "nov",
  "dec",
].map((names) => new RegExp(`^(${names})`));

/** Says whether a cell is shaped like a date, valid or not. */
export const looksLikeDay = (cell: string): boolean =>
  isoDay.test(cell) || localDay.test(cell) || namedDay.test(cell);

/**
 * Infers day-first or month-first order from unambiguous dates such as 31/12/2027. Returns "mixed" if both
 * occur, and undefined if every date is ambiguous.
 */
export function inferDateOrder(cells: readonly string[]): DateOrder | "mixed" | undefined {
  const dates = cells.map((cell) => localDay.exec(cell)).filter((date) => date !== null);
  const isDayFirst = dates.some(([, first, separator]) => Number(first) > 12 || separator === ".");
  const isMonthFirst = dates.some(([, , , second]) => Number(second) > 12);
  return isDayFirst ? (isMonthFirst ? "mixed" : "day-first") : isMonthFirst ? "month-first" : undefined;
}

/**
 * Parses a date into the form `2027-12-31`. Returns "either" if it is ambiguous and no order is given, and
 * undefined if it is not a valid date.
 */
export function parseDateCell(cell: string, order: DateOrder | undefined): string | "either" | undefined {
  const iso = isoDay.exec(cell);
  if (iso) return toIsoDate(Number(iso[1]), Number(iso[2]), Number(iso[3]));
  const named = namedDay.exec(cell);
  if (named) {
    const month = months.findIndex((form) => form.test(normalizeHeader(named[2] ?? named[3] ?? ""))) + 1;
    return toIsoDate(fullYear(named[5] ?? ""), month, Number(named[1] ?? named[4]));
  }
  const [, first, , second, year] = localDay.exec(cell) ?? [];
  if (year === undefined) return undefined;
  const dayFirst = toIsoDate(fullYear(year), Number(second), Number(first));
  const monthFirst = toIsoDate(fullYear(year), Number(first), Number(second));
  if (order !== undefined) return order === "day-first" ? dayFirst : monthFirst;
  return dayFirst !== undefined && monthFirst !== undefined && dayFirst !== monthFirst
    ? "either"
    : (dayFirst ?? monthFirst);
}

const fullYear = (year: string): number => Number(year.length === 2 ? `20${year}` : year);

function toIsoDate(year: number, month: number, day: number): string | undefined {
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const length = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day < 1 || day > length
    ? undefined
    : `${year}-${String(month).padStart(2, "0")}-${String(day).padStart(2, "0")}`;
}
