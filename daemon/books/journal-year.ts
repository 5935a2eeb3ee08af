// Reads the bookkeeper's entries from the ledger. A row stands in the same closed month as in the budgets'
// statements. Remainders, debts and numbers depend on all earlier months, so these are read too.
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { rowId } from "#domain/ids.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { type AccountRole, type BookkeepingSettings, toBookkeepingAct } from "#domain/money/bookkeeping.ts";
import { type ClosedBudget, formatClosingNumber, previousMonth } from "#domain/money/closed-month.ts";
import {
  EntryBuilder,
  type EntryLine,
  type JournalMonth,
  type JournalYear,
} from "#domain/money/journal-entries.ts";
import type { PostedRow } from "#domain/money/postings.ts";
import { findClosing, type StoredClosing } from "./closed-months.ts";
import type { BooksFile } from "./ledger-database.ts";

interface StoredSettings {
  readonly seq: number;
  readonly settings: BookkeepingSettings;
}

/** A month is usually looked at and then downloaded, and its answer never changes. */
const lastAnswers = new WeakMap<BooksFile, { readonly key: string; readonly year: JournalYear }>();

/** Returns the financial year up to this month. Undefined if it is not closed, or no accounts were ever set. */
export const readJournalYear = (books: BooksFile, month: string): JournalYear | undefined =>
  books.guard(() => {
    const last = findClosing(books, month);
    const [first, ...later] = listSettings(books);
    if (!last || !first) return undefined;
    const key = `${last.seq} ${last.at} ${first.seq}`;
    const known = lastAnswers.get(books);
    if (known?.key === key) return known.year;
    lastAnswers.delete(books);
    // A month that was closed before any accounts were set takes the first ones.
    const year = sumYear(books, month, (end) => (later.findLast(({ seq }) => seq < end) ?? first).settings);
    lastAnswers.set(books, { key, year });
    return year;
  });

function* listSettings(books: BooksFile): Generator<StoredSettings> {
  const select = books.database.prepare("SELECT seq, json FROM row WHERE id = ?");
  for (let version = 1; ; version++) {
    const found = select.get(rowId(toBookkeepingAct(version), 0));
    if (!found) return;
    const { bookkeeping } = JSON.parse(books.checked(found["json"])) as { bookkeeping: BookkeepingSettings };
    yield { seq: Number(found["seq"]), settings: bookkeeping };
  }
}

/** Yields the closings up to `last`, oldest first and one at a time, since each may list thousands of budgets. */
function* listClosings(books: BooksFile, last: string): Generator<StoredClosing> {
  const months: string[] = [];
  for (let month = last; findClosing(books, month); month = previousMonth(month)) months.unshift(month);
  for (const month of months) yield findClosing(books, month) as StoredClosing;
}

function sumYear(
  books: BooksFile,
  last: string,
  settingsAt: (seq: number) => BookkeepingSettings,
): JournalYear {
  const builder = new EntryBuilder();
  const budgets = new Map<string, ClosedBudget>();
  const balances: Partial<Record<AccountRole, number>> = {};
  let year: { months: JournalMonth[]; lines: EntryLine[] } = { months: [], lines: [] };
  let previous: number | undefined;
  for (const stored of listClosings(books, last)) {
    const { closing, seq, at } = stored;
    const { month, zone, currency } = closing;
    const settings = settingsAt(seq);
    if (Number(month.slice(5)) === settings.firstMonth) year = { months: [], lines: [] };
    year.months.push({
      month,
      reference: formatClosingNumber(closing),
      closedOn: dateAt(at, zone),
      currency,
      settings,
    });
    // A budget that was removed keeps the code that it last had.
    for (const budget of closing.budgets) budgets.set(budgetAccount(budget), budget);
    addRowsOfMonth(books, builder, stored, previous);
    for (const { postings, ...subject } of builder.endMonth()) {
      const number = (year.lines.at(-1)?.number ?? 0) + 1;
      for (const posting of postings) {
        year.lines.push({
          month,
          number,
          ...subject,
          ...posting,
          ...defined({ budget: budgets.get(posting.detail) }),
        });
        balances[posting.role] = (balances[posting.role] ?? 0) + posting.amount;
      }
    }
    previous = seq;
  }
  return { ...year, balances };
}

/** `previous` is the row that closed the month before, if there is one. */
function addRowsOfMonth(
  books: BooksFile,
  builder: EntryBuilder,
  { seq, closing: { from, to, zone } }: StoredClosing,
  previous: number | undefined,
): void {
  // The unary "+" keeps SQLite from choosing the index of that column.
  for (const row of selectRows(books, "seq > ? AND seq < ? AND +at < ?", [previous ?? 0, seq, from])) {
    if (previous === undefined) builder.addOpeningRow(row);
    else builder.addRow(row, dateAt(row.at, zone).slice(0, 7));
  }
  for (const row of selectRows(books, "at >= ? AND at < ? AND +seq < ?", [from, to, seq]))
    builder.addRow(row);
}

type DatedRow = PostedRow & { readonly at: number };

/** Leaves out only the kinds that are known to move no money. */
function* selectRows(books: BooksFile, condition: string, values: readonly number[]): Generator<DatedRow> {
  const select = books.database.prepare(
    `SELECT json FROM row WHERE ${condition} AND kind NOT IN ('job', 'attempt', 'alert', 'meter')`,
  );
  for (const { json } of select.iterate(...values)) yield JSON.parse(books.checked(json)) as DatedRow;
}
