// Gives the pages between two looks at a copier's counters to the only visitor who can have made them, and lists the others. PURE.
import {
  type CopierControl,
  type CopierReview,
  largeStepsOf,
  type TrialResult,
} from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { CounterAlarm, Counts } from "./counts.ts";
import { addSides, madeBetween, type MadePages, type SizeRule } from "./made-pages.ts";
import { layoutNamed } from "./makers/registry.ts";
import type { CopierRecord, CounterLook, UnbookedPages } from "./record.ts";
import { makerOf, stillLate } from "./visits.ts";

/** A look at the counters, with what is known of the copier. */
export interface LookAt extends CounterLook {
  readonly lateMs: number;
  readonly control: CopierControl;
  /** A print was under way, and moved the same counters: the pages are none of a copier's. */
  readonly hasPrinted: boolean;
  /** Result of its A3 trial, where there was one. */
  readonly a3?: TrialResult;
}

/** User who pays for pages, or the reason why they are listed. */
type PageOwner = Pick<UnbookedPages, "user" | "activity" | "review">;

const unchecked: PageOwner = { review: "copied-unchecked" };
const reviews = { nobody: "copied-by-nobody", two: "copied-by-two" } as const satisfies Record<
  string,
  CopierReview
>;

/** Record after a look. Counters that went down or jumped are not counted from: they may come back. */
export function afterLook(record: CopierRecord, look: LookAt): CopierRecord {
  const { at, counts, lateMs, control } = look;
  const { doubt, alarm: _cleared, ...kept } = record;
  const before = doubt?.believed ?? record.look;
  const next = { ...kept, look: { at, counts }, visits: stillLate(record.visits, at, lateMs) };
  if (!before) return next;
  const made = madeBetween(comparable(before.counts, counts), counts, sizeRuleOf(look));
  // Without a good trial no look was believed: it may have been of another machine.
  if (typeof made === "string")
    return control === "none" ? next : { ...next, ...doubted(record, { before, look, why: made }) };
  if (look.hasPrinted) return next;
  return { ...next, unbooked: withPages(record.unbooked, made, ownerOf(record, before, look), at) };
}

/** Returns the record after the operator's trial has shown that the counters are right. Pages counted while in doubt are listed. */
export function afterTrial(
  { doubt, alarm: _cleared, ...record }: CopierRecord,
  before: CounterLook | undefined,
): CopierRecord {
  const made = doubt && before && madeBetween(doubt.first, before.counts);
  return before && Array.isArray(made)
    ? { ...record, unbooked: withPages(record.unbooked, made, unchecked, before.at) }
    : record;
}

/**
 * The second release stored looks without a layout, partly of other counters. Only those that are still read from the same place are
 * compared; the others begin with their present values.
 */
function comparable(before: Counts, counts: Counts): Counts {
  if (before.layout !== undefined || counts.layout === undefined) return before;
  const { unchanged = [] } = layoutNamed(counts.layout) ?? {};
  return {
    ...counts,
    ...defined(
      Object.fromEntries(unchanged.map((name) => [name, name in counts ? before[name] : undefined])),
    ),
  };
}

function sizeRuleOf({ a3, counts }: LookAt): SizeRule | undefined {
  if (a3) return largeStepsOf(a3) ?? "unused";
  const steps = layoutNamed(counts.layout)?.assumedSteps;
  return steps && { ...steps, isAssumed: true };
}

function doubted(
  { doubt, alarm, visits }: CopierRecord,
  { before, look, why }: { readonly before: CounterLook; readonly look: LookAt; readonly why: CounterAlarm },
): Pick<CopierRecord, "doubt" | "alarm"> {
  const isMixed =
    look.hasPrinted || stillLate(visits, look.at, look.lateMs).length < visits.length || undefined;
  return {
    alarm: { at: alarm?.at ?? look.at, why },
    doubt: { believed: before, first: look.counts, ...doubt, ...defined({ isMixed }) },
  };
}

function ownerOf(
  { visits, doubt }: CopierRecord,
  before: CounterLook,
  { at, lateMs, control }: LookAt,
): PageOwner {
  if (control === "none" || doubt?.isMixed) return unchecked;
  const maker = makerOf(visits, { since: before.at, until: at, lateMs, isLocked: control === "locked" });
  return typeof maker === "string"
    ? { review: reviews[maker] }
    : defined({ user: maker.user, activity: maker.activity });
}

/** Adds pages to those that wait. Pages of one owner that follow each other are one job, until they are being booked. */
export const withPages = (
  all: readonly UnbookedPages[],
  made: readonly MadePages[],
  owner: PageOwner,
  at: number,
): readonly UnbookedPages[] =>
  made.reduce((sum, pages) => added(sum, { ...pages, ...(pages.received ? {} : owner), at }), all);

function added(all: readonly UnbookedPages[], pages: UnbookedPages): readonly UnbookedPages[] {
  const isSame = (one: UnbookedPages): boolean =>
    one.job === undefined &&
    (["service", "received", "user", "activity", "review"] as const).every(
      (field) => one[field] === pages[field],
    );
  const last = all.findLastIndex(isSame);
  if (last < 0) return [...all, pages];
  return all.map((one, place) => (place === last ? { ...one, ...addSides(one, pages), at: pages.at } : one));
}
