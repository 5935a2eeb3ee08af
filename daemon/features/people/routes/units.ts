// API routes for sites, groups, departments and activities, which share one set of schemas.

import { z } from "zod";
import { audiences, maxParents } from "#domain/people/group-nesting.ts";
import { maxSiteBoxes, unitKinds } from "#domain/people/organisational-unit.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { listQuery, pageView } from "#http/schemas/lists.ts";
import {
  activityOffer,
  done,
  groupName,
  sharedMark,
  text,
  typedLogin,
  version,
} from "#http/schemas/shapes.ts";

export const unitView = z
  .object({
    kind: z.enum(unitKinds),
    name: z
      .string()
      .describe("The name by which users and prices refer to this site, group, department or activity."),
    title: z.string().exactOptional().describe("Display title, if it differs from the name."),
    code: z.string().exactOptional().describe("An activity's code, which people type in a print dialog."),
    client: z.string().exactOptional().describe("To whom an activity's prints are billed."),
    comment: z.string().exactOptional(),
    manager: z.object({ login: z.string(), name: z.string() }).exactOptional(),
    source: z
      .string()
      .exactOptional()
      .describe(
        "The user directory or imported list from which this site, group, department or activity is synchronised.",
      ),
    zone: z
      .string()
      .exactOptional()
      .describe("The time zone. Only a site has one, not a group, department or activity."),
    boxes: z
      .array(z.string())
      .exactOptional()
      .describe("The Quoin boxes installed at this site. Groups, departments and activities have none."),
    parents: z.array(z.string()).exactOptional().describe("The groups that this group is in."),
    department: z
      .string()
      .exactOptional()
      .describe("The department whose people are all members of this group."),
    audience: z.enum(audiences).exactOptional(),
    closed: z.boolean(),
    members: z
      .int()
      .describe("For a group, this includes the people of its department and of the groups in it."),
    version: version.describe(
      "0 if this site, group, department or activity has no stored record of its own, and exists only because users refer to it by name.",
    ),
  })
  .meta({ id: "Unit" });
export type UnitView = z.output<typeof unitView>;

const unitDetails = unitView.extend({
  shared: sharedMark,
  prices: z
    .array(z.object({ price: z.string(), permille: z.int() }))
    .describe(
      "The price profiles in which this group's members pay a different price, each with the factor in permille.",
    ),
  groups: z
    .array(z.string())
    .exactOptional()
    .describe(
      "The groups that are directly in this group, or that hold this department. Absent if there are none.",
    ),
});
export type UnitDetails = z.output<typeof unitDetails>;

const clearableText = z.string().trim().max(200).describe("The empty string clears it.");

const change = z.strictObject({
  title: clearableText.exactOptional(),
  comment: z.string().trim().max(1_000).exactOptional(),
  manager: z.union([z.literal(""), typedLogin]).exactOptional(),
  closed: z
    .boolean()
    .exactOptional()
    .describe("A closed site, group, department or activity accepts no new members but keeps its history."),
  version: version.exactOptional(),
});
const siteChange = change.extend({
  zone: z.string().trim().max(64).exactOptional(),
  boxes: z.array(z.string().min(1).max(64)).max(maxSiteBoxes).exactOptional(),
});
const groupChange = change.extend({
  parents: z
    .array(groupName)
    .max(maxParents)
    .exactOptional()
    .describe("Replaces the groups that this group is in."),
  department: clearableText
    .exactOptional()
    .describe("Makes all people of a department members. The empty string ends that."),
  audience: z
    .enum(audiences)
    .exactOptional()
    .describe(
      "Whether its members are pupils, staff or neither. The settings of a group of pupils do not apply to staff.",
    ),
});
const activityChange = change.extend({
  code: z.string().trim().max(64).exactOptional().describe("The empty string clears it."),
  client: clearableText.exactOptional(),
});
export type UnitChange = z.output<typeof siteChange> &
  z.output<typeof groupChange> &
  z.output<typeof activityChange>;

/**
 * The name of a site, group, department or activity in a URL path. Groups use the stricter `groupParams`,
 * because commas and equals signs are separators in lists of groups and in group prices.
 */
const params = z.object({ name: text });
const groupParams = z.object({ name: groupName });

const list = {
  query: z.strictObject({
    ...listQuery(["name", "members"], "name"),
    names: z.string().max(10_000).exactOptional().describe("Only those with these names, one a line."),
  }),
  answer: z.object({ units: z.array(unitView), ...pageView }),
};
const read = { params, answer: unitDetails };
const set = { params, body: change, answer: unitDetails, rehearsable: true } as const;
const remove = {
  params,
  query: z.object({
    successor: text
      .exactOptional()
      .describe(
        "Another of its kind, which gets its members and what depends on it, and keeps its own settings.",
      ),
  }),
  answer: done,
  rehearsable: true,
} as const;

export const unitRoutes = defineRoutes("people", {
  "GET /api/v1/groups": {
    summary: { en: "Groups, with their number of members", fr: "Les groupes, avec leur nombre de membres" },
    permission: "people.see",
    ...list,
  },
  "GET /api/v1/groups/{name}": {
    summary: { en: "One group, and the prices of its members", fr: "Un groupe, et les prix de ses membres" },
    permission: "people.see",
    ...read,
  },
  "PUT /api/v1/groups/{name}": {
    summary: { en: "Add or change a group", fr: "Ajouter ou modifier un groupe" },
    permission: "local.change",
    reauthentication: "never",
    approval: "when-large",
    repeat: "runs-again",
    ...set,
    params: groupParams,
    body: groupChange,
  },
  "DELETE /api/v1/groups/{name}": {
    summary: {
      en: "Delete a group that has no members, or replace it",
      fr: "Supprimer un groupe sans membre, ou le remplacer",
    },
    permission: "local.change",
    ...usualSafeguards,
    approval: "when-large",
    ...remove,
  },

  "GET /api/v1/departments": {
    summary: {
      en: "Departments, with their number of members",
      fr: "Les départements, avec leur nombre de membres",
    },
    permission: "people.see",
    ...list,
  },
  "GET /api/v1/departments/{name}": {
    summary: { en: "One department", fr: "Un département" },
    permission: "people.see",
    ...read,
  },
  "PUT /api/v1/departments/{name}": {
    summary: { en: "Add or change a department", fr: "Ajouter ou modifier un département" },
    permission: "local.change",
    ...usualSafeguards,
    ...set,
  },
  "POST /api/v1/departments/{name}/group": {
    summary: {
      en: "Get or create the group of a department's people",
      fr: "Obtenir ou créer le groupe des personnes d'un département",
    },
    permission: "local.change",
    ...usualSafeguards,
    ...read,
  },
  "DELETE /api/v1/departments/{name}": {
    summary: {
      en: "Delete a department that has no members, or replace it",
      fr: "Supprimer un département sans membre, ou le remplacer",
    },
    permission: "settings.change",
    ...usualSafeguards,
    approval: "when-large",
    ...remove,
  },

  "GET /api/v1/activities": {
    summary: {
      en: "Activities (billing codes), with their number of members",
      fr: "Les activités (codes d'imputation), avec leur nombre de membres",
    },
    permission: "people.see",
    ...list,
    answer: list.answer.extend(activityOffer),
  },
  "GET /api/v1/activities/{name}": {
    summary: { en: "One activity", fr: "Une activité" },
    permission: "people.see",
    ...read,
  },
  "PUT /api/v1/activities/{name}": {
    summary: { en: "Add or change an activity", fr: "Ajouter ou modifier une activité" },
    permission: "local.change",
    ...usualSafeguards,
    ...set,
    params: groupParams,
    body: activityChange,
  },
  "DELETE /api/v1/activities/{name}": {
    summary: {
      en: "Delete an activity that has no members, or replace it",
      fr: "Supprimer une activité sans membre, ou la remplacer",
    },
    permission: "local.change",
    ...usualSafeguards,
    ...remove,
  },

  "GET /api/v1/sites": {
    summary: { en: "Sites, with their number of people", fr: "Les sites, avec leur nombre de personnes" },
    permission: "people.see",
    ...list,
  },
  "GET /api/v1/sites/{name}": {
    summary: { en: "One site", fr: "Un site" },
    permission: "people.see",
    ...read,
  },
  "PUT /api/v1/sites/{name}": {
    summary: { en: "Add or change a site", fr: "Ajouter ou modifier un site" },
    permission: "local.change",
    ...usualSafeguards,
    ...set,
    body: siteChange,
  },
  "DELETE /api/v1/sites/{name}": {
    summary: {
      en: "Delete a site to which nobody belongs, or replace it",
      fr: "Supprimer un site sans personne, ou le remplacer",
    },
    permission: "settings.change",
    ...usualSafeguards,
    ...remove,
  },
});
