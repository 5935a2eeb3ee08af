// Reads Stripe's sessions, charges, refunds and disputes, and knows its currencies. Nothing here makes a request.
import { type Money, money, rounded, unit } from "../../../domain/money.ts";
import type { PaymentReport } from "../../../domain/payment.ts";
import { fromMinorUnits, minorUnit } from "../amounts.ts";
import { type JsonObject, objectIn, objectsIn, textIn } from "../json.ts";
import { meaningOf, UnreadableAnswer } from "../provider.ts";

// By docs.stripe.com/currencies. HUF and TWD have two decimals in charges.
const zeroDecimals = "BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF".split(" ");
/** Their last digit has to be 0. */
const threeDecimals = "BHD JOD KWD OMR TND".split(" ");
/** Written with two decimals, which have to be 00. */
const wholeOnly = ["ISK", "UGX"];
const leastAmounts: Readonly<Record<string, number>> = {
  AED: 2,
  CZK: 15,
  DKK: 2.5,
  GBP: 0.3,
  HKD: 4,
  HUF: 175,
  JPY: 50,
  KRW: 50,
  MXN: 10,
  MYR: 2,
  NOK: 3,
  PLN: 2,
  RON: 2,
  SEK: 3,
  THB: 10,
};

export const stripeDecimals = (currency: string): number =>
  zeroDecimals.includes(currency) ? 0 : threeDecimals.includes(currency) ? 3 : 2;

export const stripeStep = (currency: string): Money =>
  minorUnit(zeroDecimals.includes(currency) || wholeOnly.includes(currency) ? 0 : 2);

/** Least amount by Stripe's table. An account that settles in another currency may have a higher one. */
export const stripeLeast = (currency: string): Money =>
  money(Math.max(Math.round((leastAmounts[currency] ?? 0.5) * unit), stripeStep(currency)));

function currencyOf({ currency }: JsonObject): string {
  if (typeof currency !== "string" || !/^[a-z]{3}$/i.test(currency))
    throw new UnreadableAnswer("currency", currency);
  return currency.toUpperCase();
}

function reportOf(
  object: JsonObject,
  amount: unknown,
  payment: string,
  state: PaymentReport["state"],
): PaymentReport {
  const { livemode } = object;
  if (typeof livemode !== "boolean") throw new UnreadableAnswer("livemode", livemode);
  const currency = currencyOf(object);
  return {
    payment,
    state,
    amount: fromMinorUnits(amount, stripeDecimals(currency)),
    currency,
    mode: livemode ? "live" : "test",
  };
}

/** States of a session that is complete and unpaid, by its payment intent. */
const debitStates: Readonly<Record<string, PaymentReport["state"]>> = {
  processing: "pending",
  requires_action: "pending",
  requires_capture: "pending",
  requires_confirmation: "pending",
  // The session follows a moment later.
  succeeded: "pending",
  requires_payment_method: "refused",
  canceled: "canceled",
};

function stateOfSession({
  status,
  payment_status: paymentStatus,
  payment_intent: intent,
}: JsonObject): PaymentReport["state"] {
  if (meaningOf("payment_status", paymentStatus, { paid: true, unpaid: false })) return "paid";
  // After a refused card the session stays open for another.
  if (status !== "complete")
    return meaningOf("status", status, { open: "open", expired: "expired" } as const);
  const intentStatus = objectIn(intent)["status"];
  return intentStatus === undefined
    ? "pending"
    : meaningOf("payment_intent.status", intentStatus, debitStates);
}

export const readSession = (session: JsonObject): PaymentReport =>
  reportOf(session, session["amount_total"], textIn(session["client_reference_id"]), stateOfSession(session));

/** Report of a charge that has been refunded or disputed, and so was paid. */
export const readCharge = (charge: JsonObject, payment: string): PaymentReport =>
  reportOf(charge, charge["amount"], payment, "paid");

/** A refund counts from its order on, and no longer once it has failed. */
const refundCounts = {
  pending: true,
  requires_action: true,
  succeeded: true,
  failed: false,
  canceled: false,
};

function refundedOf({ refunds, amount_refunded: total }: JsonObject, decimals: number): number {
  const listed = objectsIn(objectIn(refunds)["data"]);
  if (listed.length === 0 || objectIn(refunds)["has_more"] === true) return fromMinorUnits(total, decimals);
  return listed
    .filter(({ status }) => meaningOf("refund.status", status, refundCounts))
    .reduce((sum, { amount }) => sum + fromMinorUnits(amount, decimals), 0);
}

/** `warning_…` are inquiries, which move no money. `if-listed`: only where the dispute lists a withdrawal. */
const disputeWithdraws = {
  warning_needs_response: "no",
  warning_under_review: "no",
  warning_closed: "no",
  won: "no",
  prevented: "if-listed",
  needs_response: "yes",
  under_review: "yes",
  appeal_needs_response: "yes",
  appeal_under_review: "yes",
  lost: "yes",
} as const;

/** A dispute that is partly won is `lost`, and lists what came back. That list may be in the account's currency, so only its ratio counts. */
function withdrawnBy(dispute: JsonObject, currency: string): number {
  const withdraws = meaningOf("dispute.status", dispute["status"], disputeWithdraws);
  if (withdraws === "no") return 0;
  if (currencyOf(dispute) !== currency) throw new UnreadableAnswer("dispute.currency", dispute["currency"]);
  const amount = fromMinorUnits(dispute["amount"], stripeDecimals(currency));
  const movements = objectsIn(dispute["balance_transactions"]).map((movement) => Number(movement["amount"]));
  if (!movements.every(Number.isSafeInteger))
    throw new UnreadableAnswer("dispute.balance_transactions", movements);
  const withdrawal = -Math.min(0, ...movements);
  if (withdrawal === 0) return withdraws === "yes" ? amount : 0;
  const net = Math.max(0, -movements.reduce((sum, movement) => sum + movement, 0));
  if (net >= withdrawal) return amount;
  const step = stripeStep(currency);
  return rounded(BigInt(amount) * BigInt(net), BigInt(withdrawal) * BigInt(step)) * step;
}

/** Net total that refunds and disputes have taken from a payment. Fees, and what is disputed beyond the payment, are the site's loss. */
export function reversedOf(
  { amount, currency }: PaymentReport,
  charge: JsonObject,
  disputes: readonly JsonObject[],
): Money {
  const total = disputes.reduce(
    (sum, dispute) => sum + withdrawnBy(dispute, currency),
    refundedOf(charge, stripeDecimals(currency)),
  );
  return money(Math.min(total, amount));
}
