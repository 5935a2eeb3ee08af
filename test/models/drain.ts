// Model of how the cluster books the journal that a box wrote while cut off. Messages are lost, delayed and
// duplicated, the box crashes or its disk is copied, and the cluster is restored from a backup. Invariant:
// every journal entry is booked once and in order, or else the box is quarantined and an operator is notified.
import type { Model } from "./explore.ts";

interface Entry {
  /** Unique id of this journal entry. `after` is the id of the entry before it, or "" for the first. */
  readonly id: string;
  readonly after: string;
  readonly sequence: number;
}

interface Cluster {
  readonly drained: number;
  readonly head: string;
  /** Journal entries that the cluster has applied, or has set aside for review, in commit order. */
  readonly booked: readonly Entry[];
}

interface Box {
  readonly journal: readonly Entry[];
  /** Position before which the journal's entries have been trimmed. */
  readonly kept: number;
  /** The last journal entry that the box believes the cluster has booked. The box forgets this in a crash. */
  readonly believes: number;
  /** The id of the last booked journal entry (the head of the chain), as the cluster last reported it. */
  readonly head: string;
}

interface State {
  readonly cluster: Cluster;
  readonly backup: Cluster;
  readonly box: Box;
  /** Another machine, running on an earlier copy of the box's disk. */
  readonly copy: Box | null;
  readonly underWay: readonly Entry[];
  readonly quarantined: boolean;
  readonly left: { readonly crashes: number; readonly restores: number; readonly copies: number };
}

export type Weakness =
  | "journal sequence numbers are not checked"
  | "the journal's hash chain is not checked"
  | "entries are deleted as soon as they are uploaded"
  | "only the sequence number is reported";

const empty: Cluster = { drained: 0, head: "", booked: [] };

/**
 * Builds the model. `entries` is the number of journal entries that each machine writes. Three entries give
 * thirty times as many states as two.
 */
export const drainModel = (entries: number, weakness?: Weakness): Model<State> => ({
  start: {
    cluster: empty,
    backup: empty,
    box: { journal: [], kept: 1, believes: 0, head: "" },
    copy: null,
    underWay: [],
    quarantined: false,
    left: { crashes: 1, restores: 1, copies: 1 },
  },
  *moves(state) {
    yield* boxMoves(state, "box", { entries, weakness });
    if (state.copy) yield* boxMoves(state, "copy", { entries, weakness });
    yield* wireMoves(state, weakness);
    yield* operatorMoves(state);
  },
  wrong: ({ cluster: { booked } }) => {
    const ids = booked.map(({ id }) => id);
    if (new Set(ids).size !== ids.length) return "an entry was booked twice";
    return booked.some(({ after }, i) => after !== (ids[i - 1] ?? ""))
      ? "entries of two histories were booked as one"
      : undefined;
  },
  unfinished: ({ cluster, box, quarantined }) =>
    quarantined || box.journal.every(({ id }) => cluster.booked.some((entry) => entry.id === id))
      ? undefined
      : "an entry was never booked",
});

/** Sorts messages in flight, so that states that differ only in message order count as one. */
const byId = (one: Entry, other: Entry): number => (one.id < other.id ? -1 : 1);

interface Limits {
  readonly entries: number;
  readonly weakness: Weakness | undefined;
}

function* boxMoves(
  state: State,
  name: "box" | "copy",
  { entries, weakness }: Limits,
): Generator<readonly [string, State]> {
  const box = state[name] as Box;
  const { journal, kept, believes } = box;
  if (state.quarantined) return;
  if (journal.length < entries) {
    const sequence = journal.length + 1;
    const entry = { id: `${name}-${sequence}`, after: journal.at(-1)?.id ?? "", sequence };
    yield [`${name} writes ${entry.id}`, { ...state, [name]: { ...box, journal: [...journal, entry] } }];
  }
  const next = journal[believes];
  if (
    next &&
    next.sequence >= kept &&
    !state.underWay.some(({ id }) => id === next.id) &&
    state.underWay.length < 2
  )
    yield [`${name} sends ${next.id}`, { ...state, underWay: [...state.underWay, next].toSorted(byId) }];
  if (believes !== state.cluster.drained || box.head !== state.cluster.head)
    yield [`${name} hears how far it is`, receiveResponse(state, name, weakness)];
  const safe =
    weakness === "entries are deleted as soon as they are uploaded"
      ? state.cluster.drained
      : state.backup.drained;
  if (kept <= safe) yield [`${name} forgets what is safe`, { ...state, [name]: { ...box, kept: safe + 1 } }];
  const { crashes } = state.left;
  if (crashes > 0 && believes > 0)
    yield [
      `${name} crashes and starts`,
      { ...state, [name]: { ...box, believes: 0, head: "" }, left: { ...state.left, crashes: crashes - 1 } },
    ];
}

/**
 * The box receives the cluster's response. The box checks the id of the last booked journal entry, because
 * the cluster may have booked a different entry under the same sequence number.
 */
function receiveResponse(state: State, name: "box" | "copy", weakness: Weakness | undefined): State {
  const box = state[name] as Box;
  const { drained, head } = state.cluster;
  const own = drained === 0 ? "" : box.journal[drained - 1]?.id;
  if (own !== head && weakness !== "only the sequence number is reported")
    return { ...state, quarantined: true };
  return { ...state, [name]: { ...box, believes: drained, head } };
}

/** Network steps. A message stays in flight until it is lost, so it can arrive late and more than once. */
function* wireMoves(state: State, weakness: Weakness | undefined): Generator<readonly [string, State]> {
  for (const entry of state.underWay) {
    yield [`${entry.id} is lost`, { ...state, underWay: state.underWay.filter(({ id }) => id !== entry.id) }];
    const after = bookEntry(state, entry, weakness);
    if (after) yield [`the executor takes ${entry.id}`, after];
  }
}

/**
 * The cluster books an entry of a box's offline journal in one transaction. The transaction succeeds only if
 * the stored sequence number and id of the last booked entry are unchanged. In the product, entries from an
 * epoch that has ended are set aside ("in suspense") instead of being booked. The model treats them like
 * booked entries.
 */
function bookEntry(state: State, entry: Entry, weakness: Weakness | undefined): State | undefined {
  const { cluster } = state;
  const isNext = entry.sequence === cluster.drained + 1;
  if (!isNext && weakness !== "journal sequence numbers are not checked")
    return handleOutOfSequence(state, entry);
  const isBlind =
    weakness === "the journal's hash chain is not checked" ||
    weakness === "journal sequence numbers are not checked";
  if (entry.after !== cluster.head && !isBlind) return { ...state, quarantined: true };
  return {
    ...state,
    cluster: { ...cluster, drained: entry.sequence, head: entry.id, booked: [...cluster.booked, entry] },
  };
}

/**
 * Handles a journal entry whose sequence number is not the next one expected. Quarantines the box if a
 * different entry is already booked under that number.
 */
function handleOutOfSequence(state: State, { id, sequence }: Entry): State | undefined {
  const other = state.cluster.booked[sequence - 1];
  return other !== undefined && other.id !== id ? { ...state, quarantined: true } : undefined;
}

function* operatorMoves(state: State): Generator<readonly [string, State]> {
  const { cluster, backup, box, copy, left } = state;
  if (backup.drained !== cluster.drained) yield ["a backup is made", { ...state, backup: cluster }];
  if (left.restores > 0 && backup.drained < cluster.drained)
    yield ["the cluster is restored", { ...state, cluster: backup, left: { ...left, restores: 0 } }];
  if (left.copies > 0 && copy === null && box.journal.length > 0)
    yield ["its disk is copied", { ...state, copy: box, left: { ...left, copies: 0 } }];
}
