// Fields that the described ledger rows and kiosk screens share.
import { z } from "zod";
import { moneyOut } from "./shapes.ts";

export const optionalFlag = z.literal(true).exactOptional();
export const optionalString = z.string().exactOptional();
export const optionalInt = z.int().exactOptional();
export const optionalMoney = moneyOut.exactOptional();
export const facts = z
  .record(z.string(), z.union([z.string(), z.number()]))
  .describe("The values for the placeholders of the message.");
export const refusal = z.object({
  refused: z.string().describe("The code of the refusal."),
  with: facts.exactOptional(),
});
