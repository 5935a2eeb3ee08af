// What a job cost, what was refunded of it, and what still can be.
import { z } from "zod";
import { priceLine } from "../../../http/schemas/price-line.ts";
import { moneyOut } from "../../../http/schemas/shapes.ts";

export const jobMoney = z.object({
  /** The itemised prices that make up the charge. */
  lines: z.array(priceLine).exactOptional(),
  /** Refunded part of the charge. */
  givenBack: moneyOut.exactOptional(),
  /** Amount that the job's owner paid and can still get back. */
  refundable: moneyOut.exactOptional(),
  /** Pages that were refunded. */
  pagesGivenBack: z.int().exactOptional(),
  /**
   * Pages of the charge that can still be refunded, even if they were free. `colorPrice` is the part of the
   * amount paid for colour pages.
   */
  refundablePages: z
    .object({ charge: z.string(), pages: z.int(), colorPages: z.int(), colorPrice: moneyOut })
    .exactOptional(),
});
export type JobMoney = z.output<typeof jobMoney>;
