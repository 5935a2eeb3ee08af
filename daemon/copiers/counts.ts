// Counters of a copier, and what was made between two looks at them. PURE.
import type { CopierService } from "../domain/copier.ts";

/** Sides copied in black and in colour, scanned pages, pages of faxes that were sent and of those that came in. */
export const counterNames = ["copy", "copy-color", "scan", "fax", "fax-in"] as const;
export type CounterName = (typeof counterNames)[number];

/** A counter that the copier does not have is absent, which is not 0. */
export type Counts = Readonly<Partial<Record<CounterName, number>>>;

/** Pages of one function. */
export interface MadePages {
  readonly service: CopierService;
  readonly mono: number;
  readonly color: number;
  /** Faxes that came in: no user made them. */
  readonly received?: true;
}

/** `backwards`: a counter went down. `other`: another machine answers, or its counters were exchanged. */
export type CounterAlarm = "backwards" | "other";

/** Counters have 32 bits. */
const wrapsAt = 2 ** 32;
/** No copier makes more between two looks, also after a long outage of the box. */
const mostBetween = 100_000;

/** Pages made between two looks, or the reason why the counters do not tell. */
export function madeBetween(before: Counts, after: Counts): readonly MadePages[] | CounterAlarm {
  const moved: Partial<Record<CounterName, number>> = {};
  let isBack = false;
  for (const name of counterNames) {
    const [was, is] = [before[name], after[name]];
    if (was === undefined && is === undefined) continue;
    if (was === undefined || is === undefined) return "other";
    const more = is < was && was > wrapsAt - mostBetween && is < mostBetween ? is + wrapsAt - was : is - was;
    isBack ||= more < 0 && name !== "copy";
    if (more > mostBetween) return "other";
    moved[name] = more;
  }
  const { copy = 0, "copy-color": color = 0, scan = 0, fax = 0, "fax-in": received = 0 } = moved;
  if (isBack || copy + color < 0) return "backwards";
  const made: readonly MadePages[] = [
    // A side is counted before its colour is: then one in black turns into one in colour.
    { service: "copy", mono: Math.max(0, copy), color: color + Math.min(0, copy) },
    { service: "scan", mono: scan, color: 0 },
    { service: "fax", mono: fax, color: 0 },
    { service: "fax", mono: received, color: 0, received: true },
  ];
  return made.filter((each) => each.mono + each.color > 0);
}
