// Schema of one entry in a person's timeline.
import { z } from "zod";
import { adjustmentPurposes, unpaidOrigins } from "#domain/money/credit-origin.ts";
import { timelineStates } from "#domain/money/ledger.ts";
import { copierServices } from "#domain/printers/copier.ts";
import { moneyOut, time } from "./shapes.ts";

export const timelineState = z.enum(timelineStates);

export const timelineEntry = z
  .object({
    id: z.string(),
    at: time,
    state: timelineState,
    /** Set if the row moves free credit, or a balance from another product. */
    origin: z.enum(unpaidOrigins).exactOptional(),
    /** Set for an adjustment that corrects nothing. */
    purpose: z.enum(adjustmentPurposes).exactOptional(),
    /** Set if the job was done at a copier rather than printed. */
    service: z.enum(copierServices).exactOptional(),
    job: z.string().exactOptional(),
    /** Job number as people type it. */
    number: z.string().exactOptional(),
    title: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    impressions: z.int().exactOptional(),
    /** The current price of a waiting job, or the amount charged for an ended one. */
    price: moneyOut.exactOptional(),
    /** The change in the user's credit. */
    amount: moneyOut.exactOptional(),
    /** Reason in the reader's language. */
    sentence: z.string().exactOptional(),
    /** For a refusal, the steps that decided it. For a waiting job, also what would let it print. */
    why: z.array(z.string()).exactOptional(),
    /** For a job that stopped and left a rest: all its parts, oldest first. The entry of each part lists them. */
    parts: z
      .array(
        z.object({
          job: z.string(),
          state: timelineState,
          printer: z.string().exactOptional(),
          impressions: z.int().exactOptional(),
          /** What was charged for the part. */
          price: moneyOut.exactOptional(),
          sentence: z.string().exactOptional(),
        }),
      )
      .exactOptional(),
    /** The name of whoever acted, unless it was the user. */
    by: z.string().exactOptional(),
    /** The full name of `by`, if that is the login of a person whom the reader may see. */
    byName: z.string().exactOptional(),
    /** The amount by which the price exceeds the user's current credit. */
    missing: moneyOut.exactOptional(),
    /**
     * The suggested remedy: an action (add credit, release, undo the deletion, stop the print, refund) or the
     * setting that blocked the job.
     */
    remedy: z
      .enum(["credit", "release", "keep", "stop", "refund", "quota", "right", "rule", "hours", "queue"])
      .exactOptional(),
  })
  .meta({ id: "TimelineEntry" });
export type TimelineEntry = z.output<typeof timelineEntry>;
