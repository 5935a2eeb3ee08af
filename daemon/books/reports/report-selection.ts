// Chooses the cached sums that can answer a report. Each sum is kept by one job attribute, by department and by payer,
// so the cache serves every report that involves at most one attribute besides the department.
import { type ReportKey, reportKeys, type SumsQuery } from "#domain/reports/report.ts";

/** Besides a job attribute, sums are kept for jobs without report data, money transactions, budgets and paper sizes. */
export type CacheKey = ReportKey | "unknown" | "transaction" | "budget" | "size";

/** The cache also keeps these sums per day. Daily sums per user or group would be as many as the jobs. */
export const dailyKeys: ReadonlySet<CacheKey> = new Set(["department", "printer", "activity"]);

export interface CacheSelection {
  readonly key: CacheKey;
  /** The SQL expression that names a line. */
  readonly line: string;
  /** SQL conditions on `span_sum`, and the values of their parameters. */
  readonly conditions: readonly string[];
  readonly parameters: readonly string[];
}

export const selectAll = (key: CacheKey): CacheSelection => ({
  key,
  line: "value",
  conditions: [],
  parameters: [],
});

const inList = "IN (SELECT each.value FROM json_each(?) AS each)";

/** Without `by`, selects the total. Returns undefined if the ledger's rows have to be read. */
export function selectCachedSums(
  {
    only = {},
    users,
    departments = [],
    byPayer,
  }: Pick<SumsQuery, "only" | "users" | "departments" | "byPayer">,
  by?: ReportKey,
): CacheSelection | undefined {
  // A user can be in several groups, and the cached sums of one group say nothing about the others.
  if (only.group !== undefined && (by === "group" || only.group === "")) return undefined;
  const hasUsers = users !== undefined && users.length > 0;
  const [key = "department", ...further] = reportKeys.filter(
    (each) =>
      each !== "department" && (each === by || only[each] !== undefined || (each === "user" && hasUsers)),
  );
  if (further.length > 0) return undefined;
  const filters: (readonly [string, ...string[]])[] = [];
  const department = byPayer ? "payer" : "department";
  if (key !== "department" && only[key] !== undefined)
    filters.push([key === "group" ? "folded(value) = folded(?)" : "value = ?", only[key]]);
  if (only.department !== undefined) filters.push([`${department} = ?`, only.department]);
  if (users)
    filters.push([
      `(value ${inList} OR ${department} ${inList})`,
      JSON.stringify(users),
      JSON.stringify(departments),
    ]);
  return {
    key,
    line: by === undefined ? "''" : by === "department" ? department : "value",
    conditions: filters.map(([condition]) => condition),
    parameters: filters.flatMap(([, ...values]) => values),
  };
}
