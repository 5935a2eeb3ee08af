// Runs the effects of a terminal session: questions with their answers, releases with their progress. Every answer is an input again.
import { unreachable } from "../domain/bug.ts";
import { defined } from "../domain/defined.ts";
import type { Actor } from "../domain/ledger.ts";
import type { JobId } from "../domain/ids.ts";
import type { Terminal } from "../domain/printing.ts";
import { isRefusal, refuse } from "../domain/refusal.ts";
import type { User } from "../domain/user.ts";
import { ReservationClosed } from "../printing/jobs/release.ts";
import { isFault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { TerminalService } from "./terminal-service.ts";
import type { Effect, Input, Problem } from "./states.ts";
import type { Ask, OtherPrinter, Person, PricedOffer } from "./visit.ts";

/** Effects for the terminal's service; the others are the terminal's own. */
export type ServiceEffect = Exclude<
  Effect,
  { name: "signed-in" | "signed-out" | "wake" | "give-back" | "pay-by-card" | "cancel-card" | "copy-for" }
>;

export interface EffectRunnerParts {
  readonly terminal: Terminal;
  readonly service: TerminalService;
  readonly log: Pick<Log, "error" | "warn">;
}

type Release = Exclude<Awaited<ReturnType<TerminalService["release"]>>, { refused: unknown }>;

export class EffectRunner {
  readonly #parts: EffectRunnerParts;
  readonly #hear: (input: Input) => void;
  /** Returns, when called within a visit, a check that tells later whether this visit still lasts. */
  readonly #lasting: () => () => boolean;
  /** Short questions still open: sign-in, PIN, deletion. */
  readonly #open = new Set<Promise<void>>();
  /** Releases by the id of their effect: under way, or to be left or stopped as soon as they are. */
  readonly #releases = new Map<number, Release | "leave" | "stop">();

  constructor(parts: EffectRunnerParts, hear: (input: Input) => void, lasting: () => () => boolean) {
    this.#parts = parts;
    this.#hear = hear;
    this.#lasting = lasting;
  }

  /** Resolves when no short question is open. */
  async settled(): Promise<void> {
    while (this.#open.size > 0) await Promise.allSettled(this.#open);
  }

  #sell(effect: Extract<ServiceEffect, { name: "begin-sale" | "sell-card" }>): void {
    const { service, terminal } = this.#parts;
    if (effect.name === "begin-sale")
      return this.#ask(
        effect.id,
        async () => (await service.beginSale?.(terminal.name)) ?? refuse("card-not-given"),
        (id, { user, paid }) => ({ name: "buyer", id, person: personOf(user), paid }),
      );
    return this.#ask(
      effect.id,
      async () => (await service.sellCard?.(effect.user, terminal.name)) ?? refuse("card-not-given"),
      (id, sold) => ({ name: "sold", id, ...sold }),
    );
  }

  run(effect: ServiceEffect): void {
    const { service, terminal } = this.#parts;
    switch (effect.name) {
      case "sign-in-by-card":
        return this.#ask(effect.id, () => service.signInByCard(effect.number, terminal.name), known);
      case "sign-in-by-code":
        return this.#ask(effect.id, () => service.signInByCode(effect.code, terminal.name), known);
      case "sign-in-by-login":
        return this.#ask(
          effect.id,
          () => service.signInByLogin(effect.login, effect.secret, terminal.name),
          known,
        );
      case "begin-sale":
      case "sell-card":
        return this.#sell(effect);
      case "check-pin":
        return this.#ask(
          effect.id,
          () => service.checkPin(effect.user, effect.pin, terminal.name),
          (id) => ({ name: "pin-right", id }),
        );
      case "delete":
        return this.#ask(
          effect.id,
          () => service.deleteJob(effect.job, actor(effect.person)),
          (id) => ({ name: "deleted", id }),
        );
      case "unlock":
        return this.#ask(
          effect.id,
          () => service.unlock(effect.job, effect.secret, actor(effect.person), this.#lasting()),
          (id) => ({ name: "unlocked", id }),
        );
      case "confirm":
        return this.#ask(
          effect.id,
          () => service.confirmMessage(effect.person.id, effect.message, actor(effect.person)),
          (id) => ({ name: "confirmed", id }),
        );
      case "list":
        return this.#read(effect.id, (id) => {
          const userCredit = service.userCredit(effect.user);
          const messages = service.messages(effect.user);
          const listed = {
            jobs: service.jobs(effect.user, terminal),
            automatic: service.automaticQueues(),
            messages,
          };
          const cards = service.takesCards?.(terminal.name) === true ? { cards: true as const } : {};
          const copies =
            service.asksCopies?.(effect.user, terminal.name) === true ? { asksCopies: true as const } : {};
          return {
            name: "listed",
            id,
            ...listed,
            ...cards,
            ...copies,
            ...(userCredit ? { userCredit } : {}),
          };
        });
      case "price":
        return this.#read(effect.id, (id) => ({
          name: "priced",
          id,
          ...pricesOf(service, effect.asks, terminal),
        }));
      case "activities":
        return this.#read(effect.id, (id) => {
          const { activities: found, total } = service.activities(
            effect.of,
            effect.search,
            effect.from,
            effect.field,
          );
          return { name: "activities", id, found, total };
        });
      case "release":
        return void this.#release(effect);
      case "refused":
        return void service.refused({ ...effect, by: actor(effect.person) }, effect.refusal);
      case "stop":
      case "leave":
        return this.#tell(effect.release, effect.name);
      default:
        return unreachable(effect);
    }
  }

  #read(id: number, look: (id: number) => Input): void {
    try {
      this.#hear(look(id));
    } catch (error) {
      this.#hear({ name: "failed", id, problem: this.#problem(error) });
    }
  }

  #ask<T>(
    id: number,
    question: () => Promise<T>,
    answer: (id: number, value: Exclude<T, { refused: unknown }>) => Input,
  ): void {
    const asked = (async (): Promise<void> => {
      try {
        const value = await question();
        this.#hear(
          isRefusal(value)
            ? { name: "failed", id, problem: value }
            : answer(id, value as Exclude<T, { refused: unknown }>),
        );
      } catch (error) {
        this.#hear({ name: "failed", id, problem: this.#problem(error) });
      }
    })();
    this.#open.add(asked);
    void asked.finally(() => this.#open.delete(asked));
  }

  async #release({ id, order, person }: Extract<Effect, { name: "release" }>): Promise<void> {
    const { job, printer, ticket, shown, effect, said, instead } = order;
    try {
      const running = await this.#parts.service.release({
        job,
        printer,
        ticket,
        opened: true,
        by: actor(person),
        at: { terminal: this.#parts.terminal.name, user: person.id },
        ...defined({ shown, effect }),
        ...(said ? { said } : {}),
        ...defined({ instead }),
      });
      if (isRefusal(running)) return this.#hear({ name: "failed", id, problem: running });
      const before = this.#releases.get(id);
      this.#releases.set(id, running);
      if (typeof before === "string") running[before]();
      const unfollow = running.follow((progress) => this.#hear({ name: "progress", id, progress }));
      const settled = await running.done.finally(unfollow);
      this.#hear({ name: "ended", id, settled });
    } catch (error) {
      this.#hear({ name: "failed", id, problem: this.#problem(error) });
    } finally {
      this.#releases.delete(id);
    }
  }

  /** The person may stop or leave before the reservation is even committed. */
  #tell(id: number, what: "stop" | "leave"): void {
    const release = this.#releases.get(id);
    if (typeof release === "object") release[what]();
    else if (release !== "stop") this.#releases.set(id, what);
  }

  #problem(error: unknown): Problem {
    if (error instanceof ReservationClosed) return error.refusal;
    if (isFault(error)) {
      this.#parts.log.warn("the service failed", { error, terminal: this.#parts.terminal.name });
      return { fault: error.code };
    }
    this.#parts.log.error("the service broke", { error, terminal: this.#parts.terminal.name });
    return { fault: "bug" };
  }
}

/** Prices of the printers here, and the other places where a job could go. */
function pricesOf(
  service: TerminalService,
  asks: readonly Ask[],
  { printers }: Terminal,
): { prices: readonly PricedOffer[]; elsewhere: ReadonlyMap<JobId, OtherPrinter> } {
  const prices = asks.map((ask): PricedOffer => {
    const { job, printer, ticket } = ask;
    return { ...ask, answer: service.quote(job, printer, ticket), ...service.outlook(job, printer, ticket) };
  });
  const elsewhere = new Map<JobId, OtherPrinter>();
  for (const { job, ticket } of new Map(asks.map((ask) => [ask.job, ask])).values()) {
    const other = service.elsewhere(job, ticket, printers);
    if (other) elsewhere.set(job, other);
  }
  return { prices, elsewhere };
}

const actor = ({ login }: Person): Actor => ({ kind: "user", name: login });

const known = (id: number, user: User): Input => ({ name: "known", id, person: personOf(user) });

const personOf = (user: User): Person => ({
  id: user.id,
  login: user.login,
  name: user.name,
  hasPin: user.pin !== undefined,
  release: user.release,
  ...(user.titlesHidden ? { titlesHidden: true } : {}),
  ...(user.moreTime ? { moreTime: true } : {}),
  ...(user.visit !== undefined ? { guest: true } : {}),
});
