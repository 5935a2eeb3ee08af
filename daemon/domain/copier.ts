// Copiers beside terminals: how each is counted, and how far a card opens it.
import type { BoxId, CopierName, PriceName, PrinterName, TerminalName } from "./ids.ts";
import type { Money } from "./money.ts";

/**
 * Way in which a copier is counted: its counters by SNMP, its own user codes, or its interface for coin boxes. `none`: it is listed only, and its
 * scans are known by its address.
 */
export const copierInterfaces = ["counters", "codes", "coin-box", "none"] as const;
export type CopierInterface = (typeof copierInterfaces)[number];

/** Level of control, as the console says it. Never more than was seen. */
export const copierControls = ["locked", "own-codes", "counted", "none"] as const;
export type CopierControl = (typeof copierControls)[number];

export interface Copier {
  readonly name: CopierName;
  /** Name for people. */
  readonly title?: string;
  /** Host name or address: it answers SNMP there, and sends its scans from there. */
  readonly address: string;
  /** Terminal beside it: who is signed in there makes the copies. */
  readonly terminal?: TerminalName;
  /** Printer that is the same machine: its rights and its prices hold for copies, too. */
  readonly printer?: PrinterName;
  readonly interface: CopierInterface;
  /** Profile of its counters or codes, by maker. */
  readonly profile?: string;
  /** Address of the I/O module between the box and its interface for coin boxes. */
  readonly module?: string;
  /** Absent: the prices of its printer, else the default ones. */
  readonly price?: PriceName;
  /** Box that counts it: the one beside it. */
  readonly box?: BoxId;
  /** Time at which another box took it over, ms since 1970: counters that a box kept from before are out of date. */
  readonly movedAt?: number;
  readonly trial?: CopierTrial;
  readonly version?: number;
}

/** Result of its last trial copies. */
export interface CopierTrial {
  /** ms since 1970. */
  readonly at: number;
  /** Copies that were to be made, and those that were counted. */
  readonly made: number;
  readonly counted: number;
  /** True where it stopped early when it was closed. */
  readonly locked?: true;
  /** Sheets that it still put out after it was closed. */
  readonly runsOn?: number;
}

/** Control of a copier: locked only where its trial copies showed it. */
export function controlOf({ interface: way, trial }: Pick<Copier, "interface" | "trial">): CopierControl {
  if (way === "none" || trial === undefined || trial.counted !== trial.made) return "none";
  if (way === "codes") return "own-codes";
  return way === "coin-box" && trial.locked ? "locked" : "counted";
}

/** Functions that a card opens, as far as the copier tells them apart. */
export const copierFunctions = ["copy", "copy-color", "scan", "fax"] as const;
export type CopierFunction = (typeof copierFunctions)[number];

/** Terms of a person at a copier: functions, prices, and what their credit and quotas still allow. */
export interface CopierTerms {
  readonly functions: readonly CopierFunction[];
  /** Price of a side or a page of A4. */
  readonly prices: Readonly<Record<CopierFunction, Money>>;
  /** Absent: no limit. */
  readonly credit?: Money;
  readonly pages?: number;
  readonly colorPages?: number;
  /** The person has to choose an activity before they copy. */
  readonly asksActivity?: true;
}

/** Use of a copier that is counted. */
export const copierServices = ["copy", "scan", "fax"] as const;
export type CopierService = (typeof copierServices)[number];

/**
 * Reason to list a copier's pages: no user was signed in, two people could have made them, the credit or the right of the person did not
 * cover them, or the count itself is in doubt.
 */
export type CopierReview = "copied-by-nobody" | "copied-by-two" | "copied-beyond-credit" | "copied-without-right" | "copied-unchecked";

/** Counters by code that the operator has set to 0 on a copier since its last file: all, or those that are lower now. */
export const codeResets = ["all", "lower"] as const;
export type CodeReset = (typeof codeResets)[number];
