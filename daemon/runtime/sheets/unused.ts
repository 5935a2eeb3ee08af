// Finds the parts of a list that an import neither uses nor refuses, so that it can name them. Pure.
import type { ListFile } from "./sheet.ts";
import { type ImportTable, nameColumn } from "./table.ts";

export interface UnusedColumn {
  /** The column's header, or else its number. */
  readonly name: string;
  readonly number: number;
  /** A `doubled` column loses against an earlier one of the same meaning. Of a `cut` one, parts are left out. */
  readonly why: "ignored" | "doubled" | "cut";
  /** The first row in which something is left out. */
  readonly row: number;
}

export interface UnusedParts {
  readonly columns: readonly UnusedColumn[];
  /** The numbers of rows that are no part of the table, such as titles. */
  readonly rows: readonly number[];
  /** The sheet that was read, and all other sheets of the workbook. */
  readonly sheet: string;
  readonly otherSheets: readonly string[];
}

export const findUnused = (
  { sheets, sheet, hiddenSheets }: Omit<ListFile, "rows">,
  tables: readonly ImportTable<string>[],
): UnusedParts => ({
  columns: tables.flatMap(findUnusedColumns),
  rows: tables.flatMap(({ titles }) => titles.map(({ row }) => row)),
  sheet: sheets[sheet - 1] ?? "",
  otherSheets: [...sheets.toSpliced(sheet - 1, 1), ...hiddenSheets],
});

/** Lists the columns that have a cell which is not taken, also those beyond the headers. */
export function findUnusedColumns({ columns, heads, rows, rules }: ImportTable<string>): UnusedColumn[] {
  const fields = columns.map(({ field }) => field);
  const hasRival = fields.map(
    (field) =>
      field && !rules.repeatable?.includes(field) && fields.indexOf(field) !== fields.lastIndexOf(field),
  );
  const unused: (UnusedColumn | undefined)[] = [];
  for (const { row, cells } of rows) {
    const taken: Record<string, string> = {};
    cells.forEach((cell, i) => {
      if (cell === "") return;
      const field = fields[i];
      if (field && hasRival[i]) taken[field] ??= cell;
      if (unused[i]) return;
      let why: UnusedColumn["why"] | undefined;
      if (!field) why = "ignored";
      else if (hasRival[i] && taken[field] !== cell) why = "doubled";
      else if (rules.isCut?.(field, cell)) why = "cut";
      if (why) unused[i] = { name: nameColumn(heads[i], i), number: i + 1, why, row };
    });
  }
  return unused.filter((column) => column !== undefined);
}
