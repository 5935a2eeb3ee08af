// The `till` commands: set up tills, open and close them, and take payments.
import type { Argv } from "yargs";
import { mentionOlder } from "../../cli/all-pages.ts";
import { parseAmountArgument } from "../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../cli/context.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { defined } from "../../domain/defined.ts";
import type { TillName } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money/money.ts";
import { payForms } from "../../domain/money/till.ts";
import { type Language, say } from "../../words/index.ts";
import type { TillLineView, TillView } from "./routes.ts";

export const tillCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["till", "tills"], say(language, "cli.help.till"), (till) =>
    addDeskSubcommands(addSettingSubcommands(till, run, language), run, language).demandCommand(
      1,
      say(language, "cli.usage.verb"),
    ),
  );

const withNameArgument = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const withKeyOption = <T>(y: Argv<T>, language: Language) =>
  y.option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") });
const withAmountOptions = <T>(y: Argv<T>, language: Language) =>
  y
    .option("cash", { type: "string", requiresArg: true, describe: say(language, "cli.option.till-cash") })
    .option("cheque", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.till-cheque"),
    })
    .option("card", { type: "string", requiresArg: true, describe: say(language, "cli.option.till-card") });

type AmountOptions = Readonly<Partial<Record<(typeof payForms)[number], string | undefined>>>;
const parseAmounts = (
  context: Context,
  options: AmountOptions,
): Partial<Record<(typeof payForms)[number], Money>> =>
  Object.fromEntries(
    payForms.flatMap((form) =>
      options[form] === undefined ? [] : [[form, parseAmountArgument(context, options[form])]],
    ),
  );

const toTillParams = (name: string) => ({ till: name as TillName });
const formatAmount = (context: Context, amount: number): string => context.money(money(amount));

function addSettingSubcommands(till: Cli, run: RunCommand, language: Language): Cli {
  return till
    .command(
      "list",
      say(language, "cli.help.till.list"),
      (y) => y,
      run(async (context) => {
        const { tills } = await context.client.call("GET /api/v1/tills", {});
        return {
          value: { tills },
          lines:
            tills.length === 0
              ? [say(context.language, "cli.till.none")]
              : tills.map((each) => describeContents(context, each)),
        };
      }),
    )
    .command(
      ["add <name>", "set <name>"],
      say(language, "cli.help.till.add"),
      (y) =>
        withNameArgument(y)
          .option("title", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.till-title"),
          })
          .option("most", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.till-most"),
          })
          .option("most-a-day", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.till-day"),
          })
          .option("pays-out", { type: "boolean", describe: say(language, "cli.option.till-pays-out") })
          .option("here", { type: "boolean", describe: say(language, "cli.option.till-here") }),
      run(async (context, { name, title, most, "most-a-day": dailyLimit, "pays-out": paysOut, here }) => {
        const body = {
          ...defined({ title }),
          ...(most === undefined ? {} : { mostHeld: parseAmountArgument(context, most) }),
          ...(dailyLimit === undefined ? {} : { mostADay: parseAmountArgument(context, dailyLimit) }),
          ...defined({ paysOut }),
          ...(here ? { here: true as const } : {}),
        };
        const value = await context.client.call("PUT /api/v1/tills/{till}", {
          params: toTillParams(name),
          body,
        });
        return { value, lines: [say(context.language, "cli.till.set", { name })] };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.till.remove"),
      withNameArgument,
      run(async (context, { name }) => ({
        value: await context.client.call("DELETE /api/v1/tills/{till}", { params: toTillParams(name) }),
        lines: [say(context.language, "cli.till.removed", { name })],
      })),
    );
}

function addDeskSubcommands(till: Cli, run: RunCommand, language: Language): Cli {
  return addPaymentSubcommands(till, run, language)
    .command(
      "open <name>",
      say(language, "cli.help.till.open"),
      (y) =>
        withKeyOption(withNameArgument(y), language)
          .option("float", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.till-float"),
          })
          .option("topped", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.till-topped"),
          }),
      run(async (context, { name, float = "0", topped, key }) => {
        const body = {
          float: parseAmountArgument(context, float),
          ...(topped === undefined ? {} : { topped: parseAmountArgument(context, topped) }),
        };
        const value = await context.client.call("POST /api/v1/tills/{till}/opening", {
          ...buildRequestBase(context, name, key),
          body,
        });
        return {
          value,
          lines: [
            say(context.language, "cli.till.opened", { name, float: formatAmount(context, body.float) }),
          ],
        };
      }),
    )
    .command(
      "deposit <name>",
      say(language, "cli.help.till.deposit"),
      (y) => withAmountOptions(withKeyOption(withNameArgument(y), language), language),
      run(async (context, { name, key, ...amountOptions }) => {
        const body = parseAmounts(context, amountOptions);
        const value = await context.client.call("POST /api/v1/tills/{till}/deposits", {
          ...buildRequestBase(context, name, key),
          body,
        });
        return { value, lines: [describeContents(context, value)] };
      }),
    )
    .command(
      "count <name>",
      say(language, "cli.help.till.count"),
      withNameArgument,
      run(async (context, { name }) => {
        const value = await fetchTill(context, name);
        return { value: value.held, lines: [describeContents(context, value)] };
      }),
    )
    .command(
      "close <name>",
      say(language, "cli.help.till.close"),
      (y) =>
        withAmountOptions(withKeyOption(withNameArgument(y), language), language).option("left", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.till-left"),
        }),
      run(async (context, { name, key, left, ...amountOptions }) => {
        const body = {
          ...parseAmounts(context, amountOptions),
          ...(left === undefined ? {} : { left: parseAmountArgument(context, left) }),
        };
        const value = await context.client.call("POST /api/v1/tills/{till}/count", {
          ...buildRequestBase(context, name, key),
          body,
        });
        return {
          value,
          lines: [
            say(context.language, "cli.till.closed", { name, left: formatAmount(context, value.held.cash) }),
          ],
        };
      }),
    )
    .command(
      "lines <name>",
      say(language, "cli.help.till.lines"),
      (y) =>
        withNameArgument(y).option("closings", {
          type: "boolean",
          describe: say(language, "cli.option.till-closings"),
        }),
      run((context, { name, closings = false }) => listTillLines(context, name, closings)),
    );
}

function addPaymentSubcommands(till: Cli, run: RunCommand, language: Language): Cli {
  return till
    .command(
      "pay <name> <login> <amount>",
      say(language, "cli.help.till.pay"),
      (y) =>
        withKeyOption(withNameArgument(y), language)
          .positional("login", { type: "string", demandOption: true })
          .positional("amount", { type: "string", demandOption: true })
          .option("form", {
            choices: payForms,
            requiresArg: true,
            describe: say(language, "cli.option.till-form"),
          }),
      run(async (context, { name, login, amount: amountText, form = "cash", key }) => {
        const amount = parseAmountArgument(context, amountText);
        const body = { login, amount, form };
        const value = await context.client.call("POST /api/v1/tills/{till}/payments", {
          ...buildRequestBase(context, name, key),
          body,
        });
        const facts = {
          receipt: value.receipt,
          login,
          amount: context.money(amount),
          balance: formatAmount(context, value.balance),
        };
        return { value, lines: [say(context.language, "cli.till.paid", facts)] };
      }),
    )
    .command(
      "pay-out <name> <login> <amount>",
      say(language, "cli.help.till.pay-out"),
      (y) =>
        withKeyOption(withNameArgument(y), language)
          .positional("login", { type: "string", demandOption: true })
          .positional("amount", { type: "string", demandOption: true })
          .option("reason", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.reason"),
          }),
      run(async (context, { name, login, amount, reason, key }) => {
        const body = { login, amount: parseAmountArgument(context, amount), reason };
        const value = await context.client.call("POST /api/v1/tills/{till}/payouts", {
          ...buildRequestBase(context, name, key),
          body,
        });
        const facts = {
          receipt: value.receipt,
          login,
          amount: context.money(body.amount),
          balance: formatAmount(context, value.balance),
        };
        return { value, lines: [say(context.language, "cli.till.paid", facts)] };
      }),
    )
    .command(
      "undo <name> <receipt>",
      say(language, "cli.help.till.undo"),
      (y) =>
        withNameArgument(y)
          .positional("receipt", { type: "string", demandOption: true })
          .option("reason", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.reason"),
          }),
      run(async (context, { name, receipt, reason }) => {
        const payment = receipt.includes("/") ? receipt : await findPayment(context, name, receipt);
        const body = { payment, ...defined({ reason }) };
        const value = await context.client.call("POST /api/v1/tills/{till}/reversals", {
          params: toTillParams(name),
          body,
        });
        return {
          value,
          lines: [
            say(context.language, "cli.till.back", {
              receipt: value.receipt,
              balance: formatAmount(context, value.balance),
            }),
          ],
        };
      }),
    );
}

const buildRequestBase = (context: Context, name: string, key: string | undefined) => ({
  params: toTillParams(name),
  once: key ?? context.newKey(),
});

/**
 * Finds the id of the ledger row that records a receipt's payment. If two receipts have the same number, the
 * operator must give the ledger row's id instead of the receipt number.
 */
async function findPayment(context: Context, name: string, receipt: string): Promise<string> {
  const { receipts } = await context.client.call("GET /api/v1/tills/{till}/receipts", {
    params: toTillParams(name),
    query: { receipt },
  });
  const payments = receipts.filter(({ amount }) => amount > 0);
  const choices = payments
    .map(({ id, login, amount }) => `${id} (${login}, ${formatAmount(context, amount)})`)
    .join(", ");
  if (payments.length > 1)
    throw new UsageError(say(context.language, "cli.till.doubled", { receipt, choices }));
  return payments[0]?.id ?? receipt;
}

async function fetchTill(context: Context, name: string): Promise<TillView> {
  const { tills } = await context.client.call("GET /api/v1/tills", {});
  const till = tills.find((each) => each.name === name);
  if (!till) throw new UsageError(say(context.language, "cli.till.none"));
  return till;
}

const describeContents = (context: Context, { name, held }: TillView): string =>
  say(context.language, "cli.till.holds", {
    name,
    cash: formatAmount(context, held.cash),
    cheque: formatAmount(context, held.cheque),
    card: formatAmount(context, held.card),
  });

async function listTillLines(context: Context, name: string, closings: boolean): Promise<Output> {
  const value = await context.client.call("GET /api/v1/tills/{till}/lines", {
    params: toTillParams(name),
    query: { closings: String(closings) },
  });
  const { language } = context;
  const row = ({
    line,
    at,
    act,
    receipt = "",
    skipped,
    forms,
    closing,
    counted: session,
    difference,
    by,
  }: TillLineView): string[] => {
    const amount = closing
      ? closing.taken - closing.back
      : session
        ? session.taken - session.back
        : sumAmounts(forms ?? {});
    const label = closing
      ? `${say(language, `till.span.${closing.span}`)} ${closing.start}`
      : say(language, `till.act.${act}`);
    return [
      `${line}`,
      context.date(at),
      label,
      skipped ? `${receipt} (${say(language, "till.skipped", { n: skipped })})` : receipt,
      by,
      formatAmount(context, amount),
      ...(difference === undefined ? [] : [formatAmount(context, difference)]),
    ];
  };
  const heads = [
    "",
    "cli.head.date",
    "cli.till.head.act",
    "cli.till.head.receipt",
    "cli.head.name",
    "cli.head.amount",
    ...(closings ? (["till.act.difference"] as const) : []),
  ] as const;
  const head = heads.map((key) => (key === "" ? "#" : say(language, key)));
  return {
    value,
    lines: [
      ...formatTable(head, value.lines.map(row), ["right", "left", "left", "left", "left", "right", "right"]),
      ...mentionOlder(language, value),
    ],
  };
}

const sumAmounts = (forms: Readonly<Partial<Record<string, number>>>): number =>
  Object.values(forms).reduce<number>((total, amount = 0) => total + amount, 0);
