// Payments on the web: the contract of a site with a provider, and each payment from its beginning to its end.
import type { BoxId, ContractName, PaymentId, UserId } from "./ids.ts";
import type { Money } from "./money.ts";
import { hourMs, minuteMs, secondMs } from "./time-units.ts";

/** `activation`: the last trial that PayFiP asks for. Only `live` moves money. */
export const paymentModes = ["test", "activation", "live"] as const;
export type PaymentMode = (typeof paymentModes)[number];

export interface PaymentContract {
  readonly name: ContractName;
  /** Name on the button. Absent: the provider's. */
  readonly title?: string;
  /** Provider, by its name in `daemon/features/payments/registry.ts`. */
  readonly provider: string;
  /** Site whose people pay by it. Absent: everybody whose site has no contract of its own. */
  readonly site?: string;
  readonly mode: PaymentMode;
  /** Settings that are no secret, by the names of the provider's fields. */
  readonly fields: Readonly<Record<string, string>>;
  /** Amounts offered as buttons. */
  readonly amounts: readonly Money[];
  readonly offered?: true;
  readonly version?: number;
  /** Time of the last change, ms since 1970. */
  readonly changedAt?: number;
}

/** `pending`: the bank is still to say. `doubt`: the provider reports something else than was asked for. */
export const paymentStates = ["open", "pending", "paid", "refused", "canceled", "expired", "doubt"] as const;
export type PaymentState = (typeof paymentStates)[number];

/** Difference between a payment and what its provider reports; `account`: its owner's account is gone. */
export type PaymentDoubt = "amount" | "currency" | "mode" | "payment" | "account";

export interface Payment {
  readonly id: PaymentId;
  readonly contract: ContractName;
  readonly mode: PaymentMode;
  readonly user: UserId;
  readonly amount: Money;
  readonly state: PaymentState;
  /** Box that began it, and asks the provider first. */
  readonly box: BoxId;
  /** Beginning, and the time until which people can pay, ms since 1970. */
  readonly at: number;
  readonly until: number;
  /** Provider's own id of it. */
  readonly reference?: string;
  /** Provider's page for it. */
  readonly page?: string;
  readonly endedAt?: number;
  readonly doubt?: PaymentDoubt;
  /** Amount that the provider reports, where it is another. */
  readonly reported?: Money;
  /** Amount that the provider took back since. */
  readonly reversed?: Money;
  /** Reversed total that an administrator booked: no report of the provider lowers it. */
  readonly reversedByHand?: Money;
  /** Number of times that the reversed total went down. */
  readonly reinstatements?: number;
  /** Time of the last change of the reversed total, ms since 1970. */
  readonly reversedAt?: number;
  /** Number of notifications after which the reversed total was found right. */
  readonly confirmations?: number;
  /** Time at which an administrator dealt with its doubt. */
  readonly settledAt?: number;
}

/** `not-here`: paid there, not credited here. `not-there`: credited here, on a day of the statement, and not in it. */
export const differenceKinds = ["not-here", "not-there", "amount"] as const;

/** Report of a provider about a payment, signed or asked for. */
export interface PaymentReport {
  /** Our id of it, as the provider has it. */
  readonly payment: string;
  readonly state: Exclude<PaymentState, "doubt">;
  readonly amount: Money;
  readonly currency: string;
  readonly mode: PaymentMode;
  /** Net total that the provider has taken back by now; it can go down. Absent: this report does not say, which is not 0. */
  readonly reversed?: Money;
}

type Verdict = Pick<Payment, "state" | "doubt" | "reported">;

/** State of a payment by its provider's report. Another amount, currency or mode is never believed. */
export function judgePayment(
  payment: Pick<Payment, "id" | "amount" | "mode">,
  report: PaymentReport,
  currency: string,
): Verdict {
  if (report.state !== "paid") return { state: report.state };
  if (report.payment !== payment.id) return { state: "doubt", doubt: "payment" };
  if (report.mode !== payment.mode) return { state: "doubt", doubt: "mode" };
  if (report.currency.toUpperCase() !== currency) return { state: "doubt", doubt: "currency" };
  if (report.amount !== payment.amount) return { state: "doubt", doubt: "amount", reported: report.amount };
  return { state: "paid" };
}

/** Says whether a credited payment was canceled before its capture: it is no longer paid, and its whole amount has gone back. */
export const isPaymentUndone = (
  payment: Pick<Payment, "id" | "amount" | "mode" | "state">,
  report: PaymentReport,
): boolean =>
  payment.state === "paid" &&
  payment.mode === "live" &&
  report.state !== "paid" &&
  report.payment === payment.id &&
  report.mode === payment.mode &&
  (report.reversed ?? 0) >= payment.amount;

/** Banks answer for a debit within two weeks. */
const debitMs = 14 * 24 * hourMs;
/** A result may come a moment after the page's end. */
const lateMs = 10 * minuteMs;

/** Card holders dispute for 120 days and more, and a direct debit can be recalled for 13 months. */
export const reviewedForMs = 400 * 24 * hourMs;

/** Says whether a payment can no longer be made, though the provider has not said so. */
export const isPaymentOver = ({ state, until }: Pick<Payment, "state" | "until">, now: number): boolean =>
  (state === "open" && now >= until + lateMs) || (state === "pending" && now >= until + debitMs);

/**
 * Pause between two questions to the provider, ms. `waitingSince`: its owner came back from the provider's page, and looks at their credit.
 * `elsewhere`: another box asks first, and this one only if that is away.
 */
export function paymentPauseMs(
  { state, until }: Pick<Payment, "state" | "until">,
  now: number,
  { waitingSince, elsewhere }: { readonly waitingSince: number | undefined; readonly elsewhere: boolean },
): number {
  if (waitingSince !== undefined && Math.abs(now - waitingSince) < minuteMs) return 3 * secondMs;
  const isSlow = state === "pending" || now > until + 24 * hourMs;
  return (isSlow ? hourMs : 30 * secondMs) * (elsewhere ? 4 : 1);
}

/** A user's request to get money back for a print. One for each charge, as a charge is refunded once. */
export interface RefundRequest {
  readonly reservation: string;
  readonly job: string;
  readonly user: UserId;
  /** Pages that are to be paid back, of those that were printed. */
  readonly pages: number;
  readonly printed: number;
  /** Amount that they cost. */
  readonly amount: Money;
  readonly reason: string;
  readonly at: number;
  readonly decision?: {
    readonly amount: Money;
    readonly pages?: number;
    /** Granted for its pages, which cost nothing. Otherwise an amount of 0 is a refusal. */
    readonly granted?: true;
    readonly reason: string;
    readonly by: string;
    readonly at: number;
  };
}
