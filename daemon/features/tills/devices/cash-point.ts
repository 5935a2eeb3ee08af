// A device that takes money at a terminal: its slot is open while a user is signed in there. Each coin is on the disk before anybody hears
// of it, and becomes credit by a command with an id of its own, once.
import type { CashControls, CashReports, CashTaken, DeviceFault, Hopper } from "../../../../devices/index.ts";
import type { Accounting } from "../../../accounting.ts";
import { defined } from "../../../domain/defined.ts";
import type { BoxId, CommandId, TillName, UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money, unit } from "../../../domain/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { CashFile, CashMovement, HopperOrder } from "./cash-record.ts";
import { giveCoins, type GivingBack, ordersFor } from "./giving-back.ts";

export interface CashPointParts {
  readonly file: CashFile;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly box: BoxId;
  readonly till: TillName;
  /** Name of the till for people; it appears in statements. */
  readonly title: string;
  readonly clock: Clock;
  readonly log: Log;
  /** Sets up the till. Answers whether this box may use it. */
  readonly hasTill: () => Promise<boolean>;
}

/** Money in the slot while one person is signed in. */
export interface CashVisit {
  /** Coins can be given back. */
  readonly givesBack: boolean;
  /** Gives back what the hoppers can make of it. Answers how much. */
  giveBack(amount: Money): Promise<Money>;
  end(): void;
}

interface Visitor {
  readonly user: UserId;
  readonly heard: (amount: Money) => void;
  readonly backAsked: () => void;
}

/** Pause before a movement without an answer is sent again. */
const againMs = 5_000;

const centsToMoney = (cents: number): Money => money((cents * unit) / 100);

export class CashPoint {
  readonly #parts: CashPointParts;
  #controls: CashControls | undefined;
  #visitor: Visitor | undefined;
  /** The slot is open. */
  #open = false;
  #turning: Promise<void> = Promise.resolve();
  #booking = false;
  /** Orders that a person waits for; others are only looked after. */
  readonly #giving = new Set<number>();
  #cancelAgain: () => void = () => undefined;
  #closed = false;

  constructor(parts: CashPointParts) {
    this.#parts = parts;
    this.#book();
  }

  readonly reports: Omit<CashReports, "lost"> = {
    position: () => this.#parts.file.record.position,
    taken: (taken) => this.#taken(taken),
    backAsked: () => this.#visitor?.backAsked(),
    ready: (controls) => {
      this.#controls = controls;
      this.#open = false;
      this.#turn();
      this.#book();
    },
  };

  get isReady(): boolean {
    return this.#controls?.takesMoney === true;
  }

  get trouble(): DeviceFault | undefined {
    return this.#controls?.trouble;
  }

  get #workingHoppers(): readonly Hopper[] {
    return this.#controls?.hoppers.filter(({ canGive }) => canGive) ?? [];
  }

  /** Opens the slot for this person. undefined: no till here takes their money. */
  visit(visitor: Visitor): CashVisit {
    this.#visitor = visitor;
    this.#turn();
    const gives = (): boolean => this.#workingHoppers.length > 0;
    return {
      get givesBack() {
        return gives();
      },
      giveBack: (amount) => this.#giveBack(visitor.user, amount),
      end: () => {
        if (this.#visitor !== visitor) return;
        this.#visitor = undefined;
        this.#turn();
      },
    };
  }

  close(): void {
    this.#closed = true;
    this.#cancelAgain();
  }

  #turn(): void {
    this.#turning = this.#turning
      .then(() => this.#setSlot())
      .catch((error: unknown) => this.#parts.log.warn("the coin slot could not be turned", { error }));
  }

  /** Closes the slot for one person before it opens for the next. While its device is away, its money is the last one's. */
  async #setSlot(): Promise<void> {
    const { file } = this.#parts;
    for (;;) {
      const controls = this.#controls;
      const wanted = this.#visitor?.user;
      const { owner } = file.record;
      if (!controls || this.#closed || (wanted === owner && this.#open === (wanted !== undefined))) return;
      try {
        if (this.#open) await controls.admit(false);
        this.#open = false;
        if (wanted !== owner)
          await file.change(({ owner: _, ...record }) => ({ ...record, ...defined({ owner: wanted }) }));
        if (wanted === undefined || !(await this.#parts.hasTill())) return;
        await controls.admit(true);
        this.#open = true;
      } catch (error) {
        if (this.#controls === controls) this.#controls = undefined;
        throw error;
      }
    }
  }

  get #by(): Actor {
    return { kind: "box", name: this.#parts.box };
  }

  async #taken({ position, amounts, unseen }: CashTaken): Promise<void> {
    const { file, clock } = this.#parts;
    const at = clock.now();
    const { owner } = file.record;
    await file.change((record) => {
      const fresh = [
        ...amounts.map((cents) => {
          const amount = centsToMoney(cents);
          return owner === undefined
            ? { kind: "unclaimed" as const, amount, coins: 1 }
            : { kind: "paid" as const, user: owner, amount };
        }),
        ...(unseen === undefined
          ? []
          : [{ kind: "unclaimed" as const, ...(unseen === "some" ? {} : { coins: unseen }) }]),
      ].map((movement, i): CashMovement => ({ n: record.next + i, at, ...movement }));
      return {
        ...record,
        position,
        next: record.next + fresh.length,
        waiting: [...record.waiting, ...fresh],
      };
    });
    const visitor = this.#visitor;
    if (visitor && visitor.user === owner) for (const cents of amounts) visitor.heard(centsToMoney(cents));
    this.#book();
  }

  /** Takes the movements into the state, oldest first. One whose hoppers are away lets the others pass. */
  #book(): void {
    if (this.#booking || this.#closed) return;
    this.#booking = true;
    void this.#bookAll()
      .catch((error: unknown) => {
        this.#parts.log.warn("coins wait to be credited", { error, till: this.#parts.till });
        this.#bookLater();
      })
      .finally(() => {
        this.#booking = false;
      });
  }

  #bookLater(): void {
    this.#cancelAgain();
    if (!this.#closed) this.#cancelAgain = this.#parts.clock.after(againMs, () => this.#book());
  }

  async #bookAll(): Promise<void> {
    const { file } = this.#parts;
    const answers = ({ hopper }: HopperOrder): boolean =>
      this.#controls?.hoppers.some(({ name }) => name === hopper) === true;
    const isNext = (movement: CashMovement): boolean =>
      movement.kind !== "back" || (movement.orders.every(answers) && !this.#giving.has(movement.n));
    for (
      let next = file.record.waiting.find(isNext);
      next && !this.#closed;
      next = file.record.waiting.find(isNext)
    ) {
      if (next.kind === "back") await giveCoins(this.#givingBack(), next, false);
      else await this.#bookOne(next);
      await this.#done(next);
    }
    if (file.record.waiting.length > 0) this.#bookLater();
  }

  #done({ n }: CashMovement): Promise<void> {
    return this.#parts.file.change((record) => ({
      ...record,
      waiting: record.waiting.filter((movement) => movement.n !== n),
    }));
  }

  async #bookOne({ n, at, ...movement }: Exclude<CashMovement, { kind: "back" }>): Promise<void> {
    const { accounting, till, title, log, file } = this.#parts;
    const id = `coin.${file.record.id}.${n}` as CommandId;
    if (movement.kind === "paid") {
      const { user, amount } = movement;
      const paid = await accounting.execute({
        name: "top-up",
        by: this.#by,
        id,
        user,
        amount,
        reason: title,
        till: { name: till, form: "cash" },
      });
      if (!isRefusal(paid)) return;
      log.warn("a coin could not be credited", { refused: paid.refused, till });
    }
    const unclaimed = {
      at,
      ...defined({ amount: movement.amount, coins: movement.kind === "paid" ? 1 : movement.coins }),
    };
    const told = await accounting.execute({
      name: "report-unclaimed",
      by: this.#by,
      id: `${id}.unclaimed` as CommandId,
      till,
      unclaimed,
    });
    if (isRefusal(told)) throw new Error(`money without an owner cannot be listed: ${told.refused}`);
  }

  #givingBack(): GivingBack {
    const { accounting, till, title, file } = this.#parts;
    return {
      accounting,
      till,
      title,
      by: this.#by,
      file: file.record.id,
      hoppers: this.#controls?.hoppers ?? [],
    };
  }

  async #giveBack(user: UserId, amount: Money): Promise<Money> {
    const { file, clock } = this.#parts;
    const orders = await ordersFor(this.#workingHoppers, Math.floor((amount * 100) / unit));
    const sum = centsToMoney(orders.reduce((cents, order) => cents + order.cents * order.coins, 0));
    if (sum === 0) return sum;
    const n = file.record.next;
    const order = { n, at: clock.now(), kind: "back", user, amount: sum, orders } as const;
    this.#giving.add(n);
    try {
      await file.change((record) => ({ ...record, next: n + 1, waiting: [...record.waiting, order] }));
      const given = await giveCoins(this.#givingBack(), order, true);
      await this.#done(order);
      return given;
    } finally {
      this.#giving.delete(n);
      this.#book();
    }
  }
}
