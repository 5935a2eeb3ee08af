// Command `payout`: lists the credit of people who left, and records that it was paid back.

import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Language, say } from "../../../words/index.ts";

export const payOutCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("payout", say(language, "cli.help.payout"), (payout) => payoutVerbs(payout, run, language));

const payoutVerbs = (payout: Cli, run: RunCommand, language: Language): Cli =>
  payout
    .command(
      "list",
      say(language, "cli.help.payout.list"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/pay-outs", {});
        const head = (["payments.person", "admin.name", "payments.amount"] as const).map((key) =>
          say(context.language, key),
        );
        const rows = value.people.map(({ login, name, amount }) => [login, name, context.money(amount)]);
        return {
          value,
          lines: rows.length === 0 ? [say(context.language, "cli.no-payouts")] : formatTable(head, rows),
        };
      }),
    )
    .command(
      "record <login>",
      say(language, "cli.help.payout.record"),
      (y) =>
        y
          .positional("login", { type: "string", demandOption: true })
          .option("reference", {
            type: "string",
            demandOption: true,
            requiresArg: true,
            describe: say(language, "cli.option.reference"),
          })
          .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") }),
      run(async (context, { login, reference, key }) => {
        const { people } = await context.client.call("GET /api/v1/pay-outs", {});
        const chosen = people.filter((leaver) => leaver.login === login || leaver.id === login);
        if (chosen.length === 0)
          return { value: { paid: 0 }, lines: [say(context.language, "cli.no-payouts")], code: 1 };
        const value = await context.client.call("POST /api/v1/pay-outs", {
          body: { people: chosen.map(({ id, amount }) => ({ id, amount })), reference },
          once: key ?? context.newKey(),
        });
        const summary = say(context.language, "payouts.done", {
          n: value.paid,
          amount: context.money(value.amount),
        });
        return {
          value,
          lines: [summary, ...value.failed.map((each) => say(context.language, "payouts.failed", each))],
        };
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));
