// Stripe as its API reference describes it: Checkout sessions, and events signed with the secret of the endpoint.
import { createHmac } from "node:crypto";
import { defined } from "../../domain/defined.ts";
import { systemClock } from "../../runtime/clock.ts";
import { systemRandom, uuidv7 } from "../../runtime/random.ts";
import { type ProviderPayment, type ProviderServer, type SentNotification, startProvider } from "./provider-server.ts";

export const stripeKey = "sk_live_4eC39HqLyjWDarjtT1zdp7dc";
export const stripeEndpoint = "whsec_test0secret0of0the0endpoint";

export interface StripeServer extends ProviderServer {
  /** Event about a payment, signed now. `secret`: of a forger. */
  event(payment: ProviderPayment, change?: EventChange): SentNotification;
}

interface EventChange {
  readonly type?: string;
  readonly secret?: string;
  readonly cents?: number;
  /** Time of the signature, ms since 1970. */
  readonly at?: number;
}

const sessionOf = ({ reference, order, cents, end, mode = "live", refunded = 0 }: ProviderPayment, expanded: boolean): object => ({
  id: reference,
  object: "checkout.session",
  amount_total: cents,
  client_reference_id: order,
  currency: "eur",
  livemode: mode === "live",
  mode: "payment",
  payment_intent: expanded && end === "paid" ? { id: "pi_1", latest_charge: { id: "ch_1", amount_refunded: refunded } } : "pi_1",
  payment_status: end === "paid" ? "paid" : "unpaid",
  status: end === "paid" ? "complete" : end === undefined ? "open" : "expired",
});

const newId = (): string => uuidv7(systemClock.now(), systemRandom);

/** Starts a simulated Stripe, which refuses requests without `stripeKey`. */
export async function startStripe(
  notify?: (server: StripeServer, payment: ProviderPayment) => Promise<void>,
  host?: string,
): Promise<StripeServer> {
  const server = await startProvider(
    (request, url, body, { payments, address }) => {
      const refuse = (status: number, message: string) => ({
        status,
        body: JSON.stringify({ error: { message, type: "invalid_request_error" } }),
      });
      if (request.headers.authorization !== `Bearer ${stripeKey}`)
        return refuse(401, `Invalid API Key provided: ${request.headers.authorization?.slice(7)}`);
      if (request.method === "POST" && url.pathname === "/v1/checkout/sessions") {
        const asked = Object.fromEntries(new URLSearchParams(body));
        const known = payments.find(({ order }) => order === asked["client_reference_id"]);
        if (known) return { body: JSON.stringify({ ...sessionOf(known, false), url: `${address}/pay/${known.reference}` }) };
        const cents = Number(asked["line_items[0][price_data][unit_amount]"]);
        if (!(cents >= 50)) return refuse(400, "The Checkout Session's total amount due must add up to at least €0.50 eur");
        const soon = Number(asked["expires_at"]) * 1000 - systemClock.now();
        if (soon < 30 * 60_000 || soon > 24 * 60 * 60_000)
          return refuse(400, "The `expires_at` timestamp must be at least 30 minutes from now");
        const payment = {
          reference: `cs_live_${newId()}`,
          order: asked["client_reference_id"] ?? "",
          cents,
          back: asked["success_url"] ?? "",
          asked,
        };
        payments.push(payment);
        return { body: JSON.stringify({ ...sessionOf(payment, false), url: `${address}/pay/${payment.reference}` }) };
      }
      if (url.pathname === "/v1/checkout/sessions") return { body: JSON.stringify({ object: "list", data: [] }) };
      const payment = payments.find(({ reference }) => url.pathname === `/v1/checkout/sessions/${reference}`);
      return payment
        ? { body: JSON.stringify(sessionOf(payment, url.searchParams.has("expand[]"))) }
        : refuse(404, "No such checkout.session");
    },
    async (payment) => notify?.(stripe, payment),
    host,
  );
  const stripe: StripeServer = Object.assign(server, {
    event: (
      payment: ProviderPayment,
      { type = "checkout.session.completed", secret = stripeEndpoint, cents, at = systemClock.now() }: EventChange = {},
    ) => {
      const object = { ...sessionOf(payment, false), ...defined({ amount_total: cents }) };
      const body = JSON.stringify({ id: `evt_${newId()}`, object: "event", livemode: true, type, data: { object } });
      const time = Math.floor(at / 1000);
      const signature = createHmac("sha256", secret).update(`${time}.${body}`).digest("hex");
      return {
        method: "POST",
        headers: { "content-type": "application/json", "stripe-signature": `t=${time},v1=${signature},v0=00` },
        body,
      } as const;
    },
  });
  return stripe;
}
