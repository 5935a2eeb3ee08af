// Evidence: what a printer reports about a job, and how many sides that proves. A missing count is never a count of zero.
import type { Actor } from "./actor.ts";

/** Best first. `quote` is no evidence at all: nothing but the spool's own count. */
export type EvidenceSource = "ipp" | "pjl" | "snmp" | "paper-log" | "quote";

/** End of a job as the printer reports it; `unknown` when it no longer knows the job or cannot be reached. */
export type FinalState = "completed" | "aborted" | "canceled" | "unknown";

export interface Evidence {
  readonly source: EvidenceSource;
  readonly final: FinalState;
  /** Sides, as the printer counts them; undefined: it said nothing. */
  readonly impressions?: number;
  readonly sheets?: number;
  /** The printer's own words on why it stopped. */
  readonly reasons?: readonly string[];
  /** A byte left for the printer. Nothing sent is nothing printed. */
  readonly sent: boolean;
  /** Given up, but the printer is still stopped on it and was not heard to drop it: once it is put right, the rest may come out. */
  readonly keeps?: true;
  /** Actor who stopped it. */
  readonly stoppedBy?: Actor;
}

/** Among the reasons: a person stopped it. IPP's own word for it (RFC 8011 §5.3.8). */
export const stoppedByPerson = "job-canceled-by-user";

/** Adds the actor of a stop, unless the job was complete before it. */
export const stoppedBy = (evidence: Evidence, by: Actor | undefined): Evidence =>
  by && evidence.final !== "completed" ? { ...evidence, stoppedBy: by } : evidence;

/** Way in which a printer counts, measured by a calibration print. */
export interface EvidenceProfile {
  /** Counts one copy only, or all copies. */
  readonly perCopy: boolean;
  /** Counts the blank back of an odd duplex job. */
  readonly countsBlankBacks: boolean;
  /** Its impressions are sheets. */
  readonly inSheets?: true;
  /** With `perCopy`: its sheets showed that all copies came out. */
  readonly copiesProven?: true;
  /** A second copy was not seen to come out, so the box makes all copies itself. */
  readonly singleCopies?: true;
  readonly calibratedAt: number;
  /** Source of the count in the calibration print. */
  readonly source?: EvidenceSource;
}

/** Knowledge of a printer's counting; `none`: its calibration print came out, but was not counted. Absent: never measured. */
export type CountingProfile = EvidenceProfile | "none";

/** Part of the reservation that judging needs. */
export interface ExpectedPages {
  readonly impressions: number;
  readonly copies: number;
  readonly duplex: boolean;
  /** Number of A3 impressions, which some printers count as two; absent: none. */
  readonly large?: number;
  /** The blank backs of the copies are pages of the document, which the printer may count. */
  readonly drawnBacks?: true;
}

export interface Verdict {
  /** Impressions to charge, at most what was reserved. */
  readonly impressions: number;
  readonly verified: boolean;
  /** Printed nothing at all: the job may be released again. */
  readonly none: boolean;
  /** Set when a person should look: the sentence's key in the words. */
  readonly review?: ReviewReason;
}

export type ReviewReason =
  | ("no-count" | "more-than-sent" | "fewer-than-sent" | "stopped-without-count")
  | ("printer-lost" | "never-confirmed" | "may-come-out");

/** The whole table. `completed` without a count charges the quote, unverified; stopped without a count charges nothing and is listed. */
export function judge(
  evidence: Evidence,
  expected: ExpectedPages,
  counting: CountingProfile | undefined,
): Verdict {
  if (!evidence.sent) return { impressions: 0, verified: true, none: true };
  // A printer's job counter and its life counter need not run alike.
  const isOtherCounter =
    evidence.source === "snmp" && counting !== "none" && (counting?.source ?? "snmp") !== "snmp";
  const profile = counting === "none" || isOtherCounter ? undefined : counting;
  const trusted = profile !== undefined || evidence.source === "paper-log";
  const counted = countedImpressions(evidence, expected, profile, trusted);
  if (counted === undefined) {
    if (evidence.final === "completed")
      return {
        impressions: expected.impressions,
        verified: false,
        none: false,
        ...(isUsual(evidence, counting) ? {} : { review: "no-count" }),
      };
    if (evidence.final === "unknown")
      return {
        impressions: 0,
        verified: false,
        none: false,
        review: evidence.keeps ? "may-come-out" : "printer-lost",
      };
    return { impressions: 0, verified: false, none: false, review: "stopped-without-count" };
  }
  const verified = trusted && counted.exact;
  const impressions = Math.min(counted.sides, expected.impressions);
  if (counted.sides > expected.impressions)
    return { impressions, verified, none: false, review: "more-than-sent" };
  // Counted so far, then lost: more may have come out since.
  if (evidence.final === "unknown")
    return {
      impressions,
      verified: false,
      none: false,
      review: evidence.keeps ? "may-come-out" : "never-confirmed",
    };
  if (evidence.final === "completed" && impressions < expected.impressions)
    return { impressions, verified, none: false, review: "fewer-than-sent" };
  return { impressions, verified, none: counted.shown === 0 };
}

/**
 * Says whether a complete job without a count is normal for this printer. Listing each job of a printer that never counts would make a list
 * that is not read. A life count proves nothing on days when others copy there.
 */
const isUsual = ({ source }: Evidence, counting: CountingProfile | undefined): boolean =>
  counting === undefined ? source === "quote" : counting === "none" || counting.source === "snmp";

interface CountEvidence {
  /** Count as the printer reports it. */
  readonly shown: number;
  /** Sides in all copies that this proves; never more than came out. */
  readonly sides: number;
  /** false: as many more may have come out as the way of counting leaves open. */
  readonly exact: boolean;
}

/**
 * Number of sides that a count proves, or undefined if it proves nothing: absent, negative, or 0 from a printer that completed the job or
 * was never seen to count. Otherwise a printer whose counter never moves would print for nothing when a job is canceled at its panel.
 */
function countedImpressions(
  evidence: Evidence,
  expected: ExpectedPages,
  profile: EvidenceProfile | undefined,
  trusted: boolean,
): CountEvidence | undefined {
  const { final } = evidence;
  const [sides = 0, sheets = 0] = profile?.inSheets
    ? [0, evidence.impressions || evidence.sheets]
    : [evidence.impressions, evidence.sheets];
  const isCount = (count: number): boolean => Number.isSafeInteger(count) && count > 0;
  // Until it is calibrated, a life counter may include blank backs.
  const assumed = evidence.source === "snmp" ? { perCopy: false, countsBlankBacks: true } : undefined;
  if (isCount(sides)) return provenBy(sides, evidence, expected, profile ?? assumed);
  if (isCount(sheets))
    return provenBy(
      withoutBlanks(expected.duplex ? 2 * sheets : sheets, expected, true),
      evidence,
      expected,
      undefined,
    );
  // Some count their sheets only, and leave the other number at 0.
  const zeroProves =
    trusted &&
    (final === "aborted" || final === "canceled") &&
    (evidence.impressions === 0 || evidence.sheets === 0);
  return zeroProves && sides === 0 && sheets === 0 ? { shown: 0, sides: 0, exact: true } : undefined;
}

function provenBy(
  shown: number,
  { source, final }: Evidence,
  expected: ExpectedPages,
  profile: Pick<EvidenceProfile, "perCopy" | "countsBlankBacks"> | undefined,
): CountEvidence {
  const completed = final === "completed";
  const blanks = profile?.countsBlankBacks === true || expected.drawnBacks === true;
  // Stopped, a counter of one copy does not say in which copy.
  const whichCopy = profile?.perCopy !== true || completed || expected.copies === 1 || shown === 0;
  const all = profile?.perCopy && completed ? shown * expected.copies : shown;
  const large = source === "paper-log" ? 0 : (expected.large ?? 0);
  const backs = blanks ? blankBacks(expected) : 0;
  // A whole job shows how A3 is counted, and its counter may yet be late by the last backs.
  const wholeAs = (each: 1 | 2): number => expected.impressions + (each - 1) * large;
  const whole =
    completed &&
    ([1, 2] as const).some((each) => all >= wholeAs(each) && all <= wholeAs(each) + each * backs);
  if (whole) return { shown, sides: expected.impressions, exact: true };
  if (large === 0) return { shown, sides: withoutBlanks(all, expected, blanks), exact: whichCopy };
  // Each A3 side of a partial job may be two in the count.
  const least = completed ? all : undoubled(all, large + backs);
  return { shown, sides: withoutBlanks(least, expected, blanks), exact: false };
}

/** The fewest sides that can show this number when up to `large` of them count twice. */
const undoubled = (all: number, large: number): number =>
  all <= 2 * large ? Math.ceil(all / 2) : all - large;

/**
 * The sides among what was counted, each finished copy with its blank back. Printed copy by copy this is exact; printed sheet by sheet the
 * blanks come last, so it is never more than came out.
 */
function withoutBlanks(all: number, expected: ExpectedPages, counted: boolean): number {
  if (!counted || blankBacks(expected) === 0) return all;
  return all - Math.floor(all / (expected.impressions / expected.copies + 1));
}

/** Number of blank backs in an odd duplex job: one for each copy. */
const blankBacks = ({ impressions, copies, duplex }: ExpectedPages): number =>
  duplex && (impressions / copies) % 2 === 1 ? copies : 0;
