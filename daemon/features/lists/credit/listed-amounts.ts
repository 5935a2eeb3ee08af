// Collects the rows of a list of people that have an amount, with whom each is meant for.
import { normalizeLogin } from "#domain/people/login.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { flatMapInTurns } from "#runtime/event-loop.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import { cellsOfField } from "#runtime/sheets/table.ts";
import type { ImportedList } from "../reading/columns.ts";
import type { ImportPlan } from "../user-import-plan.ts";
import { readRowAmount } from "./credit-sums.ts";

export interface ListedAmount {
  readonly row: number;
  /** The person as the list names them, whatever accounts exist. */
  readonly person: string;
  readonly cells: readonly string[];
  /** Undefined if the cell cannot be read. */
  readonly amount: number | undefined;
  /** The number of an earlier row that says the same of the same person, apart from the amount. */
  readonly repeats?: number;
}

const namingFields = ["name", "firstName", "lastName", "email", "address", "id", "department"] as const;

export function listAmounts(
  list: ImportedList,
  { refused }: ImportPlan,
  currency: string,
): Promise<readonly ListedAmount[]> {
  const problems = new Map(refused.map((problem) => [problem.row, problem]));
  const rows = new Map(problems.size === 0 ? [] : list.rows.map((each) => [each.row, each]));
  return flatMapInTurns(list.rows, (each) => {
    const { why, what } = problems.get(each.row) ?? {};
    const amount = readRowAmount(list, each, currency, why);
    if (amount === 0) return [];
    const first = why === "twice" || why === "same-person" ? rows.get(Number(what)) : undefined;
    const repeats = first && addsOnlyAmount(list, first, each) ? { repeats: first.row } : {};
    return [{ row: each.row, person: namePerson(list, each), cells: each.cells, amount, ...repeats }];
  });
}

const namePerson = (list: ImportedList, row: SheetRow): string =>
  normalizeLogin(cellsOfField(list, row, "login")[0] ?? "") ||
  foldForSearch(namingFields.flatMap((field) => cellsOfField(list, row, field)).join(" "));

const addsOnlyAmount = ({ columns }: ImportedList, first: SheetRow, { cells }: SheetRow): boolean =>
  cells.every((cell, i) => {
    const field = columns[i]?.field;
    if (field === undefined || field === "credit" || cell === "") return true;
    return foldForSearch(cell) === foldForSearch(first.cells[i] ?? "");
  });
