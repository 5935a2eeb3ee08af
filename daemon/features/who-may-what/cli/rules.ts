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
import type { RuleAction } from "#domain/limits/print-rule.ts";
import type { RulesView } from "../routes/rules.ts";

type Rule = RulesView["rules"][number];
type Action = Rule["action"];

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

/**
 * Parses conditions such as `pages>50 cost>4.00 duplex=no group=A,B title="*bill*" hour=22:00-07:00`. Quoted values
 * may contain spaces.
 */
function parseCondition(text: string): Rule["when"] {
  // The box validates the values, exactly as it does those from the console.
  const when: Rule["when"] = {};
  for (const [part, name = "", sign = "", quoted, bare = ""] of text.matchAll(
    /([a-z-]+)([<>=])(?:"([^"]*)"|(\S+))|\S+/gi,
  )) {
    const start = name.toLowerCase() + sign;
    const [field, reader] = Object.entries(conditionReaders).find(([, [each]]) => each === start) ?? [];
    const value = reader?.[1](quoted ?? bare);
    if (!field || value === undefined) throw usageError("cli.usage.when", { text: part });
    Object.assign(when, { [field]: value });
  }
  return when;
}

const readCount = (text: string) => (/^\d{1,6}$/.test(text) ? Number(text) : undefined);
const readYes = (text: string) => /^(yes|oui|1|true)$/i.test(text);
const readList = (text: string) => text.split(",").map((each) => each.trim());

function readSources(text: string) {
  const sources = text.toLowerCase().split(",");
  return sources.every((each) => jobSources.some((known) => known === each)) ? sources : undefined;
}

function readHours(text: string) {
  const [, from, to] = /^(\d\d:\d\d)-(\d\d:\d\d)$/.exec(text) ?? [];
  return from && { from, to };
}

/** How each condition begins, and what reads the rest. A reader returns undefined for a wrong value. */
const conditionReaders: Record<keyof Rule["when"], [string, (text: string) => unknown]> = {
  pagesOver: ["pages>", readCount],
  colorPagesOver: ["color>", readCount],
  costOver: ["cost>", parseAmount],
  pagesLeftUnder: ["left<", readCount],
  colorPagesLeftUnder: ["color-left<", readCount],
  amountLeftUnder: ["amount-left<", parseAmount],
  sources: ["source=", readSources],
  label: ["label=", (text) => /^(confidential|none)$/.exec(text.toLowerCase())?.[0]],
  color: ["color=", readYes],
  twoSided: ["duplex=", readYes],
  groups: ["group=", readList],
  departments: ["department=", readList],
  logins: ["user=", readList],
  queues: ["queue=", readList],
  printers: ["printer=", readList],
  size: ["size=", (text) => text.toLowerCase()],
  format: ["format=", String],
  title: ["title=", String],
  hours: ["hour=", readHours],
};

/** Parses an action such as `black`, `refuse=WHY`, `price=50%` or `approve=group:NAME`. */
function parseAction(text: string): Action {
  const [, kind = "", value] = /^([a-z-]+)(?:=(.*))?$/s.exec(text.trim()) ?? [];
  const message = value ? { message: value } : {};
  const approver = parseApprover(value ?? "");
  const percent = /^(\d{1,3})%$/.exec(value ?? "")?.[1];
  const isBare = value === undefined;
  const actions: Record<RuleAction["do"] | "watermark-diagonal", Action | false | "" | undefined> = {
    black: isBare && { do: "black" },
    "two-sided": isBare && { do: "two-sided" },
    confidential: isBare && { do: "confidential" },
    refuse: { do: "refuse", ...message },
    ask: { do: "ask", ...message },
    watermark: { do: "watermark", ...message },
    "watermark-diagonal": { do: "watermark", ...message, diagonal: true },
    suggest: value && { do: "suggest", printer: value },
    redirect: value && { do: "redirect", printer: value },
    activity: value && { do: "activity", activity: value },
    mail: value && { do: "mail", to: value },
    approve: approver && { do: "approve", approver },
    price: percent && { do: "price", permille: 10 * Number(percent) },
  };
  const action = new Map(Object.entries(actions)).get(kind);
  if (!action) throw usageError("cli.usage.then", { text });
  return action;
}

function parseApprover(text: string): Extract<Action, { do: "approve" }>["approver"] | undefined {
  if (text === "department-head" || text === "class-head") return { kind: text };
  const [, kind, name] = /^(user|group):(.+)$/.exec(text) ?? [];
  return name === undefined ? undefined : { kind: kind === "user" ? "person" : "group", name };
}
