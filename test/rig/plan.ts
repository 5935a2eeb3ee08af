// Derives all faults and their timing from the seed, before the run begins.
import { Chance } from "#test/sim/random.ts";

/** Kinds of fault: of one box, of the links, and of all boxes at once. */
export const faultKinds = [
  "the leader's daemon is killed",
  "a daemon is killed",
  "a box loses power",
  "an etcd is killed",
  "a daemon is paused",
  "an etcd is paused",
  "a whole box is paused",
  "a box is cut off",
  "every network link is cut",
  "a line is cut one way",
  "a box's outgoing packets are lost",
  "a box is restarted",
  "all boxes lose power",
  "the lead moves",
] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface PlannedFault {
  readonly kind: FaultKind;
  /** Index of the box that the fault hits. Some kinds of fault pick another box when they are injected. */
  readonly box: number;
  /** Index of the box at the other end of the link. */
  readonly other: number;
  /** Delay after the end of the previous fault. */
  readonly afterMs: number;
  readonly lastsMs: number;
}

/**
 * Duration of each kind in ms: a minimum, and a maximum random addition. Restarts and elections take seconds.
 */
const durationsMs: Readonly<Record<FaultKind, readonly [number, number]>> = {
  "the leader's daemon is killed": [0, 6_000],
  "a daemon is killed": [0, 6_000],
  "a box loses power": [0, 8_000],
  "an etcd is killed": [0, 0],
  "a daemon is paused": [1_000, 9_000],
  "an etcd is paused": [1_000, 5_000],
  "a whole box is paused": [1_000, 9_000],
  "a box is cut off": [2_000, 10_000],
  "every network link is cut": [2_000, 8_000],
  "a line is cut one way": [2_000, 10_000],
  "a box's outgoing packets are lost": [2_000, 10_000],
  "a box is restarted": [0, 2_000],
  "all boxes lose power": [0, 2_000],
  "the lead moves": [0, 0],
};

/** Fault-free time between two faults in ms: a minimum, and a maximum random addition. */
const gapMs = [500, 3_000] as const;

/** Yields faults forever, in shuffled rounds that contain each kind once. */
export function* planFaults(
  chance: Chance,
  boxes: number,
  kinds: readonly FaultKind[] = faultKinds,
): Generator<PlannedFault> {
  for (;;) {
    for (const kind of shuffle(chance, kinds)) {
      const box = chance.below(boxes);
      const [min, more] = durationsMs[kind];
      yield {
        kind,
        box,
        other: (box + 1 + chance.below(boxes - 1)) % boxes,
        afterMs: gapMs[0] + chance.below(gapMs[1]),
        lastsMs: min + chance.below(more + 1),
      };
    }
  }
}

/** Kinds of fault that last until they are mailed. */
export const lastingKinds = ["off", "cut", "pause", "disk", "clock", "ledger", "printer"] as const;
export type LastingKind = (typeof lastingKinds)[number];

export interface LastingFault {
  readonly kind: LastingKind;
  readonly box: number;
}

export function planLastingFaults(
  seed: number,
  boxes: number,
  kinds: readonly LastingKind[],
): LastingFault[] {
  const chance = new Chance(seed);
  return kinds.map((kind) => ({ kind, box: chance.below(boxes) }));
}

function shuffle<T>(chance: Chance, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(chance.below(left.length), 1)[0] as T);
}
