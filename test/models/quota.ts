// Model of quotas: a print counts in three accounts at once, one box may be cut off, and a period ends meanwhile. Promised: no account gives
// more than one limit for each period, and the three always say the same. Beside it the two pockets that pay.
import type { Model } from "./explore.ts";

/** Pages of the person, of their department and of the activity. */
type Three = readonly [number, number, number];

interface State {
  /** Pages left in the cluster, by period. */
  readonly left: readonly [Three, Three];
  /** Lent to the box, from which period, and what it has spent of that. */
  readonly lent: readonly [Three, Three];
  readonly spent: readonly [Three, Three];
  /** Number of prints that count in each period. */
  readonly prints: readonly [number, number];
  /** Between two debits of one print, where they are not made at once. */
  readonly half: number;
  readonly period: 0 | 1;
  readonly linked: boolean;
  readonly cuts: number;
}

interface Pockets {
  readonly own: number;
  readonly granted: number;
  /** Taken from each pocket by the last print. */
  readonly taken: readonly [own: number, granted: number];
  readonly ended: boolean;
  readonly refunds: number;
}

export type Weakness =
  | "the three are debited one by one"
  | "a new period takes back what is lent"
  | "a print counts where it ends";

const limits: Three = [2, 3, 2];
const none: Three = [0, 0, 0];
const one: Three = [1, 1, 1];

const plus = (a: Three, b: Three, sign: 1 | -1 = 1): Three => [
  a[0] + sign * b[0],
  a[1] + sign * b[1],
  a[2] + sign * b[2],
];
const has = (rest: Three): boolean => rest.every((n) => n > 0);
const at = <T>(pair: readonly [T, T], period: number, value: T): readonly [T, T] =>
  period === 0 ? [value, pair[1]] : [pair[0], value];

export const quota = (weakness?: Weakness): Model<State> => ({
  start: {
    left: [limits, limits],
    lent: [none, none],
    spent: [none, none],
    prints: [0, 0],
    half: 0,
    period: 0,
    linked: true,
    cuts: 0,
  },
  *moves(state) {
    yield* cluster(state, weakness);
    yield* box(state, weakness);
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
  if (weakness === "the three are debited one by one") {
    if (half === 0 && has(here))
      yield [
        "a print takes from the first quota",
        { ...state, half: 1, left: at(left, period, plus(here, [1, 0, 0], -1)) },
      ];
    if (half === 1) {
      const done = {
        ...state,
        half: 0,
        left: at(left, period, plus(here, [0, 1, 1], -1)),
        prints: at(prints, period, prints[period] + 1),
      };
      yield ["and from the others", done];
      yield ["the box dies between them", { ...state, half: 0 }];
    }
  } else if (has(here))
    yield [
      "a print takes from all three",
      {
        ...state,
        left: at(left, period, plus(here, one, -1)),
        prints: at(prints, period, prints[period] + 1),
      },
    ];
  if (linked && has(here) && lent[period].every((n) => n === 0))
    yield [
      "a page of each is lent",
      { ...state, left: at(left, period, plus(here, one, -1)), lent: at(lent, period, one) },
    ];
  if (period === 0) {
    // Lent pages count to the period it was taken from.
    const free =
      weakness === "a new period takes back what is lent"
        ? { left: at(left, 1, plus(left[1], plus(lent[0], spent[0], -1))) }
        : {};
    yield ["a new period begins", { ...state, ...free, period: 1 }];
  }
}

/** The box spends what it was lent, also after the period has ended, and tells so once it is linked. */
function* box(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  const { lent, spent, prints, linked, cuts, period, left } = state;
  if (linked && cuts < 2) yield ["the line is cut", { ...state, linked: false, cuts: cuts + 1 }];
  if (!linked) yield ["the line is back", { ...state, linked: true }];
  for (const from of [0, 1] as const) {
    if (has(plus(lent[from], spent[from], -1))) {
      const counts = weakness === "a print counts where it ends" ? period : from;
      const after = {
        ...state,
        spent: at(spent, from, plus(spent[from], one)),
        prints: at(prints, counts, prints[counts] + 1),
      };
      yield ["the box prints a page", after];
    }
    if (linked && spent[from].some((n) => n > 0)) {
      const told = {
        ...state,
        lent: at(lent, from, plus(lent[from], spent[from], -1)),
        spent: at(spent, from, none),
      };
      yield ["the box tells what it printed", told];
    }
    if (linked && has(lent[from]) && spent[from].every((n) => n === 0))
      yield [
        "the box gives it back",
        { ...state, left: at(left, from, plus(left[from], lent[from])), lent: at(lent, from, none) },
      ];
  }
}

/** Granted money is spent first; what is given back goes where it came from, and lapses where its grant has ended. */
export const pockets = (weakness?: "a refund is one's own money"): Model<Pockets> => ({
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
