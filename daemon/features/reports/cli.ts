// The `report` commands: show a report as a table, save it as a file, and manage the reports that are sent by
// mail.
import { writeFile } from "node:fs/promises";
import { extname } from "node:path";
import type { Cli, Context, Output, RunCommand } from "../../cli/context.ts";
import { splitList } from "../../cli/input.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { defined } from "../../domain/defined.ts";
import {
  mailedReports,
  type ReportFormat,
  reportFormats,
  reportKeys,
  reportNames,
} from "../../domain/reports/report.ts";
import { mailSpans } from "../../domain/reports/report-mail.ts";
import { type Language, say } from "../../words/index.ts";
import { formatReportRow } from "./cells.ts";
import { generateReportFile } from "./files.ts";
import { maxPdfRows } from "./long-report.ts";
import type { ReportMailView } from "./routes/report-mails.ts";
import type { ReportTable } from "./table.ts";

export { auditCommand } from "./cli/audit.ts";
export { monthCommand } from "./cli/months.ts";

export const reportCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("report", say(language, "cli.help.reports"), (report) =>
    mailCommands(showCommand(report, run, language), run, language),
  );

const showCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    ["$0 <name>"],
    say(language, "cli.help.report"),
    (y) =>
      y
        .positional("name", { choices: reportNames, demandOption: true })
        .option("from", { type: "string", requiresArg: true, describe: say(language, "cli.option.from-day") })
        .option("to", { type: "string", requiresArg: true, describe: say(language, "cli.option.to-day") })
        .option("by", { choices: reportKeys, describe: say(language, "cli.option.report-by") })
        .option("user", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.report-user"),
        })
        .option("department", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.report-department"),
        })
        .option("printer", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.meter-printer"),
        })
        .option("below", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.report-below"),
        })
        .option("as", { choices: reportFormats, describe: say(language, "cli.option.as") })
        .option("out", { type: "string", requiresArg: true, describe: say(language, "cli.option.out") }),
    run(async (context, { name, as, out, ...filters }) => {
      const query = Object.fromEntries(
        (["from", "to", "by", "user", "department", "printer", "below"] as const).flatMap((key) =>
          filters[key] === undefined ? [] : [[key, filters[key]]],
        ),
      );
      const value = await context.client.call("GET /api/v1/reports/{report}", {
        params: { report: name },
        query,
      });
      const report = value as ReportTable;
      if (as === undefined && out === undefined) return { value, lines: formatReport(context, report) };
      const format = as ?? formatForFile(out ?? "");
      const saved = (file: string): Output => ({
        value: { file, rows: report.rows.length },
        lines: [say(context.language, "cli.reported", { file })],
      });
      // Only the box has the logo, so let it render the PDF unless the report exceeds its limit of rows.
      if (format === "pdf" && out !== undefined && report.rows.length <= maxPdfRows) {
        const request = { params: { report: name }, query: { ...query, as: format } };
        await context.client.save("GET /api/v1/reports/{report}/file", request, out);
        return saved(out);
      }
      const body = await generateReportFile({
        table: report,
        as: format,
        language: context.language,
        site: value.site,
      });
      if (out === undefined)
        return {
          value,
          lines: format === "csv" ? [Buffer.from(body).toString().trimEnd()] : formatReport(context, report),
        };
      await writeFile(out, body);
      return saved(out);
    }),
  );

const mailCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli
    .command(
      "mails",
      say(language, "cli.help.report.mails"),
      (y) => y,
      run(async (context) => {
        const { mails } = await context.client.call("GET /api/v1/report-mails", {});
        return { value: { mails }, lines: formatMailTable(context, mails) };
      }),
    )
    .command(
      "mail <name>",
      say(language, "cli.help.report.mail"),
      (y) =>
        y
          .positional("name", { choices: mailedReports, demandOption: true })
          .option("to", {
            type: "string",
            requiresArg: true,
            default: "",
            describe: say(language, "cli.option.mail-to"),
          })
          .option("printer", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.meter-printer"),
          })
          .option("heads", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.mail-heads"),
          })
          .option("every", {
            choices: mailSpans,
            default: "month" as const,
            describe: say(language, "cli.option.mail-every"),
          })
          .option("as", {
            choices: reportFormats,
            default: "xlsx" as const,
            describe: say(language, "cli.option.as"),
          }),
      run(async (context, { name, to, heads, every, as, printer }) => {
        const body = { report: name, to: splitList(to), heads, span: every, as, ...defined({ printer }) };
        const mail = await context.client.call("POST /api/v1/report-mails", { body });
        return { value: mail, lines: formatMailTable(context, [mail]) };
      }),
    )
    .command("send <mail>", say(language, "cli.help.report.send"), withMailArgument, run(sendNow))
    .command(
      "stop <mail>",
      say(language, "cli.help.report.stop"),
      withMailArgument,
      run(async (context, { mail }) => {
        const value = await context.client.call("DELETE /api/v1/report-mails/{mail}", { params: { mail } });
        return { value, lines: [say(context.language, "cli.report.stopped")] };
      }),
    );

const withMailArgument = (y: Cli) =>
  y.positional("mail", { type: "string", demandOption: true, describe: "ID" });

async function sendNow({ client, language }: Context, { mail }: { readonly mail: string }): Promise<Output> {
  const value = await client.call("POST /api/v1/report-mails/{mail}/send", { params: { mail } });
  return { value, lines: [say(language, "report.mail.sent", { n: value.mails })] };
}

const formatMailTable = ({ language }: Context, mails: readonly ReportMailView[]): string[] =>
  formatTable(
    [
      "ID",
      say(language, "menu.reports"),
      say(language, "report.mail.span"),
      say(language, "report.mail.as"),
      say(language, "report.mail.to"),
    ],
    mails.map(({ id, report, span, as, to, heads, printer }) => [
      id,
      [say(language, `report.${report}`), printer].filter(Boolean).join(" · "),
      say(language, `report.mail.span.${span}`),
      say(language, `report.file.${as}`),
      [...to, ...(heads ? [say(language, "report.mail.heads")] : [])].join(", "),
    ]),
  );

/** Picks a report's format from the file extension, defaulting to CSV. */
const formatForFile = (file: string): ReportFormat =>
  reportFormats.find((format) => extname(file).toLowerCase() === `.${format}`) ?? "csv";

function formatReport(context: Context, report: ReportTable): string[] {
  const { columns, rows, total, notes } = report;
  const lines = formatTable(
    columns.map(({ head }) => head),
    [...rows, total].map((row) => formatReportRow(context.language, report, row)),
    columns.map(({ kind }) => (kind === "text" ? "left" : "right")),
  );
  return [...lines, ...notes];
}
