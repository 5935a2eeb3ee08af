// Model of offered pages at two boxes. A quota offers some pages, and the person pays beyond them. Each box
// can be lent pages and can be cut off. Invariants: no more pages are offered than the quota has, and nobody
// pays unasked while an offered page is unused.
import type { Model } from "./explore.ts";

interface Box {
  /** Pages that the cluster has set aside for the box. */
  readonly lent: number;
  /** How many of them the box has printed without the cluster knowing yet. */
  readonly spent: number;
  readonly linked: boolean;
}

interface State {
  /** Offered pages that are neither used nor lent. */
  readonly free: number;
  readonly boxes: readonly [Box, Box];
  /** Pages that were printed without payment. */
  readonly offered: number;
  readonly cuts: number;
  /** Why the last payment was wrong. */
  readonly fault?: string;
}

export type Weakness =
  | "pages held by another box count as used"
  | "a cut-off box uses all free pages that it last saw unused"
  | "a cut-off box charges without asking"
  | "a recall takes the pages of a cut-off box";

type Move = readonly [string, State];

const quota = 3;
const idle: Box = { lent: 0, spent: 0, linked: true };

const withBox = (state: State, n: 0 | 1, change: Partial<Box>): State => ({
  ...state,
  boxes:
    n === 0
      ? [{ ...state.boxes[0], ...change }, state.boxes[1]]
      : [state.boxes[0], { ...state.boxes[1], ...change }],
});

const payUnasked = (state: State): State =>
  state.offered < quota
    ? { ...state, fault: "somebody paid unasked while offered pages were unused" }
    : state;

/** A yes is asked for only while a box that cannot be reached may hold or have missed offered pages. */
const payAfterYes = (state: State): State =>
  state.offered < quota && state.boxes.every(({ linked }) => linked)
    ? { ...state, fault: "somebody paid although the offered pages could be recalled" }
    : state;

export const offeredPagesModel = (weakness?: Weakness): Model<State> => ({
  start: { free: quota, boxes: [idle, idle], offered: 0, cuts: 0 },
  *moves(state) {
    for (const n of [0, 1] as const)
      yield* state.boxes[n].linked ? linkedMoves(state, n, weakness) : cutOffMoves(state, n, weakness);
  },
  wrong: ({ offered, fault }) => (offered > quota ? "more was offered than the quota has" : fault),
});

function* linkedMoves(state: State, n: 0 | 1, weakness: Weakness | undefined): Generator<Move> {
  const { free, offered, cuts, boxes } = state;
  if (cuts < 3) yield [`box ${n} is cut off`, { ...withBox(state, n, { linked: false }), cuts: cuts + 1 }];
  if (free > 0) {
    yield [`box ${n} is lent a page`, { ...withBox(state, n, { lent: boxes[n].lent + 1 }), free: free - 1 }];
    yield [`box ${n} offers a page`, { ...state, free: free - 1, offered: offered + 1 }];
    return;
  }
  const holders = ([0, 1] as const).filter((each) => boxes[each].lent > 0);
  if (holders.length === 0 || weakness === "pages held by another box count as used") {
    yield [`box ${n} charges a page`, payUnasked(state)];
    return;
  }
  const answering = holders.filter(
    (each) => boxes[each].linked || weakness === "a recall takes the pages of a cut-off box",
  );
  for (const each of answering)
    yield [
      `box ${n} recalls the pages of box ${each}`,
      { ...withBox(state, each, { lent: 0 }), free: boxes[each].lent },
    ];
  if (answering.length === 0) yield [`box ${n} asks, and charges a page`, payAfterYes(state)];
}

function* cutOffMoves(state: State, n: 0 | 1, weakness: Weakness | undefined): Generator<Move> {
  const { lent, spent } = state.boxes[n];
  yield [
    `box ${n} is back and reports`,
    withBox(state, n, { linked: true, lent: Math.max(0, lent - spent), spent: 0 }),
  ];
  const room =
    lent + (weakness === "a cut-off box uses all free pages that it last saw unused" ? state.free : 0);
  if (spent < room)
    yield [
      `box ${n} offers a page alone`,
      { ...withBox(state, n, { spent: spent + 1 }), offered: state.offered + 1 },
    ];
  else if (weakness === "a cut-off box charges without asking")
    yield [`box ${n} charges a page alone`, payUnasked(state)];
  else yield [`box ${n} asks, and charges a page alone`, payAfterYes(state)];
}
