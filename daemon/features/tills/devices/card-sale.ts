// Sells cards at a terminal. The buyer's coins fall into a visit, as those of people without an account do. Once a card came out and was read,
// the visit becomes its account. One file knows the sale that is under way, so that a box that is killed ends it as soon as it is back.
import type { DispenserControls, DispenserReports } from "../../../../devices/index.ts";
import type { Accounting } from "../../../accounting.ts";
import type { CommandId, UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money, unit, zero } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { isPresent, type User } from "../../../domain/user.ts";
import { drawDigits } from "../../people/index.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { Random } from "../../../runtime/random.ts";
import type { CardSale, CashFile } from "./cash-record.ts";

export interface CardSalesParts {
  readonly file: Pick<CashFile, "record" | "change">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
  /** Reason of the price in statements. */
  readonly title: string;
  /** Name of an account until its owner gives another one. */
  readonly nameOf: (number: string) => string;
  readonly beginVisit: () => Promise<User | Refusal>;
  readonly secrets: Pick<Secrets, "cardIndex">;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Called when cards can be bought, or no longer. */
  readonly changed: () => void;
}

export interface SoldCard {
  readonly login: string;
  readonly credit: Money;
}

/** Time from the dispenser's relay to the number of the card. */
export const cardMs = 15_000;
/** Time for which a card that still lies in the slot signs no user in: its buyer reads what they bought. */
const liesMs = 10_000;
/** A visit that ends sooner is no longer begun with. */
const leastMs = 20 * 60_000;
/** Money that a killed box left in a sale is offered for this long to the person who goes on; then it is listed as that of a visit. */
const goesOnMs = 5 * 60_000;
/** Coins become credit within this time, or something is broken. */
const creditedMs = 5_000;
const lookMs = 100;
/** Pause before a sale is looked at again that could not be ended. */
const againMs = 5_000;
const loginDigits = 6;
const mostDraws = 20;

/** Sells the cards of one dispenser, one sale at a time. */
export class CardSales {
  readonly #parts: CardSalesParts;
  #controls: DispenserControls | undefined;
  #hasCards = false;
  #busy = false;
  #take: ((number: string) => void) | undefined;
  #last: { readonly number: string; readonly until: number } | undefined;

  constructor(parts: CardSalesParts) {
    this.#parts = parts;
  }

  readonly reports: Omit<DispenserReports, "lost"> = {
    ready: (controls) => {
      this.#controls = controls;
      this.#goOn();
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

  /** undefined: there is no card to buy now. */
  get price(): Money | undefined {
    if (!this.#controls || !this.#hasCards || this.#busy || this.#parts.file.record.card) return undefined;
    return money((this.#controls.cents * unit) / 100);
  }

  get trouble(): "cards-empty" | "card-lost" | undefined {
    if (this.#controls && !this.#hasCards) return "cards-empty";
    return this.#parts.file.record.cardLost ? "card-lost" : undefined;
  }

  /** Answers the visit into which the coins fall, and what is in it already. */
  async begin(): Promise<{ readonly user: User; readonly paid: Money } | Refusal> {
    const { file, accounting, clock } = this.#parts;
    const last = file.record.buyer;
    const before = last && accounting.query({ name: "user", id: last.user });
    const paid = last ? this.#creditOf(last.user) : zero;
    const isOurs = before?.visit !== undefined && isPresent(before, clock.now() + leastMs);
    const goesOn = isOurs && (paid === 0 || clock.now() - last!.at < goesOnMs);
    const user = goesOn ? before : await this.#parts.beginVisit();
    if (isRefusal(user)) return user;
    await file.change((record) => ({ ...record, buyer: { user: user.id, at: clock.now() } }));
    return { user, paid: goesOn ? paid : zero };
  }

  async sell(user: UserId): Promise<SoldCard | Refusal> {
    const { file, clock } = this.#parts;
    const controls = this.#controls;
    const amount = this.price;
    if (!controls || amount === undefined) return refuse("card-not-given");
    this.#busy = true;
    try {
      await this.#credited(user, amount);
      const sale = { n: file.record.next, user, amount, given: await controls.countDispensed() };
      await file.change((record) => ({ ...record, next: sale.n + 1, card: sale }));
      return await this.#end(sale, controls, true);
    } catch (error) {
      clock.after(againMs, () => this.#goOn());
      throw error;
    } finally {
      this.#busy = false;
      this.#parts.changed();
    }
  }

  /** Takes the number of a card that was read. false: it has nothing to do with a sale. */
  read(reader: string, number: string): boolean {
    if (this.#controls?.reader !== undefined && this.#controls.reader !== reader) return false;
    const lies = this.#last?.number === number && this.#parts.clock.monotonic() < this.#last.until;
    this.#take?.(number);
    return lies || this.#take !== undefined;
  }

  #goOn(): void {
    this.#endLast().catch((error: unknown) => {
      this.#parts.log.warn("a sale of a card was not ended", { error });
      this.#parts.clock.after(againMs, () => this.#goOn());
    });
  }

  /** Ends the sale during which the box was killed. */
  async #endLast(): Promise<void> {
    const { file, accounting } = this.#parts;
    const controls = this.#controls;
    const sale = file.record.card;
    if (!controls || !sale || this.#busy) return;
    this.#busy = true;
    try {
      const isSold = accounting.query({ name: "user", id: sale.user })?.visit === undefined;
      if (isSold) await this.#forget(false);
      else await this.#end(sale, controls, false);
    } finally {
      this.#busy = false;
      this.#parts.changed();
    }
  }

  /** `gives`: otherwise it only waits for the card that came out before. */
  async #end(sale: CardSale, controls: DispenserControls, gives: boolean): Promise<SoldCard | Refusal> {
    const { log } = this.#parts;
    const paid = await this.#pay(sale, -1);
    if (isRefusal(paid)) {
      await this.#forget(false);
      return paid;
    }
    const card = (sale.failed ? undefined : sale.card) ?? (await this.#readCard(sale, controls, gives));
    const sold = isRefusal(card) ? card : await this.#open(sale.user, card);
    if (isRefusal(sold)) {
      // A card that is read after this belongs to no user: its price goes back.
      await this.#parts.file.change((record) => ({ ...record, card: { ...sale, failed: true } }));
      const back = await this.#pay(sale, 1);
      if (isRefusal(back))
        log.warn("the price of a card that was not sold could not be paid back", { refused: back.refused });
    }
    await this.#forget(isRefusal(sold));
    return isRefusal(sold) ? sold : { login: sold.login, credit: this.#creditOf(sold.id) };
  }

  /** Takes the price, or gives it back. The same again is the same. */
  async #pay({ n, user, amount }: CardSale, sign: 1 | -1): Promise<unknown> {
    const { accounting, by, title: reason, file } = this.#parts;
    const id = `card.${file.record.id}.${n}${sign > 0 ? ".back" : ""}` as CommandId;
    return amount === 0
      ? undefined
      : accounting.execute({ name: "adjust", by, id, user, amount: money(sign * amount), reason, own: true });
  }

  /** The card that came out, or why there is none. Durable when it resolves: it is not read a second time. */
  async #readCard(
    sale: CardSale,
    controls: DispenserControls,
    gives: boolean,
  ): Promise<NonNullable<CardSale["card"]> | Refusal> {
    const { log, clock, secrets, file } = this.#parts;
    const number = await this.#cardOf(sale, controls, gives).catch((error: unknown) => {
      log.warn("the card dispenser failed", { error });
      return refuse("card-not-given");
    });
    if (typeof number !== "string") return number;
    this.#last = { number, until: clock.monotonic() + liesMs };
    const card = { index: secrets.cardIndex(number), ends: number.slice(-2).toUpperCase() };
    await file.change((record) => ({ ...record, card: { ...sale, card } }));
    return card;
  }

  /** Number of the card that came out, or why there is none. */
  async #cardOf(sale: CardSale, controls: DispenserControls, gives: boolean): Promise<string | Refusal> {
    if (sale.failed) return refuse("card-not-given");
    const cameOut = async (): Promise<boolean> => (await controls.countDispensed()) > sale.given;
    if (!gives && !(await cameOut())) return refuse("card-not-given");
    const { promise, resolve } = Promise.withResolvers<string | undefined>();
    const cancel = this.#parts.clock.after(cardMs, () => resolve(undefined));
    this.#take = resolve;
    try {
      const own = gives ? await controls.give() : undefined;
      return own ?? (await promise) ?? refuse((await cameOut()) ? "card-unread" : "card-not-given");
    } finally {
      this.#take = undefined;
      cancel();
    }
  }

  async #open(user: UserId, card: NonNullable<CardSale["card"]>): Promise<User | Refusal> {
    const { accounting, by, random, nameOf } = this.#parts;
    for (let draw = 0; ; draw++) {
      const drawn = drawDigits(random, loginDigits);
      const named = { login: `card-${drawn}`, displayName: nameOf(drawn) };
      const sold = await accounting.execute({ name: "sell-card", by, user, ...named, ...card });
      if (!isRefusal(sold) || sold.refused !== "already-exists" || draw === mostDraws) return sold;
    }
  }

  /** A coin is shown a moment before it is credit. */
  async #credited(user: UserId, amount: Money): Promise<void> {
    const { clock } = this.#parts;
    const until = clock.monotonic() + creditedMs;
    while (this.#creditOf(user) < amount && clock.monotonic() < until) await clock.sleep(lookMs);
  }

  #creditOf(user: UserId): Money {
    return this.#parts.accounting.query({ name: "user-credit", user })?.spendable ?? zero;
  }

  #forget(isLost: boolean): Promise<void> {
    return this.#parts.file.change(({ card: _, cardLost: _before, ...record }) => ({
      ...record,
      ...(isLost ? { cardLost: true as const } : {}),
    }));
  }
}
