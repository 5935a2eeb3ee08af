// Sets lists with separators, as spreadsheets export them, in columns.
import { columnsOf, wrap } from "./text-lines.ts";

/** Number of fields that make a list: many notes have one comma a line. In prose a space follows each sign, in lists seldom. */
const separators = [
  { sign: ";", fields: 2, spaced: 3 },
  { sign: "\t", fields: 2, spaced: 2 },
  { sign: ",", fields: 3, spaced: Number.POSITIVE_INFINITY },
] as const;

const leastRows = 3;
const lookedAt = 200;
/** Some programs leave empty fields out at the end of a row. */
const mostAlike = 0.8;

/** Limit of text: over a thousand pages are no list to read on paper. */
const mostLetters = 8 * 1024 * 1024;

const gap = "  ";
/** Least width of a column: those that no longer fit side by side follow on pages of their own, as spreadsheets print them. */
const narrowest = 12;

/** The text with its columns below each other, for lines of so many signs; the same text where it is no list. */
export function withColumns(text: string, columns: number): string {
  if (text.length > mostLetters) return text;
  const [, hint, list = text] = /^sep=(.)\r?\n([\s\S]*)$/.exec(text) ?? [];
  const beginning = list.split(/\r\n?|\n/, lookedAt).join("\n");
  const found = hint ? { sign: hint } : separators.find((each) => isList(rowsOf(beginning, each.sign), each));
  if (found === undefined) return text;
  const rows = rowsOf(list, found.sign).map((row) => row.map((cell) => cell.trim()));
  const widths = Array.from(
    { length: Math.max(...rows.slice(0, lookedAt).map(({ length }) => length)) },
    () => 0,
  );
  for (const row of rows.filter((each) => !isTitle(each)))
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, columnsOf(cell));
  return groupsOf(widths, columns)
    .map(({ from, widths: group }) =>
      rows
        .map((row) =>
          isTitle(row) ? (row[from] ?? "") : lineOf(row.slice(from, from + group.length), group),
        )
        .join("\n"),
    )
    .join("\f");
}

/** Nothing but its first cell is written: it may be longer than the column below it. */
const isTitle = (row: readonly string[]): boolean => row.slice(1).every((cell) => cell === "");

function isList(
  rows: readonly (readonly string[])[],
  { fields, spaced }: { readonly fields: number; readonly spaced: number },
): boolean {
  const written = rows.filter((row) => !isTitle(row));
  const usual = Math.max(0, ...written.map(({ length }) => length));
  const alike = written.filter(({ length }) => length === usual);
  const isSpaced = alike.some((row) => row.slice(1).some((cell) => cell.startsWith(" ")));
  return (
    usual >= (isSpaced ? spaced : fields) && alike.length >= Math.max(leastRows, written.length * mostAlike)
  );
}

/** RFC 4180: a field in quotes may hold separators, line ends and, twice, quotes. */
function rowsOf(text: string, separator: string): string[][] {
  const sign = separator === "\t" ? "\\t" : `\\u{${separator.codePointAt(0)?.toString(16)}}`;
  const field = new RegExp(`(?:"((?:[^"]|"")*)"|([^${sign}\\r\\n]*))(${sign}|\\r\\n?|\\n|$)`, "uy");
  const rows: string[][] = [[]];
  while (field.lastIndex < text.length) {
    const [whole, quoted, plain = "", end] = field.exec(text) ?? [];
    if (whole === undefined) return []; // a quote that is never closed
    rows.at(-1)?.push(quoted === undefined ? plain : quoted.replaceAll('""', '"').replaceAll(/\s+/g, " "));
    if (end !== separator && end !== "") rows.push([]);
  }
  if (text.endsWith(separator)) rows.at(-1)?.push("");
  return rows;
}

interface Group {
  readonly from: number;
  readonly widths: readonly number[];
}

/** All columns side by side, long ones folded; or as many as fit on each page. */
function groupsOf(natural: readonly number[], columns: number): readonly Group[] {
  const room = (widths: readonly number[]): number =>
    widths.reduce((sum, width) => sum + width, gap.length * (widths.length - 1));
  const folded = (most: number): number[] => natural.map((width) => Math.min(width, most));
  for (let most = columns; most >= narrowest; most--)
    if (room(folded(most)) <= columns) return [{ from: 0, widths: folded(most) }];
  const groups: Group[] = [];
  for (const [i, width] of folded(2 * narrowest).entries()) {
    const last = groups.at(-1);
    if (last && room([...last.widths, width]) <= columns)
      groups[groups.length - 1] = { ...last, widths: [...last.widths, width] };
    else groups.push({ from: i, widths: [width] });
  }
  return groups;
}

const isNumber = (cell: string): boolean => /^[-+]?[\d\s.,']*\d(?:\s?[€$£%])?$/.test(cell);

/** One row: as many lines as its longest cell needs. */
function lineOf(row: readonly string[], widths: readonly number[]): string {
  const cells = widths.map((width, i) => wrap(row[i] ?? "", width));
  const height = Math.max(...cells.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) =>
    cells
      .map((pieces, i) => {
        const piece = pieces[line] ?? "";
        const rest = " ".repeat(Math.max(0, (widths[i] ?? 0) - columnsOf(piece)));
        return isNumber(row[i] ?? "") ? rest + piece : piece + rest;
      })
      .join(gap)
      .trimEnd(),
  ).join("\n");
}
