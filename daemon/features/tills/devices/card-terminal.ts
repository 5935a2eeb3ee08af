// Lets a card pay for one print: the amount is approved when it is released, whole or not at all. The printer's result decides the end: if
// nothing was spent, the whole goes back onto the card. Each step is on the disk before the reader hears of it, so that a box that restarts
// can end the sale that the reader still holds.
import type { CardPayControls, CardPayReports, DeviceFault } from "../../../../devices/index.ts";
import { type CommandId, rowId, takenBackOf, type UserId } from "../../../domain/ids.ts";
import { type Money, money, unit, zero } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { CardPaymentRecord } from "./cash-record.ts";
import { type CashlessParts, listInterrupted, retryMs } from "./interrupted.ts";

/** A payment that the reader holds open. */
export interface CardPayment {
  /** The print is over, or its owner has left. */
  done(): Promise<void>;
}

const wholeCents = (amount: Money): number => Math.ceil((amount * 100) / unit);

export class CardTerminal {
  readonly #parts: CashlessParts;
  #controls: CardPayControls | undefined;
  /** Number of the payment whose print is under way. */
  #printing: number | undefined;
  #request = new AbortController();
  #queue: Promise<unknown> = Promise.resolve();
  #cancelRetry: () => void = () => undefined;

  constructor(parts: CashlessParts) {
    this.#parts = parts;
  }

  readonly reports: Omit<CardPayReports, "lost"> = {
    ready: (controls) => {
      this.#controls = controls;
      void this.#settleOrRetry();
    },
  };

  get isReady(): boolean {
    return this.#controls?.isConnected === true && this.trouble === undefined;
  }

  get trouble(): DeviceFault | undefined {
    return this.#controls?.trouble;
  }

  /** Withdraws the request for a card, and forgets a card that has not paid. */
  cancel(): void {
    this.#request.abort();
    if (this.#controls?.isConnected) this.#controls.dropCard().catch(() => undefined);
  }

  close(): void {
    this.#controls = undefined;
    this.#cancelRetry();
  }

  async pay(user: UserId, wanted: Money): Promise<CardPayment | Refusal> {
    this.#request = new AbortController();
    const { signal } = this.#request;
    if (!(await this.#parts.hasTill())) return refuse("card-not-paid");
    try {
      return await this.#enqueue(() => this.#pay(user, wholeCents(wanted), signal));
    } catch (error) {
      void this.#settleOrRetry();
      throw error;
    }
  }

  async #pay(user: UserId, cents: number, signal: AbortSignal): Promise<CardPayment | Refusal> {
    const { file, clock } = this.#parts;
    await this.#settleAll();
    const controls = this.#controls;
    if (!controls || !this.isReady || this.#printing !== undefined) return refuse("card-not-paid");
    const before = this.#spendable(user);
    const payment = { n: file.record.next, user, amount: money((cents * unit) / 100), at: clock.now() };
    await file.change((record) => ({
      ...record,
      next: payment.n + 1,
      cards: [...(record.cards ?? []), { ...payment, stage: "requested" }],
    }));
    const result = await controls.authorise(cents, signal);
    if (result !== "approved") {
      if (result === "unknown") await listInterrupted(this.#parts, this.#id(payment), payment);
      await this.#forget(payment);
      return refuse("card-not-paid");
    }
    await this.#setStage(payment, "approved");
    const refusal = await this.#credit(payment);
    if (refusal) {
      await this.#setStage(payment, "revert");
      await this.#settleAll();
      return refusal;
    }
    this.#printing = payment.n;
    return { done: () => this.#endPrint(payment, this.#spendable(user) < before + payment.amount) };
  }

  async #endPrint(payment: CardPaymentRecord, isSpent: boolean): Promise<void> {
    this.#printing = undefined;
    const recorded = isSpent ? this.#setStage(payment, "take") : undefined;
    await Promise.all([recorded, this.#settleOrRetry()]);
  }

  async #settleOrRetry(): Promise<void> {
    const { log, clock } = this.#parts;
    try {
      await this.#enqueue(() => this.#settleAll());
    } catch (error) {
      log.warn("card payments are looked at again later", { error });
      this.#cancelRetry();
      if (this.#controls?.isConnected)
        this.#cancelRetry = clock.after(retryMs, () => void this.#settleOrRetry());
    }
  }

  /** Ends the payments that no print waits for. The reader holds one sale at most, which is the last of the file. */
  async #settleAll(): Promise<void> {
    const controls = this.#controls;
    if (!controls?.isConnected || this.#printing !== undefined) return;
    const payments = this.#parts.file.record.cards ?? [];
    for (const payment of payments) {
      const isHeld = payment === payments.at(-1) && controls.openSale !== undefined;
      const stage = await this.#decideEnd(payment, isHeld);
      const isConfirmed = isHeld && (await controls.finish(stage === "take"));
      if (!isConfirmed) await listInterrupted(this.#parts, this.#id(payment), payment);
      await this.#forget(payment);
    }
    if (controls.openSale !== undefined) await controls.finish(false);
  }

  /** Credit that is still there goes back onto the card, where the reader holds the sale. Otherwise the card counts as debited. */
  async #decideEnd(payment: CardPaymentRecord, isHeld: boolean): Promise<"take" | "revert"> {
    const { stage = "approved" } = payment;
    if (stage !== "approved") return stage === "take" ? "take" : "revert";
    const isCredited = (await this.#credit(payment)) === undefined;
    const end = !isCredited || (isHeld && (await this.#takeBack(payment))) ? "revert" : "take";
    await this.#setStage(payment, end);
    return end;
  }

  /** Books the payment; once, however often it is called. */
  async #credit(payment: CardPaymentRecord): Promise<Refusal | undefined> {
    const { accounting, till, title, by } = this.#parts;
    const { user, amount } = payment;
    const id = this.#id(payment);
    const paid = await accounting.execute({
      name: "top-up",
      by,
      id,
      user,
      amount,
      reason: title,
      till: { name: till, form: "card" },
    });
    // A conflict means that the payment is booked, under a title in another language.
    return isRefusal(paid) && paid.refused !== "command-conflict" ? paid : undefined;
  }

  /** Takes the credit of a payment back, where it is still there. */
  async #takeBack(record: CardPaymentRecord): Promise<boolean> {
    const { accounting, by, till, title } = this.#parts;
    const payment = rowId(this.#id(record), 0);
    return !isRefusal(
      await accounting.execute({
        name: "take-back",
        by,
        id: takenBackOf(payment),
        till,
        payment,
        reason: title,
      }),
    );
  }

  #spendable(user: UserId): Money {
    return this.#parts.accounting.query({ name: "user-credit", user })?.spendable ?? zero;
  }

  #id({ n }: CardPaymentRecord): CommandId {
    return `card.${this.#parts.file.record.id}.${n}` as CommandId;
  }

  #setStage({ n }: CardPaymentRecord, stage: NonNullable<CardPaymentRecord["stage"]>): Promise<void> {
    return this.#parts.file.change((record) => ({
      ...record,
      cards: (record.cards ?? []).map((card) => (card.n === n ? { ...card, stage } : card)),
    }));
  }

  #forget({ n }: CardPaymentRecord): Promise<void> {
    return this.#parts.file.change((record) => ({
      ...record,
      cards: (record.cards ?? []).filter((card) => card.n !== n),
    }));
  }

  #enqueue<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(step);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}
