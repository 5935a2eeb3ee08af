// Finds and lists online payments for operators.

import { defined } from "#domain/defined.ts";
import type { Payment } from "#domain/money/payment.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import type { ClientAnswer } from "#http/route.ts";
import type { paymentRoutes } from "./routes/payments.ts";
import type { PaymentsContext } from "./service.ts";

/** Finds a payment of any age, by our id or the provider's. */
export function findPayment({ payments }: PaymentsContext, name: string): Payment | Refusal {
  return payments.records.search(name) ?? notFound("payment", name);
}

type PaymentsRoute = (typeof paymentRoutes)["GET /api/v1/payments"];
type PaymentsQuery = Call<PaymentsRoute>["query"];

interface PaymentPage extends Readonly<Omit<ClientAnswer<PaymentsRoute>, "payments">> {
  readonly payments: readonly Payment[];
}

/** Returns one page of payments, or only the payment that is searched for. */
export function listPayments(
  context: PaymentsContext,
  { state, search, after, limit }: PaymentsQuery,
): PaymentPage {
  if (search !== undefined) {
    const found = findPayment(context, search);
    const payments = isRefusal(found) || (state ?? found.state) !== found.state ? [] : [found];
    return { payments, total: payments.length };
  }
  // Fetch one extra row to learn whether there is a next page.
  const { payments, total } = context.payments.records.list({
    limit: limit + 1,
    ...defined({ state, before: after }),
  });
  const page = payments.slice(0, limit);
  const next = payments.length > limit ? page.at(-1)?.id : undefined;
  return { payments: page, total, ...defined({ next }) };
}
