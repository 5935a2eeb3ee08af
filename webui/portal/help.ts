// Maps each portal tab to its section of the manual.
import type { HelpAddress } from "#help/chapters.ts";

export const helpByTab = {
  "/my/account": "portal#account",
  "/my/device": "print#devices",
  "/my/history": "portal#history",
  "/": "portal#waiting",
  "/my/printers": "portal#printers",
} as const satisfies Record<string, HelpAddress>;

/** Help section for the page that installs the box's certificate on a device. */
export const trustHelp: HelpAddress = "certificates#own";

/** Help section for the page that adds a printer to a computer. */
export const addPrinterHelp: HelpAddress = "print#adding";
