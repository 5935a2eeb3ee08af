// Reads the ledger: rows in order, statements, sums, an act by its id for ever.
import {
  type AccountId,
  approvalOf,
  type BoxId,
  type CommandId,
  isAllReversals,
  type JobId,
  type PrinterName,
  receiptCorrectionOf,
  refundOf,
  type ReservationId,
  type RowId,
  rowId,
  type TillName,
  type UserId,
  userAccount,
} from "../domain/ids.ts";
import type { Currency, JobEnd, JobRow, MoneyRow, Row, Service, TillRow } from "../domain/ledger.ts";
import { tillAccount } from "../domain/till.ts";
import type { JobFacts } from "../domain/report.ts";
import { type SavedBy, savingCauses } from "../domain/saving.ts";
import { wordsIn } from "../domain/plain.ts";
import type { BooksFile } from "./books.ts";
import { namesOfAct, provenWord } from "./personal-words.ts";
import { canonical, coveredText, dumpLine, noHash, type StoredRow } from "./rows.ts";
import { isOrderCharge } from "./schema.ts";
import { endedAs } from "./timeline.ts";

export interface StatementOptions {
  /** ms since 1970, both included. */
  readonly from?: number;
  readonly to?: number;
  /** Only rows older than this one. */
  readonly before?: RowId;
  readonly limit: number;
}

/** The place of a row that is known by its id; of one that is not there: after all others. */
const place = "coalesce((SELECT seq FROM row WHERE id = ?), 9e15)";

export interface AccountSum {
  readonly account: AccountId;
  readonly currency: Currency;
  readonly balance: number;
  readonly legs: number;
}

/** Rows read at once: no cursor stays open while a slow reader takes its time, so the keeper is never in its way. */
const page = 500;

/** All rows in order, from row `first` on. */
export function* storedRows(books: BooksFile, first = 1): Generator<StoredRow> {
  const select = books.guard(() =>
    books.database.prepare("SELECT seq, id, hash, json FROM row WHERE seq >= ? ORDER BY seq LIMIT ?"),
  );
  for (let next = first; ; ) {
    const rows = books.guard(() => select.all(next, page)) as unknown as StoredRow[];
    yield* rows;
    const last = rows.at(-1);
    if (last === undefined || rows.length < page) return;
    next = last.seq + 1;
  }
}

export interface ArchiveSpan {
  readonly first: number;
  readonly last: number;
  /** Hash of the row before the first. */
  readonly before: string;
}

/** Rows of a year, up to the closing of that year and the entries that explain its receipts, which are written after it. */
export function archiveSpan(books: BooksFile, from: number, to: number, year: string): ArchiveSpan {
  const one = (sql: string, ...given: (string | number)[]): number =>
    Number(books.guard(() => books.database.prepare(sql).get(...given))?.seq ?? 0);
  const first = one("SELECT min(seq) AS seq FROM row WHERE at >= ? AND at < ?", from, to) || books.rows + 1;
  const closing =
    "kind = 'till' AND json_extract(json, '$.till.closing.span') = 'year' AND json_extract(json, '$.till.closing.start') = ?";
  const closed = one(`SELECT max(seq) AS seq FROM row WHERE at >= ? AND ${closing}`, from, year);
  let last = Math.max(
    one("SELECT max(seq) AS seq FROM row WHERE at >= ? AND at < ?", from, to),
    closed,
    first - 1,
  );
  const explains = `SELECT max(entry.seq) AS seq FROM row AS entry JOIN row AS old ON old.id = json_extract(entry.json, '$.corrects')
    WHERE entry.id >= ? AND entry.id < ? AND +old.seq BETWEEN ? AND ?`;
  const prefix = receiptCorrectionOf("" as RowId);
  // The rows that this adds may have entries of their own.
  for (;;) {
    const explained = one(explains, prefix, `${prefix}\uffff`, first, last);
    if (explained <= last) break;
    last = explained;
  }
  return { first, last, before: hashOf(books, first - 1) ?? Buffer.from(noHash).toString("hex") };
}

/** Row as its hash covers it, with the name of a cashier and its salt. */
export interface ArchiveRow {
  readonly seq: number;
  readonly hash: string;
  readonly row: string;
  readonly who?: readonly [salt: string, word: string];
}

/** Yields the rows from `first` to `last` as their hashes cover them; those of tills with the cashier's name and its salt. */
export function* archiveRows(books: BooksFile, first: number, last: number): Generator<ArchiveRow> {
  for (const { seq, hash, json } of storedRows(books, first)) {
    if (seq > last) return;
    const row = books.row(json);
    const who = "till" in row ? provenWord(row, "by") : undefined;
    yield {
      seq,
      hash: Buffer.from(hash).toString("hex"),
      row: coveredText(row, json),
      ...(who ? { who } : {}),
    };
  }
}

/** Yields the ledger as lines, up to and with row `last`: a backup cuts the ledger where it cut the state. */
export function* dump(books: BooksFile, last = Number.POSITIVE_INFINITY): Generator<string> {
  for (const row of storedRows(books)) {
    if (row.seq > last) return;
    yield dumpLine(row, row.json.includes('"sealed":"') ? canonical(books.row(row.json)) : row.json);
  }
}

/** Hash of the chain at a row, in hex. undefined: no such row. */
export function hashOf(books: BooksFile, seq: number): string | undefined {
  const row = books.guard(() => books.database.prepare("SELECT hash FROM row WHERE seq = ?").get(seq));
  return row && Buffer.from(row.hash as Uint8Array).toString("hex");
}

/** An account's rows, newest first; the customer's legs carry the balance after each. */
export function statement(
  books: BooksFile,
  account: AccountId,
  { from = 0, to = Number.MAX_SAFE_INTEGER, before = "" as RowId, limit }: StatementOptions,
): MoneyRow[] {
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT row.json FROM leg JOIN row ON row.seq = leg.seq
         WHERE account = ? AND currency = 'money' AND at BETWEEN ? AND ? AND leg.seq < ${place}
         GROUP BY leg.seq ORDER BY leg.seq DESC LIMIT ?`,
      )
      .all(account, from, to, before, limit),
  );
  return found.map(({ json }) => books.row(json) as MoneyRow);
}

export interface TillRowsQuery {
  /** Only counts and closings. */
  readonly closings: boolean;
  readonly before?: RowId;
  readonly limit: number;
}

/** Rows of a till, the last first. */
export function tillRows(
  books: BooksFile,
  till: TillName,
  { closings, before, limit }: TillRowsQuery,
): (MoneyRow | TillRow)[] {
  const only = closings
    ? "AND kind = 'till' AND json_extract(json, '$.till.act') IN ('counted', 'closing')"
    : "";
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT row.json FROM leg JOIN row ON row.seq = leg.seq
         WHERE account = ? AND currency = 'money' AND leg.seq < ${place} ${only} ORDER BY leg.seq DESC LIMIT ?`,
      )
      .all(tillAccount(till), before ?? "", limit),
  );
  return found.map(({ json }) => books.row(json) as MoneyRow | TillRow);
}

/** Rows of a till with this receipt, the last first: more than one only where its number was given twice. */
export function receiptRows(books: BooksFile, till: TillName, receipt: string): MoneyRow[] {
  const select = `SELECT row.json FROM leg JOIN row ON row.seq = leg.seq
    WHERE account = ? AND currency = 'money' AND json_extract(json, '$.till.receipt') = ? ORDER BY leg.seq DESC LIMIT 5`;
  return books
    .guard(() => books.database.prepare(select).all(tillAccount(till), receipt))
    .map(({ json }) => books.row(json) as MoneyRow);
}

/** Says whether any row of the ledger has a leg. */
export const hasMoney = (books: BooksFile): boolean =>
  books.guard(() => books.database.prepare("SELECT 1 FROM leg LIMIT 1").get()) !== undefined;

/** Sums the legs of each account and currency, over the whole ledger. */
export function balances(books: BooksFile): AccountSum[] {
  const found = books.guard(() =>
    books.database
      .prepare(
        "SELECT account, currency, sum(amount) AS balance, count(*) AS legs FROM leg GROUP BY account, currency",
      )
      .all(),
  );
  return found.map((row) => ({
    account: row.account as AccountId,
    currency: row.currency as Currency,
    balance: Number(row.balance),
    legs: Number(row.legs),
  }));
}

/** Ids of the rows that close a review: a refund, or an approval. */
const looked = [
  `'${refundOf("" as ReservationId)}' || row.reservation`,
  `'${approvalOf("" as JobId)}' || json_extract(row.json, '$.job')`,
]
  .map((act) => `${act} || '${rowId("", 0)}'`)
  .join(", ");

/** Condition on a row: its user is in the list that is given as JSON. */
export const ofUsers = "json_extract(json, '$.user') IN (SELECT value FROM json_each(?))";

export interface EndedJobsQuery {
  readonly user?: UserId;
  /** Only jobs of these people. */
  readonly users?: readonly UserId[];
  /** Facts for reports that all hold. */
  readonly facts?: JobFacts;
  /** Only those that saved something, by this cause or by any. */
  readonly saved?: SavedBy;
  /** Only those a person should look at. */
  readonly review?: boolean;
  /** Ended at this time or later, ms since 1970. */
  readonly since?: number;
  /** Ended before this time. */
  readonly to?: number;
  readonly end?: JobEnd;
  readonly printer?: PrinterName;
  /** Selects jobs of which something came out, or nothing. */
  readonly printed?: boolean;
  /** Words in its title, its printer, its activity code or its extra fields; in lists of all jobs also in its sender's name or its number. */
  readonly search?: string;
  /** Only those whose row is older than this one. */
  readonly before?: RowId;
  readonly limit: number;
}

export interface EndedJobs {
  /** Newest first. */
  readonly jobs: readonly JobRow[];
  /** Number of matches, beyond the limit too. */
  readonly total: number;
}

/** Condition on the facts of jobs for reports, with its values. undefined: any job. */
function factsAre({
  facts = {},
  saved,
}: Pick<EndedJobsQuery, "facts" | "saved">): readonly [string, ...string[]] | undefined {
  const values: string[] = [];
  const where = Object.entries(facts).map(([fact, value]) => {
    if (value === "") return fact === "group" ? "groups = '[]'" : `${fact} IS NULL`;
    values.push(value);
    return fact === "group" ? "? IN (SELECT value FROM json_each(groups))" : `${fact} = ?`;
  });
  const causes = saved === "any" ? savingCauses : saved === undefined ? [] : [saved];
  if (causes.length > 0) where.push(`(${causes.map((cause) => `saved LIKE '%"${cause}"%'`).join(" OR ")})`);
  return where.length === 0
    ? undefined
    : [`seq IN (SELECT seq FROM job_report WHERE ${where.join(" AND ")})`, ...values];
}

/** Finds a page of ended jobs by user, time, printer, end or words. */
export function endedJobs(books: BooksFile, asked: EndedJobsQuery): EndedJobs {
  const { user, users, review = false, since = 0, to, end, printer, printed, search, before, limit } = asked;
  // "+": by the jobs' own indexes; that of all times would lead through every row since then.
  const where = ["kind = 'job'", ...(since > 0 ? ["+at >= ?"] : [])];
  const values: (string | number)[] = since > 0 ? [since] : [];
  if (review)
    where.push(
      "json_extract(json, '$.review') IS NOT NULL",
      `NOT EXISTS (SELECT 1 FROM row AS found WHERE found.id IN (${looked}))`,
    );
  if (printed !== undefined) where.push(`json_extract(json, '$.impressions') ${printed ? ">" : "="} 0`);
  const narrow = (condition: string, ...given: string[]): void => {
    where.push(condition);
    values.push(...given);
  };
  if (user !== undefined) narrow("json_extract(json, '$.user') = ?", user);
  if (users) narrow(ofUsers, JSON.stringify(users));
  const known = factsAre(asked);
  if (known) narrow(...known);
  const searched = [
    "title",
    "printer",
    "activity",
    "namedActivity",
    "fields",
    ...(user === undefined ? ["login", "named", "number"] : []),
  ];
  const line = `concat_ws(' ', ${searched.map((field) => `json_extract(json, '$.${field}')`).join(", ")})`;
  if (to !== undefined) {
    where.push("+at < ?");
    values.push(to);
  }
  if (end !== undefined) where.push(endedAs[end]);
  if (printer !== undefined) narrow("json_extract(json, '$.printer') = ?", printer);
  const words = wordsIn(search ?? "");
  if (words.length > 0) narrow(`has_words(?, ${line}, json_extract(json, '$.sealed'))`, words.join(" "));
  const select = (what: string, ...more: string[]): string =>
    `SELECT ${what} FROM row WHERE ${[...where, ...more].join(" AND ")}`;
  return books.guard(() => ({
    jobs: books.database
      .prepare(`${select("json", `seq < ${place}`)} ORDER BY seq DESC LIMIT ?`)
      .all(...values, before ?? "", limit)
      .map(({ json }) => books.row(json) as JobRow),
    total: Number(books.database.prepare(select("count(*) AS total")).get(...values)?.total),
  }));
}

export interface Use {
  readonly jobs: number;
  /** Impressions. */
  readonly mono: number;
  readonly color: number;
  /** The same by what the machine was used for. */
  readonly services: Readonly<Record<Service, number>>;
  readonly sheets: number;
  /** Less what was given back. */
  readonly charged: number;
}

/** Pages that a user printed since then, ms since 1970. */
export function use(books: BooksFile, user: UserId, since: number): Use {
  const sum = (field: string): string => `coalesce(sum(json_extract(json, '$.${field}')), 0)`;
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT coalesce(json_extract(json, '$.service'), 'print') AS service, count(*) AS jobs, ${sum("impressions")} AS impressions,
           ${sum("impressionsColor")} AS color, ${sum("sheets")} AS sheets, ${sum("charged")} AS charged
         FROM row WHERE kind = 'job' AND at >= ? AND json_extract(json, '$.user') = ? AND json_extract(json, '$.impressions') > 0
         GROUP BY service`,
      )
      .all(since, user),
  );
  const refunded = books.guard(() =>
    books.database
      .prepare(
        "SELECT sum(amount) AS money FROM leg JOIN row USING (seq) WHERE account = ? AND currency = 'money' AND kind = 'refund' AND at >= ?",
      )
      .get(userAccount(user), since),
  );
  const number = (name: string, rows = found): number =>
    rows.reduce((all, row) => all + Number(row[name]), 0);
  const of = (service: Service): number =>
    number(
      "impressions",
      found.filter((row) => row["service"] === service),
    );
  return {
    jobs: number("jobs"),
    mono: number("impressions") - number("color"),
    color: number("color"),
    services: { copy: of("copy"), print: of("print"), scan: of("scan"), fax: of("fax") },
    sheets: number("sheets"),
    charged: number("charged") - Number(refunded?.money ?? 0),
  };
}

/** Ends of the jobs to which a box gave this number, the last first: several, where it began to count anew. */
export function jobsByNumber(books: BooksFile, box: BoxId, number: number): JobRow[] {
  const select = `SELECT json FROM row WHERE kind = 'job' AND json_extract(json, '$.number') = ? AND json_extract(json, '$.spoolBox') = ?
    ORDER BY seq DESC LIMIT 2`;
  return books
    .guard(() => books.database.prepare(select).all(number, box))
    .map(({ json }) => books.row(json) as JobRow);
}

/** The rows an act left, in their order; none: it never happened, or is still in the outbox. */
export function rowsOf(books: BooksFile, act: string): Row[] {
  // Ids are `<act>/<place>`; "0" is the character after "/". An act may hold a "/" itself: `a/b` is none of the acts of `a`.
  const found = books.guard(() => books.byAct.all(`${act}/`, `${act}0`, act.length + 2));
  return found.map(({ json }) => books.row(json));
}

/** Rows of the act, under each identity they may have. */
export function findCommand(books: BooksFile, id: CommandId): Row[] {
  if (!isAllReversals(id)) return namesOfAct(id).flatMap((act) => rowsOf(books, act));
  const found = books.guard(() =>
    books.database.prepare("SELECT json FROM row WHERE id > ? AND id < ? ORDER BY +seq").all(id, `${id}~`),
  );
  return found.map(({ json }) => books.row(json));
}

/** Highest number among the jobs of a box that ended last: a higher one cannot have ended long before all these. */
export function highestNumber(books: BooksFile, box: BoxId, among: number): number {
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT max(json_extract(json, '$.number')) AS number
         FROM (SELECT json FROM row WHERE kind = 'job' ORDER BY seq DESC LIMIT ?) WHERE json_extract(json, '$.spoolBox') = ?`,
      )
      .get(among, box),
  );
  return Number(found?.number ?? 0);
}

/** End of a job. */
export const findJob = (books: BooksFile, id: JobId): JobRow | undefined =>
  rowsOf(books, `job.${id}`).find((row): row is JobRow => row.kind === "job");

/** Charges of a job, oldest first: of its releases, its copies or its order. "/" is the character after ".". */
export function chargesOfJob(books: BooksFile, id: JobId): MoneyRow[] {
  const select = `SELECT seq, json FROM row WHERE id > 'settle.' || :job || '.' AND id < 'settle.' || :job || '/'
    UNION ALL SELECT seq, json FROM row WHERE id = 'settle.copy.' || :job || '/0'
    UNION ALL SELECT seq, json FROM row WHERE ${isOrderCharge} AND json_extract(json, '$.job') = :job
    ORDER BY seq`;
  const rows = books
    .guard(() => books.database.prepare(select).all({ job: id }))
    .map(({ json }) => books.row(json));
  return rows.filter((row): row is MoneyRow => row.kind === "charge");
}
