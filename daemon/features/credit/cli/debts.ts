// Commands `debt`: list, settle or write off the debts of guests and of people who left.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";

export const debtCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("debt", say(language, "cli.help.debt"), (debt) => debtVerbs(debt, run, language));

function debtVerbs(debt: Cli, run: RunCommand, language: Language): Cli {
  const withDebtorOptions = (y: Cli) =>
    y
      .positional("login", { type: "string", demandOption: true })
      .option("amount", {
        type: "string",
        requiresArg: true,
        describe: say(language, "cli.option.debt-amount"),
      })
      .option("reason", {
        type: "string",
        demandOption: true,
        requiresArg: true,
        describe: say(language, "debts.reason"),
      })
      .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") });
  return debt
    .command(
      "list",
      say(language, "cli.help.debt.list"),
      (y) => y.option("all", { type: "boolean", default: false, describe: say(language, "debts.all") }),
      run((context, { all }) => listDebts(context, all)),
    )
    .command(
      "paid <login>",
      say(language, "cli.help.debt.paid"),
      withDebtorOptions,
      run((context, args) => settleDebt(context, "paid", args)),
    )
    .command(
      "write-off <login>",
      say(language, "cli.help.debt.write-off"),
      withDebtorOptions,
      run((context, args) => settleDebt(context, "written-off", args)),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
}

async function listDebts(context: Context, all: boolean): Promise<Output> {
  const { language } = context;
  const value = await context.client.call("GET /api/v1/debts", { query: { all } });
  if (value.count === 0) return { value, lines: [say(language, "debts.none")] };
  const heads = [
    "cli.head.login",
    "cli.head.name",
    "debts.standing",
    "payments.amount",
    "cli.head.id",
  ] as const;
  const rows = value.people.map(({ login, name, standing, amount, id }) => [
    login,
    name,
    say(language, `debts.standing.${standing}`),
    context.money(amount),
    id,
  ]);
  const lines = formatTable(
    heads.map((key) => say(language, key)),
    rows,
    ["left", "left", "left", "right", "left"],
  );
  const more =
    value.count > rows.length ? [say(language, "cli.and-more", { n: value.count - rows.length })] : [];
  return {
    value,
    lines: [
      ...lines,
      ...more,
      say(language, "debts.total", { n: value.count, amount: context.money(value.total) }),
    ],
  };
}

interface SettlementOptions {
  readonly login: string;
  readonly amount: string | undefined;
  readonly reason: string;
  readonly key: string | undefined;
}

async function settleDebt(
  context: Context,
  settlement: "paid" | "written-off",
  options: SettlementOptions,
): Promise<Output> {
  const { language } = context;
  const {
    id,
    login,
    debt = 0,
  } = await context.client.call("GET /api/v1/users/{login}", { params: { login: options.login } });
  const amount = options.amount === undefined ? debt : parseAmountArgument(context, options.amount);
  if (amount === 0 && debt === 0)
    return { value: { settled: 0 }, lines: [say(language, "cli.no-debt", { login })], code: 1 };
  const value = await context.client.call("POST /api/v1/debts/settlements", {
    body: { people: [{ id, amount }], how: settlement, reason: options.reason },
    once: options.key ?? context.newKey(),
  });
  if (value.failed.length > 0)
    return { value, lines: value.failed.map((each) => say(language, "payouts.failed", each)), code: 1 };
  return {
    value,
    lines: [say(language, `debts.${settlement}.done`, { amount: context.money(value.amount) })],
  };
}
