// Compares a file of counters by code with the one before, and gives each user what is new. PURE.
import { hash } from "node:crypto";
import type { CodeReset } from "../../../domain/copier.ts";
import type { UserId } from "../../../domain/ids.ts";
import { withPages } from "../attribution.ts";
import { type CounterAlarm, counterNames, type Counts, hasSizes } from "../counts.ts";
import { madeBetween, type MadePages } from "../made-pages.ts";
import type { CopierRecord } from "../record.ts";
import type { CountedCode } from "./counters.ts";

/** A file that the operator brought. */
export interface CodeReading {
  /** All its rows. `user` absent: the code is unknown. */
  readonly rows: readonly (CountedCode & { readonly user?: UserId })[];
  readonly reset?: CodeReset;
}

/** Number of new pages. `repeat`: the file was read before, and others since. An alarm: nothing of it is believed. */
export type ReadingOutcome = number | "repeat" | CounterAlarm;

/** Files that are known again: some years of monthly ones. */
const keptFiles = 60;

/** Record after a file was read. A user without counters so far begins with those of the file, which are not charged. */
export function afterCodes(
  record: CopierRecord,
  reading: CodeReading,
  at: number,
): { readonly record: CopierRecord; readonly outcome: ReadingOutcome } {
  const { rows } = reading;
  const { alarm: _cleared, files = [], ...kept } = record;
  const file = hash(
    "sha256",
    JSON.stringify(rows.map(({ code, counts }) => JSON.stringify([code, counts])).sort()),
    "base64url",
  );
  // Files of nothing but zeros are all the same, after each reset.
  const isKnown =
    files.includes(file) && rows.some(({ counts }) => Object.values(counts).some((count) => count !== 0));
  if (isKnown && files.at(-1) !== file) return { record, outcome: "repeat" };
  const reset = isKnown ? undefined : reading.reset;
  const codes: Record<UserId, Counts> = Object.fromEntries(
    Object.entries(record.codes ?? {}).map(([user, counts]) => [user, reset === "all" ? {} : counts]),
  );
  let unbooked = record.unbooked;
  let pages = 0;
  for (const { user, counts } of rows) {
    if (user === undefined) continue;
    const { before, unchecked } = startingPoint(codes[user], counts, reset);
    const made = madeSince(before, counts, reset);
    if (typeof made === "string") return { record: { ...record, alarm: { at, why: made } }, outcome: made };
    codes[user] = reset && isLower(before, counts) ? counts : { ...codes[user], ...counts };
    unbooked = withPages(
      withPages(unbooked, made, { user }, at),
      unchecked,
      { review: "copied-unchecked" },
      at,
    );
    pages += made.reduce((sum, { mono, color }) => sum + mono + color, 0);
  }
  return {
    record: {
      ...kept,
      codes,
      unbooked,
      files: [...files.filter((each) => each !== file), file].slice(-keptFiles),
    },
    outcome: pages,
  };
}

/**
 * Counters from which a user's new pages are counted. A column that their earlier files lacked, or that was not understood then, begins
 * with its present value: its pages so far may be of years, and are listed instead of charged.
 */
function startingPoint(
  stored: Counts | undefined,
  counts: Counts,
  reset: CodeReset | undefined,
): { readonly before: Counts; readonly unchecked: readonly MadePages[] } {
  if (stored === undefined) return { before: counts, unchecked: [] };
  if (Object.keys(stored).length === 0) return { before: zerosOf(counts), unchecked: [] };
  const before = { ...counts, ...stored };
  // The second release added the columns of large paper to their totals, so its counters can be too high.
  if (!reset && stored.copy !== undefined && !hasSizes(stored) && hasSizes(counts))
    for (const name of counterNames)
      if (name in counts) before[name] = Math.min(before[name] ?? 0, counts[name] ?? 0);
  const isReset = reset !== undefined && isLower(before, counts);
  const added = Object.fromEntries(Object.entries(counts).filter(([name]) => !(name in stored)));
  const unchecked = isReset ? [] : madeBetween(zerosOf(added), added);
  return { before, unchecked: typeof unchecked === "string" ? [] : unchecked };
}

const zerosOf = (counts: Counts): Counts => Object.fromEntries(Object.keys(counts).map((name) => [name, 0]));

const isLower = (before: Counts, counts: Counts): boolean =>
  counterNames.some((name) => (counts[name] ?? Number.POSITIVE_INFINITY) < (before[name] ?? 0));

function madeSince(
  before: Counts,
  counts: Counts,
  reset: CodeReset | undefined,
): ReturnType<typeof madeBetween> {
  if (isLower(before, counts)) return reset ? madeBetween(zerosOf(counts), counts) : "backwards";
  return madeBetween(before, { ...before, ...counts });
}
