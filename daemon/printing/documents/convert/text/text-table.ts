// Lays out delimited text (CSV and the like, as spreadsheets export it) in aligned columns.
import { textWidthOf, wrapLine } from "./text-lines.ts";

/**
 * The possible field separators, each with the minimum number of fields per row for a text to count as a
 * table. The minimum is needed because many plain notes have one comma per line. `spaced` is the minimum that
 * applies if a space follows the separator, as in prose.
 */
const separators = [
  { sign: ";", fields: 2, spaced: 3 },
  { sign: "\t", fields: 2, spaced: 2 },
  { sign: ",", fields: 3, spaced: Number.POSITIVE_INFINITY },
] as const;

const minRows = 3;
const sniffBytes = 200;
/**
 * The share of rows that must have the same number of fields for a text to count as a table. It is below 100
 * % because some programs omit empty fields at the end of a row.
 */
const minUniformShare = 0.8;

/** Longer text is left as it is: nobody reads a table of over a thousand pages on paper. */
const maxTextLength = 8 * 1024 * 1024;

const gap = "  ";
/**
 * Minimum width of a table column, in characters. If the columns do not fit side by side even at this width,
 * the rest continue on separate pages, as when a spreadsheet is printed.
 */
const minColumnWidth = 12;

/** Aligns delimited text in columns, for lines of `columns` characters. Other text is returned unchanged. */
export function alignColumns(text: string, columns: number): string {
  if (text.length > maxTextLength) return text;
  const [, hint, list = text] = /^sep=(.)\r?\n([\s\S]*)$/.exec(text) ?? [];
  const beginning = list.split(/\r\n?|\n/, sniffBytes).join("\n");
  const found = hint
    ? { sign: hint }
    : separators.find((each) => isTable(parseRows(beginning, each.sign), each));
  if (found === undefined) return text;
  const rows = parseRows(list, found.sign).map((row) => row.map((cell) => cell.trim()));
  const widths = Array.from(
    { length: Math.max(...rows.slice(0, sniffBytes).map(({ length }) => length)) },
    () => 0,
  );
  for (const row of rows.filter((each) => !isTitle(each)))
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, textWidthOf(cell));
  return groupColumns(widths, columns)
    .map(({ from, widths: group }) =>
      rows
        .map((row) =>
          isTitle(row) ? (row[from] ?? "") : formatRow(row.slice(from, from + group.length), group),
        )
        .join("\n"),
    )
    .join("\f");
}

/** A row with only its first cell filled is a title, and may be wider than its column. */
const isTitle = (row: readonly string[]): boolean => row.slice(1).every((cell) => cell === "");

function isTable(
  rows: readonly (readonly string[])[],
  { fields, spaced }: { readonly fields: number; readonly spaced: number },
): boolean {
  const dataRows = rows.filter((row) => !isTitle(row));
  const fieldCount = Math.max(0, ...dataRows.map(({ length }) => length));
  const fullRows = dataRows.filter(({ length }) => length === fieldCount);
  const isSpaced = fullRows.some((row) => row.slice(1).some((cell) => cell.startsWith(" ")));
  return (
    fieldCount >= (isSpaced ? spaced : fields) &&
    fullRows.length >= Math.max(minRows, dataRows.length * minUniformShare)
  );
}

/**
 * Parses delimited text by RFC 4180: a quoted field may contain separators, line breaks and doubled quotes.
 */
function parseRows(text: string, separator: string): string[][] {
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

interface ColumnGroup {
  readonly from: number;
  readonly widths: readonly number[];
}

/**
 * Fits all columns on one page by wrapping long cells or, failing that, splits them into groups that each fit
 * a page.
 */
function groupColumns(natural: readonly number[], columns: number): readonly ColumnGroup[] {
  const totalWidth = (widths: readonly number[]): number =>
    widths.reduce((sum, width) => sum + width, gap.length * (widths.length - 1));
  const capWidths = (maxWidth: number): number[] => natural.map((width) => Math.min(width, maxWidth));
  for (let maxWidth = columns; maxWidth >= minColumnWidth; maxWidth--)
    if (totalWidth(capWidths(maxWidth)) <= columns) return [{ from: 0, widths: capWidths(maxWidth) }];
  const groups: ColumnGroup[] = [];
  for (const [i, width] of capWidths(2 * minColumnWidth).entries()) {
    const last = groups.at(-1);
    if (last && totalWidth([...last.widths, width]) <= columns)
      groups[groups.length - 1] = { ...last, widths: [...last.widths, width] };
    else groups.push({ from: i, widths: [width] });
  }
  return groups;
}

const isNumber = (cell: string): boolean => /^[-+]?[\d\s.,']*\d(?:\s?[€$£%])?$/.test(cell);

/** Formats one row, on as many lines as its longest cell needs. */
function formatRow(row: readonly string[], widths: readonly number[]): string {
  const cells = widths.map((width, i) => wrapLine(row[i] ?? "", width));
  const height = Math.max(...cells.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) =>
    cells
      .map((pieces, i) => {
        const piece = pieces[line] ?? "";
        const padding = " ".repeat(Math.max(0, (widths[i] ?? 0) - textWidthOf(piece)));
        return isNumber(row[i] ?? "") ? padding + piece : piece + padding;
      })
      .join(gap)
      .trimEnd(),
  ).join("\n");
}
