// Sums the statements of a closed month. A budget's row stands in the first statement whose month ends after the
// row's date and whose closing comes after the row in the ledger.
import { assert } from "#domain/bug.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type AccountId, revenueAccount, rowId, type UserId } from "#domain/ids.ts";
import { budgetAccount, budgetOwnerOf } from "#domain/limits/purse.ts";
import {
  type BudgetStatement,
  type BudgetStatementLine,
  type ClosedBudget,
  type ClosedMonth,
  type ClosedMonthQuery,
  closingIdPrefix,
  formatStatementNumber,
  type MonthClosing,
  previousMonth,
  type StatementLineKind,
  statementLineKinds,
  sumStatementLines,
  toBudgetListAct,
} from "#domain/money/closed-month.ts";
import type { BooksFile } from "./ledger-database.ts";

export interface StoredClosing {
  readonly seq: number;
  readonly at: number;
  readonly closing: MonthClosing;
}

/** The ledger rows of one closed month. */
interface MonthRange {
  readonly from: number;
  readonly to: number;
  /** The row that closed the month before. Rows after it that are dated before `from` are late. */
  readonly previous: number;
  /** No row before this one stands in the month's statements or in later ones. */
  readonly first: number;
  /** The row that closed the month. */
  readonly end: number;
}

/** "/" is the character after ".". */
const isBudgetLegSql = "leg.account > 'budget.' AND leg.account < 'budget/' AND leg.currency = 'money'";
const isInStatementSql = `leg.seq >= :first AND leg.seq < :end AND row.at < :to AND (row.at >= :from OR leg.seq > :previous)`;
const fieldSql = (path: string): string => `json_extract(row.json, '$.${path}')`;

const lineKindSql = `CASE row.kind
  WHEN 'charge' THEN iif(${fieldSql("movedFrom")} IS NULL, 'charge', 'moved-in')
  WHEN 'refund' THEN iif(${fieldSql("movedTo")} IS NULL, 'refund', 'moved-out')
  ELSE iif(leg.amount > 0, 'allocation', 'take-back') END`;

export function findClosing(books: BooksFile, month: string): StoredClosing | undefined {
  const select = books.database.prepare("SELECT seq, at, json FROM row WHERE id = ?");
  const found = select.get(rowId(`${closingIdPrefix}${month}`, 0));
  if (!found) return undefined;
  const stored = JSON.parse(books.checked(found["json"])) as { closing: MonthClosing };
  const { more, ...closing } = stored.closing;
  const further = Array.from({ length: more?.rows ?? 0 }, (_, n) => {
    const row = select.get(rowId(toBudgetListAct(month, more?.list ?? "", n), 0));
    assert(row !== undefined, `the budgets of ${month} stand in the ledger before its closing`);
    return (JSON.parse(books.checked(row["json"])) as { budgets: readonly ClosedBudget[] }).budgets;
  });
  // A budget whose title was erased goes by its name.
  const budgets = closing.budgets
    .concat(...further)
    .map(({ title, ...budget }) => (title ? { ...budget, title } : budget));
  return {
    seq: Number(found["seq"]),
    at: Number(found["at"]),
    closing: { ...closing, site: closing.site || "…", budgets },
  };
}

/** Returns the time of the first row since `from` that moves money. */
export function findFirstMovement(books: BooksFile, from: number): number | undefined {
  const sql =
    "SELECT at FROM row WHERE at >= ? AND json_extract(json, '$.legs') IS NOT NULL ORDER BY at LIMIT 1";
  const found = books.guard(() => books.database.prepare(sql).get(from));
  return found && Number(found["at"]);
}

/** Sums a closed month's statements, in the order of their numbers. Undefined if the month is not closed. */
export const readClosedMonth = (
  books: BooksFile,
  { month, number }: ClosedMonthQuery,
): ClosedMonth | undefined =>
  books.guard(() => {
    const stored = findClosing(books, month);
    if (!stored) return undefined;
    const earlier = findClosing(books, previousMonth(month));
    const { budgets, ...closing } = stored.closing;
    const range = findMonthRange(books, stored, earlier);
    const openings = sumOpeningBalances(books, range);
    const lines = sumLines(books, range, closing.zone);
    const listed = closing.skipsUnused ? [] : budgets.map(budgetAccount);
    const names = new Map(
      [...(earlier?.closing.budgets ?? []), ...budgets].map((budget) => [budgetAccount(budget), budget]),
    );
    const accounts = [...new Set([...listed, ...openings.keys(), ...lines.keys()])].sort();
    const statements = accounts.flatMap((account, i): BudgetStatement[] => {
      const own = formatStatementNumber(stored.closing, i + 1);
      if (number !== undefined && number !== own) return [];
      const shown = (number ? sumLines(books, range, closing.zone, account) : lines).get(account) ?? [];
      const opening = openings.get(account) ?? 0;
      const budget = names.get(account) ?? findRemovedBudget(books, account, range);
      return [{ number: own, budget, opening, lines: shown, closing: opening + sumStatementLines(shown) }];
    });
    return { ...closing, closedAt: stored.at, statements };
  });

function findMonthRange(
  { database }: BooksFile,
  { seq, closing: { from, to } }: StoredClosing,
  earlier: StoredClosing | undefined,
): MonthRange {
  const previous = earlier?.seq ?? seq;
  // The unary "+" makes SQLite use the index by time.
  const found = database.prepare("SELECT min(+seq) AS seq FROM row WHERE at >= ?").get(from);
  return { from, to, previous, first: Math.min(previous, Number(found?.["seq"] ?? seq)), end: seq };
}

/** Returns the balances that are not zero. Only the rows from `first` on need their date looked up. */
function sumOpeningBalances(
  { database }: BooksFile,
  { from, first, previous }: MonthRange,
): ReadonlyMap<AccountId, number> {
  const found = database
    .prepare(
      `SELECT account, sum(amount) AS balance FROM leg WHERE ${isBudgetLegSql} AND leg.seq < :previous
         AND (leg.seq < :first OR (SELECT at FROM row WHERE row.seq = leg.seq) < :from)
       GROUP BY account HAVING balance <> 0`,
    )
    .all({ from, first, previous });
  return new Map(found.map((row) => [row["account"] as AccountId, Number(row["balance"])]));
}

/** Sums the month's rows of every budget by kind, or those of one budget by kind and person. */
function sumLines(
  { database }: BooksFile,
  range: MonthRange,
  zone: string,
  account?: AccountId,
): ReadonlyMap<AccountId, readonly BudgetStatementLine[]> {
  // Late rows are grouped by the quarter of an hour, in which no time zone changes its month.
  const found = database
    .prepare(
      `SELECT account, kind, contra, user, max(login) AS login, iif(dated < :from, dated - dated % 900000, NULL) AS late,
         count(*) AS count, sum(amount) AS amount
       FROM (SELECT leg.account, leg.amount, ${lineKindSql} AS kind,
           iif(row.kind IN ('charge', 'refund'), '${revenueAccount}', ${fieldSql("legs[1].account")}) AS contra,
           ${account ? `nullif(${fieldSql("user")}, '')` : "NULL"} AS user, ${fieldSql("login")} AS login,
           min(row.at, coalesce((SELECT at FROM row AS old WHERE old.id = ${fieldSql("corrects")}), row.at)) AS dated
         FROM leg CROSS JOIN row ON row.seq = leg.seq
         WHERE ${account ? "leg.account = :account AND leg.currency = 'money'" : isBudgetLegSql}
           AND leg.amount <> 0 AND ${isInStatementSql})
       GROUP BY account, kind, contra, user, late ORDER BY account, user, late`,
    )
    .iterate({ ...range, ...defined({ account }) });
  const accounts = new Map<AccountId, Map<string, BudgetStatementLine>>();
  for (const row of found) {
    const id = row["account"] as AccountId;
    const lines = accounts.get(id) ?? new Map<string, BudgetStatementLine>();
    const line = toLine(row, zone);
    const key = [line.kind, line.contra, line.user, line.lateFor].join(" ");
    const { count = 0, amount = 0 } = lines.get(key) ?? {};
    accounts.set(id, lines.set(key, { ...line, count: count + line.count, amount: amount + line.amount }));
  }
  return new Map([...accounts].map(([id, lines]) => [id, [...lines.values()].sort(compareLines)]));
}

const toLine = (row: Record<string, unknown>, zone: string): BudgetStatementLine => ({
  kind: row["kind"] as StatementLineKind,
  contra: row["contra"] as AccountId,
  ...(row["late"] === null ? {} : { lateFor: dateAt(Number(row["late"]), zone).slice(0, 7) }),
  ...(row["user"] === null ? {} : { user: row["user"] as UserId, login: String(row["login"] ?? "") }),
  count: Number(row["count"]),
  amount: Number(row["amount"]),
});

/** Late lines come last, and erased people after the others. */
function compareLines(a: BudgetStatementLine, b: BudgetStatementLine): number {
  const orderOf = ({ lateFor = "", kind, login }: BudgetStatementLine): string =>
    `${lateFor} ${statementLineKinds.indexOf(kind)} ${login || "\uffff"}`;
  return Number(orderOf(a) > orderOf(b)) - Number(orderOf(a) < orderOf(b));
}

/** Names a budget that neither this closing nor the one before lists, from its last row. */
function findRemovedBudget({ database }: BooksFile, account: AccountId, { end }: MonthRange): ClosedBudget {
  const found = database
    .prepare(
      `SELECT ${fieldSql("purse")} AS purse FROM leg CROSS JOIN row ON row.seq = leg.seq
       WHERE account = ? AND currency = 'money' AND leg.seq < ? ORDER BY leg.seq DESC LIMIT 1`,
    )
    .get(account, end);
  return budgetOwnerOf(String(found?.["purse"])) ?? { kind: "department", name: account };
}
