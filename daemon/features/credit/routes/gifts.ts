// API routes that offer the same credit to several people, say first what that costs, and take it back.
import { z } from "zod";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { actResult, actUsers, maxActBodyBytes } from "#http/schemas/bulk-actions.ts";
import { amount, moneyOut, text } from "#http/schemas/shapes.ts";
import { lastDay } from "./grants.ts";

const gift = z.strictObject({
  to: z
    .union([z.strictObject({ users: actUsers }), z.strictObject({ kind: z.enum(unitKinds), name: text })])
    .describe("People by their ids, or all members of a site, group, department or activity."),
  amount,
  until: lastDay,
});
export type Gift = z.output<typeof gift>;

const order = gift.extend({
  reason: text,
  shown: z.int().exactOptional().describe("The total of the preview. Nothing is given if it has changed."),
});
export type GiftOrder = z.output<typeof order>;

const cost = z.object({ people: z.int(), total: moneyOut, until: z.iso.date() });
export type GiftCost = z.output<typeof cost>;

const { done, failed } = actResult.shape;
const result = z.object({ done, failed, total: moneyOut, until: z.iso.date() });
export type GiftResult = z.output<typeof result>;

const reversal = z.strictObject({
  users: actUsers,
  amount,
  until: z.iso.date(),
  reason: text,
});
export type GiftReversal = z.output<typeof reversal>;

export const giftRoutes = defineRoutes("people", {
  "POST /api/v1/gifts/preview": {
    summary: {
      en: "Preview the cost of giving free credit to several people",
      fr: "Prévisualiser le coût d'un crédit offert à plusieurs personnes",
    },
    permission: "money.correct",
    ...usualSafeguards,
    maxBodyBytes: maxActBodyBytes,
    body: gift,
    answer: cost,
  },
  "POST /api/v1/gifts": {
    summary: {
      en: "Give several people free credit, which expires and is never paid out",
      fr: "Offrir à plusieurs personnes un crédit qui expire et n'est jamais reversé",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    maxBodyBytes: maxActBodyBytes,
    body: order,
    answer: result,
  },
  "POST /api/v1/gifts/reversals": {
    summary: {
      en: "Take free credit back from people who have not spent it",
      fr: "Reprendre un crédit offert aux personnes qui ne l'ont pas dépensé",
    },
    permission: "money.correct",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "by-key",
    maxBodyBytes: maxActBodyBytes,
    body: reversal,
    answer: actResult,
  },
});
