// Blank backs that a driver draws between copies, so that each begins on a new sheet. They are free.
import type { PackedFacts, Ticket } from "./document.ts";

/** Finds the shortest run of pages that repeats to the end and ends with a blank back. `blanks`: page numbers, from 1. */
export function findBlankBacks(pages: string, blanks: readonly number[]): number | undefined {
  const isBlank = new Set(blanks);
  const repeatsEvery = (length: number): boolean => {
    for (let end = length; end <= pages.length; end += length)
      if (!isBlank.has(end) || !pages.startsWith(pages.slice(0, length - 1), end - length)) return false;
    return true;
  };
  return blanks.find((length) => length % 2 === 0 && pages.length % length === 0 && repeatsEvery(length));
}

/** Says whether the drawn blank pages are still the backs of copies when the document is printed by this ticket. */
export const hasBlankBacks = ({ driver }: PackedFacts, { sides, numberUp, pageRanges }: Ticket): boolean =>
  driver?.blankBackEvery !== undefined && sides !== "one-sided" && numberUp === 1 && pageRanges === undefined;

/** The facts by which a job is charged: a file of several copies with blank backs counts as those copies without them. */
export function billedFacts(facts: PackedFacts, ticket: Ticket): PackedFacts {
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
