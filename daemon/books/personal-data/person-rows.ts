// Finds every ledger row about one person: their jobs, refused attempts, money, nobody's copies from their
// sessions, and administrators' actions on them.
import { defined } from "#domain/defined.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import type { Row } from "#domain/money/ledger.ts";
import { maxExportedRows } from "#domain/people/personal-data-retention.ts";
import type { LoginSpan } from "#domain/people/user.ts";
import type { BooksFile } from "../ledger-database.ts";

/**
 * Lists the ledger rows about a user, oldest first. Audit rows are matched by `logins`, each only for the time
 * in which it meant this user.
 */
export function listPersonRows(books: BooksFile, user: UserId, logins: readonly LoginSpan[]): Row[] {
  const selectOwnRows = (kind: string): string =>
    `SELECT seq FROM row WHERE kind = '${kind}' AND json_extract(json, '$.user') = ?1`;
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT json FROM row WHERE seq IN (
           ${selectOwnRows("job")} UNION ${selectOwnRows("attempt")} UNION SELECT seq FROM leg WHERE account = ?2
           UNION SELECT seq FROM row WHERE kind = 'job' AND json_extract(json, '$.review') IS NOT NULL
             AND json_extract(json, '$.signedIn') = ?1
           UNION SELECT seq FROM row WHERE kind = 'audit' AND json_extract(json, '$.subject') IN (SELECT value ->> 'login' FROM json_each(?3))
             AND EXISTS (SELECT 1 FROM json_each(?3) AS span WHERE span.value ->> 'login' = json_extract(row.json, '$.subject')
               AND row.at BETWEEN span.value ->> 'from' AND span.value ->> 'until')
         ) ORDER BY seq DESC LIMIT ?4`,
      )
      .all(user, userAccount(user), JSON.stringify(logins), maxExportedRows),
  );
  return found.map(({ json }) => books.row(json)).reverse();
}

/** A deleted user who still appears in the ledger. */
export interface FormerPerson {
  readonly id: UserId;
  readonly login: string;
}

/**
 * Finds the most recent user who had this login, according to the ledger's money rows. Returns undefined if
 * there is none, or if that user's names were deleted from the ledger.
 */
export function findFormerPerson(books: BooksFile, login: string): FormerPerson | undefined {
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT json_extract(json, '$.user') AS id FROM row
         WHERE kind IN ('charge', 'refund', 'top-up', 'adjustment') AND json_extract(json, '$.login') = ? ORDER BY seq DESC LIMIT 1`,
      )
      .get(login),
  );
  return typeof found?.["id"] === "string" ? { id: found["id"] as UserId, login } : undefined;
}

export interface UnsaltedRows {
  readonly rows: number;
  /**
   * Time of the last ledger row that has no salt, and whose personal data therefore cannot be deleted, in ms
   * since 1970.
   */
  readonly last?: number;
}

/**
 * Counts the rows at the start of the ledger that have no salt. They were written before the software reached
 * feature level 2. Their personal data cannot be deleted, because their hashes cover their exact text.
 */
export function countUnsaltedRows(books: BooksFile): UnsaltedRows {
  const isSalted =
    "coalesce(json_extract(json, '$.salt'), json_extract(json, '$.salts'), json_extract(json, '$.sealed')) IS NOT NULL";
  const selectRow = books.guard(() =>
    books.database.prepare(`SELECT at, ${isSalted} AS salted FROM row WHERE seq = ?`),
  );
  let low = 0;
  let high = Number(
    books.guard(() => books.database.prepare("SELECT max(seq) AS last FROM row").get())?.["last"] ?? 0,
  );
  // Binary search works because every row after the first salted one is salted too.
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (books.guard(() => selectRow.get(middle))?.["salted"] === 1) high = middle - 1;
    else low = middle;
  }
  const last = low === 0 ? undefined : Number(books.guard(() => selectRow.get(low))?.["at"]);
  return { rows: low, ...defined({ last }) };
}

/** Whether a user has printed, copied or scanned at or after `since` (ms since 1970), whoever paid. */
export const hasPrintedSince = (books: BooksFile, user: UserId, since: number): boolean =>
  books.guard(() =>
    books.database
      .prepare("SELECT 1 FROM job_report WHERE user = ? AND at >= ? AND mono + color > 0 LIMIT 1")
      .get(user, since),
  ) !== undefined;
