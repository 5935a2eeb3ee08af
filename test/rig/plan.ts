// Plans all faults and their times from the seed, before anything begins.
import type { Chance } from "../sim/random.ts";

/** Faults of a box, of the lines, and of all at once. */
export const faultKinds = [
  "the daemon of the box that decides is killed",
  "a daemon is killed",
  "a box loses power",
  "an etcd is killed",
  "a daemon is paused",
  "an etcd is paused",
  "a whole box is paused",
  "a box is cut off",
  "every line is cut",
  "a line is cut one way",
  "what a box sends is lost",
  "a box is restarted",
  "all boxes lose power",
  "the lead moves",
] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface PlannedFault {
  readonly kind: FaultKind;
  /** Box by its place; some kinds choose another when they happen. */
  readonly box: number;
  /** The other end of a line. */
  readonly other: number;
  /** After the one before was over. */
  readonly afterMs: number;
  readonly lastsMs: number;
}

/** Duration in ms: at least, and so much more at most. Daemons need seconds to start, elections too. */
const lasting: Readonly<Record<FaultKind, readonly [number, number]>> = {
  "the daemon of the box that decides is killed": [0, 6_000],
  "a daemon is killed": [0, 6_000],
  "a box loses power": [0, 8_000],
  "an etcd is killed": [0, 0],
  "a daemon is paused": [1_000, 9_000],
  "an etcd is paused": [1_000, 5_000],
  "a whole box is paused": [1_000, 9_000],
  "a box is cut off": [2_000, 10_000],
  "every line is cut": [2_000, 8_000],
  "a line is cut one way": [2_000, 10_000],
  "what a box sends is lost": [2_000, 10_000],
  "a box is restarted": [0, 2_000],
  "all boxes lose power": [0, 2_000],
  "the lead moves": [0, 0],
};

/** Work goes on between two of them. */
const between = [500, 3_000] as const;

/** Endless faults: take as many as there is time for. Among as many in a row as there are kinds, each comes once. */
export function* planned(
  chance: Chance,
  boxes: number,
  kinds: readonly FaultKind[] = faultKinds,
): Generator<PlannedFault> {
  for (;;) {
    for (const kind of shuffled(chance, kinds)) {
      const box = chance.below(boxes);
      const [least, more] = lasting[kind];
      yield {
        kind,
        box,
        other: (box + 1 + chance.below(boxes - 1)) % boxes,
        afterMs: between[0] + chance.below(between[1]),
        lastsMs: least + chance.below(more + 1),
      };
    }
  }
}

function shuffled<T>(chance: Chance, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(chance.below(left.length), 1)[0] as T);
}
