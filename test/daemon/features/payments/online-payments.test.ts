// Tests online payments from checkout to credit, with simulated providers whose notifications are signed,
// repeated, reordered, false or missing.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { SentNotification } from "#demo/payments/provider-server.ts";
import { startStripe, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type { PaymentId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { Fault } from "#runtime/faults.ts";
import { payfipClient, startPayfip } from "#test/fakes/payments/payfip-server.ts";
import { payzenPassword, payzenShop, startPayzen } from "#test/fakes/payments/payzen-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import {
  amelie,
  contract,
  createPaymentFixture,
  createStripeFixture,
  onlyPayment,
  toNotification,
} from "./payment-fixture.ts";

const minuteMs = 60_000;

test("repeated, concurrent and forged notifications credit a payment exactly once", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  stripe.now = it.now;
  const page = await it.begin(1_000);
  const payment = onlyPayment(stripe);
  assert.equal(page, `${stripe.address}/pay/${payment.reference}`);
  payment.end = "paid";
  const [one, two] = it.boxes;
  const forged = stripe.event(payment, { cents: 10_000, secret: "whsec_guessed0by0somebody" });
  assert.equal(await one.receive(contract, toNotification(forged)), "forged");
  const event = toNotification(stripe.event(payment));
  assert.deepEqual(await Promise.all([one.receive(contract, event), two.receive(contract, event)]), [
    "heard",
    "heard",
  ]);
  for (const again of [one, two, one]) assert.equal(await again.receive(contract, event), "heard");
  await it.waitForNotifications();
  assert.equal(it.balance(), 100_000);
  assert.equal(it.box.world.rows.filter((row) => row.kind === "top-up").length, 1);
});

test("a payment notification with the wrong amount credits nothing, and a later correct one credits even an expired checkout", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  stripe.now = it.now;
  await it.begin(1_000);
  const payment = onlyPayment(stripe);
  const receive = async (sent: SentNotification): Promise<void> => {
    assert.equal(await it.boxes[0].receive(contract, toNotification(sent)), "heard");
    await it.waitForNotifications();
  };
  await receive(stripe.event({ ...payment, end: "canceled" }, { type: "checkout.session.expired" }));
  payment.end = "paid";
  await receive(stripe.event(payment, { cents: 10_000 }));
  const [listed] = it.box.deps.accounting.query({ name: "payments" });
  assert.deepEqual(
    [listed?.state, listed?.doubt, listed?.reported, it.balance()],
    ["doubt", "amount", 1_000_000, 0],
  );
  await receive(stripe.event(payment));
  assert.equal(it.balance(), 100_000, "the right amount counts, however late");
});

test("a payment notified while the box was offline is credited after it reconnects", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  stripe.now = it.now;
  await it.begin(500);
  const payment = onlyPayment(stripe);
  payment.end = "paid";
  it.box.failNext = new Fault("store-unavailable", "nobody decides", { retry: "later" });
  assert.equal(await it.boxes[0].receive(contract, toNotification(stripe.event(payment))), "heard");
  await untilEqual(
    "the credit",
    async () => {
      await it.boxes[0].workOff();
      return it.balance();
    },
    50_000,
  );
  assert.equal(it.box.failNext, undefined, "the first try failed");
});

test("without a notification the payment provider is polled, every three seconds once the payer has returned from checkout", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  await it.begin(1_000);
  const payment = onlyPayment(stripe);
  const countQueries = (): number =>
    stripe.requests.filter(({ path }) => path.endsWith(payment.reference)).length;
  await it.boxes[0].pollDuePayments();
  assert.equal(countQueries(), 0, "nobody has had the time to pay");
  it.wait(4_000);
  await it.boxes[0].act("await", { user: amelie });
  payment.end = "paid";
  await it.boxes[0].pollDuePayments();
  assert.deepEqual([countQueries(), it.balance()], [1, 100_000]);
  await it.boxes[0].pollDuePayments();
  assert.equal(countQueries(), 1, "a credited payment is not asked for");
  stripe.payments.length = 0;
  await it.begin(700);
  it.wait(5 * minuteMs);
  await it.boxes[1].pollDuePayments();
  it.wait(3 * 60 * minuteMs);
  await it.boxes[0].pollDuePayments();
  const [last] = it.box.deps.accounting.query({ name: "payments" });
  assert.equal(last?.state, "expired");
});

test("a later Stripe refund is deducted from the user's credit", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  await it.begin(1_000);
  const payment = onlyPayment(stripe);
  payment.end = "paid";
  it.wait(31_000);
  await it.boxes[0].pollDuePayments();
  payment.refunded = 400;
  it.wait(26 * 60 * minuteMs);
  await it.boxes[0].review();
  assert.equal(it.balance(), 60_000);
});

test("a double click opens one checkout, and too small an amount is refused without calling the provider", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  assert.equal(await it.begin(1_000), await it.begin(1_000));
  assert.equal(stripe.payments.length, 1);
  const start = {
    user: amelie,
    contract,
    amount: money(4_900),
    origin: "http://b",
    notified: "http://b",
    purpose: "credit",
    language: "fr",
  } as const;
  assert.deepEqual(await it.boxes[0].act("begin", start), {
    refused: "payment-least",
    with: { total: 5_000 },
  });
});

test("a provider's error about a wrong API key is shown without the key", async (t) => {
  await using stripe = await startStripe();
  const wrong = "sk_live_wrong0key0that0nobody0may0read";
  stripe.alter = (answer) => ({ ...answer, body: answer.body.replace("sk_live_****read", wrong) });
  const it = await createPaymentFixture(
    t,
    "stripe",
    { address: stripe.address },
    { key: wrong, endpoint: stripeWebhookSecret },
  );
  const outcome = await it.boxes[0].act("test", { contract });
  assert.ok(isRefusal(outcome) && outcome.refused === "payment-refused");
  assert.match(String(outcome.with?.["told"]), /Invalid API Key/);
  assert.ok(!JSON.stringify([outcome, it.boxes[0].failure(contract)]).includes(wrong));
});

test("PayZen: a payment link is created, and confirmed by a signed notification or by polling", async (t) => {
  await using payzen = await startPayzen();
  const it = await createPaymentFixture(
    t,
    "payzen",
    { shop: payzenShop, address: payzen.address },
    { password: payzenPassword },
  );
  await it.begin(1_000);
  const payment = onlyPayment(payzen);
  it.wait(31_000);
  await it.boxes[0].pollDuePayments();
  assert.equal(it.balance(), 0, "no transaction yet");
  payment.end = "paid";
  assert.equal(
    await it.boxes[0].receive(
      contract,
      toNotification(payzen.notification(payment, { password: "testpassword_guess" })),
    ),
    "forged",
  );
  assert.equal(await it.boxes[0].receive(contract, toNotification(payzen.notification(payment))), "heard");
  await it.waitForNotifications();
  assert.equal(it.balance(), 100_000);
  payzen.payments.length = 0;
  await it.begin(500);
  onlyPayment(payzen).end = "paid";
  it.wait(31_000);
  await it.boxes[0].pollDuePayments();
  assert.equal(it.balance(), 150_000, "without any notification");
});

test("PayZen: a legacy notification is verified by polling, and a debit canceled before capture is reversed", async (t) => {
  await using payzen = await startPayzen();
  const it = await createPaymentFixture(
    t,
    "payzen",
    { shop: payzenShop, address: payzen.address },
    { password: payzenPassword },
  );
  await it.begin(1_000);
  const payment = onlyPayment(payzen);
  const balanceAfter = async (sent: SentNotification): Promise<number> => {
    assert.equal(await it.boxes[0].receive(contract, toNotification(sent)), "heard");
    await it.waitForNotifications();
    return it.balance();
  };
  const paid = payzen.formNotification({ ...payment, end: "paid" });
  assert.equal(await balanceAfter(paid), 0, "PayZen knows no transaction");
  payment.end = "paid";
  assert.equal(await balanceAfter(paid), 100_000);
  const old = payzen.notification(payment);
  payzen.changeDebit(payment, { detailedStatus: "CANCELLED" });
  assert.equal(await balanceAfter(payzen.notification(payment)), 0);
  assert.equal(await balanceAfter(old), 0, "the first notification, sent again");
});

test("Stripe: a dispute deducts the payment from the user's credit, and gives it back when the dispute is won", async (t) => {
  await using stripe = await startStripe();
  const it = await createStripeFixture(t, stripe);
  stripe.now = it.now;
  await it.begin(1_000);
  const payment = Object.assign(onlyPayment(stripe), { end: "paid" });
  for (const [status, balance] of [
    ["warning_needs_response", 100_000],
    ["needs_response", 0],
    ["won", 100_000],
  ] as const) {
    payment.disputes = [{ cents: 1_000, status }];
    await it.boxes[0].receive(
      contract,
      toNotification(stripe.event(payment, { type: "charge.dispute.updated" })),
    );
    await it.waitForNotifications();
    assert.equal(it.balance(), balance, status);
  }
});

test("PayFiP: a payment is credited only when the service confirms it, and never in test mode", async (t) => {
  await using payfip = await startPayfip();
  const it = await createPaymentFixture(t, "payfip", {
    numcli: payfipClient,
    saisie: "W",
    mel: "regie@school.example",
    address: payfip.address,
  });
  const page = await it.begin(1_000);
  const payment = onlyPayment(payfip);
  assert.equal(page, `${payfip.address}/tpa/paiementws.web?idop=${payment.reference}`);
  assert.equal(payment.notification, `https://print.school.example/payments/${contract}/notification`);
  const named = async (): Promise<void> => {
    assert.equal(await it.boxes[1].receive(contract, toNotification(payfip.notification(payment))), "heard");
    await it.waitForNotifications();
  };
  await named();
  assert.equal(it.balance(), 0, "not paid yet");
  payment.mode = "test";
  payment.end = "paid";
  await named();
  assert.equal(it.balance(), 0);
  delete payment.mode;
  await named();
  assert.equal(it.balance(), 100_000);
});

test("a payment stays open while its provider is down, and is credited when it responds", async (t) => {
  await using payfip = await startPayfip();
  const it = await createPaymentFixture(t, "payfip", {
    numcli: payfipClient,
    saisie: "W",
    mel: "regie@school.example",
    address: payfip.address,
  });
  await it.begin(1_000);
  onlyPayment(payfip).end = "paid";
  payfip.away = true;
  it.wait(31_000);
  await it.boxes[0].pollDuePayments();
  const [open] = it.box.deps.accounting.query({ name: "payments" });
  assert.equal(open?.state, "open");
  payfip.away = false;
  assert.deepEqual(await it.boxes[0].act("ask", { payment: open?.id as PaymentId, user: amelie }), {
    done: true,
  });
  assert.equal(it.balance(), 100_000);
});
