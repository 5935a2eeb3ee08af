// Trial of a copier, like the calibration of a printer: the operator makes a few pages, and every price that they move is compared.
import {
  type CopierFunction,
  copierFunctions,
  type CopierTrial,
  type CounterFeature,
  type TrialPart,
  type TrialPrice,
  trialPrices,
  type TrialResult,
} from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import { isLarge } from "../../domain/paper.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { type Counts, featuresOf, movement } from "./counts.ts";
import { sizeMovements } from "./made-pages.ts";
import type { CopierMeter } from "./meters/contract.ts";

export interface TrialRequest {
  readonly part: TrialPart;
  /** Pages that the operator makes. */
  readonly made: number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Time for the operator to walk to the glass, and to make the copies. */
const firstWithinMs = 90_000;
const stillMs = 4_000;

/** Counters without which a part can show nothing. */
const neededFeatures: Readonly<Partial<Record<TrialPart, CounterFeature>>> = {
  color: "color",
  scan: "scans",
  a3: "sizes",
};

/** Prices that the pages of each part have to move. No other may. */
const expectedPrices: Readonly<Record<TrialPart, readonly TrialPrice[]>> = {
  counted: ["copy"],
  stopped: ["copy"],
  color: ["copy-color"],
  scan: ["scan"],
  a3: ["copy", "a3"],
};

type PriceMovements = Readonly<Record<TrialPrice, number>>;

function priceMovements(before: Counts, after: Counts): PriceMovements {
  const large = sizeMovements(before, after).filter(({ size }) => isLarge(size));
  return {
    copy: movement(before, after, "copy"),
    "copy-color": movement(before, after, "copy-color"),
    a3: large.reduce((sum, { mono, color, either }) => sum + mono + color + either, 0),
    scan: movement(before, after, "scan"),
    fax: movement(before, after, "fax"),
  };
}

const copiesIn = (moved: PriceMovements): number => moved.copy + moved["copy-color"];

/** Runs one part of the trial. undefined: nothing was counted. */
export async function tryCopier(
  meter: CopierMeter,
  request: TrialRequest,
): Promise<CopierTrial | Refusal | undefined> {
  const { part, made, clock, signal } = request;
  const open = (functions: readonly CopierFunction[]): Promise<void> | undefined =>
    meter.open?.(new Set(functions), signal);
  const first = await meter.read(signal);
  const needed = neededFeatures[part];
  if (needed && !featuresOf(first).includes(needed)) return refuse("copier-counter-unknown");
  const look = async (): Promise<PriceMovements> => {
    await clock.sleep(meter.lookMs, signal);
    return priceMovements(first, await meter.read(signal));
  };
  await open(copierFunctions);
  try {
    const until = clock.monotonic() + firstWithinMs;
    let moved = await look();
    // A scan counter can move long before the first copy of a cold machine comes out.
    while (copiesIn(moved) === 0 && !(part === "scan" && moved.scan !== 0) && clock.monotonic() < until)
      moved = await look();
    if (trialPrices.every((price) => moved[price] === 0)) return undefined;
    if (part === "stopped") await open([]);
    const atStop = copiesIn(moved);
    for (let stillSince = clock.monotonic(); clock.monotonic() - stillSince < stillMs + meter.lateMs; ) {
      const now = await look();
      if (trialPrices.some((price) => now[price] !== moved[price])) stillSince = clock.monotonic();
      moved = now;
    }
    const result = { at: clock.now(), made, ...judgePart(part, moved) };
    // Fewer copies than were started prove that closing it stops it.
    const isLocked = part === "stopped" && result.counted > 0 && result.counted < made;
    return isLocked ? { ...result, locked: true, runsOn: result.counted - atStop + 1 } : result;
  } finally {
    await open([]);
  }
}

function judgePart(part: TrialPart, moved: PriceMovements): Omit<TrialResult, "at" | "made"> {
  const others = trialPrices.filter((price) => moved[price] !== 0 && !expectedPrices[part].includes(price));
  const copies = copiesIn(moved);
  const counted = {
    counted: copies,
    stopped: copies,
    color: moved["copy-color"],
    scan: moved.scan,
    a3: moved.a3,
  }[part];
  return {
    counted,
    ...defined({
      alsoMoved: others.length > 0 ? others : undefined,
      total: part === "a3" ? moved.copy : undefined,
    }),
  };
}

/** The trial after one of its parts was run. Only new black copies forget another part: the test of the lock. */
export function withPart(before: CopierTrial | undefined, part: TrialPart, result: CopierTrial): CopierTrial {
  if (before === undefined) return result;
  if (part === "counted")
    return { ...result, ...defined({ color: before.color, scan: before.scan, a3: before.a3 }) };
  if (part !== "stopped") return { ...before, [part]: result };
  const { locked: _locked, runsOn: _runsOn, ...kept } = before;
  return { ...kept, ...defined({ locked: result.locked, runsOn: result.runsOn }) };
}
