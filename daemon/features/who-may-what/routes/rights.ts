// Access rights: what the people of a group may do at printers.
import { z } from "zod";
import { maxPrintersPerRightChange, printerFunctions } from "#domain/limits/access-right.ts";
import { caveats } from "#domain/limits/print-terms.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { obstacleList } from "#http/schemas/obstacles.ts";
import { optionalFlag, printerName, text, typedLogin } from "#http/schemas/shapes.ts";
import { nextPage } from "./print-terms.ts";

const ticks = z.partialRecord(z.enum(printerFunctions), z.boolean());
const functions = z.array(z.enum(printerFunctions));
export const rightsRow = z.object({
  group: z.string(),
  all: ticks.describe(
    "Rights that apply at every printer. Here, in `printerGroups` and in `printers`, a `never` reads `false`.",
  ),
  printerGroups: z
    .record(z.string(), ticks)
    .exactOptional()
    .describe("Rights that apply at the printers of a printer group, keyed by the printer group's name."),
  printers: z.record(z.string(), ticks),
  never: z
    .object({
      all: functions,
      printerGroups: z.record(z.string(), functions),
      printers: z.record(z.string(), functions),
    })
    .exactOptional()
    .describe(
      "The functions whose `false` is a `never`, which no other right overrules. Absent if there are none.",
    ),
});
export type RightsRow = z.output<typeof rightsRow>;

export const rightRoutes = defineRoutes("people", {
  "GET /api/v1/rights": {
    summary: {
      en: "Who may do what at which printer: a row for each group, and * for everybody else",
      fr: "Qui peut faire quoi sur quelle imprimante : une ligne par groupe, et * pour tous les autres",
    },
    permission: "local.change",
    query: z.object({
      printer: z
        .string()
        .max(64)
        .exactOptional()
        .describe("Include per-printer rights for this printer only; empty: for none."),
    }),
    answer: z.object({
      rights: z.array(
        rightsRow.extend({
          onlyNever: z
            .boolean()
            .exactOptional()
            .describe(
              "Only in answers for one `printer`: true if the whole row has nothing but `never`, so the row `*` still applies.",
            ),
        }),
      ),
    }),
  },
  "GET /api/v1/users/{login}/rights": {
    summary: {
      en: "What a person may do at a printer, or anywhere, and the group that decides it",
      fr: "Ce qu'une personne peut faire sur une imprimante, ou partout, et le groupe qui en décide",
    },
    permission: "people.see",
    params: z.object({ login: typedLogin }),
    query: z.strictObject({ printer: printerName.exactOptional() }),
    answer: z.object({
      rights: z.array(
        z.object({
          function: z.enum(printerFunctions),
          allowed: z.boolean(),
          group: z
            .string()
            .exactOptional()
            .describe(
              "The user group whose access right decided the result. `*` stands for users in no other group. Absent if no right applies.",
            ),
          never: optionalFlag.describe("Set if that group's right is `never`."),
        }),
      ),
      printers: z
        .object({ all: z.int(), print: z.int(), color: z.int() })
        .describe("How many printers there are, and at how many the person may print, and print in colour."),
      nextPages: z
        .object({ black: nextPage.exactOptional(), color: nextPage.exactOptional() })
        .describe("Who pays for their next page. A page is absent if rights or rules allow it nowhere."),
      caveats: z
        .array(z.enum(caveats))
        .describe("Why some jobs may be decided differently: opening hours, or print rules."),
      obstacles: obstacleList.describe("Everything that keeps the person from printing one black page now."),
      rules: z
        .array(z.object({ id: z.string(), sentence: z.string() }))
        .describe("The print rules that can apply to the person, in their order."),
    }),
  },
  "PUT /api/v1/rights/{group}": {
    summary: {
      en: "Set a group's rights on all printers, a printer group or one printer. null clears a right; `never` overrides every permission",
      fr: "Définir les droits d'un groupe sur toutes les imprimantes, un groupe d'imprimantes ou une seule. null efface un droit ; `never` l'emporte sur toute autorisation",
    },
    permission: "local.change",
    ...usualSafeguards,
    params: z.object({ group: text }),
    body: z.strictObject({
      ticks: z
        .partialRecord(z.enum(printerFunctions), z.union([z.boolean().nullable(), z.literal("never")]))
        .describe("The rights to set, by function."),
      liftsNever: z
        .boolean()
        .exactOptional()
        .describe(
          "Needed to replace a `never`. Without it `false` leaves one as it is, and `true` or `null` is refused.",
        ),
      printer: printerName.exactOptional(),
      printers: z
        .array(printerName)
        .min(1)
        .max(maxPrintersPerRightChange)
        .exactOptional()
        .describe("Several printers that get the same ticks, in place of `printer` and `printerGroup`."),
      printerGroup: text.exactOptional(),
    }),
    answer: rightsRow,
  },
});
