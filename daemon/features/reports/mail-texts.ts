// Texts of a mail with a report: its sums, its largest lines, and the file.
import { escaped } from "../../runtime/mail/html.ts";
import { momentOf } from "../../runtime/clock.ts";
import { formatDay } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { cellsOf } from "./cells.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

export interface ReportTexts {
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}

/** Lines in the mail itself; the file has them all. */
const mostLines = 15;

export function reportTexts(table: ReportTable, language: Language, site: string): ReportTexts {
  const { columns, rows, total, title, left = 0 } = table;
  const count = rows.length + left;
  const day = (date: string): string => formatDay(language, momentOf(date), "UTC");
  const period = say(language, "report.period", { from: day(table.from), to: day(table.to) });
  const cells = (row: ReportTableRow): string[] => cellsOf(language, table, row);
  const shown = rows.slice(0, mostLines).map(cells);
  const more = count > mostLines ? say(language, "report.mail.more", { n: count - mostLines }) : "";
  const sums = cells(total).map((text, i) => `${columns[i]?.head}: ${text}`);
  const line = (texts: readonly string[], tag: "td" | "th"): string =>
    `<tr>${texts.map((text, i) => `<${tag} align="${i === 0 ? "left" : "right"}">${escaped(text)}</${tag}>`).join("")}</tr>`;
  return {
    subject: site === "" ? `${title}, ${period}` : `${site}: ${title}, ${period}`,
    text:
      rows.length === 0
        ? `${period}\n\n${say(language, table.by === "alert" ? "report.alert.none" : "report.empty")}`
        : [period, "", ...sums.slice(1)].join("\n"),
    html: [
      `<!doctype html><html lang="${language}"><body><h1>${escaped(title)}</h1><p>${escaped(period)}</p>`,
      `<table cellpadding="6">${line(
        columns.map(({ head }) => head),
        "th",
      )}${shown.map((texts) => line(texts, "td")).join("")}${line(cells(total), "th")}</table>`,
      ...[more, ...table.notes].filter((text) => text !== "").map((text) => `<p>${escaped(text)}</p>`),
      "</body></html>",
    ].join("\n"),
  };
}
