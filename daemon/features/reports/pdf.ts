// Renders a report as a PDF: the letterhead, a bar chart of the largest lines, and the full table.
import type { Content } from "pdfmake";
import type { Letterhead } from "../../domain/boxes/establishment.ts";
import { dateOf, parseTimestamp } from "../../runtime/clock.ts";
import { listLetterheadImages, renderLetterhead } from "../../runtime/pdf-letterhead.ts";
import { accent, faint, ink, renderPdf } from "../../runtime/pdf.ts";
import { formatDay } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { barLengthOf, formatReportCell, formatReportRow } from "./cells.ts";
import { layOutCosts } from "./cost-pdf.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

const maxBars = 12;
const barWidth = 360;

/** Lays a report out as a PDF, under the establishment's letterhead. */
export async function renderReportPdf(
  table: ReportTable,
  language: Language,
  letterhead: Letterhead,
): Promise<Uint8Array> {
  const line = (row: ReportTableRow, bold = false): Content[] =>
    formatReportRow(language, table, row).map((text, i) => ({
      text,
      bold,
      ...(i === 0 || i > row.values.length ? {} : { alignment: "right" as const }),
    }));
  const day = (date: string): string => formatDay(language, parseTimestamp(date), "UTC");
  const content: Content[] = [
    renderLetterhead(letterhead),
    { text: table.title, fontSize: 18, bold: true },
    {
      text: say(language, "report.period", { from: day(table.from), to: day(table.to) }),
      margin: [0, 2, 0, 14],
    },
  ];
  const details = (): Content[] => [
    ...renderBars(table, language),
    {
      table: {
        headerRows: 1,
        widths: ["*", ...table.columns.slice(1).map(() => "auto")],
        body: [
          table.columns.map(({ head, kind }) => ({
            text: head,
            bold: true,
            alignment: kind === "text" ? ("left" as const) : ("right" as const),
          })),
          ...table.rows.map((row) => line(row)),
          line(table.total, true),
        ],
      },
      layout: "lightHorizontalLines",
    },
    ...table.notes.map((note) => ({ text: note, color: faint, margin: [0, 8, 0, 0] })),
  ];
  return renderPdf({
    pageSize: "A4",
    pageOrientation: table.trend ? "portrait" : "landscape",
    pageMargins: [36, 36, 36, 40],
    defaultStyle: { font: "Roboto", fontSize: 9, color: ink },
    info: { title: table.title, creationDate: dateOf(parseTimestamp(table.to)) },
    images: listLetterheadImages(letterhead),
    footer: (page: number, pages: number) => ({
      text: `${page} / ${pages}`,
      alignment: "center",
      color: faint,
      margin: [0, 10, 0, 0],
    }),
    content: [...content, ...(table.trend ? layOutCosts(table, table.trend, language) : details())],
  });
}

/** Draws the bar chart of the report's largest lines. */
function renderBars(table: ReportTable, language: Language): Content[] {
  const {
    rows,
    columns,
    currency,
    bars: [first],
  } = table;
  if (first === undefined) return [];
  const longest = Math.max(1, ...rows.map((row) => barLengthOf(table, row)));
  return rows.slice(0, maxBars).map((row) => ({
    columns: [
      { width: 150, text: row.name, noWrap: true },
      {
        width: barWidth + 8,
        canvas: [
          {
            type: "rect",
            x: 0,
            y: 2,
            w: Math.max(1, (barWidth * barLengthOf(table, row)) / longest),
            h: 9,
            color: accent,
          },
        ],
      },
      {
        width: "*",
        text: formatReportCell(language, barLengthOf(table, row), columns[first + 1]?.kind, currency),
      },
    ],
    margin: [0, 0, 0, 3],
  }));
}
