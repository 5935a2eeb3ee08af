// The API handlers of the payments feature.
import { defined } from "#domain/defined.ts";
import { isRefusal } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { userCreditSize } from "#http/approvals/request-size.ts";
import type { Handlers } from "#http/handler.ts";
import { beginCheckout } from "./checkout.ts";
import { runContractTrial } from "./contract-trial-view.ts";
import { removeContract, saveContract } from "./contracts.ts";
import { planFindingCredit, settleFinding } from "./finding-settlement.ts";
import { reversePayment } from "./manual-reversal.ts";
import { compareStatementFile } from "./payment-comparison.ts";
import { findPayment, listPayments } from "./payment-search.ts";
import { paymentProviders } from "./registry.ts";
import type { routes } from "./routes.ts";
import type { PaymentsContext } from "./service.ts";
import { advanceTestPayment } from "./test-payment.ts";
import {
  offerViews,
  toContractView,
  toFindingView,
  toMyPaymentView,
  toPaymentView,
  toProviderView,
} from "./views.ts";

export const handlers: Handlers<typeof routes, PaymentsContext> = {
  // The contracts with payment providers.

  "GET /api/v1/payment-contracts": async (context, { language }) => {
    const origin = boxOrigin(context, "outside");
    return {
      contracts: context.accounting
        .query({ name: "payment-contracts" })
        .map((contract) => toContractView(context, contract, origin, language)),
      providers: Object.entries(paymentProviders).map(([name, provider]) =>
        toProviderView(context, name, provider, language),
      ),
    };
  },

  "PUT /api/v1/payment-contracts/{contract}": async (context, { params, body, by, language }) => {
    const contract = await saveContract(context, params.contract, body, by);
    return isRefusal(contract)
      ? contract
      : toContractView(context, contract, boxOrigin(context, "outside"), language);
  },

  "DELETE /api/v1/payment-contracts/{contract}": (context, { params, by }) =>
    removeContract(context, params.contract, by),

  "POST /api/v1/payment-contracts/{contract}/trial": (context, { params: { contract }, browser, language }) =>
    runContractTrial(context, {
      contract,
      language,
      ...defined({ origin: browser.origin && boxOrigin(context, "site", browser.origin) }),
    }),

  "POST /api/v1/payment-contracts/{contract}/test-payment": async (
    context,
    { params, body, by, browser, language },
  ) => {
    const contract = await advanceTestPayment(context, params.contract, { ...body, by, browser, language });
    return isRefusal(contract)
      ? contract
      : toContractView(context, contract, boxOrigin(context, "outside"), language);
  },

  // Online payments. Operators see everybody's payments, and users see their own.

  "GET /api/v1/payments": (context, { query }) => {
    const { payments, ...rest } = listPayments(context, query);
    return { payments: payments.map((payment) => toPaymentView(context, payment)), ...rest };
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
      .map((payment) => toMyPaymentView(context, me, payment)),
    coins: context.accounting.query({ name: "tills" }).some(({ till }) => till.automatic),
    transfers: context.accounting.query({ name: "transfers" }),
  }),

  "POST /api/v1/me/payments": (context, { me, body, browser, language }) =>
    beginCheckout(context, me, body, { browser, language }),

  "POST /api/v1/me/payments/return": ({ payments }, { me }) => payments.act("await", { user: me.id }),

  // List and settle payment findings: online payments that need an administrator's decision.

  "GET /api/v1/payment-findings": (context, { query: { limit } }) => {
    const findings = context.accounting.query({ name: "payment-findings" });
    return {
      findings: findings.slice(0, limit).map((finding) => toFindingView(context, finding)),
      total: findings.length,
    };
  },

  "POST /api/v1/payment-findings/{finding}/settlement": {
    measure: (context, { params, body }) => {
      const credit = planFindingCredit(context, params.finding, body);
      return credit && userCreditSize(context, credit.login, credit.amount);
    },
    amount: (context, { params, body }) => planFindingCredit(context, params.finding, body)?.amount ?? 0,
    handle: (context, { params, body, by }) => settleFinding(context, params.finding, body, by),
  },
};

/** Maximum number of payments shown on a user's own page. */
const maxOwnPayments = 10;
