// Tests how PayZen's transactions and notifications become payment reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#features/payments/json.ts";
import { UnreadableResponse } from "#features/payments/provider-interface.ts";
import { readNotifiedPayment, readTransactions } from "#features/payments/providers/payzen-reports.ts";

const orderDetails = { orderId: "QN1", mode: "PRODUCTION", orderTotalAmount: 10, orderCurrency: "EUR" };
const common = { payment: "QN1", mode: "live", currency: "EUR" };
const debit = (status: string, amount: number): JsonObject => ({
  operationType: "DEBIT",
  status,
  amount,
  currency: "EUR",
  orderDetails,
});
const refund = (status: string, amount: number): JsonObject => ({
  ...debit(status, amount),
  operationType: "CREDIT",
});
const paid = debit("PAID", 10);

test("an order's report sums its paid debits and the refunds that were not refused", () => {
  for (const [transactions, report] of [
    [[debit("UNPAID", 10)], { state: "open", amount: 0 }],
    [
      [{ ...debit("UNPAID", 10), detailedStatus: "CANCELLED" }],
      { state: "open", amount: 0, reversed: 1_000 },
    ],
    [[debit("PAID", 9), debit("RUNNING", 1)], { state: "pending", amount: 900 }],
    [[paid, debit("RUNNING", 10)], { state: "paid", amount: 1_000, reversed: 0 }],
    [
      [paid, refund("PAID", 1), refund("RUNNING", 2), refund("UNPAID", 4)],
      { state: "paid", amount: 1_000, reversed: 300 },
    ],
    [[paid, refund("PAID", 11)], { state: "paid", amount: 1_000, reversed: 1_000 }],
  ] as const)
    assert.deepEqual(readTransactions("QN1", transactions), { ...common, ...report });
  assert.throws(() => readTransactions("QN1", [paid, { ...paid, currency: "USD" }]), UnreadableResponse);
});

test("a notification of anything but one whole payment has the order fetched", () => {
  const notified = { orderDetails, orderStatus: "PAID", transactions: [paid] };
  assert.deepEqual(readNotifiedPayment(notified), { report: { ...common, state: "paid", amount: 1_000 } });
  assert.deepEqual(readNotifiedPayment({ ...notified, orderStatus: "UNPAID" }), { subject: "QN1" });
  for (const transactions of [[paid, paid], [debit("PAID", 9)], [debit("RUNNING", 10)], [refund("PAID", 10)]])
    assert.deepEqual(readNotifiedPayment({ ...notified, transactions }), { subject: "QN1" });
});
