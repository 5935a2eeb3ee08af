// Cells of a list that hold amounts, answers and days, as people write them. Pure.
import type { Money } from "../../domain/money.ts";
import { readAmount } from "../../words/format.ts";

/** Reduces a head to small letters and digits, without accents, for comparing. */
export const plainHead = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "");

const symbols = new Map<string, string>();

/** `€` for EUR. */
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

/** Takes the site's currency out of a cell or a head; any other stays in it. */
export function withoutCurrency(text: string, currency: string): string {
  const own = [
    currency.toLowerCase(),
    symbolOf(currency).toLowerCase(),
    ...(currency === "EUR" ? ["euro", "euros"] : []),
  ];
  return text.replaceAll(/\p{Sc}|\p{L}+/gu, (word) => (own.includes(word.toLowerCase()) ? "" : word)).trim();
}

/** Head as it is compared with those of a field: "Solde (en €)" is `solde`. A head that names another currency is known to no field. */
export function amountHead(head: string, currency: string): string {
  const bare = withoutCurrency(head, currency);
  if (/\p{Sc}/u.test(bare)) return "";
  return plainHead(bare === head.trim() ? head : bare.replace(/\b(en|in)\W*$/i, ""));
}

/** undefined: no amount, one that could mean two, or one in another currency. */
export function listedAmount(cell: string, currency: string): Money | undefined {
  // Accountants write a debt as (2.25) or 2.25-.
  const bare = withoutCurrency(cell, currency).replace(/^\((.+)\)$|^(\d.*)-$/, "-$1$2");
  return /[\p{L}\p{Sc}]/u.test(bare) ? undefined : readAmount(bare);
}

/** Says whether a cell is a PIN: 4 to 16 digits. */
export const isPin = (cell: string): boolean => /^\d{4,16}$/.test(cell);

/** Says whether a spreadsheet has turned a long number into `4,56E+15`, and lost its digits. */
export const isSpoiltNumber = (cell: string): boolean => /^\d([.,]\d+)?e\+?\d+$/i.test(cell);

const yes =
  /^(oui|o|yes|y|1|x|true|vrai|on|actif|active|activee?|enabled|limitee?s?|limited|restreinte?s?|restricted)$/;
const no =
  /^(non?|n|0|false|faux|off|inactif|inactive|desactivee?|disabled|illimit.*|(un|non|not|sans)(limit|restr).*)$/;

/** Reads yes or no, in French or English; "unlimited" is a no. undefined: neither. */
export function listedAnswer(cell: string): boolean | undefined {
  const word = plainHead(cell);
  return yes.test(word) ? true : no.test(word) ? false : undefined;
}

/** Says whether a cell is the label of a row of sums. */
export const isTotal = (cell: string): boolean =>
  /^(grand|sous|sub)?(total|totals|totaux|somme|sum)(general|generale|generaux|ttc|ht|dessoldes|balance|balances)?$/.test(
    plainHead(cell),
  );

export const dateOrders = ["day-first", "month-first"] as const;
export type DateOrder = (typeof dateOrders)[number];

const isoDay = /^(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})(?:[T ].*)?$/;
const localDay = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4}|\d\d)(?: .*)?$/;

const namedDay = /^(?:(\d{1,2})(?:er)?[ -](\p{L}{3,9})\.?|(\p{L}{3,9})\.? (\d{1,2}),?)[ -](\d{4}|\d\d)$/u;
/** Beginnings of the months' names in English and French. */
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

/** Says whether a cell has the form of a date, right or wrong. */
export const looksLikeDay = (cell: string): boolean =>
  isoDay.test(cell) || localDay.test(cell) || namedDay.test(cell);

/** The order that a column's dates prove, such as 31/12/2027; `mixed`: they prove both. undefined: each could be read in both ways. */
export function provenOrder(cells: readonly string[]): DateOrder | "mixed" | undefined {
  const dates = cells.map((cell) => localDay.exec(cell)).filter((date) => date !== null);
  const isDayFirst = dates.some(([, first, separator]) => Number(first) > 12 || separator === ".");
  const isMonthFirst = dates.some(([, , , second]) => Number(second) > 12);
  return isDayFirst ? (isMonthFirst ? "mixed" : "day-first") : isMonthFirst ? "month-first" : undefined;
}

/** Reads a day as `2027-12-31`. `either`: day and month could be swapped, and no order is known. undefined: no day of the calendar. */
export function listedDay(cell: string, order: DateOrder | undefined): string | "either" | undefined {
  const iso = isoDay.exec(cell);
  if (iso) return dayOf(Number(iso[1]), Number(iso[2]), Number(iso[3]));
  const named = namedDay.exec(cell);
  if (named) {
    const month = months.findIndex((form) => form.test(plainHead(named[2] ?? named[3] ?? ""))) + 1;
    return dayOf(fullYear(named[5] ?? ""), month, Number(named[1] ?? named[4]));
  }
  const [, first, , second, year] = localDay.exec(cell) ?? [];
  if (year === undefined) return undefined;
  const dayFirst = dayOf(fullYear(year), Number(second), Number(first));
  const monthFirst = dayOf(fullYear(year), Number(first), Number(second));
  if (order !== undefined) return order === "day-first" ? dayFirst : monthFirst;
  return dayFirst !== undefined && monthFirst !== undefined && dayFirst !== monthFirst
    ? "either"
    : (dayFirst ?? monthFirst);
}

const fullYear = (year: string): number => Number(year.length === 2 ? `20${year}` : year);

function dayOf(year: number, month: number, day: number): string | undefined {
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const length = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day < 1 || day > length
    ? undefined
    : `${year}-${String(month).padStart(2, "0")}-${String(day).padStart(2, "0")}`;
}
