// The routes that undo an operator's request, and say how far a long one has got.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, optionalFlag } from "#http/schemas/shapes.ts";

export const undoRoutes = defineRoutes("settings", {
  "POST /api/v1/undo": {
    summary: {
      en: "Undo one of your own changes of the last 15 minutes. Its records are restored whole, or not at all",
      fr: "Annuler une de vos modifications des 15 dernières minutes. Tout est rétabli, ou rien",
    },
    permission: "console.open",
    ...usualSafeguards,
    body: z.strictObject({
      act: z
        .string()
        .regex(/^[\w-]{1,64}$/)
        .optional()
        .describe("The header Quoin-Undo of the change's answer. By default, your last change at this box."),
    }),
    answer: done,
  },
  "GET /api/v1/progress": {
    summary: {
      en: "How far your action on many people, its preview or its undo has got at this box",
      fr: "Où en est, sur ce boîtier, votre action sur de nombreuses personnes, son aperçu ou son annulation",
    },
    permission: "console.open",
    answer: z.object({
      running: z
        .object({ done: z.int(), total: z.int(), isPreview: optionalFlag })
        .exactOptional()
        .describe("Absent if none runs."),
    }),
  },
});
