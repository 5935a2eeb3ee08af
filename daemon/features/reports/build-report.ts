// Reads the ledger and the state for a report, and builds its table.
import type { Core } from "../../core.ts";
import { type PrinterName, type RowId, userAccount, type UserId } from "../../domain/ids.ts";
import { defined } from "../../domain/defined.ts";
import { addDays, type Period, periodBefore } from "../../domain/calendar.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import {
  isDeviceReport,
  isJobReport,
  type JobReportName,
  type LateRowsQuery,
  noSums,
  type ReportKey,
  type ReportName,
  type SumsQuery,
} from "../../domain/report.ts";
import type { UnitKind } from "../../domain/unit.ts";
import type { User } from "../../domain/user.ts";
import { reports } from "./definitions.ts";
import { statementTable, transactionsTable } from "./money-tables.ts";
import { type ReportTable, tableOf, type TableParts } from "./table.ts";
import { momentOf } from "../../runtime/clock.ts";
import { formatWhen } from "../../words/format.ts";
import { fill, isKey, type Language, say } from "../../words/index.ts";
import { beginningOf, dayAt } from "../../runtime/days.ts";
import { deviceReport, type DeviceReportQuery } from "./device-reports.ts";
import { ofJob, statementRows } from "../credit/index.ts";
import { withFormer } from "../../http/find-user.ts";
import type { ReportSources } from "./report-sources.ts";
import { dayMs } from "../../domain/time-units.ts";

/** Movements in a statement: forty a day for a year. */
const mostEntries = 15_000;

type Filter = Readonly<Partial<Record<"department" | "printer" | "activity" | "group", string>>>;

export interface ReportQuery extends Filter, Partial<Period>, DeviceReportQuery {
  /** Login. */
  readonly user?: string;
  readonly by?: ReportKey;
  readonly below?: number;
  readonly limit?: number;
  /** Lines before the first one that is wanted. */
  readonly skip?: number;
  readonly upTo?: number;
}

/** `after`: last row of the ledger that an earlier report covered; what came later about days before this period is a line of its own. */
export async function reportTable(
  deps: ReportSources,
  name: ReportName,
  query: ReportQuery,
  language: Language,
  after?: number,
): Promise<ReportTable | Refusal> {
  const {
    user,
    by: _by,
    below: _below,
    limit: _limit,
    skip: _skip,
    upTo,
    from: _from,
    to: _to,
    box,
    cause,
    ...only
  } = query;
  const period = periodOf(deps, name, query);
  if (period.from > period.to) return refuse("bad-input", { field: "to", detail: "period" });
  if (isDeviceReport(name))
    return aboutDevices(deps, { name, language, currency: deps.currency, period }, query);
  if (box !== undefined || cause !== undefined)
    return refuse("bad-input", { field: box === undefined ? "cause" : "box" });
  const found = user === undefined ? undefined : await withFormer(deps, user, (one) => one);
  if (isRefusal(found)) return found;
  const { from, to } = momentsOf(deps, period);
  const missing = upTo === undefined && name !== "statement" ? await missingBoxes(deps, to, language) : [];
  const parts: TableParts = { name, language, currency: deps.currency, period, missing };
  if (name === "statement")
    return found
      ? shortened(statementOf(deps, parts, found), query.limit)
      : refuse("bad-input", { field: "user", detail: "too-short", n: 1 });
  const asked = { from, to, ...defined({ upTo }) };
  const lateOf = (last: number): LateRowsQuery | undefined =>
    after === undefined
      ? undefined
      : { before: from, after, upTo: last, ...defined({ department: only.department }) };
  if (name === "transactions") {
    const { department, ...others } = only;
    const [field] = Object.keys(others);
    if (field !== undefined) return refuse("bad-input", { field });
    const whose = { ...(found ? { users: [found.id] } : {}), ...defined({ department }) };
    const result = await deps.books.transactions({ ...asked, ...whose });
    const late = lateOf(result.upTo);
    return transactionsTable(parts, result, late && (await deps.books.lateMovements(late)));
  }
  return jobTable(deps, { ...parts, name, lateOf }, query, {
    ...asked,
    only: { ...only, ...(found ? { user: found.id } : {}) },
  });
}

async function aboutDevices(
  deps: Core,
  parts: TableParts,
  query: ReportQuery,
): Promise<ReportTable | Refusal> {
  const { from: _from, to: _to, limit, upTo, printer, box, cause, skip: _skip, ...others } = query;
  const [field] = Object.keys(others);
  if (field !== undefined) return refuse("bad-input", { field });
  const asked = { ...momentsOf(deps, parts.period), ...defined({ upTo }) };
  return shortened(await deviceReport(deps, parts, defined({ printer, box, cause }), asked), limit);
}

export const isPaged = (name: ReportName): boolean =>
  isJobReport(name) && !reports[name].compares && reports[name].fewerThan === undefined;

/** Boxes that were not heard since the period ended, or since now: what they printed may come later. */
async function missingBoxes(deps: ReportSources, to: number, language: Language): Promise<string[]> {
  const { boxes } = await deps.cluster.view(language);
  const end = Math.min(to, deps.clock.now());
  return boxes
    .filter(({ state, seenAt = 0 }) => state === "silent" && seenAt < end)
    .map(({ name, seenAt }) =>
      seenAt === undefined
        ? say(language, "report.missing.never", { name })
        : say(language, "report.missing", { name, since: formatWhen(language, seenAt, deps.zone) }),
    );
}

function periodOf(deps: Core, name: ReportName, { from, to }: ReportQuery): Period {
  const last = to ?? dayAt(deps.clock.now(), deps.zone);
  const { days } = isJobReport(name) ? reports[name] : {};
  return {
    from: from ?? (days === undefined ? `${last.slice(0, 7)}-01` : addDays(last, 1 - days)),
    to: last,
  };
}

const momentsOf = ({ zone }: Core, { from, to }: Period): Pick<SumsQuery, "from" | "to"> => ({
  from: beginningOf(from, zone),
  // A day has 25 hours at most: the noon after it is in the next one.
  to: beginningOf(dayAt(beginningOf(to, zone) + dayMs * 1.5, zone), zone),
});

/** Midnight in Greenwich of the day that a moment has at the site: readers of the table need no time zone. */
const dayIn =
  ({ zone }: Core) =>
  (at: number): number =>
    momentOf(dayAt(at, zone));

async function jobTable(
  deps: Core,
  {
    lateOf,
    ...parts
  }: TableParts & {
    readonly name: JobReportName;
    readonly lateOf: (last: number) => LateRowsQuery | undefined;
  },
  { by: asked, below, limit = Number.MAX_SAFE_INTEGER, skip }: ReportQuery,
  wanted: Omit<SumsQuery, "by">,
): Promise<ReportTable | Refusal> {
  const usual = reports[parts.name];
  if (asked !== undefined && asked !== usual.by && !usual.byAny) return refuse("bad-input", { field: "by" });
  const by = asked ?? usual.by;
  const definition =
    below === undefined || usual.fewerThan === undefined ? usual : { ...usual, fewerThan: below };
  // Lines that are compared, or that are listed without a job, are chosen when all are known.
  const isCut = isPaged(parts.name);
  const most = Math.min(limit, definition.most ?? limit);
  const result = await deps.books.report({
    ...wanted,
    by,
    ...(isCut && most < Number.MAX_SAFE_INTEGER ? { most, ...defined({ skip }) } : {}),
  });
  const before =
    definition.compares &&
    (await deps.books.report({ ...wanted, ...momentsOf(deps, periodBefore(parts.period)), by }));
  const lateAsked = definition.fewerThan === undefined ? lateOf(result.upTo) : undefined;
  const late = lateAsked && (await deps.books.lateJobs(lateAsked));
  const complete = definition.fewerThan === undefined ? undefined : await printersOf(deps);
  const table = tableOf({
    ...parts,
    definition,
    by,
    result,
    paper: deps.config.paper,
    dayOf: dayIn(deps),
    nameOf: namesOf(deps, by, parts.language),
    // People are known by their login; those who left, by their id.
    ...(by === "user"
      ? { keyOf: (id) => deps.accounting.query({ name: "user", id: id as UserId })?.login ?? id }
      : {}),
    ...(before ? { before } : {}),
    ...(late ? { late } : {}),
    ...(complete ? { complete } : {}),
  });
  return isCut ? table : shortened(table, limit);
}

/** Its first rows: for reports whose lines are not summed up beyond a limit. */
function shortened<T extends ReportTable | Refusal>(table: T, limit = Number.MAX_SAFE_INTEGER): T {
  if (isRefusal(table) || table.rows.length <= limit) return table;
  return { ...table, rows: table.rows.slice(0, limit), left: table.rows.length - limit };
}

async function printersOf({ accounting, books }: Core) {
  const names = accounting.query({ name: "printers" }).map(({ name }) => name);
  const last = await books.lastPrints(names);
  return names.map((key) => ({ ...noSums, key, ...defined({ last: last[key] }) }));
}

function statementOf(deps: Core, parts: TableParts, user: User): ReportTable | Refusal {
  const account = userAccount(user.id);
  const { from, to } = momentsOf(deps, parts.period);
  const rows = deps.books.statement(account, { from, to: to - 1, limit: mostEntries + 1 });
  if (rows.length > mostEntries)
    return refuse("bad-input", { field: "from", detail: "too-big", n: mostEntries });
  const lines = statementRows(parts.language, rows, account).map((row) => ({
    ...row,
    id: row.id as RowId,
    about: ofJob(deps, row).title ?? row.reason ?? "",
  }));
  const person = user.name === user.login ? user.login : `${user.name} (${user.login})`;
  return statementTable({ ...parts, person, dayOf: dayIn(deps), upTo: 0 }, lines);
}

/** Names as people know them: those of today. A user who was erased has none. */
function namesOf({ accounting }: Core, by: ReportKey, language: Language): (key: string) => string {
  if (by === "user")
    return (id) => {
      const user = accounting.query({ name: "user", id: id as UserId });
      return user ? (user.name === user.login ? user.login : `${user.name} (${user.login})`) : "–";
    };
  if (by === "printer")
    return (name) => accounting.query({ name: "printer", printer: name as PrinterName })?.title ?? name;
  if (by === "format" || by === "source")
    return (key) => {
      const word = `report.${by}.${key}`;
      return isKey(word) ? fill(language, word, {}) : key;
    };
  const kind: UnitKind = by;
  const titles = new Map(
    accounting.query({ name: "units", kind }).map(({ unit }) => [unit.name, unit.title ?? unit.name]),
  );
  return (key) => titles.get(key) ?? key;
}
