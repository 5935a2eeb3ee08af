// Copiers beside terminals: how each is counted, and how far a card opens it.
import type { BoxId, CopierName, PriceName, PrinterName, TerminalName } from "./ids.ts";
import type { Money } from "./money.ts";
import type { SizeClass } from "./paper.ts";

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
  /** Its scan counter is not read: on some models it also counts the originals of copies. */
  readonly ignoreScans?: boolean;
  readonly trial?: CopierTrial;
  readonly found?: FoundCounters;
  readonly version?: number;
}

/** Features that a copier's counters can tell apart. `copies`: from prints. `sizes`: the paper of copies. */
export const counterFeatures = ["copies", "color", "sizes", "scans", "faxesSent", "faxesReceived"] as const;
export type CounterFeature = (typeof counterFeatures)[number];

/** Evidence for a profile: a recording of a real device, public programs that read the same counters, or nothing. */
export const proofs = ["recording", "programs", "none"] as const;
export type Proof = (typeof proofs)[number];

/** Counters that the counting box found in the machine, or in its last file. */
export interface FoundCounters {
  /** Name of the maker's table that answered. Absent for a file. */
  readonly layout?: string;
  readonly features: readonly CounterFeature[];
  /** Profile that would count more than the one in use. */
  readonly betterProfile?: string;
}

/** Paper other than A4 that copiers count apart, the dearest first. */
export const countedSizes = [
  "large",
  "a3",
  "ledger",
  "legal",
  "letter",
  "a5",
  "other",
] as const satisfies readonly SizeClass[];
export type CountedSize = (typeof countedSizes)[number];

/** Prices that a page of a trial can move. */
export const trialPrices = ["copy", "copy-color", "a3", "scan", "fax"] as const;
export type TrialPrice = (typeof trialPrices)[number];

/** `counted`: black copies on A4. `stopped`: the copier is closed with the first copy, to see how many follow. */
export const trialParts = ["counted", "stopped", "color", "scan", "a3"] as const;
export type TrialPart = (typeof trialParts)[number];

/** Result of one part of a trial. */
export interface TrialResult {
  /** ms since 1970. */
  readonly at: number;
  /** Pages that were to be made, and those that were counted. */
  readonly made: number;
  readonly counted: number;
  /** Other prices that the same pages moved. */
  readonly alsoMoved?: readonly TrialPrice[];
  /** Part `a3` only: by how much the counter of all copies moved. `counted` is that of large paper. */
  readonly total?: number;
}

/** Result of its last black trial copies, with those of the other parts. */
export interface CopierTrial extends TrialResult {
  /** True where it stopped early when it was closed. */
  readonly locked?: true;
  /** Sheets that it still put out after it was closed. */
  readonly runsOn?: number;
  readonly color?: TrialResult;
  readonly scan?: TrialResult;
  readonly a3?: TrialResult;
}

/** Amount that one large side adds to the counter of all copies, and to that of its size. Suppliers set either to 1 or 2. */
export interface LargeSteps {
  readonly total: number;
  readonly size: number;
}

/** Steps that an A3 trial measured. undefined: its counters did not follow the paper, so sizes are not used. */
export function largeStepsOf({ made, counted, total = 0 }: TrialResult): LargeSteps | undefined {
  const steps = { total: total / made, size: counted / made };
  return [steps.total, steps.size].every((step) => step === 1 || step === 2) ? steps : undefined;
}

/** Says whether no part of a trial has failed. A3 that is counted as A4 overcharges nobody, and is no failure. */
function hasPassed(trial: CopierTrial): boolean {
  const exact = [trial, trial.color, trial.scan].filter((part) => part !== undefined);
  return (
    exact.every(({ made, counted, alsoMoved }) => made === counted && !alsoMoved) && !trial.a3?.alsoMoved
  );
}

/** Control of a copier: locked only where its trial copies showed it. */
export function controlOf({ interface: way, trial }: Pick<Copier, "interface" | "trial">): CopierControl {
  if (way === "none" || trial === undefined || !hasPassed(trial)) return "none";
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
  /** Price of a copied side of other paper. Absent: the copier tells no sizes. */
  readonly sizePrices?: Readonly<Partial<Record<SizeClass, { readonly mono: Money; readonly color: Money }>>>;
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
export type CopierReview =
  | "copied-by-nobody"
  | "copied-by-two"
  | "copied-beyond-credit"
  | "copied-without-right"
  | "copied-unchecked";

/** Counters by code that the operator has set to 0 on a copier since its last file: all, or those that are lower now. */
export const codeResets = ["all", "lower"] as const;
export type CodeReset = (typeof codeResets)[number];
