// Handlers for online payments. Operators see everybody's payments, and users see their own.

import { defined } from "../../../domain/defined.ts";
import type { Payment } from "../../../domain/payment.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { hasPermission } from "../../../domain/role-permissions.ts";
import type { Handlers } from "../../../http/handler.ts";
import { say } from "../../../words/index.ts";
import { publicOrigin } from "../../network/index.ts";
import { reversePayment } from "../manual-reversal.ts";
import { compareStatementFile } from "../payment-comparison.ts";
import type { paymentRoutes } from "../routes/payments.ts";
import type { PaymentsContext } from "../service.ts";
import { offerViews, toMyPaymentView, toPaymentView } from "../views.ts";

export const paymentHandlers: Handlers<typeof paymentRoutes, PaymentsContext> = {
  "GET /api/v1/payments": async (context, { query: { state, search, after, limit } }) => {
    if (search !== undefined) {
      const found = findPayment(context, search);
      const payments =
        isRefusal(found) || (state ?? found.state) !== found.state ? [] : [toPaymentView(context, found)];
      return { payments, total: payments.length };
    }
    // Fetch one extra row to learn whether there is a next page.
    const { payments, total } = context.payments.records.list({
      limit: limit + 1,
      ...defined({ state, before: after }),
    });
    const page = payments.slice(0, limit);
    const next = payments.length > limit ? page.at(-1)?.id : undefined;
    return { payments: page.map((payment) => toPaymentView(context, payment)), total, ...defined({ next }) };
  },

  "GET /api/v1/payments/{payment}": async (context, { params }) => {
    const payment = findPayment(context, params.payment);
    return isRefusal(payment) ? payment : toPaymentView(context, payment);
  },

  "POST /api/v1/payments/{payment}/question": async (context, { params }) => {
    const payment = findPayment(context, params.payment);
    if (isRefusal(payment)) return payment;
    const { id, user } = payment;
    const outcome = await context.payments.act("ask", { payment: id, user });
    return isRefusal(outcome)
      ? outcome
      : toPaymentView(context, context.payments.records.find(id, user) ?? payment);
  },

  "POST /api/v1/payments/{payment}/reversal": async (context, { params, body, by }) => {
    const payment = findPayment(context, params.payment);
    return isRefusal(payment) ? payment : reversePayment(context, payment, body, by);
  },

  "POST /api/v1/payment-contracts/{contract}/statement": (context, { params, document, language }) =>
    compareStatementFile(context, params.contract, document, language),

  "GET /api/v1/me/payments": (context, { me }) => ({
    ways: offerViews(context, me),
    payments: context.payments.records
      .listOf(me.id, maxOwnPayments)
      .map((payment) => toMyPaymentView(context, payment, context.clock.now())),
    coins: context.accounting.query({ name: "tills" }).some(({ till }) => till.automatic),
    transfers: context.accounting.query({ name: "transfers" }),
  }),

  "POST /api/v1/me/payments": async (context, { me, body: { contract, amount }, browser, language }) => {
    const isOffered = context.payments
      .offers(me, hasPermission(me, "settings.change"))
      .some(({ name }) => name === contract);
    const origin = browser.origin ?? publicOrigin(context);
    if (!isOffered || origin === undefined) return refuse("payment-off");
    const notified = publicOrigin(context) ?? origin;
    const purpose = say(language, "payment.purpose");
    return context.payments.act("begin", {
      user: me.id,
      contract,
      amount,
      origin,
      notified,
      purpose,
      language,
    });
  },

  "POST /api/v1/me/payments/return": ({ payments }, { me }) => payments.act("await", { user: me.id }),
};

/** Maximum number of payments shown on a user's own page. */
const maxOwnPayments = 10;

/** Finds a payment of any age, by our id or the provider's. */
function findPayment({ payments }: PaymentsContext, name: string): Payment | Refusal {
  return payments.records.search(name) ?? refuse("no-such-thing", { kind: "payment", name });
}
