// Parses the per-user counters exported by a copier's web page or its manufacturer's fleet tool. Pure.
import { defined } from "#domain/defined.ts";
import type { LongWork } from "#domain/long-work.ts";
import { sumAll } from "#domain/sum.ts";
import { unwrapCode } from "#runtime/sheets/cells.ts";
import { unwrapDateLike } from "#runtime/sheets/damage.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type FieldRules,
  type ImportTable,
  parseTableRows,
  type RefusedCell,
  truncateCell,
} from "#runtime/sheets/table.ts";
import type { Counts } from "../counts.ts";
import { type CounterHeader, type HeaderColor, parseCounterHeader } from "./headers.ts";
import type { CodeMaker } from "./maker-interface.ts";

type CounterField = "code" | "count";

const rules: FieldRules<CounterField> = {
  identifying: { code: "code" },
  amounts: ["count"],
  repeatable: ["count"],
};

export interface CountedCode {
  readonly code: string;
  readonly counts: Counts;
}

export interface CounterFile {
  readonly table: ImportTable<CounterField>;
  readonly refused: readonly RefusedCell<string>[];
  readonly rows: readonly CountedCode[];
  /** Headers that were not recognised. Their columns are not charged. */
  readonly unreadColumns: readonly string[];
  /** User codes whose row has a missing or non-numeric counter. */
  readonly unreadCodes: readonly string[];
}

interface Column extends CounterHeader {
  readonly place: number;
}

/**
 * How many rows to search for the header, which may follow the machine's name, serial number and the date.
 */
const maxHeaderSearchRows = 20;
const maxColumns = 500;

/**
 * Parses a counter export. Returns undefined if no row has both this manufacturer's user-code header and a
 * counter header.
 */
export function* readCounterFile(
  lines: readonly SheetRow[],
  { codeHead }: CodeMaker,
): LongWork<CounterFile | undefined> {
  for (const [at, line] of lines.slice(0, maxHeaderSearchRows).entries()) {
    const texts = line.cells.slice(0, maxColumns).map(cleanCell);
    const codePlace = texts.findIndex((text) => codeHead.test(text));
    if (codePlace < 0) continue;
    const heads = texts.map((text, place) => (place === codePlace ? "other" : parseCounterHeader(text)));
    const columns = heads.flatMap((head, place) => (typeof head === "object" ? [{ ...head, place }] : []));
    const used = new Set<number>();
    const counters = computeCounts(columns, (place) => {
      used.add(place);
      return 0;
    });
    if (Object.keys(counters).length === 0) continue;
    const fields = texts.map((_, place) =>
      place === codePlace ? "code" : used.has(place) ? "count" : undefined,
    );
    const table = buildImportTable(lines, { rules, headAt: at, fields });
    const unreadCodes: string[] = [];
    const parseRow = ({ row, cells }: SheetRow): CountedCode | RefusedCell<string> => {
      const code = unwrapDateLike(cleanCell(cells[codePlace] ?? ""));
      if (code === "") return { row, why: "no-code", what: "" };
      const counts = computeCounts(columns, (place) => parseCount(cells[place]));
      if (Object.values(counts).every(Number.isSafeInteger)) return { code, counts };
      unreadCodes.push(code);
      return { row, why: "bad-count", what: truncateCell(code) };
    };
    const { items: rows, refused } = yield* parseTableRows(table, parseRow, ({ code }: CountedCode) => code);
    const unreadColumns = texts.filter((_, place) => heads[place] === undefined);
    return { table, rows, refused, unreadCodes, unreadColumns };
  }
  return undefined;
}

/** Computes the counts of one row. When both a total and its parts are present, only one of them is used. */
function computeCounts(columns: readonly Column[], valueAt: (place: number) => number): Counts {
  const cell = (
    kind: Column["function"],
    color: HeaderColor | undefined,
    size: Column["size"],
  ): number | undefined => {
    const column = columns.find(
      (each) => each.function === kind && each.color === color && each.size === size,
    );
    return column && valueAt(column.place);
  };
  const byColor = (read: (color: HeaderColor | undefined) => number | undefined) => {
    const color = read("color") ?? sum([read("full"), read("single"), read("two")]);
    return { black: read("black"), color, any: read(undefined) };
  };
  const pages = (kind: Column["function"]) =>
    byColor((color) => {
      const total = cell(kind, color, undefined);
      const small = cell(kind, color, "small");
      const large = cell(kind, color, "large");
      if (small === undefined) return total;
      // If the total counts each large page twice, use the sum of the small and large pages instead.
      return total === undefined || total === small + 2 * (large ?? 0) ? small + (large ?? 0) : total;
    });
  const totalOf = (kind: Column["function"]): number | undefined => {
    const { any, black, color } = pages(kind);
    return any ?? sum([black, color]);
  };
  const copies = pages("copy");
  const large = byColor((color) => cell("copy", color, "large"));
  const black =
    copies.black ?? (copies.any === undefined ? undefined : Math.max(0, copies.any - (copies.color ?? 0)));
  return defined({
    copy: black,
    "copy-color": copies.color,
    scan: totalOf("scan"),
    // If there is a column for sent faxes, the other fax columns count printed pages and are ignored.
    fax: totalOf("fax-sent") ?? totalOf("fax"),
    "copy:a3": large.black,
    "copy-color:a3": large.color,
    "copies:a3": large.any,
  });
}

/** Adds up the defined values. Returns undefined if there are none. */
function sum(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length === 0 ? undefined : sumAll(known);
}

/** Ricoh protects leading zeros from spreadsheets by writing [00123]. */
const cleanCell = (cell: string): string =>
  unwrapCode(cell.trim().normalize())
    .replace(/^\[(.*)\]$/, "$1")
    .trim();

/** Parses a counter cell. An empty cell or "-" is 0; a missing cell or anything but a whole number is NaN. */
function parseCount(cell: string | undefined): number {
  if (cell === undefined) return Number.NaN;
  const text = cleanCell(cell);
  if (/^-*$/.test(text)) return 0;
  return /^(\d+|\d{1,3}([\s,.']\d{3})+)$/.test(text) ? Number(text.replaceAll(/\D/g, "")) : Number.NaN;
}
