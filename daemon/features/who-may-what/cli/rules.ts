// The `rule` commands, which manage print rules. A rule is entered as conditions, such as `pages>50
// group=students`, and an action, such as `two-sided`.

import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type Output, type RunCommand, UsageError } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { jobSources } from "../../../domain/jobs/job.ts";
import { type Language, say } from "../../../words/index.ts";
import type { RulesView } from "../routes/rules.ts";

export const ruleCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("rule", say(language, "cli.help.rule"), (rule) => ruleVerbs(rule, run, language));

type RuleInput = RulesView["rules"][number];

const ruleVerbs = (rule: Cli, run: RunCommand, language: Language): Cli => {
  const withName = (y: Cli) => y.positional("name", { type: "string", demandOption: true });
  const addChangeVerb = (
    verb: "on" | "off" | "remove",
    change: (each: RuleInput) => RuleInput | undefined,
  ): Cli =>
    rule.command(
      `${verb} <name>`,
      say(language, `cli.help.rule.${verb}`),
      withName,
      run(async (context, { name }) => {
        const { now } = await context.client.call("GET /api/v1/rules", {});
        if (!now.rules.some(({ id }) => id === name))
          throw new UsageError(say(context.language, "cli.no-such-rule", { name }));
        return saveRules(
          context,
          now,
          now.rules.flatMap((each) => (each.id === name ? (change(each) ?? []) : [each])),
        );
      }),
    );
  rule.command(
    "add <name>",
    say(language, "cli.help.rule.add"),
    (y) =>
      withName(y)
        .option("when", { type: "string", default: "", describe: say(language, "cli.option.when") })
        .option("then", {
          type: "string",
          demandOption: true,
          requiresArg: true,
          describe: say(language, "cli.option.then"),
        }),
    run(async (context, { name, when, then }) => {
      const { now } = await context.client.call("GET /api/v1/rules", {});
      const newRule = {
        id: name,
        when: parseCondition(context, when),
        action: parseAction(context, then),
      } as unknown as RuleInput;
      return saveRules(context, now, [...now.rules.filter(({ id }) => id !== name), newRule]);
    }),
  );
  rule.command(
    "list",
    say(language, "cli.help.rule.list"),
    (y) => y,
    run(async (context) => {
      const { now } = await context.client.call("GET /api/v1/rules", {});
      return formatRules(context, now);
    }),
  );
  addChangeVerb("on", ({ off: _off, ...each }) => each);
  addChangeVerb("off", (each) => ({ ...each, off: true }));
  addChangeVerb("remove", () => undefined);
  return rule.demandCommand(1, say(language, "cli.usage.verb"));
};

async function saveRules(
  context: Context,
  { version }: RulesView,
  rules: readonly RuleInput[],
): Promise<Output> {
  // The cast is safe because the box validates the rules, exactly as it does those from the console.
  const body = { rules: rules as never, version };
  return formatRules(context, await context.client.call("PUT /api/v1/rules", { body }));
}

function formatRules({ language }: Context, value: RulesView): Output {
  const rows = value.rules.map(({ id, when, action, off }) => [
    id,
    say(language, off ? "cli.no" : "cli.yes"),
    formatRulePart(when),
    formatRulePart(action),
  ]);
  const head = (["name", "on", "when", "action"] as const).map((column) =>
    say(language, `rule.head.${column}`),
  );
  return { value, lines: rows.length === 0 ? [say(language, "cli.no-rules")] : formatTable(head, rows) };
}

const formatRulePart = (part: Readonly<Record<string, unknown>>): string =>
  Object.entries(part)
    .map(([name, value]) =>
      name === "do" ? String(value) : `${name} ${typeof value === "string" ? value : JSON.stringify(value)}`,
    )
    .join(" · ");

const yesPattern = /^(yes|oui|1|true)$/i;
const isCount = (text: string): boolean => /^\d{1,6}$/.test(text);

/**
 * Parses conditions such as `pages>50 color>10 cost>4.00 color=yes duplex=no group=A,B size=a3 title="*bill*"
 * hour=22:00-07:00 source=mail,portal label=confidential left<20 color-left<5 amount-left<2.00`. Quoted values may contain spaces.
 */
function parseCondition(context: Context, text: string): Record<string, unknown> {
  const when: Record<string, unknown> = {};
  for (const [part, name = "", sign = "", quoted, bare = ""] of text.matchAll(
    /([a-z-]+)([<>=])(?:"([^"]*)"|(\S+))|\S+/gi,
  )) {
    const value = quoted ?? bare;
    const read = readers[`${name.toLowerCase()}${sign}`]?.(value, context);
    if (read === undefined) throw new UsageError(say(context.language, "cli.usage.when", { text: part }));
    Object.assign(when, read);
  }
  return when;
}

const listReader = (field: string) => (value: string) => ({
  [field]: value.split(",").map((each) => each.trim()),
});

const readers: Readonly<Record<string, (value: string, context: Context) => object | undefined>> = {
  "pages>": (value) => (isCount(value) ? { pagesOver: Number(value) } : undefined),
  "color>": (value) => (isCount(value) ? { colorPagesOver: Number(value) } : undefined),
  "cost>": (value, context) => ({ costOver: parseAmountArgument(context, value) }),
  "left<": (value) => (isCount(value) ? { pagesLeftUnder: Number(value) } : undefined),
  "color-left<": (value) => (isCount(value) ? { colorPagesLeftUnder: Number(value) } : undefined),
  "amount-left<": (value, context) => ({ amountLeftUnder: parseAmountArgument(context, value) }),
  "source=": (value) => {
    const sources = value.toLowerCase().split(",");
    return sources.every((each) => jobSources.some((known) => known === each)) ? { sources } : undefined;
  },
  "label=": (value) => (/^(confidential|none)$/i.test(value) ? { label: value.toLowerCase() } : undefined),
  "color=": (value) => ({ color: yesPattern.test(value) }),
  "duplex=": (value) => ({ twoSided: yesPattern.test(value) }),
  "group=": listReader("groups"),
  "department=": listReader("departments"),
  "user=": listReader("logins"),
  "queue=": listReader("queues"),
  "printer=": listReader("printers"),
  "size=": (value) => ({ size: value.toLowerCase() }),
  "format=": (value) => ({ format: value }),
  "title=": (value) => ({ title: value }),
  "hour=": (value) => {
    const [, from, to] = /^(\d\d:\d\d)-(\d\d:\d\d)$/.exec(value) ?? [];
    return from === undefined || to === undefined ? undefined : { hours: { from, to } };
  },
};

/**
 * Parses an action: `black`, `two-sided`, `confidential`, `refuse=WHY`, `ask=QUESTION`, `suggest=PRINTER`,
 * `redirect=PRINTER`, `activity=NAME`, `price=50%`, `mail=ADDRESS` or `approve=WHO`. WHO is `user:LOGIN`,
 * `group:NAME`, `department-head` or `class-head`. `watermark` and `watermark-diagonal` may take `=TEXT`.
 */
function parseAction({ language }: Context, text: string): Record<string, unknown> {
  const [, kind = "", value] = /^([a-z-]+)(?:=(.*))?$/s.exec(text.trim()) ?? [];
  if (["black", "two-sided", "confidential"].includes(kind) && value === undefined) return { do: kind };
  const message = value ? { message: value } : {};
  if (["refuse", "ask", "watermark"].includes(kind)) return { do: kind, ...message };
  if (kind === "watermark-diagonal") return { do: "watermark", ...message, diagonal: true };
  if ((kind === "suggest" || kind === "redirect") && value) return { do: kind, printer: value };
  if (kind === "activity" && value) return { do: kind, activity: value };
  if (kind === "mail" && value) return { do: kind, to: value };
  const approver = kind === "approve" ? parseApprover(value ?? "") : undefined;
  if (approver) return { do: kind, approver };
  if (kind === "price" && /^\d{1,3}%$/.test(value ?? ""))
    return { do: kind, permille: 10 * Number.parseInt(value ?? "", 10) };
  throw new UsageError(say(language, "cli.usage.then", { text }));
}

function parseApprover(text: string): object | undefined {
  if (text === "department-head" || text === "class-head") return { kind: text };
  const [, kind, name] = /^(user|group):(.+)$/.exec(text) ?? [];
  return name === undefined ? undefined : { kind: kind === "user" ? "person" : kind, name };
}
