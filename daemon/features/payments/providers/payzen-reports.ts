// Reads PayZen's transactions and notifications, and knows its currencies. Nothing here makes a request.
import { type Money, money } from "../../../domain/money.ts";
import type { PaymentReport } from "../../../domain/payment.ts";
import { fromMinorUnits } from "../amounts.ts";
import { type JsonObject, objectIn, objectsIn, textIn } from "../json.ts";
import { meaningOf, type NotificationResult, UnreadableAnswer } from "../provider.ts";

const withDecimals = (decimals: number, codes: string): [string, number][] =>
  codes.split(" ").map((code) => [code, decimals]);

/** By the table in Lyra's own plugins. IDR and KHR differ from ISO 4217. */
const decimalsOfCurrencies: Readonly<Record<string, number>> = Object.fromEntries([
  ...withDecimals(0, "IDR JPY KHR KRW XOF XPF"),
  ...withDecimals(2, "ARS AUD BRL CAD CHF CNY COP CZK DKK EUR GBP HKD HUF INR MAD"),
  ...withDecimals(2, "MXN MYR NOK NZD PEN PHP PLN RUB SEK SGD THB TRY TWD USD ZAR"),
  ...withDecimals(3, "KWD TND"),
]);

export const payzenCurrencies: readonly string[] = Object.keys(decimalsOfCurrencies).toSorted();
export const payzenDecimals = (currency: string): number =>
  meaningOf("currency", currency, decimalsOfCurrencies);

const modes = { PRODUCTION: "live", TEST: "test" } as const;
const outcomes = {
  PAID: "paid",
  RUNNING: "running",
  UNPAID: "unpaid",
  ABANDONED: "unpaid",
  ERROR: "unpaid",
} as const;
/** A verification checks a card, and moves no money. */
const operations = { DEBIT: "debit", CREDIT: "refund", VERIFICATION: "verification" } as const;
/** Ends of a debit that may have been authorised before, and so credited. */
const undoneStatuses: readonly unknown[] = ["CANCELLED", "CAPTURE_FAILED", "EXPIRED"];

interface Transaction {
  readonly operation: (typeof operations)[keyof typeof operations];
  readonly outcome: (typeof outcomes)[keyof typeof outcomes];
  readonly isUndone: boolean;
  readonly amount: Money;
}

const readTransaction = (transaction: JsonObject, currency: string): Transaction => ({
  operation: meaningOf("operationType", transaction["operationType"], operations),
  outcome: meaningOf("status", transaction["status"], outcomes),
  isUndone: undoneStatuses.includes(transaction["detailedStatus"]),
  amount: fromMinorUnits(transaction["amount"], payzenDecimals(currency)),
});

const sumOf = (transactions: readonly Transaction[]): Money =>
  money(transactions.reduce((sum, { amount }) => sum + amount, 0));

/** Mode, currency and order are in each transaction, and have to be the same in all. */
function commonFields(
  orderId: string,
  transactions: readonly JsonObject[],
): Pick<PaymentReport, "payment" | "currency" | "mode"> {
  const single = (name: string, values: readonly unknown[]): string => {
    if (new Set(values).size > 1) throw new UnreadableAnswer(name, values);
    return textIn(values[0]);
  };
  const details = transactions.map((transaction) => objectIn(transaction["orderDetails"]));
  return {
    payment: single(
      "orderId",
      details.map((each) => each["orderId"] ?? orderId),
    ),
    currency: single(
      "currency",
      transactions.map((each) => each["currency"]),
    ),
    mode: meaningOf(
      "mode",
      single(
        "mode",
        details.map((each) => each["mode"]),
      ),
      modes,
    ),
  };
}

/**
 * Report of all transactions of an order: each attempt, each part of a split payment and each refund is one. The amount is what the paid debits
 * add up to. `open`: nothing is paid, and the link says whether it still can be. undefined: there is no transaction.
 */
export function readTransactions(orderId: string, listed: readonly JsonObject[]): PaymentReport | undefined {
  if (listed.length === 0) return undefined;
  const common = commonFields(orderId, listed);
  const transactions = listed.map((transaction) => readTransaction(transaction, common.currency));
  const debits = transactions.filter(({ operation }) => operation === "debit");
  const amount = sumOf(debits.filter(({ outcome }) => outcome === "paid"));
  const total = objectIn(listed[0]?.["orderDetails"])["orderTotalAmount"];
  const isWhole =
    amount > 0 && (total === undefined || amount >= fromMinorUnits(total, payzenDecimals(common.currency)));
  if (!isWhole && debits.some(({ outcome }) => outcome === "running"))
    return { ...common, state: "pending", amount };
  // A refund counts from its order on, and no longer once it is refused or canceled.
  const refunded = sumOf(
    transactions.filter(({ operation, outcome }) => operation === "refund" && outcome !== "unpaid"),
  );
  if (amount > 0) return { ...common, state: "paid", amount, reversed: money(Math.min(refunded, amount)) };
  const undone = sumOf(debits.filter(({ isUndone }) => isUndone));
  return { ...common, state: "open", amount, ...(undone > 0 ? { reversed: undone } : {}) };
}

/** Reads a signed `V4/Payment`. It lists the transactions of one event only, so all but a plain payment needs the whole order. */
export function readNotifiedPayment(notified: JsonObject): NotificationResult {
  const details = objectIn(notified["orderDetails"]);
  const payment = textIn(details["orderId"]);
  if (Object.keys(details).length === 0)
    throw new UnreadableAnswer("notification without orderDetails", notified["_type"]);
  // Other programs may use the same shop.
  if (payment === "") return "nothing";
  const total = details["orderTotalAmount"];
  const isPlain = ({ operationType, status, amount }: JsonObject): boolean =>
    operationType === "DEBIT" && status === "PAID" && amount === total;
  const transactions = objectsIn(notified["transactions"]);
  if (notified["orderStatus"] !== "PAID" || transactions.length > 1 || !transactions.every(isPlain))
    return { subject: payment };
  const currency = textIn(details["orderCurrency"]);
  const amount = fromMinorUnits(total, payzenDecimals(currency));
  return {
    report: { payment, state: "paid", amount, currency, mode: meaningOf("mode", details["mode"], modes) },
  };
}
