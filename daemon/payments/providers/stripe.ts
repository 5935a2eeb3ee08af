// Stripe Checkout: a session of its page for each payment; events are signed with the secret of the endpoint.
import { defined } from "../../domain/defined.ts";
import type { PaymentReport } from "../../domain/payment.ts";
import { money } from "../../domain/money.ts";
import { fromSmallest, inSmallest } from "../amounts.ts";
import { type JsonObject, objectIn, readJsonObject, textIn } from "../json.ts";
import { type Account, type NotificationResult, type PaymentProvider, ProviderRefused, type ProviderTools } from "../provider.ts";
import { isSigned } from "../signature.ts";

const standard = "https://api.stripe.com";
/** Clocks of the box and of Stripe may differ by this much. */
const toleranceMs = 5 * 60_000;
/** Stripe takes an end between 30 minutes and 24 hours after the beginning. */
const openMs = 2 * 60 * 60_000;

const isLive = ({ key = "" }: Account): boolean => /^(sk|rk)_live_/.test(key);

async function call({ http }: ProviderTools, { key = "", address = standard }: Account, path: string, form?: URLSearchParams, once = "") {
  const { status, text } = await http(`${address.replace(/\/+$/, "")}/v1/${path}`, {
    method: form ? "POST" : "GET",
    headers: {
      authorization: `Bearer ${key}`,
      ...(form ? { "content-type": "application/x-www-form-urlencoded", "idempotency-key": once } : {}),
    },
    ...(form ? { body: String(form) } : {}),
  });
  const answer = readJsonObject(text);
  if (status !== 200) throw new ProviderRefused(textIn(objectIn(answer["error"])["message"]) || `HTTP ${status}`);
  return answer;
}

const states: Readonly<Record<string, PaymentReport["state"]>> = { open: "open", expired: "expired", complete: "pending" };

/** Report of a session, with what was refunded where its charge came with it. */
function reportOf(session: JsonObject): PaymentReport {
  const currency = textIn(session["currency"]).toUpperCase() || "EUR";
  const charge = objectIn(objectIn(session["payment_intent"])["latest_charge"]);
  const reversed = fromSmallest(charge["amount_refunded"], currency);
  return {
    payment: textIn(session["client_reference_id"]),
    state: session["payment_status"] === "paid" ? "paid" : (states[textIn(session["status"])] ?? "open"),
    amount: fromSmallest(session["amount_total"], currency),
    currency,
    mode: session["livemode"] === true ? "live" : "test",
    ...(reversed > 0 ? { reversed } : {}),
  };
}

/** Report of a charge, which carries our id in its metadata. */
function reportOfCharge(charge: JsonObject): PaymentReport {
  const currency = textIn(charge["currency"]).toUpperCase();
  return {
    payment: textIn(objectIn(charge["metadata"])["payment"]),
    state: "paid",
    amount: fromSmallest(charge["amount"], currency || "EUR"),
    currency,
    mode: charge["livemode"] === true ? "live" : "test",
    reversed: fromSmallest(charge["amount_refunded"], currency || "EUR"),
  };
}

export const stripe: PaymentProvider = {
  title: "Stripe",
  fields: [
    {
      name: "key",
      label: { fr: "Clé secrète", en: "Secret key" },
      pattern: /^(sk|rk)_(test|live)_\w{8,250}$/,
      secret: true,
    },
    {
      name: "endpoint",
      label: { fr: "Secret de signature du webhook", en: "Signing secret of the webhook" },
      pattern: /^whsec_[\w+/=]{8,250}$/,
      secret: true,
      optional: true,
    },
    { name: "address", label: { fr: "Adresse de l'API", en: "API address" }, pattern: /^https?:\/\/\S{1,200}$/, optional: true },
  ],
  least: (currency) => money(currency === "GBP" ? 3_000 : currency === "JPY" ? 500_000 : 5_000),
  openMs,
  proof: "signature",
  registersAddress: true,
  modeOf: (account) => (isLive(account) ? "live" : "test"),

  begin: async (tools, account, order) => {
    const { payment, amount, currency, purpose, email, language, back, until } = order;
    const form = new URLSearchParams({
      mode: "payment",
      client_reference_id: payment,
      "payment_intent_data[metadata][payment]": payment,
      "line_items[0][quantity]": "1",
      "line_items[0][price_data][currency]": currency.toLowerCase(),
      "line_items[0][price_data][unit_amount]": String(inSmallest(amount, currency) ?? 0),
      "line_items[0][price_data][product_data][name]": purpose,
      expires_at: String(Math.floor(until / 1000)),
      locale: language,
      success_url: back,
      cancel_url: `${back}?canceled=1`,
      ...defined({ customer_email: email }),
    });
    const session = await call(tools, account, "checkout/sessions", form, payment);
    const [page, reference] = [textIn(session["url"]), textIn(session["id"])];
    if (page === "" || reference === "") throw new ProviderRefused("no page came back");
    return { page, reference };
  },

  ask: async (tools, account, { reference }) =>
    reportOf(await call(tools, account, `checkout/sessions/${encodeURIComponent(reference)}?expand[]=payment_intent.latest_charge`)),

  hear: ({ now }, { endpoint = "" }, { body, signature }): NotificationResult => {
    const parts = signature.split(",").map((part) => part.trim().split("=", 2) as [string, string?]);
    const time = parts.find(([name]) => name === "t")?.[1] ?? "";
    const isFresh = /^\d{1,12}$/.test(time) && Math.abs(now() - Number(time) * 1000) <= toleranceMs;
    // While a secret is changed there, an event has a signature for each.
    const isTheirs = parts.some(([name, given = ""]) => name === "v1" && isSigned(`${time}.${body}`, endpoint, given));
    if (!isFresh || !isTheirs) return "forged";
    const event = readJsonObject(body);
    const [type, object] = [textIn(event["type"]), objectIn(objectIn(event["data"])["object"])];
    if (type === "checkout.session.async_payment_failed") return { report: { ...reportOf(object), state: "refused" } };
    if (type.startsWith("checkout.session.")) return { report: reportOf(object) };
    return type === "charge.refunded" ? { report: reportOfCharge(object) } : "nothing";
  },

  test: async (tools, account) => {
    await call(tools, account, "checkout/sessions?limit=1");
    return /^[a-z]+_[a-z]+/.exec(account["key"] ?? "")?.[0] ?? "";
  },
};
