// Timeline of a user: the answer to "why could she not print?".
import { z } from "zod";
import { copierServices } from "../../../domain/copier.ts";
import { timelineStates } from "../../../domain/ledger.ts";
import { defineRoutes } from "../../../http/route.ts";
import { count, moneyOut, printerName, time, typedLogin } from "../../../http/schemas/shapes.ts";

const state = z.enum(timelineStates);
const whole = z.coerce.number().int().min(0);

const timelineEntry = z
  .object({
    id: z.string(),
    at: time,
    state,
    /** Made at a copier, not printed. */
    service: z.enum(copierServices).exactOptional(),
    job: z.string().exactOptional(),
    /** Job number as people type it. */
    number: z.string().exactOptional(),
    title: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    impressions: z.int().exactOptional(),
    /** Price now, or the charge. */
    price: moneyOut.exactOptional(),
    /** Change of the credit. */
    amount: moneyOut.exactOptional(),
    /** Reason in the reader's language. */
    sentence: z.string().exactOptional(),
    /** Actor, unless it was the user. */
    by: z.string().exactOptional(),
    /** Amount by which the price exceeds the credit now. */
    missing: moneyOut.exactOptional(),
    /**
     * Act that helps: more credit, a release, taking back a deletion, a stop at the printer, a refund; or the setting that was in the way.
     */
    remedy: z
      .enum(["credit", "release", "keep", "stop", "refund", "quota", "right", "rule", "hours", "queue"])
      .exactOptional(),
  })
  .meta({ id: "TimelineEntry" });
export type TimelineEntry = z.output<typeof timelineEntry>;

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
      state: state.exactOptional(),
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
