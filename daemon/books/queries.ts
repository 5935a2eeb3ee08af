// Read-only ledger queries: rows in order, account statements, sums, and the rows of an action by its id.

import { defined } from "#domain/defined.ts";
import {
  type AccountId,
  type BoxId,
  type CommandId,
  chargeApprovalId,
  isReversalIdPrefix,
  type JobId,
  type PrinterName,
  type ReservationId,
  type RowId,
  receiptCorrectionCommandId,
  refundCommandId,
  rowId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import { latePagesIdOf } from "#domain/jobs/job-parts.ts";
import type { Currency, JobEnd, JobRow, MoneyRow, Row, Service } from "#domain/money/ledger.ts";
import type { JobFacts, ReportSums } from "#domain/reports/report.ts";
import { type SavingFilter, savingCauses } from "#domain/reports/saving.ts";
import { splitSearchWords } from "#domain/search-text.ts";
import { sumBy } from "#domain/sum.ts";
import { isLastingDamage } from "#runtime/faults.ts";
import {
  formatDumpLine,
  initialChainHash,
  type StoredRow,
  toCanonicalJson,
  toHashedText,
} from "./hash-chain.ts";
import {
  buildJobsUnderSql,
  buildOwnedJobsSql,
  buildOwnerCondition,
  currentActivitySql,
  movableFactNames,
  withCurrentActivity,
} from "./job-moves.ts";
import type { BooksFile } from "./ledger-database.ts";
import type { KeptRow } from "./personal-data/personal-fields.ts";
import {
  getFieldProof,
  listStoredActionIds,
  withBlanks,
  withoutPersonalFields,
} from "./personal-data/personal-fields.ts";
import { buildPagesSql, isOnAccountSql, sumCharges } from "./reports/charge-sums.ts";
import { type EndedJobSums, sumEndedJobs } from "./reports/ended-job-sums.ts";
import { isOrderChargeSql } from "./schema.ts";
import { isShownJobSql, jobEndConditions, secondPrintsSql } from "./searches/timeline.ts";
import { findSearchedWatermark } from "./searches/watermarks.ts";

export interface StatementOptions {
  /** Start of the period in ms since 1970. `from` and `to` are both inclusive. */
  readonly from?: number;
  readonly to?: number;
  /** Only rows older than this one. */
  readonly before?: RowId;
  /** The users whose accounts were joined to this one, and whose rows are listed too. */
  readonly joined?: readonly UserId[] | undefined;
  readonly limit: number;
}

const toPlaceholders = (values: readonly string[]): string => values.map(() => "?").join(", ");

/** SQL for the `seq` of the row with a given id. An unknown id sorts after all rows. */
export const seqOfRowId = "coalesce((SELECT seq FROM row WHERE id = ?), 9e15)";

export interface AccountSum {
  readonly account: AccountId;
  readonly currency: Currency;
  readonly balance: number;
  readonly legs: number;
}

/**
 * Number of ledger rows per read. Reading in pages means that a slow reader does not keep a cursor open,
 * which would get in the way of writes to the ledger.
 */
const pageSize = 200;

/** All rows in order, from row `first` on. */
export function* iterateStoredRows(books: BooksFile, first = 1): Generator<StoredRow> {
  const select = books.guard(() =>
    books.database.prepare("SELECT seq, id, hash, json FROM row WHERE seq >= ? ORDER BY seq LIMIT ?"),
  );
  for (let next = first; ;) {
    const rows = books.guard(() => select.all(next, pageSize)) as unknown as StoredRow[];
    yield* rows;
    const last = rows.at(-1);
    if (last === undefined || rows.length < pageSize) return;
    next = last.seq + 1;
  }
}

export interface ArchiveSpan {
  readonly first: number;
  readonly last: number;
  /** Hash of the ledger row that precedes row `first`. */
  readonly before: string;
}

/**
 * Returns the range of a year's rows, extended to include the year's till closings and receipt corrections,
 * which are written later. The year starts at `from` (inclusive) and ends at `to` (exclusive).
 */
export function findArchiveSpan(books: BooksFile, from: number, to: number, year: string): ArchiveSpan {
  const selectSeq = (sql: string, ...parameters: (string | number)[]): number =>
    Number(books.guard(() => books.database.prepare(sql).get(...parameters))?.seq ?? 0);
  const first =
    selectSeq("SELECT min(seq) AS seq FROM row WHERE at >= ? AND at < ?", from, to) ||
    selectSeq("SELECT max(seq) AS seq FROM row") + 1;
  const closing =
    "kind = 'till' AND json_extract(json, '$.till.closing.span') = 'year' AND json_extract(json, '$.till.closing.start') = ?";
  const lastClosing = selectSeq(`SELECT max(seq) AS seq FROM row WHERE at >= ? AND ${closing}`, from, year);
  let last = Math.max(
    selectSeq("SELECT max(seq) AS seq FROM row WHERE at >= ? AND at < ?", from, to),
    lastClosing,
    first - 1,
  );
  const lastCorrectionSql = `SELECT max(entry.seq) AS seq FROM row AS entry JOIN row AS old ON old.id = json_extract(entry.json, '$.corrects')
    WHERE entry.id >= ? AND entry.id < ? AND +old.seq BETWEEN ? AND ?`;
  const prefix = receiptCorrectionCommandId("" as RowId);
  // Repeat, because the rows just added to the range may have corrections of their own.
  for (;;) {
    const lastCorrection = selectSeq(lastCorrectionSql, prefix, `${prefix}\uffff`, first, last);
    if (lastCorrection <= last) break;
    last = lastCorrection;
  }
  return {
    first,
    last,
    before: readChainHash(books, first - 1) ?? Buffer.from(initialChainHash).toString("hex"),
  };
}

/**
 * A ledger row for the yearly archive, as the text from which its hash is computed. Names appear in that text
 * only as salted hashes. So for a row from a cash till, `who` adds the cashier's name and its salt.
 */
export interface ArchiveRow {
  readonly seq: number;
  readonly hash: string;
  readonly row: string;
  readonly who?: readonly [salt: string, word: string];
}

/**
 * Yields ledger rows `first` to `last`, each as the text from which its hash is computed. Names appear in
 * that text only as salted hashes, so rows from a cash till also carry the cashier's name and its salt.
 */
export function* iterateArchiveRows(books: BooksFile, first: number, last: number): Generator<ArchiveRow> {
  for (const { seq, hash, json } of iterateStoredRows(books, first)) {
    if (seq > last) return;
    const row = books.wholeRow(books.checked(json));
    const cashierProof = "till" in row && !row.hidden?.includes("by") ? getFieldProof(row, "by") : undefined;
    yield {
      seq,
      hash: Buffer.from(hash).toString("hex"),
      row: toHashedText(row, json),
      ...(cashierProof ? { who: cashierProof } : {}),
    };
  }
}

/**
 * Yields the ledger as lines of text, up to and including row `last`. The limit lets a backup cut the ledger
 * at the same point as the copy of the store that it contains.
 */
export function* dumpLedger(books: BooksFile, last = Number.POSITIVE_INFINITY): Generator<string> {
  for (const row of iterateStoredRows(books)) {
    if (row.seq > last) return;
    const json = books.checked(row.json);
    yield formatDumpLine(
      row,
      /"(sealed|withheld)":"/.test(json) ? toCanonicalJson(books.wholeRow(json)) : json,
    );
  }
}

/**
 * Like {@link dumpLedger}, for people to read: without hidden fields and confidential titles, nor the titles of the
 * users for whom `hidesTitlesOf` is true. A title goes as an expired one does, so the row still matches its hash.
 */
export function* dumpShownLedger(
  books: BooksFile,
  hidesTitlesOf?: (owner: UserId | undefined) => boolean,
): Generator<string> {
  const show = (row: KeptRow): KeptRow =>
    "title" in row && row.title && ("confidential" in row || hidesTitlesOf?.(row.user))
      ? withBlanks(withoutPersonalFields(row, ["title"]), ["title"])
      : row;
  for (const row of iterateStoredRows(books))
    yield formatDumpLine(
      row,
      /"(sealed|withheld|title)":"[^"]/.test(row.json)
        ? toCanonicalJson(show(books.row(row.json)))
        : books.checked(row.json),
    );
}

/** Returns the chain hash at a row in hex, or undefined if there is no such row. */
export function readChainHash(books: BooksFile, seq: number): string | undefined {
  const row = books.guard(() => books.database.prepare("SELECT hash FROM row WHERE seq = ?").get(seq));
  return row && Buffer.from(row.hash as Uint8Array).toString("hex");
}

/**
 * Returns the ledger rows of an account, newest first. In each row, the leg (debit or credit) on the user's
 * account carries the running balance.
 */
export function readStatement(
  books: BooksFile,
  account: AccountId,
  { from = 0, to = Number.MAX_SAFE_INTEGER, before = "" as RowId, joined = [], limit }: StatementOptions,
): MoneyRow[] {
  const accounts = [account, ...joined.map(userAccount)];
  const found = books.guard(() =>
    books.database
      .prepare(
        `SELECT row.json FROM leg JOIN row ON row.seq = leg.seq
         WHERE account IN (${toPlaceholders(accounts)}) AND currency = 'money' AND at BETWEEN ? AND ? AND leg.seq < ${seqOfRowId}
         GROUP BY leg.seq ORDER BY leg.seq DESC LIMIT ?`,
      )
      .all(...accounts, from, to, before, limit),
  );
  return found.map(({ json }) => books.row(json) as MoneyRow);
}

/** Whether any amount was ever posted to an account. */
export const hasMoney = (books: BooksFile): boolean =>
  books.guard(() => books.database.prepare("SELECT 1 FROM leg LIMIT 1").get()) !== undefined;

/** Passes over meter readings, which an idle box records within seconds, whatever year its clock shows. */
export function findLastActivityTime(books: BooksFile): number | undefined {
  const select = "SELECT at FROM row WHERE kind <> 'meter' ORDER BY seq DESC LIMIT 1";
  const last = books.guard(() => books.database.prepare(select).get());
  return last && Number(last["at"]);
}

/** Computes each account's balance in each currency, by summing its amounts over the whole ledger. */
export function sumBalances(books: BooksFile): AccountSum[] {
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

/**
 * An SQL list of the ledger row ids that a refund of the job, an approval of its charge and its late pages would
 * have. If one of these rows exists, the job no longer awaits review.
 */
const reviewClosingIds = [
  `'${refundCommandId("" as ReservationId)}' || row.reservation`,
  `'${chargeApprovalId("" as JobId)}' || json_extract(row.json, '$.job')`,
  `'job.' || json_extract(row.json, '$.job') || '${latePagesIdOf("" as JobId)}'`,
]
  .map((act) => `${act} || '${rowId("", 0)}'`)
  .join(", ");

/** SQL condition: the row's user is in the JSON array bound as a parameter. */
const userInListSql = "json_extract(json, '$.user') IN (SELECT value FROM json_each(?))";

export interface EndedJobsQuery {
  readonly user?: UserId;
  /** The users whose accounts were joined to that of `user`, and whose jobs are listed too. */
  readonly joined?: readonly UserId[] | undefined;
  /** Only jobs of these people. */
  readonly users?: readonly UserId[];
  /** Only jobs that match all of these values of group, department, activity, format and source. */
  readonly facts?: JobFacts;
  /**
   * Only jobs that saved money or paper for this reason, such as printing in black. The filter can also ask
   * for any reason.
   */
  readonly saved?: SavingFilter;
  /** Only jobs that still await an administrator's review. */
  readonly review?: boolean;
  /** Ended at this time or later, ms since 1970. */
  readonly since?: number;
  /** Ended before this time. */
  readonly to?: number;
  readonly end?: JobEnd;
  readonly printer?: PrinterName;
  /** True selects jobs that printed at least one impression or an order, false the others. */
  readonly printed?: boolean;
  /**
   * Words to find in the title, printer, activity code or extra fields. Without `user`, the sender's name and
   * the job number are searched too.
   */
  readonly search?: string;
  /** For a search by the staff: whose titles it looks at, but for confidential ones. By default it looks at all. */
  readonly titlesOf?: readonly UserId[] | "everybody";
  /** Only jobs whose row is older than the row with this id. */
  readonly before?: RowId;
  readonly limit: number;
  /** Also sums all matches. */
  readonly withSums?: boolean;
}

export interface EndedJobs {
  /** Newest first. */
  readonly jobs: readonly JobRow[];
  /** Total number of matches, including those beyond the limit. */
  readonly total: number;
  readonly sums?: EndedJobSums;
}

/** Builds the SQL condition, with its values, for the period and for what a move can change. */
function buildPeriodCondition({
  since = 0,
  to = Number.MAX_SAFE_INTEGER,
  facts = {},
}: EndedJobsQuery): [string, ...(string | number)[]] {
  const keys = movableFactNames.filter((key) => facts[key] !== undefined);
  // The unary "+" makes SQLite use the job indexes; the time index would scan rows of every kind.
  if (keys.length === 0)
    return since > 0 || to < Number.MAX_SAFE_INTEGER ? ["+at >= ? AND +at < ?", since, to] : ["true"];
  const values = keys.flatMap((key, nth) => {
    // A late move has a date of its own, so only the first key is asked about the period.
    const own = [facts[key] ?? "", ...(nth === 0 ? [since, to] : [0, Number.MAX_SAFE_INTEGER])];
    return [...own, ...own];
  });
  return [keys.map((key) => `seq IN (${buildJobsUnderSql(key)})`).join(" AND "), ...values];
}

/** Builds the SQL condition and its values for the other `facts` and for `saved`. Undefined if none is set. */
function buildReportCondition({
  facts: { activity: _activity, department: _department, paidBy: _paidBy, ...facts } = {},
  saved,
}: Pick<EndedJobsQuery, "facts" | "saved">): readonly [string, ...string[]] | undefined {
  const values: string[] = [];
  const where = Object.entries(facts).map(([fact, value]) => {
    if (value === "") return fact === "group" ? "groups = '[]'" : `${fact} IS NULL`;
    values.push(value);
    return fact === "group" ? "folded(?) IN (SELECT folded(value) FROM json_each(groups))" : `${fact} = ?`;
  });
  const causes = saved === "any" ? savingCauses : saved === undefined ? [] : [saved];
  if (causes.length > 0) where.push(`(${causes.map((cause) => `saved LIKE '%"${cause}"%'`).join(" OR ")})`);
  return where.length === 0
    ? undefined
    : [`seq IN (SELECT seq FROM job_report WHERE ${where.join(" AND ")})`, ...values];
}

/** Builds the SQL condition, with its values, that finds words in the SQL text `line` or in a job's title. */
function buildSearchCondition(
  words: string,
  line: string,
  titlesOf: EndedJobsQuery["titlesOf"],
): readonly [string, ...string[]] {
  const withTitle = `has_words(?, concat_ws(' ', json_extract(json, '$.title'), ${line}), json_extract(json, '$.sealed'))`;
  if (titlesOf === undefined) return [withTitle, words];
  const [ofUsers, ...users] = titlesOf === "everybody" ? ["TRUE"] : [userInListSql, JSON.stringify(titlesOf)];
  const isReadable = `json_extract(json, '$.confidential') IS NULL AND ${ofUsers}`;
  return [`iif(${isReadable}, ${withTitle}, has_words(?, ${line}, NULL))`, ...users, words, words];
}

/** Finds a page of ended jobs by user, time, printer, outcome or search words. */
export function findEndedJobs(books: BooksFile, query: EndedJobsQuery): EndedJobs {
  const { user, users, review = false, end, printer, printed, search, before, limit } = query;
  const [inPeriod, ...periodValues] = buildPeriodCondition(query);
  const where = ["kind = 'job'", isShownJobSql];
  const values: (string | number)[] = [];
  if (review)
    where.push(
      "json_extract(json, '$.review') IS NOT NULL",
      `NOT EXISTS (SELECT 1 FROM row AS found WHERE found.id IN (${reviewClosingIds}))`,
    );
  if (printed !== undefined)
    where.push(
      `${printed ? "" : "NOT "}(json_extract(json, '$.impressions') > 0 OR json ->> 'ordered' IS NOT NULL)`,
    );
  const addCondition = (condition: string, ...parameters: string[]): void => {
    where.push(condition);
    values.push(...parameters);
  };
  const owners = user === undefined ? [] : [user, ...(query.joined ?? [])];
  if (owners.length > 0) addCondition(...buildOwnerCondition(books, owners));
  if (users) addCondition(userInListSql, JSON.stringify(users));
  const reportCondition = buildReportCondition(query);
  if (reportCondition) addCondition(...reportCondition);
  const searchedFields = [
    "printer",
    "namedActivity",
    "fields",
    ...(user === undefined ? ["login", "named", "number"] : []),
  ];
  const line = `concat_ws(' ', ${currentActivitySql}, ${searchedFields.map((field) => `json_extract(json, '$.${field}')`).join(", ")})`;
  if (end !== undefined) where.push(jobEndConditions[end]);
  if (printer !== undefined) addCondition("json_extract(json, '$.printer') = ?", printer);
  const words = splitSearchWords(search ?? "");
  const stamped = findSearchedWatermark(books, search);
  if (stamped)
    addCondition(`id IN (?, (SELECT own FROM ${secondPrintsSql} WHERE sent = ?))`, stamped.id, stamped.id);
  else if (words.length > 0) addCondition(...buildSearchCondition(words.join(" "), line, query.titlesOf));
  const anyTime = { where: where.join(" AND "), values };
  const matches = { where: `${inPeriod} AND ${anyTime.where}`, values: [...periodValues, ...values] };
  const select = (columns: string, ...extraConditions: string[]): string =>
    `SELECT ${columns} FROM row WHERE ${[matches.where, ...extraConditions].join(" AND ")}`;
  // A move can give a job another date, which only the period's condition knows.
  const isMovable = movableFactNames.some((key) => query.facts?.[key] !== undefined);
  const summed = isMovable ? matches : { ...anyTime, ...defined({ since: query.since, to: query.to }) };
  return books.guard(() => {
    const jobs = books.database
      .prepare(`${select("json", `seq < ${seqOfRowId}`)} ORDER BY seq DESC LIMIT ?`)
      .all(...matches.values, before ?? "", limit)
      .map(({ json }) => withCurrentActivity(books, books.row(json) as JobRow));
    if (query.withSums) return { jobs, ...sumEndedJobs(books, summed) };
    // A first page that is not full holds all matches, so the rows need not be scanned again.
    if (before === undefined && jobs.length < limit) return { jobs, total: jobs.length };
    return {
      jobs,
      total: Number(books.database.prepare(select("count(*) AS total")).get(...matches.values)?.total),
    };
  });
}

export interface UserUsage extends Pick<ReportSums, "jobs" | "mono" | "color" | "sheets"> {
  /** Impressions by service: print, copy, scan or fax. */
  readonly services: Readonly<Record<Service, number>>;
  /** Charges minus refunds. */
  readonly charged: number;
}

/** Sums a user's jobs, pages and what they paid themselves, from `since` (ms since 1970) onwards. */
export function sumUserUsage(
  books: BooksFile,
  owner: UserId,
  since: number,
  joined: readonly UserId[] = [],
): UserUsage {
  const users = [owner, ...joined];
  const found = users.flatMap((user) =>
    books.guard(() =>
      books.database
        .prepare(
          `SELECT service, count(*) AS jobs, sum(sides) AS impressions, sum(colorSides) AS color, sum(sheets) AS sheets
         FROM ${buildPagesSql("at >= :since AND json_extract(json, '$.user') = :user", `+at >= :since AND seq IN (${buildOwnedJobsSql(":user")})`)} GROUP BY service`,
        )
        .all({ since, user }),
    ),
  );
  const sumColumn = (name: string, rows = found): number => sumBy(rows, (row) => Number(row[name]));
  const sumImpressions = (service: Service): number =>
    sumColumn(
      "impressions",
      found.filter((row) => row["service"] === service),
    );
  return {
    jobs: sumColumn("jobs"),
    mono: sumColumn("impressions") - sumColumn("color"),
    color: sumColumn("color"),
    services: {
      copy: sumImpressions("copy"),
      print: sumImpressions("print"),
      scan: sumImpressions("scan"),
      fax: sumImpressions("fax"),
    },
    sheets: sumColumn("sheets"),
    charged: sumBy(users, (user) =>
      sumCharges(books, {
        where: `${isOnAccountSql} AND +at >= :since`,
        values: { account: userAccount(user), since },
      }),
    ),
  };
}

/**
 * Returns the ended jobs to which a box gave this number, newest first. There can be several if the box
 * restarted its numbering.
 */
export function findJobsByNumber(books: BooksFile, box: BoxId, number: number): JobRow[] {
  const select = `SELECT json FROM row WHERE kind = 'job' AND json_extract(json, '$.number') = ? AND json_extract(json, '$.spoolBox') = ?
    AND id NOT LIKE '%-rest%' AND id NOT LIKE '%-late/%' AND id NOT LIKE 'job.also-%' ORDER BY seq DESC LIMIT 2`;
  return books
    .guard(() => books.database.prepare(select).all(number, box))
    .map(({ json }) => books.row(json) as JobRow);
}

/**
 * Returns the ledger rows that one action wrote, in order. Empty if the action never happened, or if its rows
 * have not yet been copied from the store into the ledger.
 */
export function findActionRows(books: BooksFile, act: string): Row[] {
  // Ledger row ids have the form `<action>/<index>`. "0" is the character after "/", so this range holds all
  // ids that start with `<action>/`. The SQL statement also requires a numeric index, so that action `a` does
  // not match the rows of action `a/b`.
  const found = books.guard(() => books.byAct.all(`${act}/`, `${act}0`, act.length + 2));
  return found.map(({ json }) => books.row(json));
}

/** Returns a command's rows, trying each id under which they may be stored. */
export function findCommand(books: BooksFile, id: CommandId): Row[] {
  if (!isReversalIdPrefix(id)) return listStoredActionIds(id).flatMap((act) => findActionRows(books, act));
  const found = books.guard(() =>
    books.database.prepare("SELECT json FROM row WHERE id > ? AND id < ? ORDER BY +seq").all(id, `${id}~`),
  );
  return found.map(({ json }) => books.row(json));
}

/**
 * Returns the highest job number that this box issued among the ledger's last `recentJobs` jobs. Older jobs
 * need not be searched, because numbers increase and the highest belongs to a job that ended recently.
 * Damage is reported and gives 0: every start asks this, and a cluster's box sets its ledger aside if one fails.
 */
export function findHighestJobNumber(books: BooksFile, box: BoxId, recentJobs: number): number {
  const select = `SELECT max(json_extract(json, '$.number')) AS number
    FROM (SELECT json FROM row WHERE kind = 'job' ORDER BY seq DESC LIMIT ?) WHERE json_extract(json, '$.spoolBox') = ?`;
  try {
    return Number(books.guard(() => books.database.prepare(select).get(recentJobs, box))?.number ?? 0);
  } catch (error) {
    if (isLastingDamage(error)) return 0;
    throw error;
  }
}

/**
 * Finds the row of a job's end, under its activity of today. If the job was deleted or expired while a cut-off box
 * printed it, that print's row.
 */
export function findJob(books: BooksFile, id: JobId): JobRow | undefined {
  const row = findActionRows(books, `job.${id}`).find((each): each is JobRow => each.kind === "job");
  if (row?.ended !== "canceled") return row && withCurrentActivity(books, row);
  const select = `SELECT json FROM ${secondPrintsSql} WHERE sent = ?`;
  const printed = books.guard(() => books.prepareOnce(select).get(row.id));
  return withCurrentActivity(books, printed ? (books.row(printed["json"]) as JobRow) : row);
}

/**
 * Returns a job's charges, oldest first: for printing it, for photocopies, or for its print-room order. The
 * query finds ids by prefix with a range from "<prefix>." to "<prefix>/", because "/" is the character after
 * ".".
 */
export function listJobCharges(books: BooksFile, id: JobId): MoneyRow[] {
  const select = `SELECT seq, json FROM row WHERE id > 'settle.' || :job || '.' AND id < 'settle.' || :job || '/'
    UNION ALL SELECT seq, json FROM row WHERE id = 'settle.copy.' || :job || '/0'
    UNION ALL SELECT seq, json FROM row WHERE ${isOrderChargeSql} AND json_extract(json, '$.job') = :job
    ORDER BY seq`;
  const rows = books
    .guard(() => books.prepareOnce(select).all({ job: id }))
    .map(({ json }) => books.row(json));
  return rows.filter((row): row is MoneyRow => row.kind === "charge");
}

export function listRowIds(books: BooksFile, prefix: string, after: string, limit: number): string[] {
  const sql = "SELECT id FROM row WHERE id > ? AND id < ? ORDER BY id LIMIT ?";
  const found = books.guard(() => books.database.prepare(sql).all(after, `${prefix}~`, limit));
  return found.map(({ id }) => String(id));
}
