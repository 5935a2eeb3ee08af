// Turns a lease's invoices into the entries of one counter's account: net of credit notes, and with the clicks
// that the invoices themselves show to be billed twice.
import type { Period } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { sumBy } from "#domain/sum.ts";
import { type BilledCounter, type ClickKind, countDays, countSharedDays, type Invoice } from "./lease.ts";

export interface ClickEntry extends Period, BilledCounter {
  readonly invoice: Invoice;
  /** Of `clicks`, those that credit notes gave back. */
  readonly credited: number;
  /** Of the others, those that an earlier invoice has billed. */
  readonly twice: number;
}

/** The clicks of an entry that the meters have to justify. */
export const netClicksOf = ({ clicks, credited, twice }: ClickEntry): number => clicks - credited - twice;

export const indexAdvanceOf = ({ oldIndex, newIndex }: BilledCounter): number | undefined =>
  oldIndex === undefined || newIndex === undefined ? undefined : newIndex - oldIndex;

/** What the meters say about the indexes of invoices. */
interface IndexFacts {
  /** How far the index may rightly fall between two invoices. Infinite if that is unknown. */
  readonly countFall: (before: Invoice, after: Period) => number;
  /** An index below this one is that of a single machine, and says nothing about its pool. */
  readonly lowestIndexOn: (days: Period) => number;
}

/** `invoices` are in the account's order. */
export function listClickEntries(
  invoices: readonly Invoice[],
  kind: ClickKind,
  { countFall, lowestIndexOn }: IndexFacts,
): ClickEntry[] {
  const billing = invoices.filter((invoice) => invoice[kind] && invoice.kind !== "credit");
  const notes = Map.groupBy(
    invoices.filter((invoice) => invoice[kind] && invoice.kind === "credit"),
    (note) => findCredited(billing, note, kind),
  );
  const entries: ClickEntry[] = [];
  // The index up to which pages are billed, and the entry that reached it.
  let reached: { readonly index: number; readonly by: ClickEntry } | undefined;
  for (const invoice of billing) {
    const { from, to } = invoice;
    const credited = sumBy(notes.get(invoice) ?? [], (note) => note[kind]?.clicks ?? 0);
    const { oldIndex, newIndex, clicks = 0, charged } = invoice[kind] ?? {};
    const indexes =
      newIndex !== undefined && newIndex >= lowestIndexOn(invoice) ? defined({ oldIndex, newIndex }) : {};
    const entry: ClickEntry = {
      clicks,
      ...defined({ charged }),
      ...indexes,
      from,
      to,
      invoice,
      credited,
      twice: 0,
    };
    const overlap = reached
      ? Math.max(0, countOverlap(entry, reached.index, reached.by, countFall) - countDeducted(entry, entries))
      : 0;
    const repeated = entries.some((earlier) => isCopy(entry, earlier)) ? entry.clicks : overlap;
    entries.push({ ...entry, twice: Math.max(0, repeated - credited) });
    if (entry.newIndex !== undefined && (repeated <= 0 || repeated < entry.clicks || entry.clicks < 0))
      reached = { index: entry.newIndex - Math.max(0, credited - repeated), by: entry };
    // An invoice without indexes may have taken an estimate back.
    else if (repeated <= 0 && invoice.kind !== "advance") reached = undefined;
  }
  return entries;
}

/** Adds an invoice's black and colour entries, for a device that counts only their total. */
export function mergeEntries(a: ClickEntry, b: ClickEntry): ClickEntry {
  const add = (name: keyof BilledCounter): number | undefined =>
    a[name] === undefined || b[name] === undefined ? undefined : a[name] + b[name];
  return {
    from: a.from,
    to: a.to,
    invoice: a.invoice,
    clicks: a.clicks + b.clicks,
    credited: a.credited + b.credited,
    twice: a.twice + b.twice,
    ...defined({ oldIndex: add("oldIndex"), newIndex: add("newIndex") }),
  };
}

/** Finds the invoice that a credit note corrects: the one that it cancels whole, else the latest of its days. */
function findCredited(invoices: readonly Invoice[], note: Invoice, kind: ClickKind): Invoice | undefined {
  const ofItsDays = invoices.filter(
    (each) => 2 * countSharedDays(each, note) > Math.min(countDays(each), countDays(note)),
  );
  const priceOf = (invoice: Invoice): number => invoice[`${kind}PerThousand`] ?? 0;
  const cancelled = ofItsDays
    .filter((each) => each[kind]?.clicks === note[kind]?.clicks)
    .sort((a, b) => priceOf(a) - priceOf(b));
  return cancelled.at(-1) ?? ofItsDays.at(-1) ?? invoices.findLast(({ from }) => from <= note.to);
}

const isCopy = (entry: ClickEntry, earlier: ClickEntry): boolean =>
  entry.from === earlier.from &&
  entry.to === earlier.to &&
  entry.invoice.kind === earlier.invoice.kind &&
  entry.clicks === netClicksOf(earlier) &&
  (entry.oldIndex ?? earlier.oldIndex) === (earlier.oldIndex ?? entry.oldIndex);

/** Counts the clicks of an entry that lie below the index that the entry `before` has reached. */
function countOverlap(
  entry: ClickEntry,
  reached: number,
  before: ClickEntry,
  countFall: IndexFacts["countFall"],
): number {
  const { oldIndex, newIndex } = entry;
  if (oldIndex === undefined || newIndex === undefined || oldIndex >= reached) return 0;
  const fall = countFall(before.invoice, entry);
  const index = reached - fall;
  const isOtherCounter = Math.max(oldIndex, newIndex) <= (before.oldIndex ?? 0) - fall;
  if (isOtherCounter || oldIndex >= index) return 0;
  // An index that goes back corrects an estimate, so it must start where that one ended.
  return (newIndex < oldIndex ? index : Math.min(index, newIndex)) - oldIndex;
}

/** A true-up names the indexes of the whole year, and deducts what the invoices with indexes billed meanwhile. */
function countDeducted(entry: ClickEntry, earlier: readonly ClickEntry[]): number {
  const advances = earlier.filter(({ from, oldIndex }) => from >= entry.from && oldIndex === undefined);
  return Math.max(0, (indexAdvanceOf(entry) ?? 0) - entry.clicks - sumBy(advances, netClicksOf));
}
