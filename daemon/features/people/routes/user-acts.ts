// Routes that apply one action to many users. The response names the users for whom it was refused.

import { z } from "zod";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { actResult, actUsers, maxActBodyBytes } from "#http/schemas/bulk-actions.ts";
import { consequencesView } from "#http/schemas/consequences.ts";
import { amount, groupNames, text } from "#http/schemas/shapes.ts";
import { payingTill, suspensionTerms } from "./person-fields.ts";

const userAct = z.discriminatedUnion("act", [
  z.strictObject({ act: z.literal("close"), reason: text.exactOptional() }),
  z.strictObject({ act: z.literal("department"), department: z.string().trim().max(200) }),
  z
    .strictObject({ act: z.literal("groups"), groups: groupNames })
    .describe("Replaces all groups of each person. `join` and `leave` keep their other groups."),
  z
    .strictObject({
      act: z.enum(["join", "leave"]),
      kind: z.enum(unitKinds),
      unit: text,
      asks: z
        .boolean()
        .exactOptional()
        .describe(
          "For joining an activity: it counts only when the person chooses it, and they are asked at each print.",
        ),
    })
    .describe("Adds the user to a site, group, department or activity, or removes them from it."),
  suspensionTerms.extend({ act: z.literal("suspend") }),
  z.strictObject({ act: z.literal("lift-suspension") }),
  z.strictObject({ act: z.literal("limit"), limited: z.boolean() }),
  z
    .strictObject({ act: z.literal("ask-activity"), asks: z.boolean() })
    .describe("Sets whether people with several activities are asked which one pays."),
  z.strictObject({
    act: z.literal("top-up"),
    amount,
    reason: text,
    till: payingTill
      .exactOptional()
      .describe("The open till that takes the payments, with a receipt for each."),
  }),
  z.strictObject({ act: z.literal("adjust"), amount, reason: text }),
]);
export type UserAct = z.output<typeof userAct>;

const body = z.strictObject({
  users: actUsers,
  what: userAct,
});

const person = z.object({ id: z.string(), name: z.string() });
const actPreview = z.object({
  changed: z
    .array(person.extend({ sentence: z.string() }))
    .describe("The people for whom something would change, each with a sentence that says what."),
  unchanged: z.array(person),
  failed: z
    .array(person.extend({ sentence: z.string() }))
    .describe("The people for whom the action would be refused."),
  consequences: consequencesView,
});
export type ActPreview = z.output<typeof actPreview>;

export const userActRoutes = defineRoutes("people", {
  "POST /api/v1/users/acts": {
    summary: {
      en: "Apply a bulk action to users: suspend or close accounts, set memberships or limits, or change credit",
      fr: "Appliquer une action à plusieurs personnes : les suspendre, fermer leurs comptes, changer leurs groupes, leur limite ou leur crédit",
    },
    permission: "money.add",
    orPermission: "people.change",
    reauthentication: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    maxBodyBytes: maxActBodyBytes,
    body,
    answer: actResult,
  },
  "POST /api/v1/users/acts/preview": {
    summary: {
      en: "Preview the effect of a bulk action on each user",
      fr: "Prévisualiser l'effet d'une action groupée sur chaque personne",
    },
    permission: "money.add",
    orPermission: "people.change",
    ...usualSafeguards,
    maxBodyBytes: maxActBodyBytes,
    body,
    answer: actPreview,
  },
});
