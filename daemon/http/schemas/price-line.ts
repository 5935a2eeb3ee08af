// Schema of one line in the breakdown of a charge, as users and administrators see it.
import { z } from "zod";
import { largeFormatMeasures } from "#domain/jobs/charges/size-price.ts";
import { finishKinds } from "#domain/jobs/options/finishings.ts";
import { note } from "../route.ts";
import { moneyOut } from "./shapes.ts";

/**
 * One line in the price breakdown of a charge. There is a line for each kind of page, and further lines for
 * paper, finishing and group prices.
 */
export const priceLine = z
  .object({
    color: z.boolean(),
    size: z.string(),
    millimetres: z
      .array(z.int())
      .readonly()
      .exactOptional()
      .meta(
        note(
          "width and length of a page of size `large` or `other`",
          "largeur et longueur d'une page de format `large` ou `other`",
        ),
      ),
    by: z
      .enum(largeFormatMeasures)
      .exactOptional()
      .meta(
        note(
          "`unitPrice` is that of a square metre or a metre, and `permille` the thousandths of it in one page",
          "`unitPrice` est celui du mètre carré ou du mètre, et `permille` ses millièmes dans une page",
        ),
      ),
    impressions: z.int(),
    /** The price of an A4 page, before the size's factor (`permille`) is applied, or this kind of page's own. */
    unitPrice: moneyOut,
    permille: z.int(),
    /** The price factor for two-sided printing, in permille. */
    duplex: z.int().exactOptional(),
    /** If present, this price line charges for this many sheets of paper instead of for printed sides. */
    sheets: z.int().exactOptional(),
    /** Together with `sheets`, marks the line as the surcharge for this paper type. */
    paperType: z.string().exactOptional(),
    /** If present, the line charges for finishing this many copies. */
    finished: z.int().exactOptional(),
    /**
     * The kind of finishing, on a price line that has the `finished` field. If absent, the copies were
     * stapled or punched.
     */
    finish: z.enum(finishKinds).exactOptional(),
    /**
     * If present, the line applies this group's price factor: `unitPrice` is the sum of the previous lines,
     * and `amount` is the discount or surcharge.
     */
    group: z.string().exactOptional(),
    /** If present, the line takes off the value of this many pages that a quota offers. */
    offered: z.int().exactOptional(),
    amount: moneyOut,
  })
  .meta({ id: "PriceLine" });
export type PriceLineView = z.output<typeof priceLine>;

export const priceBreakdownFields = { lines: z.array(priceLine), refunded: moneyOut.exactOptional() };
