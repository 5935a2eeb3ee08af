// A list whose columns are known, and the checks that each row of any list has to pass before its money is believed. Pure.
import { defined } from "../../domain/defined.ts";
import type { SheetRow } from "./sheet.ts";

export interface TableColumn<Field extends string> {
  readonly head: string;
  /** Absent: the column is left aside. */
  readonly field?: Field;
  /** Its cell in the first row. */
  readonly example: string;
}

export interface Table<Field extends string> {
  readonly columns: readonly TableColumn<Field>[];
  readonly rows: readonly SheetRow[];
  /** Number of cells that a row may fill; absent: the list has no heads. */
  readonly width?: number;
  /** Places of columns that seem to carry money and that nothing explains. */
  readonly unclear: readonly number[];
}

/** Reasons why a row of any list is refused; each has its sentence. */
export type CellProblem =
  | "extra-cells"
  | "unclear-column"
  | "two-values"
  | "total"
  | "bad-answer"
  | "bad-credit";

export interface RefusedCell<Why extends string = CellProblem> {
  readonly row: number;
  readonly why: Why;
  /** The cell, the column or the other row that is at fault. */
  readonly what: string;
}

/** Rows that are searched for the heads: a title or a date may be above them. */
export const searchedRows = 10;
/** Columns that are shown and can be chosen. */
const maxColumns = 200;

interface TableLayout<Field extends string> {
  /** Place of the heads among the rows; -1: none. */
  readonly headAt: number;
  readonly fields: readonly (Field | undefined)[];
  /** A person chose the fields: the other columns are left aside on purpose. */
  readonly isChosen: boolean;
  /** Says whether a column without a field may carry money. */
  readonly isSuspect?: (head: string, cells: readonly string[]) => boolean;
}

export function tableOf<Field extends string>(
  all: readonly SheetRow[],
  layout: TableLayout<Field>,
): Table<Field> {
  const { headAt, fields, isChosen, isSuspect } = layout;
  const heads = all[headAt]?.cells;
  const rows = all.slice(headAt + 1);
  const longest = rows.reduce((length, { cells }) => Math.max(length, cells.length), heads?.length ?? 0);
  const columns = Array.from({ length: Math.min(longest, maxColumns) }, (_, i) => ({
    head: heads?.[i] ?? "",
    example: rows[0]?.cells[i] ?? "",
    ...defined({ field: fields[i] }),
  }));
  const unclear = columns.flatMap(({ head, field }, i) =>
    !isChosen && !field && isSuspect?.(head, cellsOf(rows, i)) ? [i] : [],
  );
  return {
    columns,
    rows,
    unclear,
    ...defined({
      width: heads && Math.max(heads.length, fields.findLastIndex((field) => field !== undefined) + 1),
    }),
  };
}

/** The filled cells of a column. */
export const cellsOf = (rows: readonly SheetRow[], column: number): readonly string[] =>
  rows.map(({ cells }) => cells[column] ?? "").filter((cell) => cell !== "");

/** A row's filled cells of one field. */
export const cellsFor = <Field extends string>(
  { columns }: Pick<Table<Field>, "columns">,
  { cells }: SheetRow,
  field: Field,
): string[] => cells.filter((cell, i) => cell !== "" && columns[i]?.field === field);

/**
 * Refuses a row whose cells are not surely where the columns say: `12,50` without quotes makes two cells in a list with commas.
 * `single`: fields that carry money, and have one value in however many columns.
 */
export function misplacedCell<Field extends string>(
  table: Table<Field>,
  each: SheetRow,
  single: readonly Field[],
): RefusedCell | undefined {
  const { row, cells } = each;
  const extra = table.width === undefined ? undefined : cells.slice(table.width).find((cell) => cell !== "");
  const hasWholeNumber = single.some((field) =>
    cellsFor(table, each, field).some((cell) => /^\D?\d+$/.test(cell)),
  );
  if (extra !== undefined && hasWholeNumber) return { row, why: "extra-cells", what: shortened(extra) };
  const unclear = table.unclear.find((i) => cells[i]);
  if (unclear !== undefined) return { row, why: "unclear-column", what: nameOf(table.columns, unclear) };
  const values = single
    .map((field) => [...new Set(cellsFor(table, each, field))])
    .find((found) => found.length > 1);
  return values && { row, why: "two-values", what: values.map(shortened).join(" ≠ ") };
}

/** Heads, or else numbers, of the filled columns that are left aside. */
export const ignoredColumns = ({ columns, rows }: Table<string>): string[] =>
  columns.flatMap(({ field }, i) =>
    field === undefined && rows.some(({ cells }) => cells[i]) ? [nameOf(columns, i)] : [],
  );

const nameOf = (columns: readonly TableColumn<string>[], i: number): string =>
  shortened(columns[i]?.head ?? "") || String(i + 1);

export const shortened = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);
