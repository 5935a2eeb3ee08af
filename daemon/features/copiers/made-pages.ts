// Converts the change in a copier's counters into pages by function, colour and paper size. Pure.

import { addToTally, type Tally } from "#domain/jobs/document.ts";
import { isLarge } from "#domain/jobs/paper/paper-size.ts";
import {
  type CopierService,
  type CountedSize,
  countedSizes,
  type LargeSteps,
} from "#domain/printers/copier.ts";
import { type AnyCounter, counterNames } from "#domain/printers/counter-names.ts";
import { compareDevices } from "#domain/printers/device-identity.ts";
import { paperOfRow, sizeRows } from "#domain/printers/size-rows.ts";
import { sumBy } from "#domain/sum.ts";
import { type CounterAlarm, type Counts, counterDelta, maxPagesBetweenReadings } from "./counts.ts";

/** Numbers of printed page sides, in black and in colour. */
export interface Sides {
  readonly mono: number;
  readonly color: number;
  /** How many of these sides are known to be on a paper size other than A4, by size and colour. */
  readonly sizes?: Tally;
}

/** Pages made with one copier function (copy, scan or fax). */
export interface MadePages extends Sides {
  readonly service: CopierService;
  /** Set for incoming faxes, which no user made. */
  readonly received?: true;
}

/**
 * How far one side of large paper advances the copier's counters. `isAssumed` means that this has not been
 * measured with test copies. "unused" means that test copies showed the copier's paper-size counters to be
 * wrong.
 */
export type SizeRule = (LargeSteps & { readonly isAssumed?: true }) | "unused";

const singleSteps: LargeSteps = { total: 1, size: 1 };

/** Returns the pages made between two readings, or an alarm if the counters are implausible. */
export function pagesMadeBetween(
  before: Counts,
  after: Counts,
  rule: SizeRule = singleSteps,
): readonly MadePages[] | CounterAlarm {
  const moved = (name: AnyCounter): number => counterDelta(before, after, name);
  const isOther = (name: AnyCounter): boolean =>
    (before[name] === undefined) !== (after[name] === undefined) || moved(name) > maxPagesBetweenReadings;
  if (before.layout !== after.layout || counterNames.some(isOther)) return "other";
  if (compareDevices(before, after) === "other") return "other";
  const black = moved("copy");
  const color = moved("copy-color");
  if (black + color < 0 || counterNames.some((name) => name !== "copy" && moved(name) < 0))
    return "backwards";
  // A copier first counts a colour side as black and corrects that later, so the black count can drop as the
  // colour count rises.
  const copies = { mono: Math.max(0, black), color: color + Math.min(0, black) };
  const made: readonly MadePages[] = [
    { service: "copy", ...applySizeRule(copies, sizeCounterDeltas(before, after), rule) },
    { service: "scan", mono: moved("scan"), color: 0 },
    { service: "fax", mono: moved("fax"), color: 0 },
    { service: "fax", mono: moved("fax-in"), color: 0, received: true },
  ];
  return made.filter((each) => each.mono + each.color > 0);
}

/** How many copies of one paper size were counted. `either` counts additional sides of unknown colour. */
interface SizeDelta {
  readonly size: CountedSize;
  readonly mono: number;
  readonly color: number;
  readonly either: number;
}

/**
 * Lists the paper sizes whose counters advanced. Where a counter also includes prints, only the increase that
 * prints cannot explain is taken as copies.
 */
export function sizeCounterDeltas(before: Counts, after: Counts): readonly SizeDelta[] {
  const moved = (name: AnyCounter): number => counterDelta(before, after, name);
  const hasTotal = before.machine !== undefined && after.machine !== undefined;
  const printed = hasTotal
    ? Math.max(0, moved("machine") - moved("copy") - moved("copy-color"))
    : Number.POSITIVE_INFINITY;
  return countedSizes
    .flatMap((size) =>
      sizeRows.filter((row) => paperOfRow(row, after.papers) === size).map((row) => ({ size, row })),
    )
    .map(({ size, row }) => {
      const mono = Math.max(0, moved(`copy:${row}`), moved(`machine-black:${row}`) - printed);
      const color = Math.max(0, moved(`copy-color:${row}`), moved(`machine-color:${row}`) - printed);
      const all = Math.max(mono + color, moved(`copies:${row}`), moved(`machine:${row}`) - printed);
      return { size, mono, color, either: all - mono - color };
    })
    .filter(({ mono, color, either }) => mono + color + either > 0);
}

/**
 * Works out the paper sizes of the copies from the copier's paper-size counters. `rule` says how far one
 * large side advances the counters. A rule that is only assumed gives the lowest possible number of sides, so
 * it is used only if it explains the counters exactly. Otherwise each large side is taken to count once.
 */
function applySizeRule(copies: Sides, movements: readonly SizeDelta[], rule: SizeRule): Sides {
  if (rule === "unused" || movements.length === 0) return copies;
  const { sides, isExact } = assignSizes(copies, movements, rule);
  return rule.isAssumed && !isExact ? assignSizes(copies, movements, singleSteps).sides : sides;
}

/**
 * Assigns paper sizes to the counted copies, without ever increasing the total number of sides. If a
 * paper-size counter does not tell black from colour, its sides are matched to the black copies first.
 */
function assignSizes(
  copies: Sides,
  movements: readonly SizeDelta[],
  largeSteps: LargeSteps,
): { readonly sides: Sides; readonly isExact: boolean } {
  const left = { mono: copies.mono, color: copies.color };
  const sides = { ...left };
  let sizes: Tally = [];
  const take = (size: CountedSize, kind: "mono" | "color", moved: number): number => {
    const steps = isLarge(size) ? largeSteps : singleSteps;
    const count = Math.min(Math.floor(moved / steps.size), Math.floor(left[kind] / steps.total));
    left[kind] -= count * steps.total;
    sides[kind] -= count * (steps.total - 1);
    if (count > 0) sizes = addTallies(sizes, [{ color: kind === "color", size, count }]);
    return moved - count * steps.size;
  };
  let unexplained = 0;
  for (const { size, mono, color } of movements)
    unexplained += take(size, "mono", mono) + take(size, "color", color);
  for (const { size, either } of movements) unexplained += take(size, "color", take(size, "mono", either));
  return { sides: sizes.length === 0 ? sides : { ...sides, sizes }, isExact: unexplained === 0 };
}

const addTallies = (a: Tally, b: Tally): Tally =>
  b.reduce((sum, each) => addToTally(sum, [each], each.count), a);

/** Adds two side counts. */
export function addSides(a: Sides, b: Sides): Sides {
  const sum = { mono: a.mono + b.mono, color: a.color + b.color };
  const sizes = addTallies(a.sizes ?? [], b.sizes ?? []);
  return sizes.length === 0 ? sum : { ...sum, sizes };
}

/** Lists sides by colour and size. Sides of unknown size count as A4. */
export function tallySides({ mono, color, sizes = [] }: Sides): Tally {
  const countSized = (isColor: boolean): number =>
    sumBy(sizes, (each) => (each.color === isColor ? each.count : 0));
  const a4: Tally = [
    { color: false, size: "a4", count: mono - countSized(false) },
    { color: true, size: "a4", count: color - countSized(true) },
  ];
  return [...a4, ...sizes].filter(({ count }) => count > 0);
}
