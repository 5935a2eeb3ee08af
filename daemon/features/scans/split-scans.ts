// The rules for a scan that comes in several mails: which belong together, how many may wait, and for how long.

import { hourMs } from "#domain/time-units.ts";
import type { MailSplit } from "#runtime/mail/received/split-mails.ts";
import { likelyMakerOf } from "./rules/scan-owner.ts";
import type { ScanPart, StoredPart } from "./scan-store.ts";

/** The parts of one scan that have come, by their numbers. */
export type PartSet = readonly [StoredPart, ...StoredPart[]];

export const maxScanParts = 500;
/** The parts are joined in memory. */
export const maxSplitScanBytes = 100_000_000;
/** For each scanner, which sends one scan after the other. */
export const maxSplitScans = 20;
/** Counted from the latest part. Whole pages are of use without the rest, so they wait less. */
const waitMs: Readonly<Record<MailSplit["by"], number>> = { bytes: 6 * hourMs, pages: hourMs };

export const isWellNumbered = ({ label, number, total = number }: MailSplit): boolean =>
  label !== "" && Number.isInteger(number) && Number.isInteger(total) && number >= 1 && number <= total;

/** Groups parts into their scans, the newest first. */
export function groupParts(parts: readonly StoredPart[]): readonly PartSet[] {
  const sets = new Map<string, PartSet>();
  for (const each of parts.toSorted((a, b) => b.part.number - a.part.number))
    sets.set(each.part.set, [each, ...(sets.get(each.part.set) ?? [])]);
  return [...sets.values()].sort((a, b) => firstArrivalOf(b) - firstArrivalOf(a));
}

/** Finds the scan that a part continues. A subject may be the same for everybody, so the makers must not differ. */
export function findPartSet(
  sets: readonly PartSet[],
  { key, by, number, verdict }: Omit<ScanPart, "set">,
): PartSet | undefined {
  const open = sets.filter((set) => set.every(({ part }) => part.key === key && part.number !== number));
  if (by === "bytes") return open[0];
  const maker = likelyMakerOf(verdict);
  const makerOfSet = (set: PartSet) => set.map(({ part }) => likelyMakerOf(part.verdict)).find(Boolean);
  const own = maker && open.find((set) => makerOfSet(set) === maker);
  const fitting = open.filter((set) => !maker || !makerOfSet(set));
  return own ?? (fitting.length === 1 ? fitting[0] : undefined);
}

/** The parts before the first gap. */
export const leadingParts = (set: PartSet): readonly StoredPart[] =>
  set.filter(({ part }, index) => part.number === index + 1);

export const isComplete = (set: PartSet): boolean =>
  leadingParts(set).length === set.length &&
  Math.max(...set.map(({ part }) => part.total ?? 0)) === set.length;

/** A scanner could not send while the box was off, so the wait begins anew at its start. */
export const isOverdue = (set: PartSet, now: number, runningMs: number): boolean =>
  set.every(({ at, part }) => Math.min(now - at, runningMs) > waitMs[part.by]);

export const firstArrivalOf = (set: PartSet): number => Math.min(...set.map(({ at }) => at));
