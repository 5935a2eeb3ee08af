// Renders a report as a PDF: the letterhead, a bar chart of the largest lines, and the full table.
import type { Letterhead } from "#domain/boxes/establishment.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import {
  type Block,
  columns,
  drawing,
  heading,
  layOutLetterhead,
  mainHeading,
  pageBreak,
  paragraph,
  space,
} from "#runtime/paper/blocks.ts";
import { type PaperFile, renderPages } from "#runtime/paper/pages.ts";
import { accent, grey } from "#runtime/paper/paper.ts";
import { layOutTable, type TableColumn } from "#runtime/paper/table.ts";
import { formatDay } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { barLengthOf, formatReportCell, formatReportRow } from "./cells.ts";
import { layOutCosts } from "./costs/cost-pdf.ts";
import type { StatementsFileRequest } from "./files.ts";
import type { PrintedStatement, ReportTable, Sheet, SheetRow } from "./table.ts";

const maxBars = 12;
const barWidth = 360;
const margin = 36;

/** Lays a report out as a PDF, under the establishment's letterhead. */
export function renderReportPdf(table: ReportTable, language: Language, letterhead: Letterhead): PaperFile {
  const { title, to, trend } = table;
  return renderPages({ title, language, createdAt: parseTimestamp(to), isLandscape: !trend, margin }, [
    ...layOutHead(table, language, letterhead),
    space(14),
    ...(trend
      ? layOutCosts(table, trend, language)
      : [...layOutBars(table, language), ...layOutSheet(table, language)]),
  ]);
}

/** Each statement begins a page with the letterhead, so that it can be sent alone. */
export function renderStatementsPdf(
  { title, statements, language }: StatementsFileRequest,
  letterhead: Letterhead,
): PaperFile {
  const createdAt = parseTimestamp(statements[0]?.to ?? "1970-01-01");
  const blocks = statements.flatMap((statement, i) => [
    ...(i === 0 ? [] : [pageBreak]),
    ...layOutHead(statement, language, letterhead),
    ...statement.sections.flatMap((section) => [
      heading(section.heading),
      ...layOutSheet({ ...section, currency: statement.currency }, language),
    ]),
  ]);
  return renderPages({ title, language, createdAt, margin }, blocks);
}

function layOutHead(
  { title, subtitle, from, to }: Pick<PrintedStatement, "title" | "subtitle" | "from" | "to">,
  language: Language,
  letterhead: Letterhead,
): Block[] {
  const day = (date: string): string => formatDay(language, parseTimestamp(date), "UTC");
  return [
    layOutLetterhead(letterhead),
    mainHeading(title),
    space(2),
    ...(subtitle === undefined ? [] : [paragraph(subtitle)]),
    paragraph(say(language, "report.period", { from: day(from), to: day(to) })),
  ];
}

const layOutSheet = (
  table: Sheet & { readonly rows: readonly SheetRow[]; readonly currency: string },
  language: Language,
): Block[] => [
  layOutTable({
    columns: table.columns.map(
      ({ kind }, i): TableColumn =>
        i === 0 ? { width: "fill" } : { align: kind === "text" ? "left" : "right" },
    ),
    head: table.columns.map(({ head }) => head),
    rows: table.rows.map((row) => formatReportRow(language, table, row)),
    ...(table.total ? { total: formatReportRow(language, table, table.total) } : {}),
  }),
  ...table.notes.flatMap((note) => [space(8), paragraph(note, { color: grey })]),
];

/** Lists the longest bars. The table's order is no guide: it goes by pages, whatever the chart measures. */
const listBars = (table: ReportTable): { name: string; length: number }[] =>
  table.rows
    .map((row) => ({ name: row.name, length: barLengthOf(table, row) }))
    .filter(({ length }) => length > 0)
    .sort((a, b) => b.length - a.length)
    .slice(0, maxBars);

/** Lays out the bar chart of the report's largest lines. */
function layOutBars(table: ReportTable, language: Language): Block[] {
  const { currency } = table;
  const [first] = table.bars;
  if (first === undefined) return [];
  const bars = listBars(table);
  const longest = bars[0]?.length;
  if (longest === undefined) return [];
  const measure = table.bars.map((at) => table.columns[at + 1]?.head).join(" + ");
  const lines = bars.flatMap(({ name, length }) => {
    const bar = drawing(11, (paper, { x, y, width }) =>
      paper.fillRectangle(x, y + 1, Math.max(1, (width * length) / longest), 9, accent),
    );
    const figure = formatReportCell(language, length, table.columns[first + 1]?.kind, currency);
    const cells = [
      { block: paragraph(name), width: 180 },
      { block: bar, width: barWidth },
      { block: paragraph(figure) },
    ];
    return [columns(cells, 8), space(3)];
  });
  return [paragraph(measure, { color: grey }), space(3), ...lines];
}
