// The schemas of what sample jobs say of a person or a group.
import { z } from "zod";
import type { PrintTerms } from "#domain/limits/print-terms.ts";
import { payerKinds } from "#domain/limits/print-terms.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { quotaView } from "./quotas.ts";

const title = z.string().exactOptional();
const pagePayer = z.object({
  pays: z
    .enum(payerKinds)
    .describe("`department`: the budget of the person's own department. `budget`: any other."),
  title,
});

const page = pagePayer.extend({ beyond: quotaView.shape.beyond.describe("What follows the offered pages.") });
export const nextPage = page.extend({
  wayOut: page
    .exactOptional()
    .describe("Set if the page is refused, and prints once the person chooses this payer."),
});

const payer = pagePayer.extend({
  isOnly: z.literal(true).exactOptional().describe("The person may not choose their credit instead."),
  color: pagePayer.exactOptional().describe("Set if somebody else pays for a colour page."),
});
const quotas = z.array(quotaView.omit({ name: true, offered: true, version: true }).extend({ title }));

export const printTerms = z.object({
  payer,
  quotas,
  printers: z.int().describe("The number of printers at which a black page is allowed."),
} satisfies ShapeOf<PrintTerms>);
export const somePrintTerms = z.object({
  payer: payer.exactOptional(),
  quotas: quotas.exactOptional(),
  printers: z.int().exactOptional().describe("The number of printers at which a black page is allowed."),
} satisfies ShapeOf<PrintTerms>);
