// Command `school-year`: starts a school year from one list of users, updating classes, people who leave,
// credit and page quotas.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { readFileArgument } from "../../../cli/list-files.ts";
import { parseUntil } from "../../../cli/until.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money/money.ts";
import { type Language, say } from "../../../words/index.ts";
import { parseCreditOptions, withCreditOptions } from "../../credit/cli.ts";
import { formatReading, parseReadingOptions, sendList, withReadingOptions } from "./list-reading.ts";
import { importWithSlips, withSlipOptions } from "./slips.ts";

export const schoolYearCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "school-year <file>",
    say(language, "cli.help.school-year"),
    (y) =>
      withSlipOptions(withReadingOptions(withCreditOptions(y, language), language), language)
        .positional("file", {
          type: "string",
          demandOption: true,
          describe: say(language, "cli.option.list"),
        })
        .option("group", {
          type: "string",
          demandOption: true,
          requiresArg: true,
          describe: say(language, "cli.option.year-group"),
        })
        .option("leave", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.year-leave"),
        })
        .option("credit", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.year-credit"),
        })
        .option("until", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.year-until"),
        })
        .option("pages", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.year-pages"),
        })
        .option("dry-run", { type: "boolean", default: false, describe: say(language, "cli.option.dry-run") })
        .implies("credit", "until"),
    run(async (context, { file, group, leave, credit, until, pages, "dry-run": dryRun, ...args }) => {
      const query = {
        group,
        ...(leave === undefined ? {} : { leave: parseUntil(context, leave) }),
        ...(credit === undefined ? {} : { amount: parseAmountArgument(context, credit) }),
        ...defined({ until }),
        ...(pages === undefined ? {} : { pages: Number(pages) }),
        ...parseReadingOptions(args),
        ...parseCreditOptions(context, args),
      };
      const { client } = context;
      const request = { document: await readFileArgument(context, file), query };
      const preview = () => client.call("POST /api/v1/school-year/preview", request);
      return importWithSlips(context, { ...args, dryRun }, async () => {
        const value = dryRun
          ? await sendList(context, preview, preview)
          : await sendList(context, () => client.call("POST /api/v1/school-year", request), preview);
        return {
          value,
          lines: [
            ...formatReading(language, value),
            ...formatYearOutcome(context, "leavers" in value ? value.leavers : value.left, value),
          ],
        };
      });
    }),
  );

interface YearOutcome {
  readonly added: number;
  readonly changed: number;
  readonly unchanged: number;
  readonly refused: readonly { readonly row: number; readonly why: string }[];
  readonly before: { readonly people: number; readonly credit: number };
  readonly after: { readonly people: number; readonly credit: number };
}

function formatYearOutcome(
  context: Context,
  leavers: number,
  { added, changed, unchanged, refused, ...sums }: YearOutcome,
): string[] {
  const { language } = context;
  return [
    say(language, "cli.import.would", { added, changed, unchanged }),
    `${say(language, "year.leavers")}: ${leavers}`,
    ...(["before", "after"] as const).map(
      (when) =>
        `${say(language, `year.${when}`)}: ${say(language, "cli.year", { people: sums[when].people, credit: context.money(money(sums[when].credit)) })}`,
    ),
    ...refused.map(({ row, why }) => `${say(language, "import.row", { row })} · ${why}`),
  ];
}
