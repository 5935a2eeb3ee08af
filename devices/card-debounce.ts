// Tracks the cards within range of a polled contactless reader, so that a card left lying on the reader
// counts only once. Pure.
import type { DropReason } from "./drop-reason.ts";

/** A card's identifier in hexadecimal digits, or the reason why it has none. */
export type Sighting = { readonly id: string } | { readonly dropped: DropReason };

/**
 * Recently seen cards, each with the time since which it has been missing, or undefined if it is still
 * present.
 */
export type CardField = ReadonlyMap<string, number | undefined>;

export const emptyField: CardField = new Map();

/**
 * How long a card must be out of the reader's range before it counts as a new tap. A card at the edge of that
 * range disappears for less than this time; a deliberate second tap takes longer.
 */
export const defaultAwayMs = 750;
/**
 * Maximum number of cards tracked at one reader. If more identifiers than this appear, they come from a
 * single card that changes its identifier at every poll.
 */
const maxCards = 4;

export interface FieldChange {
  readonly field: CardField;
  readonly arrived: readonly Sighting[];
}

/**
 * Compares what a reader sees now with what it saw before. A card counts as arriving again only after it was
 * missing for `awayMs`.
 */
export function updateCardField(
  before: CardField,
  sightings: readonly Sighting[],
  now: number,
  awayMs = defaultAwayMs,
): FieldChange {
  const field = new Map<string, number | undefined>();
  for (const [key, missingSince = now] of before)
    if (now - missingSince < awayMs) field.set(key, missingSince);
  const arrived: Sighting[] = [];
  for (const sighting of sightings) {
    const key = "id" in sighting ? sighting.id : sighting.dropped;
    if (!field.has(key) && field.size < maxCards) arrived.push(sighting);
    field.set(key, undefined);
  }
  return { field, arrived };
}

/**
 * Converts the UID of an ISO 14443 A card to a `Sighting`, the result of reading one card. A four-byte UID
 * that begins with 08 is dropped, because it is a new random number at each tap (NXP AN10927). Phones use
 * such UIDs.
 */
export const sightingOfUid = (uid: string): Sighting =>
  /^08.{6}$/.test(uid) ? { dropped: "random-number" } : { id: uid };

/** Formats the low `bits` bits of a number as whole hexadecimal bytes, most significant first. */
export const hexOfBits = (value: bigint, bits: number): string =>
  BigInt.asUintN(bits, value)
    .toString(16)
    .toUpperCase()
    .padStart(2 * Math.ceil(bits / 8), "0");
