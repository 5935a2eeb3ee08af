// API routes for who pays for a group or a person, and for the purses that a person has.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { pageQuery } from "#http/schemas/lists.ts";
import { done, optionalFlag, purse, purseStanding, text, typedLogin, version } from "#http/schemas/shapes.ts";

const kind = z.enum(["user", "group"]);
const params = z.object({ kind, name: text.describe("A login, or the name of a group.") });
const pays = z
  .union([purse, z.literal("department")])
  .describe("A purse, or `department` for the budget of each person's own department.");

export const payerView = z
  .object({
    kind,
    name: z.string(),
    pays,
    allowsCredit: z.boolean().describe("True if people may choose to pay from their own credit instead."),
    version,
  })
  .meta({ id: "Payer" });
export type PayerView = z.output<typeof payerView>;

const pursesQuery = z.strictObject({ activity: text.exactOptional(), search: pageQuery.search });
const pursesView = z
  .object({
    preset: purse.describe("Pays unless another purse is chosen."),
    because: z
      .enum(["chosen", "activity", "user", "group", "department", "default"])
      .describe("What makes it the preset one. `default` means that nothing is set."),
    group: z.string().exactOptional(),
    purses: z
      .array(purseStanding)
      .describe(
        "Every purse that may be chosen, the preset one first. `spendable` is absent where there is no limit.",
      ),
    hasMore: optionalFlag.describe(
      "True if the user may print for every activity and not all those budgets are listed. `search` finds the others.",
    ),
  })
  .meta({ id: "Purses" });
export type PursesView = z.output<typeof pursesView>;

export const payerRoutes = defineRoutes("people", {
  "GET /api/v1/payers": {
    summary: {
      en: "The payers configured for groups and users",
      fr: "Les payeurs choisis pour des groupes et des personnes",
    },
    permission: "local.change",
    answer: z.object({ payers: z.array(payerView) }),
  },
  "PUT /api/v1/payers/{kind}/{name}": {
    summary: {
      en: "Set who pays for a group or a person",
      fr: "Choisir qui paie pour un groupe ou une personne",
    },
    permission: "local.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      pays,
      allowsCredit: z
        .boolean()
        .default(true)
        .describe("True if people may choose to pay from their own credit instead."),
      version: version.exactOptional(),
    }),
    answer: payerView,
  },
  "DELETE /api/v1/payers/{kind}/{name}": {
    summary: {
      en: "Remove the payer set for a group or a person",
      fr: "Retirer le payeur d'un groupe ou d'une personne",
    },
    permission: "local.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    answer: done,
  },
  "GET /api/v1/users/{login}/purses": {
    summary: {
      en: "A user's default payer and other available payers",
      fr: "Le payeur par défaut d'une personne, et ses autres payeurs possibles",
    },
    permission: "people.see",
    params: z.object({ login: typedLogin }),
    query: pursesQuery,
    answer: pursesView,
  },
  "GET /api/v1/me/purses": {
    summary: {
      en: "My default payer and other available payers",
      fr: "Mon payeur par défaut, et mes autres payeurs possibles",
    },
    subject: "me",
    who: "person",
    query: pursesQuery,
    answer: pursesView,
  },
});
