// PayZen, and the other platforms of Lyra (Systempay, Scellius, Sogecommerce): a payment order whose link leads to their page. REST API V4.
import { type Money, money } from "../../../domain/money.ts";
import type { PaymentMode, PaymentReport } from "../../../domain/payment.ts";
import { dateOf } from "../../../runtime/clock.ts";
import { minorUnit, toMinorUnits } from "../amounts.ts";
import { type JsonObject, objectIn, objectsIn, readJsonObject, textIn } from "../json.ts";
import {
  type Account,
  isProviderAway,
  meaningOf,
  type NotificationResult,
  type PaymentProvider,
  ProviderRefused,
  type ProviderTools,
  readSigned,
  reportWithoutMoney,
  UnreadableAnswer,
} from "../provider.ts";
import { isSigned } from "../signature.ts";
import { payzenCurrencies, payzenDecimals, readNotifiedPayment, readTransactions } from "./payzen-reports.ts";

const standard = "https://api.payzen.eu";
/** Error of an order that has no transaction yet, or none any more. */
const noTransaction = "PSP_010";
/** Too many requests, or a fault of the platform. */
const passingErrors = /^PSP_(099|106|51[3-6]|525|538|54[01]|999)$/;
const locales = { fr: "fr_FR", en: "en_GB" } as const;

const modeOf = ({ password = "" }: Account): PaymentMode =>
  password.startsWith("prodpassword_") ? "live" : "test";
const stepOf = (currency: string): Money =>
  minorUnit(payzenCurrencies.includes(currency) ? payzenDecimals(currency) : 2);

/** The API answers its errors with HTTP 200. */
async function call(
  { http }: ProviderTools,
  account: Account,
  service: string,
  body: object,
): Promise<JsonObject> {
  const { shop = "", password = "", address = standard } = account;
  const { status, text } = await http(`${address.replace(/\/+$/, "")}/api-payment/V4/${service}`, {
    method: "POST",
    headers: {
      authorization: `Basic ${Buffer.from(`${shop}:${password}`).toString("base64")}`,
      "content-type": "application/json",
    },
    body: JSON.stringify(body),
  });
  const envelope = readJsonObject(text);
  const answer = objectIn(envelope["answer"]);
  if (envelope["status"] === "SUCCESS") return answer;
  const code = textIn(answer["errorCode"]);
  if (code === "")
    throw isProviderAway(status) ? new Error(`HTTP ${status}`) : new UnreadableAnswer("HTTP", status);
  const message = [code, textIn(answer["errorMessage"]), textIn(answer["detailedErrorMessage"])]
    .join(" ")
    .trim();
  throw passingErrors.test(code) ? new Error(message) : new ProviderRefused(message, code);
}

/** Reads Order/Get, a `V4/OrderTransactions`. undefined: nobody has tried to pay. */
async function fetchOrder(
  tools: ProviderTools,
  account: Account,
  orderId: string,
): Promise<PaymentReport | undefined> {
  try {
    const { transactions, _type: type } = await call(tools, account, "Order/Get", { orderId });
    if (!Array.isArray(transactions)) throw new UnreadableAnswer("order without transactions", type);
    return readTransactions(orderId, objectsIn(transactions));
  } catch (error) {
    if (error instanceof ProviderRefused && error.code === noTransaction) return undefined;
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

/** A link that PayZen will not show, or has forgotten, ends by the box's own clock: the transactions have said that nothing is paid. */
async function fetchLinkState(
  tools: ProviderTools,
  account: Account,
  paymentOrderId: string,
): Promise<PaymentReport["state"]> {
  try {
    const link = await call(tools, account, "Charge/PaymentOrder/Get", { paymentOrderId });
    return meaningOf("paymentOrderStatus", link["paymentOrderStatus"], linkStates);
  } catch (error) {
    if (error instanceof ProviderRefused && error.code !== "") return "open";
    throw error;
  }
}

/** The hosted form signs `vads_*` fields with a key that contracts do not hold, so they only say which payment to ask for. */
function readFormNotification(form: URLSearchParams, { shop }: Account): NotificationResult {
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
  registersAddress: true,
  modeOf,

  createCheckout: async (tools, account, { payment, amount, currency, email, language, until, back }) => {
    const link = await call(tools, account, "Charge/CreatePaymentOrder", {
      amount: toMinorUnits(amount, payzenDecimals(currency)),
      currency,
      orderId: payment,
      channelOptions: { channelType: "URL" },
      expirationDate: dateOf(until)
        .toISOString()
        .replace(/\.\d+Z$/, "+00:00"),
      locale: locales[language],
      returnUrl: back,
      cancelUrl: `${back}?canceled=1`,
      ...(email === undefined ? {} : { customer: { email } }),
    });
    const page = textIn(link["paymentURL"]);
    const reference = textIn(link["paymentOrderId"]);
    if (page === "" || reference === "")
      throw new UnreadableAnswer("payment order without a page", link["_type"]);
    return { page, reference };
  },

  fetchStatus: async (tools, account, { id, reference }) => {
    const order = await fetchOrder(tools, account, id);
    if (order && order.state !== "open") return order;
    const state = await fetchLinkState(tools, account, reference);
    if (state !== "paid") return { ...(order ?? reportWithoutMoney(id, modeOf(account))), state };
    // Either it was paid between the two questions, or its debit has been canceled since.
    const again = await fetchOrder(tools, account, id);
    if (again && again.state !== "open") return again;
    if (again?.reversed === undefined)
      throw new UnreadableAnswer("paid link without a paid transaction", reference);
    return { ...again, state: "canceled" };
  },

  hear: (_tools, account, { query, body }): NotificationResult => {
    const form = new URLSearchParams(body === "" ? query : body);
    const answer = form.get("kr-answer");
    if (answer === null) return readFormNotification(form, account);
    const given = form.get("kr-hash") ?? "";
    // Some of their servers escape slashes after they signed.
    const isTheirs = [answer, answer.replaceAll("\\/", "/")].some((text) =>
      isSigned(text, account["password"] ?? "", given),
    );
    return isTheirs ? readSigned(() => readNotifiedPayment(readJsonObject(answer))) : "forged";
  },

  fetchSubject: fetchOrder,

  cancel: async (tools, account, { reference }) => {
    await call(tools, account, "Charge/PaymentOrder/Cancel", { paymentOrderId: reference });
  },

  test: async (tools, account) => {
    const { value } = await call(tools, account, "Charge/SDKTest", { value: "quoin" });
    if (value !== "quoin") throw new UnreadableAnswer("value", value);
    return textIn(account["shop"]);
  },

  checkSetup: async () => [{ name: "chargebacks-unseen" }],
};
