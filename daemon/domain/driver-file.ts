// Commands and choices that a printer driver wrote into a file besides its pages.
import type { Finish } from "./finishes.ts";

/**
 * Options that only the driver's own printer model can carry out. They are lost if the box converts the file.
 */
export const driverOptions = [
  "user-code",
  "tray",
  "paper-type",
  "output-bin",
  "finishing",
  "locked-print",
] as const;
export type DriverOption = (typeof driverOptions)[number];

/** Keys of the warnings shown before printing when one of these options, or job storing, will be dropped. */
export const driverOmissions = [
  ...driverOptions.map((option) => `driver-${option}` as const),
  "driver-storing",
] as const;

/**
 * Commands that are stripped before printing: `storing` keeps the job on the printer for free reprints,
 * `extra-pages` prints unpaid pages, and `permanent` changes the printer's settings or reads its disk.
 */
export const removedCommands = ["storing", "extra-pages", "permanent"] as const;
export type RemovedCommand = (typeof removedCommands)[number];

/**
 * Findings of the inspection about a driver's commands. Copies, sides and paper size are in the document's
 * other facts.
 */
export interface DriverSettings {
  readonly options?: readonly DriverOption[];
  readonly removed?: readonly RemovedCommand[];
  /** The file asks for grey, whatever colours its pages have. */
  readonly gray?: true;
  readonly finishes?: readonly Finish[];
  /** IPP's `media-type`, where the driver's name for the paper is a known one. */
  readonly paperType?: string;
  /** Set if printer commands precede the document. */
  readonly hasHeader?: true;
  /**
   * Set if copies or duplex are requested only in comments, which a print server obeys but a printer ignores.
   */
  readonly needsServer?: true;
  /**
   * Set if a PCL 5 document requests its copies itself, so that PJL's `QTY` would multiply them. In other
   * languages both numbers mean the same copies.
   */
  readonly copiesInDocument?: true;
  /**
   * Set if CUPS filters have already put the copies into the file, although CUPS also requests them by IPP.
   */
  readonly copiesIncluded?: true;
  /** Each copy has this even number of pages, and its last one is blank. */
  readonly blankBackEvery?: number;
}
