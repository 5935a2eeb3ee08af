// Command `quota`.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { type Span, spans } from "../../../domain/calendar.ts";
import { money } from "../../../domain/money/money.ts";
import { defined } from "../../../domain/defined.ts";
import { type BeyondQuota, beyondQuotaChoices } from "../../../domain/limits/quota.ts";
import { type Language, say } from "../../../words/index.ts";
import type { QuotaLineView } from "../routes/quotas.ts";
import { hintAtDepartment } from "./class-hint.ts";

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
          .option("offered", {
            type: "boolean",
            default: false,
            describe: say(language, "cli.option.offered"),
          })
          .option("beyond", { choices: beyondQuotaChoices, describe: say(language, "cli.option.beyond") })
          .option("now", { type: "boolean", default: false, describe: say(language, "cli.option.now") }),
      run(setQuota),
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

interface QuotaArguments {
  readonly who: string;
  readonly pages: string | undefined;
  readonly color: string | undefined;
  readonly amount: string | undefined;
  readonly period: Span;
  readonly sheets: boolean;
  readonly offered: boolean;
  readonly beyond: BeyondQuota | undefined;
  readonly now: boolean;
}

async function setQuota(
  context: Context,
  { who, pages, color, amount, period, sheets, offered, beyond, now }: QuotaArguments,
): Promise<Output> {
  const { language } = context;
  const params = parseQuotaOwner(context, who);
  if (beyond !== undefined && !offered) throw new UsageError(say(language, "cli.usage.beyond"));
  if (offered && (pages ?? color ?? amount) === undefined)
    throw new UsageError(say(language, "cli.usage.offered"));
  const body = {
    ...(pages === undefined ? {} : { pages: parseCount(context, pages) }),
    ...(color === undefined ? {} : { color: parseCount(context, color) }),
    ...(amount === undefined ? {} : { amount: parseAmountArgument(context, amount) }),
    span: period,
    sheets,
    ...(offered ? { offered, ...defined({ beyond }) } : {}),
    now,
  };
  const value = await context.client.call("PUT /api/v1/quotas/{kind}/{name}", { params, body });
  const offer = value.beyond ? [say(language, `quota.offer.${value.beyond}`)] : [];
  const hint = value.kind === "group" ? await hintAtDepartment(context, value.name) : [];
  return { value, lines: [say(language, "cli.quota-set", { name: value.name }), ...offer, ...hint] };
}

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
      own.map(({ unit, used, limit, offered, beyond }) => [
        unit === "sheets" ? "pages" : unit,
        { used, limit, ...defined({ offered, beyond }) },
      ]),
    ),
    ...(own[0] ? { until: own[0].next } : {}),
  };
  const { language } = context;
  const amount = (unit: QuotaLineView["unit"], n: number): string =>
    unit === "amount" ? context.money(money(n)) : String(n);
  const rows = lines.map(({ name, unit, used, limit, next, beyond }) => [
    name,
    say(language, `quota.unit.${unit}`) +
      (beyond ? ` (${say(language, `quota.offer.short.${beyond}`)})` : ""),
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
