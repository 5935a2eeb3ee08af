// One step of a terminal's state machine: collects and numbers its effects, and signs users in and out. Pure.
import type { JobId } from "#domain/ids.ts";
import { canceledByUserReason } from "#domain/jobs/charges/page-count-evidence.ts";
import { joinCauses } from "#domain/jobs/print-end.ts";
import { isSameTicket } from "#domain/limits/print-approval.ts";
import type { Money } from "#domain/money/money.ts";
import { listCauses } from "#domain/printers/state-reasons.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { ConfirmedJob } from "../confirmed-job.ts";
import type { CopyQuestion } from "../copy-question.ts";
import { listPriceQueries, newUserSession, type Person, type UserSession } from "../job-selection.ts";
import type {
  AskedJob,
  CurrentRelease,
  Effect,
  InputName,
  InputNamed,
  PrintRun,
  RunJobOutcome,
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

/** Returns the jobs that these print runs are printing or about to print. */
export const listBusyJobs = (runs: readonly PrintRun[]): ReadonlySet<JobId> =>
  new Set(
    runs.flatMap(({ current, left }) => [...(current ? [current.order] : []), ...left].map(({ job }) => job)),
  );

export const toKept = (order: ConfirmedJob): RunJobOutcome => ({ order, kept: true });

export const toUnanswered = ({ order, refusal }: AskedJob): RunJobOutcome => ({ order, problem: refusal });

/** Whether a job was tried and printed nothing, or was held back after a jam, although nobody stopped it. */
export const isLeftUnasked = (outcome: RunJobOutcome): boolean =>
  "settled" in outcome
    ? outcome.settled.heldAgain && !outcome.settled.reasons?.includes(canceledByUserReason)
    : "isAfterJam" in outcome || ("problem" in outcome && outcome.order.impressions > 0);

export function toTellEffect({ person }: PrintRun, outcome: RunJobOutcome): Effect {
  const problem = "problem" in outcome ? outcome.problem : undefined;
  const causes = "settled" in outcome ? listCauses(outcome.settled.reasons) : [];
  const facts = causes.length > 0 ? { causes: joinCauses(causes) } : undefined;
  const refusal = isRefusal(problem) ? problem : refuse("job-waited-too-long", facts);
  return { name: "tell", job: outcome.order.job, refusal, person };
}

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
  question: CopyQuestion | undefined;
  #next: number;
  /** Set if the user's key or touch caused this step, so that they have seen the screen. */
  #isWatched: boolean;

  constructor(session: TerminalSession, now: number, isWatched: boolean) {
    this.#isWatched = isWatched;
    this.session = session;
    this.now = now;
    this.background = session.background;
    this.ahead = session.ahead ?? [];
    this.question = session.question;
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
      current: { order, id: this.request({ name: "release", order, following: left, person: run.person }) },
    };
  }

  /** Asks the printer to stop, once. Jobs that were not started stay held. */
  stop(run: PrintRun): PrintRun {
    const { current } = run;
    const skipped = run.left.map(toKept);
    if (!current || current.stopping) return { ...run, left: [], ended: [...run.ended, ...skipped] };
    this.emit({ name: "stop", release: current.id });
    const stopped: CurrentRelease = { ...current, stopping: true, isUnasked: !this.#isWatched };
    return { ...run, left: [], current: stopped, ended: [...run.ended, ...skipped] };
  }

  /**
   * Signs the user out, and saves the options that they chose. Running prints continue; a print at a stopped printer
   * is cancelled and refunded.
   */
  leave(state: SignedInState): State {
    const { person, rows } = state.visit;
    this.emit({ name: "signed-out", user: person.id });
    for (const { job, ticket } of rows)
      if (!job.owner && !isSameTicket(ticket, job.ticket))
        this.emit({ name: "save-options", job: job.id, ticket, before: job.ticket, person });
    this.leavePrinting(state);
    return idleState;
  }

  /** Signs the user out because the next person has begun to sign in. That key says nothing of what the user saw. */
  leaveForNextPerson(state: SignedInState): void {
    this.#isWatched = false;
    this.leave(state);
  }

  /** Ends or hands over what the user was printing or paying for, without signing them out yet. */
  leavePrinting(state: SignedInState): void {
    if (state.name === "paying" || (state.name === "copying" && state.card))
      this.emit({ name: "cancel-card" });
    if ("run" in state) this.tell(state.run, this.#listUnseen(state));
    if (state.name === "stopped") this.keep(this.stop(state.run));
    if (state.name === "releasing") this.keep(state.run);
    // The user did not accept the new price or answer the question, so that job stays held and the others are
    // printed.
    if (state.name === "price-changed" || state.name === "question") this.keep(this.advance(state.run));
  }

  /** Lists the confirmed jobs that go on waiting as a session ends, if their owner may not know it. */
  #listUnseen(state: Extract<SignedInState, { run: PrintRun }>): readonly RunJobOutcome[] {
    const { ended, left } = state.run;
    const failed = ended.filter(isLeftUnasked);
    // Whoever presses Leave may not have seen the question, nor know that its document will not print.
    if (state.name === "price-changed" || state.name === "question") return [...failed, toUnanswered(state)];
    if (this.#isWatched) return state.name === "result" ? [] : failed;
    switch (state.name) {
      case "releasing":
        return failed;
      case "stopped":
        return [...failed, ...left.map(toKept)];
      case "result":
        return state.visit.sealed ? ended.filter((each) => isLeftUnasked(each) || "kept" in each) : failed;
    }
  }

  tell(run: PrintRun, outcomes: readonly RunJobOutcome[]): void {
    for (const outcome of outcomes) this.emit(toTellEffect(run, outcome));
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
