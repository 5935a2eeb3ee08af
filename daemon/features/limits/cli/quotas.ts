// Command `quota`.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { spans } from "../../../domain/calendar.ts";
import { money } from "../../../domain/money.ts";
import { type Language, say } from "../../../words/index.ts";
import type { QuotaLineView } from "../routes/quotas.ts";

export const quotaCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("quota", say(language, "cli.help.quota"), (quota) => quotaVerbs(quota, run, language));

const quotaVerbs = (quota: Cli, run: RunCommand, language: Language): Cli =>
  quota
    .command(
      "set <who>",
      say(language, "cli.help.quota.set"),
      (y) =>
        y
          .positional("who", {
            type: "string",
            demandOption: true,
            describe: say(language, "cli.option.who"),
          })
          .option("pages", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.quota-pages"),
          })
          .option("color", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.quota-color"),
          })
          .option("amount", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.quota-amount"),
          })
          .option("period", {
            choices: spans,
            default: "month" as const,
            describe: say(language, "cli.option.period"),
          })
          .option("sheets", { type: "boolean", default: false, describe: say(language, "cli.option.sheets") })
          .option("now", { type: "boolean", default: false, describe: say(language, "cli.option.now") }),
      run(async (context, { who, pages, color, amount, period, sheets, now }) => {
        const params = parseQuotaOwner(context, who);
        const body = {
          ...(pages === undefined ? {} : { pages: parseCount(context, pages) }),
          ...(color === undefined ? {} : { color: parseCount(context, color) }),
          ...(amount === undefined ? {} : { amount: parseAmountArgument(context, amount) }),
          span: period,
          sheets,
          now,
        };
        const value = await context.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body });
        return { value, lines: [say(context.language, "cli.quota-set", { name: value.name })] };
      }),
    )
    .command(
      "show <who>",
      say(language, "cli.help.quota.show"),
      (y) =>
        y.positional("who", {
          type: "string",
          demandOption: true,
          describe: say(language, "cli.option.who"),
        }),
      run(async (context, { who }) => showQuotas(context, who)),
    )
    .command(
      "reset <who>",
      say(language, "cli.help.quota.reset"),
      (y) =>
        y.positional("who", {
          type: "string",
          demandOption: true,
          describe: say(language, "cli.option.who"),
        }),
      run(async (context, { who }) => {
        await context.client.call("POST /api/v1/quotas/{kind}/{name}/reset", {
          params: parseQuotaOwner(context, who),
        });
        return showQuotas(context, who);
      }),
    )
    .demandCommand(1, say(language, "cli.usage.verb"));

/**
 * Shows the quotas of an owner: a user, group, department or activity. The JSON output has only the quotas
 * set directly on that owner. The table has every quota that applies to the owner.
 */
async function showQuotas(context: Context, owner: string): Promise<Output> {
  const params = parseQuotaOwner(context, owner);
  const { lines } = await context.client.call("GET /api/v1/quotas/{kind}/{name}", { params });
  const own = lines.filter(({ kind }) => kind === params.kind);
  const value = {
    ...Object.fromEntries(
      own.map(({ unit, used, limit }) => [unit === "sheets" ? "pages" : unit, { used, limit }]),
    ),
    ...(own[0] ? { until: own[0].next } : {}),
  };
  const { language } = context;
  const amount = (unit: QuotaLineView["unit"], n: number): string =>
    unit === "amount" ? context.money(money(n)) : String(n);
  const rows = lines.map(({ name, unit, used, limit, next }) => [
    name,
    say(language, `quota.unit.${unit}`),
    amount(unit, used),
    amount(unit, limit),
    next,
  ]);
  const head = (["who", "unit", "used", "limit", "next"] as const).map((column) =>
    say(language, `quota.head.${column}`),
  );
  return {
    value,
    lines:
      rows.length === 0
        ? [say(language, "cli.no-quota")]
        : formatTable(head, rows, ["left", "left", "right", "right"]),
  };
}

const kinds = ["user", "group", "department", "activity"] as const;

/** Parses a quota's owner, such as `user:amelie` or `department:Physics`. */
function parseQuotaOwner(
  { language }: Context,
  text: string,
): { readonly kind: (typeof kinds)[number]; readonly name: string } {
  const [, typed, name = ""] = /^([a-z]+):(.+)$/s.exec(text.trim()) ?? [];
  const kind = kinds.find((each) => each === typed);
  if (kind === undefined || name.trim() === "")
    throw new UsageError(say(language, "cli.usage.who", { text }));
  return { kind, name: name.trim() };
}

function parseCount({ language }: Context, text: string): number {
  if (!/^\d{1,9}$/.test(text.trim())) throw new UsageError(say(language, "cli.usage.count", { text }));
  return Number(text);
}
