// Commands `rule`: conditions and actions as people type them, such as `pages>50 group=students` and `two-sided`.
import type { RulesView } from "../routes/rules.ts";
import { type Language, say } from "../../../words/index.ts";
import { type Cli, type Context, type Output, type RunCommand, Usage } from "../../../cli/context.ts";
import { amountOf } from "../../../cli/amounts.ts";
import { table } from "../../../cli/table.ts";

export const ruleCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("rule", say(language, "cli.help.rule"), (rule) => ruleVerbs(rule, run, language));

type RuleIn = RulesView["rules"][number];

const ruleVerbs = (rule: Cli, run: RunCommand, language: Language): Cli => {
  const named = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
  const changing = (verb: "on" | "off" | "remove", change: (one: RuleIn) => RuleIn | undefined): Cli =>
    rule.command(
      `${verb} <name>`,
      say(language, `cli.help.rule.${verb}`),
      named,
      run(async (context, { name }) => {
        const { now } = await context.client.call("GET /api/v1/rules", {});
        if (!now.rules.some(({ id }) => id === name))
          throw new Usage(say(context.language, "cli.no-such-rule", { name }));
        return set(
          context,
          now,
          now.rules.flatMap((one) => (one.id === name ? (change(one) ?? []) : [one])),
        );
      }),
    );
  rule.command(
    "add <name>",
    say(language, "cli.help.rule.add"),
    (y) =>
      named(y)
        .option("when", { type: "string", default: "", describe: say(language, "cli.option.when") })
        .option("then", {
          type: "string",
          demandOption: true,
          requiresArg: true,
          describe: say(language, "cli.option.then"),
        }),
    run(async (context, { name, when, then }) => {
      const { now } = await context.client.call("GET /api/v1/rules", {});
      const added = {
        id: name,
        when: conditionOf(context, when),
        action: actionOf(context, then),
      } as unknown as RuleIn;
      return set(context, now, [...now.rules.filter(({ id }) => id !== name), added]);
    }),
  );
  rule.command(
    "list",
    say(language, "cli.help.rule.list"),
    (y) => y,
    run(async (context) => {
      const { now } = await context.client.call("GET /api/v1/rules", {});
      return listed(context, now);
    }),
  );
  changing("on", ({ off: _off, ...one }) => one);
  changing("off", (one) => ({ ...one, off: true }));
  changing("remove", () => undefined);
  return rule.demandCommand(1, say(language, "cli.usage.verb"));
};

async function set(context: Context, { version }: RulesView, rules: readonly RuleIn[]): Promise<Output> {
  // The box checks them again: what is typed here becomes the same JSON that a page sends.
  const body = { rules: rules as never, version };
  return listed(context, await context.client.call("PUT /api/v1/rules", { body }));
}

function listed({ language }: Context, value: RulesView): Output {
  const rows = value.rules.map(({ id, when, action, off }) => [
    id,
    say(language, off ? "cli.no" : "cli.yes"),
    shown(when),
    shown(action),
  ]);
  const head = (["name", "on", "when", "action"] as const).map((column) =>
    say(language, `rule.head.${column}`),
  );
  return { value, lines: rows.length === 0 ? [say(language, "cli.no-rules")] : table(head, rows) };
}

const shown = (part: Readonly<Record<string, unknown>>): string =>
  Object.entries(part)
    .map(([name, value]) =>
      name === "do" ? String(value) : `${name} ${typeof value === "string" ? value : JSON.stringify(value)}`,
    )
    .join(" · ");

const yes = /^(yes|oui|1|true)$/i;
const isCount = (text: string): boolean => /^\d{1,6}$/.test(text);

/** `pages>50 color>10 cost>4.00 color=yes duplex=no group=A,B size=a3 title="*bill*" hour=22:00-07:00`. Quotation marks keep spaces. */
function conditionOf(context: Context, text: string): Record<string, unknown> {
  const when: Record<string, unknown> = {};
  for (const [part, name = "", sign = "", quoted, bare = ""] of text.matchAll(
    /([a-z]+)(>|=)(?:"([^"]*)"|(\S+))|\S+/gi,
  )) {
    const value = quoted ?? bare;
    const read = readers[`${name.toLowerCase()}${sign}`]?.(value, context);
    if (read === undefined) throw new Usage(say(context.language, "cli.usage.when", { text: part }));
    Object.assign(when, read);
  }
  return when;
}

const list = (field: string) => (value: string) => ({ [field]: value.split(",").map((one) => one.trim()) });

const readers: Readonly<Record<string, (value: string, context: Context) => object | undefined>> = {
  "pages>": (value) => (isCount(value) ? { pagesOver: Number(value) } : undefined),
  "color>": (value) => (isCount(value) ? { colorPagesOver: Number(value) } : undefined),
  "cost>": (value, context) => ({ costOver: amountOf(context, value) }),
  "color=": (value) => ({ color: yes.test(value) }),
  "duplex=": (value) => ({ twoSided: yes.test(value) }),
  "group=": list("groups"),
  "department=": list("departments"),
  "user=": list("logins"),
  "queue=": list("queues"),
  "printer=": list("printers"),
  "size=": (value) => ({ size: value.toLowerCase() }),
  "format=": (value) => ({ format: value }),
  "title=": (value) => ({ title: value }),
  "hour=": (value) => {
    const [, from, to] = /^(\d\d:\d\d)-(\d\d:\d\d)$/.exec(value) ?? [];
    return from === undefined || to === undefined ? undefined : { hours: { from, to } };
  },
};

/** `black`, `two-sided`, `confidential`, `refuse=WHY`, `ask=QUESTION`, `suggest=PRINTER`, `redirect=PRINTER`, `activity=NAME`, `price=50%`, `mail=ADDRESS`. */
function actionOf({ language }: Context, text: string): Record<string, unknown> {
  const [, kind = "", value] = /^([a-z-]+)(?:=(.*))?$/s.exec(text.trim()) ?? [];
  if (["black", "two-sided", "confidential"].includes(kind) && value === undefined) return { do: kind };
  if (kind === "refuse" || kind === "ask") return { do: kind, ...(value ? { message: value } : {}) };
  if ((kind === "suggest" || kind === "redirect") && value) return { do: kind, printer: value };
  if (kind === "activity" && value) return { do: kind, activity: value };
  if (kind === "mail" && value) return { do: kind, to: value };
  if (kind === "price" && /^\d{1,3}%$/.test(value ?? ""))
    return { do: kind, permille: 10 * Number.parseInt(value ?? "", 10) };
  throw new Usage(say(language, "cli.usage.then", { text }));
}
