// Searches the ledger's money rows, newest first. It reads in slices because a match may be years back.
import type { RowId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { BooksFile } from "../ledger-database.ts";

export interface EntriesQuery {
  /** Start of the period in ms since 1970, inclusive; `to` is exclusive. */
  readonly from?: number;
  readonly to?: number;
  readonly kind?: MoneyRow["kind"];
  /** Only rows with a lower `seq` than this. */
  readonly before?: number;
}

const moneyKinds = "'charge', 'refund', 'top-up', 'adjustment'";

export interface Entry {
  readonly seq: number;
  readonly row: MoneyRow;
}

/** Finds a money row by its id. */
export function findEntry(books: BooksFile, id: RowId): Entry | undefined {
  const found = books.guard(() =>
    books.database.prepare(`SELECT seq, json FROM row WHERE id = ? AND kind IN (${moneyKinds})`).get(id),
  );
  return found && { seq: Number(found.seq), row: books.row(found.json) as MoneyRow };
}

/** Rows scanned before yielding to other work: about 10 ms if all of them match. */
const rowsPerSlice = 100;

/** Yields the matching rows, and undefined after each slice so that the caller can pause for other work. */
export function* searchEntries(
  books: BooksFile,
  { from = 0, to = Number.MAX_SAFE_INTEGER, kind, before = books.rows + 1 }: EntriesQuery,
): Generator<Entry | undefined> {
  const select = books.guard(() =>
    books.database.prepare(
      `SELECT seq, json FROM row WHERE seq >= ? AND seq < ? AND at >= ? AND at < ?
         AND kind ${kind === undefined ? `IN (${moneyKinds})` : "= ?"} ORDER BY seq DESC`,
    ),
  );
  for (let end = before; end > 1; end -= rowsPerSlice) {
    const found = books.guard(() =>
      select.all(end - rowsPerSlice, end, from, to, ...(kind === undefined ? [] : [kind])),
    );
    for (const { seq, json } of found) yield { seq: Number(seq), row: books.row(json) as MoneyRow };
    yield undefined;
  }
}
