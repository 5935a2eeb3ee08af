// Tests how Stripe's sessions, refunds and disputes become payment reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  readCharge,
  readSession,
  reversedAmountOf,
  stripeMinAmount,
} from "#features/payments/providers/stripe-reports.ts";

const report = readCharge({ amount: 100, currency: "eur", livemode: true }, "QN1");

test("a session is paid only when Stripe says so, and otherwise follows its debit", () => {
  for (const [status, paymentStatus, intent, state] of [
    ["complete", "paid", undefined, "paid"],
    ["open", "unpaid", "requires_payment_method", "open"],
    ["expired", "unpaid", undefined, "expired"],
    ["complete", "unpaid", undefined, "pending"],
    ["complete", "unpaid", "succeeded", "pending"],
    ["complete", "unpaid", "requires_payment_method", "refused"],
  ])
    assert.deepEqual(
      readSession({
        status,
        payment_status: paymentStatus,
        payment_intent: { status: intent },
        amount_total: 5,
        currency: "jpy",
        livemode: false,
        client_reference_id: "QN1",
      }),
      { payment: "QN1", state, amount: 50_000, currency: "JPY", mode: "test" },
    );
});

test("refunds count unless they failed, and the total replaces an incomplete list, up to the payment", () => {
  const data = [
    { status: "pending", amount: 1 },
    { status: "succeeded", amount: 2 },
    { status: "failed", amount: 4 },
  ];
  assert.equal(reversedAmountOf(report, { amount_refunded: 7, refunds: { data } }, []), 300);
  assert.equal(
    reversedAmountOf(report, { amount_refunded: 101, refunds: { data, has_more: true } }, []),
    10_000,
  );
});

test("a dispute takes back the share that was withdrawn and not returned", () => {
  for (const [status, movements, reversed] of [
    ["won", [-80], 0],
    ["warning_under_review", [], 0],
    ["prevented", [], 0],
    ["prevented", [-80], 4_000],
    ["needs_response", [], 4_000],
    ["lost", [-80, 20], 3_000],
    ["lost", [-80, -15], 4_000],
    ["lost", [-80, 90], 0],
  ] as const) {
    const dispute = {
      status,
      amount: 40,
      currency: "eur",
      balance_transactions: movements.map((amount) => ({ amount })),
    };
    assert.equal(reversedAmountOf(report, { amount_refunded: 0 }, [dispute]), reversed);
  }
});

test("the smallest charge is Stripe's minimum, and at least one step of the currency", () => {
  assert.deepEqual(["EUR", "GBP", "JPY", "ISK"].map(stripeMinAmount), [5_000, 3_000, 500_000, 10_000]);
});
