// Schemas of the pages that quotas offer, in quotes and in ended jobs.
import { z } from "zod";
import { beyondQuotaChoices } from "#domain/limits/quota.ts";
import { moneyOut } from "./shapes.ts";

/** The offered sides, their sheets, those of them in colour, and their value at list price. */
export const offeredUse = z
  .object({ pages: z.int(), sheets: z.int(), color: z.int(), amount: moneyOut })
  .meta({ id: "OfferedPages" });

const left = z.int().exactOptional();

/** What quotas offer of a job that waits. The job's price is what remains to be paid. */
export const offerView = z
  .object({
    use: offeredUse,
    /** What the offering quotas have left before this job, in each measure that they limit. */
    left: z.object({ pages: left, sheets: left, color: left, amount: moneyOut.exactOptional() }),
    /** Present if the job goes beyond a quota: it is then refused, or the rest is paid from credit. */
    beyond: z.enum(beyondQuotaChoices).exactOptional(),
    /** True if this box is cut off, and may be missing offered pages. */
    cutOff: z.literal(true).exactOptional(),
  })
  .meta({ id: "Offer" });
