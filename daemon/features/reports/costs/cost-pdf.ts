// Lays out the cost report on one page for a head teacher: the total, a monthly chart and the largest rows.
import {
  type Block,
  columns,
  drawing,
  heading,
  paragraph,
  type Span,
  singleLine,
  space,
  stack,
} from "#runtime/paper/blocks.ts";
import { accent, type Paper, type Pen, type Place } from "#runtime/paper/paper.ts";
import { layOutTable, type TableColumn, type TableRow } from "#runtime/paper/table.ts";
import { buildCurvePath, listAxisTicks, placeChartLines } from "#words/chart.ts";
import { formatCount, formatRoundMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import {
  describeYearChange,
  formatCents,
  formatShare,
  formatShortMonth,
  nameYear,
} from "#words/money/costs.ts";
import type { CostTrend } from "../routes/reports.ts";
import type { ReportTable, ReportTableRow } from "../table.ts";

const quiet = "#636b79";
const grey = "#8d929b";
const hairline: Pen = { color: "#e3e0d8", width: 0.6 };
const slate = "#78849a";
const chart = { height: 150, left: 52, top: 8, bottom: 20 };
const barWidth = 60;
/** These limits make the table fit below the chart, however long the names are. */
const maxRows = 14;
const maxNameLength = 28;

export function layOutCosts(table: ReportTable, trend: CostTrend, language: Language): Block[] {
  const { currency } = table;
  const { period, year, days } = trend;
  const money = (amount: number): string => formatCents(language, amount, currency);
  const change = describeYearChange(
    language,
    { now: period.now.cost, before: period.before?.cost, days },
    money,
  );
  const total = stack([
    paragraph(money(period.now.cost), { size: 28, isBold: true }),
    paragraph(change ? [{ text: change.percent, isBold: true }, { text: ` ${change.sentence}` }] : ""),
  ]);
  const facts = stack([
    layOutFact(say(language, "report.column.pages"), formatCount(language, period.now.pages)),
    layOutFact(say(language, "costs.of-year", { year: nameYear(year.from) }), money(year.now.cost)),
    ...(year.forecast
      ? [
          layOutFact(
            say(language, "costs.forecast"),
            formatRoundMoney(language, year.forecast.cost, currency),
          ),
        ]
      : []),
    layOutFact(say(language, "report.savings"), money(period.now.saved)),
    layOutFact(say(language, "report.column.saved-sheets"), formatCount(language, period.now.savedSheets)),
  ]);
  // The curve has only whole months, so a site's first month has none.
  const curve = [
    heading(say(language, "costs.months")),
    drawing(chart.height, (paper, place) => drawMonths(paper, place, trend, language, currency)),
    space(2),
    paragraph(listLegend(trend, language), { color: quiet, align: "right" }),
  ];
  return [
    columns([{ block: total }, { block: facts, width: 220 }], 28),
    ...(trend.months.some(({ finished, before }) => finished ?? before) ? curve : []),
    space(14),
    layOutRows(table, language),
    ...table.notes
      .filter((note) => note !== table.comparison)
      .slice(-4)
      .flatMap((note) => [space(5), paragraph(note, { color: quiet, size: 8 })]),
  ];
}

function layOutFact(name: string, figure: string): Block {
  const cells = [
    { block: paragraph(name, { color: quiet }) },
    { block: singleLine(figure, { isBold: true, align: "right" }), width: 64 },
  ];
  return stack([columns(cells), space(4)]);
}

const listLegend = ({ year, months }: CostTrend, language: Language): Span[] => [
  { text: `— ${nameYear(year.from)}`, color: accent, isBold: true },
  ...(year.forecast ? [{ text: `    ··· ${say(language, "curve.forecast")}`, color: accent }] : []),
  ...(months.some(({ before }) => before) ? [{ text: `    — ${nameYear(year.from, -1)}` }] : []),
];

function drawMonths(
  paper: Paper,
  { x, y, width }: Place,
  { months }: CostTrend,
  language: Language,
  currency: string,
): void {
  const values = months.map(({ finished, before, forecast }) => ({
    value: finished?.cost,
    before: before?.cost,
    forecast: forecast?.cost,
  }));
  const ticks = listAxisTicks(
    values.flatMap(({ value = 0, before = 0, forecast = 0 }) => [value, before, forecast]),
    10_000,
  );
  const lowest = ticks[0] ?? 0;
  const highest = ticks.at(-1) ?? 1;
  const { height, left, top, bottom } = chart;
  const monthWidth = (width - left) / months.length;
  const xOf = (index: number): number => x + left + monthWidth * index;
  const yOf = (value: number): number =>
    y + top + ((height - top - bottom) * (highest - value)) / (highest - lowest);
  for (const tick of ticks) {
    paper.stroke(`M${x + left} ${yOf(tick)}H${x + width}`, hairline);
    const place = { x, y: yOf(tick) + 3, width: left - 6 };
    paper.write(formatRoundMoney(language, tick, currency), place, { color: quiet, align: "right" });
  }
  for (const [i, { month }] of months.entries()) {
    const place = { x: xOf(i), y: y + height - 4, width: monthWidth };
    paper.write(formatShortMonth(language, month), place, { color: quiet, align: "center" });
  }
  const lines = placeChartLines(values, (index, value) => [xOf(index + 0.5), yOf(value)]);
  const drawCurve = (line: keyof typeof lines, pen: Pen): void => {
    if (lines[line].length > 1) paper.stroke(buildCurvePath(lines[line]), pen);
  };
  drawCurve("before", { color: grey, width: 0.9 });
  drawCurve("forecast", { color: accent, width: 1.5, pattern: "dotted" });
  drawCurve("value", { color: accent, width: 1.8 });
  for (const point of lines.value) paper.fillCircle(...point, 2.6, accent);
}

const summedColumns = ["cost", "pages", "paid-by-people"];
/** The columns that fit on the page. */
const printedColumns = [...summedColumns, "year-change", "color-part", "budget", "budget-left"];

/** Keeps the largest rows, and sums the costs and pages of the others in one row. */
function shortenRows({ rows, columns: all }: ReportTable, language: Language): readonly ReportTableRow[] {
  if (rows.length <= maxRows) return rows;
  const others = rows.slice(maxRows - 1);
  const values = (others[0]?.values ?? []).map((_, at) =>
    summedColumns.includes(all[at + 1]?.key ?? "")
      ? others.reduce((sum, row) => sum + (row.values[at] ?? 0), 0)
      : null,
  );
  return [
    ...rows.slice(0, maxRows - 1),
    { key: "", isRest: true, name: say(language, "costs.all-others"), values },
  ];
}

function shortenName(name: string): string {
  const letters = [...name];
  return letters.length > maxNameLength ? `${letters.slice(0, maxNameLength - 1).join("")}…` : name;
}

function layOutRows(table: ReportTable, language: Language): Block {
  const { total, currency } = table;
  const rows = shortenRows(table, language);
  const keyAt = (at: number): string => table.columns[at + 1]?.key ?? "";
  const shown = total.values.flatMap((value, at) =>
    value !== null && printedColumns.includes(keyAt(at)) ? at : [],
  );
  const largest = Math.max(1, ...rows.map(({ values, isRest }) => (isRest ? 0 : (values[0] ?? 0))));
  const format = (value: number | null | undefined, at: number): string => {
    if (value === null || value === undefined) return "";
    const kind = table.columns[at + 1]?.kind;
    if (kind === "percent") return formatShare(language, value, keyAt(at) === "year-change");
    return kind === "money" ? formatCents(language, value, currency) : formatCount(language, value);
  };
  const toCells = (
    name: string | Block,
    [cost = "", ...others]: readonly string[],
    bar?: Block,
  ): TableRow => [name, cost, bar ?? "", ...others];
  const figuresOf = ({ values }: ReportTableRow): string[] => shown.map((at) => format(values[at], at));
  const barOf = ({ values, isRest }: ReportTableRow): Block =>
    drawing(0, (paper, { x, y, width }) => {
      const length = (width * (values[0] ?? 0)) / largest;
      if (length > 0 && !isRest) paper.fillRectangle(x, y + 3, length, 4.5, slate);
    });
  const heads = shown.map((at) => table.columns[at + 1]?.head ?? "");
  const figure: TableColumn = { align: "right" };
  return layOutTable({
    columns: [{ width: "fill" }, figure, { width: barWidth }, ...shown.slice(1).map(() => figure)],
    head: toCells(table.columns[0]?.head ?? "", heads),
    rows: rows.map((row) => toCells(singleLine(shortenName(row.name)), figuresOf(row), barOf(row))),
    total: toCells(total.name, figuresOf(total)),
    headStyle: { color: quiet },
    rules: hairline,
    padding: 3.5,
  });
}
