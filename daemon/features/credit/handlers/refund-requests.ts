// Refunds that users ask for, and their decision by an operator.
import { decideRefund, myView, planDecision, requestRefund, requestView } from "../refund-requests.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { refundRequestRoutes } from "../routes/refund-requests.ts";
import type { Handlers } from "../../../http/handler.ts";

export const refundRequestHandlers: Handlers<typeof refundRequestRoutes> = {
  "GET /api/v1/me/refund-requests": (deps, { me }) => ({
    requests: deps.accounting
      .query({ name: "refund-requests" })
      .filter(({ user }) => user === me.id)
      .map((request) => myView(deps, request)),
  }),

  "POST /api/v1/me/refund-requests": async (deps, { me, body, by }) => {
    const request = await requestRefund(deps, me.id, body, by);
    return isRefusal(request) ? request : myView(deps, request);
  },

  "GET /api/v1/refund-requests": (deps) => ({
    requests: deps.accounting
      .query({ name: "refund-requests" })
      .flatMap((request) => requestView(deps, request) ?? []),
  }),

  "PUT /api/v1/refund-requests/{reservation}": {
    amount: (deps, { params, body }) => planDecision(deps, params.reservation, body)?.amount ?? 0,
    handle: (deps, { params, body, by }) => decideRefund(deps, params.reservation, body, by),
  },
};
