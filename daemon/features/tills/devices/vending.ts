// A vending machine that takes from the credit of the person who is signed in beside it. The money goes before the machine moves, and comes
// back if nothing came out. A sale whose end is not known stays paid, and is listed.
import type {
  DeviceFault,
  VendingControls,
  VendingOutcome,
  VendingReports,
} from "../../../../devices/index.ts";
import { sumOfGrants } from "../../../domain/grant.ts";
import type { CommandId, UserId } from "../../../domain/ids.ts";
import { money, unit } from "../../../domain/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { VendingSale } from "./cash-record.ts";
import { type CashlessParts, listInterrupted, retryMs } from "./interrupted.ts";

export class VendingPoint {
  readonly #parts: CashlessParts;
  #controls: VendingControls | undefined;
  #user: UserId | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #cancelRetry: () => void = () => undefined;

  constructor(parts: CashlessParts) {
    this.#parts = parts;
  }

  readonly reports: Omit<VendingReports, "lost"> = {
    ready: (controls) => {
      this.#controls = controls;
      void this.#settleOrRetry();
    },
    asked: (cents, item) =>
      this.#enqueue(() => this.#sell(cents, item)).catch((error: unknown) => {
        this.#parts.log.warn("a sale could not be booked", { error });
        void this.#settleOrRetry();
        return false;
      }),
    awaitsOutcome: () => {
      const { sale } = this.#parts.file.record;
      return sale !== undefined && sale.outcome === undefined;
    },
    ended: async (outcome) => {
      await this.#setOutcome(outcome);
      await this.#settleOrRetry();
    },
  };

  get trouble(): DeviceFault | undefined {
    return this.#controls?.trouble;
  }

  visit(user: UserId | undefined): void {
    this.#user = user;
    this.#present();
  }

  close(): void {
    this.#controls = undefined;
    this.#cancelRetry();
  }

  #present(): void {
    const { accounting } = this.#parts;
    const found =
      this.#user === undefined ? undefined : accounting.query({ name: "user-credit", user: this.#user });
    // Granted money buys nothing here.
    const credit = found ? Math.max(0, found.spendable - sumOfGrants(found.grants)) : 0;
    this.#controls?.present(Math.floor((credit * 100) / unit));
  }

  /** The sale is written down as failed until it is paid: a box that dies in between has approved nothing, and gives the money back. */
  async #sell(cents: number, item: string): Promise<boolean> {
    const { file, title, clock } = this.#parts;
    const user = this.#user;
    await this.#settle();
    if (user === undefined || file.record.sale) return false;
    const reason = item === "" ? title : `${title} · ${item}`;
    const sale = { n: file.record.next, user, amount: money((cents * unit) / 100), reason, at: clock.now() };
    await file.change((record) => ({ ...record, next: sale.n + 1, sale: { ...sale, outcome: "failed" } }));
    const isPaid = await this.#debit(sale);
    await file.change(({ sale: _, ...record }) => (isPaid ? { ...record, sale } : record));
    return isPaid;
  }

  /** Debits the buyer's account. A repeated call for the same sale debits nothing more. false: refused. */
  async #debit(sale: VendingSale): Promise<boolean> {
    const { accounting, by } = this.#parts;
    const { user, amount, reason } = sale;
    return !isRefusal(
      await accounting.execute({
        name: "adjust",
        by,
        id: this.#id(sale),
        user,
        amount: money(-amount),
        reason,
        own: true,
      }),
    );
  }

  #setOutcome(outcome: VendingOutcome): Promise<void> {
    return this.#parts.file.change((record) =>
      record.sale ? { ...record, sale: { outcome, ...record.sale } } : record,
    );
  }

  async #settleOrRetry(): Promise<void> {
    const { log, clock } = this.#parts;
    try {
      await this.#enqueue(() => this.#settle());
    } catch (error) {
      log.warn("a sale is looked at again later", { error });
      this.#cancelRetry();
      if (this.#controls) this.#cancelRetry = clock.after(retryMs, () => void this.#settleOrRetry());
    }
    this.#present();
  }

  /** The person has the benefit of the doubt where the machine was reset amid the sale. */
  async #settle(): Promise<void> {
    const { file } = this.#parts;
    const { sale } = file.record;
    if (sale?.outcome === undefined) return;
    const isOwed = sale.outcome === "failed" || sale.outcome === "reset";
    const isRefundRefused = isOwed && !(await this.#refund(sale));
    if (isRefundRefused || sale.outcome === "reset" || sale.outcome === "unknown")
      await listInterrupted(this.#parts, this.#id(sale), sale);
    await file.change(({ sale: _, ...record }) => record);
  }

  /** Returns whether the person owes nothing for the sale now. The debit comes first, since it may not have been booked. */
  async #refund(sale: VendingSale): Promise<boolean> {
    const { accounting, by } = this.#parts;
    const { user, amount, reason } = sale;
    if (!(await this.#debit(sale))) return true;
    return !isRefusal(
      await accounting.execute({
        name: "adjust",
        by,
        id: `${this.#id(sale)}.back` as CommandId,
        user,
        amount,
        reason,
        own: true,
      }),
    );
  }

  #id({ n }: VendingSale): CommandId {
    return `sale.${this.#parts.file.record.id}.${n}` as CommandId;
  }

  #enqueue<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(step);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}
