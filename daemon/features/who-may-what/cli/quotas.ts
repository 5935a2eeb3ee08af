// Command `quota`.
import {
  amount,
  type Context,
  choice,
  command,
  flag,
  noun,
  type Output,
  onlyIfSet,
  text,
  usageError,
} from "#cli/declare.ts";
import { spans } from "#domain/calendar.ts";
import { beyondQuotaChoices, quotaOwnerKinds } from "#domain/limits/quota.ts";
import { formatIsoDay } from "#words/format.ts";
import type { QuotaLineView } from "../routes/quotas.ts";
import { hintAtDepartment } from "./class-hint.ts";

const who = text("cli.option.who").parse(parseQuotaOwner);

export const quotaCommands = noun("quota", [
  command("set <who>", {
    options: {
      who,
      pages: text("cli.option.quota-pages").parse(parseCount),
      color: text("cli.option.quota-color").parse(parseCount),
      amount: amount("cli.option.quota-amount"),
      period: choice(spans, "cli.option.period").bare().default("month").as("span"),
      sheets: flag("cli.option.sheets").default(false),
      offered: onlyIfSet("cli.option.offered").default(false),
      beyond: choice(beyondQuotaChoices, "cli.option.beyond").bare(),
      now: flag("cli.option.now").default(false),
    },
    route: "PUT /api/v1/quotas/{kind}/{name}",
    input(quota) {
      const { pages, color, amount, offered, beyond } = quota;
      if (beyond !== undefined && !offered) throw usageError("cli.usage.beyond");
      if (offered && (pages ?? color ?? amount) === undefined) throw usageError("cli.usage.offered");
      return quota;
    },
    done: "cli.quota-set",
    show: async (context, { beyond, kind, name, laterFrom }) => [
      laterFrom && context.say("cli.quota-later", { day: formatIsoDay(context.language, laterFrom) }),
      beyond && context.say(`quota.offer.${beyond}`),
      kind === "group" && (await hintAtDepartment(context, name)),
    ],
  }),
  command("show <who>", { options: { who }, run: (context, { who }) => showQuotas(context, who) }),
  command("reset <who>", {
    options: { who },
    async run(context, { who }) {
      await context.client.call("POST /api/v1/quotas/{kind}/{name}/reset", { params: who });
      return showQuotas(context, who);
    },
  }),
]);

/**
 * Shows the quotas of an owner: a user, group, department or activity. The JSON output has only the quotas
 * set directly on that owner. The table has every quota that applies to the owner.
 */
async function showQuotas({ client, say, money, list }: Context, params: QuotaOwner): Promise<Output> {
  const { lines: quotas } = await client.call("GET /api/v1/quotas/{kind}/{name}", { params });
  const own = quotas.filter(({ kind }) => kind === params.kind);
  const byUnit = own.map(({ unit, used, limit, offered, beyond }) => [
    unit === "sheets" ? "pages" : unit,
    { used, limit, offered, beyond },
  ]);
  const nameUnit = ({ unit, beyond }: QuotaLineView): string =>
    say(`quota.unit.${unit}`) + (beyond ? ` (${say(`quota.offer.short.${beyond}`)})` : "");
  const lines = list(quotas, "cli.no-quota", [
    ["quota.head.who", "name"],
    ["quota.head.unit", nameUnit],
    ["quota.head.used", ({ unit, used }) => (unit === "amount" ? money(used) : used), "right"],
    ["quota.head.limit", ({ unit, limit }) => (unit === "amount" ? money(limit) : limit), "right"],
    ["quota.head.next", "next"],
  ]);
  return { value: { ...Object.fromEntries(byUnit), until: own[0]?.next }, lines };
}

type QuotaOwner = { readonly kind: (typeof quotaOwnerKinds)[number]; readonly name: string };

/** Parses a quota's owner, such as `user:amelie` or `department:Physics`. */
function parseQuotaOwner(text: string): QuotaOwner {
  const [, typed, name = ""] = /^([a-z]+):(.+)$/s.exec(text.trim()) ?? [];
  const kind = quotaOwnerKinds.find((each) => each === typed);
  if (kind === undefined || name.trim() === "") throw usageError("cli.usage.who", { text });
  return { kind, name: name.trim() };
}

function parseCount(text: string): number {
  if (!/^\d{1,9}$/.test(text.trim())) throw usageError("cli.usage.count", { text });
  return Number(text);
}
