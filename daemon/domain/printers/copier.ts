// Copiers beside terminals: how their pages are counted, and which functions a card unlocks.

import type { BoxId, CopierName, PriceName, PrinterName, TerminalName } from "../ids.ts";
import type { UserPrices } from "../jobs/charges/price.ts";
import type { SizeClass } from "../jobs/paper/paper-size.ts";
import type { OfferRoom } from "../limits/offer.ts";
import type { Purse, SharedPurse } from "../limits/purse.ts";
import type { Money } from "../money/money.ts";
import type { Refusal } from "../refusal.ts";
import { type PanelSetup, panelPlaceOf } from "./copier-panel.ts";

/**
 * How a copier's pages are counted: by its SNMP counters, by the user codes that people enter on the copier,
 * or through its connector for a coin box. With `none`, its pages are not counted; the copier is only listed,
 * and its scans are recognised by its network address.
 */
export const copierInterfaces = ["counters", "codes", "coin-box", "none"] as const;
export type CopierInterface = (typeof copierInterfaces)[number];

/**
 * How much control the box has over a copier, as shown in the console. It never claims more than a test with
 * real copies (a trial) has shown.
 */
export const copierControls = ["locked", "own-codes", "counted", "none"] as const;
export type CopierControl = (typeof copierControls)[number];

export interface Copier {
  readonly name: CopierName;
  /** Display name. */
  readonly title?: string;
  /** The copier's host name or address, used for SNMP and to recognise its scans. */
  readonly address: string;
  /** The terminal beside the copier. Copies are charged to the user signed in there. */
  readonly terminal?: TerminalName;
  /** The printer that is the same machine. Its rights and prices also apply to copies. */
  readonly printer?: PrinterName;
  readonly interface: CopierInterface;
  /** The maker-specific profile for reading the copier's counters or codes. */
  readonly profile?: string;
  /** Address of the I/O module that connects the box to the copier's coin-box interface. */
  readonly module?: string;
  /** The price list. Defaults to that of the copier's printer, or else the default prices. */
  readonly price?: PriceName;
  /** The box beside the copier, which counts its pages. */
  readonly box?: BoxId;
  /**
   * When another box took over the counting, in ms since 1970. Counter readings from before then are stale.
   */
  readonly movedAt?: number;
  /** Ignore the scan counter, which on some models also counts the originals of copies. */
  readonly ignoreScans?: boolean;
  /** The establishment pays for the sheets that follow the lock, as far as they go beyond a purse. */
  readonly sitePaysRunOn?: boolean;
  readonly trial?: CopierTrial;
  /** Set if people sign in on the copier's own panel. Its terminal then opens no session at it. */
  readonly panel?: PanelSetup;
  readonly found?: FoundCounters;
  readonly version?: number;
}

/**
 * What a copier's counters can tell apart. `copies` means that photocopies are counted separately from
 * prints. `sizes` means that photocopies are counted by paper size.
 */
export const counterFeatures = ["copies", "color", "sizes", "scans", "faxesSent", "faxesReceived"] as const;
export type CounterFeature = (typeof counterFeatures)[number];

/**
 * The evidence that a copier profile reads the right counters: a recording of a real device, public programs
 * that read the same counters, or none.
 */
export const profileProofs = ["recording", "programs", "none"] as const;
export type ProfileProof = (typeof profileProofs)[number];

/** The counters that the box found in the copier, or in its last imported counter file. */
export interface FoundCounters {
  /** Name of the maker's SNMP table that answered. Absent for an imported file. */
  readonly layout?: string;
  readonly features: readonly CounterFeature[];
  /** Another copier profile that could read more of this copier's counters than the profile in use. */
  readonly betterProfile?: string;
}

/** Paper sizes other than A4 that copiers count separately, the most expensive first. */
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

/**
 * The price categories under which a page can be counted when a copier is tested with real copies (a trial).
 */
export const trialPrices = ["copy", "copy-color", "a3", "scan", "fax"] as const;
export type TrialPrice = (typeof trialPrices)[number];

/**
 * The parts of a trial, in which a copier is tested by making real copies. In `counted`, black A4 copies are
 * made. In `stopped`, the copier is locked after the first copy, to see how many more come out.
 */
export const trialParts = ["counted", "stopped", "color", "scan", "a3"] as const;
export type TrialPart = (typeof trialParts)[number];

/** Result of one part of a trial, in which a copier's counting is tested by making real copies. */
export interface TrialResult {
  /** ms since 1970. */
  readonly at: number;
  /**
   * Number of pages that the copier test asked to be made; `counted` is how many the copier's counter showed.
   */
  readonly made: number;
  readonly counted: number;
  /** Other price categories whose counters the same pages advanced. */
  readonly alsoMoved?: readonly TrialPrice[];
  /**
   * For the test with A3 copies: how far the copier's total copy counter advanced. In that test, `counted` is
   * how far the copier's counter for large paper advanced.
   */
  readonly total?: number;
}

/**
 * Result of a copier's last test with real copies: the figures for black copies, plus the results of the
 * test's other parts.
 */
export interface CopierTrial extends TrialResult {
  /** Set if the test showed that locking the copier stops it before it has made all its copies. */
  readonly locked?: true;
  /** The result of the same test with colour copies, which have a relay of their own. */
  readonly colorLocked?: boolean;
  /** Sheets that still came out after the copier was locked, plus one as a margin. */
  readonly runsOn?: number;
  readonly color?: TrialResult;
  readonly scan?: TrialResult;
  readonly a3?: TrialResult;
}

/**
 * How much one side on large paper adds to the copier's total copy counter, and to the counter for that paper
 * size. Dealers set each to 1 or 2.
 */
export interface LargeSteps {
  readonly total: number;
  readonly size: number;
}

/**
 * Returns how much one A3 side added to the copier's total counter and to its large-paper counter during a
 * test. If either amount is not 1 or 2, it returns undefined, and the copier's counts by paper size are
 * ignored.
 */
export function largeStepsOf({ made, counted, total = 0 }: TrialResult): LargeSteps | undefined {
  const steps = { total: total / made, size: counted / made };
  return [steps.total, steps.size].every((step) => step === 1 || step === 2) ? steps : undefined;
}

/**
 * Whether no part of a copier's test with real copies failed. Counting A3 as A4 overcharges nobody, so it is
 * not a failure.
 */
function hasPassed(trial: CopierTrial): boolean {
  const exact = [trial, trial.color, trial.scan].filter((part) => part !== undefined);
  return (
    exact.every(({ made, counted, alsoMoved }) => made === counted && !alsoMoved) && !trial.a3?.alsoMoved
  );
}

/**
 * Returns how much control the box has over a copier. It is `locked` only if a test with real copies showed
 * that locking works.
 */
export function controlOf({
  interface: copierInterface,
  trial,
  panel,
}: Pick<Copier, "interface" | "trial" | "panel">): CopierControl {
  if (copierInterface === "none" || trial === undefined || !hasPassed(trial)) return "none";
  if (copierInterface === "codes") return "own-codes";
  const isLocked =
    copierInterface === "coin-box" ? trial.locked && trial.colorLocked !== false : panel?.trial?.locked;
  return isLocked ? "locked" : "counted";
}

/** Returns how many pages a coin-box interface counts for an A3 side, if a trial has shown it. */
export const pagesPerA3Of = ({ trial }: Pick<Copier, "trial">): number | undefined =>
  trial?.a3?.total && trial.a3.total % trial.a3.made === 0 ? trial.a3.total / trial.a3.made : undefined;

/**
 * Returns how many pages early a copier is locked. A visitor has paid for their last page and expects it, so they
 * are spared the trial's margin. Nobody can collect their debt, so where sheets follow the lock, those and the one
 * before them count as A3.
 */
export function pagesHeldBack(copier: Pick<Copier, "trial">, isVisitor = false): number {
  const sheets = copier.trial?.runsOn ?? 0;
  if (!isVisitor) return sheets;
  return sheets > 1 ? sheets * (pagesPerA3Of(copier) ?? 1) - 1 : 0;
}

/** Functions that a card can unlock, as far as the copier distinguishes them. */
export const copierFunctions = ["copy", "copy-color", "scan", "fax"] as const;
export type CopierFunction = (typeof copierFunctions)[number];

/** What a user may do at a copier: functions, the prices of the present run, and remaining credit and quotas. */
export interface CopierTerms {
  readonly functions: readonly CopierFunction[];
  /** The prices at which the present run would be booked. */
  readonly profiles: Readonly<Record<CopierFunction, UserPrices>>;
  /** Price of a single side or page of A4. */
  readonly prices: Readonly<Record<CopierFunction, Money>>;
  /** Set if a print rule refuses the next copy in black. */
  readonly refusal?: Refusal;
  /** Why the budget that would pay declines the run with its next pages of a kind, whatever it holds. */
  readonly declined?: Readonly<Partial<Record<CopierFunction, Refusal>>>;
  /** The prices of the whole run after its next copies of a kind, where a rule changes them then. */
  readonly nextProfiles?: Readonly<Partial<Record<CopierFunction, UserPrices>>>;
  /** Remaining credit; unlimited if absent, as are the quotas below. */
  readonly credit?: Money;
  /** What a payment has to cover before it becomes credit. */
  readonly owed?: Money;
  readonly sitePaysRunOn?: boolean;
  /** The activity that the pages are counted to, whether chosen, preset or set by a rule. */
  readonly countedActivity?: string;
  /** Set if a quota of a department or an activity counts these pages. */
  readonly sharesQuota?: true;
  readonly pages?: number;
  readonly colorPages?: number;
  /** What the quotas of money have left. They count the full price, also of pages that are offered. */
  readonly amount?: number;
  /** What the quotas that offer pages have left. Beyond `binding`, the user may not go on by paying. */
  readonly offer?: { readonly left: OfferRoom; readonly binding: OfferRoom };
  /** The budget that pays, or the establishment. `credit` is then what that purse has left. */
  readonly purse?: SharedPurse;
  /** Set if the user must choose an activity (a project to charge) before copying. */
  readonly asksActivity?: true;
  /** Set if the user is asked for an activity, but may copy without an answer. */
  readonly offersActivity?: true;
  /** Set if a cut lowers these limits: that of this box, or of one that holds a part of the money. */
  readonly isCutOff?: true;
}

/** Why a person may not copy now. `right` also covers opening hours, print rules and unreadable counters. */
export type CopyObstacle = "right" | "quota" | "credit" | "budget" | "cut-off";

/** What one purse pays of a session's copies. */
export interface CopyShare {
  readonly purse: Purse;
  readonly pages: number;
  readonly amount: Money;
}

/** The copies made so far in a session, and the price of everything made in it. */
export interface CopierSessionTotals {
  readonly pages: number;
  readonly amount: Money;
  /** Who pays for which of the copies. Absent while the person's credit pays for all. */
  readonly shares?: readonly CopyShare[];
  /** Set if the copies cost nothing so far because they are offered. */
  readonly offered?: true;
  /** Set while offered pages are left, which further copies use first. */
  readonly hasOffer?: true;
  /** `busy` means that copies would not be told from those of the person before. */
  readonly obstacle?: CopyObstacle | "busy";
  /** Set if the obstacle is a print rule, or a budget that pays for nothing now. */
  readonly refusal?: Refusal;
  /** Set if rights, rules or quotas leave only one kind of copy, at a copier that counts both. */
  readonly only?: "copy" | "copy-color";
  /** For a visitor: the credit that remains after these copies. */
  readonly left?: Money;
  /** Set if a visitor's copies cost more than their credit, which ends their session. */
  readonly beyondCredit?: true;
  /** Set if the budget is used up and nothing locks the copier, so that the person pays for further copies. */
  readonly paysBeyond?: true;
  /** What the credit lacks for the copier to open, and to open for colour. */
  readonly missing?: Money;
  readonly missingForColor?: Money;
}

/** The uses of a copier that are counted. */
export const copierServices = ["copy", "scan", "fax"] as const;
export type CopierService = (typeof copierServices)[number];

/**
 * Why a copier's pages need review: nobody was signed in, two users could have made them, the user had not opened
 * the copier and did not confirm them (in the session or just after it) or denied them, the user lacked the credit or
 * the right, or the count is doubtful.
 */
export type CopierReview =
  | "copied-by-nobody"
  | "copied-by-two"
  | "copied-unconfirmed"
  | "copied-after-session"
  | "copied-denied"
  | "copied-beyond-credit"
  | "copied-without-right"
  | "copied-unchecked";

/**
 * A copier keeps a counter for each user code, and these are imported from a file. This says which counters
 * the operator has reset since the last import: all of them, or only those that are now lower than before.
 */
export const codeResets = ["all", "lower"] as const;
export type CodeReset = (typeof codeResets)[number];

/** Says whether a session at this terminal unlocks the copier. */
export const isOpenedAt = (copier: Copier, terminal: TerminalName): boolean =>
  (copier.panel ? panelPlaceOf(copier.name) : copier.terminal) === terminal &&
  (copier.interface === "counters" || copier.interface === "coin-box");
