// Quotas, access rights and print rules.
import { z } from "zod";
import { spans } from "../../../domain/calendar.ts";
import { quotaUnits } from "../../../domain/quota.ts";
import { functions } from "../../../domain/right.ts";
import { defineRoutes } from "../../../http/route.ts";
import {
  amount,
  done,
  moneyOut,
  printerName,
  queueName,
  text,
  time,
  typedLogin,
  version,
} from "../../../http/schemas/shapes.ts";
import { hours } from "../../../http/schemas/hours.ts";

const ownerKind = z.enum(["user", "group", "department", "activity"]);
/** Login of a user, or the name of a group, a department or an activity. */
const params = z.object({ kind: ownerKind, name: z.string().trim().min(1).max(200) });
const span = z.enum(spans);
const limit = z.int().min(0).max(1e13);
const limits = { pages: limit.exactOptional(), color: limit.exactOptional(), amount: limit.exactOptional() };

const quotaView = z
  .object({
    kind: ownerKind,
    name: z.string(),
    ...limits,
    /** `pages` counts sheets of paper. */
    sheets: z.boolean(),
    span,
    version,
  })
  .meta({ id: "Quota" });
export type QuotaView = z.output<typeof quotaView>;

export const quotaLine = z
  .object({
    kind: ownerKind,
    name: z.string(),
    unit: z.enum([...quotaUnits, "sheets"]),
    limit: z.int(),
    used: z.int(),
    left: z.int(),
    /** Set aside for boxes, which may print it while they are cut off. */
    aside: z.array(
      z.object({
        box: z.string(),
        amount: z.int(),
        /** The box does not answer. */
        cutOff: z.literal(true).exactOptional(),
      }),
    ),
    span,
    /** Day on which it begins anew. */
    next: z.iso.date(),
  })
  .meta({ id: "QuotaLine" });
export type QuotaLineView = z.output<typeof quotaLine>;

const lines = z.object({ lines: z.array(quotaLine) });

const ticks = z.partialRecord(z.enum(functions), z.boolean());
const rightsRow = z.object({
  group: z.string(),
  all: ticks,
  /** Ticks for the printers of a group. */
  printerGroups: z.record(z.string(), ticks).exactOptional(),
  printers: z.record(z.string(), ticks),
});

const count = z.int().min(0).max(1_000_000);
const names = z.array(text).min(1).max(50);

/** Conditions and actions with the shapes of names and money: what is read is turned into them, and answers are plain. */
const conditionOf = <Q extends z.ZodType, P extends z.ZodType, M extends z.ZodType>(
  queue: Q,
  printer: P,
  money: M,
) => ({
  groups: names.exactOptional(),
  departments: names.exactOptional(),
  logins: names.exactOptional(),
  queues: z.array(queue).min(1).max(50).exactOptional(),
  printers: z.array(printer).min(1).max(50).exactOptional(),
  pagesOver: count.exactOptional(),
  colorPagesOver: count.exactOptional(),
  costOver: money.exactOptional(),
  color: z.boolean().exactOptional(),
  twoSided: z.boolean().exactOptional(),
  size: z.enum(["a3", "a4", "a5", "letter"]).exactOptional(),
  format: text.exactOptional(),
  /** `*` matches anything. */
  title: text.exactOptional(),
  hours: hours.exactOptional(),
});

const actionOf = <P extends z.ZodType>(printer: P) =>
  z.discriminatedUnion("do", [
    z.strictObject({ do: z.literal("black") }),
    z.strictObject({ do: z.literal("two-sided") }),
    z.strictObject({ do: z.literal("confidential") }),
    z.strictObject({ do: z.literal("refuse"), message: text.exactOptional() }),
    z.strictObject({ do: z.literal("ask"), message: text.exactOptional() }),
    z.strictObject({ do: z.literal("suggest"), printer }),
    z.strictObject({ do: z.literal("redirect"), printer }),
    z.strictObject({ do: z.literal("activity"), activity: text }),
    /** Mails this address about each such print. */
    z.strictObject({ do: z.literal("mail"), to: z.email().max(254) }),
    /** Share of the price that is paid, in permille. */
    z.strictObject({ do: z.literal("price"), permille: z.int().min(0).max(10_000) }),
  ]);

const named = {
  id: z.string().min(1).max(64),
  title: text.exactOptional(),
  off: z.literal(true).exactOptional(),
};
const rule = z.strictObject({
  ...named,
  when: z.strictObject(conditionOf(queueName, printerName, amount)),
  action: actionOf(printerName),
});
const ruleView = z.object({
  ...named,
  when: z.object(conditionOf(z.string(), z.string(), moneyOut)),
  action: actionOf(z.string()),
});
const rulesView = z
  .object({ rules: z.array(ruleView), version, at: time.exactOptional(), by: z.string().exactOptional() })
  .meta({ id: "PrintRules" });
export type RulesView = z.output<typeof rulesView>;

export const limitRoutes = defineRoutes({
  "GET /api/v1/quotas": {
    summary: { en: "Every quota", fr: "Tous les quotas" },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ quotas: z.array(quotaView) }),
  },
  "GET /api/v1/quotas/{kind}/{name}": {
    summary: {
      en: "What is left of the quotas of one owner",
      fr: "Ce qu'il reste des quotas d'une personne, d'un département ou d'une activité",
    },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: lines,
  },
  "PUT /api/v1/quotas/{kind}/{name}": {
    summary: {
      en: "Set a quota. That of a group holds for each of its people",
      fr: "Fixer un quota. Celui d'un groupe vaut pour chacun de ses membres",
    },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      ...limits,
      sheets: z.boolean().default(false),
      span: span.default("month"),
      /** Changed limits hold at once, not from the next day, month or year on. */
      now: z.boolean().default(false),
      version: version.exactOptional(),
    }),
    answer: quotaView,
  },
  "DELETE /api/v1/quotas/{kind}/{name}": {
    summary: { en: "Remove a quota", fr: "Retirer un quota" },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "POST /api/v1/quotas/{kind}/{name}/reset": {
    summary: { en: "Count from 0 again", fr: "Remettre le compteur à zéro" },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "GET /api/v1/me/quotas": {
    summary: { en: "What is left of my quotas", fr: "Ce qu'il reste de mes quotas" },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ activity: text.exactOptional() }),
    answer: lines,
  },
  "GET /api/v1/me/activities": {
    summary: {
      en: "What I may print for: the one chosen last comes first",
      fr: "Les activités que je peux imputer : la dernière choisie d'abord",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      search: z.string().max(100).exactOptional(),
      limit: z.coerce.number().int().min(1).max(200).default(50),
    }),
    answer: z.object({
      activities: z.array(z.object({ name: z.string(), title: z.string().exactOptional() })),
      total: z.int(),
    }),
  },
  "POST /api/v1/rules/trial": {
    summary: {
      en: "Which of the last prints a rule would have touched",
      fr: "Les dernières impressions qu'une règle aurait touchées",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ rule }),
    answer: z.object({
      /** Prints it was tried on. */
      looked: z.int(),
      touched: z.int(),
      saved: z.object({ amount: moneyOut, sheets: z.int() }),
      /** The newest of them. */
      jobs: z.array(
        z.object({ number: z.int(), title: z.string(), at: time, login: z.string().exactOptional() }),
      ),
    }),
  },
  "GET /api/v1/rights": {
    summary: {
      en: "Who may do what at which printer: a row for each group, and * for everybody else",
      fr: "Qui peut faire quoi sur quelle imprimante : une ligne par groupe, et * pour tous les autres",
    },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ rights: z.array(rightsRow) }),
  },
  "GET /api/v1/users/{login}/rights": {
    summary: {
      en: "What a person may do at a printer, or anywhere, and the group that decides it",
      fr: "Ce qu'une personne peut faire sur une imprimante, ou partout, et le groupe qui en décide",
    },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ login: typedLogin }),
    query: z.strictObject({ printer: printerName.exactOptional() }),
    answer: z.object({
      rights: z.array(
        z.object({
          function: z.enum(functions),
          allowed: z.boolean(),
          /** `*`: everybody who is in no other group. Absent: no tick applies. */
          group: z.string().exactOptional(),
        }),
      ),
    }),
  },
  "PUT /api/v1/rights/{group}": {
    summary: {
      en: "Tick functions for a group, at every printer, a group of them, or one. null takes a tick away",
      fr: "Cocher des fonctions pour un groupe, sur toutes les imprimantes, un groupe d'imprimantes ou une. null retire la coche",
    },
    subject: "people",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ group: text }),
    body: z.strictObject({
      ticks: z.partialRecord(z.enum(functions), z.boolean().nullable()),
      printer: printerName.exactOptional(),
      printerGroup: text.exactOptional(),
    }),
    answer: rightsRow,
  },
  "GET /api/v1/rules": {
    summary: {
      en: "Print rules in their order, and their earlier versions",
      fr: "Les règles d'impression dans leur ordre, et leurs versions précédentes",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ now: rulesView, before: z.array(rulesView) }),
  },
  "PUT /api/v1/rules": {
    summary: {
      en: "Set all print rules, in their order",
      fr: "Fixer toutes les règles d'impression, dans leur ordre",
    },
    subject: "prices",
    who: "operator",
    permission: "prices.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ rules: z.array(rule).max(200), version: version.exactOptional() }),
    answer: rulesView,
  },
});
