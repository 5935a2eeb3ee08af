// Stripe Checkout: each payment gets a Checkout Session, and events are signed with the webhook endpoint's
// secret.
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import type { PaymentReport } from "#domain/money/payment.ts";
import { toFullLanguage } from "#words/index.ts";
import { isValidHmac } from "../hmac-compare.ts";
import { asJsonObject, asJsonObjects, asJsonString, type JsonObject, readJsonObject } from "../json.ts";
import { toMinorUnits } from "../minor-units.ts";
import {
  type CheckoutRequest,
  isRetryableStatus,
  type NotificationResult,
  type PaymentProvider,
  type ProviderCredentials,
  ProviderRefused,
  type ProviderTools,
  parseSignedNotification,
  type TrialNote,
  UnreadableResponse,
} from "../provider-interface.ts";
import {
  readCharge,
  readSession,
  reversedAmountOf,
  stripeDecimals,
  stripeMinAmount,
  stripeStep,
} from "./stripe-reports.ts";

const defaultBaseUrl = "https://api.stripe.com";
/** Pinned, because otherwise each account responds in the API version that was current when it was opened. */
const apiVersion = "2026-12-16.endive";
/** A Stripe notification is accepted only if its signed timestamp is within this much of the box's clock. */
const toleranceMs = 5 * 60_000;
/** How long a session stays open. Stripe allows between 30 minutes and 24 hours. */
const openMs = 2 * 60 * 60_000;

/** The event types that the Stripe webhook endpoint must be configured to send. */
const neededEvents: readonly string[] = [
  "checkout.session.completed",
  "checkout.session.async_payment_succeeded",
  "checkout.session.async_payment_failed",
  "charge.refunded",
  "refund.updated",
  "refund.failed",
  "charge.dispute.funds_withdrawn",
  "charge.dispute.funds_reinstated",
  "charge.dispute.closed",
];

interface StripePost {
  readonly form: Readonly<Record<string, string>>;
  readonly idempotencyKey: string;
}

async function callApi(
  { http }: ProviderTools,
  credentials: ProviderCredentials,
  path: string,
  post?: StripePost,
): Promise<JsonObject> {
  const { key = "", address = defaultBaseUrl } = credentials;
  const { status, text } = await http(`${address.replace(/\/+$/, "")}/v1/${path}`, {
    method: post ? "POST" : "GET",
    headers: {
      authorization: `Bearer ${key}`,
      "stripe-version": apiVersion,
      ...(post
        ? { "content-type": "application/x-www-form-urlencoded", "idempotency-key": post.idempotencyKey }
        : {}),
    },
    ...(post ? { body: String(new URLSearchParams(post.form)) } : {}),
  });
  const answer = readJsonObject(text);
  if (status === 200) return answer;
  const error = asJsonObject(answer["error"]);
  const message = asJsonString(error["message"]) || `HTTP ${status}`;
  // 409: a request with the same key is still running.
  throw isRetryableStatus(status) || status === 409
    ? new Error(message)
    : new ProviderRefused(message, asJsonString(error["code"]));
}

async function fetchList(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  name: string,
  filter: Record<string, string> = {},
): Promise<readonly JsonObject[]> {
  const list = await callApi(
    tools,
    credentials,
    `${name}?${new URLSearchParams({ ...filter, limit: "100" })}`,
  );
  if (!Array.isArray(list["data"]) || list["has_more"] === true)
    throw new UnreadableResponse(`list of ${name}`, list["object"]);
  return asJsonObjects(list["data"]);
}

function createSession(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  order: CheckoutRequest,
): Promise<JsonObject> {
  const { payment, amount, currency, purpose, email, language, back, until } = order;
  const form = {
    mode: "payment",
    client_reference_id: payment,
    "payment_intent_data[metadata][payment]": payment,
    "line_items[0][quantity]": "1",
    "line_items[0][price_data][currency]": currency.toLowerCase(),
    "line_items[0][price_data][unit_amount]": String(toMinorUnits(amount, stripeDecimals(currency))),
    "line_items[0][price_data][product_data][name]": purpose,
    // Disabled, because a price converted to the payer's currency would be reported as a different amount.
    "adaptive_pricing[enabled]": "false",
    expires_at: String(Math.floor(until / 1000)),
    // Stripe refuses a language that it lacks. With "auto" it follows the browser.
    locale: language === toFullLanguage(language) ? language : "auto",
    success_url: back,
    cancel_url: `${back}?canceled=1`,
    ...defined({ customer_email: email }),
  };
  return callApi(tools, credentials, "checkout/sessions", {
    form,
    idempotencyKey: email === undefined ? payment : `${payment}-email`,
  });
}

/**
 * Adds the refunded and disputed amount to a payment report. A Stripe charge only says whether it was ever
 * disputed, so the disputes are fetched separately.
 */
async function withReversed(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  report: PaymentReport,
  charge: JsonObject,
): Promise<PaymentReport> {
  const isDisputed = charge["disputed"] === true;
  const disputes = isDisputed
    ? await fetchList(tools, credentials, "disputes", { charge: asJsonString(charge["id"]) })
    : [];
  if (isDisputed && disputes.length === 0)
    throw new UnreadableResponse("disputed charge without a dispute", charge["id"]);
  return { ...report, reversed: reversedAmountOf(report, charge, disputes) };
}

async function fetchSession(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  reference: string,
): Promise<{ readonly report: PaymentReport; readonly charge: JsonObject }> {
  const expand = "expand[]=payment_intent.latest_charge&expand[]=payment_intent.latest_charge.refunds";
  const session = await callApi(
    tools,
    credentials,
    `checkout/sessions/${encodeURIComponent(reference)}?${expand}`,
  );
  const report = readSession(session);
  const charge = asJsonObject(asJsonObject(session["payment_intent"])["latest_charge"]);
  const isCharged = report.state === "paid" && Object.keys(charge).length > 0;
  return { report: isCharged ? await withReversed(tools, credentials, report, charge) : report, charge };
}

/**
 * Finds our payment id in a Stripe charge's metadata. If someone removed it there in Stripe's dashboard, it
 * is looked up through the charge's Checkout Session.
 */
async function findPaymentId(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  charge: JsonObject,
): Promise<string> {
  const metadataId = asJsonString(asJsonObject(charge["metadata"])["payment"]);
  const intent = asJsonString(charge["payment_intent"]);
  if (metadataId !== "" || intent === "") return metadataId;
  const [session] = await fetchList(tools, credentials, "checkout/sessions", { payment_intent: intent });
  return asJsonString(session?.["client_reference_id"]);
}

async function fetchSubject(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  subject: string,
): Promise<PaymentReport | undefined> {
  const id = encodeURIComponent(subject);
  const charge = subject.startsWith("pi_")
    ? asJsonObject(
        (
          await callApi(
            tools,
            credentials,
            `payment_intents/${id}?expand[]=latest_charge&expand[]=latest_charge.refunds`,
          )
        )["latest_charge"],
      )
    : await callApi(tools, credentials, `charges/${id}?expand[]=refunds`);
  if (charge["id"] === undefined) throw new UnreadableResponse("no charge", subject);
  const payment = charge["paid"] === false ? "" : await findPaymentId(tools, credentials, charge);
  return payment === "" ? undefined : withReversed(tools, credentials, readCharge(charge, payment), charge);
}

/**
 * Searches Stripe for the payment that has our id in its metadata. This is needed because older ledger rows
 * do not store the Checkout Session's id.
 */
async function searchPayment(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  id: string,
): Promise<PaymentReport> {
  const [intent] = await fetchList(tools, credentials, "payment_intents/search", {
    query: `metadata['payment']:'${id}'`,
  });
  const report = intent && (await fetchSubject(tools, credentials, asJsonString(intent["id"])));
  if (!report) throw new ProviderRefused(`no payment ${id}`);
  return report;
}

/**
 * Parses a Stripe event. Events can arrive in any order, and their format depends on the API version set for
 * the webhook endpoint. So a refund or dispute event is used only to learn which charge to fetch from Stripe.
 */
function readEvent(event: JsonObject): NotificationResult {
  const type = asJsonString(event["type"]);
  const object = asJsonObject(asJsonObject(event["data"])["object"]);
  if (type === "") throw new UnreadableResponse("event type", event["type"]);
  if (type.startsWith("checkout.session.")) {
    // A session without our reference comes from other software that uses the same account.
    if (asJsonString(object["client_reference_id"]) === "") return "nothing";
    const report = readSession(object);
    return {
      report: type === "checkout.session.async_payment_failed" ? { ...report, state: "refused" } : report,
    };
  }
  if (!/^(charge\.(refunded|refund\.|dispute\.)|refund\.)/.test(type)) return "nothing";
  const subject =
    asJsonString(object[type === "charge.refunded" ? "id" : "charge"]) ||
    asJsonString(object["payment_intent"]);
  if (subject === "") throw new UnreadableResponse("event without a charge", type);
  return { subject };
}

async function checkEndpoint(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  address: string,
): Promise<TrialNote> {
  const endpoints = await fetchList(tools, credentials, "webhook_endpoints").catch(() => undefined);
  if (!endpoints) return { name: "endpoint-unreadable", detail: neededEvents.join(", ") };
  const ours = endpoints.filter(({ url, status }) => url === address && status === "enabled");
  if (ours.length === 0) return { name: "endpoint-missing", detail: address };
  const events = ours.flatMap((endpoint) => endpoint["enabled_events"]);
  const missing = events.includes("*") ? [] : neededEvents.filter((event) => !events.includes(event));
  return missing.length > 0
    ? { name: "events-missing", detail: missing.join(", ") }
    : { name: "endpoint-listed" };
}

/** Asks to refund a charge that does not exist. Stripe looks for it only if the key may refund. */
async function checkRefunds(tools: ProviderTools, credentials: ProviderCredentials): Promise<TrialNote> {
  const post = { form: { charge: "ch_quoin_test" }, idempotencyKey: `refund-test-${tools.now()}` };
  try {
    await callApi(tools, credentials, "refunds", post);
  } catch (error) {
    if (!(error instanceof ProviderRefused)) throw error;
    if (error.code !== "resource_missing") return { name: "refunds-refused" };
  }
  return { name: "refunds-allowed" };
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
      neverSent: true,
      optional: true,
    },
    {
      name: "address",
      label: { fr: "Adresse de l'API", en: "API address" },
      pattern: /^https?:\/\/\S{1,200}$/,
      optional: true,
    },
  ],
  minAmount: stripeMinAmount,
  step: stripeStep,
  openMs,
  proof: "signature",
  probeAddress: ({ address = defaultBaseUrl }) => `${address.replace(/\/+$/, "")}/v1/checkout/sessions`,
  registersAddress: true,
  modeOf: ({ key = "" }) => (/^(sk|rk)_live_/.test(key) ? "live" : "test"),

  createCheckout: async (tools, credentials, order) => {
    const session = await createSession(tools, credentials, order).catch((error: unknown) => {
      if (!(error instanceof ProviderRefused) || error.code !== "email_invalid") throw error;
      // Retry without the email address; Stripe's page then asks for one.
      const { email: _, ...withoutEmail } = order;
      return createSession(tools, credentials, withoutEmail);
    });
    const page = asJsonString(session["url"]);
    const reference = asJsonString(session["id"]);
    if (page === "" || reference === "")
      throw new UnreadableResponse("session without a page", session["id"]);
    return { page, reference };
  },

  fetchStatus: async (tools, credentials, { id, reference }) =>
    reference === ""
      ? searchPayment(tools, credentials, id)
      : (await fetchSession(tools, credentials, reference)).report,

  refund: async (tools, credentials, { id, reference }, total) => {
    const { report, charge } = await fetchSession(tools, credentials, reference);
    const { reversed = 0, currency } = report;
    if (reversed >= total) return;
    const amount = toMinorUnits(money(total - reversed), stripeDecimals(currency.toUpperCase()));
    await callApi(tools, credentials, "refunds", {
      form: { charge: asJsonString(charge["id"]), amount: String(amount) },
      idempotencyKey: `${id}-refund-${reversed}-${total}`,
    });
  },

  parseNotification: ({ now }, { endpoint = "" }, { body, signature }): NotificationResult => {
    const parts = signature.split(",").map((part) => part.trim().split("=", 2) as [string, string?]);
    const time = parts.find(([name]) => name === "t")?.[1] ?? "";
    const isFresh = /^\d{1,12}$/.test(time) && Math.abs(now() - Number(time) * 1000) <= toleranceMs;
    // While the secret is being rotated, an event carries one signature per secret.
    const isAuthentic = parts.some(
      ([name, candidate = ""]) => name === "v1" && isValidHmac(`${time}.${body}`, endpoint, candidate),
    );
    return isFresh && isAuthentic ? parseSignedNotification(() => readEvent(readJsonObject(body))) : "forged";
  },

  fetchSubject,

  cancel: async (tools, credentials, { id, reference }) => {
    await callApi(tools, credentials, `checkout/sessions/${encodeURIComponent(reference)}/expire`, {
      form: {},
      idempotencyKey: `${id}-expire`,
    });
  },

  test: async (tools, credentials) => {
    await callApi(tools, credentials, "checkout/sessions?limit=1");
    return /^[a-z]+_[a-z]+/.exec(credentials["key"] ?? "")?.[0] ?? "";
  },

  checkSetup: async (tools, credentials, address) => {
    const disputes = await callApi(tools, credentials, "disputes?limit=1").then(
      (): TrialNote => ({ name: "disputes-readable" }),
      (): TrialNote => ({ name: "disputes-unreadable" }),
    );
    const rights = [disputes, await checkRefunds(tools, credentials)];
    if (address === undefined) return rights;
    return [
      ...rights,
      credentials["endpoint"] ? await checkEndpoint(tools, credentials, address) : { name: "secret-missing" },
    ];
  },
};
