// Finds the sides of a print that were charged as colour.
import { impressionsOfCopy } from "../document.ts";
import { toBilledFacts } from "../options/blank-backs.ts";
import { countTimesOut, outputOrderOf } from "../options/output-order.ts";
import { type SideRanges, toSideRanges } from "../side-ranges.ts";
import type { Settlement } from "./final-charge.ts";
import { findTicketAsPrinted } from "./ignored-options.ts";
import type { Reservation } from "./reservation.ts";

/**
 * `paidBefore` is the number of sides that an earlier settlement of the same print has charged. Returns undefined if
 * no side was charged as colour, or if the cheapest sides were charged because nobody knows which came out.
 */
export function findColorSides(
  reservation: Reservation,
  { evidence, impressions, impressionsColor }: Settlement,
  paidBefore: number,
): SideRanges | undefined {
  if (impressionsColor === 0) return undefined;
  const ticket = findTicketAsPrinted(reservation, evidence) ?? reservation.ticket;
  const facts = toBilledFacts(reservation.facts, ticket);
  const order = outputOrderOf(facts, ticket);
  const sides: number[] = [];
  let counted = 0;
  for (const [place, { color }] of impressionsOfCopy(facts, ticket).entries()) {
    if (!color) continue;
    const times =
      countTimesOut(order, place, paidBefore + impressions) - countTimesOut(order, place, paidBefore);
    if (times > 0) sides.push(place + 1);
    counted += times;
  }
  return counted === impressionsColor ? toSideRanges(sides) : undefined;
}
