// Searches rows that moved money, newest first, a little at a time: the match may be years back.
import type { RowId } from "../domain/ids.ts";
import type { MoneyRow } from "../domain/ledger.ts";
import type { BooksFile } from "./books.ts";

export interface EntriesQuery {
  /** ms since 1970; from it on, and before `to`. */
  readonly from?: number;
  readonly to?: number;
  readonly kind?: MoneyRow["kind"];
  /** Only what is older than this row. */
  readonly before?: number;
}

const kinds = "'charge', 'refund', 'top-up', 'adjustment'";

export interface Entry {
  readonly seq: number;
  readonly row: MoneyRow;
}

/** A row that moved money, by its id. */
export function entry(books: BooksFile, id: RowId): Entry | undefined {
  const found = books.guard(() =>
    books.database.prepare(`SELECT seq, json FROM row WHERE id = ? AND kind IN (${kinds})`).get(id),
  );
  return found && { seq: Number(found.seq), row: books.row(found.json) as MoneyRow };
}

/** Rows looked at before others get their turn: some 20 ms where all are read. */
const slice = 2_000;

/** undefined: time for others. */
export function* entries(
  books: BooksFile,
  { from = 0, to = Number.MAX_SAFE_INTEGER, kind, before = books.rows + 1 }: EntriesQuery,
): Generator<Entry | undefined> {
  const select = books.guard(() =>
    books.database.prepare(
      `SELECT seq, json FROM row WHERE seq >= ? AND seq < ? AND at >= ? AND at < ?
         AND kind ${kind === undefined ? `IN (${kinds})` : "= ?"} ORDER BY seq DESC`,
    ),
  );
  for (let end = before; end > 1; end -= slice) {
    const found = books.guard(() =>
      select.all(end - slice, end, from, to, ...(kind === undefined ? [] : [kind])),
    );
    for (const { seq, json } of found) yield { seq: Number(seq), row: books.row(json) as MoneyRow };
    yield undefined;
  }
}
