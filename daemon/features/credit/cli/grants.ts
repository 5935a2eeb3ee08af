// Commands `grant`: free credit that expires, given once to a person or regularly to a group's members.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { spans } from "../../../domain/calendar.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money/money.ts";
import { type Language, say } from "../../../words/index.ts";
import type { GrantPlanView } from "../routes/grants.ts";
import { parseDay } from "./credit-options.ts";
import { giftCommand } from "./gifts.ts";
import { withMovementOptions } from "./top-ups.ts";

export const grantCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("grant", say(language, "cli.help.grant"), (grant) =>
    grantVerbs(giftCommand(grant, run, language), run, language),
  );

const grantVerbs = (grant: Cli, run: RunCommand, language: Language): Cli =>
  grant
    .command(
      "add <login> <amount>",
      say(language, "cli.help.grant.add"),
      (y) =>
        withMovementOptions(y, language).option("until", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.grant-until"),
        }),
      run(async (context, { login, amount, until: typedDay, reason, key }) => {
        const granted = parseAmountArgument(context, amount);
        const { balance, until } = await context.client.call("POST /api/v1/users/{login}/grants", {
          params: { login },
          body: { amount: granted, reason, ...defined({ until: parseDay(context, typedDay) }) },
          once: key ?? context.newKey(),
        });
        const values = { login, amount: context.money(granted), day: until, balance: context.money(balance) };
        return {
          value: { login, amount: granted, until, balance },
          lines: [say(context.language, "cli.granted", values)],
        };
      }),
    )
    .command(
      "set <group> <amount>",
      say(language, "cli.help.grant.set"),
      (y) =>
        withGroup(y)
          .positional("amount", { type: "string", demandOption: true })
          .option("period", {
            choices: spans,
            default: "month" as const,
            describe: say(language, "cli.option.period"),
          })
          .option("adds", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.grant-adds"),
          }),
      run(async (context, args) => {
        const amount = parseAmountArgument(context, args.amount);
        const body = { amount, span: args.period, adds: args.adds };
        const value = await context.client.call("PUT /api/v1/grants/{group}", {
          params: { group: args.group },
          body,
        });
        return {
          value,
          lines: [
            say(context.language, "cli.grant-set", { name: args.group, amount: context.money(amount) }),
          ],
        };
      }),
    )
    .command(
      "list",
      say(language, "cli.help.grant.list"),
      (y) => y,
      run(async (context) => formatGrantPlans(context, await context.client.call("GET /api/v1/grants", {}))),
    )
    .command(
      "remove <group>",
      say(language, "cli.help.grant.remove"),
      withGroup,
      run(async (context, { group: name }) => {
        const value = await context.client.call("DELETE /api/v1/grants/{group}", { params: { group: name } });
        return { value, lines: [say(context.language, "cli.grant-removed", { name })] };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

const withGroup = (y: Cli) => y.positional("group", { type: "string", demandOption: true });

function formatGrantPlans(context: Context, value: { readonly plans: readonly GrantPlanView[] }): Output {
  const { language } = context;
  const head = (["group", "amount", "span", "next"] as const).map((column) =>
    say(language, `grant.head.${column}`),
  );
  const rows = value.plans.map(({ group: name, amount, span, next }) => [
    name,
    context.money(money(amount)),
    say(language, `quota.span.${span}`),
    next,
  ]);
  return { value, lines: rows.length === 0 ? [say(language, "cli.no-grants")] : formatTable(head, rows) };
}
