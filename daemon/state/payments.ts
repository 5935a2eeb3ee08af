// Answers questions about payments on the web, about money that is given back, and about orders of the print room.
import { unreachable } from "../domain/bug.ts";
import type { Payment } from "../domain/payment.ts";
import { keys } from "./keys.ts";
import type { Answer, Query } from "./queries.ts";
import type { StateReader } from "./reader.ts";

const names = [
  "payment-contracts",
  "payment-contract",
  "payment-secrets",
  "payment",
  "payments",
  "payments-open",
  "payment-findings",
  "payment-finding",
  "refund-requests",
  "transfers",
  "print-room",
  "orders",
] as const;
export type PaymentQuery = Query<(typeof names)[number]>;

export const isPaymentQuery = (query: Query): query is PaymentQuery =>
  names.some((name) => name === query.name);

export function paymentQuestion(query: PaymentQuery, state: StateReader): Answer<PaymentQuery["name"]> {
  switch (query.name) {
    case "payment-contracts":
      return [...state.scan("/q/contract/")];
    case "payment-contract":
      return state.get(keys.contract(query.contract));
    case "payment-secrets":
      return state.get(keys.contractSecrets(query.contract)) ?? {};
    case "payment":
      return (
        state.get(keys.payment(query.id)) ??
        (query.user === undefined ? undefined : state.get(keys.paid(query.user, query.id)))
      );
    case "payments":
      return paymentsOf(state, query);
    case "payments-open":
      return [...state.scan("/q/payment/")];
    case "payment-findings":
      return [...state.scan("/q/payment-finding/")].sort((a, b) => a.at - b.at);
    case "payment-finding":
      return state.get(keys.paymentFinding(query.id));
    case "refund-requests":
      return [...state.scan("/q/refund/")].sort((a, b) => b.at - a.at);
    case "transfers":
      return state.get(keys.transfers)?.open ?? false;
    case "print-room":
      return state.get(keys.printRoom);
    case "orders":
      return [...state.scan("/q/order/")]
        .filter(({ user }) => query.user === undefined || user === query.user)
        .sort((a, b) => b.at - a.at);
    default:
      return unreachable(query);
  }
}

function paymentsOf(state: StateReader, { user }: Query<"payments">): Payment[] {
  const paid = state.scan(user === undefined ? "/q/paid/" : (`/q/paid/${user}/` as "/q/paid/"));
  const others = [...state.scan("/q/payment/")].filter(
    (payment) => user === undefined || payment.user === user,
  );
  return [...paid, ...others].sort((a, b) => b.at - a.at);
}
