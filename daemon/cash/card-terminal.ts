// Lets a card pay for one print: the amount is approved when it is released, whole or not at all. What came of it is known when the printer
// has spoken: if nothing was spent, the whole goes back onto the card.
import type { CardPayControls, CardPayReports } from "../../devices/index.ts";
import type { Accounting } from "../accounting.ts";
import { type CommandId, rowId, takenBackOf, type TillName, type UserId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { type Money, money, unit, zero } from "../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Log } from "../runtime/log.ts";
import type { CashFile } from "./cash-record.ts";

export interface CardTerminalParts {
  readonly file: CashFile;
  readonly accounting: Pick<Accounting, "ask" | "propose">;
  readonly by: Actor;
  readonly till: TillName;
  readonly title: string;
  readonly log: Log;
  /** Sets up the till. Answers whether this box may use it. */
  readonly hasTill: () => Promise<boolean>;
}

/** A payment that the reader holds open. */
export interface CardPayment {
  /** The print is over, or its owner has left. */
  done(): Promise<void>;
}

const wholeCents = (amount: Money): number => Math.ceil((amount * 100) / unit);

export class CardTerminal {
  readonly #parts: CardTerminalParts;
  #controls: CardPayControls | undefined;
  #recovered: Promise<void>;

  constructor(parts: CardTerminalParts) {
    this.#parts = parts;
    this.#recovered = this.#recover().catch((error: unknown) => parts.log.warn("card payments are looked at again later", { error }));
  }

  readonly reports: Omit<CardPayReports, "lost"> = {
    ready: (controls) => {
      this.#controls = controls;
    },
  };

  get isReady(): boolean {
    return this.#controls !== undefined;
  }

  cancel(): void {
    void this.#controls?.cancel().catch(() => undefined);
  }

  async pay(user: UserId, wanted: Money): Promise<CardPayment | Refusal> {
    const { file, accounting, till, title, by, hasTill } = this.#parts;
    await this.#recovered;
    const controls = this.#controls;
    const cents = wholeCents(wanted);
    const amount = money((cents * unit) / 100);
    if (!controls || !(await hasTill())) return refuse("card-not-paid");
    const before = this.#spendable(user);
    if (!(await this.#authorised(controls, cents))) return refuse("card-not-paid");
    const n = file.record.next;
    await file.change((record) => ({ ...record, next: n + 1, cards: [...(record.cards ?? []), { n, user, amount }] }));
    const id = this.#id(n);
    const paid = await accounting.propose({ name: "top-up", by, id, user, amount, reason: title, till: { name: till, form: "card" } });
    if (isRefusal(paid)) {
      await controls.finish(false);
      await this.#forget(n);
      return paid;
    }
    return { done: () => this.#finish(controls, n, this.#spendable(user) >= before + amount) };
  }

  /** A reader that is gone pays nothing until it is back. */
  async #authorised(controls: CardPayControls, cents: number): Promise<boolean> {
    try {
      return await controls.authorise(cents);
    } catch (error) {
      if (this.#controls === controls) this.#controls = undefined;
      throw error;
    }
  }

  readonly #id = (n: number): CommandId => `card.${this.#parts.file.record.id}.${n}` as CommandId;

  #spendable(user: UserId): Money {
    return this.#parts.accounting.ask({ name: "user-credit", user })?.spendable ?? zero;
  }

  async #finish(controls: CardPayControls, n: number, isUnspent: boolean): Promise<void> {
    const isBack = isUnspent && (await this.#takeBack(n));
    const isConfirmed = await controls.finish(!isBack);
    if (!isConfirmed)
      this.#parts.log.warn("the card reader did not confirm the end of a payment", { payment: this.#id(n), taken: !isBack });
    await this.#forget(n);
  }

  /** Takes the credit of a payment back, where it is still there. */
  async #takeBack(n: number): Promise<boolean> {
    const { accounting, by, till, title } = this.#parts;
    const payment = rowId(this.#id(n), 0);
    return !isRefusal(await accounting.propose({ name: "take-back", by, id: takenBackOf(payment), till, payment, reason: title }));
  }

  /** A reader that hears nothing of the end gives the money back by itself: so does the box, unless it is spent. */
  async #recover(): Promise<void> {
    for (const { n } of this.#parts.file.record.cards ?? []) {
      if (!(await this.#takeBack(n)))
        this.#parts.log.warn("a card payment was cut off: compare it with the reader's report", { payment: this.#id(n) });
      await this.#forget(n);
    }
  }

  readonly #forget = (n: number): Promise<void> =>
    this.#parts.file.change((record) => ({ ...record, cards: (record.cards ?? []).filter((card) => card.n !== n) }));
}
