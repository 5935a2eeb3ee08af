// Command `grant each`: the same free credit, once, for every member of a group or another unit.
import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../../cli/context.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money/money.ts";
import { type UnitKind, unitKinds } from "../../../domain/people/organisational-unit.ts";
import { type Language, say } from "../../../words/index.ts";
import { parseDay } from "./credit-options.ts";

export const giftCommand = (grant: Cli, run: RunCommand, language: Language): Cli =>
  grant.command(
    "each <who> <amount>",
    say(language, "cli.help.grant.each"),
    (y) =>
      y
        .positional("who", {
          type: "string",
          demandOption: true,
          describe: say(language, "cli.option.gift-to"),
        })
        .positional("amount", { type: "string", demandOption: true })
        .option("reason", {
          type: "string",
          demandOption: true,
          requiresArg: true,
          describe: say(language, "cli.option.reason"),
        })
        .option("until", {
          type: "string",
          requiresArg: true,
          describe: say(language, "cli.option.grant-until"),
        })
        .option("key", { type: "string", requiresArg: true, describe: say(language, "cli.option.key") })
        .option("dry-run", { type: "boolean", describe: say(language, "cli.option.dry-run") }),
    run(async (context, { who, reason, until, key, "dry-run": dryRun, ...args }) => {
      const { client } = context;
      const amount = parseAmountArgument(context, args.amount);
      const gift = { to: parseUnit(context, who), amount, ...defined({ until: parseDay(context, until) }) };
      const describe = (text: "gift.cost" | "gift.done", n: number, sums: { total: number; until: string }) =>
        say(context.language, text, {
          n,
          amount: context.money(amount),
          total: context.money(money(sums.total)),
          day: sums.until,
        });
      if (dryRun) {
        const cost = await client.call("POST /api/v1/gifts/preview", { body: gift });
        return { value: cost, lines: [describe("gift.cost", cost.people, cost)] };
      }
      const value = await client.call("POST /api/v1/gifts", {
        body: { ...gift, reason },
        once: key ?? context.newKey(),
      });
      const failures = value.failed.map(({ name, sentence }) => `${name}: ${sentence}`);
      return { value, lines: [describe("gift.done", value.done.length, value), ...failures] };
    }),
  );

function parseUnit({ language }: Context, text: string): { kind: UnitKind; name: string } {
  const kind = unitKinds.find((each) => text.startsWith(`${each}:`));
  if (kind === undefined) throw new UsageError(say(language, "cli.usage.gift-to", { text }));
  return { kind, name: text.slice(kind.length + 1) };
}
