// The word that stands in a terminal's list in place of a price.
import { reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import type { Refusal } from "#domain/refusal.ts";

/** "Not here" would send somebody who lacks quota, budget, an approval or the document to another printer in vain. */
export function refusedPriceKey<Other extends string>({ refused }: Refusal, otherwise: Other) {
  const { lacks } = reasonOfRefusal(refused);
  return lacks !== "printer" ? (`way.lacks.${lacks}` as const) : otherwise;
}
