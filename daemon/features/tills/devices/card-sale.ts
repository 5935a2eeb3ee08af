// Sells cards from a dispenser at a terminal. The buyer's coins are credited to a temporary anonymous user (a
// visit). Once the card is dispensed and read, that user becomes the card's account. The current sale is
// saved to a file so that the box can finish it after a crash.

import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { DispenserControls, DispenserReports } from "#devices/index.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, TillName, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { currencyUnit, type Money, money, zero } from "#domain/money/money.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { randomDigits } from "#features/people/index.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { CardSale, CashFile } from "./device-state-file.ts";
import { type CashlessParts, reportInterruptedPayment, requireAnswer } from "./interrupted.ts";

export interface CardSalesParts
  extends Pick<Core, "clock" | "random" | "log">,
    Pick<CashlessParts, "till" | "hasTill"> {
  readonly file: Pick<CashFile, "record" | "change">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
  /** The terminal's till, at an observer, which has to name it with each sale. */
  readonly soldAt?: TillName;
  /** The text shown for the card's price on account statements. */
  readonly title: string;
  /** Builds the initial display name of a new card's account. */
  readonly nameOf: (number: string) => string;
  readonly beginVisit: () => Promise<User | Refusal>;
  readonly secrets: Pick<Secrets, "cardIndex">;
  /** Called when cards become available or unavailable for sale. */
  readonly changed: () => void;
}

export interface SoldCard {
  readonly login: string;
  readonly credit: Money;
}

/** How long to wait for the card's number after triggering the dispenser. */
export const cardReadTimeoutMs = 15_000;
/**
 * How long a just-sold card is ignored for sign-in while it lies in the slot, so that the buyer can read the
 * confirmation.
 */
const ignoreSoldCardMs = 10_000;
/**
 * A visit (a temporary anonymous user) is reused for a new sale only if it has at least this long left before
 * it expires.
 */
const minVisitRemainingMs = 20 * 60_000;
/**
 * After a crash, the coins paid towards an unfinished card sale are offered to the next buyer for this long.
 * After that they are listed as the leftover credit of the temporary anonymous user (visit) to whom they were
 * credited.
 */
const resumeSaleWindowMs = 5 * 60_000;
/** The longest wait for inserted coins to be credited. */
const creditTimeoutMs = 5_000;
const pollIntervalMs = 100;
/** Delay before retrying a sale that could not be finished. */
const retryDelayMs = 5_000;
const loginDigits = 6;
const maxLoginAttempts = 20;

/** Sells the cards of one dispenser, one sale at a time. */
export class CardSales {
  readonly #parts: CardSalesParts;
  #controls: DispenserControls | undefined;
  #hasCards = false;
  #busy = false;
  #onCardRead: ((number: string) => void) | undefined;
  #lastSoldCard: { readonly number: string; readonly until: number } | undefined;

  constructor(parts: CardSalesParts) {
    this.#parts = parts;
  }

  readonly reports: Omit<DispenserReports, "lost"> = {
    ready: (controls) => {
      this.#controls = controls;
      this.#resumeSale();
    },
    stocked: (hasCards) => {
      this.#hasCards = hasCards;
      this.#parts.changed();
    },
  };

  away(): void {
    this.#controls = undefined;
    this.#parts.changed();
  }

  /** The price of a card, or undefined if none can be bought now. */
  get price(): Money | undefined {
    if (!this.#controls || !this.#hasCards || this.#busy || this.#parts.file.record.card) return undefined;
    return money((this.#controls.cents * currencyUnit) / 100);
  }

  get trouble(): "cards-empty" | "card-lost" | undefined {
    if (this.#controls && !this.#hasCards) return "cards-empty";
    return this.#parts.file.record.cardLost ? "card-lost" : undefined;
  }

  /**
   * Starts a card sale. Returns the temporary anonymous user to whom the coins are credited, and the amount
   * already paid.
   */
  async begin(): Promise<{ readonly user: User; readonly paid: Money } | Refusal> {
    const { file, accounting, clock } = this.#parts;
    const last = file.record.buyer;
    const before = last && accounting.query({ name: "user", id: last.user });
    const paid = last ? this.#creditOf(last.user) : zero;
    const isReusable = before?.visit !== undefined && isUserActive(before, clock.now() + minVisitRemainingMs);
    const canResume = isReusable && (paid === 0 || clock.now() - last!.at < resumeSaleWindowMs);
    const user = canResume ? before : await this.#parts.beginVisit();
    if (isRefusal(user)) return user;
    await file.change((record) => ({ ...record, buyer: { user: user.id, at: clock.now() } }));
    return { user, paid: canResume ? paid : zero };
  }

  async sell(user: UserId): Promise<SoldCard | Refusal> {
    const { file, clock } = this.#parts;
    const controls = this.#controls;
    const amount = this.price;
    if (!controls || amount === undefined) return refuse("card-not-given");
    this.#busy = true;
    try {
      await this.#waitForCredit(user, amount);
      const sale = { n: file.record.next, user, amount, given: await controls.countDispensed() };
      await file.change((record) => ({ ...record, next: sale.n + 1, card: sale }));
      return await this.#finishSale(sale, controls, true);
    } catch (error) {
      clock.after(retryDelayMs, () => this.#resumeSale());
      throw error;
    } finally {
      this.#busy = false;
      this.#parts.changed();
    }
  }

  /** Handles a card read. Returns false if the card is unrelated to a sale. */
  read(reader: string, number: string): boolean {
    if (this.#controls?.reader !== undefined && this.#controls.reader !== reader) return false;
    const isJustSold =
      this.#lastSoldCard?.number === number && this.#parts.clock.monotonic() < this.#lastSoldCard.until;
    this.#onCardRead?.(number);
    return isJustSold || this.#onCardRead !== undefined;
  }

  #resumeSale(): void {
    this.#finishInterruptedSale().catch((error: unknown) => {
      this.#parts.log.warn("a sale of a card was not ended", { error });
      this.#parts.clock.after(retryDelayMs, () => this.#resumeSale());
    });
  }

  /** Finishes a sale that was interrupted by a crash or an error. */
  async #finishInterruptedSale(): Promise<void> {
    const { file, accounting } = this.#parts;
    const controls = this.#controls;
    const sale = file.record.card;
    if (!controls || !sale || this.#busy) return;
    this.#busy = true;
    try {
      const isSold = accounting.query({ name: "user", id: sale.user })?.visit === undefined;
      if (isSold) await this.#clearSale(false);
      else await this.#finishSale(sale, controls, false);
    } finally {
      this.#busy = false;
      this.#parts.changed();
    }
  }

  /**
   * Charges the buyer for the card, dispenses and reads the card, and opens an account for it. If
   * `shouldDispense` is false, no new card is dispensed; the box only waits for the card that was dispensed
   * earlier.
   */
  async #finishSale(
    sale: CardSale,
    controls: DispenserControls,
    shouldDispense: boolean,
  ): Promise<SoldCard | Refusal> {
    const paid = await this.#pay(sale, -1);
    if (!shouldDispense) requireAnswer(paid);
    if (isRefusal(paid)) {
      await this.#clearSale(false);
      return paid;
    }
    const card =
      (sale.failed ? undefined : sale.card) ?? (await this.#readCard(sale, controls, shouldDispense));
    const sold = isRefusal(card) ? card : requireAnswer(await this.#openAccount(sale.user, card));
    if (isRefusal(sold)) {
      // Mark the sale as failed before refunding, so that a card read later is not given to any user.
      await this.#parts.file.change((record) => ({ ...record, card: { ...sale, failed: true } }));
      const refund = requireAnswer(await this.#pay(sale, 1));
      if (isRefusal(refund)) await reportInterruptedPayment(this.#parts, this.#id(sale), sale);
    }
    await this.#clearSale(isRefusal(sold));
    return isRefusal(sold) ? sold : { login: sold.login, credit: this.#creditOf(sold.id) };
  }

  /** Debits the price (`sign` -1) or refunds it (`sign` 1). Idempotent. */
  async #pay(sale: CardSale, sign: 1 | -1): Promise<unknown> {
    const { accounting, by, title: reason, soldAt } = this.#parts;
    const { user, amount } = sale;
    const id = `${this.#id(sale)}${sign > 0 ? ".back" : ""}` as CommandId;
    const purchase = { by, id, user, amount: money(sign * amount), reason, ...defined({ soldAt }) };
    return amount === 0 ? undefined : accounting.execute({ name: "adjust", ...purchase, own: true });
  }

  /**
   * Reads the dispensed card and returns it, or a refusal. The card's details are saved to disk before
   * returning, so the card need not be read again after a crash.
   */
  async #readCard(
    sale: CardSale,
    controls: DispenserControls,
    shouldDispense: boolean,
  ): Promise<NonNullable<CardSale["card"]> | Refusal> {
    const { log, clock, secrets, file } = this.#parts;
    const number = await this.#readCardNumber(sale, controls, shouldDispense).catch((error: unknown) => {
      log.warn("the card dispenser failed", { error });
      return refuse("card-not-given");
    });
    if (typeof number !== "string") return number;
    this.#lastSoldCard = { number, until: clock.monotonic() + ignoreSoldCardMs };
    const card = { index: secrets.cardIndex(number), ends: number.slice(-2).toUpperCase() };
    await file.change((record) => ({ ...record, card: { ...sale, card } }));
    return card;
  }

  /** Returns the number of the dispensed card, or a refusal if none was dispensed or read. */
  async #readCardNumber(
    sale: CardSale,
    controls: DispenserControls,
    shouldDispense: boolean,
  ): Promise<string | Refusal> {
    if (sale.failed) return refuse("card-not-given");
    const wasDispensed = async (): Promise<boolean> => (await controls.countDispensed()) > sale.given;
    if (!shouldDispense && !(await wasDispensed())) return refuse("card-not-given");
    const { promise, resolve } = Promise.withResolvers<string | undefined>();
    const cancel = this.#parts.clock.after(cardReadTimeoutMs, () => resolve(undefined));
    this.#onCardRead = resolve;
    try {
      const own = shouldDispense ? await controls.give() : undefined;
      return own ?? (await promise) ?? refuse((await wasDispensed()) ? "card-unread" : "card-not-given");
    } finally {
      this.#onCardRead = undefined;
      cancel();
    }
  }

  async #openAccount(user: UserId, card: NonNullable<CardSale["card"]>): Promise<User | Refusal> {
    const { accounting, by, random, nameOf, soldAt } = this.#parts;
    for (let attempt = 0; ; attempt++) {
      const digits = randomDigits(random, loginDigits);
      const named = { login: `card-${digits}`, displayName: nameOf(digits), ...defined({ soldAt }) };
      const sold = await accounting.execute({ name: "sell-card", by, user, ...named, ...card });
      if (!isRefusal(sold) || sold.refused !== "already-exists" || attempt === maxLoginAttempts) return sold;
    }
  }

  /**
   * Waits for the credit to reach `amount`, because a coin appears on screen slightly before it is credited.
   */
  async #waitForCredit(user: UserId, amount: Money): Promise<void> {
    const { clock } = this.#parts;
    const until = clock.monotonic() + creditTimeoutMs;
    while (this.#creditOf(user) < amount && clock.monotonic() < until) await clock.sleep(pollIntervalMs);
  }

  #id({ n }: CardSale): CommandId {
    return `card.${this.#parts.file.record.id}.${n}` as CommandId;
  }

  #creditOf(user: UserId): Money {
    return this.#parts.accounting.query({ name: "user-credit", user })?.spendable ?? zero;
  }

  #clearSale(isLost: boolean): Promise<void> {
    return this.#parts.file.change(({ card: _, cardLost: _before, ...record }) => ({
      ...record,
      ...(isLost ? { cardLost: true as const } : {}),
    }));
  }
}
