// Finds how a printer counts pages, from what it reported of a test print. Some printers report the pages of only
// one copy. Such a report is accepted only if the printer's sheet count, or a person, shows that every copy printed.
// Otherwise the box stops relying on this printer to make copies, and makes them itself.
import type { Evidence, EvidenceProfile } from "../jobs/charges/page-count-evidence.ts";

export const testPageCount = 3;

export const sheetsInCopy = (duplex: boolean): number =>
  duplex ? Math.ceil(testPageCount / 2) : testPageCount;

export type PageCounts = Pick<Evidence, "impressions" | "sheets">;

export interface TestPrint {
  readonly copies: number;
  readonly duplex: boolean;
  /** Set if a person has seen every copy. */
  readonly areCopiesSeen?: boolean;
}

export type CountingRule = Omit<EvidenceProfile, "calibratedAt">;

/** Why a test print that came out does not show how the printer counts. */
export type UnknownCounting = "nothing-counted" | "ambiguous" | "counts-in-no-known-way";

/**
 * Lists the ways in which a printer might count pages. For each, `shows` is the count that the printer would
 * report for one copy of the test print.
 */
const listCountingRules = (
  duplex: boolean,
): readonly { readonly shows: number; readonly counting: CountingRule }[] => [
  { shows: testPageCount, counting: { perCopy: false, countsBlankBacks: false } },
  ...(duplex
    ? [
        { shows: testPageCount + (testPageCount % 2), counting: { perCopy: false, countsBlankBacks: true } },
        {
          shows: sheetsInCopy(duplex),
          counting: { perCopy: false, countsBlankBacks: false, inSheets: true as const },
        },
      ]
    : []),
];

/**
 * Finds the one way of counting pages that explains what the printer reported, or returns why there is none.
 */
export function deriveProfile(
  { impressions, sheets }: PageCounts,
  { copies, duplex, areCopiesSeen = false }: TestPrint,
): CountingRule | UnknownCounting {
  const hasAllSheets = sheets === copies * sheetsInCopy(duplex);
  if (!impressions) {
    if (hasAllSheets) return { perCopy: false, countsBlankBacks: false };
    return sheets === sheetsInCopy(duplex)
      ? { perCopy: false, countsBlankBacks: false, singleCopies: true }
      : "nothing-counted";
  }
  const rules = listCountingRules(duplex);
  const ofAllCopies = rules
    .filter(({ shows }) => shows * copies === impressions)
    .map(({ counting }) => counting);
  // Rule out counting in sheets if the printer's own sheet counter contradicts it.
  const ofOneCopy = rules
    .filter(
      ({ shows, counting }) => copies > 1 && shows === impressions && !(hasAllSheets && counting.inSheets),
    )
    .map(
      ({ counting }): CountingRule =>
        hasAllSheets || areCopiesSeen
          ? { ...counting, perCopy: true, copiesProven: true }
          : { ...counting, singleCopies: true },
    );
  const [only, another] = [...ofAllCopies, ...ofOneCopy];
  if (only === undefined) return "counts-in-no-known-way";
  return another === undefined ? only : "ambiguous";
}
