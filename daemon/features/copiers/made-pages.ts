// Turns the movement of a copier's counters into pages by function, colour and paper size. PURE.
import { type CopierService, type CountedSize, countedSizes, type LargeSteps } from "../../domain/copier.ts";
import { type Tally, tally } from "../../domain/document.ts";
import { isLarge } from "../../domain/paper.ts";
import {
  type AnyCounter,
  type CounterAlarm,
  counterNames,
  type Counts,
  maxPagesBetween,
  movement,
} from "./counts.ts";

/** Sides in black and in colour. */
export interface Sides {
  readonly mono: number;
  readonly color: number;
  /** Sides among them that are known not to be A4. */
  readonly sizes?: Tally;
}

/** Pages of one function. */
export interface MadePages extends Sides {
  readonly service: CopierService;
  /** Faxes that came in: no user made them. */
  readonly received?: true;
}

/** Steps by which large paper moves the counters. `isAssumed`: no trial has measured it. `unused`: a trial showed that its sizes are wrong. */
export type SizeRule = (LargeSteps & { readonly isAssumed?: true }) | "unused";

const singleSteps: LargeSteps = { total: 1, size: 1 };

/** Pages made between two looks, or the reason why the counters do not tell. */
export function madeBetween(
  before: Counts,
  after: Counts,
  rule: SizeRule = singleSteps,
): readonly MadePages[] | CounterAlarm {
  const moved = (name: AnyCounter): number => movement(before, after, name);
  const isOther = (name: AnyCounter): boolean =>
    (before[name] === undefined) !== (after[name] === undefined) || moved(name) > maxPagesBetween;
  if (before.layout !== after.layout || counterNames.some(isOther)) return "other";
  const black = moved("copy");
  const color = moved("copy-color");
  if (black + color < 0 || counterNames.some((name) => name !== "copy" && moved(name) < 0))
    return "backwards";
  // A side is counted before its colour is: then one in black turns into one in colour.
  const copies = { mono: Math.max(0, black), color: color + Math.min(0, black) };
  const made: readonly MadePages[] = [
    { service: "copy", ...withSizes(copies, sizeMovements(before, after), rule) },
    { service: "scan", mono: moved("scan"), color: 0 },
    { service: "fax", mono: moved("fax"), color: 0 },
    { service: "fax", mono: moved("fax-in"), color: 0, received: true },
  ];
  return made.filter((each) => each.mono + each.color > 0);
}

/** Movement of the counters of one size, as far as copies caused it. `either`: further sides, whose colour is not counted. */
interface SizeMovement {
  readonly size: CountedSize;
  readonly mono: number;
  readonly color: number;
  readonly either: number;
}

/** Lists the sizes whose counters moved. Of a counter that includes prints, only what no print can explain is a copy. */
export function sizeMovements(before: Counts, after: Counts): readonly SizeMovement[] {
  const moved = (name: AnyCounter): number => movement(before, after, name);
  const hasTotal = before.machine !== undefined && after.machine !== undefined;
  const printed = hasTotal
    ? Math.max(0, moved("machine") - moved("copy") - moved("copy-color"))
    : Number.POSITIVE_INFINITY;
  return countedSizes
    .map((size) => {
      const mono = Math.max(0, moved(`copy:${size}`), moved(`machine-black:${size}`) - printed);
      const color = Math.max(0, moved(`copy-color:${size}`), moved(`machine-color:${size}`) - printed);
      const all = Math.max(mono + color, moved(`copies:${size}`), moved(`machine:${size}`) - printed);
      return { size, mono, color, either: all - mono - color };
    })
    .filter(({ mono, color, either }) => mono + color + either > 0);
}

/** Assumed steps hold where they explain the counters exactly: these are the fewest sides that can have been made. */
function withSizes(copies: Sides, movements: readonly SizeMovement[], rule: SizeRule): Sides {
  if (rule === "unused" || movements.length === 0) return copies;
  const { sides, isExact } = assignSizes(copies, movements, rule);
  return rule.isAssumed && !isExact ? assignSizes(copies, movements, singleSteps).sides : sides;
}

/** Takes the sides of each size out of the counted copies. Sizes never add a side; those of unknown colour are black first. */
function assignSizes(
  copies: Sides,
  movements: readonly SizeMovement[],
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

const addTallies = (a: Tally, b: Tally): Tally => b.reduce((sum, each) => tally(sum, [each], each.count), a);

/** Adds two amounts of sides. */
export function addSides(a: Sides, b: Sides): Sides {
  const sum = { mono: a.mono + b.mono, color: a.color + b.color };
  const sizes = addTallies(a.sizes ?? [], b.sizes ?? []);
  return sizes.length === 0 ? sum : { ...sum, sizes };
}

/** Lists sides by colour and size. What has no known size is A4. */
export function tallyOf({ mono, color, sizes = [] }: Sides): Tally {
  const sized = (isColor: boolean): number =>
    sizes.reduce((sum, each) => sum + (each.color === isColor ? each.count : 0), 0);
  const a4: Tally = [
    { color: false, size: "a4", count: mono - sized(false) },
    { color: true, size: "a4", count: color - sized(true) },
  ];
  return [...a4, ...sizes].filter(({ count }) => count > 0);
}
