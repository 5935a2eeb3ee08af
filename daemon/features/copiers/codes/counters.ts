// Reads the counters by user code that a copier's web page or its maker's fleet tool saved. Pure.
import { defined } from "../../../domain/defined.ts";
import type { Counts } from "../counts.ts";
import type { CodeMaker } from "./contract.ts";
import { type CounterHead, type HeadColor, readHead } from "./heads.ts";

export interface CountedCode {
  readonly code: string;
  readonly counts: Counts;
}

export interface CounterFile {
  readonly rows: readonly CountedCode[];
  /** Heads that were not understood: their columns are not charged. */
  readonly unreadColumns: readonly string[];
  /** Codes in whose row a counter is missing or no number. */
  readonly unreadCodes: readonly string[];
}

interface Column extends CounterHead {
  readonly place: number;
}

/** Lines before the heads: the machine's name, its serial number, the date. */
const searchedRows = 20;
const maxColumns = 500;

/** undefined: no line has this maker's head for codes beside that of a counter. */
export function readCounterFile(
  lines: readonly (readonly string[])[],
  { codeHead }: CodeMaker,
): CounterFile | undefined {
  for (const [at, line] of lines.slice(0, searchedRows).entries()) {
    const texts = line.slice(0, maxColumns).map(clean);
    const codePlace = texts.findIndex((text) => codeHead.test(text));
    if (codePlace < 0) continue;
    const heads = texts.map((text, place) => (place === codePlace ? "other" : readHead(text)));
    const columns = heads.flatMap((head, place) => (typeof head === "object" ? [{ ...head, place }] : []));
    if (Object.keys(countsIn(columns, () => 0)).length === 0) continue;
    const rows: CountedCode[] = [];
    const unreadCodes: string[] = [];
    for (const cells of lines.slice(at + 1)) {
      const code = clean(cells[codePlace] ?? "");
      if (code === "") continue;
      const counts = countsIn(columns, (place) => numberIn(cells[place]));
      if (Object.values(counts).every(Number.isSafeInteger)) rows.push({ code, counts });
      else unreadCodes.push(code);
    }
    return { rows, unreadCodes, unreadColumns: texts.filter((_, place) => heads[place] === undefined) };
  }
  return undefined;
}

/** Sums the columns of one row. A total and its parts stand side by side: only one of the two is taken. */
function countsIn(columns: readonly Column[], valueAt: (place: number) => number): Counts {
  const cell = (
    kind: Column["function"],
    color: HeadColor | undefined,
    size: Column["size"],
  ): number | undefined => {
    const column = columns.find(
      (each) => each.function === kind && each.color === color && each.size === size,
    );
    return column && valueAt(column.place);
  };
  const byColor = (read: (color: HeadColor | undefined) => number | undefined) => {
    const color = read("color") ?? sum([read("full"), read("single"), read("two")]);
    return { black: read("black"), color, any: read(undefined) };
  };
  const pages = (kind: Column["function"]) =>
    byColor((color) => {
      const total = cell(kind, color, undefined);
      const small = cell(kind, color, "small");
      const large = cell(kind, color, "large");
      if (small === undefined) return total;
      // A total that counts large paper twice is replaced by its parts.
      return total === undefined || total === small + 2 * (large ?? 0) ? small + (large ?? 0) : total;
    });
  const all = (kind: Column["function"]): number | undefined => {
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
    scan: all("scan"),
    // Beside a column of sent pages, the other fax columns count what was printed.
    fax: all("fax-sent") ?? all("fax"),
    "copy:a3": large.black,
    "copy-color:a3": large.color,
    "copies:a3": large.any,
  });
}

/** undefined: none of them is known. */
function sum(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length === 0 ? undefined : known.reduce((total, value) => total + value, 0);
}

/** Removes what keeps spreadsheets from dropping zeros: Ricoh's [00123], and the formula ="00123". */
const clean = (cell: string): string =>
  cell
    .trim()
    .replace(/^="?|"$/g, "")
    .replace(/^\[(.*)\]$/, "$1")
    .trim();

/** An empty cell and "-" are 0. NaN: the row ends early, or the cell is no whole number. */
function numberIn(cell: string | undefined): number {
  if (cell === undefined) return Number.NaN;
  const text = clean(cell);
  if (/^-*$/.test(text)) return 0;
  return /^(\d+|\d{1,3}([\s,.']\d{3})+)$/.test(text) ? Number(text.replaceAll(/\D/g, "")) : Number.NaN;
}
