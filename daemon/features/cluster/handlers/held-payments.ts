// Handlers for the payments that wait for an administrator since a token brought their box back.
import type { Core } from "../../../core.ts";
import { defined } from "../../../domain/defined.ts";
import type { HeldPayment } from "../../../domain/money/held-payment.ts";
import type { Handlers } from "../../../http/handler.ts";
import { say } from "../../../words/index.ts";
import { type HeldPaymentView, type heldPaymentRoutes, maxListedPayments } from "../routes/held-payments.ts";
import type { ClusterContext } from "../service.ts";

export const heldPaymentHandlers: Handlers<typeof heldPaymentRoutes, ClusterContext> = {
  "GET /api/v1/cluster/payments": (core) => {
    const held = core.accounting.query({ name: "held-payments" });
    return {
      payments: held.slice(0, maxListedPayments).map((each) => toView(core, each)),
      count: held.length,
    };
  },

  "POST /api/v1/cluster/payments/{payment}/booking": (
    { accounting, config },
    { params: { payment }, by, id },
  ) =>
    accounting.execute({
      name: "book-held-payment",
      by,
      id,
      payment,
      reason: say(config.language, "held.reason"),
    }),

  "POST /api/v1/cluster/payments/{payment}/dismissal": (
    { accounting },
    { params: { payment }, body, by, id },
  ) => accounting.execute({ name: "dismiss-held-payment", by, id, payment, reason: body.reason }),
};

function toView({ accounting }: Core, { id, box, user, at, amount, receipt }: HeldPayment): HeldPaymentView {
  const found = accounting.query({ name: "user", id: user });
  const payer = found && found.erasedAt === undefined ? { login: found.login, name: found.name } : undefined;
  const name = accounting.query({ name: "box", id: box })?.name ?? box;
  return { id, box: name, at, amount, ...defined({ payer, receipt }) };
}
