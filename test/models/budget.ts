// Model of a budget that two people share at two boxes which can be cut off. The cluster lends parts of the
// budget to the boxes, which spend them alone and report later. A print can jam or be refunded. Invariants: no
// more is printed than the budget held, and nobody's own money moves.
import type { Model } from "./explore.ts";

interface Box {
  /** What the box may still spend, and what it spent without having reported it. */
  readonly lent: number;
  readonly unreported: number;
  readonly linked: boolean;
}

interface State {
  readonly balance: number;
  /** Set aside for prints that the cluster released and that have not ended. */
  readonly reserved: number;
  readonly boxes: readonly Box[];
  /** Each person's own money. Person `i` stands at box `i`. */
  readonly own: readonly number[];
  /** Pages that came out and were not refunded. */
  readonly printed: number;
}

export type BudgetWeakness =
  | "a cut-off box spends the balance that it last saw"
  | "the cluster spends money that it set aside for a box"
  | "an exhausted budget falls back on the user's credit"
  | "a refund goes to the person";

const allocated = 3;
const ownAtStart = 1;
type Move = readonly [string, State];

export const budgetModel = (weakness?: BudgetWeakness): Model<State> => ({
  start: {
    balance: allocated,
    reserved: 0,
    boxes: [0, 1].map(() => ({ lent: 0, unreported: 0, linked: true })),
    own: [ownAtStart, ownAtStart],
    printed: 0,
  },
  *moves(state) {
    yield* endPrints(state, weakness);
    for (const [i, box] of state.boxes.entries()) {
      yield* box.linked ? actLinked(state, i, weakness) : actCutOff(state, i, weakness);
      yield [`the line of box ${i} is cut or heals`, withBox(state, i, { linked: !box.linked })];
    }
  },
  wrong({ own, printed, balance, boxes }) {
    if (own.some((amount) => amount !== ownAtStart)) return "somebody's own money moved";
    if (printed > allocated) return "more was printed than the budget held";
    const unreported = boxes.reduce((sum, box) => sum + box.unreported, 0);
    return balance - unreported + printed === allocated ? undefined : "the budget and the paper differ";
  },
});

const withBox = (state: State, i: number, change: Partial<Box>): State => ({
  ...state,
  boxes: state.boxes.map((box, at) => (at === i ? { ...box, ...change } : box)),
});

const addOwnMoney = ({ own }: State, i: number, amount: number): readonly number[] =>
  own.map((before, at) => (at === i ? before + amount : before));

function* endPrints(state: State, weakness: BudgetWeakness | undefined): Generator<Move> {
  const { balance, reserved, printed } = state;
  if (reserved > 0) {
    yield ["a print jams", { ...state, reserved: reserved - 1 }];
    yield ["a print ends", { ...state, reserved: reserved - 1, balance: balance - 1, printed: printed + 1 }];
  }
  if (balance < allocated)
    yield [
      "a charge is refunded",
      weakness === "a refund goes to the person"
        ? { ...state, printed: printed - 1, own: addOwnMoney(state, 0, 1) }
        : { ...state, printed: printed - 1, balance: balance + 1 },
    ];
}

function* actLinked(state: State, i: number, weakness: BudgetWeakness | undefined): Generator<Move> {
  const { balance, reserved, boxes, printed } = state;
  const { lent, unreported } = boxes[i] as Box;
  const free = balance - reserved - boxes.reduce((sum, box) => sum + box.lent + box.unreported, 0);
  if ((weakness === "the cluster spends money that it set aside for a box" ? balance - reserved : free) > 0)
    yield [`person ${i} releases a job`, { ...state, reserved: reserved + 1 }];
  else if (weakness === "an exhausted budget falls back on the user's credit")
    yield [`person ${i} pays instead`, { ...state, own: addOwnMoney(state, i, -1), printed: printed + 1 }];
  if (free > 0) yield [`a unit is lent to box ${i}`, withBox(state, i, { lent: lent + 1 })];
  if (lent > 0) yield [`box ${i} answers a recall`, withBox(state, i, { lent: 0 })];
  if (unreported > 0)
    yield [`box ${i} reports`, withBox({ ...state, balance: balance - unreported }, i, { unreported: 0 })];
}

function* actCutOff(state: State, i: number, weakness: BudgetWeakness | undefined): Generator<Move> {
  const { lent, unreported } = state.boxes[i] as Box;
  const spendable =
    weakness === "a cut-off box spends the balance that it last saw" ? state.balance - unreported : lent;
  const spent = { lent: Math.max(0, lent - 1), unreported: unreported + 1 };
  if (spendable > 0)
    yield [`person ${i} prints cut off`, withBox({ ...state, printed: state.printed + 1 }, i, spent)];
}
