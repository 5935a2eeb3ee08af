// Finds credited payments in the ledger. A payment's id begins with its timestamp, so the index on ledger row
// ids lists the payments in order of time.
import { type PaymentId, paymentCreditCommandId, type UserId, userAccount } from "#domain/ids.ts";
import type { BooksFile } from "../ledger-database.ts";

export interface PaymentIdQuery {
  /** Bounds of the ids, which may be prefixes: `from` is included, `before` is not. */
  readonly from?: string;
  readonly before?: string;
  readonly user?: UserId;
  /** The payment provider's id for the payment. */
  readonly reference?: string;
  readonly limit: number;
}

/** Sorts after every id. */
const afterAll = "~";
const toRowIdBound = (id: string): string => paymentCreditCommandId(id as PaymentId);

/** Returns the ids of credited payments, newest first. */
export function listPaymentIds(
  books: BooksFile,
  { from = "", before = afterAll, user, reference, limit }: PaymentIdQuery,
): PaymentId[] {
  const conditions: string[] = [];
  const values: string[] = [];
  if (user !== undefined) {
    conditions.push("seq IN (SELECT seq FROM leg WHERE account = ? AND currency = 'money')");
    values.push(userAccount(user));
  }
  if (reference !== undefined) {
    conditions.push("kind = 'top-up' AND json_extract(json, '$.provider.reference') = ?");
    values.push(reference);
  }
  // The unary "+" stops SQLite from scanning the id index when a more selective index applies.
  const id = conditions.length > 0 ? "+id" : "id";
  const select = `SELECT json_extract(json, '$.payment') AS payment FROM row
    WHERE ${[...conditions, `${id} >= ? AND ${id} < ?`].join(" AND ")} ORDER BY ${id} DESC LIMIT ?`;
  const found = books.guard(() =>
    books.database.prepare(select).all(...values, toRowIdBound(from), toRowIdBound(before), limit),
  );
  return found.map(({ payment }) => payment as PaymentId);
}

/** Counts all credited payments. */
export function countPayments(books: BooksFile): number {
  const select = "SELECT count(*) AS count FROM row WHERE id >= ? AND id < ?";
  return Number(
    books.guard(() => books.database.prepare(select).get(toRowIdBound(""), toRowIdBound(afterAll)))?.count,
  );
}
