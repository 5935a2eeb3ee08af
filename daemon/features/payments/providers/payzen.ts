// PayZen and Lyra's other platforms (Systempay, Scellius, Sogecommerce), through REST API V4. Each payment is
// a payment order whose link opens the provider's checkout page.
import { type Money, money } from "#domain/money/money.ts";
import type { PaymentMode, PaymentReport } from "#domain/money/payment.ts";
import { dateOf } from "#runtime/clock.ts";
import { toFullLanguage } from "#words/index.ts";
import { isValidHmac } from "../hmac-compare.ts";
import { asJsonObject, asJsonObjects, asJsonString, type JsonObject, readJsonObject } from "../json.ts";
import { minorUnit, toMinorUnits } from "../minor-units.ts";
import {
  isRetryableStatus,
  lookUpProviderValue,
  type NotificationResult,
  type PaymentProvider,
  type ProviderCredentials,
  ProviderRefused,
  type ProviderTools,
  parseSignedNotification,
  reportWithoutMoney,
  UnreadableResponse,
} from "../provider-interface.ts";
import { payzenCurrencies, payzenDecimals, readNotifiedPayment, readTransactions } from "./payzen-reports.ts";

const defaultBaseUrl = "https://api.payzen.eu";
/** The error code for an order that has no transaction yet, or no longer has one. */
const noTransactionCode = "PSP_010";
/** Transient errors: too many requests, or a platform fault. */
const transientErrorCodes = /^PSP_(099|106|51[3-6]|525|538|54[01]|999)$/;
const locales = { fr: "fr_FR", en: "en_GB" } as const;

const modeOf = ({ password = "" }: ProviderCredentials): PaymentMode =>
  password.startsWith("prodpassword_") ? "live" : "test";
const stepOf = (currency: string): Money =>
  minorUnit(payzenCurrencies.includes(currency) ? payzenDecimals(currency) : 2);

/** Calls the API, which returns its errors with HTTP status 200. */
async function callApi(
  { http }: ProviderTools,
  credentials: ProviderCredentials,
  service: string,
  body: object,
): Promise<JsonObject> {
  const { shop = "", password = "", address = defaultBaseUrl } = credentials;
  const { status, text } = await http(`${address.replace(/\/+$/, "")}/api-payment/V4/${service}`, {
    method: "POST",
    headers: {
      authorization: `Basic ${Buffer.from(`${shop}:${password}`).toString("base64")}`,
      "content-type": "application/json",
    },
    body: JSON.stringify(body),
  });
  const envelope = readJsonObject(text);
  const answer = asJsonObject(envelope["answer"]);
  if (envelope["status"] === "SUCCESS") return answer;
  const code = asJsonString(answer["errorCode"]);
  if (code === "")
    throw isRetryableStatus(status) ? new Error(`HTTP ${status}`) : new UnreadableResponse("HTTP", status);
  const message = [code, asJsonString(answer["errorMessage"]), asJsonString(answer["detailedErrorMessage"])]
    .join(" ")
    .trim();
  throw transientErrorCodes.test(code) ? new Error(message) : new ProviderRefused(message, code);
}

/** Fetches an order's transactions with Order/Get. Returns undefined if nobody has tried to pay. */
async function fetchOrder(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  orderId: string,
): Promise<PaymentReport | undefined> {
  try {
    const { transactions, _type: type } = await callApi(tools, credentials, "Order/Get", { orderId });
    if (!Array.isArray(transactions)) throw new UnreadableResponse("order without transactions", type);
    return readTransactions(orderId, asJsonObjects(transactions));
  } catch (error) {
    if (error instanceof ProviderRefused && error.code === noTransactionCode) return undefined;
    throw error;
  }
}

const linkStates = {
  RUNNING: "open",
  PAID: "paid",
  REFUSED: "refused",
  EXPIRED: "expired",
  CANCELLED: "canceled",
  CANCELED: "canceled",
} as const;

/**
 * Fetches the state of a payment link, once the order's transactions have shown that nothing was paid. If
 * PayZen refuses the request or no longer knows the link, the link counts as open until it expires by the
 * box's own clock.
 */
async function fetchLinkState(
  tools: ProviderTools,
  credentials: ProviderCredentials,
  paymentOrderId: string,
): Promise<PaymentReport["state"]> {
  try {
    const link = await callApi(tools, credentials, "Charge/PaymentOrder/Get", { paymentOrderId });
    return lookUpProviderValue("paymentOrderStatus", link["paymentOrderStatus"], linkStates);
  } catch (error) {
    if (error instanceof ProviderRefused && error.code !== "") return "open";
    throw error;
  }
}

/**
 * Hosted-form notifications (`vads_*`) are signed with a key that we do not have, so they only tell us which
 * payment's status to fetch.
 */
function readFormNotification(form: URLSearchParams, { shop }: ProviderCredentials): NotificationResult {
  const order = form.get("vads_order_id") ?? "";
  if (form.get("vads_site_id") !== shop) return "forged";
  return /^QN[\dA-F]{26}$/.test(order) ? { reference: order } : "nothing";
}

export const payzen: PaymentProvider = {
  title: "PayZen",
  fields: [
    { name: "shop", label: { fr: "Identifiant de la boutique", en: "Shop ID" }, pattern: /^\d{8}$/ },
    {
      name: "password",
      label: { fr: "Mot de passe de l'API REST", en: "REST API password" },
      pattern: /^(test|prod)password_\w{8,200}$/,
      secret: true,
    },
    {
      name: "address",
      label: {
        fr: "Serveur de l'API REST (Systempay, Scellius…)",
        en: "REST API server (Systempay, Scellius…)",
      },
      pattern: /^https?:\/\/\S{1,200}$/,
      optional: true,
    },
  ],
  minAmount: (currency) => money(Math.max(5_000, stepOf(currency))),
  step: stepOf,
  currencies: payzenCurrencies,
  openMs: 30 * 60_000,
  proof: "signature",
  probeAddress: ({ address = defaultBaseUrl }) =>
    `${address.replace(/\/+$/, "")}/api-payment/V4/Charge/SDKTest`,
  registersAddress: true,
  modeOf,

  createCheckout: async (tools, credentials, { payment, amount, currency, email, language, until, back }) => {
    const link = await callApi(tools, credentials, "Charge/CreatePaymentOrder", {
      amount: toMinorUnits(amount, payzenDecimals(currency)),
      currency,
      orderId: payment,
      channelOptions: { channelType: "URL" },
      expirationDate: dateOf(until)
        .toISOString()
        .replace(/\.\d+Z$/, "+00:00"),
      locale: locales[toFullLanguage(language)],
      returnUrl: back,
      cancelUrl: `${back}?canceled=1`,
      ...(email === undefined ? {} : { customer: { email } }),
    });
    const page = asJsonString(link["paymentURL"]);
    const reference = asJsonString(link["paymentOrderId"]);
    if (page === "" || reference === "")
      throw new UnreadableResponse("payment order without a page", link["_type"]);
    return { page, reference };
  },

  fetchStatus: async (tools, credentials, { id, reference }) => {
    const order = await fetchOrder(tools, credentials, id);
    if (order && order.state !== "open") return order;
    const state = await fetchLinkState(tools, credentials, reference);
    if (state !== "paid") return { ...(order ?? reportWithoutMoney(id, modeOf(credentials))), state };
    // Either the order was paid between the two requests, or its debit has been cancelled since.
    const refetched = await fetchOrder(tools, credentials, id);
    if (refetched && refetched.state !== "open") return refetched;
    if (refetched?.reversed === undefined)
      throw new UnreadableResponse("paid link without a paid transaction", reference);
    return { ...refetched, state: "canceled" };
  },

  parseNotification: (_tools, credentials, { query, body }): NotificationResult => {
    const form = new URLSearchParams(body === "" ? query : body);
    const answer = form.get("kr-answer");
    if (answer === null) return readFormNotification(form, credentials);
    const signature = form.get("kr-hash") ?? "";
    // Some PayZen servers escape slashes after signing, so try both forms.
    const isAuthentic = [answer, answer.replaceAll("\\/", "/")].some((text) =>
      isValidHmac(text, credentials["password"] ?? "", signature),
    );
    return isAuthentic
      ? parseSignedNotification(() => readNotifiedPayment(readJsonObject(answer)))
      : "forged";
  },

  fetchSubject: fetchOrder,

  cancel: async (tools, credentials, { reference }) => {
    await callApi(tools, credentials, "Charge/PaymentOrder/Cancel", { paymentOrderId: reference });
  },

  test: async (tools, credentials) => {
    const { value } = await callApi(tools, credentials, "Charge/SDKTest", { value: "quoin" });
    if (value !== "quoin") throw new UnreadableResponse("value", value);
    return asJsonString(credentials["shop"]);
  },

  checkSetup: async () => [{ name: "chargebacks-unseen" }],
};
