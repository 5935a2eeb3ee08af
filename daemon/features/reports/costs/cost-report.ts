// Builds the cost report, which shows each row's cost, its cost a year earlier, its remaining budget and who paid.
// By department, a job stands under the budget that paid it.
import type { Core } from "#core.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { describeBudgetYear, forecastRunningOut } from "#domain/limits/budget-outlook.ts";
import { type BudgetOwner, budgetOwnerOf, toBudgetName } from "#domain/limits/purse.ts";
import {
  costOf,
  isReportLineShown,
  noSums,
  pagesOf,
  type ReportKey,
  type ReportSums,
  type SumsQuery,
} from "#domain/reports/report.ts";
import { sumBy } from "#domain/sum.ts";
import { describeBudgets } from "#http/budget-standings.ts";
import { toTimeRange } from "#http/report-period.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { toUpperStart } from "#words/format.ts";
import { say } from "#words/index.ts";
import { describeComparison, formatCents } from "#words/money/costs.ts";
import { purseLabel } from "#words/money/purses.ts";
import { addSums, type ReportTable, type ReportTableRow, type TableParts } from "../table.ts";
import { computeCostTrend } from "./cost-trend.ts";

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

const payerColumns = [
  ["paid-by-people", (sums: ReportSums) => sums.charged - sums.budgets],
  ["paid-by-budgets", (sums: ReportSums) => sums.budgets],
  ["paid-by-establishment", (sums: ReportSums) => sums.establishment],
  ["unpaid", (sums: ReportSums) => sums.unpaid],
] as const;
type PayerColumn = (typeof payerColumns)[number];

/** Says who paid, unless the cost is all of one kind of payer. Beside a budget, people's own money is always named. */
function listPayerColumns(total: ReportSums, hasBudgets: boolean): readonly PayerColumn[] {
  const used = payerColumns.filter(([, measure]) => measure(total) !== 0);
  return used.length > 1 || (hasBudgets && total.charged !== total.budgets) ? used : [];
}

const listColumns = (
  { by, language }: CostParts,
  hasBudgetColumns: boolean,
  payers: readonly PayerColumn[],
): ReportTable["columns"] => [
  { head: say(language, `report.column.${by}`), kind: "text" },
  ...[
    ...costColumns,
    ...(hasBudgetColumns ? budgetColumns : []),
    ...payers.map(([name]) => [name, "money"] as const),
  ].map(([name, kind]) => ({ head: say(language, `report.column.${name}`), key: name, kind })),
];

const toCostValues = (sums: ReportSums, before: number | undefined): (number | null)[] => [
  costOf(sums),
  before ?? null,
  before !== undefined && before > 0 ? costOf(sums) / before - 1 : null,
  pagesOf(sums),
  pagesOf(sums) > 0 ? sums.color / pagesOf(sums) : null,
];

function toBudgetValues(budget: BudgetFigures | undefined): (number | null)[] {
  if (!budget) return [null, null, null];
  const given = budget.spent + budget.left;
  return [given, given > 0 ? budget.spent / given : null, budget.left];
}

/** Among the departments, the budget of an activity has a row of its own. */
function nameRow({ accounting }: Core, { by, language, nameOf }: CostParts, key: string): string {
  if (key === "") return say(language, `report.without.${by}`);
  const owner = by === "department" ? budgetOwnerOf(key) : undefined;
  if (!owner) return nameOf(key);
  const title = accounting.query({ name: "unit-title", kind: owner.kind, unit: owner.name });
  return toUpperStart(purseLabel(language, toBudgetName(owner), title));
}

function listNotes(
  { by, language, currency, missing = [] }: CostParts,
  total: ReportSums,
  isMixed: boolean,
): string[] {
  const own = total.charged - total.budgets;
  const amount = formatCents(language, Math.abs(own), currency);
  return [
    ...missing,
    ...(by === "department" && total.budgets !== 0 ? [say(language, "report.note.by-payer")] : []),
    ...(isMixed && own !== 0
      ? [say(language, own > 0 ? "report.note.own-money" : "report.note.own-money.back", { amount })]
      : []),
    say(language, "report.note.cost"),
  ];
}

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
  { from, to, ...filter }: Pick<SumsQuery, "from" | "to" | "only" | "byPayer" | "upTo">,
): Promise<ReportTable> {
  const { by, language, period, limit = maxLines } = parts;
  const lineLimit = Math.min(limit, maxLines);
  const result = await core.books.report({ ...filter, from, to, by, maxLines: lineLimit, order: "cost" });
  const trend = await computeCostTrend(core, period, filter);
  const listed = new Set(result.lines.map(({ key }) => key));
  const budgets = await readBudgets(core, parts, filter, listed);
  const idle = result.others ? [] : [...budgets.keys()].filter((key) => !listed.has(key));
  const lines = [...result.lines, ...idle.map((key) => ({ ...noSums, key }))];
  const earlier =
    trend.period.before &&
    (await core.books.report({
      ...filter,
      ...toTimeRange(core, trend.days.before),
      by,
      keys: lines.map(({ key }) => key),
    }));
  const costsBefore = new Map(earlier?.lines.map((line) => [line.key, costOf(line)]));
  const late = await parts.sumLateJobs(result.upTo);
  const total = [result.total, result.unknown, late].reduce(addSums);
  const payers = listPayerColumns(total, budgets.size > 0);
  // Scripts read columns by position, so those of the payers never take the places of the budget's.
  const hasBudgetColumns = budgets.size > 0 || payers.length > 0;

  const toValues = (sums: ReportSums, before?: number, budget?: BudgetFigures): (number | null)[] => [
    ...toCostValues(sums, before),
    ...(hasBudgetColumns ? toBudgetValues(budget) : []),
    ...payers.map(([, measure]) => measure(sums)),
  ];
  const toRestRows = (name: string, sums: ReportSums): ReportTableRow[] =>
    isReportLineShown(sums) ? [{ key: "", isRest: true, name, values: toValues(sums) }] : [];
  const sumBudgets = (figure: "spent" | "left"): number =>
    sumBy([...budgets.values()], (each) => each[figure]);
  const allBudgets = budgets.size > 0 ? { spent: sumBudgets("spent"), left: sumBudgets("left") } : undefined;
  return {
    title: say(language, "report.costs"),
    ...period,
    currency: parts.currency,
    upTo: result.upTo,
    by,
    columns: listColumns(parts, hasBudgetColumns, payers),
    rows: [
      ...lines.map(({ key, ...sums }) => ({
        key: key === "" ? "" : parts.keyOf(key),
        name: nameRow(core, parts, key),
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
      values: toValues(total, trend.period.before?.cost, allBudgets),
    },
    bars: [0],
    notes: listNotes(parts, total, payers.length > 0),
    ...(earlier ? { comparison: describeComparison(language, trend.days) } : {}),
    trend,
  };
}

/**
 * Reads how much each budget has spent in the place's year and how much it has left. The box knows only
 * today's balances, so it returns nothing if the report covers another period or only some of a budget's
 * jobs. Among the departments, it adds the activities' budgets that have `listed` rows.
 */
async function readBudgets(
  core: Core,
  { by, period }: CostParts,
  { only = {}, upTo }: Pick<SumsQuery, "only" | "upTo">,
  listed: ReadonlySet<string>,
): Promise<ReadonlyMap<string, BudgetFigures>> {
  const today = dateAt(core.clock.now(), core.zone);
  const keyOf = (owner: BudgetOwner): string => (owner.kind === by ? owner.name : toBudgetName(owner));
  const days = describeBudgetYear(today, core.accounting.query({ name: "calendar" }));
  const { year } = days;
  const isThisYear = period.from === year.from && period.to >= today && upTo === undefined;
  if (!isThisYear || Object.keys(only).some((key) => key !== by)) return new Map();
  const budgets = core.accounting
    .query({ name: "budgets" })
    .filter(({ owner }) =>
      owner.kind === by
        ? (only[by] ?? owner.name) === owner.name
        : by === "department" && listed.has(keyOf(owner)),
    );
  if (budgets.length === 0) return new Map();
  const standings = await finishInTurns(describeBudgets(core, budgets, (standing) => standing));
  const spending = await core.books.budgetSpending(toTimeRange(core, year));
  const spentBy = new Map(spending.map(({ key, charged }) => [key, charged]));
  return new Map(
    standings.map((standing) => {
      const spent = spentBy.get(standing.account) ?? 0;
      const runsOut = forecastRunningOut(standing, spent, days);
      return [keyOf(standing.budget.owner), { spent, left: standing.balance, ...defined({ runsOut }) }];
    }),
  );
}
