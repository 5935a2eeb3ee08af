// One step of a session: collects its effects, numbers them, begins and ends visits. PURE.
import type { JobId } from "../domain/ids.ts";
import type { Money } from "../domain/money.ts";
import type {
  CurrentOrder,
  Effect,
  InputName,
  InputNamed,
  PrintRun,
  Session,
  SignedInState,
  State,
  StateName,
  StateNamed,
  TerminalKey,
} from "./states.ts";
import { asks, newVisit, type Person, type Visit } from "./visit.ts";

/** Part of the table of moves: state × input → the next state. */
export type TransitionTable<S extends StateName = StateName> = {
  readonly [N in S]: {
    readonly [I in InputName]?: (turn: Transition, state: StateNamed<N>, input: InputNamed<I>) => State;
  };
};

/** Effects that are answered, without the id they get here. */
type EffectRequest<E = Effect> = E extends { readonly id: number } ? Omit<E, "id"> : never;

export const idle: State = { name: "idle" };

/** Collector of what one input causes: its effects with their numbers, the prints in the background, and keys typed ahead. */
export class Transition {
  readonly now: number;
  readonly effects: Effect[] = [];
  readonly session: Session;
  background: readonly PrintRun[];
  ahead: readonly TerminalKey[];
  #next: number;

  constructor(session: Session, now: number) {
    this.session = session;
    this.now = now;
    this.background = session.background;
    this.ahead = session.ahead ?? [];
    this.#next = session.next;
  }

  get next(): number {
    return this.#next;
  }

  tell(effect: Effect): void {
    this.effects.push(effect);
  }

  /** Asks the world something; the answer will carry the id. */
  request(asking: EffectRequest): number {
    const id = this.#next++;
    this.effects.push({ ...asking, id } as Effect);
    return id;
  }

  /** Jobs that a run is printing or about to: they are hidden, so that none is released twice. */
  busy(...runs: readonly PrintRun[]): ReadonlySet<JobId> {
    return new Set(
      [...this.background, ...runs].flatMap(({ current, left }) => [
        ...(current ? [current.order.job] : []),
        ...left.map(({ job }) => job),
      ]),
    );
  }

  /** Begins a visit after a successful sign-in: the user's jobs are fetched. */
  open(person: Person): State {
    this.tell({ name: "signed-in", user: person.id });
    return this.fetch({
      name: "opening",
      visit: newVisit(person, this.now),
      since: this.now,
      automatic: person.release !== "manual",
    });
  }

  /** Begins the visit of a card's buyer: there is nothing to list. */
  openSale(person: Person, price: Money, paid: Money): State {
    this.tell({ name: "signed-in", user: person.id });
    const visit = newVisit(person, this.now);
    const coins = paid > 0 ? { coins: { amount: paid, returnable: false } } : {};
    return { name: "card-sale", visit: { ...visit, ...coins }, price, since: this.now };
  }

  /** The same state, its list asked for anew; a sealed visit has none. */
  fetch<S extends SignedInState>(state: S): S {
    if (state.visit.sealed) return state;
    return {
      ...state,
      visit: { ...state.visit, listing: this.request({ name: "list", user: state.visit.person.id }) },
    };
  }

  price(visit: Visit): Visit {
    const wanted = asks(visit, this.session.printers);
    return { ...visit, pricing: this.request({ name: "price", asks: wanted }) };
  }

  /** The next order of the run, its effect sent; undefined when none is left. */
  advance(run: PrintRun): (PrintRun & { readonly current: CurrentOrder }) | undefined {
    const [order, ...left] = run.left;
    if (!order) return undefined;
    return { ...run, left, current: { order, id: this.request({ name: "release", order, person: run.person }) } };
  }

  /** The printer is asked to stop, once; what was not begun stays waiting. */
  stop(run: PrintRun): PrintRun {
    const { current } = run;
    const kept = run.left.map((order) => ({ order, kept: true as const }));
    if (!current || current.stopping) return { ...run, left: [], ended: [...run.ended, ...kept] };
    this.tell({ name: "stop", release: current.id });
    return { ...run, left: [], current: { ...current, stopping: true }, ended: [...run.ended, ...kept] };
  }

  /** Signs out. Running prints go on; a print at a stopped printer is stopped and refunded. */
  leave(state: SignedInState): State {
    this.tell({ name: "signed-out", user: state.visit.person.id });
    if (state.name === "paying") this.tell({ name: "cancel-card" });
    if (state.name === "stopped") this.keep(this.stop(state.run));
    if (state.name === "releasing") this.keep(state.run);
    // The new price was not accepted, or the question not answered: that job waits, the others go on.
    if (state.name === "price-changed" || state.name === "question") this.keep(this.advance(state.run));
    return idle;
  }

  keep(run: PrintRun | undefined): void {
    if (run?.current) this.background = [...this.background, this.unwatched(run)];
  }

  /** Delivery waits less long for a stopped printer without a user. */
  unwatched<R extends PrintRun>(run: R): R {
    if (run.current && !run.current.stopping) this.tell({ name: "leave", release: run.current.id });
    return run;
  }
}
