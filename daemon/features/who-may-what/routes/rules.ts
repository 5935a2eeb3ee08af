// Print rules, and their simulation on past jobs.

import { z } from "zod";
import { jobSources } from "#domain/jobs/job.ts";
import { maxWatermarkMessageLength } from "#domain/jobs/watermark.ts";
import { ineffectiveReasons } from "#domain/limits/ineffective-rule.ts";
import { maxNamesInCondition, maxRules, type RuleCondition } from "#domain/limits/print-rule.ts";
import { type RuleTrial, unrecordedFacts } from "#domain/limits/rule-trial.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { hours } from "#http/schemas/hours.ts";
import type { ShapeOf, ShapeWith } from "#http/schemas/shape-of.ts";
import {
  amount,
  byName,
  groupName,
  login,
  maxSettingsBodyBytes,
  moneyOut,
  optionalFlag,
  printerName,
  queueName,
  text,
  time,
  version,
} from "#http/schemas/shapes.ts";

const count = z.int().min(0).max(1_000_000);
const names = z.array(text).min(1).max(maxNamesInCondition);

/**
 * Builds the schema of a print rule's conditions from the given schemas for a queue, a printer and an amount
 * of money. Requests pass schemas that parse names and amounts; responses pass plain types.
 */
const conditionSchema = <Q extends z.ZodType, P extends z.ZodType, M extends z.ZodType>(
  queue: Q,
  printer: P,
  money: M,
) =>
  ({
    groups: names,
    departments: names,
    logins: names,
    queues: z.array(queue).min(1).max(maxNamesInCondition),
    printers: z.array(printer).min(1).max(maxNamesInCondition),
    pagesOver: count,
    colorPagesOver: count,
    costOver: money,
    color: z.boolean(),
    twoSided: z.boolean(),
    size: z.enum(["a3", "a4", "a5", "letter"]),
    format: text,
    title: text.describe("A pattern for the job's title, in which `*` matches anything."),
    hours,
    sources: z
      .array(z.enum(jobSources))
      .min(1)
      .max(jobSources.length)
      .describe("The ways by which the job may have arrived."),
    label: z
      .enum(["confidential", "none"])
      .describe(
        "Whether the document is marked as confidential: by its queue, its owner, its cover sheet or an earlier rule.",
      ),
    pagesLeftUnder: count
      .min(1)
      .describe(
        "Before the job, a quota has less than this left. Never true for somebody without such a quota.",
      ),
    colorPagesLeftUnder: count.min(1),
    amountLeftUnder: money,
  }) satisfies ShapeOf<RuleCondition>;

const approver = z
  .discriminatedUnion("kind", [
    z.strictObject({ kind: z.literal("person"), name: login }),
    z.strictObject({ kind: z.literal("group"), name: groupName }),
    z.strictObject({ kind: z.enum(["department-head", "class-head"]) }),
  ])
  .describe(
    "Whom a rule asks: a person by login, any member of a group, or the head of the owner's department or class.",
  );

const actionSchema = <P extends z.ZodType>(printer: P) =>
  z.discriminatedUnion("do", [
    z.strictObject({ do: z.literal("black") }),
    z.strictObject({ do: z.literal("two-sided") }),
    z.strictObject({ do: z.literal("confidential") }),
    z.strictObject({ do: z.literal("refuse"), message: text.exactOptional() }),
    z.strictObject({ do: z.literal("ask"), message: text.exactOptional() }),
    z.strictObject({ do: z.literal("approve"), approver }),
    z.strictObject({ do: z.literal("suggest"), printer }),
    z.strictObject({ do: z.literal("redirect"), printer }),
    z.strictObject({ do: z.literal("activity"), activity: text }),
    z
      .strictObject({
        do: z.literal("watermark"),
        message: text.max(maxWatermarkMessageLength).exactOptional(),
        diagonal: optionalFlag,
      })
      .describe(
        "Stamps name, date, printer, number and `message` at the foot of each side; with `diagonal`, also across it.",
      ),
    z
      .strictObject({ do: z.literal("mail"), to: z.email().max(254) })
      .describe("Sends a mail to this address for each matching print."),
    z
      .strictObject({ do: z.literal("price"), permille: z.int().min(0).max(10_000) })
      .describe("Share of the price that is paid, in permille."),
  ]);

const ruleFields = {
  id: z.string().min(1).max(64),
  title: text.exactOptional(),
  off: optionalFlag,
};
const rule = z.strictObject({
  ...ruleFields,
  when: z.strictObject(conditionSchema(queueName, printerName, amount)).exactPartial(),
  action: actionSchema(printerName),
});
export const ruleView = z.object({
  ...ruleFields,
  when: z.object(conditionSchema(z.string(), z.string(), moneyOut)).exactPartial(),
  action: actionSchema(z.string()),
});
const ineffective = z
  .array(z.object({ rule: z.string(), reason: z.enum(ineffectiveReasons), sentence: z.string() }))
  .exactOptional()
  .describe("The rules that are on but cannot have their effect, by id. Absent if there is none.");
const rulesView = z
  .object({
    rules: z.array(ruleView),
    version,
    at: time.exactOptional(),
    by: z.string().exactOptional(),
    byName,
    ineffective,
  })
  .meta({ id: "PrintRules" });
export type RulesView = z.output<typeof rulesView>;

export const ruleRoutes = defineRoutes("prices", {
  "POST /api/v1/rules/trial": {
    summary: {
      en: "Simulate a print rule on recent prints",
      fr: "Simuler une règle d'impression sur les impressions récentes",
    },
    permission: "local.change",
    ...usualSafeguards,
    body: z.strictObject({ rule }),
    answer: z.object({
      looked: z.int().describe("Number of past prints that the rule was tested against."),
      touched: z.int().describe("How many of those prints the rule matched."),
      saved: z.object({ amount: moneyOut, sheets: z.int() }),
      unknown: z
        .array(z.enum(unrecordedFacts))
        .describe(
          "Conditions that past prints do not record. They were taken to match, so the figures are upper bounds.",
        ),
      ineffective: ineffective.describe(
        "Judged as if the rule were on and saved: in its place, or else last.",
      ),
      jobs: z
        .array(
          z.object({
            number: z.int(),
            title: z.string(),
            at: time,
            login: z.string().exactOptional(),
            userName: z.string().exactOptional(),
          }),
        )
        .describe("The newest prints that the rule matched."),
    } satisfies ShapeWith<keyof RuleTrial>),
  },
  "GET /api/v1/rules": {
    summary: {
      en: "Print rules in their order, and their earlier versions",
      fr: "Les règles d'impression dans leur ordre, et leurs versions précédentes",
    },
    permission: "local.change",
    answer: z.object({
      now: rulesView,
      before: z.array(rulesView).describe("The earlier versions."),
      people: z
        .array(z.object({ login: z.string(), name: z.string() }))
        .describe("The people whom the present rules mention by login."),
    }),
  },
  "PUT /api/v1/rules": {
    summary: {
      en: "Replace the ordered list of print rules",
      fr: "Remplacer la liste ordonnée des règles d'impression",
    },
    permission: "local.change",
    ...usualSafeguards,
    maxBodyBytes: maxSettingsBodyBytes,
    body: z.strictObject({
      rules: z.array(rule).max(maxRules),
      version: version.exactOptional(),
      restores: version
        .exactOptional()
        .describe(
          "The earlier version that these rules are taken from. Their logins mean whom they meant there.",
        ),
    }),
    answer: rulesView,
  },
});
