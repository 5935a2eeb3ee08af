// A spreadsheet with its columns mapped to fields, and the checks that every row of every list must pass.
import { defined } from "#domain/defined.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Refusal } from "#domain/refusal.ts";
import { restoreFormula } from "./csv-cell.ts";
import { type Damage, findDamage, isUnroundedLongNumber, unwrapDateLike, type ValueKind } from "./damage.ts";
import type { SheetRow } from "./sheet.ts";

export interface TableColumn<Field extends string> {
  readonly head: string;
  /** The field this column maps to. Absent if the column is ignored. */
  readonly field?: Field;
  /** The column's value in the first data row. */
  readonly example: string;
}

/** What the fields of a kind of list hold. */
export interface FieldRules<Field extends string> {
  /** The fields that identify somebody or something. */
  readonly identifying: Readonly<Partial<Record<Field, ValueKind>>>;
  /** The fields that decide about money. Two columns of one must agree, unless it is repeatable. */
  readonly amounts?: readonly Field[];
  /** The fields that take the values of several columns. The others take the first that a row fills. */
  readonly repeatable?: readonly Field[];
  /** Says whether only a part of a cell is taken. */
  isCut?(field: Field, cell: string): boolean;
}

export interface ImportTable<Field extends string> {
  readonly rules: FieldRules<Field>;
  readonly heads: readonly string[];
  /** The rows that hold no data, such as those above the header. */
  readonly titles: readonly SheetRow[];
  readonly columns: readonly TableColumn<Field>[];
  readonly rows: readonly SheetRow[];
  /** The most cells a row may have. Absent if the spreadsheet has no header row. */
  readonly width?: number;
  /** The indexes of unmapped columns that appear to contain money. */
  readonly unclear: readonly number[];
  /** The indexes of identifying columns that hold long numbers with all their digits. */
  readonly unrounded: ReadonlySet<number>;
}

/**
 * The reasons for refusing a row that apply to every kind of imported spreadsheet. Each has a translated
 * message.
 */
export type CellProblem =
  | Damage
  | "header"
  | "hidden"
  | "unnamed"
  | "name-twice"
  | "extra-cells"
  | "unclear-column"
  | "two-values"
  | "total"
  | "bad-answer"
  | "bad-credit";

export interface RefusedCell<Why extends string = CellProblem> {
  readonly row: number;
  readonly why: Why;
  /** The offending cell, column or duplicate row. */
  readonly what: string;
  /** The refusal of the row's command, if that says more than `why`. */
  readonly refusal?: Refusal;
}

/** How many rows to search for the header, which may follow a title or a date. */
export const maxHeaderSearchRows = 10;
/** The most columns that are shown and can be chosen, unless a later one is recognised. */
const maxColumns = 200;

interface TableLayout<Field extends string> {
  readonly rules: FieldRules<Field>;
  /** The index of the header row, or -1 if there is none. */
  readonly headAt: number;
  readonly fields: readonly (Field | undefined)[];
  /** True if the operator mapped the columns, so unmapped ones are ignored on purpose. */
  readonly isChosen?: boolean;
  /** Says whether an unmapped column may contain money. */
  readonly isSuspect?: (head: string, cells: readonly string[]) => boolean;
}

export function buildImportTable<Field extends string>(
  all: readonly SheetRow[],
  layout: TableLayout<Field>,
): ImportTable<Field> {
  const { rules, headAt, fields, isChosen, isSuspect } = layout;
  const heads = all[headAt]?.cells;
  const rows = all.slice(headAt + 1);
  const longest = rows.reduce((length, { cells }) => Math.max(length, cells.length), heads?.length ?? 0);
  const mapped = fields.findLastIndex((field) => field !== undefined) + 1;
  const columns = Array.from({ length: Math.min(longest, Math.max(mapped, maxColumns)) }, (_, i) => ({
    head: heads?.[i] ?? "",
    example: rows[0]?.cells[i] ?? "",
    ...defined({ field: fields[i] }),
  }));
  const unclear = columns.flatMap(({ head, field }, i) =>
    !isChosen && !field && isSuspect?.(head, cellsInColumn(rows, i)) ? [i] : [],
  );
  const unrounded = columns.flatMap(({ field }, i) =>
    field && rules.identifying[field] && rows.some(({ cells }) => isUnroundedLongNumber(cells[i] ?? ""))
      ? [i]
      : [],
  );
  return {
    rules,
    heads: heads ?? [],
    titles: all.slice(0, Math.max(0, headAt)),
    columns,
    rows,
    unclear,
    unrounded: new Set(unrounded),
    ...defined({ width: heads && Math.max(heads.length, mapped) }),
  };
}

/**
 * Returns the index of the first row that has two known headers and no amount, or -1. A list of one column has
 * a header if its first cell is a known one.
 */
export function findHeaderRow(
  rows: readonly SheetRow[],
  fieldOf: (head: string) => string | undefined,
  isAmount: (cell: string) => boolean,
): number {
  const first = rows.slice(0, maxHeaderSearchRows);
  if (first.every(({ cells }) => !cells.slice(1).some(Boolean)))
    return fieldOf(first[0]?.cells[0] ?? "") ? 0 : -1;
  return first.findIndex(({ cells }) => cells.filter(fieldOf).length >= 2 && !cells.some(isAmount));
}

/** Returns the table as if no column held these fields. */
export const withoutFields = <Table extends ImportTable<string>>(
  table: Table,
  fields: readonly string[],
): Table => ({
  ...table,
  columns: table.columns.map(({ field, ...column }) =>
    field === undefined || fields.includes(field) ? column : { ...column, field },
  ),
});

/** Returns the non-empty cells of a column. */
export const cellsInColumn = (rows: readonly SheetRow[], column: number): readonly string[] =>
  rows.map(({ cells }) => cells[column] ?? "").filter((cell) => cell !== "");

/** Returns a row's non-empty cells that map to a field. */
export const cellsOfField = <Field extends string>(
  { columns }: Pick<ImportTable<Field>, "columns">,
  { cells }: SheetRow,
  field: Field,
): string[] =>
  cells
    .filter((cell, i) => cell !== "" && columns[i]?.field === field)
    .map((cell) => unwrapDateLike(restoreFormula(cell)));

/** Makes an item of each row, or refuses the row. Of several items with one name, the first is taken. */
export function* parseTableRows<Field extends string, Item extends object, Why extends string>(
  table: ImportTable<Field>,
  parse: (row: SheetRow) => Item | RefusedCell<Why>,
  nameOf: (item: Item) => string,
  rowsByName = new Map<string, number>(),
): LongWork<{ readonly items: Item[]; readonly refused: RefusedCell<Why | CellProblem>[] }> {
  const items: Item[] = [];
  const refused: RefusedCell<Why | CellProblem>[] = [];
  const isRefused = (parsed: object): parsed is (typeof refused)[number] => "why" in parsed;
  for (const each of table.rows) {
    yield;
    const parsed = findUnsoundCell(table, each) ?? parse(each);
    const before = isRefused(parsed) ? undefined : rowsByName.get(nameOf(parsed));
    if (isRefused(parsed)) refused.push(parsed);
    else if (before) refused.push({ row: each.row, why: "name-twice", what: String(before) });
    else {
      rowsByName.set(nameOf(parsed), each.row);
      items.push(parsed);
    }
  }
  return { items, refused };
}

/** Refuses a row with a cell that is misplaced or damaged. */
export const findUnsoundCell = <Field extends string>(
  table: ImportTable<Field>,
  row: SheetRow,
): RefusedCell | undefined => findMisplacedCell(table, row) ?? listDamagedCells(table, row)[0];

/** Lists the cells of a row that a spreadsheet has damaged, in the columns that are used. */
export function listDamagedCells<Field extends string>(
  { columns, rules, unrounded }: ImportTable<Field>,
  { row, cells }: SheetRow,
): (RefusedCell<Damage> & { readonly field: Field })[] {
  const damaged = [];
  for (const [i, cell] of cells.entries()) {
    const field = columns[i]?.field;
    if (field === undefined || cell === "") continue;
    const why = findDamage(cell, rules.identifying[field] ?? "other", unrounded.has(i));
    if (why) damaged.push({ row, why, what: truncateCell(cell), field });
  }
  return damaged;
}

/** Says whether a row is the header once more, as on each page of a report. */
export const repeatsHeader = ({ columns }: ImportTable<string>, { cells }: SheetRow): boolean =>
  columns.every(({ field, head }, i) => !field || (head !== "" && head === cells[i])) &&
  columns.some(({ field }) => field);

/**
 * Refuses a hidden row, and one whose cells might not be what their columns say, as when an unquoted `12,50`
 * splits in a comma-separated file.
 */
export function findMisplacedCell<Field extends string>(
  table: ImportTable<Field>,
  each: SheetRow,
): RefusedCell | undefined {
  const { row, cells } = each;
  if (repeatsHeader(table, each)) return { row, why: "header", what: "" };
  if (each.hidden) return { row, why: "hidden", what: "" };
  const amounts = (table.rules.amounts ?? []).map((field) => ({
    field,
    values: [...new Set(cellsOfField(table, each, field))],
  }));
  const extra = table.width === undefined ? undefined : cells.slice(table.width).find((cell) => cell !== "");
  if (extra !== undefined && amounts.some(({ values }) => values.some((cell) => /^\D?\d+$/.test(cell))))
    return { row, why: "extra-cells", what: truncateCell(extra) };
  const unclear = table.unclear.find((i) => cells[i]);
  if (unclear !== undefined)
    return { row, why: "unclear-column", what: nameColumn(table.heads[unclear], unclear) };
  const doubled = amounts.find(
    ({ field, values }) => values.length > 1 && !table.rules.repeatable?.includes(field),
  );
  return doubled && { row, why: "two-values", what: doubled.values.map(truncateCell).join(" ≠ ") };
}

/** Names the column with this index by its header, or else by its number. */
export const nameColumn = (head: string | undefined, i: number): string =>
  truncateCell(head ?? "") || String(i + 1);

export const truncateCell = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);
