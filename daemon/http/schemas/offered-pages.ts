// Schemas of the pages that quotas offer, in quotes and in ended jobs.

import { z } from "zod";
import type { Offer } from "#domain/limits/offer.ts";
import { beyondQuotaChoices } from "#domain/limits/quota.ts";
import type { ShapeOf } from "./shape-of.ts";
import { moneyOut, optionalFlag } from "./shapes.ts";

export const offeredUse = z
  .object({ pages: z.int(), sheets: z.int(), color: z.int(), amount: moneyOut })
  .describe("The offered sides, their sheets, those of them in colour, and their value at list price.")
  .meta({ id: "OfferedPages" });

const left = z.int().exactOptional();

export const offerView = z
  .object({
    use: offeredUse,
    left: z
      .object({ pages: left, sheets: left, color: left, amount: moneyOut.exactOptional() })
      .describe("What the offering quotas have left before this job, in each measure that they limit."),
    beyond: z
      .enum(beyondQuotaChoices)
      .exactOptional()
      .describe(
        "Present if the job goes beyond a quota: it is then refused, or the rest is paid from credit.",
      ),
    cutOff: optionalFlag.describe("True if an outage, of this box or another, keeps offered pages away."),
  } satisfies ShapeOf<Offer>)
  .describe("What quotas offer of a job that waits. The job's price is what remains to be paid.")
  .meta({ id: "Offer" });
