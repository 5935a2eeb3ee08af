// A count at which money was missing from a till, as the home page lists it.
import { z } from "zod";
import { moneyOut, time } from "#http/schemas/shapes.ts";

export const shortage = z.object({
  till: z.string(),
  title: z.string(),
  line: z.int(),
  missing: moneyOut.describe("The missing amount, above zero."),
  expected: moneyOut.describe("What the till should have held at the count."),
  cashier: z
    .string()
    .describe("The cashier's name. It is empty if that person is erased, or outside the reader's scope."),
  at: time,
});
export type Shortage = Readonly<z.output<typeof shortage>>;
