// Schema of one entry in a person's timeline.
import { z } from "zod";
import { adjustmentPurposes, unpaidOrigins } from "#domain/money/credit-origin.ts";
import { timelineStates } from "#domain/money/ledger.ts";
import { copierServices } from "#domain/printers/copier.ts";
import { obstacleList } from "./obstacles.ts";
import { moneyOut, time } from "./shapes.ts";

export const timelineState = z.enum(timelineStates);

export const creditMarks = {
  origin: z
    .enum(unpaidOrigins)
    .exactOptional()
    .describe("Set if the row moves free credit, or a balance from another product."),
  purpose: z
    .enum(adjustmentPurposes)
    .exactOptional()
    .describe("Set for an adjustment that corrects nothing."),
};

export const timelineEntry = z
  .object({
    id: z.string(),
    at: time,
    state: timelineState,
    asked: z
      .literal(true)
      .exactOptional()
      .describe("Set if a refused job lacked only an answer, such as its activity."),
    ...creditMarks,
    service: z
      .enum(copierServices)
      .exactOptional()
      .describe("Set if the job was done at a copier rather than printed."),
    job: z.string().exactOptional(),
    number: z.string().exactOptional().describe("Job number as people type it."),
    title: z.string().exactOptional(),
    printer: z.string().exactOptional(),
    impressions: z.int().exactOptional(),
    price: moneyOut
      .exactOptional()
      .describe("The current price of a waiting job, or the amount charged for an ended one."),
    amount: moneyOut.exactOptional().describe("The change in the user's credit."),
    sentence: z.string().exactOptional().describe("Reason in the reader's language."),
    why: z
      .array(z.string())
      .exactOptional()
      .describe("For a refusal, the steps that decided it. For a waiting job, also what would let it print."),
    parts: z
      .array(
        z.object({
          job: z.string(),
          state: timelineState,
          printer: z.string().exactOptional(),
          impressions: z.int().exactOptional(),
          price: moneyOut.exactOptional().describe("What was charged for the part."),
          sentence: z.string().exactOptional(),
        }),
      )
      .exactOptional()
      .describe(
        "For a job that stopped and left a rest: all its parts, oldest first. The entry of each part lists them.",
      ),
    by: z.string().exactOptional().describe("The name of whoever acted, unless it was the user."),
    byName: z
      .string()
      .exactOptional()
      .describe("The full name of `by`, if that is the login of a person whom the reader may see."),
    missing: moneyOut
      .exactOptional()
      .describe("The amount by which the price exceeds the user's current credit."),
    obstacles: obstacleList,
    remedy: z
      .enum(["credit", "release", "keep", "stop", "refund", "quota", "right", "rule", "hours", "queue"])
      .exactOptional()
      .describe(
        "The suggested remedy: an action (add credit, release, undo the deletion, stop the print, refund) or the setting that blocked the job.",
      ),
  })
  .meta({ id: "TimelineEntry" });
export type TimelineEntry = z.output<typeof timelineEntry>;
