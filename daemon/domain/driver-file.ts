// Commands and choices that a printer driver wrote into a file besides its pages.
import type { Finish } from "./finishes.ts";

/** Options that only the printer of a driver carries out. They are lost when the box converts the file. */
export const driverOptions = [
  "user-code",
  "tray",
  "paper-type",
  "output-bin",
  "finishing",
  "locked-print",
] as const;
export type DriverOption = (typeof driverOptions)[number];

/** Names under which people are told before a print that one of these options, or storing, is left out. */
export const driverOmissions = [
  ...driverOptions.map((option) => `driver-${option}` as const),
  "driver-storing",
] as const;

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
  /** A PCL 5 document asks for its copies itself, and `QTY` would multiply them. Drivers of other languages write the number twice. */
  readonly copiesInDocument?: true;
  /** The filters of CUPS have put the job's copies into the file, though CUPS also names them by IPP. */
  readonly copiesIncluded?: true;
  /** Each copy has this even number of pages, and its last one is blank. */
  readonly blankBackEvery?: number;
}
