// Checks that months are closed once, in their order and after their end, that each row of a budget stands in one
// statement, the first that could know it, and that no statement changes.
import type { BudgetStatement, ClosedMonth } from "#domain/money/closed-month.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { monthOf, periodAt, startOfMonth } from "./calendar.ts";
import {
  accountOfPurse,
  type Check,
  changeOfPurse,
  moneyRows,
  type Observation,
  type Report,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

/** The rows of all budgets that belong to one closed month. */
interface Closing {
  readonly earlier: readonly MoneyRow[];
  readonly rows: readonly MoneyRow[];
}

/** A row of a budget, or a line of its statement. */
interface Entry {
  readonly kind: string;
  readonly lateFor?: string | undefined;
  readonly count: number;
  readonly amount: number;
}

function kindOf(row: MoneyRow): string {
  if (row.kind === "charge") return row.movedFrom ? "moved-in" : "charge";
  if (row.kind === "refund") return row.movedTo ? "moved-out" : "refund";
  return changeOfPurse(row) > 0 ? "allocation" : "take-back";
}

/** Sums entries by kind and month, in a form that can be compared. */
const formatEntries = (entries: readonly Entry[]): string =>
  [...Map.groupBy(entries, ({ kind, lateFor }) => (lateFor ? `${kind} of ${lateFor}` : kind))]
    .map(
      ([name, all]) =>
        `${sum(all.map(({ count }) => count))} ${name} ${sum(all.map(({ amount }) => amount))}`,
    )
    .sort()
    .join(", ");

export class ClosedMonthCheck implements Check {
  readonly #closings = new Map<string, Closing>();
  /** Each month as it was first read. */
  readonly #firstReadings = new Map<string, string>();
  /** The rows of budgets that stand in no statement yet. */
  #open: MoneyRow[] = [];
  #closed: MoneyRow[] = [];
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("closed-months", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "statements") this.#checkReading(observation.month, observation.read);
    if (observation.kind !== "booking") return;
    const { command, rows } = observation;
    this.#open.push(...moneyRows(rows).filter((row) => row.purse?.includes(":") && changeOfPurse(row) !== 0));
    if (command.name === "close-month") this.#close(command.closing.month);
  }

  #close(month: string): void {
    const { start, end } = periodAt("month", startOfMonth(month));
    const last = [...this.#closings.keys()].at(-1);
    if (end > this.#records.now()) this.#report(`${month} is closed before its end`);
    if (last !== undefined && last !== monthOf(start - 1)) this.#report(`${month} is closed after ${last}`);
    // The first statement opens with all that came before its month.
    const earlier = last === undefined ? this.#open.filter(({ at }) => at < start) : this.#closed;
    const rows = this.#open.filter(({ at }) => at < end && (last !== undefined || at >= start));
    this.#closings.set(month, { earlier, rows });
    this.#closed = [...earlier, ...rows];
    this.#open = this.#open.filter(({ at }) => at >= end);
  }

  #checkReading(month: string, read: ClosedMonth | undefined): void {
    const closing = this.#closings.get(month);
    if (!closing || !read) return this.#report(`${month} has a closing or statements, and not both`);
    const text = JSON.stringify(read);
    if ((this.#firstReadings.get(month) ?? text) !== text)
      this.#report(`the statements of ${month} have changed`);
    this.#firstReadings.set(month, text);
    const { statements } = read;
    if (
      statements.length !==
      this.#records.budgets.names.filter((name) => this.#records.budgets.of(name).current).length
    )
      this.#report(`${month} has ${statements.length} statements, not one for each budget`);
    for (const [i, statement] of statements.entries()) {
      if (!statement.number.startsWith(month) || Number(statement.number.slice(-3)) !== i + 1)
        this.#report(`statement ${i + 1} of ${month} has the number ${statement.number}`);
      this.#checkSums(month, statement, closing);
    }
  }

  #checkSums(month: string, statement: BudgetStatement, { earlier, rows }: Closing): void {
    const { number, budget, opening, lines, closing } = statement;
    const isOfBudget = (row: MoneyRow): boolean =>
      accountOfPurse(row.purse) === accountOfPurse(`${budget.kind}:${budget.name}`);
    const before = sum(earlier.filter(isOfBudget).map(changeOfPurse));
    const entries = rows.filter(isOfBudget).map((row) => this.#toEntry(row, month));
    const after = before + sum(entries.map(({ amount }) => amount));
    const shown = `${opening}, ${formatEntries(lines)}, ${closing}`;
    const due = `${before}, ${formatEntries(entries)}, ${after}`;
    if (shown !== due) this.#report(`statement ${number} reads "${shown}", and the rows say "${due}"`);
  }

  /** A row is late if it, or the charge that it corrects, is of an earlier month. */
  #toEntry(row: MoneyRow, month: string): Entry {
    const dated = monthOf(Math.min(row.at, this.#records.rows.get(row.corrects ?? "")?.at ?? row.at));
    return {
      kind: kindOf(row),
      lateFor: dated < month ? dated : undefined,
      count: 1,
      amount: changeOfPurse(row),
    };
  }
}
