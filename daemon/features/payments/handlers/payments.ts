// Payments on the web: everybody's for operators, and the caller's own.
import { compareStatementFile } from "../payment-comparison.ts";
import { myPaymentView, offerViews, paymentView } from "../views.ts";
import type { paymentRoutes } from "../routes/payments.ts";
import { defined } from "../../../domain/defined.ts";

import type { Payment } from "../../../domain/payment.ts";
import { hasPermission } from "../../../domain/permissions.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { say } from "../../../words/index.ts";
import type { Handlers } from "../../../http/handler.ts";
import { publicOrigin } from "../../network/index.ts";
import { reversePayment } from "../reversal.ts";
import type { PaymentsContext } from "../service.ts";

export const paymentHandlers: Handlers<typeof paymentRoutes, PaymentsContext> = {
  "GET /api/v1/payments": async (deps, { query: { state, search, after, limit } }) => {
    if (search !== undefined) {
      const found = paymentNamed(deps, search);
      const payments =
        isRefusal(found) || (state ?? found.state) !== found.state ? [] : [paymentView(deps, found)];
      return { payments, total: payments.length };
    }
    // One more than asked for tells of a next page.
    const { payments, total } = deps.payments.records.list({
      limit: limit + 1,
      ...defined({ state, before: after }),
    });
    const page = payments.slice(0, limit);
    const next = payments.length > limit ? page.at(-1)?.id : undefined;
    return { payments: page.map((payment) => paymentView(deps, payment)), total, ...defined({ next }) };
  },

  "GET /api/v1/payments/{payment}": async (deps, { params }) => {
    const payment = paymentNamed(deps, params.payment);
    return isRefusal(payment) ? payment : paymentView(deps, payment);
  },

  "POST /api/v1/payments/{payment}/question": async (deps, { params }) => {
    const payment = paymentNamed(deps, params.payment);
    if (isRefusal(payment)) return payment;
    const { id, user } = payment;
    const outcome = await deps.payments.act("ask", { payment: id, user });
    return isRefusal(outcome) ? outcome : paymentView(deps, deps.payments.records.find(id, user) ?? payment);
  },

  "POST /api/v1/payments/{payment}/reversal": async (deps, { params, body, by }) => {
    const payment = paymentNamed(deps, params.payment);
    return isRefusal(payment) ? payment : reversePayment(deps, payment, body, by);
  },

  "POST /api/v1/payment-contracts/{contract}/statement": (deps, { params, document, language }) =>
    compareStatementFile(deps, params.contract, document, language),

  "GET /api/v1/me/payments": (deps, { me }) => ({
    ways: offerViews(deps, me),
    payments: deps.payments.records
      .listOf(me.id, mostMine)
      .map((payment) => myPaymentView(deps, payment, deps.clock.now())),
    coins: deps.accounting.query({ name: "tills" }).some(({ till }) => till.automatic),
    transfers: deps.accounting.query({ name: "transfers" }),
  }),

  "POST /api/v1/me/payments": async (deps, { me, body: { contract, amount }, browser, language }) => {
    const isOffered = deps.payments
      .offers(me, hasPermission(me, "settings.change"))
      .some(({ name }) => name === contract);
    const origin = browser.origin ?? publicOrigin(deps);
    if (!isOffered || origin === undefined) return refuse("payment-off");
    const notified = publicOrigin(deps) ?? origin;
    const purpose = say(language, "payment.purpose");
    return deps.payments.act("begin", { user: me.id, contract, amount, origin, notified, purpose, language });
  },

  "POST /api/v1/me/payments/return": ({ payments }, { me }) => payments.act("await", { user: me.id }),
};

/** Payments of one person on their page. */
const mostMine = 10;

/** Finds a payment of any age, by our id or the provider's. */
function paymentNamed({ payments }: PaymentsContext, name: string): Payment | Refusal {
  return payments.records.search(name) ?? refuse("no-such-thing", { kind: "payment", name });
}
