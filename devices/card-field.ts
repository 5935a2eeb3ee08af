// Follows the cards in the field of a reader that is polled, so that one which lies there counts once. PURE.
import type { DropReason } from "./drop-reason.ts";

/** A card's identifier in hexadecimal digits, or the reason why it has none. */
export type Sighting = { readonly id: string } | { readonly dropped: DropReason };

/** Cards of the last moments, each with the time since which it is missing; undefined: it is there. */
export type CardField = ReadonlyMap<string, number | undefined>;

export const emptyField: CardField = new Map();

/** A card at the edge of the field comes and goes faster than this; a hand that shows it again takes longer. */
export const defaultAwayMs = 750;
/** Limit of cards on a reader. More identifiers than this come from one card that changes its own at every search. */
const maxCards = 4;

export interface FieldChange {
  readonly field: CardField;
  readonly arrived: readonly Sighting[];
}

/** Compares what a reader sees now with what it saw. A card arrives anew only after it was missing for `awayMs`. */
export function watchField(
  before: CardField,
  seen: readonly Sighting[],
  now: number,
  awayMs = defaultAwayMs,
): FieldChange {
  const field = new Map<string, number | undefined>();
  for (const [key, missingSince = now] of before)
    if (now - missingSince < awayMs) field.set(key, missingSince);
  const arrived: Sighting[] = [];
  for (const sighting of seen) {
    const key = "id" in sighting ? sighting.id : sighting.dropped;
    if (!field.has(key) && field.size < maxCards) arrived.push(sighting);
    field.set(key, undefined);
  }
  return { field, arrived };
}

/** Reads the UID of an ISO 14443 A card. Four bytes that begin with 08 are drawn anew at each tap (NXP AN10927), as phones do. */
export const sightingOfUid = (uid: string): Sighting =>
  /^08.{6}$/.test(uid) ? { dropped: "random-number" } : { id: uid };

/** Writes a number of so many bits as whole bytes, the most significant first. */
export const hexOfBits = (value: bigint, bits: number): string =>
  BigInt.asUintN(bits, value)
    .toString(16)
    .toUpperCase()
    .padStart(2 * Math.ceil(bits / 8), "0");
