// Begins a user's online payment.

import { hasPermission } from "#domain/access/role-permissions.ts";
import type { User } from "#domain/people/user.ts";
import { refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Call } from "#http/handler.ts";
import { type Language, say } from "#words/index.ts";
import type { paymentRoutes } from "./routes/payments.ts";
import type { PaymentsContext } from "./service.ts";

type CheckoutRequest = Call<(typeof paymentRoutes)["POST /api/v1/me/payments"]>["body"];

/** Begins a payment, if the contract is offered to the user. */
export async function beginCheckout(
  context: PaymentsContext,
  me: User,
  { contract, amount }: CheckoutRequest,
  {
    browser,
    language,
  }: { readonly browser: Pick<Browser, "origin" | "pageOrigin">; readonly language: Language },
) {
  const isOffered = context.payments
    .offers(me, hasPermission(me, "settings.change"))
    .some(({ name }) => name === contract);
  // The session's cookie holds only at the address where the person signed in.
  const origin = browser.pageOrigin ?? boxOrigin(context, "site", browser.origin);
  if (!isOffered) return refuse("payment-off");
  const notified = boxOrigin(context, "outside") ?? origin;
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
}
