// Schema of one entry in a person's timeline.
import { z } from "zod";
import { copierServices } from "../../domain/copier.ts";
import { timelineStates } from "../../domain/ledger.ts";
import { moneyOut, time } from "./shapes.ts";

export const timelineState = z.enum(timelineStates);

export const timelineEntry = z
  .object({
    id: z.string(),
    at: time,
    state: timelineState,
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
