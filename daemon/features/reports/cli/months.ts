// The `month` commands: close a month, and get its statements and its journal.
import { extname } from "node:path";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { monthPattern } from "../../../domain/money/closed-month.ts";
import { reportFormats } from "../../../domain/reports/report.ts";
import { formatMonth } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { BudgetStatementsView } from "../routes/budget-statements.ts";

const required = { type: "string", demandOption: true } as const;

export const monthCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("month", say(language, "cli.help.month"), (verbs) =>
    verbs
      .command(
        "close <month>",
        say(language, "cli.help.month.close"),
        (y) => y.positional("month", required),
        run(async (context, { month }) => {
          const params = parseMonth(context, month);
          return describe(
            context,
            await context.client.call("PUT /api/v1/closed-months/{month}", { params }),
          );
        }),
      )
      .command(
        "show [month]",
        say(language, "cli.help.month.show"),
        (y) => y.positional("month", { type: "string" }),
        run(async (context, { month }) => {
          const query = month === undefined ? {} : parseMonth(context, month);
          return describe(context, await context.client.call("GET /api/v1/budget-statements", { query }));
        }),
      )
      .command(
        "statement <number> <file>",
        say(language, "cli.help.month.statement"),
        (y) => y.positional("number", required).positional("file", required),
        run(async (context, { number, file }) => {
          const request = { params: { number }, query: { as: parseFormat(context, file, reportFormats) } };
          await context.client.save("GET /api/v1/budget-statements/{number}/file", request, file);
          return describeSaved(context, file);
        }),
      )
      .command(
        "journal <month> <file>",
        say(language, "cli.help.month.journal"),
        (y) => y.positional("month", required).positional("file", required),
        run(async (context, { month, file }) => {
          const query = { as: parseFormat(context, file, ["csv", "xlsx"] as const) };
          const request = { params: parseMonth(context, month), query };
          await context.client.save("GET /api/v1/closed-months/{month}/journal", request, file);
          return describeSaved(context, file);
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

function parseMonth({ language }: Context, text: string): { month: string } {
  if (!monthPattern.test(text)) throw new UsageError(say(language, "cli.usage.month", { text }));
  return { month: text };
}

function parseFormat<F extends string>({ language }: Context, file: string, formats: readonly F[]): F {
  const format = formats.find((each) => extname(file).toLowerCase() === `.${each}`);
  if (format) return format;
  const endings = formats.map((each) => `.${each}`).join(", ");
  throw new UsageError(say(language, "cli.usage.file-ending", { endings }));
}

const describeSaved = ({ language }: Context, file: string): Output => ({
  value: { file },
  lines: [say(language, "cli.month.saved", { file })],
});

const textColumns = ["number", "budget", "code"] as const;
const amountColumns = ["opening", "allocated", "charged", "refunded", "closing"] as const;

function describe(context: Context, value: BudgetStatementsView): Output {
  const { language } = context;
  const { month, closable, statements, silentBoxes } = value;
  const table = formatTable(
    [...textColumns, ...amountColumns].map((name) => say(language, `statement.column.${name}`)),
    statements.map((each) => [
      each.number,
      each.title,
      each.code ?? "",
      ...amountColumns.map((name) => context.money(each[name])),
    ]),
    [...textColumns.map(() => "left" as const), ...amountColumns.map(() => "right" as const)],
  );
  const lines = [
    month === undefined
      ? say(language, "statement.none")
      : say(language, "statement.closed", { month: formatMonth(language, month) }),
    ...(statements.length > 0 ? table : []),
    ...silentBoxes.map((name) => say(language, "statement.note.silent", { name })),
    ...(closable === undefined ? [] : [say(language, "cli.month.closable", { month: closable })]),
  ];
  return { value, lines };
}
