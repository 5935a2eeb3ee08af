// Commands `till`: the cash desk.
import type { Argv } from "yargs";
import type { TillLineView, TillView } from "./routes.ts";
import { defined } from "../../domain/defined.ts";
import type { TillName } from "../../domain/ids.ts";
import { type Money, money } from "../../domain/money.ts";
import { payForms } from "../../domain/till.ts";
import { type Language, say } from "../../words/index.ts";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../cli/context.ts";
import { amountOf } from "../../cli/amounts.ts";
import { table } from "../../cli/table.ts";

export const tillCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["till", "tills"], say(language, "cli.help.till"), (till) =>
    atDesk(settings(till, run, language), run, language).demandCommand(1, say(language, "cli.usage.verb")),
  );

const named = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
const keyed = <T>(y: Argv<T>, language: Language) =>
  y.option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") });
const counted = <T>(y: Argv<T>, language: Language) =>
  y
    .option("cash", { type: "string", requiresArg: true, describe: say(language, "cli.option.till-cash") })
    .option("cheque", {
      type: "string",
      requiresArg: true,
      describe: say(language, "cli.option.till-cheque"),
    })
    .option("card", { type: "string", requiresArg: true, describe: say(language, "cli.option.till-card") });

type AmountOptions = Readonly<Partial<Record<(typeof payForms)[number], string | undefined>>>;
const amounts = (context: Context, typed: AmountOptions): Partial<Record<(typeof payForms)[number], Money>> =>
  Object.fromEntries(
    payForms.flatMap((form) => (typed[form] === undefined ? [] : [[form, amountOf(context, typed[form])]])),
  );

const params = (name: string) => ({ till: name as TillName });
const shown = (context: Context, amount: number): string => context.money(money(amount));

function settings(till: Cli, run: RunCommand, language: Language): Cli {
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
              : tills.map((one) => holds(context, one)),
        };
      }),
    )
    .command(
      ["add <name>", "set <name>"],
      say(language, "cli.help.till.add"),
      (y) =>
        named(y)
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
      run(async (context, { name, title, most, "most-a-day": mostADay, "pays-out": paysOut, here }) => {
        const body = {
          ...defined({ title }),
          ...(most === undefined ? {} : { mostHeld: amountOf(context, most) }),
          ...(mostADay === undefined ? {} : { mostADay: amountOf(context, mostADay) }),
          ...defined({ paysOut }),
          ...(here ? { here: true as const } : {}),
        };
        const value = await context.client.call("PUT /api/v1/tills/{till}", { params: params(name), body });
        return { value, lines: [say(context.language, "cli.till.set", { name })] };
      }),
    )
    .command(
      "remove <name>",
      say(language, "cli.help.till.remove"),
      named,
      run(async (context, { name }) => ({
        value: await context.client.call("DELETE /api/v1/tills/{till}", { params: params(name) }),
        lines: [say(context.language, "cli.till.removed", { name })],
      })),
    );
}

function atDesk(till: Cli, run: RunCommand, language: Language): Cli {
  return payments(till, run, language)
    .command(
      "open <name>",
      say(language, "cli.help.till.open"),
      (y) =>
        keyed(named(y), language)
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
          float: amountOf(context, float),
          ...(topped === undefined ? {} : { topped: amountOf(context, topped) }),
        };
        const value = await context.client.call("POST /api/v1/tills/{till}/opening", {
          ...asked(context, name, key),
          body,
        });
        return {
          value,
          lines: [say(context.language, "cli.till.opened", { name, float: shown(context, body.float) })],
        };
      }),
    )
    .command(
      "deposit <name>",
      say(language, "cli.help.till.deposit"),
      (y) => counted(keyed(named(y), language), language),
      run(async (context, { name, key, ...typed }) => {
        const body = amounts(context, typed);
        const value = await context.client.call("POST /api/v1/tills/{till}/deposits", {
          ...asked(context, name, key),
          body,
        });
        return { value, lines: [holds(context, value)] };
      }),
    )
    .command(
      "count <name>",
      say(language, "cli.help.till.count"),
      named,
      run(async (context, { name }) => {
        const value = await tillNamed(context, name);
        return { value: value.held, lines: [holds(context, value)] };
      }),
    )
    .command(
      "close <name>",
      say(language, "cli.help.till.close"),
      (y) =>
        counted(keyed(named(y), language), language).option("left", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.till-left"),
        }),
      run(async (context, { name, key, left, ...typed }) => {
        const body = {
          ...amounts(context, typed),
          ...(left === undefined ? {} : { left: amountOf(context, left) }),
        };
        const value = await context.client.call("POST /api/v1/tills/{till}/count", {
          ...asked(context, name, key),
          body,
        });
        return {
          value,
          lines: [say(context.language, "cli.till.closed", { name, left: shown(context, value.held.cash) })],
        };
      }),
    )
    .command(
      "lines <name>",
      say(language, "cli.help.till.lines"),
      (y) =>
        named(y).option("closings", { type: "boolean", describe: say(language, "cli.option.till-closings") }),
      run((context, { name, closings = false }) => lines(context, name, closings)),
    );
}

function payments(till: Cli, run: RunCommand, language: Language): Cli {
  return till
    .command(
      "pay <name> <login> <amount>",
      say(language, "cli.help.till.pay"),
      (y) =>
        keyed(named(y), language)
          .positional("login", { type: "string", demandOption: true })
          .positional("amount", { type: "string", demandOption: true })
          .option("form", {
            choices: payForms,
            requiresArg: true,
            describe: say(language, "cli.option.till-form"),
          }),
      run(async (context, { name, login, amount: typed, form = "cash", key }) => {
        const amount = amountOf(context, typed);
        const body = { login, amount, form };
        const value = await context.client.call("POST /api/v1/tills/{till}/payments", {
          ...asked(context, name, key),
          body,
        });
        const told = {
          receipt: value.receipt,
          login,
          amount: context.money(amount),
          balance: shown(context, value.balance),
        };
        return { value, lines: [say(context.language, "cli.till.paid", told)] };
      }),
    )
    .command(
      "pay-out <name> <login> <amount>",
      say(language, "cli.help.till.pay-out"),
      (y) =>
        keyed(named(y), language)
          .positional("login", { type: "string", demandOption: true })
          .positional("amount", { type: "string", demandOption: true })
          .option("reason", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.reason"),
          }),
      run(async (context, { name, login, amount, reason, key }) => {
        const body = { login, amount: amountOf(context, amount), reason };
        const value = await context.client.call("POST /api/v1/tills/{till}/payouts", {
          ...asked(context, name, key),
          body,
        });
        const told = {
          receipt: value.receipt,
          login,
          amount: context.money(body.amount),
          balance: shown(context, value.balance),
        };
        return { value, lines: [say(context.language, "cli.till.paid", told)] };
      }),
    )
    .command(
      "undo <name> <receipt>",
      say(language, "cli.help.till.undo"),
      (y) =>
        named(y)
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
          params: params(name),
          body,
        });
        return {
          value,
          lines: [
            say(context.language, "cli.till.back", {
              receipt: value.receipt,
              balance: shown(context, value.balance),
            }),
          ],
        };
      }),
    );
}

const asked = (context: Context, name: string, key: string | undefined) => ({
  params: params(name),
  once: key ?? context.newKey(),
});

/** Returns the id of a receipt's row. Of a number that stands twice the operator has to name the row. */
async function findPayment(context: Context, name: string, receipt: string): Promise<string> {
  const { receipts } = await context.client.call("GET /api/v1/tills/{till}/receipts", {
    params: params(name),
    query: { receipt },
  });
  const payments = receipts.filter(({ amount }) => amount > 0);
  const choices = payments
    .map(({ id, login, amount }) => `${id} (${login}, ${shown(context, amount)})`)
    .join(", ");
  if (payments.length > 1) throw new Usage(say(context.language, "cli.till.doubled", { receipt, choices }));
  return payments[0]?.id ?? receipt;
}

async function tillNamed(context: Context, name: string): Promise<TillView> {
  const { tills } = await context.client.call("GET /api/v1/tills", {});
  const till = tills.find((one) => one.name === name);
  if (!till) throw new Usage(say(context.language, "cli.till.none"));
  return till;
}

const holds = (context: Context, { name, held }: TillView): string =>
  say(context.language, "cli.till.holds", {
    name,
    cash: shown(context, held.cash),
    cheque: shown(context, held.cheque),
    card: shown(context, held.card),
  });

async function lines(context: Context, name: string, closings: boolean): Promise<Output> {
  const value = await context.client.call("GET /api/v1/tills/{till}/lines", {
    params: params(name),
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
    counted: work,
    by,
  }: TillLineView): string[] => {
    const amount = closing ? closing.taken - closing.back : work ? work.taken - work.back : sum(forms ?? {});
    const what = closing
      ? `${say(language, `till.span.${closing.span}`)} ${closing.start}`
      : say(language, `till.act.${act}`);
    return [
      `${line}`,
      context.date(at),
      what,
      skipped ? `${receipt} (${say(language, "till.skipped", { n: skipped })})` : receipt,
      by,
      shown(context, amount),
    ];
  };
  const heads = [
    "",
    "cli.head.date",
    "cli.till.head.act",
    "cli.till.head.receipt",
    "cli.head.name",
    "cli.head.amount",
  ] as const;
  const head = heads.map((key) => (key === "" ? "#" : say(language, key)));
  return {
    value,
    lines: table(head, value.lines.map(row), ["right", "left", "left", "left", "left", "right"]),
  };
}

const sum = (forms: Readonly<Partial<Record<string, number>>>): number =>
  Object.values(forms).reduce<number>((all, one = 0) => all + one, 0);
