// API routes for delegations, which let one user release another user's held jobs until a given day.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalPageView, pageQuery } from "#http/schemas/lists.ts";
import { done, optionalFlag, time, typedLogin } from "#http/schemas/shapes.ts";
import { myJobView } from "./my-jobs.ts";

const delegationView = z.object({
  login: z.string(),
  name: z.string(),
  until: time.describe("When the delegation ends."),
  endless: optionalFlag.describe("Set if it lasts until somebody ends it. `until` is then in the year 9999."),
});
const delegationsView = z
  .object({
    given: z.array(delegationView).describe("People who may release this person's documents."),
    received: z.array(delegationView).describe("People whose documents this person may release."),
  })
  .meta({ id: "Delegations" });
export type DelegationsView = z.output<typeof delegationsView>;

const params = z.object({ login: typedLogin });
const to = z.object({ to: typedLogin });
const body = z
  .strictObject({ until: z.iso.date().exactOptional() })
  .describe(
    "`until` is the delegation's last day, in the site's time zone. Without it, the delegation has no end.",
  );

export const delegationRoutes = defineRoutes("me", {
  "GET /api/v1/users/{login}/delegations": {
    summary: {
      en: "The delegations that a user has given and received for releasing jobs",
      fr: "Les délégations de libération données et reçues par une personne",
    },
    subject: "people",
    permission: "people.see",
    params,
    answer: delegationsView,
  },
  "PUT /api/v1/users/{login}/delegations/{to}": {
    summary: {
      en: "Let a delegate release a user's jobs until a date, inclusive. The owner pays",
      fr: "Autoriser un délégué à libérer les documents d'une personne, jusqu'à une date incluse. Le propriétaire paie",
    },
    subject: "people",
    permission: "people.change",
    ...usualSafeguards,
    params: params.extend(to.shape),
    body,
    answer: delegationsView,
  },
  "DELETE /api/v1/users/{login}/delegations/{to}": {
    summary: {
      en: "Revoke a user's delegation",
      fr: "Révoquer la délégation d'une personne",
    },
    subject: "people",
    permission: "people.change",
    ...usualSafeguards,
    params: params.extend(to.shape),
    answer: done,
  },
  "GET /api/v1/me/delegations": {
    summary: {
      en: "The delegations that I have given and received for releasing jobs",
      fr: "Les délégations de libération que j'ai données et reçues",
    },
    who: "person",
    answer: delegationsView,
  },
  "PUT /api/v1/me/delegations/{to}": {
    summary: {
      en: "Let a delegate release my jobs until a date, inclusive. I pay for them",
      fr: "Autoriser un délégué à libérer mes documents, jusqu'à une date incluse. Je les paie",
    },
    who: "person",
    ...usualSafeguards,
    params: to,
    body,
    answer: delegationsView,
  },
  "DELETE /api/v1/me/delegations/{to}": {
    summary: {
      en: "Revoke one of my delegations",
      fr: "Révoquer une de mes délégations",
    },
    who: "person",
    ...usualSafeguards,
    params: to,
    answer: done,
  },
  "GET /api/v1/me/shared-jobs": {
    summary: {
      en: "Waiting jobs of others that I may release, newest first",
      fr: "Les impressions en attente d'autres personnes que je peux libérer, la plus récente d'abord",
    },
    who: "person",
    query: z.object(pageQuery),
    answer: z.object({ jobs: z.array(myJobView.extend({ owner: z.string() })), ...optionalPageView }),
  },
});
