// The route that undoes an operator's request.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done } from "#http/schemas/shapes.ts";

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
});
