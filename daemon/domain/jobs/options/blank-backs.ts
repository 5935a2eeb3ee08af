// Detects the blank pages that a driver inserts between duplex copies so that each starts on a new sheet.
// They are not charged.
import type { PackedFacts, Ticket } from "../document.ts";

/**
 * Detects a file that holds several copies of a document, each ending with a blank page as the back of its
 * last sheet. Returns the number of pages per copy: the length of the shortest such sequence that repeats
 * throughout the file. `blanks` lists the blank pages, numbered from 1.
 */
export function findBlankBacks(pages: string, blanks: readonly number[]): number | undefined {
  const isBlank = new Set(blanks);
  const repeatsEvery = (length: number): boolean => {
    for (let end = length; end <= pages.length; end += length)
      if (!isBlank.has(end) || !pages.startsWith(pages.slice(0, length - 1), end - length)) return false;
    return true;
  };
  return blanks.find((length) => length % 2 === 0 && pages.length % length === 0 && repeatsEvery(length));
}

/**
 * Whether the blank pages that the driver inserted still end up as the back of each copy's last sheet, given
 * these print options (sides, pages per side and page ranges).
 */
export const hasBlankBacks = (
  { driver, mixedSizes }: PackedFacts,
  { sides, numberUp, pageRanges }: Ticket,
): boolean =>
  driver?.blankBackEvery !== undefined &&
  sides !== "one-sided" &&
  numberUp === 1 &&
  pageRanges === undefined &&
  // Pages of different odd sizes have the same letter, and are no copies of each other.
  (!mixedSizes || mixedSizes.places.startsWith(mixedSizes.places.slice(driver.blankBackEvery)));

/**
 * Returns the description of a document's pages that its price is based on. If the file holds several copies,
 * each padded with a blank back, the blank pages are left out.
 */
export function toBilledFacts(facts: PackedFacts, ticket: Ticket): PackedFacts {
  const { blankBackEvery: length, ...driver } = facts.driver ?? {};
  if (length === undefined || !hasBlankBacks(facts, ticket)) return facts;
  const copies = facts.pages.length / length;
  return {
    ...facts,
    driver,
    pages: facts.pages.slice(0, length - 1),
    copiesInside: facts.copiesInside * copies,
  };
}
