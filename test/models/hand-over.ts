// Model of the hand-over of a job's document: one job at its spool box, two other boxes that may release it, cuts, crashes, one box that is
// declared dead. Promised: a job released once comes out once, and what came out is charged or in suspense.
//
// With a second copy at box c the executor is asked first, then the spool box; the copy is printed only where that one does not answer,
// or where c itself is cut off. It is unknown then whether it came out elsewhere, too: so only a person may ask for that, and each print is
// charged for itself. None undoes another.
import type { Model } from "./explore.ts";

type OtherBox = "b" | "c";

interface OtherBoxState {
  /** The attempt this box reserved and has not resolved; 0: none. */
  readonly wants: number;
  readonly hasBytes: boolean;
  /** A SENDING record is fsynced; then the paper is out; then that was told. */
  readonly stage: "before" | "sending" | "printed" | "told";
  readonly linked: boolean;
  readonly dead: boolean;
  /** State of the copy: whether the job waited when the line was cut; releases there since. */
  readonly waited: boolean;
  readonly alone: LonePrint;
}

type LonePrint = "nothing" | "printed" | "drained";

interface State {
  /** The replicated truth. */
  readonly attempt: number;
  readonly reserved: { readonly by: OtherBox | "spool"; readonly attempt: number } | null;
  /** By attempt, from 1. */
  readonly resolved: readonly ("settled" | "voided" | null)[];
  readonly ended: boolean;
  /** The spool box: what it fsynced, what it last saw of the truth, what it printed by itself. */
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
  /** Releases out of the copy without the spool box's word. */
  readonly blind: number;
  readonly charged: number;
  readonly suspense: number;
}

export type Weakness =
  | ("hand-over not fsynced" | "spool box releases what it handed over" | "anybody voids")
  | ("the copy's box does not ask the spool box" | "what is drained undoes what is printed elsewhere");

export interface ModelOptions {
  readonly weakness?: Weakness;
  /** Box c keeps a second copy. */
  readonly copied?: boolean;
}

const most = { attempts: 2, cuts: 2, crashes: 1, deaths: 1 } as const;
const idle: OtherBoxState = {
  wants: 0,
  hasBytes: false,
  stage: "before",
  linked: true,
  dead: false,
  waited: false,
  alone: "nothing",
};

export const handOver = (place: ModelOptions = {}): Model<State> => ({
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
    yield* spoolBox(state, place);
    for (const name of ["b", "c"] as const) {
      yield* reserving(state, name, place);
      yield* printing(state, name);
    }
    if (place.copied) yield* copy(state, place);
  },
  wrong: ({ prints, deaths, blind, charged, suspense }) => {
    // A box that was declared dead may have printed what another then released anew.
    if (prints > 1 + deaths + blind) return `one job came out ${prints} times`;
    return charged + suspense > prints ? "what did not come out was charged" : undefined;
  },
  unfinished: ({ prints, charged, suspense }) =>
    charged + suspense < prints ? "what came out was never told" : undefined,
});

const resolve = (
  resolved: State["resolved"],
  attempt: number,
  how: "settled" | "voided",
): State["resolved"] => Object.assign([...resolved], { [attempt - 1]: how });

/** Says whether the document is free, as far as the spool box knows. */
const isFree = ({ handed, seen }: State): boolean =>
  handed === null || (seen.resolved[handed.attempt - 1] ?? null) !== null;

function* spoolBox(state: State, place: ModelOptions): Generator<readonly [string, State]> {
  const { linked, alone, seen, cuts, crashes, handed, resolved, ended } = state;
  const { weakness } = place;
  if (linked && JSON.stringify(seen) !== JSON.stringify({ resolved, ended }))
    yield ["the spool box sees the truth", { ...state, seen: { resolved, ended } }];
  if (linked && cuts < most.cuts)
    yield ["the spool box is cut off", { ...state, linked: false, cuts: cuts + 1 }];
  if (!linked) yield ["the spool box is back", { ...state, linked: true }];
  if (crashes < most.crashes && handed !== null) {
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
    yield ["its journal is drained", { ...drained(state, place), alone: "drained" }];
}

/** A copy may be printed elsewhere on a box that goes on, and ends the job itself. */
function drained(state: State, { weakness, copied = false }: ModelOptions): State {
  const { reserved } = state;
  const after =
    weakness === "what is drained undoes what is printed elsewhere" && reserved
      ? voided(state, reserved.attempt)
      : state;
  return { ...after, ended: state.ended || !copied || after.reserved === null, charged: state.charged + 1 };
}

/** Prints from the copy: because the spool box does not answer, or has printed its own; or because no box answers at all. */
function* copy(state: State, place: ModelOptions): Generator<readonly [string, State]> {
  const { c, linked, alone, blind, cuts } = state;
  const unasked = place.weakness === "the copy's box does not ask the spool box";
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
  if (c.linked && !c.dead && c.wants === 0 && cuts < most.cuts)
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
    yield ["the journal of c is drained", { ...drained(state, place), c: { ...c, alone: "drained" } }];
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
    attempt < most.attempts &&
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
      { ...voided(state, reserved.attempt), [name]: { ...box, wants: 0, hasBytes: false } },
    ];
  if (weakness === "anybody voids" && reserved !== null && reserved.by !== name)
    yield [`${name} voids what is not its own`, voided(state, reserved.attempt)];
  if (reserved?.by === name && state.deaths < most.deaths)
    yield [
      `${name} is declared dead`,
      { ...voided(state, reserved.attempt), deaths: state.deaths + 1, [name]: { ...box, dead: true } },
    ];
}

const voided = (state: State, attempt: number): State => ({
  ...state,
  reserved: null,
  resolved: resolve(state.resolved, attempt, "voided"),
});

function* printing(state: State, name: OtherBox): Generator<readonly [string, State]> {
  const box = state[name];
  if (box.linked && box.wants > 0 && box.hasBytes && state.cuts < most.cuts)
    yield [`${name} is cut off`, { ...state, cuts: state.cuts + 1, [name]: { ...box, linked: false } }];
  if (!box.linked) yield [`${name} is back`, { ...state, [name]: { ...box, linked: true } }];
  if (box.wants > 0 && box.hasBytes && box.stage === "before")
    yield [`${name} begins to send`, { ...state, [name]: { ...box, stage: "sending" } }];
  if (box.stage === "sending")
    yield [`${name} prints it`, { ...state, prints: state.prints + 1, [name]: { ...box, stage: "printed" } }];
  if (box.stage !== "printed" || !box.linked) return;
  const told: OtherBoxState = { ...box, stage: "told", wants: 0 };
  // Another box ended it: it is refused, and the paper stays unknown.
  if (!box.dead && state.reserved?.attempt !== box.wants)
    yield [`${name} is not heard`, { ...state, [name]: told }];
  else if (box.dead)
    yield [`what ${name} printed goes to suspense`, { ...state, suspense: state.suspense + 1, [name]: told }];
  else
    yield [
      `${name} settles it`,
      {
        ...state,
        reserved: null,
        resolved: resolve(state.resolved, box.wants, "settled"),
        ended: true,
        charged: state.charged + 1,
        [name]: told,
      },
    ];
}
