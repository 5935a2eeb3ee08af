// Findings about payments on the web: their list, and their settlement by an administrator.
import { defined } from "../../../domain/defined.ts";
import type { PaymentFinding } from "../../../domain/payment-finding.ts";
import type { PaymentFindingView, paymentRoutes } from "../routes/payments.ts";
import type { Deps } from "../../../deps.ts";
import type { Handlers } from "../../../http/handler.ts";
import { asksProof } from "../../sign-in/handlers/session.ts";
import { noSuchUser } from "../../people/handlers/users.ts";

type FindingRoutes = Pick<
  typeof paymentRoutes,
  "GET /api/v1/payment-findings" | "POST /api/v1/payment-findings/{finding}/settlement"
>;

export const paymentFindingHandlers: Handlers<FindingRoutes> = {
  "GET /api/v1/payment-findings": (deps, { query: { limit } }) => {
    const findings = deps.accounting.ask({ name: "payment-findings" });
    return {
      findings: findings.slice(0, limit).map((finding) => findingView(deps, finding)),
      total: findings.length,
    };
  },

  "POST /api/v1/payment-findings/{finding}/settlement": (
    deps,
    { params: { finding }, body: { login, amount, reason }, by, session },
  ) => {
    const { accounting } = deps;
    const user = login === undefined ? undefined : accounting.ask({ name: "user-by-login", login });
    if (login !== undefined && !user) return noSuchUser(login);
    const unproven =
      user &&
      asksProof(
        deps,
        session,
        amount ?? accounting.ask({ name: "payment-finding", id: finding })?.amount ?? 0,
      );
    return (
      unproven ??
      accounting.propose({
        name: "settle-payment-finding",
        by,
        finding,
        reason,
        ...defined({ user: user?.id, amount }),
      })
    );
  },
};

function findingView(
  { accounting, payments }: Deps,
  { user, ...finding }: PaymentFinding,
): PaymentFindingView {
  const login = user && accounting.ask({ name: "user", id: user })?.login;
  const payment = payments.records.find(finding.payment, user);
  const isCredited = payment?.state === "paid" && payment.mode === "live";
  return {
    ...finding,
    ...(login ? { login } : {}),
    creditable: finding.kind === "reinstated" ? Boolean(login) : !isCredited,
  };
}
