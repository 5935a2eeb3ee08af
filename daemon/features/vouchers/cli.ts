// The `voucher` commands: create, import, list and redeem vouchers, which are cards that add credit once.

import { parseAmountArgument } from "../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../cli/context.ts";
import { formatSkippedInput, readFileArgument } from "../../cli/list-files.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { parseUntil } from "../../cli/until.ts";
import { creditOrigins, newCreditOrigins } from "../../domain/money/credit-origin.ts";
import { defined } from "../../domain/defined.ts";
import { money } from "../../domain/money/money.ts";
import { dateOrders } from "../../runtime/sheets/cells.ts";
import { type Language, say } from "../../words/index.ts";

export const voucherCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["voucher", "vouchers"], say(language, "cli.help.voucher"), (voucher) =>
    addImportSubcommand(addBatchSubcommands(voucher, run, language), run, language)
      .command(
        "redeem <code>",
        say(language, "cli.help.voucher.redeem"),
        (y) =>
          y
            .positional("code", { type: "string", demandOption: true })
            .option("user", {
              type: "string",
              demandOption: true,
              requiresArg: true,
              describe: say(language, "cli.option.voucher-user"),
            })
            .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") }),
        run(async (context, { code, user, key }) => {
          const request = { params: { login: user }, body: { code }, once: key ?? context.newKey() };
          const value = await context.client.call("POST /api/v1/users/{login}/vouchers", request);
          const facts = {
            login: user,
            amount: context.money(money(value.amount)),
            balance: context.money(money(value.balance)),
          };
          return { value, lines: [say(context.language, "cli.voucher.redeemed", facts)] };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

const withBatchArgument = (y: Cli) => y.positional("batch", { type: "string", demandOption: true });

function addBatchSubcommands(voucher: Cli, run: RunCommand, language: Language): Cli {
  return voucher
    .command(
      "make <count>",
      say(language, "cli.help.voucher.make"),
      (y) =>
        y
          .positional("count", { type: "string", demandOption: true })
          .option("amount", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.voucher-amount"),
          })
          .option("credit-as", {
            choices: newCreditOrigins,
            requiresArg: true,
            describe: say(language, "cli.option.voucher-credit-as"),
          })
          .option("until", { type: "string", requiresArg: true, describe: say(language, "cli.option.until") })
          .option("title", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.voucher-title"),
          }),
      run(async (context, args) => {
        const { count, amount, until, title = say(context.language, "voucher.title") } = args;
        const endsAt = until === undefined ? undefined : parseUntil(context, until);
        const terms = defined({ endsAt, creditAs: args["credit-as"] });
        const body = { title, amount: parseAmountArgument(context, amount), count: Number(count), ...terms };
        const value = await context.client.call("POST /api/v1/vouchers", { body });
        return { value, lines: value.codes };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.voucher.list"),
      (y) => y,
      run((context) => listBatches(context)),
    )
    .command(
      "end <batch>",
      say(language, "cli.help.voucher.end"),
      withBatchArgument,
      run(async (context, { batch: id }) => {
        const value = await context.client.call("DELETE /api/v1/vouchers/{batch}", { params: { batch: id } });
        return { value, lines: [say(context.language, "cli.voucher.ended", { title: value.title })] };
      }),
    )
    .command(
      "sheets <batch> <file>",
      say(language, "cli.help.voucher.sheets"),
      (y) => withBatchArgument(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { batch: id, file }) => {
        await context.client.save("GET /api/v1/vouchers/{batch}/sheets", { params: { batch: id } }, file);
        return { value: { file }, lines: [say(context.language, "cli.voucher.written", { file })] };
      }),
    );
}

function addImportSubcommand(voucher: Cli, run: RunCommand, language: Language): Cli {
  return voucher.command(
    "import <file>",
    say(language, "cli.help.voucher.import"),
    (y) =>
      y
        .positional("file", { type: "string", demandOption: true })
        .option("title", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.voucher-title"),
        })
        .option("columns", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.voucher-columns"),
        })
        .option("dates", {
          choices: dateOrders,
          requiresArg: true,
          describe: say(language, "cli.option.voucher-dates"),
        })
        .option("credit-as", {
          choices: creditOrigins,
          requiresArg: true,
          describe: say(language, "cli.option.voucher-import-as"),
        })
        .option("dry-run", { type: "boolean", describe: say(language, "cli.option.dry-run") }),
    run(async (context, { file, title, columns, dates, "credit-as": creditAs, "dry-run": dryRun }) => {
      const document = await readFileArgument(context, file);
      const query = defined({ columns, dates });
      const value = dryRun
        ? await context.client.call("POST /api/v1/vouchers/preview", { document, query })
        : await context.client.call("POST /api/v1/vouchers/file", {
            document,
            query: { ...query, ...defined({ title, creditAs }) },
          });
      const { count, open: total } =
        "batch" in value ? value.batch : { count: value.count, open: value.total };
      const lines = [
        say(context.language, dryRun ? "voucher.would" : "voucher.brought", { n: count }),
        `${say(context.language, "import.voucher.sum")}: ${context.money(total)}`,
        ...formatSkippedInput(context.language, value.ignored, value.problems),
      ];
      return { value, lines };
    }),
  );
}

async function listBatches(context: Context): Promise<Output> {
  const value = await context.client.call("GET /api/v1/vouchers", {});
  const rows = value.batches.map(({ id, title, amount, count, used, endsAt, creditAs }) => [
    id,
    title,
    amount === undefined ? "" : context.money(money(amount)),
    `${used} / ${count}`,
    endsAt === undefined ? "" : context.date(endsAt),
    say(context.language, `voucher.origin.${creditAs}`),
  ]);
  const { language } = context;
  const head = [
    "ID",
    say(language, "voucher.title"),
    say(language, "cli.head.amount"),
    say(language, "voucher.used"),
    say(language, "guest.slip.until"),
    say(language, "voucher.origin"),
  ];
  return {
    value,
    lines:
      rows.length === 0
        ? [say(language, "cli.voucher.none")]
        : formatTable(head, rows, ["left", "left", "right", "right", "left", "left"]),
  };
}
