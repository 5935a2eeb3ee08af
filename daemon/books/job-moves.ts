// Says under which activity and payer an ended job stands after it was moved, and whose it is if it was nobody's. A
// job's rows never change, so lists and reports read them through this file, which derives it all from the moves' rows.
import type { UserId } from "#domain/ids.ts";
import { closingIdPrefix } from "#domain/money/closed-month.ts";
import { type JobRow, withActivity } from "#domain/money/ledger.ts";
import type { BooksFile } from "./ledger-database.ts";
import { isJobMoneySql, isMoveSql, movedJobSql } from "./schema.ts";

const activitySql = "nullif(coalesce(json ->> '$.move.activity', json ->> 'activity'), '')";

/** SQL for a field of a moved charge, if it is the first charge of a job that was nobody's. */
const buildOwnerSql = (field: "user" | "department"): string =>
  `(SELECT nullif(row.json ->> '${field}', '') FROM row AS job
    WHERE job.id = row.json ->> 'corrects' AND +job.kind = 'job' AND job.json ->> 'user' IS NULL)`;

/** SQL for the purse of a moved charge after the 15 digits of its `seq`, so that the greatest is the latest. */
const rankedPurseSql =
  "iif(kind = 'charge', format('%015d%s', seq, coalesce(json ->> 'purse', 'credit')), NULL)";

/** Builds the SQL table of the moves that meet `where`, each with what held before it. `nth` counts a job's moves from 1. */
const buildMovesSql = (
  where: string,
): string => `(SELECT seq, at, job, activity, row_number() OVER through AS nth, lag(activity) OVER through AS formerActivity,
    substr(max(purse) OVER through, 16) AS purse, substr(max(purse) OVER earlier, 16) AS formerPurse,
    max(user) OVER through AS user, max(user) OVER earlier AS formerUser,
    max(department) OVER through AS department, max(department) OVER earlier AS formerDepartment
  FROM (SELECT seq, at, ${movedJobSql} AS job, ${activitySql} AS activity, ${rankedPurseSql} AS purse,
      ${buildOwnerSql("user")} AS user, ${buildOwnerSql("department")} AS department FROM row WHERE ${isMoveSql} AND ${where})
  WINDOW through AS (PARTITION BY job ORDER BY seq), earlier AS (through ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING))`;

/**
 * Builds the SQL table with two lines for each move of a job and each of that job's rows (`rowSeq`): its end, its refunds and its
 * separate charges. The line with `sign` -1 takes the row from where it stood, and that with 1 puts it where it goes.
 * Both count from ledger row `seq` on. They bear the row's own date, unless its month was closed before the move: then
 * they are `late`, and bear the date of the move. Read the activity with {@link buildMovedActivitySql}. The purse,
 * user and department are NULL where the row's own hold.
 */
const buildMovedRowsSql = (where = "true"): string => `(WITH
  closing AS MATERIALIZED (SELECT seq, json ->> '$.closing.to' AS until FROM row
    WHERE id > '${closingIdPrefix}' AND id < '${closingIdPrefix}~'),
  move AS MATERIALIZED ${buildMovesSql(where)},
  pair AS (SELECT *, rowSeq < seq AND EXISTS (SELECT 1 FROM closing WHERE closing.seq < own.seq AND until > rowAt) AS late
    FROM (SELECT move.*, row.seq AS rowSeq, row.at AS rowAt FROM move CROSS JOIN row ON row.id = 'job.' || move.job || '/0'
      UNION ALL SELECT move.*, row.seq, row.at FROM move CROSS JOIN row ON json_extract(json, '$.job') = move.job
        WHERE ${isJobMoneySql}) AS own)
  SELECT rowSeq, job, sign, late, max(rowSeq, seq) AS seq, iif(late, max(at, rowAt), rowAt) AS at,
    sign < 0 AND nth = 1 AS isAsWritten, iif(sign < 0, formerActivity, activity) AS activity,
    iif(sign < 0, formerPurse, purse) AS purse,
    iif(sign < 0, formerUser, user) AS user, iif(sign < 0, formerDepartment, department) AS department
  FROM pair CROSS JOIN (SELECT -1 AS sign UNION ALL SELECT 1))`;

/** Deriving the lines of one move takes about as long as reading the job's id from so many rows. */
const rowsPerMove = 5;

/**
 * Returns a table like {@link buildMovedRowsSql}'s, with the parameters of `range`, that has at least the lines in that
 * range. A report asks about dozens of short ranges, which must not each cost as much as all moves ever made.
 */
export function findMovedRowsSql(
  { database }: Pick<BooksFile, "database">,
  range: { readonly from: number; readonly to: number } | { readonly after: number; readonly upTo: number },
): string {
  const rows = `row WHERE ${"from" in range ? "at >= :from AND at < :to" : "seq > :after AND seq <= :upTo"}`;
  const isLong = database
    .prepare(
      `SELECT 1 FROM ${rows} LIMIT 1 OFFSET (SELECT ${rowsPerMove} * count(*) FROM row WHERE ${isMoveSql})`,
    )
    .get({ ...range });
  return buildMovedRowsSql(isLong ? "true" : `${movedJobSql} IN (SELECT ${movedJobSql} FROM ${rows})`);
}

/** Builds the SQL for the activity of a line `moved` of {@link buildMovedRowsSql}, given the one that its row names. */
export const buildMovedActivitySql = (written: string): string =>
  `iif(moved.isAsWritten, ${written}, moved.activity)`;

/** SQL for the purse that a line of `job_report` was written with. That of a job which its owner paid is not read. */
export const writtenPurseSql = `iif(job_report.budgets = 0 AND job_report.charged <> 0, NULL,
  (SELECT json ->> 'purse' FROM row WHERE row.seq = job_report.seq))`;

/**
 * Builds the SQL for who bears a cost: the department whose budget paid, `activity:NAME` for an activity's budget, and
 * otherwise the department of the job's owner.
 */
export const buildPayerSql = (purse: string, department: string): string =>
  `(SELECT CASE WHEN paying GLOB 'department:*' THEN substr(paying, ${"department:".length + 1})
    WHEN paying GLOB 'activity:*' THEN paying ELSE ${department} END FROM (SELECT ${purse} AS paying))`;

const movedDepartmentSql = "coalesce(job_report.department, moved.department)";

/** What a move can change of a job, each with the SQL for its value as it was written, and in a line `moved`. */
const movableFacts = {
  activity: ["activity", buildMovedActivitySql("job_report.activity")],
  paidBy: [
    buildPayerSql(writtenPurseSql, "department"),
    buildPayerSql(`coalesce(moved.purse, ${writtenPurseSql})`, movedDepartmentSql),
  ],
  department: ["department", movedDepartmentSql],
} as const;
export const movableFactNames = Object.keys(movableFacts) as (keyof typeof movableFacts)[];

/**
 * Builds the SQL that selects the `seq` of the jobs that have a fact's value in a period, as a report counts them. Its
 * parameters are the value, or "" for none, and the period's start and end; all three twice.
 */
export function buildJobsUnderSql(fact: keyof typeof movableFacts): string {
  const [written, moved] = movableFacts[fact];
  return `SELECT seq FROM (
      SELECT seq, 1 AS sign FROM job_report WHERE ${written} IS nullif(?, '') AND at >= ? AND at < ?
      UNION ALL SELECT rowSeq, sign FROM ${buildMovedRowsSql()} AS moved CROSS JOIN job_report ON job_report.seq = rowSeq
      WHERE ${moved} IS nullif(?, '') AND moved.at >= ? AND moved.at < ?)
    GROUP BY seq HAVING sum(sign) > 0`;
}

/** Builds the SQL that selects the `seq` of the jobs that were nobody's, and were charged to one of `users` since. */
const buildNamedJobsSql = (users: string): string =>
  `SELECT (SELECT job.seq FROM row AS job WHERE job.id = row.json ->> 'corrects') FROM row
   WHERE ${isMoveSql} AND ${buildOwnerSql("user")} IN (${users})`;

/** Builds the SQL that selects the `seq` of the jobs of `users`, with nobody's that were charged to them. */
export const buildOwnedJobsSql = (users: string): string =>
  `SELECT seq FROM row WHERE kind = 'job' AND json_extract(json, '$.user') IN (${users})
   UNION ALL ${buildNamedJobsSql(users)}`;

/** Builds the SQL condition, with its values, for a page of the jobs that {@link buildOwnedJobsSql} selects. */
export function buildOwnerCondition(
  books: BooksFile,
  owners: readonly UserId[],
): readonly [string, ...string[]] {
  const list = owners.map(() => "?").join(", ");
  // Few people were charged for nobody's jobs. The others' newest jobs are read straight from the index.
  return books.guard(() => books.prepareOnce(buildNamedJobsSql(list)).get(...owners))
    ? [`seq IN (${buildOwnedJobsSql(list)})`, ...owners, ...owners]
    : [`json_extract(json, '$.user') IN (${list})`, ...owners];
}

/** Lists the activities that a job was printed for, or moved to, at or after `since`. */
export const listActivitiesUsedSince = (books: BooksFile, since: number): string[] =>
  books
    .guard(() =>
      books.database
        .prepare(
          `SELECT DISTINCT activity FROM job_report WHERE at >= :since
           UNION SELECT ${activitySql} FROM row WHERE ${isMoveSql} AND +at >= :since`,
        )
        .all({ since }),
    )
    .flatMap(({ activity }) => (activity ? String(activity) : []));

const buildLastMoveSql = (job: string): string =>
  `SELECT ${activitySql} AS activity FROM row AS move WHERE ${isMoveSql} AND ${movedJobSql} = ${job} ORDER BY seq DESC LIMIT 1`;

/** SQL for the activity under which the job `row` stands now. */
export const currentActivitySql = `iif(row.json ->> 'job' IN (SELECT ${movedJobSql} FROM row WHERE ${isMoveSql}),
  (${buildLastMoveSql("row.json ->> 'job'")}), row.json ->> 'activity')`;

/** Returns a job's row with the activity under which the job stands now. */
export function withCurrentActivity(books: BooksFile, row: JobRow): JobRow {
  const move = books.guard(() => books.prepareOnce(buildLastMoveSql("?")).get(row.job));
  return move ? withActivity(row, String(move["activity"] ?? "")) : row;
}
