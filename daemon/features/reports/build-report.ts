// Builds a report's table from the ledger and the box's current data.
import type { Core } from "#core.ts";
import { addDays, dateAt, firstDayOfSpan, type Period } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type AccountId, type PrinterName, type RowId, type UserId, userAccount } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  isDeviceReport,
  isJobReport,
  type JobReportName,
  type LateRowsQuery,
  noSums,
  type ReportKey,
  type ReportName,
  type SumsQuery,
  type TransactionsQuery,
} from "#domain/reports/report.ts";
import { toPapersField, toStatementRows } from "#features/credit/index.ts";
import { withCurrentOrFormerUser } from "#http/find-user.ts";
import { toTimeRange } from "#http/report-period.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import { fill, isKey, type Language } from "#words/index.ts";
import { formatPapers } from "#words/printing/papers.ts";
import { readPreviousPeriod } from "./comparison.ts";
import { buildCostTable } from "./costs/cost-report.ts";
import { explainDeletedTitles } from "./deleted-titles.ts";
import { buildDeviceReport, type DeviceReportQuery } from "./device-reports.ts";
import { jobReportDefinitions } from "./job-report-definitions.ts";
import { buildMeterReport } from "./meter-report.ts";
import { statementTable, transactionsTable } from "./money-tables.ts";
import { buildOwedTable } from "./owed-report.ts";
import type { ReportSources } from "./report-sources.ts";
import { describeMissingBoxes } from "./silent-boxes.ts";
import { narrowToSite } from "./site-filter.ts";
import { buildSizeTable } from "./size-report.ts";
import { buildJobReportTable, type ReportTable, type TableParts } from "./table.ts";
import { buildTakingsTable } from "./takings-report.ts";

/** Limit on the entries of an account statement: about forty a day for a year. */
const maxStatementEntries = 15_000;
const statementBatchSize = 500;

type Filter = Readonly<Partial<Record<"department" | "printer" | "activity" | "group", string>>>;

export interface ReportQuery extends Filter, Partial<Period>, DeviceReportQuery {
  readonly site?: string;
  /** Login of the user to report on. */
  readonly user?: string;
  readonly by?: ReportKey;
  readonly below?: number;
  readonly limit?: number;
  /** Number of rows to skip, for paging. */
  readonly skip?: number;
  readonly upTo?: number;
}

/**
 * Builds a report's table. `after` is the number of the last ledger row that an earlier report covered. Some
 * ledger rows added since then can concern days before this report's period. Those late additions are summed
 * up in a separate row of the table.
 */
export async function buildReportTable(
  context: ReportSources,
  name: ReportName,
  { site, ...query }: ReportQuery,
  language: Language,
  after?: number,
): Promise<ReportTable | Refusal> {
  const sources = site === undefined ? context : narrowToSite(context, name, site);
  if (isRefusal(sources)) return sources;
  const table = await buildTable(sources, name, query, language, after);
  if (isRefusal(table)) return table;
  const notes = [...(table.comparison ? [table.comparison] : []), ...table.notes];
  const title =
    site === undefined
      ? table.title
      : `${table.title} · ${context.accounting.query({ name: "unit-title", kind: "site", unit: site })}`;
  return { ...table, title, notes };
}

async function buildTable(
  context: ReportSources,
  name: ReportName,
  query: ReportQuery,
  language: Language,
  after: number | undefined,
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
  const period = resolvePeriod(context, name, query);
  if (period.from > period.to) return badInput("to", "period");
  if (isDeviceReport(name))
    return buildDeviceTable(context, { name, language, currency: context.currency, period }, query);
  if (box !== undefined || cause !== undefined)
    return refuse("bad-input", { field: box === undefined ? "cause" : "box" });
  const reportUser =
    user === undefined ? undefined : await withCurrentOrFormerUser(context, user, (each) => each);
  if (isRefusal(reportUser)) return reportUser;
  const { from, to } = toTimeRange(context, period);
  const missing =
    upTo === undefined && name !== "statement" ? await describeMissingBoxes(context, to, language) : [];
  const parts: TableParts = { name, language, currency: context.currency, period, missing };
  if (name === "statement")
    return reportUser
      ? truncateTable(await buildStatement(context, parts, reportUser), query.limit)
      : badInput("user", "too-short", { n: 1 });
  const range = { from, to, ...defined({ upTo }) };
  const buildLateQuery = (last: number): LateRowsQuery | undefined =>
    after === undefined
      ? undefined
      : { before: from, after, upTo: last, ...defined({ department: only.department }) };
  if (name === "transactions" || name === "takings" || name === "owed") {
    const { department, ...others } = only;
    const [field] = Object.keys(others);
    if (field !== undefined) return refuse("bad-input", { field });
    const ownerFilter = { ...(reportUser ? { users: [reportUser.id] } : {}), ...defined({ department }) };
    return buildMoneyTable(
      context,
      { ...parts, ...defined({ after, limit: query.limit }) },
      { ...range, ...ownerFilter },
    );
  }
  const sumsQuery = { ...range, only: { ...only, ...(reportUser ? { user: reportUser.id } : {}) } };
  if (name === "sizes") return buildSizeTable(context, parts, sumsQuery);
  const jobParts = { ...parts, lateOf: buildLateQuery };
  return name === "costs"
    ? buildCostReport(context, jobParts, query, sumsQuery)
    : buildJobTable(context, { ...jobParts, name }, query, sumsQuery);
}

/** By department, costs go by who paid. */
async function buildCostReport(
  context: ReportSources,
  { lateOf, ...parts }: TableParts & { readonly lateOf: (last: number) => LateRowsQuery | undefined },
  { by = "department", limit }: ReportQuery,
  sumsQuery: Omit<SumsQuery, "by">,
): Promise<ReportTable | Refusal> {
  // The comparison with the year before needs dates with years of four digits.
  if (parts.period.from < "1971" || parts.period.to > "9000") return refuse("bad-input", { field: "from" });
  const payers = by === "department" ? ({ byPayer: true } as const) : {};
  const sumLateJobs = async (last: number) => {
    const late = lateOf(last);
    return late ? context.books.lateJobs({ ...late, ...payers }) : noSums;
  };
  const nameOf =
    by === "user"
      ? (id: string) => context.accounting.query({ name: "user", id: id as UserId })?.name ?? "–"
      : createNameLookup(context, by, parts.language);
  const names = { nameOf, keyOf: createKeyLookup(context, by) };
  return buildCostTable(context, { ...parts, ...names, by, limit, sumLateJobs }, { ...sumsQuery, ...payers });
}

async function buildMoneyTable(
  core: Core,
  { after, limit, ...parts }: TableParts & { readonly after?: number; readonly limit?: number },
  query: TransactionsQuery,
): Promise<ReportTable> {
  if (parts.name === "takings") return buildTakingsTable(core, parts, { ...query, ...defined({ after }) });
  if (parts.name === "owed") {
    const names = {
      nameOf: createNameLookup(core, "user", parts.language),
      keyOf: createKeyLookup(core, "user"),
    };
    return truncateTable(
      await buildOwedTable(core, { ...parts, ...names }, { ...query, ...defined({ after }) }),
      limit,
    );
  }
  const result = await core.books.transactions(query);
  const late = { before: query.from, upTo: result.upTo, ...defined({ department: query.department }) };
  return transactionsTable(
    { ...parts, deviceTills: listDeviceTills(core) },
    result,
    after === undefined ? undefined : await core.books.lateMovements({ ...late, after }),
  );
}

/** Rows of users are keyed by login, or by user id if the user no longer exists. */
const createKeyLookup =
  ({ accounting }: Core, by: ReportKey) =>
  (key: string): string =>
    by === "user" ? (accounting.query({ name: "user", id: key as UserId })?.login ?? key) : key;

async function buildDeviceTable(
  core: Core,
  parts: TableParts,
  query: ReportQuery,
): Promise<ReportTable | Refusal> {
  const { from: _from, to: _to, limit, upTo, printer, box, cause, skip: _skip, ...others } = query;
  const [field] = Object.keys(others);
  if (field !== undefined) return refuse("bad-input", { field });
  if (parts.name === "meters") return truncateTable(await buildMeterReport(core, parts, query, upTo), limit);
  const range = { ...toTimeRange(core, parts.period), ...defined({ upTo }) };
  return truncateTable(await buildDeviceReport(core, parts, defined({ printer, box, cause }), range), limit);
}

export const isPaged = (name: ReportName): boolean =>
  isJobReport(name) &&
  !jobReportDefinitions[name].compares &&
  jobReportDefinitions[name].fewerThan === undefined;

function resolvePeriod(core: Core, name: ReportName, { from, to }: ReportQuery): Period {
  const last = to ?? dateAt(core.clock.now(), core.zone);
  if (name === "costs")
    return {
      from: from ?? firstDayOfSpan("year", last, core.accounting.query({ name: "calendar" })),
      to: last,
    };
  const { days } = isJobReport(name) ? jobReportDefinitions[name] : {};
  return {
    from: from ?? (days === undefined ? `${last.slice(0, 7)}-01` : addDays(last, 1 - days)),
    to: last,
  };
}

/**
 * Returns a function that finds the local calendar day of a time, and returns that day as a timestamp at
 * midnight UTC. Code that reads the report table then needs no time zone.
 */
const createDayMapper =
  ({ zone }: Core) =>
  (at: number): number =>
    parseTimestamp(dateAt(at, zone));

async function buildJobTable(
  core: Core,
  {
    lateOf: buildLateQuery,
    ...parts
  }: TableParts & {
    readonly name: JobReportName;
    readonly lateOf: (last: number) => LateRowsQuery | undefined;
  },
  { by: requestedKey, below, limit = Number.MAX_SAFE_INTEGER, skip }: ReportQuery,
  sumsQuery: Omit<SumsQuery, "by">,
): Promise<ReportTable | Refusal> {
  const standard = jobReportDefinitions[parts.name];
  if (requestedKey !== undefined && requestedKey !== standard.by && !standard.byAny)
    return refuse("bad-input", { field: "by" });
  const by = requestedKey ?? standard.by;
  const definition =
    below === undefined || standard.fewerThan === undefined ? standard : { ...standard, fewerThan: below };
  // For some reports, the ledger query itself can limit the number of report rows. That does not work for a
  // report that compares periods or lists printers without jobs, which needs all its rows first.
  const isCut = isPaged(parts.name);
  const maxRows = Math.min(limit, definition.maxLines ?? limit);
  const result = await core.books.report({
    ...sumsQuery,
    by,
    ...(isCut && maxRows < Number.MAX_SAFE_INTEGER ? { maxLines: maxRows, ...defined({ skip }) } : {}),
  });
  const earlier = definition.compares && (await readPreviousPeriod(core, parts, { ...sumsQuery, by }));
  if (isRefusal(earlier)) return earlier;
  const lateQuery = definition.fewerThan === undefined ? buildLateQuery(result.upTo) : undefined;
  const late = lateQuery && (await core.books.lateJobs(lateQuery));
  const complete = definition.fewerThan === undefined ? undefined : await buildEmptyPrinterRows(core);
  const table = await finishInTurns(
    buildJobReportTable({
      ...parts,
      definition,
      by,
      result,
      paper: core.config.paper,
      dayOf: createDayMapper(core),
      nameOf: createNameLookup(core, by, parts.language),
      keyOf: createKeyLookup(core, by),
      ...defined({ before: earlier?.before }),
      ...(late ? { late } : {}),
      ...(complete ? { complete } : {}),
    }),
  );
  return isCut ? table : truncateTable({ ...table, ...defined({ comparison: earlier?.comparison }) }, limit);
}

const listDeviceTills = ({ accounting }: Core): Map<string, string> =>
  new Map(
    accounting
      .query({ name: "tills" })
      .flatMap(({ till }) => (till.automatic && till.title ? [[till.name, till.title]] : [])),
  );

/** Cuts a table to `limit` rows, for reports that do not sum up the remaining rows. */
function truncateTable<T extends ReportTable | Refusal>(table: T, limit = Number.MAX_SAFE_INTEGER): T {
  if (isRefusal(table) || table.rows.length <= limit) return table;
  return { ...table, rows: table.rows.slice(0, limit), left: table.rows.length - limit };
}

async function buildEmptyPrinterRows({ accounting, books }: Core) {
  const names = accounting.query({ name: "printers" }).map(({ name }) => name);
  const last = await books.lastPrints(names);
  return names.map((key) => ({ ...noSums, key, ...defined({ last: last[key] }) }));
}

async function buildStatement(core: Core, parts: TableParts, user: User): Promise<ReportTable | Refusal> {
  const account = userAccount(user.id);
  const { from, to } = toTimeRange(core, parts.period);
  const rows = await finishInTurns(readStatementRows(core, account, { from, to: to - 1 }));
  if (rows.length > maxStatementEntries) return badInput("from", "too-big", { n: maxStatementEntries });
  const lines = await mapInTurns(rows, (each) =>
    toStatementRows(core, parts.language, [each], account).map((row) => ({
      ...row,
      id: row.id as RowId,
      about: describeJob(core, parts.language, each) ?? row.transferNames ?? row.reason ?? "",
    })),
  );
  const person = user.name === user.login ? user.login : `${user.name} (${user.login})`;
  const table = statementTable({ ...parts, person, dayOf: createDayMapper(core), upTo: 0 }, lines.flat());
  const oldest = rows.findLast(({ job }) => job !== undefined);
  return { ...table, notes: explainDeletedTitles(core, parts.language, oldest?.at) };
}

/** A charge whose title is gone still says which pages it was for. */
function describeJob({ books }: Core, language: Language, { job: id, kind }: MoneyRow): string | undefined {
  const job = id && books.endedJob(id);
  if (!job) return undefined;
  return job.title || (kind === "charge" ? formatPapers(language, toPapersField(job).printedPapers) : "");
}

/** Reads an account's rows in batches, until there are more than a statement can have. */
function* readStatementRows(
  { books }: Core,
  account: AccountId,
  period: { from: number; to: number },
): LongWork<MoneyRow[]> {
  const rows: MoneyRow[] = [];
  for (let isOver = false; !isOver && rows.length <= maxStatementEntries; yield) {
    const batch = books.statement(account, {
      ...period,
      ...defined({ before: rows.at(-1)?.id }),
      limit: statementBatchSize,
    });
    rows.push(...batch);
    isOver = batch.length < statementBatchSize;
  }
  return rows;
}

/**
 * Returns a function that maps a row's key to its current display name. An erased user is shown as a dash.
 */
function createNameLookup({ accounting }: Core, by: ReportKey, language: Language): (key: string) => string {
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
  return (unit) => accounting.query({ name: "unit-title", kind, unit });
}
