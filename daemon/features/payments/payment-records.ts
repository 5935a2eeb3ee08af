// Finds payments of any age. Recent payments are in the replicated store; credited payments are also in the
// ledger.
import type { Accounting } from "#accounting.ts";
import type { Books } from "#books/index.ts";
import { defined } from "#domain/defined.ts";
import {
  type CommandId,
  type ContractName,
  type PaymentId,
  paymentCreditCommandId,
  type UserId,
} from "#domain/ids.ts";
import { completePayment, noContract, readBookedPayment } from "#domain/money/booked-payment.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import type { Payment, PaymentState } from "#domain/money/payment.ts";
import { findPaymentProvider } from "./registry.ts";

export interface RecordParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly books: Pick<Books, "findCommand" | "paymentIds" | "countPayments">;
}

export interface PaymentListQuery {
  readonly state?: PaymentState;
  /** Only payments that began before the one with this id. */
  readonly before?: string;
  readonly limit: number;
}

export interface PaymentList {
  /** Newest first. */
  readonly payments: readonly Payment[];
  /** Number of matches, on all pages. */
  readonly total: number;
}

const idsPerPage = 500;
const newestFirst = (a: Payment, b: Payment): number => (a.id < b.id ? 1 : -1);

export class PaymentRecords {
  readonly #parts: RecordParts;

  constructor(parts: RecordParts) {
    this.#parts = parts;
  }

  /**
   * Finds a payment by id. If `user` is given, also finds a payment that was credited to that user so
   * recently that it is not in the ledger yet.
   */
  find(id: PaymentId, user?: UserId): Payment | undefined {
    const { accounting, books } = this.#parts;
    const readRows = (commandId: CommandId): readonly Row[] => books.findCommand(commandId);
    const booked = readBookedPayment(id, readRows);
    const stored = accounting.query({ name: "payment", id, ...defined({ user: booked?.user ?? user }) });
    const payment = stored ? completePayment(id, stored, readRows) : booked;
    return payment?.contract === noContract ? { ...payment, contract: this.#inferContract(id) } : payment;
  }

  /** Finds a payment by the provider's own id. */
  findByReference(reference: string): Payment | undefined {
    const { accounting, books } = this.#parts;
    const [id] = books.paymentIds({ reference, limit: 1 });
    return id
      ? this.find(id)
      : accounting.query({ name: "payments-open" }).find((payment) => payment.reference === reference);
  }

  /**
   * Finds a payment from an id that a user typed, which can be our id or the provider's. Older ledger rows
   * lack the provider's id, so the last resort is to scan all payments in the replicated store.
   */
  search(text: string): Payment | undefined {
    const found = this.find(text.toUpperCase() as PaymentId) ?? this.findByReference(text);
    return (
      found ??
      this.#parts.accounting
        .query({ name: "payments" })
        .find(({ id, reference }) => id === text || reference === text)
    );
  }

  list({ state, before, limit }: PaymentListQuery): PaymentList {
    const { accounting, books } = this.#parts;
    const uncredited = accounting
      .query({ name: "payments-open" })
      .filter((payment) => (state ?? payment.state) === payment.state);
    const hasCredited = (state ?? "paid") === "paid";
    const ids = hasCredited ? books.paymentIds({ limit, ...defined({ before }) }) : [];
    const payments = this.#merge(
      uncredited.filter(({ id }) => before === undefined || id < before),
      ids,
    );
    return {
      payments: payments.slice(0, limit),
      total: uncredited.length + (hasCredited ? books.countPayments() : 0),
    };
  }

  /** Lists one person's payments, newest first. */
  listOf(user: UserId, limit: number): readonly Payment[] {
    const { accounting, books } = this.#parts;
    return this.#merge(accounting.query({ name: "payments", user }), books.paymentIds({ user, limit })).slice(
      0,
      limit,
    );
  }

  /**
   * Yields the credited payments whose ids lie between `from` and `before`, one page at a time, newest first.
   */
  *credited(from: string, before: string): Generator<readonly Payment[]> {
    for (let end: string | undefined = before; end !== undefined;) {
      const ids: readonly PaymentId[] = this.#parts.books.paymentIds({
        from,
        before: end,
        limit: idsPerPage,
      });
      yield ids.flatMap((id) => this.find(id) ?? []);
      end = ids.length === idsPerPage ? ids.at(-1) : undefined;
    }
  }

  #merge(stored: readonly Payment[], credited: readonly PaymentId[]): Payment[] {
    const known = new Set(stored.map(({ id }) => id));
    return [...stored, ...credited.flatMap((id) => (known.has(id) ? [] : (this.find(id) ?? [])))].sort(
      newestFirst,
    );
  }

  /**
   * Works out the payment contract of an older ledger row, which does not store it. The row's reason text
   * names the provider, unless that text has been erased. This works only if exactly one contract matches.
   */
  #inferContract(id: PaymentId): ContractName {
    const { accounting, books } = this.#parts;
    const reason = books.findCommand(paymentCreditCommandId(id)).find(isMoneyRow)?.reason;
    const [only, other] = accounting
      .query({ name: "payment-contracts" })
      .filter(
        ({ provider, mode }) =>
          mode === "live" && (!reason || findPaymentProvider(provider)?.title === reason),
      );
    return only && !other ? only.name : noContract;
  }
}
