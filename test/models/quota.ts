// Model of page quotas. Each print counts against three quotas at once: the user's, the department's and the
// activity's. One box can be cut off from the cluster, and a quota period can end meanwhile. Invariants: no
// quota allows more than its limit per period, and the three quotas always agree. A second model covers an
// account that holds both the user's own money and credit granted to the user.
import type { Model } from "./explore.ts";

/** One page count for each of the three quotas: the user's, their department's and the activity's. */
type PageCounts = readonly [number, number, number];

interface State {
  /** Pages left in the cluster, by period. */
  readonly left: readonly [PageCounts, PageCounts];
  /**
   * Quota pages set aside for the box to use offline, for each of the two periods; `spent` is how many of
   * them it has used.
   */
  readonly lent: readonly [PageCounts, PageCounts];
  readonly spent: readonly [PageCounts, PageCounts];
  /** Number of prints that count in each period. */
  readonly prints: readonly [number, number];
  /** Progress of a print that debits its three quotas one by one instead of atomically. */
  readonly half: number;
  readonly period: 0 | 1;
  readonly linked: boolean;
  readonly cuts: number;
}

interface Pockets {
  readonly own: number;
  readonly granted: number;
  /** Amounts that the last print took from own money and from granted credit. */
  readonly taken: readonly [own: number, granted: number];
  readonly ended: boolean;
  readonly refunds: number;
}

export type Weakness =
  | "the three quotas are not debited atomically"
  | "a new period takes back pages that a box holds"
  | "a print counts in the period in which it ends";

const limits: PageCounts = [2, 3, 2];
const noPages: PageCounts = [0, 0, 0];
const onePage: PageCounts = [1, 1, 1];

const plus = (a: PageCounts, b: PageCounts, sign: 1 | -1 = 1): PageCounts => [
  a[0] + sign * b[0],
  a[1] + sign * b[1],
  a[2] + sign * b[2],
];
const hasPagesLeft = (rest: PageCounts): boolean => rest.every((n) => n > 0);
const withPeriod = <T>(pair: readonly [T, T], period: number, value: T): readonly [T, T] =>
  period === 0 ? [value, pair[1]] : [pair[0], value];

export const quotaModel = (weakness?: Weakness): Model<State> => ({
  start: {
    left: [limits, limits],
    lent: [noPages, noPages],
    spent: [noPages, noPages],
    prints: [0, 0],
    half: 0,
    period: 0,
    linked: true,
    cuts: 0,
  },
  *moves(state) {
    yield* cluster(state, weakness);
    yield* boxMoves(state, weakness);
  },
  wrong({ prints, left, lent, half }) {
    for (const period of [0, 1] as const) {
      if (limits.some((limit) => (prints[period] ?? 0) > limit))
        return "more was printed than a limit allows";
      const used = plus(limits, plus(left[period], lent[period]), -1);
      if (half === 0 && (used[0] !== used[1] || used[1] !== used[2]))
        return "the three quotas say different things";
    }
    return undefined;
  },
});

function* cluster(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  const { left, lent, spent, prints, period, linked, half } = state;
  const here = left[period];
  if (weakness === "the three quotas are not debited atomically") {
    if (half === 0 && hasPagesLeft(here))
      yield [
        "a print takes from the first quota",
        { ...state, half: 1, left: withPeriod(left, period, plus(here, [1, 0, 0], -1)) },
      ];
    if (half === 1) {
      const done = {
        ...state,
        half: 0,
        left: withPeriod(left, period, plus(here, [0, 1, 1], -1)),
        prints: withPeriod(prints, period, prints[period] + 1),
      };
      yield ["and from the others", done];
      yield ["the box dies between them", { ...state, half: 0 }];
    }
  } else if (hasPagesLeft(here))
    yield [
      "a print takes from all three",
      {
        ...state,
        left: withPeriod(left, period, plus(here, onePage, -1)),
        prints: withPeriod(prints, period, prints[period] + 1),
      },
    ];
  if (linked && hasPagesLeft(here) && lent[period].every((n) => n === 0))
    yield [
      "a page of each is lent",
      {
        ...state,
        left: withPeriod(left, period, plus(here, onePage, -1)),
        lent: withPeriod(lent, period, onePage),
      },
    ];
  if (period === 0) {
    // Pages lent to the cut-off box keep counting in the quota period that they were taken from.
    const free =
      weakness === "a new period takes back pages that a box holds"
        ? { left: withPeriod(left, 1, plus(left[1], plus(lent[0], spent[0], -1))) }
        : {};
    yield ["a new period begins", { ...state, ...free, period: 1 }];
  }
}

/**
 * The box's steps in the model. The cluster lends the box part of a quota's pages. The box spends these pages
 * even after the quota period has ended, and reports what it spent once it is reconnected.
 */
function* boxMoves(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  const { lent, spent, prints, linked, cuts, period, left } = state;
  if (linked && cuts < 2) yield ["the line is cut", { ...state, linked: false, cuts: cuts + 1 }];
  if (!linked) yield ["the line is back", { ...state, linked: true }];
  for (const from of [0, 1] as const) {
    if (hasPagesLeft(plus(lent[from], spent[from], -1))) {
      const counts = weakness === "a print counts in the period in which it ends" ? period : from;
      const after = {
        ...state,
        spent: withPeriod(spent, from, plus(spent[from], onePage)),
        prints: withPeriod(prints, counts, prints[counts] + 1),
      };
      yield ["the box prints a page", after];
    }
    if (linked && spent[from].some((n) => n > 0)) {
      const reported = {
        ...state,
        lent: withPeriod(lent, from, plus(lent[from], spent[from], -1)),
        spent: withPeriod(spent, from, noPages),
      };
      yield ["the box tells what it printed", reported];
    }
    if (linked && hasPagesLeft(lent[from]) && spent[from].every((n) => n === 0))
      yield [
        "the box gives it back",
        {
          ...state,
          left: withPeriod(left, from, plus(left[from], lent[from])),
          lent: withPeriod(lent, from, noPages),
        },
      ];
  }
}

/**
 * Model of a user's own money and granted credit. Granted credit is spent first. A refund returns each amount
 * to the kind of credit that it came from; refunded granted credit is lost if the grant has ended.
 */
export const pocketsModel = (weakness?: "a refund is one's own money"): Model<Pockets> => ({
  start: { own: 2, granted: 2, taken: [0, 0], ended: false, refunds: 0 },
  *moves(state) {
    const { own, granted, taken, ended, refunds } = state;
    if (own + granted > 0 && taken[0] + taken[1] === 0)
      for (const price of [1, 3].filter((each) => each <= own + granted)) {
        const first = Math.min(granted, price);
        const after = {
          own: own - (price - first),
          granted: granted - first,
          taken: [price - first, first] as const,
        };
        yield [`a print is paid with ${price}`, { ...state, ...after }];
      }
    if (!ended) yield ["the grant ends", { ...state, granted: 0, ended: true }];
    if (taken[0] + taken[1] === 0) return;
    yield ["the print is over", { ...state, taken: [0, 0] }];
    const all = weakness === "a refund is one's own money" ? { own: own + taken[0] + taken[1] } : {};
    const back = { own: own + taken[0], granted: ended ? 0 : granted + taken[1], ...all };
    if (refunds < 1)
      yield ["the print is refunded", { ...state, ...back, taken: [0, 0], refunds: refunds + 1 }];
  },
  wrong: ({ own, granted, ended }) => {
    if (own > 2) return "granted money became one's own";
    return granted > 2 || (ended && granted > 0) ? "a grant that ended is there" : undefined;
  },
});
