// Reads the rows of a till from the ledger: its lines, its differences and its receipts.
import {
  type RowId,
  type TillName,
  takeBackCommandId,
  tillDifferencesAccount,
  type UserId,
} from "#domain/ids.ts";
import type { MoneyRow, TillRow } from "#domain/money/ledger.ts";
import { tillAccount } from "#domain/money/till.ts";
import type { BooksFile } from "../ledger-database.ts";
import { seqOfRowId } from "../queries.ts";
import { receiptSql } from "../schema.ts";
import { buildUndoneSql } from "../undone-payments.ts";

export interface TillRowsQuery {
  /** If true, only cash counts and till closings. */
  readonly closings: boolean;
  /** Leaves out the payments of users for whom this is false. Lines that concern only the drawer stay. */
  readonly includesUser?: (user: UserId | undefined) => boolean;
  readonly before?: RowId;
  readonly limit: number;
}

/** Returns a till's rows, newest first. */
export function listTillRows(
  books: BooksFile,
  till: TillName,
  { closings, includesUser, before, limit }: TillRowsQuery,
): (MoneyRow | TillRow)[] {
  const only = closings
    ? "AND kind = 'till' AND json_extract(json, '$.till.act') IN ('counted', 'closing')"
    : "";
  const select = `SELECT row.json FROM leg JOIN row ON row.seq = leg.seq
    WHERE account = ? AND currency = 'money' AND leg.seq < ${seqOfRowId} ${only} ORDER BY leg.seq DESC`;
  return books.guard(() =>
    books.database
      .prepare(select)
      .iterate(tillAccount(till), before ?? "")
      .map(({ json }) => books.row(json) as MoneyRow | TillRow)
      .filter((row) => row.kind === "till" || includesUser?.(row.user) !== false)
      .take(limit)
      .toArray(),
  );
}

/** A difference between the counted and the expected money of a till, and the number of its line. */
export interface TillDifference {
  readonly line: number;
  readonly amount: number;
}

/** Lists a till's differences, as corrected. They are read from the account of differences, which has few rows. */
export function listTillDifferences(books: BooksFile, till: TillName): TillDifference[] {
  const select = `SELECT coalesce(json ->> '$.till.corrects', json ->> '$.till.line') AS line, sum(leg.amount) AS amount
    FROM leg JOIN row ON row.seq = leg.seq
    WHERE account = ? AND currency = 'money' AND json_extract(json, '$.till.name') = ? GROUP BY line`;
  return books
    .guard(() => books.database.prepare(select).all(tillDifferencesAccount, till))
    .map(({ line, amount }) => ({ line: Number(line), amount: Number(amount) }));
}

/** A payment that was taken back: its own line, the line of its reversal, and its amount. */
export interface TillReversal {
  readonly paidLine: number;
  readonly line: number;
  /** The line from whose takings it is left out: see `buildUndoneSql`. */
  readonly countsAt: number;
  readonly amount: number;
}

/** Lists a till's reversals. They are found by their ids, which all begin alike. */
export function listTillReversals(books: BooksFile, till: TillName): TillReversal[] {
  const select = `SELECT json_extract(paid.json, '$.till.line') AS paidLine,
      json_extract(back.json, '$.till.line') AS line, json_extract(paid.json, '$.legs[0].amount') AS amount,
      ${buildUndoneSql("back", "json ->> '$.till.line'")} AS countsAt
    FROM row AS back JOIN row AS paid ON paid.id = json_extract(back.json, '$.corrects')
    WHERE back.id > ?1 AND back.id < ?1 || '~' AND json_extract(back.json, '$.till.name') = ?2`;
  return books
    .guard(() => books.database.prepare(select).all(takeBackCommandId("" as RowId), till))
    .map(({ paidLine, line, countsAt, amount }) => ({
      paidLine: Number(paidLine),
      line: Number(line),
      countsAt: Number(countsAt ?? line),
      amount: Number(amount),
    }));
}

const maxRecentDifferences = 500;

/** Returns the latest rows in which any till booked a difference, newest first. */
export function listRecentDifferenceRows(books: BooksFile, since: number): TillRow[] {
  const select = `SELECT row.json FROM row WHERE +at >= ? AND +kind = 'till' AND seq IN
    (SELECT seq FROM leg WHERE account = ? AND currency = 'money' ORDER BY seq DESC LIMIT ?) ORDER BY seq DESC`;
  return books
    .guard(() => books.database.prepare(select).all(since, tillDifferencesAccount, maxRecentDifferences))
    .map(({ json }) => books.row(json) as TillRow);
}

/**
 * Creates a function that returns how much money a till held just before a ledger row. It remembers its last
 * answer for each till and adds up only the rows in between, because a till has years of rows.
 */
export function createTillHeldReader(books: BooksFile): (till: TillName, row: RowId) => number {
  const lastAnswers = new Map<TillName, { readonly seq: number; readonly held: number }>();
  const select = `SELECT coalesce(sum(amount), 0) AS amount FROM leg
    WHERE account = ? AND currency = 'money' AND seq >= ? AND seq < ?`;
  return (till, row) =>
    books.guard(() => {
      const seq = Number(books.database.prepare(`SELECT ${seqOfRowId} AS seq`).get(row)?.["seq"]);
      const last = lastAnswers.get(till) ?? { seq: 0, held: 0 };
      const range = [Math.min(seq, last.seq), Math.max(seq, last.seq)];
      const between = Number(books.database.prepare(select).get(tillAccount(till), ...range)?.["amount"]);
      // Money that enters a till is booked as a negative amount in the till's account.
      const held = seq > last.seq ? last.held - between : last.held + between;
      lastAnswers.set(till, { seq, held });
      return held;
    });
}

/**
 * Returns a till's rows with this receipt number, newest first. There are several only if the number was
 * issued twice.
 */
export function listReceiptRows(books: BooksFile, till: TillName, receipt: string): MoneyRow[] {
  const select = `SELECT json FROM row WHERE ${receiptSql} = ?
    AND EXISTS (SELECT 1 FROM leg WHERE account = ? AND currency = 'money' AND leg.seq = row.seq) ORDER BY seq DESC LIMIT 5`;
  return books
    .guard(() => books.database.prepare(select).all(receipt, tillAccount(till)))
    .map(({ json }) => books.row(json) as MoneyRow);
}
