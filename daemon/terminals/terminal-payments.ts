// Takes payments by bank card at a terminal, and gives back what was paid in and not spent.
import type { UserId } from "#domain/ids.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { Clock } from "#runtime/clock.ts";
import type { EffectRunnerParts } from "./effect-runner.ts";
import type { UserSession } from "./job-selection.ts";
import type { ReservedJobs } from "./reserved-jobs.ts";
import type { Effect, Input, PrintRun } from "./states-and-timeouts.ts";
import type { CoinSlot } from "./terminal-service-interface.ts";
import type { WalkUpService } from "./walk-up/walk-up-interface.ts";

type Parts = EffectRunnerParts & { readonly clock: Clock };
type EffectOf<Name> = Extract<Effect, { name: Name }>;

interface Shell {
  readonly walkUp: WalkUpService | undefined;
  readonly reserved: ReservedJobs;
  visit(): UserSession | undefined;
  runsOf(user: UserId): readonly PrintRun[];
  dispatch(input: Input): void;
}

/** How long to wait for a stopped print's refund before giving change. A later one stays on the account. */
const refundWaitMs = 30_000;
const refundPollMs = 100;

export class TerminalPayments {
  readonly #parts: Parts;
  readonly #shell: Shell;
  /** The open bank card payment. `done` resolves to the amount that goes back to the card. */
  #payment: { done(isSpent: boolean): Promise<Money> } | undefined;
  #paymentEnded: Promise<unknown> = Promise.resolve();
  /** The id of the card payment that the user asked for. Cleared if they cancel it. */
  #wantedPayment: number | undefined;

  constructor(parts: Parts, shell: Shell) {
    this.#parts = parts;
    this.#shell = shell;
  }

  async payByCard({ id, user, amount }: EffectOf<"pay-by-card">): Promise<void> {
    const { service, terminal, log } = this.#parts;
    const { walkUp, visit, dispatch } = this.#shell;
    this.#wantedPayment = id;
    try {
      if (visit()?.copied?.pages) await walkUp?.bookCopies(user);
      if (this.#payment) await this.endCardPayment();
      const asked = this.#wantedPayment === id ? service.payByCard?.(user, amount, terminal.name) : undefined;
      const paid = (await asked) ?? refuse("card-not-paid");
      if (isRefusal(paid)) return dispatch({ name: "failed", id, problem: paid });
      this.#payment = {
        done: async (isSpent) => {
          const isReverted = !isSpent && paid.isUnspent?.() === true;
          const ended = paid.done(isSpent);
          if (isReverted) dispatch({ name: "card-reverted", user, amount });
          await ended.catch((error: unknown) => log.warn("a card payment did not end", { error }));
          return isReverted ? amount : zero;
        },
      };
      dispatch({ name: "paid", id });
    } catch (error) {
      log.warn("a card payment failed", { error, terminal: terminal.name });
      dispatch({ name: "failed", id, problem: refuse("card-not-paid") });
    }
  }

  cancelCard(): void {
    this.#wantedPayment = undefined;
    this.#parts.service.cancelCard?.(this.#parts.terminal.name);
  }

  /**
   * Tells the bank card reader the outcome of a payment, once nothing more can be printed with that payment.
   */
  async endCardPayment(isSpent = false): Promise<Money> {
    const payment = this.#payment;
    this.#payment = undefined;
    const reverted = payment?.done(isSpent);
    if (reverted) this.#paymentEnded = reverted;
    // Change is computed from the balance, so it also waits for a payment that is already ending.
    await this.#paymentEnded;
    return reverted ?? zero;
  }

  async giveChange({ id, amount }: EffectOf<"give-back">, slot: CoinSlot | undefined): Promise<void> {
    const { walkUp, visit, dispatch } = this.#shell;
    const person = visit()?.person;
    try {
      // Only a visitor keeps the terminal meanwhile. A member's late coins would drop to the next person.
      if (person?.guest) await this.#waitForRefund(person.id);
      const paid = money(Math.max(0, amount - (await this.endCardPayment())));
      if (person && walkUp) await walkUp.bookCopies(person.id);
      const spare = person ? this.#findSpareCredit(person.id) : zero;
      const change = await slot?.giveBack(money(Math.min(paid, spare)));
      dispatch({ name: "given-back", id, ...change });
    } catch (error) {
      this.#parts.log.warn("coins were not given back", { error, terminal: this.#parts.terminal.name });
      dispatch({ name: "given-back", id });
    }
  }

  async settleVisit({ id, user, paid }: EffectOf<"settle-visit">): Promise<void> {
    const ending = await this.#shell.walkUp?.settle({
      user,
      paid,
      endCardPayment: () => this.#waitForRefund(user).then(() => this.endCardPayment()),
      findSpareCredit: () => this.#findSpareCredit(user),
    });
    this.#shell.dispatch({ name: "settled", id, ending: ending ?? {} });
  }

  /** Waits for the end of a print that is being stopped, which decides how much is left. */
  async #waitForRefund(user: UserId): Promise<void> {
    const { clock } = this.#parts;
    const { reserved, runsOf } = this.#shell;
    const isStopping = () =>
      reserved.whenFreed(user) !== undefined || runsOf(user).some(({ current }) => current?.stopping);
    const until = clock.monotonic() + refundWaitMs;
    while (isStopping() && clock.monotonic() < until) await clock.sleep(refundPollMs);
  }

  /** Returns how much can be given back while leaving enough for the user's prints that have not begun. */
  #findSpareCredit(user: UserId): number {
    const { service } = this.#parts;
    const { reserved, runsOf } = this.#shell;
    // A print reports progress once its price is reserved.
    const unstarted = runsOf(user).flatMap(({ current, left }) =>
      current && !current.progress ? [current.order, ...left] : left,
    );
    if (unstarted.length === 0) return Number.POSITIVE_INFINITY;
    const unreserved = unstarted.filter(({ job }) => !reserved.has(job));
    const price = sumBy(finishAtOnce(service.quoteAll(unreserved)), ({ answer }) =>
      isRefusal(answer) || answer.purse ? 0 : answer.total,
    );
    return Math.max(0, (service.userCredit(user)?.spendable ?? 0) - price);
  }
}
