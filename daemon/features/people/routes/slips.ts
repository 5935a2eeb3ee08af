// Routes that give people a first password or a link, on slips of paper or by mail.
import { z } from "zod";
import { slipObstacles } from "#domain/people/slip.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, typedLogin } from "#http/schemas/shapes.ts";

const maxNamedPeople = 20_000;
const maxBodyBytes = 1024 * 1024;

const logins = z.array(typedLogin).max(maxNamedPeople);

const body = z.strictObject({
  logins: logins.min(1),
  by: z.enum(["paper", "mail"]).default("paper").describe("Slips in a PDF, or a mail with a link."),
  reset: logins.default([]).describe("The selected users whose password is replaced."),
  again: z.boolean().default(false).describe("Replace slips, their codes and links that still work."),
  codes: z
    .boolean()
    .default(true)
    .describe("Add a printer sign-in code to the slips of users who have none."),
});
export type SlipOrder = z.output<typeof body>;

const skipped = z
  .object({
    login: z.string(),
    name: z.string(),
    why: z.enum([...slipObstacles, "unknown", "too-many", "refused"]),
    sentence: z.string(),
  })
  .meta({ id: "SkippedSlip" });
export type SkippedSlip = z.output<typeof skipped>;

const outcome = z.object({
  given: z.int().describe("How many people get a slip or a link."),
  skipped: z.array(skipped),
});
export type SlipPreview = z.output<typeof outcome>;

const result = outcome.extend({
  title: z.string().exactOptional().describe("A name for the PDF that says whose slips it holds."),
  pdf: z.string().exactOptional().describe("The slips as PDF, in Base64. The box keeps no copy."),
});
export type SlipResult = z.output<typeof result>;

export const slipRoutes = defineRoutes("people", {
  "POST /api/v1/password-reset": {
    summary: {
      en: "Ask for a mailed link with which to choose a new password. The answer is the same whether or not the account exists",
      fr: "Demander par e-mail un lien pour choisir un nouveau mot de passe. La réponse est la même, que le compte existe ou non",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ login: typedLogin.describe("A login or a mail address.") }),
    answer: done,
  },
  "POST /api/v1/slips/preview": {
    summary: {
      en: "Preview who would get a password slip or a sign-in link, and why others would not",
      fr: "Prévisualiser qui recevrait une fiche de connexion ou un lien, et pourquoi pas les autres",
    },
    permission: "people.change",
    ...usualSafeguards,
    maxBodyBytes,
    body,
    answer: outcome,
  },
  "POST /api/v1/slips": {
    summary: {
      en: "Issue initial passwords on printable slips, or mail sign-in links, valid for 30 days. The slips are returned only here",
      fr: "Donner des premiers mots de passe sur des fiches, ou envoyer des liens, valables 30 jours. Les fiches ne sont rendues que cette fois",
    },
    permission: "people.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    maxBodyBytes,
    body,
    answer: result,
  },
});
