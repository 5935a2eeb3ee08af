// All payment providers, keyed by the name stored in contracts.
import type { PaymentProvider } from "./provider-interface.ts";
import { izly } from "./providers/izly.ts";
import { payfip } from "./providers/payfip.ts";
import { payzen } from "./providers/payzen.ts";
import { stripe } from "./providers/stripe.ts";

export const paymentProviders: Readonly<Record<string, PaymentProvider>> = {
  payfip,
  payzen,
  stripe,
  izly,
};

/** Finds a payment provider by the name in a contract. */
export const findPaymentProvider = (name: string): PaymentProvider | undefined =>
  Object.hasOwn(paymentProviders, name) ? paymentProviders[name] : undefined;
