// What a printer driver wrote into a file besides its pages, and the blank backs that it drew between copies.
import type { PackedFacts, Ticket } from "./document.ts";
import type { Finish } from "./finishes.ts";

/** Options that only the printer of a driver carries out. They are lost when the box converts the file. */
export const driverOptions = ["user-code", "tray", "paper-type", "output-bin", "finishing", "locked-print"] as const;
export type DriverOption = (typeof driverOptions)[number];

/**
 * Commands that never reach a printer. `storing` keeps the job there for free reprints, `extra-pages` makes pages that nobody pays for,
 * and `permanent` changes the printer for later jobs or reads its disk.
 */
export const removedCommands = ["storing", "extra-pages", "permanent"] as const;
export type RemovedCommand = (typeof removedCommands)[number];

/** Findings of the inspection about a driver's commands. Copies, sides and paper size are in the document's other facts. */
export interface DriverSettings {
  readonly options?: readonly DriverOption[];
  readonly removed?: readonly RemovedCommand[];
  /** The file asks for grey, whatever colours its pages have. */
  readonly gray?: true;
  readonly finishes?: readonly Finish[];
  /** IPP's `media-type`, where the driver's name for the paper is a known one. */
  readonly paperType?: string;
  /** Commands stand before the document. */
  readonly hasHeader?: true;
  /** Only comments ask for its copies or sides. A print server carries them out, a printer does not. */
  readonly needsServer?: true;
  /** The document asks for its copies itself, so a count in the header would multiply them. */
  readonly copiesInDocument?: true;
  /** The filters of CUPS have put the job's copies into the file, though CUPS also names them by IPP. */
  readonly copiesIncluded?: true;
  /** Each copy has this even number of pages, and its last one is blank. */
  readonly blankBackEvery?: number;
}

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
  return { ...facts, driver, pages: facts.pages.slice(0, length - 1), copiesInside: facts.copiesInside * copies };
}
