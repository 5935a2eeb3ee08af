// A ledger that tests of the bookkeeper's journal write row by row.
import assert from "node:assert/strict";
import { readJournalYear } from "#books/journal-year.ts";
import { BooksFile } from "#books/ledger-database.ts";
import { type AccountId, type BoxId, rowId, type UserId } from "#domain/ids.ts";
import { type BookkeepingSettings, toBookkeepingAct } from "#domain/money/bookkeeping.ts";
import { closingIdPrefix } from "#domain/money/closed-month.ts";
import type { JournalYear } from "#domain/money/journal-entries.ts";
import type { AuditRow, MoneyRow, Row, RowBase } from "#domain/money/ledger.ts";
import { closingOf, frenchBookkeeping } from "../state/limits/budget-fixtures.ts";
import { operator } from "../state/school.ts";

export class WrittenLedger {
  readonly rows: Row[] = [];
  /** The month in which the next rows are dated. */
  month = "2026-01";
  #version = 0;

  post(kind: MoneyRow["kind"], amounts: Record<string, number>, more: Partial<MoneyRow> = {}): void {
    const legs = Object.entries(amounts).map(([account, amount]) => ({
      account: account as AccountId,
      currency: "money" as const,
      amount,
    }));
    this.rows.push({ ...this.#header(), kind, user: "" as UserId, login: "", legs, ...more });
  }

  audit(fields: Partial<AuditRow>): void {
    this.rows.push({ ...this.#header(), kind: "audit", act: "", subject: "", ...fields });
  }

  set(change: Partial<BookkeepingSettings> = {}): void {
    this.audit({
      id: rowId(toBookkeepingAct(++this.#version), 0),
      bookkeeping: { ...frenchBookkeeping, ...change, version: this.#version },
    });
  }

  close(month: string): void {
    const closing = closingOf(month);
    this.audit({ id: rowId(`${closingIdPrefix}${month}`, 0), at: closing.to, closing });
  }

  /** Reads from a new file each time, as another box would. */
  read(month: string): JournalYear {
    const books = new BooksFile(":memory:");
    books.append(this.rows, { incarnation: "i", revision: 1 });
    const year = readJournalYear(books, month);
    books.close();
    assert.ok(year, `${month} has entries`);
    return year;
  }

  #header(): RowBase {
    return {
      id: rowId(`row-${this.rows.length}`, 0),
      at: Date.parse(`${this.month}-01`),
      by: operator,
      box: "hall" as BoxId,
    };
  }
}
