// Types for a queue that is tied to a printer maker's driver, whose files it passes to the printers
// unconverted.
import type { PrinterName } from "../ids.ts";

/** The driver languages in which a box can count pages. */
export const driverLanguages = [
  "application/postscript",
  "application/pdf",
  "application/vnd.hp-PCL",
  "application/vnd.hp-PCLXL",
] as const;

/** Colour support of a driver's printers: black only, colour only, or colour with grey on request. */
export const driverColors = ["black", "color", "color-or-gray"] as const;

export const commandMeanings = [
  "gray",
  "color",
  "one-sided",
  "two-sided-long-edge",
  "two-sided-short-edge",
  "copies",
] as const;

/** What a driver writes into its files for one choice, as its PPD says. */
export interface DriverCommand {
  readonly means: (typeof commandMeanings)[number];
  /** Lines of PJL, or PostScript. In a command for copies, `copiesPlaceholder` stands for their number. */
  readonly code: string;
}

export const copiesPlaceholder = "&copies;";

/** These two limits keep a queue's record small. The usual driver has five commands of one line each. */
export const maxDriverCommands = 24;
export const maxDriverCodeLength = 2_000;

export const isPjlCommand = ({ code }: Pick<DriverCommand, "code">): boolean => code.startsWith("@PJL");

/**
 * The printer driver that a queue is set up for. That driver's files can go to the queue's printers
 * unconverted.
 */
export interface QueueDriver {
  /** Name that people know, such as the PPD's `NickName`. */
  readonly name: string;
  readonly language: (typeof driverLanguages)[number];
  /** The colour support of the driver's printers. Defaults to each printer's own capabilities. */
  readonly colors?: (typeof driverColors)[number];
  /** Learned from the PPD when a print server's queue is taken over. */
  readonly commands?: readonly DriverCommand[];
  /**
   * The printers that the driver is for, each with its model at the time the queue was tied to the driver.
   */
  readonly printers: readonly { readonly name: PrinterName; readonly makeModel: string }[];
}
