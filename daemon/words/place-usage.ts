// The usage of the place that this process or page serves: its region, its paper, and whether it charges.
// Every text, date and paper follows it, so it is kept here rather than passed to each.
import type { PlaceUsage } from "#domain/boxes/establishment.ts";
import type { OfficePaper } from "#domain/boxes/region.ts";
import { defined } from "#domain/defined.ts";

export {
  currencyByRegion,
  type OfficePaper,
  officePapers,
  paperOfRegion,
  regions,
} from "#domain/boxes/region.ts";

let usage: PlaceUsage = {};

export const placeUsage = (): PlaceUsage => usage;

export function setPlaceUsage({ region, paper, chargesNothing }: PlaceUsage = {}): void {
  usage = defined({ region, paper, chargesNothing });
}

/** False where the place charges nothing. A text then names no price, credit or refund. */
export const placeCharges = (): boolean => !usage.chargesNothing;

export const usualPaper = (): OfficePaper => usage.paper ?? "a4";

/** Returns the width and height of the place's usual paper, in points. */
export const usualPaperPoints = (): readonly [number, number] =>
  usage.paper === "letter" ? [612, 792] : [595.28, 841.89];
