// The `rule` commands, which manage print rules. A rule is entered as conditions, such as `pages>50
// group=students`, and an action, such as `two-sided`.
import {
  type Command,
  type Context,
  command,
  type Lines,
  noun,
  parseAmount,
  text,
  usageError,
} from "#cli/declare.ts";
import { jobSources } from "#domain/jobs/job.ts";
import type { RulesView } from "../routes/rules.ts";

type Rule = RulesView["rules"][number];

export const ruleCommands = noun("rule", [
  command("add <name>", {
    options: {
      when: text("cli.option.when").bare().default("").parse(parseCondition),
      // biome-ignore lint/suspicious/noThenProperty: names the option `--then`; nothing awaits this table
      then: text("cli.option.then").required().parse(parseAction).as("action"),
    },
    route: "PUT /api/v1/rules",
    async input({ name, when, action }, { client }) {
      const { rules, version } = (await client.call("GET /api/v1/rules")).now;
      return { rules: [...rules.filter(({ id }) => id !== name), { id: name, when, action }], version };
    },
    show: formatRules,
  }),
  command("list", {
    route: "GET /api/v1/rules",
    json: ({ now }) => now,
    show: (context, { now }) => formatRules(context, now),
  }),
  declareChange("on", ({ off: _off, ...rule }) => [rule]),
  declareChange("off", (rule) => [{ ...rule, off: true }]),
  declareChange("remove", () => []),
]);

function declareChange(verb: "on" | "off" | "remove", replace: (rule: Rule) => Rule[]): Command {
  return command(`${verb} <name>`, {
    route: "PUT /api/v1/rules",
    async input({ name }, { client }) {
      const { rules, version } = (await client.call("GET /api/v1/rules")).now;
      if (!rules.some(({ id }) => id === name)) throw usageError("cli.no-such-rule", { name });
      return { rules: rules.flatMap((rule) => (rule.id === name ? replace(rule) : [rule])), version };
    },
    show: formatRules,
  });
}

function formatRules({ yesOrNo, list }: Context, { rules, ineffective = [] }: RulesView): Lines {
  const table = list(rules, "cli.no-rules", [
    ["rule.head.name", "id"],
    ["rule.head.on", ({ off }) => yesOrNo(!off)],
    ["rule.head.when", ({ when }) => formatRulePart(when)],
    ["rule.head.action", ({ action }) => formatRulePart(action)],
  ]);
  return [...table, ...ineffective.map(({ rule, sentence }) => `${rule} · ${sentence}`)];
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
function parseCondition(text: string): Rule["when"] {
  // The box validates the values, exactly as it does those from the console.
  const when: Rule["when"] = {};
  for (const [part, name = "", sign = "", quoted, bare = ""] of text.matchAll(
    /([a-z-]+)([<>=])(?:"([^"]*)"|(\S+))|\S+/gi,
  )) {
    const value = quoted ?? bare;
    const read = readers[`${name.toLowerCase()}${sign}`]?.(value);
    if (read === undefined) throw usageError("cli.usage.when", { text: part });
    Object.assign(when, read);
  }
  return when;
}

const listReader = (field: string) => (value: string) => ({
  [field]: value.split(",").map((each) => each.trim()),
});

const readers: Readonly<Record<string, (value: string) => object | undefined>> = {
  "pages>": (value) => (isCount(value) ? { pagesOver: Number(value) } : undefined),
  "color>": (value) => (isCount(value) ? { colorPagesOver: Number(value) } : undefined),
  "cost>": (value) => ({ costOver: parseAmount(value) }),
  "left<": (value) => (isCount(value) ? { pagesLeftUnder: Number(value) } : undefined),
  "color-left<": (value) => (isCount(value) ? { colorPagesLeftUnder: Number(value) } : undefined),
  "amount-left<": (value) => ({ amountLeftUnder: parseAmount(value) }),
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
function parseAction(text: string): Rule["action"] {
  const [, kind = "", value] = /^([a-z-]+)(?:=(.*))?$/s.exec(text.trim()) ?? [];
  if ((kind === "black" || kind === "two-sided" || kind === "confidential") && value === undefined)
    return { do: kind };
  const message = value ? { message: value } : {};
  if (kind === "refuse" || kind === "ask" || kind === "watermark") return { do: kind, ...message };
  if (kind === "watermark-diagonal") return { do: "watermark", ...message, diagonal: true };
  if ((kind === "suggest" || kind === "redirect") && value) return { do: kind, printer: value };
  if (kind === "activity" && value) return { do: kind, activity: value };
  if (kind === "mail" && value) return { do: kind, to: value };
  const approver = kind === "approve" ? parseApprover(value ?? "") : undefined;
  if (approver) return { do: "approve", approver };
  if (kind === "price" && /^\d{1,3}%$/.test(value ?? ""))
    return { do: kind, permille: 10 * Number.parseInt(value ?? "", 10) };
  throw usageError("cli.usage.then", { text });
}

function parseApprover(text: string): Extract<Rule["action"], { do: "approve" }>["approver"] | undefined {
  if (text === "department-head" || text === "class-head") return { kind: text };
  const [, kind, name] = /^(user|group):(.+)$/.exec(text) ?? [];
  return name === undefined ? undefined : { kind: kind === "user" ? "person" : "group", name };
}
