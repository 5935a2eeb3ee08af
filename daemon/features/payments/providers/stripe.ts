// Stripe Checkout: a session of its page for each payment; events are signed with the secret of the endpoint.
import { defined } from "../../../domain/defined.ts";
import type { PaymentReport } from "../../../domain/payment.ts";
import { toMinorUnits } from "../amounts.ts";
import { type JsonObject, objectIn, objectsIn, readJsonObject, textIn } from "../json.ts";
import {
  type Account,
  isProviderAway,
  type NotificationResult,
  type PaymentOrder,
  type PaymentProvider,
  ProviderRefused,
  type ProviderTools,
  readSigned,
  type TrialNote,
  UnreadableAnswer,
} from "../provider.ts";
import { isSigned } from "../signature.ts";
import {
  readCharge,
  readSession,
  reversedOf,
  stripeDecimals,
  stripeLeast,
  stripeStep,
} from "./stripe-reports.ts";

const standard = "https://api.stripe.com";
/** Without it, each account answers in the version of the day when it was opened. */
const apiVersion = "2026-12-16.endive";
/** Clocks of the box and of Stripe may differ by this much. */
const toleranceMs = 5 * 60_000;
/** Stripe takes an end between 30 minutes and 24 hours after the beginning. */
const openMs = 2 * 60 * 60_000;

/** Events that the endpoint has to send. */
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

async function call(
  { http }: ProviderTools,
  account: Account,
  path: string,
  post?: StripePost,
): Promise<JsonObject> {
  const { key = "", address = standard } = account;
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
  const error = objectIn(answer["error"]);
  const message = textIn(error["message"]) || `HTTP ${status}`;
  throw isProviderAway(status) ? new Error(message) : new ProviderRefused(message, textIn(error["code"]));
}

async function fetchList(
  tools: ProviderTools,
  account: Account,
  name: string,
  filter: Record<string, string> = {},
): Promise<readonly JsonObject[]> {
  const list = await call(tools, account, `${name}?${new URLSearchParams({ ...filter, limit: "100" })}`);
  if (!Array.isArray(list["data"]) || list["has_more"] === true)
    throw new UnreadableAnswer(`list of ${name}`, list["object"]);
  return objectsIn(list["data"]);
}

function createSession(tools: ProviderTools, account: Account, order: PaymentOrder): Promise<JsonObject> {
  const { payment, amount, currency, purpose, email, language, back, until } = order;
  const form = {
    mode: "payment",
    client_reference_id: payment,
    "payment_intent_data[metadata][payment]": payment,
    "line_items[0][quantity]": "1",
    "line_items[0][price_data][currency]": currency.toLowerCase(),
    "line_items[0][price_data][unit_amount]": String(toMinorUnits(amount, stripeDecimals(currency))),
    "line_items[0][price_data][product_data][name]": purpose,
    // A price in the payer's currency would come back as another amount.
    "adaptive_pricing[enabled]": "false",
    expires_at: String(Math.floor(until / 1000)),
    locale: language,
    success_url: back,
    cancel_url: `${back}?canceled=1`,
    ...defined({ customer_email: email }),
  };
  return call(tools, account, "checkout/sessions", {
    form,
    idempotencyKey: email === undefined ? payment : `${payment}-email`,
  });
}

/** Adds what has been taken back. A charge only says that it was disputed once, so the disputes are fetched. */
async function withReversed(
  tools: ProviderTools,
  account: Account,
  report: PaymentReport,
  charge: JsonObject,
): Promise<PaymentReport> {
  const isDisputed = charge["disputed"] === true;
  const disputes = isDisputed
    ? await fetchList(tools, account, "disputes", { charge: textIn(charge["id"]) })
    : [];
  if (isDisputed && disputes.length === 0)
    throw new UnreadableAnswer("disputed charge without a dispute", charge["id"]);
  return { ...report, reversed: reversedOf(report, charge, disputes) };
}

/** Our id is in the charge's metadata, unless somebody has changed that in the dashboard. */
async function findPaymentId(tools: ProviderTools, account: Account, charge: JsonObject): Promise<string> {
  const named = textIn(objectIn(charge["metadata"])["payment"]);
  const intent = textIn(charge["payment_intent"]);
  if (named !== "" || intent === "") return named;
  const [session] = await fetchList(tools, account, "checkout/sessions", { payment_intent: intent });
  return textIn(session?.["client_reference_id"]);
}

async function fetchSubject(
  tools: ProviderTools,
  account: Account,
  subject: string,
): Promise<PaymentReport | undefined> {
  const id = encodeURIComponent(subject);
  const charge = subject.startsWith("pi_")
    ? objectIn(
        (
          await call(
            tools,
            account,
            `payment_intents/${id}?expand[]=latest_charge&expand[]=latest_charge.refunds`,
          )
        )["latest_charge"],
      )
    : await call(tools, account, `charges/${id}?expand[]=refunds`);
  if (charge["id"] === undefined) throw new UnreadableAnswer("no charge", subject);
  const payment = charge["paid"] === false ? "" : await findPaymentId(tools, account, charge);
  return payment === "" ? undefined : withReversed(tools, account, readCharge(charge, payment), charge);
}

/** Finds a payment by our id in its metadata: older rows of the ledger do not hold the session's id. */
async function searchPayment(tools: ProviderTools, account: Account, id: string): Promise<PaymentReport> {
  const [intent] = await fetchList(tools, account, "payment_intents/search", {
    query: `metadata['payment']:'${id}'`,
  });
  const report = intent && (await fetchSubject(tools, account, textIn(intent["id"])));
  if (!report) throw new ProviderRefused(`no payment ${id}`);
  return report;
}

/** Events come in any order, and in the endpoint's version of the API: those on money that goes back only say which charge to fetch. */
function readEvent(event: JsonObject): NotificationResult {
  const type = textIn(event["type"]);
  const object = objectIn(objectIn(event["data"])["object"]);
  if (type === "") throw new UnreadableAnswer("event type", event["type"]);
  if (type.startsWith("checkout.session.")) {
    // Other programs may use the same account.
    if (textIn(object["client_reference_id"]) === "") return "nothing";
    const report = readSession(object);
    return {
      report: type === "checkout.session.async_payment_failed" ? { ...report, state: "refused" } : report,
    };
  }
  if (!/^(charge\.(refunded|refund\.|dispute\.)|refund\.)/.test(type)) return "nothing";
  const subject =
    textIn(object[type === "charge.refunded" ? "id" : "charge"]) || textIn(object["payment_intent"]);
  if (subject === "") throw new UnreadableAnswer("event without a charge", type);
  return { subject };
}

async function checkEndpoint(tools: ProviderTools, account: Account, address: string): Promise<TrialNote> {
  const endpoints = await fetchList(tools, account, "webhook_endpoints").catch(() => undefined);
  if (!endpoints) return { name: "endpoint-unreadable", detail: neededEvents.join(", ") };
  const ours = endpoints.filter(({ url, status }) => url === address && status === "enabled");
  if (ours.length === 0) return { name: "endpoint-missing", detail: address };
  const events = ours.flatMap((endpoint) => endpoint["enabled_events"]);
  const missing = events.includes("*") ? [] : neededEvents.filter((event) => !events.includes(event));
  return missing.length > 0
    ? { name: "events-missing", detail: missing.join(", ") }
    : { name: "endpoint-listed" };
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
    {
      name: "address",
      label: { fr: "Adresse de l'API", en: "API address" },
      pattern: /^https?:\/\/\S{1,200}$/,
      optional: true,
    },
  ],
  minAmount: stripeLeast,
  step: stripeStep,
  openMs,
  proof: "signature",
  registersAddress: true,
  modeOf: ({ key = "" }) => (/^(sk|rk)_live_/.test(key) ? "live" : "test"),

  createCheckout: async (tools, account, order) => {
    const session = await createSession(tools, account, order).catch((error: unknown) => {
      if (!(error instanceof ProviderRefused) || error.code !== "email_invalid") throw error;
      // Stripe's page asks for another address.
      const { email: _, ...withoutEmail } = order;
      return createSession(tools, account, withoutEmail);
    });
    const page = textIn(session["url"]);
    const reference = textIn(session["id"]);
    if (page === "" || reference === "") throw new UnreadableAnswer("session without a page", session["id"]);
    return { page, reference };
  },

  fetchStatus: async (tools, account, { id, reference }) => {
    if (reference === "") return searchPayment(tools, account, id);
    const expand = "expand[]=payment_intent.latest_charge&expand[]=payment_intent.latest_charge.refunds";
    const session = await call(
      tools,
      account,
      `checkout/sessions/${encodeURIComponent(reference)}?${expand}`,
    );
    const report = readSession(session);
    const charge = objectIn(objectIn(session["payment_intent"])["latest_charge"]);
    return report.state === "paid" && Object.keys(charge).length > 0
      ? withReversed(tools, account, report, charge)
      : report;
  },

  hear: ({ now }, { endpoint = "" }, { body, signature }): NotificationResult => {
    const parts = signature.split(",").map((part) => part.trim().split("=", 2) as [string, string?]);
    const time = parts.find(([name]) => name === "t")?.[1] ?? "";
    const isFresh = /^\d{1,12}$/.test(time) && Math.abs(now() - Number(time) * 1000) <= toleranceMs;
    // While a secret is changed there, an event has a signature for each.
    const isTheirs = parts.some(
      ([name, given = ""]) => name === "v1" && isSigned(`${time}.${body}`, endpoint, given),
    );
    return isFresh && isTheirs ? readSigned(() => readEvent(readJsonObject(body))) : "forged";
  },

  fetchSubject,

  cancel: async (tools, account, { id, reference }) => {
    await call(tools, account, `checkout/sessions/${encodeURIComponent(reference)}/expire`, {
      form: {},
      idempotencyKey: `${id}-expire`,
    });
  },

  test: async (tools, account) => {
    await call(tools, account, "checkout/sessions?limit=1");
    return /^[a-z]+_[a-z]+/.exec(account["key"] ?? "")?.[0] ?? "";
  },

  checkSetup: async (tools, account, address) => {
    const disputes = await call(tools, account, "disputes?limit=1").then(
      (): TrialNote => ({ name: "disputes-readable" }),
      (): TrialNote => ({ name: "disputes-unreadable" }),
    );
    if (address === undefined) return [disputes];
    return [
      disputes,
      account["endpoint"] ? await checkEndpoint(tools, account, address) : { name: "secret-missing" },
    ];
  },
};
