// Asks a person to agree before a job prints at another size.
import type { Quote } from "#domain/jobs/charges/price.ts";
import { encodeSizeChanges } from "#domain/jobs/paper/size-change.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";

/** Returns the refusal that asks for agreement to a quote's changes of size, if they need one. */
export const findSizeQuestion = (quote: Quote): Refusal<"size-changes"> | undefined =>
  quote.asksSize && refuse("size-changes", { resized: encodeSizeChanges(quote.resized), total: quote.total });
