// Sites, groups, departments and activities: four lists with one set of shapes.
import { z } from "zod";
import { unitKinds } from "../../domain/unit.ts";
import { listQuery, pageView } from "./lists.ts";
import { type Route, routes } from "./route.ts";
import { done, groupName, text, typedLogin, version } from "./shapes.ts";

const operator = { who: "operator" as const };

export const unitView = z
  .object({
    kind: z.enum(unitKinds),
    /** Word that people and prices hold. */
    name: z.string(),
    /** Name for people, where it is another. */
    title: z.string().exactOptional(),
    comment: z.string().exactOptional(),
    manager: z.object({ login: z.string(), name: z.string() }).exactOptional(),
    /** Directory or list that gives it. */
    source: z.string().exactOptional(),
    /** Time zone of a site. */
    zone: z.string().exactOptional(),
    /** Boxes at a site. */
    boxes: z.array(z.string()).exactOptional(),
    closed: z.boolean(),
    members: z.int(),
    /** 0: nothing was set for it; it is a word on people only. */
    version,
  })
  .meta({ id: "Unit" });
export type UnitView = z.output<typeof unitView>;

const ofOne = unitView.extend({
  /** Price profiles in which its members pay another price. */
  prices: z.array(z.object({ price: z.string(), permille: z.int() })),
});
export type UnitDetails = z.output<typeof ofOne>;

/** Empty text: none any more. */
const word = z.string().trim().max(200);

const change = z.strictObject({
  title: word.exactOptional(),
  comment: z.string().trim().max(1_000).exactOptional(),
  manager: z.union([z.literal(""), typedLogin]).exactOptional(),
  /** Takes no new members; its history stays. */
  closed: z.boolean().exactOptional(),
  version: version.exactOptional(),
});
const siteChange = change.extend({
  zone: z.string().trim().max(64).exactOptional(),
  boxes: z.array(z.string().min(1).max(64)).max(500).exactOptional(),
});
export type UnitChange = z.output<typeof siteChange>;

/** A group's name appears in lists and prices, where commas and equals signs part names. */
const params = z.object({ name: text });
const groupParams = z.object({ name: groupName });

const list = {
  ...operator,
  query: z.strictObject(listQuery(["name", "members"], "name")),
  answer: z.object({ units: z.array(unitView), ...pageView }),
} satisfies Omit<Route, "summary">;
const one = { ...operator, params, answer: ofOne } satisfies Omit<Route, "summary">;
const set = { ...operator, params, body: change, answer: ofOne } satisfies Omit<Route, "summary">;
const remove = { ...operator, params, answer: done } satisfies Omit<Route, "summary">;

export const unitRoutes = routes({
  "GET /api/v1/groups": { ...list, summary: "Groups, with their number of members" },
  "GET /api/v1/groups/{name}": { ...one, summary: "One group, and the prices of its members" },
  "PUT /api/v1/groups/{name}": { ...set, params: groupParams, summary: "Add or change a group" },
  "DELETE /api/v1/groups/{name}": { ...remove, summary: "Delete a group that has no members" },

  "GET /api/v1/departments": { ...list, summary: "Departments, with their number of members" },
  "GET /api/v1/departments/{name}": { ...one, summary: "One department" },
  "PUT /api/v1/departments/{name}": { ...set, summary: "Add or change a department" },
  "DELETE /api/v1/departments/{name}": { ...remove, summary: "Delete a department that has no members" },

  "GET /api/v1/activities": { ...list, summary: "Activities, with the number of people who print for them" },
  "GET /api/v1/activities/{name}": { ...one, summary: "One activity" },
  "PUT /api/v1/activities/{name}": { ...set, params: groupParams, summary: "Add or change an activity" },
  "DELETE /api/v1/activities/{name}": { ...remove, summary: "Delete an activity for which nobody prints" },

  "GET /api/v1/sites": { ...list, summary: "Sites, with their number of people" },
  "GET /api/v1/sites/{name}": { ...one, summary: "One site" },
  "PUT /api/v1/sites/{name}": { ...set, body: siteChange, summary: "Add or change a site" },
  "DELETE /api/v1/sites/{name}": { ...remove, summary: "Delete a site to which nobody belongs" },
});
