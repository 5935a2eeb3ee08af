// Closed months and the statements of budgets. Closing a month writes one ledger row. A statement is summed from
// the rows before that one, so it never changes and is the same on every box.
import { addDays, firstDayOfNextSpan } from "../calendar.ts";
import type { AccountId, UserId } from "../ids.ts";
import type { BudgetOwner } from "../limits/purse.ts";

/** A budget as it was named and coded when a month was closed. */
export interface ClosedBudget extends BudgetOwner {
  readonly title?: string;
  readonly code?: string;
}

export interface MonthClosing {
  /** Such as `2026-11`. */
  readonly month: string;
  /** The start of the month in ms since 1970, inclusive; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  readonly zone: string;
  readonly currency: string;
  /** The name in the heading of its statements. */
  readonly site: string;
  /** Letters that change with a restore, because numbers of a closing that was lost may be on paper. */
  readonly series?: string;
  /** The budgets that fit into this row. The others are in earlier ledger rows, which `more` identifies. */
  readonly budgets: readonly ClosedBudget[];
  readonly more?: { readonly list: string; readonly rows: number };
  /** The names of the boxes that had not reported since before the month's end. */
  readonly silentBoxes: readonly string[];
  /** Set if a budget with neither a balance nor a movement has no statement. */
  readonly skipsUnused?: true;
}

export const monthPattern = /^\d{4}-(0[1-9]|1[0-2])$/;

export const nextMonth = (month: string): string => firstDayOfNextSpan("month", `${month}-01`).slice(0, 7);
export const previousMonth = (month: string): string => addDays(`${month}-01`, -1).slice(0, 7);
export const lastDayOfMonth = (month: string): string => addDays(`${nextMonth(month)}-01`, -1);

/** Starts the id of the ledger row that closes a month. The month follows. */
export const closingIdPrefix = "month.";

/**
 * Returns the id of the operation that writes one extra row of a month's budgets. `list` differs for each
 * attempt to close the month.
 */
export const toBudgetListAct = (month: string, list: string, n: number): string =>
  `month-budgets.${month}.${list}.${n}`;

/** A row takes budgets until their text has this length. */
const budgetsLengthPerRow = 32_000;

/** Divides a month's budgets among rows of the ledger. There is always a first row. */
export function divideBudgets(budgets: readonly ClosedBudget[]): ClosedBudget[][] {
  const rows: ClosedBudget[][] = [[]];
  let length = 0;
  for (const budget of budgets) {
    if (length >= budgetsLengthPerRow) {
      rows.push([]);
      length = 0;
    }
    rows.at(-1)?.push(budget);
    length += JSON.stringify(budget).length + 1;
  }
  return rows;
}

/** Formats a number such as `2026-11-KQZ`. */
export const formatClosingNumber = ({ month, series }: MonthClosing): string =>
  series ? `${month}-${series}` : month;

/** Formats a number such as `2026-11-KQZ-003`. `place` counts the month's statements from 1. */
export const formatStatementNumber = (closing: MonthClosing, place: number): string =>
  `${formatClosingNumber(closing)}-${String(place).padStart(3, "0")}`;

export const monthOfStatement = (number: string): string => number.slice(0, 7);

/** In the order of a statement. `moved-in` and `moved-out` are charges that changed their payer. */
export const statementLineKinds = [
  "allocation",
  "take-back",
  "charge",
  "moved-in",
  "refund",
  "moved-out",
] as const;
export type StatementLineKind = (typeof statementLineKinds)[number];

/** The sum of a budget's rows of one kind. */
export interface BudgetStatementLine {
  readonly kind: StatementLineKind;
  /** The account on the other side. */
  readonly contra: AccountId;
  /** Set on what is late: the earlier month in which the row, or the charge that it corrects, is dated. */
  readonly lateFor?: string;
  /** Set only where lines are listed by person. `login` is empty once it has been erased. */
  readonly user?: UserId;
  readonly login?: string;
  readonly count: number;
  /** The change of the budget's balance. */
  readonly amount: number;
}

export interface BudgetStatement {
  readonly number: string;
  readonly budget: ClosedBudget;
  readonly opening: number;
  readonly lines: readonly BudgetStatementLine[];
  readonly closing: number;
}

export interface ClosedMonth extends Omit<MonthClosing, "budgets"> {
  readonly closedAt: number;
  readonly statements: readonly BudgetStatement[];
}

export interface ClosedMonthQuery {
  readonly month: string;
  /** Selects one statement, whose lines are then listed by person. */
  readonly number?: string;
}

/** Sums the lines of these kinds. */
export const sumStatementLines = (
  lines: readonly BudgetStatementLine[],
  kinds: readonly StatementLineKind[] = statementLineKinds,
): number => lines.reduce((sum, { kind, amount }) => (kinds.includes(kind) ? sum + amount : sum), 0);
