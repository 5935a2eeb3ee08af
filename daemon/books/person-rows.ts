// Finds every row about one person: their jobs, refused attempts and money, and acts of administrators on them.
import { defined } from "../domain/defined.ts";
import { madeAt, type UserId, userAccount } from "../domain/ids.ts";
import type { Row } from "../domain/ledger.ts";
import type { BooksFile } from "./books.ts";
import { clocksDifferMs } from "./due-words.ts";

/** Years of printing; a file that people read has no use for more. */
const mostRows = 50_000;

/**
 * Lists the rows about a user, oldest first. `logins`: those by which acts of administrators name them, from the time they came on: before,
 * another user may have had them.
 */
export function personRows(books: BooksFile, user: UserId, logins: readonly string[]): Row[] {
  const own = (kind: string): string =>
    `SELECT seq FROM row WHERE kind = '${kind}' AND json_extract(json, '$.user') = ?1`;
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT json FROM row WHERE seq IN (
           ${own("job")} UNION ${own("attempt")} UNION SELECT seq FROM leg WHERE account = ?2
           UNION SELECT seq FROM row WHERE kind = 'audit' AND at >= ?5 AND json_extract(json, '$.subject') IN (SELECT value FROM json_each(?3))
         ) ORDER BY seq DESC LIMIT ?4`,
      )
      .all(user, userAccount(user), JSON.stringify(logins), mostRows, madeAt(user) - clocksDifferMs),
  );
  return found.map(({ json }) => books.row(json)).reverse();
}

/** Person who is only in the ledger. */
export interface FormerPerson {
  readonly id: UserId;
  readonly login: string;
}

/** The last person whose money moved under this login. undefined: none, or their names were deleted. */
export function formerPerson(books: BooksFile, login: string): FormerPerson | undefined {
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

export interface ClearRows {
  readonly rows: number;
  /** Time of the last one, ms since 1970. */
  readonly last?: number;
}

/** Rows from before feature level 2, from which no word can be deleted: they are the first ones. */
export function clearRows(books: BooksFile): ClearRows {
  const isSalted =
    "coalesce(json_extract(json, '$.salt'), json_extract(json, '$.salts'), json_extract(json, '$.sealed')) IS NOT NULL";
  const at = books.guard(() =>
    books.database.prepare(`SELECT at, ${isSalted} AS salted FROM row WHERE seq = ?`),
  );
  let low = 0;
  let high = Number(
    books.guard(() => books.database.prepare("SELECT max(seq) AS last FROM row").get())?.["last"] ?? 0,
  );
  // All rows after the first salted one have a salt.
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (books.guard(() => at.get(middle))?.["salted"] === 1) high = middle - 1;
    else low = middle;
  }
  const last = low === 0 ? undefined : Number(books.guard(() => at.get(low))?.["at"]);
  return { rows: low, ...defined({ last }) };
}
