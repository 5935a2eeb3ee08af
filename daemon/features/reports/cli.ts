// The `report` commands: show a report as a table, save it as a file, and manage the reports that are sent by
// mail.
import { writeFile } from "node:fs/promises";
import { extname } from "node:path";
import { type Context, choice, command, flag, type Lines, noun, text } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import {
  mailedReports,
  type ReportFormat,
  reportFormats,
  reportKeys,
  reportNames,
} from "#domain/reports/report.ts";
import { mailSpans } from "#domain/reports/report-mail.ts";
import { formatReportRow } from "./cells.ts";
import { generateReportFile, maxPdfRows } from "./files.ts";
import type { ReportMailView } from "./routes/report-mails.ts";
import type { ReportTable } from "./table.ts";

export { auditCommand } from "./cli/audit.ts";
export { monthCommand } from "./cli/months.ts";

const formatOption = choice(reportFormats, "cli.option.as").bare();
const mailId = text(() => "ID");

export const reportCommand = noun({ name: "report", help: "cli.help.reports" }, [
  command("$0 <name>", {
    options: {
      name: choice(reportNames),
      from: text("cli.option.from-day"),
      to: text("cli.option.to-day"),
      by: choice(reportKeys, "cli.option.report-by").bare(),
      user: text("cli.option.report-user"),
      site: text("cli.option.report-site"),
      department: text("cli.option.report-department"),
      printer: text("cli.option.meter-printer"),
      below: text("cli.option.report-below"),
      as: formatOption,
      out: text("cli.option.out"),
    },
    async run(context, { name, as, out: file, ...query }) {
      const { client, say, language } = context;
      const params = { report: name };
      const value = await client.call("GET /api/v1/reports/{report}", { params, query });
      const table = value as ReportTable;
      const format = as ?? formatForFile(file ?? "");
      const generate = () => generateReportFile({ table, as: format, language, site: value.site });
      if (file === undefined)
        return {
          value,
          lines:
            as === "csv"
              ? Buffer.from(await generate())
                  .toString()
                  .trimEnd()
              : formatReport(context, table),
        };
      // Only the box has the logo, so let it render the PDF unless the report exceeds its limit of rows.
      if (format === "pdf" && table.rows.length <= maxPdfRows)
        await client.save(
          "GET /api/v1/reports/{report}/file",
          { params, query: { ...query, as: format } },
          file,
        );
      else await writeFile(file, await generate());
      return { value: { file, rows: table.rows.length }, lines: say("cli.reported", { file }) };
    },
  }),
  command("mails", {
    route: "GET /api/v1/report-mails",
    json: ({ mails }) => ({ mails }),
    show: (context, { mails }) => formatMails(context, mails),
  }),
  command("mail <name>", {
    options: {
      name: choice(mailedReports).as("report"),
      to: text("cli.option.mail-to").default("").parse(splitList),
      printer: text("cli.option.meter-printer"),
      heads: flag("cli.option.mail-heads").default(false),
      every: choice(mailSpans, "cli.option.mail-every").bare().default("month").as("span"),
      as: formatOption.default("xlsx"),
    },
    route: "POST /api/v1/report-mails",
    show: (context, mail) => formatMails(context, [mail]),
  }),
  command("send <mail>", {
    options: { mail: mailId },
    route: "POST /api/v1/report-mails/{mail}/send",
    show: ({ say }, { mails }) => say("report.mail.sent", { n: mails }),
  }),
  command("stop <mail>", {
    options: { mail: mailId },
    route: "DELETE /api/v1/report-mails/{mail}",
    done: "cli.report.stopped",
  }),
]);

const formatMails = ({ say, table }: Context, mails: readonly ReportMailView[]): Lines =>
  table(mails, [
    ["ID", "id"],
    ["menu.reports", ({ report, printer }) => [say(`report.${report}`), printer].filter(Boolean).join(" · ")],
    ["report.mail.span", ({ span }) => say(`report.mail.span.${span}`)],
    ["report.mail.as", ({ as }) => say(`report.file.${as}`)],
    ["report.mail.to", ({ to, heads }) => (heads ? [...to, say("report.mail.heads")] : to)],
  ]);

/** Picks a report's format from the file extension, defaulting to CSV. */
const formatForFile = (file: string): ReportFormat =>
  reportFormats.find((format) => extname(file).toLowerCase() === `.${format}`) ?? "csv";

function formatReport({ table, language }: Context, report: ReportTable): Lines {
  const { columns, rows, total, notes } = report;
  const lines = table(
    [...rows, total].map((row) => formatReportRow(language, report, row)),
    columns.map(({ head, kind }, i) => [
      { text: head },
      (cells) => cells[i],
      kind === "text" ? "left" : "right",
    ]),
  );
  return [lines, notes];
}
