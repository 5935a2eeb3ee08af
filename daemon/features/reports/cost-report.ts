// Builds the cost report, which shows each row's cost, its cost a year earlier and its remaining budget.
import type { Core } from "#core.ts";
import { periodOneYearEarlier } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { describeBudgetYear, forecastRunningOut } from "#domain/limits/budget-outlook.ts";
import {
  costOf,
  isReportLineShown,
  noSums,
  pagesOf,
  type ReportKey,
  type ReportSums,
  type SumsQuery,
} from "#domain/reports/report.ts";
import { describeBudgets } from "#http/budget-standings.ts";
import { toTimeRange } from "#http/report-period.ts";
import { dayAt } from "#runtime/days.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { say } from "#words/index.ts";
import { computeCostTrend } from "./cost-trend.ts";
import { addSums, type ReportTable, type ReportTableRow, type TableParts } from "./table.ts";

/** The report sums any further lines in one row. The volume reports list them all. */
const maxLines = 1_000;

const costColumns = [
  ["cost", "money"],
  ["cost-before", "money"],
  ["year-change", "percent"],
  ["pages", "count"],
  ["color-part", "percent"],
] as const;
const budgetColumns = [
  ["budget", "money"],
  ["budget-spent", "percent"],
  ["budget-left", "money"],
] as const;

interface BudgetFigures {
  readonly spent: number;
  readonly left: number;
  readonly runsOut?: string;
}

interface CostParts extends TableParts {
  readonly by: ReportKey;
  readonly limit: number | undefined;
  readonly nameOf: (key: string) => string;
  readonly keyOf: (key: string) => string;
  /** Returns the jobs of earlier periods that were booked after the previous mail, up to a ledger row. */
  readonly sumLateJobs: (upTo: number) => Promise<ReportSums>;
}

export async function buildCostTable(
  core: Core,
  parts: CostParts,
  { from, to, ...filter }: Pick<SumsQuery, "from" | "to" | "only" | "upTo">,
): Promise<ReportTable> {
  const { by, language, period, limit = maxLines } = parts;
  const today = dayAt(core.clock.now(), core.zone);
  const lineLimit = Math.min(limit, maxLines);
  const result = await core.books.report({ ...filter, from, to, by, maxLines: lineLimit, order: "cost" });
  const trend = await computeCostTrend(core, period, filter);
  const budgets = await readBudgets(core, parts, filter, today);
  const listed = new Set(result.lines.map(({ key }) => key));
  const idle = result.others ? [] : [...budgets.keys()].filter((key) => !listed.has(key));
  const lines = [...result.lines, ...idle.map((key) => ({ ...noSums, key }))];
  const elapsed = period.from <= today && today < period.to ? { ...period, to: today } : period;
  const earlier =
    trend.period.before &&
    (await core.books.report({
      ...filter,
      ...toTimeRange(core, periodOneYearEarlier(elapsed)),
      by,
      keys: lines.map(({ key }) => key),
    }));
  const costsBefore = new Map(earlier?.lines.map((line) => [line.key, costOf(line)]));
  const late = await parts.sumLateJobs(result.upTo);

  const toValues = (sums: ReportSums, before?: number, budget?: BudgetFigures): (number | null)[] => {
    const given = budget ? budget.spent + budget.left : 0;
    return [
      costOf(sums),
      before ?? null,
      before !== undefined && before > 0 ? costOf(sums) / before - 1 : null,
      pagesOf(sums),
      pagesOf(sums) > 0 ? sums.color / pagesOf(sums) : null,
      ...(budgets.size === 0
        ? []
        : [budget ? given : null, budget && given > 0 ? budget.spent / given : null, budget?.left ?? null]),
    ];
  };
  const toRestRows = (name: string, sums: ReportSums): ReportTableRow[] =>
    isReportLineShown(sums) ? [{ key: "", isRest: true, name, values: toValues(sums) }] : [];
  const allBudgets = [...budgets.values()].reduce(
    (sum, { spent, left }) => ({ spent: sum.spent + spent, left: sum.left + left }),
    { spent: 0, left: 0 },
  );
  return {
    title: say(language, "report.costs"),
    ...period,
    currency: parts.currency,
    upTo: result.upTo,
    by,
    columns: [
      { head: say(language, `report.column.${by}`), kind: "text" },
      ...[...costColumns, ...(budgets.size > 0 ? budgetColumns : [])].map(([name, kind]) => ({
        head: say(language, `report.column.${name}`),
        key: name,
        kind,
      })),
    ],
    rows: [
      ...lines.map(({ key, ...sums }) => ({
        key: key === "" ? "" : parts.keyOf(key),
        name: key === "" ? say(language, `report.without.${by}`) : parts.nameOf(key),
        values: toValues(sums, earlier && (costsBefore.get(key) ?? 0), budgets.get(key)),
        ...defined({ runsOut: budgets.get(key)?.runsOut }),
      })),
      ...toRestRows(
        say(language, "report.others", { n: result.others?.n ?? 0 }),
        result.others?.sums ?? noSums,
      ),
      ...toRestRows(say(language, "report.unknown"), result.unknown),
      ...toRestRows(say(language, "report.late"), late),
    ],
    total: {
      key: "",
      name: say(language, "report.total"),
      values: toValues(
        [result.total, result.unknown, late].reduce(addSums),
        trend.period.before?.cost,
        allBudgets,
      ),
    },
    bars: [0],
    notes: [...(parts.missing ?? []), say(language, "report.note.cost")],
    trend,
  };
}

/**
 * Reads how much each budget has spent in the place's year and how much it has left. The box knows only
 * today's balances, so it returns nothing if the report covers another period or only some of a budget's
 * jobs.
 */
async function readBudgets(
  core: Core,
  { by, period }: CostParts,
  { only = {}, upTo }: Pick<SumsQuery, "only" | "upTo">,
  today: string,
): Promise<ReadonlyMap<string, BudgetFigures>> {
  const days = describeBudgetYear(today, core.accounting.query({ name: "calendar" }));
  const { year } = days;
  const isThisYear = period.from === year.from && period.to >= today && upTo === undefined;
  if (!isThisYear || Object.keys(only).some((key) => key !== by)) return new Map();
  const budgets = core.accounting
    .query({ name: "budgets" })
    .filter(({ owner }) => owner.kind === by && (only[by] ?? owner.name) === owner.name);
  if (budgets.length === 0) return new Map();
  const standings = await finishInTurns(describeBudgets(core, budgets, (standing) => standing));
  const spending = await core.books.budgetSpending(toTimeRange(core, year));
  const spentBy = new Map(spending.map(({ key, charged }) => [key, charged]));
  return new Map(
    standings.map((standing) => {
      const spent = spentBy.get(standing.account) ?? 0;
      const runsOut = forecastRunningOut(standing, spent, days);
      return [standing.budget.owner.name, { spent, left: standing.balance, ...defined({ runsOut }) }];
    }),
  );
}
