// Counters of a copier, and how far each has moved between two looks. PURE.
import type { CountedSize, CounterFeature } from "../../domain/copier.ts";

/** Sides copied in black and in colour, scanned pages, pages of faxes that were sent and of those that came in. */
export const counterNames = ["copy", "copy-color", "scan", "fax", "fax-in"] as const;
export type CounterName = (typeof counterNames)[number];

/**
 * Sides of one paper size, which are part of the counters above: copies in black, in colour and in either; then the same three for all
 * that the machine puts on paper, prints included.
 */
export type SizeCounter =
  `${"copy" | "copy-color" | "copies" | "machine-black" | "machine-color" | "machine"}:${CountedSize}`;

/** `machine`: all sides on paper, of any function and size. */
export type AnyCounter = CounterName | SizeCounter | "machine";

/** A counter that the copier does not have is absent, which is not 0. */
export type Counts = Readonly<Partial<Record<AnyCounter, number>>> & {
  /** Name of the maker's table that they were read from by SNMP. Looks of the second release have none. */
  readonly layout?: string;
};

/** `backwards`: a counter went down. `other`: another machine answers, or its counters were exchanged. */
export type CounterAlarm = "backwards" | "other";

/** Counters have 32 bits. */
const wrapsAt = 2 ** 32;
/** No copier makes more between two looks, also after a long outage of the box. */
export const maxPagesBetween = 100_000;

/** Difference of one counter, across its wrap. 0 where either look lacks it. */
export function movement(before: Counts, after: Counts, name: AnyCounter): number {
  const was = before[name];
  const is = after[name];
  if (was === undefined || is === undefined) return 0;
  return is < was && was > wrapsAt - maxPagesBetween && is < maxPagesBetween ? is + wrapsAt - was : is - was;
}

/** Says whether any counter is of a paper size. */
export const hasSizes = (counts: Counts): boolean => Object.keys(counts).some((name) => name.includes(":"));

/** Lists what these counters tell apart. `countsPrints`: their copies include prints. */
export function featuresOf(counts: Counts, countsPrints = false): readonly CounterFeature[] {
  const isKnown: Record<CounterFeature, boolean> = {
    copies: counts.copy !== undefined && !countsPrints,
    color: counts["copy-color"] !== undefined,
    sizes: hasSizes(counts),
    scans: counts.scan !== undefined,
    faxesSent: counts.fax !== undefined,
    faxesReceived: counts["fax-in"] !== undefined,
  };
  return (Object.keys(isKnown) as CounterFeature[]).filter((feature) => isKnown[feature]);
}
