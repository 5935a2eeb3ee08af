// Commands that move money: credit, grants, payments on the web, refunds, tills and vouchers.
import type { BookCorrection } from "../domain/book-mistakes.ts";
import type {
  ContractName,
  OrderId,
  PaymentId,
  ReservationId,
  RowId,
  TillName,
  UserId,
} from "../domain/ids.ts";
import type { GrantPlan, GrantPlans } from "../domain/grant-plan.ts";
import type { Money } from "../domain/money.ts";
import type { Payment, PaymentContract, RefundRequest } from "../domain/payment.ts";
import type { NewPaymentFinding } from "../domain/payment-finding.ts";
import type { Amounts, PayForm, Till, TillState, UnclaimedCash } from "../domain/till.ts";
import type { VatRule } from "../domain/vat.ts";
import type { VoucherBatch } from "../domain/voucher.ts";
import type { SeenVersion } from "./seen-version.ts";

/** Till at which a payment is made, and its form. */
export interface PayingTill {
  readonly name: TillName;
  readonly form: PayForm;
}

export interface MoneyCommandTypes {
  /**
   * `alone`: by a box that is cut off, which tells the balance as far as it knows. `till`: paid at a till, whose receipt is answered. `after`: number of the last receipt that its box gave or reserved.
   */
  "top-up": [
    { user: UserId; amount: Money; reason: string; till?: PayingTill; after?: number },
    { balance: Money; alone?: true; receipt?: string },
  ];
  /** `own`: granted money is neither taken nor restored, as for a purchase at a machine or an imported balance. */
  adjust: [{ user: UserId; amount: Money; reason: string; own?: true }, { balance: Money }];
  /** Gives money that ends on the day `next`, and is never paid out. */
  "grant-credit": [
    { user: UserId; amount: Money; next: string; zone: string; reason: string },
    { balance: Money },
  ];
  /** Takes back a grant of which nothing was spent. */
  "take-back-grant": [
    { user: UserId; amount: Money; next: string; zone: string; reason: string },
    { balance: Money },
  ];
  /** Books regular grants, and ends of grants, of people for whom they are due. */
  "book-grants": [{ users: readonly UserId[] }, { done: true }];
  /** Sets the regular grant of a group's people. Without a plan: nothing any more. */
  "set-grant-plan": [{ group: string; plan?: Omit<GrantPlan, "group"> }, GrantPlans];
  /**
   * Gives back what was charged for a job, or a part of it: once, under an id of its own (decide/refund.ts). Without `pages` they are the
   * share of `amount` in the price. `order`: the charge is that of an order of the print room.
   */
  refund: [
    {
      user: UserId;
      reservation: ReservationId;
      amount: Money;
      reason: string;
      pages?: number;
      colorPages?: number;
      order?: OrderId;
    },
    { balance: Money },
  ];

  /** Adds or changes a contract with a provider of payments. `secrets`: sealed, by the provider's fields; those not given stay. */
  "set-payment-contract": [
    {
      contract: Pick<PaymentContract, "name" | "provider"> &
        Partial<Omit<PaymentContract, "offered"> & { offered: boolean }>;
      secrets?: Readonly<Record<string, string>>;
    } & SeenVersion,
    PaymentContract,
  ];
  "remove-payment-contract": [{ contract: ContractName }, { done: true }];
  "begin-payment": [{ payment: Payment }, Payment];
  /** Records what the provider says of a payment that it does not call paid. A credited one stays as it is. */
  "change-payment": [
    { payment: PaymentId; change: Partial<Omit<Payment, "id" | "user" | "amount" | "mode">> },
    Payment,
  ];
  /** Credits a payment, once, under the id that follows from it (`creditOf`). */
  "credit-payment": [{ payment: PaymentId; user: UserId; amount: Money; reason: string }, { balance: Money }];
  /**
   * The provider took money back: `total` of this payment in all. What is spent already is owed. A lower total than before gives credit
   * back, under the id of the next round (`reversalRound`). Without an id it books nothing, and is refused unless `total` is booked.
   * `after`: the payment's `confirmations` before the provider was asked. An act that a later confirmation has overtaken is refused.
   */
  "reverse-payment": [
    { payment: PaymentId; user: UserId; total: Money; reason: string; after?: number },
    { balance: Money },
  ];
  "record-payment-finding": [{ finding: NewPaymentFinding }, { done: true }];
  "withdraw-payment-finding": [{ finding: string }, { done: true }];
  /** With `user` the payment is credited to that person; `amount` is needed where the finding has none. */
  "settle-payment-finding": [
    { finding: string; user?: UserId; amount?: Money; reason: string },
    { balance?: Money },
  ];
  "request-refund": [
    { user: UserId; request: Omit<RefundRequest, "at" | "decision" | "user"> },
    RefundRequest,
  ];
  /** `amount` 0: refused, unless it is `granted` for the pages alone. `title`: of the document, for the message to its owner. */
  "decide-refund": [
    {
      user: UserId;
      reservation: ReservationId;
      amount: Money;
      pages?: number;
      reason: string;
      title?: string;
      granted?: true;
      order?: OrderId;
    },
    RefundRequest,
  ];
  /** Pays a user their credit; `reason` is the reference of the payment. */
  "pay-out": [{ user: UserId; amount: Money; reason: string }, { balance: Money }];
  /** Ends a debt, or a part of it. `reason`: the reference of the payment, or why it is written off. */
  "settle-debt": [
    { user: UserId; amount: Money; how: "paid" | "written-off"; reason: string },
    { balance: Money },
  ];
  transfer: [{ user: UserId; to: UserId; amount: Money; reason: string }, { balance: Money }];
  /** Lets people give credit to each other, or not. */
  "set-transfers": [{ open: boolean }, { done: true }];
  "set-till": [{ till: Omit<Till, "version"> } & SeenVersion, Till];
  "remove-till": [{ till: TillName }, { done: true }];
  /** `float`: cash in the till as its cashier begins. `topped`: the part of it that the accountant added since the count. */
  "open-till": [{ till: TillName; float: Money; topped?: Money }, TillState];
  /** Pays in to the accountant. */
  "empty-till": [{ till: TillName; amounts: Amounts }, TillState];
  /** `left`: cash that stays in the till; the rest goes to the accountant. */
  "close-till": [{ till: TillName; counted: Amounts; left: Money }, TillState];
  /** Money fell into an automatic till, and its box does not know whose it is. */
  "report-unclaimed": [{ till: TillName; unclaimed: UnclaimedCash }, { done: true }];
  /** Closes days, months and years that are over. */
  "close-till-periods": [{ till: TillName }, { done: true }];
  /** A receipt is printed or mailed. `first`: it is no duplicate. */
  "hand-out-receipt": [{ till: TillName; payment: RowId }, { first: boolean }];
  /** Takes a payment back, once, under an id of its own. */
  "take-back": [
    { till: TillName; payment: RowId; reason?: string; after?: number },
    { balance: Money; receipt: string },
  ];
  /** Gives credit back in cash. */
  "pay-out-cash": [
    { till: TillName; user: UserId; amount: Money; reason: string; after?: number },
    { balance: Money; receipt: string },
  ];
  "set-vat": [{ vat: Pick<VatRule, "due" | "permille"> } & SeenVersion, VatRule];
  /** Appends a correcting entry for each of these rows that has none. */
  "correct-books": [{ corrections: readonly BookCorrection[] }, { corrected: number }];
  /** `index`: hash of a card's code, which only the boxes of this site can make. */
  "add-vouchers": [
    {
      batch: Omit<VoucherBatch, "count" | "madeAt" | "by" | "ended">;
      cards: readonly { readonly index: string; readonly amount: Money; readonly endsAt?: number }[];
    },
    VoucherBatch,
  ];
  /** Its cards are worth nothing any more. */
  "end-vouchers": [{ batch: string }, VoucherBatch];
  /** Turns all money of a visit into one card of the batch, which begins with its first. */
  "give-voucher": [
    { user: UserId; batch: Pick<VoucherBatch, "id" | "title">; voucher: string },
    { amount: Money },
  ];
  "redeem-voucher": [{ user: UserId; voucher: string }, { balance: Money; amount: Money }];
}
