// The maker's driver to which a queue is tied.
import type { PrinterName } from "./ids.ts";

/** Languages of drivers whose files a box counts. */
export const driverLanguages = [
  "application/postscript",
  "application/pdf",
  "application/vnd.hp-PCL",
  "application/vnd.hp-PCLXL",
] as const;

/** Colour of a driver's printers: black only; colour; colour, and grey when they are told so. */
export const driverColors = ["black", "color", "color-or-gray"] as const;

/** The driver to which a queue is tied. */
export interface QueueDriver {
  /** Name that people know, such as the PPD's `NickName`. */
  readonly name: string;
  readonly language: (typeof driverLanguages)[number];
  /** Absent: the printers' own capabilities count. */
  readonly colors?: (typeof driverColors)[number];
  /** The printers that it was made for, each with the model that stood there when the queue was tied. */
  readonly printers: readonly { readonly name: PrinterName; readonly makeModel: string }[];
}
