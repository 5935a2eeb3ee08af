// Detects the blank pages that a driver inserts between duplex copies so that each starts on a new sheet.
// They are not charged.
import type { PackedFacts, Ticket } from "./document.ts";

/**
 * Returns the length of the shortest run of pages that repeats throughout the document and ends with a blank
 * back. `blanks` lists the blank pages, numbered from 1.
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
 * Whether the driver's blank pages still fall on the backs of copies when the document is printed with this
 * ticket.
 */
export const hasBlankBacks = ({ driver }: PackedFacts, { sides, numberUp, pageRanges }: Ticket): boolean =>
  driver?.blankBackEvery !== undefined && sides !== "one-sided" && numberUp === 1 && pageRanges === undefined;

/**
 * Returns the page facts to charge by: a file of several copies with blank backs is billed as those copies
 * without the blanks.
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
