// Findings about payments on the web: their list, and their settlement by an administrator.
import type { paymentFindingRoutes } from "../routes/payment-findings.ts";
import { defined } from "../../../domain/defined.ts";
import type { Handlers } from "../../../http/handler.ts";
import { noSuchUser } from "../../../http/find-user.ts";
import type { PaymentsContext } from "../service.ts";
import { creditOf } from "../../../http/approvals/act-size.ts";
import { findingView } from "../views.ts";

export const paymentFindingHandlers: Handlers<typeof paymentFindingRoutes, PaymentsContext> = {
  "GET /api/v1/payment-findings": (deps, { query: { limit } }) => {
    const findings = deps.accounting.query({ name: "payment-findings" });
    return {
      findings: findings.slice(0, limit).map((finding) => findingView(deps, finding)),
      total: findings.length,
    };
  },

  "POST /api/v1/payment-findings/{finding}/settlement": {
    measure: (deps, { params, body }) => {
      const amount =
        body.amount ?? deps.accounting.query({ name: "payment-finding", id: params.finding })?.amount;
      return body.login === undefined || amount === undefined
        ? undefined
        : creditOf(deps, body.login, amount);
    },
    amount: ({ accounting }, { params, body }) =>
      body.login === undefined
        ? 0
        : (body.amount ?? accounting.query({ name: "payment-finding", id: params.finding })?.amount ?? 0),
    handle: (deps, { params: { finding }, body: { login, amount, reason }, by }) => {
      const { accounting } = deps;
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
