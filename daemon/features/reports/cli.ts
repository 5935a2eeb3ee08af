// Commands `report`: a report as a table or a file, and the reports that go out by mail.
import { writeFile } from "node:fs/promises";
import { extname } from "node:path";
import type { ReportMailView } from "./routes/report-mails.ts";
import {
  mailedReports,
  type ReportFormat,
  reportFormats,
  reportKeys,
  reportNames,
} from "../../domain/report.ts";
import { mailSpans } from "../../domain/report-mail.ts";
import { cellsOf } from "./cells.ts";
import { reportFile } from "./files.ts";
import type { ReportTable } from "./table.ts";
import { type Language, say } from "../../words/index.ts";
import type { Cli, Context, Output, RunCommand } from "../../cli/context.ts";
import { listed } from "../../cli/input.ts";
import { table } from "../../cli/table.ts";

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
        .option("below", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.report-below"),
        })
        .option("as", { choices: reportFormats, describe: say(language, "cli.option.as") })
        .option("out", { type: "string", requiresArg: true, describe: say(language, "cli.option.out") }),
    run(async (context, { name, as, out, ...asked }) => {
      const query = Object.fromEntries(
        (["from", "to", "by", "user", "department", "below"] as const).flatMap((key) =>
          asked[key] === undefined ? [] : [[key, asked[key]]],
        ),
      );
      const value = await context.client.call("GET /api/v1/reports/{report}", {
        params: { report: name },
        query,
      });
      const report = value as ReportTable;
      if (as === undefined && out === undefined) return { value, lines: linesOf(context, report) };
      const format = as ?? formatOf(out ?? "");
      const body = await reportFile({ table: report, as: format, language: context.language, site: "" });
      if (out === undefined)
        return {
          value,
          lines: format === "csv" ? [Buffer.from(body).toString().trimEnd()] : linesOf(context, report),
        };
      await writeFile(out, body);
      return {
        value: { file: out, rows: report.rows.length },
        lines: [say(context.language, "cli.reported", { file: out })],
      };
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
        return { value: { mails }, lines: mailLines(context, mails) };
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
      run(async (context, { name, to, heads, every, as }) => {
        const body = { report: name, to: listed(to), heads, span: every, as };
        const mail = await context.client.call("POST /api/v1/report-mails", { body });
        return { value: mail, lines: mailLines(context, [mail]) };
      }),
    )
    .command("send <mail>", say(language, "cli.help.report.send"), ofMail, run(sendNow))
    .command(
      "stop <mail>",
      say(language, "cli.help.report.stop"),
      ofMail,
      run(async (context, { mail }) => {
        const value = await context.client.call("DELETE /api/v1/report-mails/{mail}", { params: { mail } });
        return { value, lines: [say(context.language, "cli.report.stopped")] };
      }),
    );

const ofMail = (y: Cli) => y.positional("mail", { type: "string", demandOption: true, describe: "ID" });

async function sendNow({ client, language }: Context, { mail }: { readonly mail: string }): Promise<Output> {
  const value = await client.call("POST /api/v1/report-mails/{mail}/send", { params: { mail } });
  return { value, lines: [say(language, "report.mail.sent", { n: value.mails })] };
}

const mailLines = ({ language }: Context, mails: readonly ReportMailView[]): string[] =>
  table(
    [
      "ID",
      say(language, "menu.reports"),
      say(language, "report.mail.span"),
      say(language, "report.mail.as"),
      say(language, "report.mail.to"),
    ],
    mails.map(({ id, report, span, as, to, heads }) => [
      id,
      say(language, `report.${report}`),
      say(language, `report.mail.span.${span}`),
      say(language, `report.file.${as}`),
      [...to, ...(heads ? [say(language, "report.mail.heads")] : [])].join(", "),
    ]),
  );

/** Picks the format of a report by the ending of the file's name; CSV where none fits. */
const formatOf = (file: string): ReportFormat =>
  reportFormats.find((format) => extname(file).toLowerCase() === `.${format}`) ?? "csv";

function linesOf(context: Context, report: ReportTable): string[] {
  const { columns, rows, total, notes } = report;
  const shown = table(
    columns.map(({ head }) => head),
    [...rows, total].map((row) => cellsOf(context.language, report, row)),
    columns.map(({ kind }) => (kind === "text" ? "left" : "right")),
  );
  return [...shown, ...notes];
}
