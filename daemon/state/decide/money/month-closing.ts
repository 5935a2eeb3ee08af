// Closes a month for the finance office. Months are closed once each, in their order.
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import {
  type ClosedBudget,
  closingIdPrefix,
  type MonthClosing,
  monthPattern,
  nextMonth,
  toBudgetListAct,
} from "#domain/money/closed-month.ts";
import { toIncarnationTag } from "#domain/money/receipt-numbers.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";

export interface MonthClosingCommands {
  /** The sender lists the budgets, because a decision cannot. Closing a month again changes nothing. */
  "close-month": { input: { closing: Omit<MonthClosing, "series"> }; answer: Done };
  /**
   * Writes an extra ledger row for budgets that do not fit into the month's closing row. It is refused
   * whenever the closing would be.
   */
  "list-month-budgets": {
    input: { closing: ClosedPeriod; list: string; n: number; budgets: readonly ClosedBudget[] };
    answer: Done;
  };
}

type ClosedPeriod = Pick<MonthClosing, "month" | "to" | "zone">;
type Command<N extends keyof MonthClosingCommands> = CommandOf<MonthClosingCommands, N>;

export const monthClosingCommands: CommandTable<MonthClosingCommands> = {
  "close-month": {
    decide: closeMonth,
    ...usualRules.operator("administrator"),
    repeat: "idempotent",
  },
  "list-month-budgets": { decide: listMonthBudgets, ...usualRules.operator("administrator") },
};

/** Every later month must follow the first, so a mistyped year would leave hundreds to close. */
const maxAgeOfFirstMs = 366 * dayMs;

/** Returns the answer for a month that is closed already or cannot be closed, and undefined for any other. */
function checkClosable(view: View, { month, to, zone }: ClosedPeriod): Done | Refusal | undefined {
  if (!monthPattern.test(month)) return refuse("bad-input", { field: "month" });
  const closed = view.get(keys.closedMonths);
  if (closed && month >= closed.first && month <= closed.last) return done;
  if (closed && month !== nextMonth(closed.last))
    return refuse("month-not-closable", { next: nextMonth(closed.last) });
  if (to > view.today && to <= view.at) return refuse("time-untrusted");
  if (to > view.today || month >= dateAt(view.today, zone).slice(0, 7))
    return refuse("month-not-closable", { running: month });
  if (!closed && to < view.today - maxAgeOfFirstMs) return refuse("month-not-closable", { old: month });
  return undefined;
}

function listMonthBudgets(command: Command<"list-month-budgets">, view: View): Done | Refusal {
  const { closing, list, n, budgets, by } = command;
  const answer = checkClosable(view, closing);
  if (answer) return answer;
  const row = { kind: "audit", act: "month prepared", subject: closing.month, by, budgets } as const;
  view.append(toBudgetListAct(closing.month, list, n), row);
  return done;
}

function closeMonth({ closing, by }: Command<"close-month">, view: View): Done | Refusal {
  const answer = checkClosable(view, closing);
  if (answer) return answer;
  const { month, to } = closing;
  const closed = view.get(keys.closedMonths);
  view.put(keys.closedMonths, { first: closed?.first ?? month, last: month, to });
  const series = toIncarnationTag(view.get(keys.meta)?.incarnation ?? "");
  view.append(`${closingIdPrefix}${month}`, {
    kind: "audit",
    act: "month closed",
    subject: month,
    by,
    // A month begins where the last one ended, even if the time zone has changed since.
    closing: { ...closing, ...defined({ from: closed?.to, series }) },
  });
  return done;
}
