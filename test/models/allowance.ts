// Model of the protocol that sets aside part of a user's credit for one box, so that the box can spend it
// while cut off from the cluster (an allowance). The model has one box and one account with three units of
// credit. Three counters, which only grow, track the credit lent, spent and returned. Network links are cut,
// and messages are lost, delayed, duplicated and reordered. Invariant: the account is never overspent,
// whether or not the box believes that it is connected.
import type { Model } from "./explore.ts";

interface State {
  /**
   * The cluster's counters: the account's balance, the amount set aside for the box, and what the box has
   * reported as spent and returned.
   */
  readonly posted: number;
  readonly granted: number;
  readonly knownSpent: number;
  readonly knownReturned: number;
  /**
   * The box's counters, which it fsyncs before it prints or responds. `seen` is the total credit lent to the
   * box as the box last saw it, which may be out of date.
   */
  readonly spent: number;
  readonly returned: number;
  readonly seen: number;
  /**
   * Messages in flight. `feed` carries the total credit lent from the cluster to the box; the box's reports
   * travel the other way.
   */
  readonly feed: readonly number[];
  readonly reports: readonly (readonly [spent: number, returned: number])[];
  readonly spentElsewhere: number;
  readonly linked: boolean;
  readonly cuts: number;
}

export type Weakness =
  | "the replica is trusted for how much credit was returned"
  | "a recall takes back credit that only appeared unspent";

const units = 3;
const bounds = { cuts: 2, reports: 2 } as const;

export const allowanceModel = (weakness?: Weakness): Model<State> => ({
  start: {
    posted: units,
    granted: 0,
    knownSpent: 0,
    knownReturned: 0,
    spent: 0,
    returned: 0,
    seen: 0,
    feed: [],
    reports: [],
    spentElsewhere: 0,
    linked: true,
    cuts: 0,
  },
  *moves(state) {
    yield* cluster(state, weakness);
    yield* box(state, weakness);
  },
  wrong: (state) => {
    if (state.spent + state.spentElsewhere > units) return "more was spent than there was";
    return freeUnits(state) < 0 ? "more was set aside than there was" : undefined;
  },
});

const outstanding = ({ granted, knownSpent, knownReturned }: State): number =>
  granted - knownSpent - knownReturned;
const freeUnits = (state: State): number => state.posted - outstanding(state);

function* cluster(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  const { granted, knownSpent, knownReturned, posted, reports, linked } = state;
  if (linked && freeUnits(state) > 0 && granted < units)
    yield ["one unit is granted", { ...state, granted: granted + 1, feed: [...state.feed, granted + 1] }];
  if (freeUnits(state) > 0)
    yield [
      "one unit is spent elsewhere",
      { ...state, posted: posted - 1, spentElsewhere: state.spentElsewhere + 1 },
    ];
  if (weakness === "a recall takes back credit that only appeared unspent" && outstanding(state) > 0)
    yield ["the cluster takes a unit back by itself", { ...state, knownReturned: knownReturned + 1 }];
  for (const [i, [spent, returned]] of reports.entries()) {
    const more = Math.max(0, spent - knownSpent);
    const after = {
      ...state,
      posted: posted - more,
      knownSpent: knownSpent + more,
      knownReturned: Math.max(knownReturned, returned),
    };
    yield ["a report is booked", after];
    yield ["a report is lost", { ...state, reports: reports.filter((_, at) => at !== i) }];
  }
}

function* box(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  const { seen, spent, returned, feed, reports, linked, cuts } = state;
  // The box may learn of the credit grants in any order, because it may reload its replica from an older
  // state.
  if (linked)
    for (const [i, grant] of feed.entries())
      yield [
        `the box sees ${grant} granted`,
        { ...state, seen: grant, feed: feed.filter((_, at) => at !== i) },
      ];
  if (linked && cuts < bounds.cuts) yield ["the link is cut", { ...state, linked: false, cuts: cuts + 1 }];
  if (!linked) yield ["the link heals", { ...state, linked: true }];
  const given =
    weakness === "the replica is trusted for how much credit was returned" ? state.knownReturned : returned;
  // The box may spend its lent credit even while it is connected, so that safety does not depend on the box
  // knowing whether it is connected.
  if (seen - spent - given > 0) {
    yield ["the box spends a unit", { ...state, spent: spent + 1 }];
    yield ["the box returns a unit", { ...state, returned: returned + 1 }];
  }
  if (linked && reports.length < bounds.reports)
    yield ["the box reports", { ...state, reports: [...reports, [spent, returned]] }];
}
