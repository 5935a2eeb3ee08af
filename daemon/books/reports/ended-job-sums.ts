// Sums all the jobs that a list of ended jobs matches.
import type { SQLInputValue } from "node:sqlite";
import type { JobId } from "#domain/ids.ts";
import { sumBy } from "#domain/sum.ts";
import { isSeparateChargeSql } from "../schema.ts";
import type { LedgerTables } from "./charge-sums.ts";

export interface EndedJobSums {
  readonly impressions: number;
  readonly impressionsColor: number;
  /** What the jobs were charged, without those of `recharged`. */
  readonly charged: number;
  /** The jobs whose charge was moved or went to suspense, so that their own row does not tell it. */
  readonly recharged: readonly JobId[];
}

const rechargedSql = `SELECT (SELECT job.seq FROM row AS job WHERE job.id = 'job.' || (row.json ->> 'job') || '/0')
  FROM row INDEXED BY row_separate_charge WHERE ${isSeparateChargeSql}
    AND (instr(id, '.moved') > 0 OR coalesce(json ->> 'suspense', json ->> 'corrects') IS NOT NULL)`;

/** Builds the SQL for a column of `job_report`. Jobs from before reports have no line there, so their row is read. */
const buildFieldSql = (column: string, field: string): string =>
  `coalesce(${column}, (SELECT json ->> '${field}' FROM row WHERE row.seq = matched.seq))`;
const chargedSql = buildFieldSql("charged", "charged");

interface JobSelection {
  /** An SQL condition on `row`, and the values of its parameters. */
  readonly where: string;
  readonly values: readonly SQLInputValue[];
  /** In ms since 1970. It is tested on `job_report`, because reading a year's rows takes seconds. */
  readonly since?: number;
  readonly to?: number;
}

export function sumEndedJobs(
  { database }: LedgerTables,
  { where, values, since = 0, to = Number.MAX_SAFE_INTEGER }: JobSelection,
): { readonly total: number; readonly sums: EndedJobSums } {
  const select = (columns: string, condition: string) =>
    database
      .prepare(
        `SELECT ${columns} FROM (SELECT seq FROM row WHERE ${where} AND ${condition}) AS matched
         LEFT JOIN job_report USING (seq) WHERE ${buildFieldSql("at", "at")} BETWEEN ? AND ?`,
      )
      .all(...values, since, to - 1);
  const [found] = select(
    `count(*) AS total, sum(${buildFieldSql("mono + color", "impressions")}) AS impressions,
     sum(${buildFieldSql("color", "impressionsColor")}) AS impressionsColor, sum(${chargedSql}) AS charged`,
    "true",
  );
  const recharged = select(
    `${buildFieldSql("NULL", "job")} AS job, ${chargedSql} AS written`,
    `seq IN (${rechargedSql})`,
  );
  const read = (name: string): number => Number(found?.[name] ?? 0);
  return {
    total: read("total"),
    sums: {
      impressions: read("impressions"),
      impressionsColor: read("impressionsColor"),
      charged: read("charged") - sumBy(recharged, ({ written }) => Number(written)),
      recharged: recharged.map(({ job }) => job as JobId),
    },
  };
}
