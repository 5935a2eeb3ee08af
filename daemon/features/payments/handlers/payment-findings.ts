// Handlers that list and settle payment findings: online payments that need an administrator's decision.

import { defined } from "../../../domain/defined.ts";
import { userCreditSize } from "../../../http/approvals/request-size.ts";
import { noSuchUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { paymentFindingRoutes } from "../routes/payment-findings.ts";
import type { PaymentsContext } from "../service.ts";
import { toFindingView } from "../views.ts";

export const paymentFindingHandlers: Handlers<typeof paymentFindingRoutes, PaymentsContext> = {
  "GET /api/v1/payment-findings": (context, { query: { limit } }) => {
    const findings = context.accounting.query({ name: "payment-findings" });
    return {
      findings: findings.slice(0, limit).map((finding) => toFindingView(context, finding)),
      total: findings.length,
    };
  },

  "POST /api/v1/payment-findings/{finding}/settlement": {
    measure: (context, { params, body }) => {
      const amount =
        body.amount ?? context.accounting.query({ name: "payment-finding", id: params.finding })?.amount;
      return body.login === undefined || amount === undefined
        ? undefined
        : userCreditSize(context, body.login, amount);
    },
    amount: ({ accounting }, { params, body }) =>
      body.login === undefined
        ? 0
        : (body.amount ?? accounting.query({ name: "payment-finding", id: params.finding })?.amount ?? 0),
    handle: (context, { params: { finding }, body: { login, amount, reason }, by }) => {
      const { accounting } = context;
      const user = login === undefined ? undefined : accounting.query({ name: "user-by-login", login });
      if (login !== undefined && !user) return noSuchUser(login);
      return accounting.execute({
        name: "settle-payment-finding",
        by,
        finding,
        reason,
        ...defined({ user: user?.id, amount }),
      });
    },
  },
};
