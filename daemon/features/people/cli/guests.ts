// Commands `guest`: create and list temporary accounts, each with a code to hand to the guest.

import { readAllPages } from "../../../cli/all-pages.ts";
import { parseAmountArgument } from "../../../cli/amounts.ts";
import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { parseUntil } from "../../../cli/until.ts";
import { newCreditOrigins } from "../../../domain/money/credit-origin.ts";
import { defined } from "../../../domain/defined.ts";
import { type Language, say } from "../../../words/index.ts";

export const guestCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(["guest", "guests"], say(language, "cli.help.guest"), (guest) =>
    guest
      .command(
        "add [name]",
        say(language, "cli.help.guest.add"),
        (y) =>
          y
            .positional("name", { type: "string" })
            .option("until", {
              type: "string",
              demandOption: true,
              requiresArg: true,
              describe: say(language, "cli.option.until"),
            })
            .option("credit", {
              type: "string",
              requiresArg: true,
              describe: say(language, "cli.option.credit"),
            })
            .option("credit-as", {
              choices: newCreditOrigins,
              requiresArg: true,
              implies: "credit",
              describe: say(language, "cli.option.guest-credit-as"),
            }),
        run(async (context, { name, until, credit, "credit-as": creditAs }) => {
          const value = await context.client.call("POST /api/v1/guests", {
            body: {
              endsAt: parseUntil(context, until),
              ...defined({ name, creditAs }),
              ...(credit === undefined ? {} : { credit: parseAmountArgument(context, credit) }),
            },
          });
          const { user, code, page } = value;
          const lines = formatPairs([
            [say(context.language, "guest.slip.login"), user.login],
            [say(context.language, "guest.slip.code"), code],
            [say(context.language, "guest.slip.until"), context.date(user.endsAt ?? 0)],
            [say(context.language, "guest.slip.credit"), context.money(user.balance)],
          ]);
          return {
            value,
            lines: [
              ...lines,
              say(context.language, "guest.slip.send", { page }),
              say(context.language, "guest.slip.print"),
            ],
          };
        }),
      )
      .command(
        "list",
        say(language, "cli.help.guest.list"),
        (y) => y,
        run(async (context) => {
          const pages = await readAllPages((paging) =>
            context.client.call("GET /api/v1/users", { query: { guests: true, ...paging } }),
          );
          const value = { ...pages.at(-1), users: pages.flatMap(({ users }) => users) };
          const rows = value.users.map(({ login, name, endsAt, balance }) => [
            login,
            name,
            endsAt === undefined ? "" : context.date(endsAt),
            context.money(balance),
          ]);
          const heads = ["cli.head.login", "cli.head.name", "guest.slip.until", "thing.balance"] as const;
          const head = heads.map((key) => say(context.language, key));
          return {
            value,
            lines:
              rows.length === 0
                ? [say(context.language, "guest.none")]
                : formatTable(head, rows, ["left", "left", "left", "right"]),
          };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );
