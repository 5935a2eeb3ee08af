// Schema of one line in the breakdown of a charge, as users and administrators see it.
import { z } from "zod";
import type { PriceLine } from "#domain/jobs/charges/price.ts";
import { largeFormatMeasures } from "#domain/jobs/charges/size-price.ts";
import { finishKinds } from "#domain/jobs/options/finishings.ts";
import type { ShapeOf } from "./shape-of.ts";
import { moneyOut } from "./shapes.ts";

export const priceLine = z
  .object({
    color: z.boolean(),
    size: z.string(),
    millimetres: z
      .array(z.int())
      .readonly()
      .exactOptional()
      .describe("Width and length of a page of size `large` or `other`."),
    by: z
      .enum(largeFormatMeasures)
      .exactOptional()
      .describe(
        "`unitPrice` is that of a square metre or a metre, and `permille` the thousandths of it in one page.",
      ),
    impressions: z.int(),
    unitPrice: moneyOut.describe(
      "The price of an A4 page, before the size's factor (`permille`) is applied, or this kind of page's own.",
    ),
    permille: z.int(),
    duplex: z.int().exactOptional().describe("The price factor for two-sided printing, in permille."),
    sheets: z
      .int()
      .exactOptional()
      .describe(
        "If present, this price line charges for this many sheets of paper instead of for printed sides.",
      ),
    paperType: z
      .string()
      .exactOptional()
      .describe("Together with `sheets`, marks the line as the surcharge for this paper type."),
    finished: z
      .int()
      .exactOptional()
      .describe("If present, the line charges for finishing this many copies."),
    finish: z
      .enum(finishKinds)
      .exactOptional()
      .describe(
        "The kind of finishing, on a price line that has the `finished` field. If absent, the copies were stapled or punched.",
      ),
    group: z
      .string()
      .exactOptional()
      .describe(
        "If present, the line applies this group's price factor: `unitPrice` is the sum of the previous lines, and `amount` is the discount or surcharge.",
      ),
    offered: z
      .int()
      .exactOptional()
      .describe("If present, the line takes off the value of this many pages that a quota offers."),
    amount: moneyOut,
  } satisfies ShapeOf<PriceLine>)
  .describe(
    "One line in the price breakdown of a charge. There is a line for each kind of page, and further lines for paper, finishing and group prices.",
  )
  .meta({ id: "PriceLine" });
export type PriceLineView = z.output<typeof priceLine>;

export const priceBreakdownFields = { lines: z.array(priceLine), refunded: moneyOut.exactOptional() };
