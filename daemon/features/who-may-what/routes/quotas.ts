// API routes for quotas, and for the activities (projects or cost centres) to which a user may charge jobs.
import { z } from "zod";
import { spans } from "#domain/calendar.ts";
import { beyondQuotaChoices, quotaOwnerKinds, quotaUnits } from "#domain/limits/quota.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, jobId, optionalFlag, text, version } from "#http/schemas/shapes.ts";

const ownerKind = z.enum(quotaOwnerKinds);
const params = z.object({
  kind: ownerKind,
  name: z
    .string()
    .trim()
    .min(1)
    .max(200)
    .describe("A login, or the name of a group, a department or an activity."),
});
const span = z.enum(spans);
const beyond = z.enum(beyondQuotaChoices);
const limit = z.int().min(0).max(1e13);
const limits = {
  pages: limit.exactOptional(),
  color: limit.exactOptional(),
  amount: limit.exactOptional().describe("Money is in ten-thousandths of the currency unit."),
};

/** Present if the quota offers what it counts. Beyond it a job is refused, or paid from credit. */
const offer = { offered: optionalFlag, beyond: beyond.exactOptional() };

export const quotaView = z
  .object({
    kind: ownerKind,
    name: z.string(),
    ...limits,
    sheets: z.boolean().describe("True if `pages` counts sheets of paper instead of printed sides."),
    ...offer,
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
    limit: z.int().describe("Money is in ten-thousandths of the currency unit."),
    nextLimit: z.int().exactOptional().describe("Set if the next period has another limit."),
    isIdle: optionalFlag.describe(
      "Set if these offered pages are not used, because a budget or the establishment pays.",
    ),
    used: z.int(),
    left: z.int().describe("What is neither used nor set aside."),
    rest: z.int().describe("All that remains, including what is set aside for boxes."),
    ...offer,
    aside: z
      .array(
        z.object({
          box: z.string(),
          amount: z.int().describe("Money is in ten-thousandths of the currency unit."),
          cutOff: optionalFlag.describe("True if the box is unreachable."),
        }),
      )
      .describe(
        "Parts of the quota reserved for individual boxes, which can use them while cut off from the cluster.",
      ),
    span,
    next: z.iso.date().describe("The day on which the quota resets."),
  })
  .meta({ id: "QuotaLine" });
export type QuotaLineView = z.output<typeof quotaLine>;

const lines = z.object({ lines: z.array(quotaLine) });

export const quotaRoutes = defineRoutes("people", {
  "GET /api/v1/quotas": {
    summary: { en: "Every quota", fr: "Tous les quotas" },
    permission: "local.change",
    answer: z.object({ quotas: z.array(quotaView) }),
  },
  "GET /api/v1/quotas/{kind}/{name}": {
    summary: {
      en: "The remaining quotas of a user, department or activity",
      fr: "Ce qu'il reste des quotas d'une personne, d'un département ou d'une activité",
    },
    permission: "people.see",
    params,
    answer: lines,
  },
  "PUT /api/v1/quotas/{kind}/{name}": {
    summary: {
      en: "Set a quota. A group's quota applies to each member separately",
      fr: "Fixer un quota. Celui d'un groupe vaut pour chacun de ses membres",
    },
    permission: "local.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      ...limits,
      sheets: z
        .boolean()
        .default(false)
        .describe("True if `pages` counts sheets of paper instead of printed sides."),
      offered: z
        .boolean()
        .default(false)
        .describe(
          "If true, what the quota counts costs nothing. If false, the quota only caps what is paid for.",
        ),
      beyond: beyond.exactOptional().describe("Needs `offered`. Defaults to `refuse`."),
      span: span.default("month"),
      now: z
        .boolean()
        .default(false)
        .describe("If true, changed limits apply at once instead of from the next day, month or year."),
      version: version.exactOptional(),
    }),
    answer: quotaView.extend({
      laterFrom: z.iso
        .date()
        .exactOptional()
        .describe("Set if those who have printed in this period keep their former limits until this day."),
    }),
  },
  "DELETE /api/v1/quotas/{kind}/{name}": {
    summary: { en: "Remove a quota", fr: "Retirer un quota" },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    answer: done,
  },
  "POST /api/v1/quotas/{kind}/{name}/reset": {
    summary: { en: "Reset a quota's usage to zero", fr: "Remettre à zéro la consommation d'un quota" },
    permission: "local.change",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "GET /api/v1/me/quotas": {
    summary: { en: "What is left of my quotas", fr: "Ce qu'il reste de mes quotas" },
    subject: "me",
    who: "person",
    query: z.strictObject({ activity: text.exactOptional() }),
    answer: lines,
  },
  "GET /api/v1/me/activities": {
    summary: {
      en: "The activities that I may charge, most recently used first",
      fr: "Les activités que je peux imputer : la dernière choisie d'abord",
    },
    subject: "me",
    who: "person",
    query: z.strictObject({
      search: z.string().max(100).exactOptional(),
      limit: z.coerce.number().int().min(1).max(200).default(50),
      job: jobId.exactOptional().describe("A job that was delegated to me, to list its owner's activities."),
    }),
    answer: z.object({
      activities: z.array(
        z.object({
          name: z.string(),
          title: z.string().exactOptional(),
          code: z.string().exactOptional(),
          client: z.string().exactOptional(),
        }),
      ),
      total: z.int(),
    }),
  },
});
