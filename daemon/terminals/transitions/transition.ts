// One step of a terminal's state machine: collects and numbers its effects, and signs users in and out. Pure.
import type { JobId } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { listPriceQueries, newUserSession, type Person, type UserSession } from "../job-selection.ts";
import type {
  CurrentRelease,
  Effect,
  InputName,
  InputNamed,
  PrintRun,
  SignedInState,
  State,
  StateName,
  StateNamed,
  TerminalKey,
  TerminalSession,
} from "../states-and-timeouts.ts";

/** Part of the transition table: state × input → next state. */
export type TransitionTable<S extends StateName = StateName> = {
  readonly [N in S]: {
    readonly [I in InputName]?: (turn: Transition, state: StateNamed<N>, input: InputNamed<I>) => State;
  };
};

/** An effect that has a result, before it is given its id. */
type EffectRequest<E = Effect> = E extends { readonly id: number } ? Omit<E, "id"> : never;

export const idleState: State = { name: "idle" };

/**
 * Collects the results of one input to a terminal's state machine: the side effects to run with their ids,
 * the prints that continue after their users have left, and key presses that are waiting to be replayed.
 */
export class Transition {
  readonly now: number;
  readonly effects: Effect[] = [];
  readonly session: TerminalSession;
  background: readonly PrintRun[];
  ahead: readonly TerminalKey[];
  #next: number;

  constructor(session: TerminalSession, now: number) {
    this.session = session;
    this.now = now;
    this.background = session.background;
    this.ahead = session.ahead ?? [];
    this.#next = session.next;
  }

  get next(): number {
    return this.#next;
  }

  emit(effect: Effect): void {
    this.effects.push(effect);
  }

  /** Queues an effect that has a result, and returns the id that the result will carry. */
  request(request: EffectRequest): number {
    const id = this.#next++;
    this.effects.push({ ...request, id } as Effect);
    return id;
  }

  /**
   * Returns the jobs that these print runs are printing or about to print. They are hidden from the job list,
   * so that none is released twice.
   */
  busy(...runs: readonly PrintRun[]): ReadonlySet<JobId> {
    return new Set(
      [...this.background, ...runs].flatMap(({ current, left }) => [
        ...(current ? [current.order.job] : []),
        ...left.map(({ job }) => job),
      ]),
    );
  }

  /** Starts a user's session after a successful sign-in, and fetches their jobs. */
  open(person: Person, paid?: Money): State {
    this.emit({ name: "signed-in", user: person.id });
    const coins = paid && person.guest ? { coins: { amount: paid, returnable: false } } : {};
    return this.fetch({
      name: "opening",
      visit: { ...newUserSession(person, this.now), ...coins },
      since: this.now,
      automatic: person.release !== "manual",
    });
  }

  /** Starts the session of a card's buyer, who has no jobs to list. */
  openSale(person: Person, price: Money, paid: Money): State {
    this.emit({ name: "signed-in", user: person.id });
    const visit = newUserSession(person, this.now);
    const coins = paid > 0 ? { coins: { amount: paid, returnable: false } } : {};
    return { name: "card-sale", visit: { ...visit, ...coins }, price, since: this.now };
  }

  /**
   * Requests the job list again, and stays on the same screen. Nothing is requested if the session is
   * `sealed`, which means that someone other than the signed-in user might be at the terminal.
   */
  fetch<S extends SignedInState>(state: S): S {
    if (state.visit.sealed) return state;
    return {
      ...state,
      visit: { ...state.visit, listing: this.request({ name: "list", user: state.visit.person.id }) },
    };
  }

  price(visit: UserSession): UserSession {
    const queries = listPriceQueries(visit, this.session.printers);
    return { ...visit, pricing: this.request({ name: "price", asks: queries }) };
  }

  /** Releases the run's next job. Returns undefined if none is left. */
  advance(run: PrintRun): (PrintRun & { readonly current: CurrentRelease }) | undefined {
    const [order, ...left] = run.left;
    if (!order) return undefined;
    return {
      ...run,
      left,
      current: { order, id: this.request({ name: "release", order, person: run.person }) },
    };
  }

  /** Asks the printer to stop, once. Jobs that were not started stay held. */
  stop(run: PrintRun): PrintRun {
    const { current } = run;
    const skipped = run.left.map((order) => ({ order, kept: true as const }));
    if (!current || current.stopping) return { ...run, left: [], ended: [...run.ended, ...skipped] };
    this.emit({ name: "stop", release: current.id });
    return { ...run, left: [], current: { ...current, stopping: true }, ended: [...run.ended, ...skipped] };
  }

  /** Signs the user out. Running prints continue; a print at a stopped printer is cancelled and refunded. */
  leave(state: SignedInState): State {
    this.emit({ name: "signed-out", user: state.visit.person.id });
    this.leavePrinting(state);
    return idleState;
  }

  /** Ends or hands over what the user was printing or paying for, without signing them out yet. */
  leavePrinting(state: SignedInState): void {
    if (state.name === "paying" || (state.name === "copying" && state.card))
      this.emit({ name: "cancel-card" });
    if (state.name === "stopped") this.keep(this.stop(state.run));
    if (state.name === "releasing") this.keep(state.run);
    // The user did not accept the new price or answer the question, so that job stays held and the others are
    // printed.
    if (state.name === "price-changed" || state.name === "question") this.keep(this.advance(state.run));
  }

  keep(run: PrintRun | undefined): void {
    if (run?.current) this.background = [...this.background, this.unwatched(run)];
  }

  /**
   * Tells the code that sends jobs to printers that the user has left, so that it gives up sooner on a
   * stopped printer.
   */
  unwatched<R extends PrintRun>(run: R): R {
    if (run.current && !run.current.stopping) this.emit({ name: "leave", release: run.current.id });
    return run;
  }
}
