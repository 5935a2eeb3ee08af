// Money that keeps a person's record from being erased or removed: credit, a debt, a reservation, an open payment.
import { isPaymentOver, type Payment } from "./payment.ts";
import { type Refusal, refuse } from "./refusal.ts";

export interface OpenMoney {
  /** Own money; below 0 a debt. Granted money is no obstacle: it lapses when the account is closed. */
  readonly own: number;
  readonly reserved: number;
  /** Set aside for boxes. */
  readonly lent: number;
  /** Payments on the web, in any state. */
  readonly payments: readonly Payment[];
}

/** Says whether real money may still come of a payment, or has come and is not credited. */
export const isOpenPayment = (payment: Payment, now: number): boolean => {
  const { mode, state, settledAt } = payment;
  if (state === "doubt") return mode === "live" && settledAt === undefined;
  return mode === "live" && (state === "open" || state === "pending") && !isPaymentOver(payment, now);
};

/** Names the first thing that has to be settled before a person can be erased. undefined: there is none. */
export function refusesOpenMoney(
  name: string,
  { own, reserved, lent, payments }: OpenMoney,
  now: number,
): Refusal | undefined {
  const open = payments.find((payment) => isOpenPayment(payment, now));
  if (own < 0) return refuse("credit-left", { balance: own, name, debt: -own });
  if (open) return refuse("credit-left", { balance: own, name, payment: open.id, total: open.amount });
  if (own > 0) return refuse("credit-left", { balance: own });
  if (reserved > 0) return refuse("credit-left", { balance: own, reserved });
  return lent > 0 ? refuse("credit-left", { balance: own, lent }) : undefined;
}
