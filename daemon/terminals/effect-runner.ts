// Runs the side effects that a terminal's state machine asks for, such as calling the terminal service or
// releasing a job to a printer. Every result and progress report is fed back to the state machine as an
// input.
import { actorOfUser } from "#domain/access/actor.ts";
import { unreachable } from "#domain/bug.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import { finishAtOnce, type LongWork, mapInSteps } from "#domain/long-work.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { ReservationClosed } from "#printing/jobs/settlements.ts";
import { finishUrgently } from "#runtime/event-loop.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Confirmation, ConfirmedJob } from "./confirmed-job.ts";
import type { OtherPrinter, Person, PriceAnswer, PricedOffer, PriceQuery } from "./job-selection.ts";
import { ReservedJobs } from "./reserved-jobs.ts";
import type { Effect, Input, Problem } from "./states-and-timeouts.ts";
import type { TerminalRelease, TerminalService } from "./terminal-service-interface.ts";
import type { WalkUpService } from "./walk-up/walk-up-interface.ts";

/**
 * The effects (actions requested by a terminal's state machine) that go to the `TerminalService`. The
 * terminal carries out the others itself.
 */
export type ServiceEffect = Exclude<
  Effect,
  {
    name:
      | "signed-in"
      | "signed-out"
      | "wake"
      | "give-back"
      | "begin-walk-up"
      | "sign-in-by-code"
      | "settle-visit"
      | "pay-by-card"
      | "cancel-card"
      | "copy-for"
      | "pay-copies-by"
      | "confirm-copies"
      | "leave-unconfirmed";
  }
>;

export interface EffectRunnerParts {
  readonly terminal: Terminal;
  readonly service: TerminalService;
  readonly log: Pick<Log, "error" | "warn">;
}

/** A list that needs more prices than this (jobs times printers) is priced in steps, between other work. */
const maxPricesAtOnce = 30;

export class EffectRunner {
  readonly reserved = new ReservedJobs((job) => this.#dispatch({ name: "stopped-elsewhere", job }));
  readonly #parts: EffectRunnerParts;
  readonly #dispatch: (input: Input, place?: "first") => void;
  /**
   * Captures the current sign-in. The returned function can be called later to find out whether that same
   * sign-in is still active.
   */
  readonly #captureSession: () => () => boolean;
  /** Short requests in progress, such as sign-in, PIN check and deletion. */
  readonly #pending = new Set<Promise<void>>();
  /**
   * Print releases by the id of the effect that requested them. The value is the running release, or "leave"
   * or "stop" if that action was requested before the release started.
   */
  readonly #releases = new Map<number, TerminalRelease | "leave" | "stop">();
  #told = Promise.resolve();
  /** The jobs of the running prints, and those whose messages are not stored yet. */
  #confirmed: readonly Confirmation[] = [];
  readonly #untold = new Set<Confirmation>();
  /** The options that are being stored. Their owner's next list waits for them. */
  readonly #saving = new Map<UserId, Promise<void>>();
  #pricings = 0;
  /** Set from a sign-in until the first list is fetched. */
  #isOpening = false;

  constructor(
    parts: EffectRunnerParts,
    dispatch: (input: Input, place?: "first") => void,
    captureSession: () => () => boolean,
  ) {
    this.#parts = parts;
    this.#dispatch = dispatch;
    this.#captureSession = captureSession;
  }

  /** Resolves when no short request is in progress. */
  async settled(): Promise<void> {
    while (this.#pending.size > 0) await Promise.allSettled(this.#pending);
  }

  /** Resolves once the messages that were asked for so far are stored. */
  told(): Promise<void> {
    return this.#told;
  }

  noteConfirmed(confirmed: readonly Confirmation[]): void {
    const { service, terminal } = this.#parts;
    this.#confirmed = confirmed;
    service.noteConfirmed?.(terminal.name, [...confirmed, ...this.#untold]);
  }

  #sell(effect: Extract<ServiceEffect, { name: "begin-sale" | "sell-card" }>): void {
    const { service, terminal } = this.#parts;
    if (effect.name === "begin-sale")
      return this.#request(
        effect.id,
        async () => (await service.beginSale?.(terminal.name)) ?? refuse("card-not-given"),
        (id, { user, paid }) => ({ name: "buyer", id, person: toPerson(user), paid }),
      );
    return this.#request(
      effect.id,
      async () => (await service.sellCard?.(effect.user, terminal.name)) ?? refuse("card-not-given"),
      (id, sold) => ({ name: "sold", id, ...sold }),
    );
  }

  #signIn(effect: Extract<ServiceEffect, { name: `sign-in-${string}` }>): void {
    const { service, terminal } = this.#parts;
    switch (effect.name) {
      case "sign-in-by-card":
        return this.#request(
          effect.id,
          () => service.signInByCard(effect.number, terminal.name, effect.offeredTo),
          toKnownInput,
        );
      case "sign-in-by-card-and-secret":
        return this.#request(
          effect.id,
          () => service.signInByCardAndSecret(effect.number, effect.secret, terminal.name),
          toKnownInput,
        );
      case "sign-in-by-login":
        return this.#request(
          effect.id,
          () => service.signInByLogin(effect.login, effect.secret, terminal.name),
          toKnownInput,
        );
    }
  }

  run(effect: ServiceEffect): void {
    const { service, terminal } = this.#parts;
    switch (effect.name) {
      case "sign-in-by-card":
      case "sign-in-by-card-and-secret":
      case "sign-in-by-login":
        return this.#signIn(effect);
      case "begin-sale":
      case "sell-card":
        return this.#sell(effect);
      case "check-pin":
        return this.#request(
          effect.id,
          () => service.checkPin(effect.user, effect.pin, terminal.name),
          (id) => ({ name: "pin-right", id }),
        );
      case "delete":
        return this.#request(
          effect.id,
          () => service.deleteJob(effect.job, toActor(effect.person)),
          (id) => ({ name: "deleted", id }),
        );
      case "reprint":
        return this.#request(
          effect.id,
          async () => service.reprint?.(effect.user, effect.job),
          (id) => ({ name: "confirmed", id }),
        );
      case "unlock":
        return this.#request(
          effect.id,
          () => service.unlock(effect.job, effect.secret, toActor(effect.person), this.#captureSession()),
          (id) => ({ name: "unlocked", id }),
        );
      case "confirm":
        return this.#request(
          effect.id,
          () => service.confirmMessage(effect.person.id, effect.message, toActor(effect.person)),
          (id) => ({ name: "confirmed", id }),
        );
      case "choose-payer":
        return this.#request(
          effect.id,
          async () => service.choosePayer?.(effect.jobs, effect.purse, toActor(effect.person)),
          (id) => ({ name: "confirmed", id }),
        );
      case "list":
        return this.#list(effect);
      case "price":
        return this.#price(effect);
      case "activities":
        return this.#read(effect.id, (id) => {
          const { activities: found, total } = service.activities(
            effect.of,
            effect.search,
            effect.from,
            effect.field,
            effect.first,
          );
          return { name: "activities", id, found, total };
        });
      case "release":
        return void this.#release(effect);
      case "tell":
        return this.#enqueueMessage(effect);
      case "refused":
        return void service.refused({ ...effect, by: toActor(effect.person) }, effect.refusal);
      case "save-options":
        return this.#saveOptions(effect);
      case "stop":
      case "leave":
        return this.#signalRelease(effect.release, effect.name);
      default:
        return unreachable(effect);
    }
  }

  /** A code is a voucher's, or else somebody's, who then gets the vouchers that were typed before it. */
  checkCode(
    { id, code, vouchers = {} }: Extract<Effect, { name: "sign-in-by-code" }>,
    walkUp: WalkUpService | undefined,
  ): void {
    const { service, terminal } = this.#parts;
    const check = async (): Promise<Input | Refusal> => {
      const amount = walkUp?.valueVoucher(code);
      if (amount !== undefined) return isRefusal(amount) ? amount : { name: "voucher", id, code, amount };
      const user = await service.signInByCode(code, terminal.name);
      if (isRefusal(user)) return user;
      if (!walkUp) return toKnownInput(id, user);
      const earlier = walkUp.sumUnreturned(user);
      const paid = await walkUp.redeem(user.id, Object.keys(vouchers));
      return isRefusal(paid) ? paid : { ...toKnownInput(id, user), paid: money(earlier + paid) };
    };
    this.#request(id, check, (_id, input) => input);
  }

  beginWalkUp(
    { id: request, vouchers = {} }: Extract<Effect, { name: "begin-walk-up" }>,
    walkUp: WalkUpService | undefined,
  ): void {
    this.#request(
      request,
      async () => (await walkUp?.begin(Object.keys(vouchers))) ?? refuse("visits-off"),
      (id, { user, ...visit }) => ({ name: "walked-up", id, person: toPerson(user), ...visit }),
    );
  }

  noteSignIn(): void {
    this.#isOpening = true;
  }

  #list({ id, user }: Extract<Effect, { name: "list" }>): void {
    const { service, terminal } = this.#parts;
    const list = (): void => this.#read(id, () => listForUser(service, terminal, user, id));
    const collecting = this.#isOpening ? service.collectRests?.(user, terminal) : undefined;
    this.#isOpening = false;
    const freeing = this.reserved.whenFreed(user);
    const saving = this.#saving.get(user);
    if (collecting || freeing || saving) this.#track(Promise.all([collecting, freeing, saving]).then(list));
    else list();
  }

  #saveOptions({ job, ticket, before, person }: Extract<Effect, { name: "save-options" }>): void {
    const { service, log } = this.#parts;
    const saved = service
      .saveOptions({ job, ticket, by: toActor(person) }, before)
      .catch((error: unknown) => log.warn("options were not saved", { error, job }));
    const all = Promise.all([this.#saving.get(person.id), saved]).then(() => {
      if (this.#saving.get(person.id) === all) this.#saving.delete(person.id);
    });
    this.#saving.set(person.id, all);
  }

  /** Whether a long list is being priced. Its result is the next input that the state machine has to get. */
  get isPricing(): boolean {
    return this.#pricings > 0;
  }

  #price(effect: Extract<Effect, { name: "price" }>): void {
    const work = quotePrices(this.#parts.service, effect, this.#parts.terminal);
    if (effect.asks.length <= maxPricesAtOnce) return this.#read(effect.id, () => finishAtOnce(work));
    this.#pricings += 1;
    this.#track(
      finishUrgently(work)
        .catch(
          (error: unknown): Input => ({ name: "failed", id: effect.id, problem: this.#toProblem(error) }),
        )
        .then((input) => {
          this.#pricings -= 1;
          this.#dispatch(input, "first");
        }),
    );
  }

  #read(id: number, buildInput: (id: number) => Input): void {
    try {
      this.#dispatch(buildInput(id));
    } catch (error) {
      this.#dispatch({ name: "failed", id, problem: this.#toProblem(error) });
    }
  }

  #request<T>(
    id: number,
    send: () => Promise<T>,
    toInput: (id: number, value: Exclude<T, { refused: unknown }>) => Input,
  ): void {
    const request = (async (): Promise<void> => {
      try {
        const value = await send();
        this.#dispatch(
          isRefusal(value)
            ? { name: "failed", id, problem: value }
            : toInput(id, value as Exclude<T, { refused: unknown }>),
        );
      } catch (error) {
        this.#dispatch({ name: "failed", id, problem: this.#toProblem(error) });
      }
    })();
    this.#track(request);
  }

  #track(request: Promise<void>): void {
    this.#pending.add(request);
    void request.finally(() => this.#pending.delete(request));
  }

  #requestRelease(order: ConfirmedJob, person: Person, ahead?: true): Promise<TerminalRelease | Refusal> {
    const { job, printer, ticket, shown, effect, jobAnswer, instead } = order;
    return this.#parts.service.release({
      job,
      printer,
      ticket,
      opened: true,
      by: toActor(person),
      at: { terminal: this.#parts.terminal.name, user: person.id },
      ...defined({ shown, effect, jobAnswer, instead, ahead }),
    });
  }

  /** Reserves a run's jobs up to the first that is refused, and returns that one. */
  #reserveAll(orders: readonly ConfirmedJob[], person: Person): ReturnType<ReservedJobs["add"]> {
    return this.reserved.add(person.id, orders, (order) =>
      this.#requestRelease(order, person, true).catch((error: unknown) => this.#toProblem(error)),
    );
  }

  #enqueueMessage(effect: Extract<Effect, { name: "tell" }>): void {
    const untold = { job: effect.job, user: effect.person.id };
    this.#untold.add(untold);
    this.#told = this.#told.then(async () => {
      await this.#tell(effect);
      this.#untold.delete(untold);
      this.noteConfirmed(this.#confirmed);
    });
  }

  async #tell({ job, refusal, person }: Extract<Effect, { name: "tell" }>): Promise<void> {
    await this.reserved.whenFreed(person.id);
    try {
      await this.#parts.service.tellOwner({ job, by: toActor(person) }, refusal);
    } catch (error) {
      this.#parts.log.warn("a refusal was not told", { error, job });
    }
  }

  async #release({ id, order, following, person }: Extract<Effect, { name: "release" }>): Promise<void> {
    try {
      const refused = following.length > 0 && (await this.#reserveAll([order, ...following], person));
      if (refused) return this.#dispatch({ name: "failed", id, ...refused });
      const reserving = this.reserved.take(order.job);
      // A terminal that was closed meanwhile has freed the job.
      if (!reserving && following.length > 0) await this.reserved.whenFreed(person.id);
      const reserved = reserving && (await reserving);
      const begun = reserved && (await reserved.begin());
      if (begun === "stopped") return this.#dispatch({ name: "ended", id });
      const running = isRefusal(begun) ? begun : (reserved ?? (await this.#requestRelease(order, person)));
      if (isRefusal(running)) return this.#dispatch({ name: "failed", id, problem: running });
      const before = this.#releases.get(id);
      this.#releases.set(id, running);
      if (typeof before === "string") running[before]();
      const unfollow = running.follow((progress) => this.#dispatch({ name: "progress", id, progress }));
      const settled = await running.done.finally(unfollow);
      this.#dispatch({ name: "ended", id, settled });
    } catch (error) {
      this.#dispatch({ name: "failed", id, problem: this.#toProblem(error) });
    } finally {
      this.#releases.delete(id);
      this.reserved.forget(order.job);
    }
  }

  /**
   * Stops the printing of a job, or signals that its user has left the terminal. If printing has not started
   * yet, because its price is still being reserved, the signal is remembered.
   */
  #signalRelease(id: number, action: "stop" | "leave"): void {
    const release = this.#releases.get(id);
    if (typeof release === "object") release[action]();
    else if (release !== "stop") this.#releases.set(id, action);
  }

  #toProblem(error: unknown): Problem {
    if (error instanceof ReservationClosed) return error.refusal;
    if (isFault(error)) {
      this.#parts.log.warn("the service failed", { error, terminal: this.#parts.terminal.name });
      return { fault: error.code };
    }
    this.#parts.log.error("the service broke", { error, terminal: this.#parts.terminal.name });
    return { fault: "bug" };
  }
}

function listForUser(service: TerminalService, terminal: Terminal, user: UserId, id: number): Input {
  const hasCopier = service.hasCopier?.(terminal.name);
  return {
    name: "listed",
    id,
    jobs: service.jobs(user, terminal),
    automatic: service.automaticQueues(),
    messages: service.messages(user, terminal.name),
    ...(service.isLoneReader?.(terminal.name) ? { isLoneReader: true } : {}),
    ...(service.takesCards?.(terminal.name) ? { cards: true } : {}),
    ...(hasCopier ? { hasCopier } : {}),
    ...(hasCopier && service.keepsCopierShut?.(user, terminal) ? { keepsCopierShut: true } : {}),
    ...(service.asksCopies?.(user, terminal.name) ? { asksCopies: true } : {}),
    ...defined({
      userCredit: service.userCredit(user),
      payers: service.payers?.(user, terminal.name),
      copyPrices: hasCopier ? service.copyPrices?.(user, terminal.name) : undefined,
      kept: service.kept?.(user, terminal),
    }),
  };
}

/** Quotes the jobs at this terminal's printers, and finds other printers where each job could go. */
export function* quotePrices(
  service: TerminalService,
  { id, asks: queries }: Extract<Effect, { name: "price" }>,
  { name, printers }: Terminal,
): LongWork<Extract<Input, { name: "priced" }>> {
  const answers = yield* service.quoteAll(queries, name);
  const prices = yield* mapInSteps(queries.entries(), ([n, query]): PricedOffer => {
    const { job, printer, ticket } = query;
    return { ...query, ...service.outlook(job, printer, ticket), ...(answers[n] as PriceAnswer) };
  });
  const elsewhere = new Map<JobId, OtherPrinter>();
  for (const { job, ticket } of new Map(queries.map((query) => [query.job, query])).values()) {
    const other = service.elsewhere(job, ticket, printers);
    if (other) elsewhere.set(job, other);
    yield;
  }
  yield* repriceElsewhere(service, queries, elsewhere);
  return { name: "priced", id, prices, elsewhere };
}

/**
 * Prices the jobs that print together at their other printers too, one after another. Priced alone, each would be
 * given the same offered pages. A job that the other printer refuses counts as printed here.
 */
function* repriceElsewhere(
  service: TerminalService,
  queries: readonly PriceQuery[],
  elsewhere: Map<JobId, OtherPrinter>,
): LongWork<void> {
  const here = queries.filter(({ together }) => together);
  const jobs = [...new Map(here.map((query) => [query.job, query])).values()];
  for (const [printer, going] of Map.groupBy(jobs, ({ job }) => elsewhere.get(job)?.printer)) {
    if (printer === undefined) continue;
    const there = jobs.map((query) => ({
      ...query,
      printer,
      together: { place: query.together?.place ?? 0, at: printer },
    }));
    const answers = yield* service.quoteAll([...there, ...here]);
    for (const query of going) {
      const { answer } = answers[jobs.indexOf(query)] as PriceAnswer;
      if (isRefusal(answer)) elsewhere.delete(query.job);
      else elsewhere.set(query.job, { printer, price: answer.total });
    }
  }
}

const toActor = (person: Person): Actor => actorOfUser("user", person);

const toKnownInput = (id: number, user: User): Extract<Input, { name: "known" }> => ({
  name: "known",
  id,
  person: {
    ...toPerson(user),
    ...defined({ visitorLanguage: user.visit === undefined ? undefined : user.language }),
  },
});

export const toPerson = (user: User): Person => ({
  id: user.id,
  login: user.login,
  name: user.name,
  hasPin: user.pin !== undefined,
  release: user.release,
  ...(user.titlesHidden ? { titlesHidden: true } : {}),
  ...(user.moreTime ? { moreTime: true } : {}),
  ...(user.visit !== undefined ? { guest: true } : {}),
});
