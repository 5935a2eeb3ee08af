// The schemas of what sample jobs say of a person or a group. `daemon/domain/limits/print-terms.ts` explains the fields.

import { z } from "zod";
import type { PrintTerms } from "#domain/limits/print-terms.ts";
import { payerKinds } from "#domain/limits/print-terms.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { quotaView } from "./quotas.ts";

const title = z.string().exactOptional();
const pagePayer = z.object({ pays: z.enum(payerKinds), title });

const page = pagePayer.extend({ beyond: quotaView.shape.beyond });
export const nextPage = page.extend({ wayOut: page.exactOptional() });

const payer = pagePayer.extend({ isOnly: z.literal(true).exactOptional(), color: pagePayer.exactOptional() });
const quotas = z.array(quotaView.omit({ name: true, offered: true, version: true }).extend({ title }));

export const printTerms = z.object({ payer, quotas, printers: z.int() } satisfies ShapeOf<PrintTerms>);
export const somePrintTerms = z.object({
  payer: payer.exactOptional(),
  quotas: quotas.exactOptional(),
  printers: z.int().exactOptional(),
} satisfies ShapeOf<PrintTerms>);
