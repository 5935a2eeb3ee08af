// Compares a file of counters by code with the one before, and gives each user what is new. PURE.
import { hash } from "node:crypto";
import type { CodeReset } from "../../domain/copier.ts";
import type { UserId } from "../../domain/ids.ts";
import { withPages } from "../attribution.ts";
import { type CounterAlarm, counterNames, type Counts, madeBetween } from "../counts.ts";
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
  const file = hash("sha256", JSON.stringify(rows.map(({ code, counts }) => JSON.stringify([code, counts])).sort()), "base64url");
  // Files of nothing but zeros are all the same, after each reset.
  const isKnown = files.includes(file) && rows.some(({ counts }) => Object.values(counts).some((count) => count > 0));
  if (isKnown && files.at(-1) !== file) return { record, outcome: "repeat" };
  const reset = isKnown ? undefined : reading.reset;
  const codes: Record<UserId, Counts> = Object.fromEntries(
    Object.entries(record.codes ?? {}).map(([user, counts]) => [user, reset === "all" ? {} : counts]),
  );
  let [unbooked, pages] = [record.unbooked, 0];
  for (const { user, counts } of rows) {
    if (user === undefined) continue;
    const made = madeSince(codes[user] ?? counts, counts, reset);
    if (typeof made === "string") return { record: { ...record, alarm: { at, why: made } }, outcome: made };
    codes[user] = reset && isLower(codes[user] ?? {}, counts) ? counts : { ...codes[user], ...counts };
    unbooked = withPages(unbooked, made, { user }, at);
    pages += made.reduce((sum, { mono, color }) => sum + mono + color, 0);
  }
  return {
    record: { ...kept, codes, unbooked, files: [...files.filter((each) => each !== file), file].slice(-keptFiles) },
    outcome: pages,
  };
}

const isLower = (before: Counts, counts: Counts): boolean =>
  counterNames.some((name) => (counts[name] ?? Number.POSITIVE_INFINITY) < (before[name] ?? 0));

function madeSince(before: Counts, counts: Counts, reset: CodeReset | undefined): ReturnType<typeof madeBetween> {
  const zeros = Object.fromEntries(Object.keys(counts).map((name) => [name, 0]));
  if (isLower(before, counts)) return reset ? madeBetween(zeros, counts) : "backwards";
  return madeBetween({ ...zeros, ...before }, { ...before, ...counts });
}
