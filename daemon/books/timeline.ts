// Queries the rows about one user, newest first: ends of jobs, refusals and stops, and payments, refunds and corrections.
import { type PrinterName, type UserId, userAccount } from "../domain/ids.ts";
import type { AttemptRow, JobEnd, JobRow, MoneyRow, TimelineState } from "../domain/ledger.ts";
import type { BooksFile } from "./books.ts";

export interface TimelineQuery {
  readonly user: UserId;
  /** ms since 1970; from it on, and before `to`. */
  readonly from?: number;
  readonly to?: number;
  readonly state?: TimelineState;
  readonly printer?: PrinterName;
  /** Only what is older than this row. */
  readonly before?: number;
  readonly limit: number;
}

export interface TimelineRow {
  readonly seq: number;
  readonly row: JobRow | AttemptRow | MoneyRow;
}

const field = (name: string): string => `json_extract(json, '$.${name}')`;

/** SQL condition of each end of a job. */
export const endedAs: Readonly<Record<JobEnd, string>> = {
  printed: `${field("ended")} = 'completed'`,
  "partly-printed": `${field("ended")} <> 'completed' AND ${field("impressions")} > 0`,
  "not-printed": `${field("ended")} = 'aborted' AND ${field("impressions")} = 0`,
  deleted: `${field("ended")} = 'canceled' AND ${field("impressions")} = 0 AND ${field("reason")} IS NOT 'retention'`,
  expired: `${field("ended")} = 'canceled' AND ${field("reason")} IS 'retention'`,
};

const attemptedAs: Partial<Record<TimelineState, string>> = {
  refused: `${field("refusal")} IS NOT NULL`,
  stopped: `${field("refusal")} IS NULL`,
};

const movedAs: Partial<Record<TimelineState, string>> = {
  "top-up": "= 'top-up'",
  refund: "= 'refund'",
  adjustment: "= 'adjustment'",
};
const byHand = "IN ('top-up', 'refund', 'adjustment')";

const isEnd = (state: TimelineState): state is JobEnd => state in endedAs;

/** Reads each kind of row by its own index and merges them. */
export function timeline(books: BooksFile, asked: TimelineQuery): TimelineRow[] {
  const {
    user,
    from = 0,
    to = Number.MAX_SAFE_INTEGER,
    before = Number.MAX_SAFE_INTEGER,
    state,
    printer,
    limit,
  } = asked;
  const found: TimelineRow[] = [];
  const look = (sql: string, ...values: (string | number)[]): void => {
    const rows = books.guard(() =>
      books.database.prepare(`${sql} ORDER BY seq DESC LIMIT ?`).all(...values, limit),
    );
    for (const { seq, json } of rows)
      found.push({ seq: Number(seq), row: books.row(json) as TimelineRow["row"] });
  };
  const ofUser = (kind: string, condition = "true"): void =>
    look(
      `SELECT seq, json FROM row WHERE kind = '${kind}' AND ${field("user")} = ? AND seq < ? AND +at >= ? AND +at < ?
         AND ${condition} ${printer === undefined ? "" : `AND +${field("printer")} = ?`}`,
      user,
      before,
      from,
      to,
      ...(printer === undefined ? [] : [printer]),
    );
  if (state === undefined || isEnd(state)) ofUser("job", state && endedAs[state]);
  if (state === undefined || attemptedAs[state]) ofUser("attempt", state && attemptedAs[state]);
  if (printer === undefined && (state === undefined || movedAs[state]))
    look(
      `SELECT DISTINCT leg.seq AS seq, json FROM leg JOIN row ON row.seq = leg.seq
       WHERE account = ? AND currency = 'money' AND leg.seq < ? AND at >= ? AND at < ? AND kind ${(state && movedAs[state]) ?? byHand}`,
      userAccount(user),
      before,
      from,
      to,
    );
  return found.sort((a, b) => b.seq - a.seq).slice(0, limit);
}
