// Lays out the cost report on one page for a head teacher: the total, a monthly chart and the largest rows.
import type { Content } from "pdfmake";
import { accent, ink } from "../../runtime/pdf.ts";
import { buildCurvePath, listAxisTicks, placeChartLines } from "../../words/chart.ts";
import {
  costColumnAt,
  describeYearChange,
  formatCents,
  formatShare,
  formatShortMonth,
  nameYear,
} from "../../words/costs.ts";
import { formatCount, formatRoundMoney } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import type { CostTrend } from "./routes/reports.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

const quiet = "#636b79";
const grey = "#8d929b";
const hairline = "#e3e0d8";
const slate = "#78849a";
const chart = { width: 523, height: 150, left: 52, top: 8, bottom: 20 };
const barWidth = 60;
/** These limits make the table fit below the chart, however long the names are. */
const maxRows = 14;
const maxNameLength = 28;

export function layOutCosts(table: ReportTable, trend: CostTrend, language: Language): Content[] {
  const { currency } = table;
  const { period, year } = trend;
  const fact = (name: string, figure: string): Content => ({
    columns: [
      { text: name, color: quiet },
      { text: figure, width: "auto", bold: true },
    ],
    margin: [0, 0, 0, 4],
  });
  const money = (amount: number): string => formatCents(language, amount, currency);
  const change = describeYearChange(language, period.now.cost, period.before?.cost, money);
  const heading = (text: string): Content => ({ text, fontSize: 12, bold: true, margin: [0, 16, 0, 6] });
  return [
    {
      columnGap: 28,
      columns: [
        {
          stack: [
            { text: money(period.now.cost), fontSize: 28, bold: true },
            change ? { text: [{ text: change.percent, bold: true }, ` ${change.sentence}`] } : "",
          ],
        },
        {
          width: 220,
          stack: [
            fact(say(language, "report.column.pages"), formatCount(language, period.now.pages)),
            fact(say(language, "costs.of-year", { year: nameYear(year.from) }), money(year.now.cost)),
            ...(year.forecast
              ? [
                  fact(
                    say(language, "costs.forecast"),
                    formatRoundMoney(language, year.forecast.cost, currency),
                  ),
                ]
              : []),
            fact(say(language, "report.savings"), money(period.now.saved)),
            fact(say(language, "report.column.saved-sheets"), formatCount(language, period.now.savedSheets)),
          ],
        },
      ],
    },
    heading(say(language, "costs.months")),
    { svg: drawMonths(trend, language, currency), width: chart.width },
    { text: listLegend(trend, language), color: quiet, alignment: "right", margin: [0, 2, 0, 14] },
    layOutRows(table, language),
    ...table.notes.slice(-4).map((text) => ({ text, color: quiet, fontSize: 8, margin: [0, 5, 0, 0] })),
  ];
}

const listLegend = ({ year, months }: CostTrend, language: Language): Content[] => [
  { text: `— ${nameYear(year.from)}`, color: accent, bold: true },
  ...(year.forecast ? [{ text: `    ··· ${say(language, "curve.forecast")}`, color: accent }] : []),
  ...(months.some(({ before }) => before) ? [{ text: `    — ${nameYear(year.from, -1)}` }] : []),
];

function drawMonths({ months }: CostTrend, language: Language, currency: string): string {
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
  const { width, height, left, top, bottom } = chart;
  const xOf = (index: number): number => left + ((width - left) * (index + 0.5)) / months.length;
  const yOf = (value: number): number =>
    top + ((height - top - bottom) * (highest - value)) / (highest - lowest);
  const lines = placeChartLines(values, (index, value) => [xOf(index), yOf(value)]);
  // The font of the SVG chart has no narrow no-break space, so the labels use an ordinary no-break space.
  const label = (x: number, y: number, anchor: string, text: string): string =>
    `<text x="${x}" y="${y}" text-anchor="${anchor}" font-family="Roboto" font-size="9" fill="${quiet}">${text.replaceAll("\u202f", "\u00a0")}</text>`;
  const stroke = (line: keyof typeof lines, style: string): string =>
    lines[line].length > 1 ? `<path d="${buildCurvePath(lines[line])}" fill="none" ${style}/>` : "";
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}">`,
    ...ticks.flatMap((tick) => [
      `<path d="M${left} ${yOf(tick)}H${width}" stroke="${hairline}" stroke-width="0.6"/>`,
      label(left - 6, yOf(tick) + 3, "end", formatRoundMoney(language, tick, currency)),
    ]),
    ...months.map(({ month }, i) => label(xOf(i), height - 4, "middle", formatShortMonth(language, month))),
    stroke("before", `stroke="${grey}" stroke-width="0.9"`),
    stroke(
      "forecast",
      `stroke="${accent}" stroke-width="1.5" stroke-linecap="round" stroke-dasharray="0.1 4"`,
    ),
    stroke("value", `stroke="${accent}" stroke-width="1.8"`),
    ...lines.value.map(([x, y]) => `<circle cx="${x}" cy="${y}" r="2.6" fill="${accent}"/>`),
    "</svg>",
  ].join("");
}

/** Keeps the largest rows, and sums the costs and pages of the others in one row. */
function shortenRows({ rows }: ReportTable, language: Language): readonly ReportTableRow[] {
  if (rows.length <= maxRows) return rows;
  const others = rows.slice(maxRows - 1);
  const values = (others[0]?.values ?? []).map((_, at) =>
    at === costColumnAt.cost || at === costColumnAt.pages
      ? others.reduce((sum, row) => sum + (row.values[at] ?? 0), 0)
      : null,
  );
  return [
    ...rows.slice(0, maxRows - 1),
    { key: "", isRest: true, name: say(language, "costs.all-others"), values },
  ];
}

function layOutRows(table: ReportTable, language: Language): Content {
  const { columns, total, currency } = table;
  const rows = shortenRows(table, language);
  const shown = Object.values(costColumnAt).filter(
    (at) => at !== costColumnAt.before && at !== costColumnAt.spent && (total.values[at] ?? null) !== null,
  );
  const largest = Math.max(1, ...rows.map(({ values, isRest }) => (isRest ? 0 : (values[0] ?? 0))));
  const format = (value: number | null | undefined, at: number): string => {
    if (value === null || value === undefined) return "";
    const kind = columns[at + 1]?.kind;
    if (kind === "percent") return formatShare(language, value, at === costColumnAt.change);
    return kind === "money" ? formatCents(language, value, currency) : formatCount(language, value);
  };
  const toCells = (name: string, figures: readonly string[], bar: Content, style: object): Content[] => {
    const letters = [...name];
    const text = letters.length > maxNameLength ? `${letters.slice(0, maxNameLength - 1).join("")}…` : name;
    const cells = figures.map((figure) => ({ text: figure, alignment: "right", noWrap: true, ...style }));
    return [
      { text: text.replace(/\s+/g, " "), noWrap: true, ...style },
      ...cells.slice(0, 1),
      bar,
      ...cells.slice(1),
    ];
  };
  const figuresOf = ({ values }: ReportTableRow): string[] => shown.map((at) => format(values[at], at));
  const drawBar = ({ values, isRest }: ReportTableRow): Content => {
    const w = (barWidth * (values[0] ?? 0)) / largest;
    return w > 0 && !isRest
      ? { canvas: [{ type: "rect", x: 0, y: 3, w, h: 4.5, color: slate }] }
      : { text: "" };
  };
  const heads = shown.map((at) => columns[at + 1]?.head ?? "");
  return {
    color: ink,
    table: {
      widths: ["*", "auto", barWidth, ...shown.slice(1).map(() => "auto")],
      body: [
        toCells(columns[0]?.head ?? "", heads, { text: "" }, { color: quiet }),
        ...rows.map((row) => toCells(row.name, figuresOf(row), drawBar(row), {})),
        toCells(total.name, figuresOf(total), { text: "" }, { bold: true }),
      ],
    },
    layout: {
      hLineWidth: (line: number) => (line === 0 || line > rows.length + 1 ? 0 : 0.6),
      hLineColor: () => hairline,
      vLineWidth: () => 0,
      paddingLeft: (column: number) => (column === 0 ? 0 : 8),
      paddingRight: () => 0,
      paddingTop: () => 3.5,
      paddingBottom: () => 3.5,
    },
  };
}
