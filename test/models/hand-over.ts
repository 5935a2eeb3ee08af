// Model of handing a job's document from the box that stores it (the spool box) to one of two other boxes, b
// and c, where the user can release the job for printing. Network links are cut, boxes crash, and one box is
// declared dead. Invariant: a job released once prints once, and every print is either charged or set aside
// as unresolved ("in suspense"). Box c may hold a second copy of the document. It prints that copy in only
// two cases. Either the spool box does not answer, and c then asks the cluster's command executor first; or c
// itself is cut off. In both cases the job might have printed elsewhere too. Therefore only a person is
// allowed to request such a print, each print is charged separately, and no print undoes another.
import type { Model } from "./explore.ts";

type OtherBox = "b" | "c";

interface OtherBoxState {
  /**
   * Number of the print attempt for which this box holds an open reservation of credit, meaning one that is
   * neither charged nor cancelled yet. 0 if there is none.
   */
  readonly wants: number;
  readonly hasBytes: boolean;
  /**
   * Progress of the print, in order. "sending": a SENDING record is fsynced. "printed": the paper is out.
   * "told": the result is reported.
   */
  readonly stage: "before" | "sending" | "printed" | "told";
  readonly linked: boolean;
  readonly dead: boolean;
  /**
   * State of the box that holds the document's second copy. `waited` says whether the job was still held when
   * the box was cut off, and `alone` what the box has printed since.
   */
  readonly waited: boolean;
  readonly alone: LonePrint;
}

type LonePrint = "nothing" | "printed" | "drained";

interface State {
  /**
   * The fields of the cluster's replicated state start here: the current print attempt, its reservation, and
   * how each attempt ended.
   */
  readonly attempt: number;
  readonly reserved: { readonly by: OtherBox | "spool"; readonly attempt: number } | null;
  /**
   * How each attempt to release the job ended, starting with attempt 1: charged ("settled"), canceled
   * ("voided"), or null if it has not ended.
   */
  readonly resolved: readonly ("settled" | "voided" | null)[];
  readonly ended: boolean;
  /**
   * State of the box that stores the document. `handed` is the hand-over of the document to another box, as
   * fsynced to disk. `seen` is this box's last view of the cluster's replicated state. `alone` is what this
   * box printed while cut off.
   */
  readonly handed: { readonly to: OtherBox; readonly attempt: number } | null;
  readonly seen: { readonly resolved: readonly ("settled" | "voided" | null)[]; readonly ended: boolean };
  readonly linked: boolean;
  readonly alone: LonePrint;
  readonly b: OtherBoxState;
  readonly c: OtherBoxState;
  readonly cuts: number;
  readonly crashes: number;
  readonly deaths: number;
  readonly prints: number;
  /**
   * Number of prints made from the document's second copy without confirmation from the box that stores the
   * original.
   */
  readonly blind: number;
  readonly charged: number;
  readonly suspense: number;
}

export type Weakness =
  | ("hand-over not fsynced" | "spool box releases what it handed over" | "any box may void a reservation")
  | (
      | "the box with the replica does not ask the box with the original"
      | "replaying a journal undoes a print at another box"
    );

export interface ModelOptions {
  readonly weakness?: Weakness;
  /** If true, the model's box "c" keeps a second copy of the job's document. */
  readonly copied?: boolean;
}

const bounds = { attempts: 2, cuts: 2, crashes: 1, deaths: 1 } as const;
const idle: OtherBoxState = {
  wants: 0,
  hasBytes: false,
  stage: "before",
  linked: true,
  dead: false,
  waited: false,
  alone: "nothing",
};

export const handOverModel = (options: ModelOptions = {}): Model<State> => ({
  start: {
    attempt: 0,
    reserved: null,
    resolved: [],
    ended: false,
    handed: null,
    seen: { resolved: [], ended: false },
    linked: true,
    alone: "nothing",
    b: idle,
    c: idle,
    cuts: 0,
    crashes: 0,
    deaths: 0,
    prints: 0,
    blind: 0,
    charged: 0,
    suspense: 0,
  },
  *moves(state) {
    yield* spoolBox(state, options);
    for (const name of ["b", "c"] as const) {
      yield* reserving(state, name, options);
      yield* printing(state, name);
    }
    if (options.copied) yield* copyMoves(state, options);
  },
  wrong: ({ prints, deaths, blind, charged, suspense }) => {
    // A job may print once, plus once for each box declared dead (which may have printed it before another
    // box released it again), plus once for each unconfirmed print from the document's second copy.
    if (prints > 1 + deaths + blind) return `one job came out ${prints} times`;
    return charged + suspense > prints ? "what did not come out was charged" : undefined;
  },
  unfinished: ({ prints, charged, suspense }) =>
    charged + suspense < prints ? "what came out was never told" : undefined,
});

const resolveAttempt = (
  resolved: State["resolved"],
  attempt: number,
  how: "settled" | "voided",
): State["resolved"] => Object.assign([...resolved], { [attempt - 1]: how });

/**
 * Tells whether the box that stores the document may hand it to another box, as far as the storing box knows.
 */
const isFree = ({ handed, seen }: State): boolean =>
  handed === null || (seen.resolved[handed.attempt - 1] ?? null) !== null;

function* spoolBox(state: State, options: ModelOptions): Generator<readonly [string, State]> {
  const { linked, alone, seen, cuts, crashes, handed, resolved, ended } = state;
  const { weakness } = options;
  if (linked && JSON.stringify(seen) !== JSON.stringify({ resolved, ended }))
    yield ["the spool box sees the truth", { ...state, seen: { resolved, ended } }];
  if (linked && cuts < bounds.cuts)
    yield ["the spool box is cut off", { ...state, linked: false, cuts: cuts + 1 }];
  if (!linked) yield ["the spool box is back", { ...state, linked: true }];
  if (crashes < bounds.crashes && handed !== null) {
    const kept = weakness === "hand-over not fsynced" ? null : handed;
    yield ["the spool box crashes and starts", { ...state, handed: kept, crashes: crashes + 1 }];
  }
  const may = isFree(state) || weakness === "spool box releases what it handed over";
  if (!linked && alone === "nothing" && !seen.ended && may)
    yield [
      "somebody releases it at the spool box, cut off",
      { ...state, alone: "printed", prints: state.prints + 1 },
    ];
  if (linked && alone === "printed")
    yield ["its journal is drained", { ...bookOfflinePrint(state, options), alone: "drained" }];
}

/**
 * Books a print that the box storing the document made while cut off. If another box is printing the
 * document's second copy, the job stays open until that other box ends it.
 */
function bookOfflinePrint(state: State, { weakness, copied = false }: ModelOptions): State {
  const { reserved } = state;
  const after =
    weakness === "replaying a journal undoes a print at another box" && reserved
      ? voidAttempt(state, reserved.attempt)
      : state;
  return { ...after, ended: state.ended || !copied || after.reserved === null, charged: state.charged + 1 };
}

/**
 * Steps in which a box prints from its second copy of the document. It does so when the box that stores the
 * original does not answer or has already printed, or when no other box answers.
 */
function* copyMoves(state: State, options: ModelOptions): Generator<readonly [string, State]> {
  const { c, linked, alone, blind, cuts } = state;
  const unasked = options.weakness === "the box with the replica does not ask the box with the original";
  const silent = !linked || alone !== "nothing";
  for (const name of ["b", "c"] as const) {
    const box = state[name];
    if (box.wants === 0 || box.hasBytes || !box.linked || !c.linked || !(silent || unasked)) continue;
    yield [
      `${name} has it from the copy`,
      { ...state, blind: blind + (silent ? 1 : 0), [name]: { ...box, hasBytes: true } },
    ];
  }
  const waits = !state.ended && state.reserved === null;
  if (c.linked && !c.dead && c.wants === 0 && cuts < bounds.cuts)
    yield [
      "c is cut off with its copy",
      { ...state, cuts: cuts + 1, c: { ...c, linked: false, waited: waits } },
    ];
  if (!c.linked && c.waited && c.alone === "nothing")
    yield [
      "somebody releases the copy at c, cut off",
      { ...state, blind: blind + 1, prints: state.prints + 1, c: { ...c, alone: "printed" } },
    ];
  if (c.linked && c.alone === "printed")
    yield [
      "the journal of c is drained",
      { ...bookOfflinePrint(state, options), c: { ...c, alone: "drained" } },
    ];
}

function* reserving(
  state: State,
  name: OtherBox,
  { weakness }: ModelOptions,
): Generator<readonly [string, State]> {
  const box = state[name];
  const { reserved, attempt, handed } = state;
  if (
    box.linked &&
    !box.dead &&
    !state.ended &&
    reserved === null &&
    attempt < bounds.attempts &&
    box.wants === 0 &&
    box.stage === "before"
  )
    yield [
      `somebody releases it at ${name}`,
      {
        ...state,
        attempt: attempt + 1,
        reserved: { by: name, attempt: attempt + 1 },
        [name]: { ...box, wants: attempt + 1 },
      },
    ];
  const mine = handed?.to === name && handed.attempt === box.wants;
  if (
    box.wants > 0 &&
    !box.hasBytes &&
    box.linked &&
    state.linked &&
    state.alone === "nothing" &&
    (mine || isFree(state))
  )
    yield [
      `the spool box hands it to ${name}`,
      { ...state, handed: { to: name, attempt: box.wants }, [name]: { ...box, hasBytes: true } },
    ];
  if (reserved?.by === name && box.linked && !box.dead && box.stage === "before")
    yield [
      `${name} voids its reservation`,
      { ...voidAttempt(state, reserved.attempt), [name]: { ...box, wants: 0, hasBytes: false } },
    ];
  if (weakness === "any box may void a reservation" && reserved !== null && reserved.by !== name)
    yield [`${name} voids what is not its own`, voidAttempt(state, reserved.attempt)];
  if (reserved?.by === name && state.deaths < bounds.deaths)
    yield [
      `${name} is declared dead`,
      { ...voidAttempt(state, reserved.attempt), deaths: state.deaths + 1, [name]: { ...box, dead: true } },
    ];
}

const voidAttempt = (state: State, attempt: number): State => ({
  ...state,
  reserved: null,
  resolved: resolveAttempt(state.resolved, attempt, "voided"),
});

function* printing(state: State, name: OtherBox): Generator<readonly [string, State]> {
  const box = state[name];
  if (box.linked && box.wants > 0 && box.hasBytes && state.cuts < bounds.cuts)
    yield [`${name} is cut off`, { ...state, cuts: state.cuts + 1, [name]: { ...box, linked: false } }];
  if (!box.linked) yield [`${name} is back`, { ...state, [name]: { ...box, linked: true } }];
  if (box.wants > 0 && box.hasBytes && box.stage === "before")
    yield [`${name} begins to send`, { ...state, [name]: { ...box, stage: "sending" } }];
  if (box.stage === "sending")
    yield [`${name} prints it`, { ...state, prints: state.prints + 1, [name]: { ...box, stage: "printed" } }];
  if (box.stage !== "printed" || !box.linked) return;
  const reported: OtherBoxState = { ...box, stage: "told", wants: 0 };
  // Another box has already ended this release attempt, so the cluster refuses this box's report of its
  // print, and the print stays unrecorded.
  if (!box.dead && state.reserved?.attempt !== box.wants)
    yield [`${name} is not heard`, { ...state, [name]: reported }];
  else if (box.dead)
    yield [
      `what ${name} printed goes to suspense`,
      { ...state, suspense: state.suspense + 1, [name]: reported },
    ];
  else
    yield [
      `${name} settles it`,
      {
        ...state,
        reserved: null,
        resolved: resolveAttempt(state.resolved, box.wants, "settled"),
        ended: true,
        charged: state.charged + 1,
        [name]: reported,
      },
    ];
}
