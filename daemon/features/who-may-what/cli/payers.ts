// Command `payer`.

import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { parsePurseArgument } from "../../../cli/purses.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { money } from "../../../domain/money/money.ts";
import type { PayerOwner } from "../../../domain/limits/purse.ts";
import { type Language, say } from "../../../words/index.ts";
import { purseLabel } from "../../../words/purses.ts";

export const payerCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("payer", say(language, "cli.help.payer"), (payer) => payerVerbs(payer, run, language));

const payerVerbs = (payer: Cli, run: RunCommand, language: Language): Cli =>
  payer
    .command(
      "set <who> <payer>",
      say(language, "cli.help.payer.set"),
      (y) =>
        withOwner(y, language)
          .positional("payer", {
            type: "string",
            demandOption: true,
            describe: say(language, "cli.option.payer"),
          })
          .option("credit", {
            type: "boolean",
            default: true,
            describe: say(language, "cli.option.payer-credit"),
          }),
      run(async (context, { who, payer: typed, credit }) => {
        const pays = typed === "department" ? typed : parsePurseArgument(context, typed);
        const value = await context.client.call("PUT /api/v1/payers/{kind}/{name}", {
          params: parseOwner(context, who),
          body: { pays, allowsCredit: credit },
        });
        const facts = { name: value.name, payer: purseLabel(context.language, value.pays) };
        return { value, lines: [say(context.language, "cli.payer.set", facts)] };
      }),
    )
    .command(
      "remove <who>",
      say(language, "cli.help.payer.remove"),
      (y) => withOwner(y, language),
      run(async (context, { who }) => {
        const params = parseOwner(context, who);
        const value = await context.client.call("DELETE /api/v1/payers/{kind}/{name}", { params });
        return { value, lines: [say(context.language, "cli.payer.removed", { name: params.name })] };
      }),
    )
    .command("list", say(language, "cli.help.payer.list"), (y) => y, run(listPayers))
    .command(
      "show <login>",
      say(language, "cli.help.payer.show"),
      (y) => y.positional("login", { type: "string", demandOption: true }),
      run((context, { login }) => showPurses(context, login)),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const withOwner = (y: Cli, language: Language) =>
  y.positional("who", {
    type: "string",
    demandOption: true,
    describe: say(language, "cli.option.payer-who"),
  });

function parseOwner({ language }: Context, text: string): PayerOwner {
  const [, kind, name] = /^(user|group):\s*(\S.*)$/s.exec(text.trim()) ?? [];
  if (name === undefined) throw new UsageError(say(language, "cli.usage.payer", { text }));
  return { kind: kind === "user" ? "user" : "group", name };
}

async function listPayers({ client, language }: Context): Promise<Output> {
  const value = await client.call("GET /api/v1/payers", {});
  const head = (["who", "payer", "credit"] as const).map((column) => say(language, `payer.head.${column}`));
  const rows = value.payers.map(({ kind, name, pays, allowsCredit }) => [
    `${kind}:${name}`,
    purseLabel(language, pays),
    say(language, allowsCredit ? "payer.credit.allowed" : "payer.credit.forbidden"),
  ]);
  return { value, lines: rows.length === 0 ? [say(language, "cli.payer.none")] : formatTable(head, rows) };
}

async function showPurses(context: Context, login: string): Promise<Output> {
  const { client, language } = context;
  const value = await client.call("GET /api/v1/users/{login}/purses", { params: { login }, query: {} });
  const lines = value.purses.map(({ purse, title, spendable }) =>
    say(language, purse === value.preset ? "cli.payer.preset" : "cli.payer.choice", {
      payer: purseLabel(language, purse, title),
      amount: spendable === undefined ? say(language, "purse.unlimited") : context.money(money(spendable)),
    }),
  );
  return { value, lines };
}
