// The route by which a teacher sees what their classes printed.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { chosenDays } from "#http/schemas/shapes.ts";

const pages = { pages: z.int(), color: z.int().describe("The part of `pages` that was in colour.") };

const classesView = z.object({
  from: z.iso
    .date()
    .describe(
      "First and last day, inclusive. By default this month up to today. Never before the print history's retention.",
    ),
  to: z.iso.date(),
  classes: z.array(
    z.object({
      kind: z.string().describe("`group` or `department`."),
      name: z.string(),
      title: z.string(),
      ...pages,
      pupils: z
        .array(z.object({ name: z.string(), ...pages }))
        .describe("Its present pupils, by name. Empty while the site has marked nobody as a pupil."),
    }),
  ),
});
export type ClassesView = z.output<typeof classesView>;

export const classRoutes = defineRoutes("me", {
  "GET /api/v1/me/classes": {
    summary: {
      en: "The groups that I manage, with each member's pages in a period",
      fr: "Les groupes dont je suis responsable, avec les pages de chaque membre sur une période",
    },
    who: "person",
    isForHeads: true,
    query: z.strictObject(chosenDays),
    answer: classesView,
  },
});
