// Formats tables, and pairs of a heading and a value, as aligned lines.
import type { Key, Language } from "#words/index.ts";
import { translateKeyword } from "./keywords.ts";

type Align = "left" | "right";
/** The key of a text, or a text that is not translated. */
type Heading = Key | "" | "ID" | "!" | { readonly text: string };
/** A list is joined by commas. `false` and `undefined` leave a cell empty, and leave a pair out. */
type Cell = string | number | readonly string[] | false | undefined;
/** The names of the fields of `Owner` that hold a `Value`. */
export type NamesOf<Owner, Value> = {
  [Name in keyof Owner & string]: Owner[Name] extends Value ? Name : never;
}[keyof Owner & string];
type NumberField<Row> = NamesOf<Row, number | undefined>;

/** A column shows a field of the row as it is, as an amount or as a time, or what a function returns. */
export type Column<Row> = readonly [
  heading: Heading,
  content:
    | NamesOf<Row, Cell>
    | { readonly money: NumberField<Row> }
    | { readonly date: NumberField<Row> }
    | ((row: Row, index: number) => Cell),
  align?: Align,
];
export type Pair = readonly [heading: Heading, value: Cell];

interface Formats {
  readonly language: Language;
  money(amount: number | undefined): string | undefined;
  date(at: number | undefined): string | undefined;
}

/** The last column is never padded. */
export function formatTable<Row>(
  { language, money, date }: Formats,
  rows: readonly Row[],
  columns: readonly Column<Row>[],
): string[] {
  const readCell = (row: Row, index: number, [, content]: Column<Row>): Cell => {
    const fields = Object(row);
    if (typeof content === "string") return fields[content];
    if (typeof content === "function") return content(row, index);
    return "money" in content ? money(fields[content.money]) : date(fields[content.date]);
  };
  const lines = [
    columns.map(([heading]) => formatHeading(language, heading)),
    ...rows.map((row, index) => columns.map((column) => formatCell(readCell(row, index, column)) ?? "")),
  ];
  const widths = columns.map((_, i) => Math.max(...lines.map((cells) => displayWidth(cells[i] ?? ""))));
  return lines.map((cells) =>
    cells
      .map((cell, i) => padCell(replaceControlCharacters(cell), widths[i] ?? 0, columns[i]?.[2] ?? "left"))
      .join("  ")
      .trimEnd(),
  );
}

export function formatPairs(language: Language, pairs: readonly Pair[]): string[] {
  const present = pairs.flatMap(([heading, cell]) => {
    const value = formatCell(cell);
    return value === undefined ? [] : [{ name: formatHeading(language, heading), value }];
  });
  const widest = Math.max(0, ...present.map(({ name }) => displayWidth(name)));
  return present.map(
    ({ name, value }) => `${padCell(name, widest, "left")}  ${replaceControlCharacters(value)}`,
  );
}

const formatHeading = (language: Language, heading: Heading): string =>
  typeof heading === "string" ? translateKeyword(language, heading, heading) : heading.text;

const formatCell = (cell: Cell): string | undefined =>
  cell === undefined || cell === false ? undefined : [cell].flat().join(", ");

// Approximates the width in columns. Double-width scripts are ignored: they are rare in names and only upset
// the alignment.
const displayWidth = (text: string): number => [...text.normalize("NFC")].length;

/** Removes control characters: text typed by others must not move the cursor or colour the screen. */
const replaceControlCharacters = (text: string): string =>
  text.replaceAll(/[\u0000-\u001f\u007f-\u009f]/g, "�");

const padCell = (text: string, to: number, align: Align): string => {
  const space = " ".repeat(Math.max(0, to - displayWidth(text)));
  return align === "right" ? space + text : text + space;
};
