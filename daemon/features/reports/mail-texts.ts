// Builds the subject and body of a report email, with the totals and the largest lines.

import { parseTimestamp } from "#runtime/clock.ts";
import { escapeHtml } from "#runtime/mail/html.ts";
import { formatDay } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { formatReportRow } from "./cells.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

export interface ReportTexts {
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}

/** The most lines shown in the email body. The attached file has them all. */
const maxLines = 15;

export function buildReportMail(table: ReportTable, language: Language, site: string): ReportTexts {
  const { columns, rows, total, title, left = 0 } = table;
  const count = rows.length + left;
  const day = (date: string): string => formatDay(language, parseTimestamp(date), "UTC");
  const period = say(language, "report.period", { from: day(table.from), to: day(table.to) });
  const cells = (row: ReportTableRow): string[] => formatReportRow(language, table, row);
  const shownRows = rows.slice(0, maxLines).map(cells);
  const moreNote = count > maxLines ? say(language, "report.mail.more", { n: count - maxLines }) : "";
  const label = (text: string, i: number): string[] => (text === "" ? [] : [`${columns[i]?.head}: ${text}`]);
  const sums = cells(total).flatMap((text, i) => (i === 0 ? [] : label(text, i)));
  // Counters do not add up, so the plain text lists the devices in place of the totals.
  const listed = shownRows.map((texts) => texts.flatMap(label).join("\n"));
  const line = (texts: readonly string[], tag: "td" | "th"): string =>
    `<tr>${texts.map((text, i) => `<${tag} align="${i === 0 ? "left" : "right"}">${escapeHtml(text)}</${tag}>`).join("")}</tr>`;
  return {
    subject: site === "" ? `${title}, ${period}` : `${site}: ${title}, ${period}`,
    text:
      table.by === "meter"
        ? [period, ...listed, moreNote, ...table.notes].filter((text) => text !== "").join("\n\n")
        : rows.length === 0
          ? `${period}\n\n${say(language, table.by === "alert" ? "report.alert.none" : "report.empty")}`
          : [period, ...(table.comparison ? [table.comparison] : []), "", ...sums].join("\n"),
    html: [
      `<!doctype html><html lang="${language}"><body><h1>${escapeHtml(title)}</h1><p>${escapeHtml(period)}</p>`,
      `<table cellpadding="6">${line(
        columns.map(({ head }) => head),
        "th",
      )}${shownRows.map((texts) => line(texts, "td")).join("")}${line(cells(total), "th")}</table>`,
      ...[moreNote, ...table.notes].filter((text) => text !== "").map((text) => `<p>${escapeHtml(text)}</p>`),
      "</body></html>",
    ].join("\n"),
  };
}
