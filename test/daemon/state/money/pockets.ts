// Test shorthands for the commands that move a user's money, and for reading the resulting balances.

import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  type ContractName,
  type JobId,
  type PaymentId,
  paymentCreditCommandId,
  type ReservationId,
  type RowId,
  refundCommandId,
  reversalCommandId,
  rowId,
  takeBackCommandId,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import type { Payment } from "#domain/money/payment.ts";
import type { PayForm } from "#domain/money/till.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Outcome } from "#state/commands.ts";
import type { JournalFact } from "#state/journal.ts";
import { keys } from "#state/storage/keys.ts";
import { JournalBuilder } from "../boxes/journal-builder.ts";
import {
  acceptTestJob,
  buildDocumentFacts,
  operator as by,
  byBox,
  createSchool,
  desk,
  hall,
  jobOf,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

export const euro = 10_000;
/** Price of a page. */
export const pagePrice = 500;
export const zone = "UTC";
const reason = "test";
const contract = "cards" as ContractName;

/**
 * A school with an open till, transfers enabled, and a contract for online payments. Amélie has no credit.
 */
export class Bursary {
  readonly world: World = createSchool(money(0));
  #serial = 0;
  readonly journal = new JournalBuilder(this.world, box);

  constructor() {
    const { world } = this;
    world.must({ name: "set-till", by, till: desk });
    world.must({ name: "open-till", by, id: this.id(), till: desk.name, float: money(1_000 * euro) });
    world.must({ name: "set-transfers", by, open: true });
    world.must({
      name: "set-payment-contract",
      by,
      contract: { name: contract, provider: "stripe", mode: "live" },
    });
  }

  id(): CommandId {
    this.#serial += 1;
    return `c-${this.#serial}` as CommandId;
  }

  add(login: string, change: { limited?: boolean; overdraft?: number; groups?: string[] } = {}): UserId {
    const user = `u-${login}` as UserId;
    const { limited = true, overdraft, groups } = change;
    this.world.must({
      name: "add-user",
      by,
      user,
      login,
      displayName: login,
      limited,
      ...defined({ groups }),
    });
    if (overdraft)
      this.world.must({ name: "change-user", by, user, change: { overdraft: money(overdraft) } });
    return user;
  }

  visit(login: string, group?: string): UserId {
    const user = `u-${login}` as UserId;
    const session = { hash: `s-${login}`, address: "192.0.2.7", agent: "test" };
    const names = { user, login, displayName: login, language: "en" } as const;
    this.world.must({
      name: "begin-visit",
      by: byBox,
      ...names,
      index: `code-${login}`,
      digits: 6,
      session,
      ...defined({ group }),
    });
    return user;
  }

  account(user: UserId): Account {
    return this.world.get(keys.account(userAccount(user))) as Account;
  }

  /** Returns the user's own money (negative for a debt) and granted credit. */
  pockets(user: UserId): readonly [own: number, granted: number] {
    const { balance, granted = 0 } = this.account(user);
    return [balance - granted, granted];
  }

  grant(user: UserId, amount: number, next = "2026-09-01"): Outcome<"grant-credit"> {
    return this.world.execute({
      name: "grant-credit",
      by,
      id: this.id(),
      user,
      amount: money(amount),
      next,
      zone,
      reason,
    });
  }

  /** Pays at the till and returns the id of the payment's ledger row. */
  payAtTill(user: UserId, amount: number, form: PayForm = "cash"): RowId | Refusal {
    const id = this.id();
    const paid = this.world.execute({
      name: "top-up",
      by,
      id,
      user,
      amount: money(amount),
      reason,
      till: { name: desk.name, form },
    });
    return isRefusal(paid) ? paid : rowId(id, 0);
  }

  takeBack(payment: RowId): Outcome<"take-back"> {
    return this.world.execute({
      name: "take-back",
      by,
      id: takeBackCommandId(payment),
      till: desk.name,
      payment,
      reason,
    });
  }

  beginPayment(user: UserId, amount: number): PaymentId {
    const id = `QN${this.id().slice(2)}` as PaymentId;
    const at = this.world.now;
    const payment: Payment = {
      id,
      user,
      contract,
      amount: money(amount),
      mode: "live",
      state: "open",
      box,
      at,
      until: at + 600_000,
    };
    this.world.must({ name: "begin-payment", by: byBox, payment });
    return id;
  }

  payOnline(user: UserId, amount: number): PaymentId {
    const payment = this.beginPayment(user, amount);
    this.world.must({
      name: "credit-payment",
      by: byBox,
      id: paymentCreditCommandId(payment),
      payment,
      user,
      amount: money(amount),
      reason,
    });
    return payment;
  }

  reverse(user: UserId, payment: PaymentId, total: number): Outcome<"reverse-payment"> {
    return this.world.execute({
      name: "reverse-payment",
      by,
      id: reversalCommandId(payment, total),
      payment,
      user,
      total: money(total),
      reason,
    });
  }

  reserve(user: UserId, pages: number): ReservationId | Refusal {
    const job = `j${this.id().slice(2)}` as JobId;
    acceptTestJob(this.world, jobOf(job, buildDocumentFacts(pages), "proven", user));
    const held = this.world.execute({ name: "reserve", by, job, printer: hall, settler: box });
    if (!isRefusal(held)) return held.id;
    this.world.must({ name: "cancel-job", by, job, reason });
    return held;
  }

  settle(reservation: ReservationId, pages: number, final: "completed" | "aborted" = "completed"): void {
    this.world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(pages, final) });
  }

  print(user: UserId, pages: number): ReservationId {
    const reservation = this.reserve(user, pages);
    if (isRefusal(reservation)) throw new Error(`no print: ${JSON.stringify(reservation)}`);
    this.settle(reservation, pages);
    return reservation;
  }

  refund(user: UserId, reservation: ReservationId, amount: number): Outcome<"refund"> {
    return this.world.execute({
      name: "refund",
      by,
      id: refundCommandId(reservation),
      user,
      reservation,
      amount: money(amount),
      reason,
    });
  }

  adjust(user: UserId, amount: number, own?: true): Outcome<"adjust"> {
    return this.world.execute({
      name: "adjust",
      by,
      id: this.id(),
      user,
      amount: money(amount),
      reason,
      ...defined({ own }),
    });
  }

  writeOff(user: UserId, amount: number): Outcome<"settle-debt"> {
    return this.world.execute({
      name: "settle-debt",
      by,
      id: this.id(),
      user,
      amount: money(amount),
      how: "written-off",
      reason,
    });
  }

  transfer(user: UserId, to: UserId, amount: number): Outcome<"transfer"> {
    return this.world.execute({
      name: "transfer",
      by,
      id: this.id(),
      user,
      to,
      amount: money(amount),
      reason,
    });
  }

  payOut(user: UserId, amount: number): Outcome<"pay-out"> {
    return this.world.execute({ name: "pay-out", by, id: this.id(), user, amount: money(amount), reason });
  }

  payOutCash(user: UserId, amount: number): Outcome<"pay-out-cash"> {
    return this.world.execute({
      name: "pay-out-cash",
      by,
      id: this.id(),
      till: desk.name,
      user,
      amount: money(amount),
      reason,
    });
  }

  giveVoucher(user: UserId, voucher: string): Outcome<"give-voucher"> {
    return this.world.execute({
      name: "give-voucher",
      by,
      id: this.id(),
      user,
      batch: { id: "visits", title: "Visits" },
      voucher,
    });
  }

  redeem(user: UserId, voucher: string): Outcome<"redeem-voucher"> {
    return this.world.execute({ name: "redeem-voucher", by, id: this.id(), user, voucher });
  }

  close(user: UserId): Outcome<"close-user"> {
    return this.world.execute({ name: "close-user", by, user, jobs: [], reason });
  }

  /**
   * Sets part of the user's credit aside for the box to spend while it is offline, and returns that amount.
   */
  lend(user: UserId): number {
    return this.world.must({
      name: "grant-allowance",
      by: byBox,
      box,
      account: userAccount(user),
      wanted: money(0),
    }).granted;
  }

  /** Applies to the cluster's state one event that the box recorded in its journal while it was offline. */
  drain(fact: JournalFact): void {
    this.journal.drain([this.journal.write(fact)]);
  }

  /** Advances time by `days`, and books the grants that have become due for these users. */
  wait(days: number, ...users: UserId[]): void {
    this.world.now += days * 24 * 60 * 60_000;
    this.world.must({ name: "book-grants", by: byBox, users });
  }
}
