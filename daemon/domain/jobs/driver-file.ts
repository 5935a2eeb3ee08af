// Commands and choices that a printer driver wrote into a file besides its pages.
import type { Finish } from "./options/finishings.ts";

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

/**
 * Translation keys of the warnings shown before printing when a driver option will be dropped. Storing the
 * job on the printer counts as such an option.
 */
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
 * What inspecting a document revealed about the commands that a printer driver wrote into it. Copies, duplex
 * and paper size are not here but in the rest of the document's description.
 */
export interface DriverSettings {
  readonly options?: readonly DriverOption[];
  readonly removed?: readonly RemovedCommand[];
  /** The file asks for grey, whatever colours its pages have. */
  readonly gray?: true;
  /** The file asks for grey by the command that its queue learned from the driver. */
  readonly hasGrayCommand?: true;
  /** The file asks for grey, but also holds that driver's command for colour, which a printer might run. */
  readonly hasColorCommand?: true;
  readonly finishes?: readonly Finish[];
  /** IPP's `media-type`, where the driver's name for the paper is a known one. */
  readonly paperType?: string;
  /** IPP's `media-source`. */
  readonly tray?: string;
  /** Set if printer commands precede the document. */
  readonly hasHeader?: true;
  /**
   * Set if the file requests copies or duplex only in comment lines. A print server obeys such comments, but
   * a printer ignores them.
   */
  readonly needsServer?: true;
  /**
   * Set if a PCL 5 document requests its copies itself. A copy count in the PJL header (`QTY`) would then
   * multiply them. In other printer languages, the two counts mean the same copies.
   */
  readonly copiesInDocument?: true;
  /**
   * Set if CUPS filters have already put the copies into the file, although CUPS also requests them by IPP.
   */
  readonly copiesIncluded?: true;
  /**
   * Set if the file holds several copies that each end with a blank page. The value is the number of pages
   * per copy, which is even.
   */
  readonly blankBackEvery?: number;
}
