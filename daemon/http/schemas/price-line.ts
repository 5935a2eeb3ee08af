// Line of a charge, as its user and administrators read it.
import { z } from "zod";
import { finishKinds } from "../../domain/finishes.ts";
import { moneyOut } from "./shapes.ts";

/** One line for each kind of page. */
export const priceLine = z
  .object({
    color: z.boolean(),
    size: z.string(),
    impressions: z.int(),
    /** Per page of A4, before the size's share. */
    unitPrice: moneyOut,
    permille: z.int(),
    /** Permille, on a sheet printed on both sides. */
    duplex: z.int().exactOptional(),
    /** Paper instead of impressions: so many sheets. */
    sheets: z.int().exactOptional(),
    /** With `sheets`: the line is the extra for this paper type. */
    paperType: z.string().exactOptional(),
    /** Copies that were finished: so many. */
    finished: z.int().exactOptional(),
    /** With `finished`: the kind of finish. Absent: stapled or punched. */
    finish: z.enum(finishKinds).exactOptional(),
    /** Name of the group: `unitPrice` is the sum of the lines before, and `amount` the difference that the group makes. */
    group: z.string().exactOptional(),
    amount: moneyOut,
  })
  .meta({ id: "PriceLine" });
export type PriceLineView = z.output<typeof priceLine>;

export const explained = { lines: z.array(priceLine), refunded: moneyOut.exactOptional() };
