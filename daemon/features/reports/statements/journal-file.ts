// Writes the journal of a closed month: for each sum of a statement one debit and one credit, by budget code.
import type { Core } from "#core.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { type BudgetStatement, lastDayOfMonth } from "#domain/money/closed-month.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { FileAnswer } from "#http/handler.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { type Language, say } from "#words/index.ts";
import { type SheetChoice, streamSheet } from "../sheet-file.ts";
import type { Sheet, SheetRow } from "../table.ts";
import { findClosedMonth } from "./closed-months.ts";
import { describeLine } from "./statement-file.ts";

export async function exportJournal(
  core: Core,
  month: string,
  choice: SheetChoice,
): Promise<FileAnswer | Refusal> {
  const closed = await findClosedMonth(core, { month });
  if (isRefusal(closed)) return closed;
  const rows = listRows(closed.statements.toSorted(compareByCode), lastDayOfMonth(month), choice.language);
  return streamSheet(`journal-${month}`, buildSheet(choice.language), rows, choice);
}

/** Budgets without a code come last. */
function compareByCode(a: BudgetStatement, b: BudgetStatement): number {
  const codeOf = ({ budget }: BudgetStatement): string => budget.code ?? "\uffff";
  return Number(codeOf(a) > codeOf(b)) - Number(codeOf(a) < codeOf(b));
}

/** The file has no row of totals, so that an accounting program can import every row. */
function* listRows(
  statements: readonly BudgetStatement[],
  day: string,
  language: Language,
): Generator<SheetRow> {
  for (const statement of statements) yield* toJournalRows(statement, parseTimestamp(day), language);
}

const buildSheet = (language: Language): Sheet => ({
  columns: [
    { head: say(language, "statement.column.code"), kind: "text" },
    { head: say(language, "report.column.date"), kind: "date" },
    { head: say(language, "statement.column.debit"), kind: "money", isExact: true },
    { head: say(language, "statement.column.credit"), kind: "money", isExact: true },
    ...(["account", "number", "budget", "label"] as const).map((name) => ({
      head: say(language, `statement.column.${name}`),
      kind: "text" as const,
    })),
  ],
  notes: [],
});

function toJournalRows(
  { number, budget, lines }: BudgetStatement,
  day: number,
  language: Language,
): SheetRow[] {
  const own = budgetAccount(budget);
  return lines.flatMap((line) => {
    const amount = Math.abs(line.amount);
    const [debited, credited] = line.amount < 0 ? [own, line.contra] : [line.contra, own];
    const name = budget.code ?? "";
    const texts = [number, budget.title ?? budget.name, describeLine(language, line)];
    return [
      { name, values: [day, amount, null], texts: [debited, ...texts] },
      { name, values: [day, null, amount], texts: [credited, ...texts] },
    ];
  });
}
