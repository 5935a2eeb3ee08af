// Timeline of a user: the answer to "why could she not print?".
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { count, printerName, typedLogin } from "../../../http/schemas/shapes.ts";
import { timelineState, timelineEntry } from "../../../http/schemas/timeline.ts";
const whole = z.coerce.number().int().min(0);

export const timelineRoutes = defineRoutes({
  "GET /api/v1/users/{login}/timeline": {
    summary: {
      en: "What happened to a person's documents and credit, newest first, each with its reason and what mends it",
      fr: "Ce qui est arrivé aux documents et au crédit d'une personne, le plus récent d'abord, avec la raison et ce qui y remédie",
    },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ login: typedLogin }),
    query: z.strictObject({
      from: whole.exactOptional(),
      to: whole.exactOptional(),
      state: timelineState.exactOptional(),
      printer: printerName.exactOptional(),
      /** Cursor: `next` of the page before. */
      before: whole.exactOptional(),
      limit: count(200).default(50),
    }),
    answer: z.object({
      login: z.string(),
      name: z.string(),
      entries: z.array(timelineEntry),
      next: z.int().exactOptional(),
    }),
  },
});
