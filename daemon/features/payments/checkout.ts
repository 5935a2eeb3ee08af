// Begins a user's online payment.

import { hasPermission } from "#domain/access/role-permissions.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import type { Call } from "#http/handler.ts";
import { type Language, say } from "#words/index.ts";
import type { paymentRoutes } from "./routes/payments.ts";
import type { PaymentsContext } from "./service.ts";

type CheckoutRequest = Call<(typeof paymentRoutes)["POST /api/v1/me/payments"]>["body"];

export interface CheckoutCaller {
  readonly browser: Pick<Browser, "origin" | "pageOrigin">;
  readonly language: Language;
}

/** The addresses and words that a provider gets with this caller's payment. */
export function describeCheckout(context: PaymentsContext, { browser, language }: CheckoutCaller) {
  // The session's cookie holds only at the address where the person signed in.
  const origin = browser.pageOrigin ?? boxOrigin(context, "site", browser.origin);
  const notified = boxOrigin(context, "outside") ?? origin;
  return { origin, notified, purpose: say(language, "payment.purpose"), language };
}

/** Begins a payment, if the contract is offered to the user. */
export async function beginCheckout(
  context: PaymentsContext,
  me: User,
  { contract, amount }: CheckoutRequest,
  caller: CheckoutCaller,
) {
  const isOffered = context.payments
    .offers(me, hasPermission(me, "settings.change"))
    .some(({ name }) => name === contract);
  if (!isOffered) return refuse("payment-off");
  const begun = await context.payments.act("begin", {
    user: me.id,
    contract,
    amount,
    ...describeCheckout(context, caller),
  });
  return isRefusal(begun) ? begun : { payment: begun.payment, page: begun.page };
}
