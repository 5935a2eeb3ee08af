// Queries about payments on the web.

import type { ContractName, PaymentId, UserId } from "#domain/ids.ts";
import type { Payment, PaymentContract } from "#domain/money/payment.ts";
import type { PaymentFinding } from "#domain/money/payment-finding.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { emptyInScope, recordInScope, recordsInScope } from "../scope-rules.ts";

export interface PaymentQueries {
  "payment-contracts": { input: object; answer: readonly PaymentContract[] };
  "payment-contract": { input: { contract: ContractName }; answer: PaymentContract | undefined };
  /** Encrypted, by the provider's field name. Empty on an observer. */
  "payment-secrets": { input: { contract: ContractName }; answer: Readonly<Record<string, string>> };
  /** One payment. A credited payment is found only if `user` is given. */
  payment: { input: { id: PaymentId; user?: UserId }; answer: Payment | undefined };
  /** Newest first. Finished payments are kept for some weeks. */
  payments: { input: { user?: UserId }; answer: readonly Payment[] };
  /** Online payments that have not been credited to a user's account. */
  "payments-open": { input: object; answer: readonly Payment[] };
  /** Oldest first. */
  "payment-findings": { input: object; answer: readonly PaymentFinding[] };
  "payment-finding": { input: { id: string }; answer: PaymentFinding | undefined };
}

export const paymentQueries: QueryTable<PaymentQueries> = {
  "payment-contracts": { answer: (state) => [...state.scan("/q/contract/")], scope: "unscoped" },
  "payment-contract": {
    answer: (state, query) => state.get(keys.contract(query.contract)),
    scope: "unscoped",
  },
  "payment-secrets": {
    answer: (state, query) => state.get(keys.contractSecrets(query.contract)) ?? {},
    scope: "unscoped",
  },
  payment: {
    answer: (state, query) =>
      state.get(keys.payment(query.id)) ??
      (query.user === undefined ? undefined : state.get(keys.paid(query.user, query.id))),
    scope: recordInScope,
  },
  payments: { answer: listPayments, scope: recordsInScope },
  "payments-open": { answer: (state) => [...state.scan("/q/payment/")], scope: recordsInScope },
  "payment-findings": {
    answer: (state) => [...state.scan("/q/payment-finding/")].sort((a, b) => a.at - b.at),
    scope: emptyInScope,
  },
  "payment-finding": {
    answer: (state, query) => state.get(keys.paymentFinding(query.id)),
    scope: { filter: () => undefined },
  },
};

function listPayments(state: StateReader, { user }: QueryOf<PaymentQueries, "payments">): Payment[] {
  const paid = state.scan(user === undefined ? "/q/paid/" : (`/q/paid/${user}/` as "/q/paid/"));
  const uncredited = [...state.scan("/q/payment/")].filter(
    (payment) => user === undefined || payment.user === user,
  );
  return [...paid, ...uncredited].sort((a, b) => b.at - a.at);
}
