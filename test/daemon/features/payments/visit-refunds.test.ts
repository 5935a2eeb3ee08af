// Tests that what a visitor leaves of an online payment goes back to their card, once.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { StripeApi, startStripe } from "#demo/payments/stripe-server.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { by, contract, createPaymentFixture, createStripeFixture, onlyPayment } from "./payment-fixture.ts";

const user = "u-visitor" as UserId;

/** A visitor has paid 0.75 by Stripe, and has 0.155 left. */
async function payAsVisitor(t: TestContext) {
  const stripe = await startStripe();
  t.after(() => stripe[Symbol.asyncDispose]());
  const it = await createStripeFixture(t, stripe);
  stripe.now = it.now;
  const { world, deps } = it.box;
  const visit = { login: "visit-1", displayName: "Guest", language: "en", index: "i", digits: 8 };
  world.must({ name: "begin-visit", by, user, ...visit, session: { hash: "h", address: "", agent: "" } });
  const page = { origin: "http://quoin.local", notified: "http://quoin.local", purpose: "Copies" };
  const pay = async () => {
    const begun = await it.boxes[0].act("begin", {
      user,
      contract,
      amount: money(7_500),
      ...page,
      language: "en",
    });
    assert.ok(!isRefusal(begun));
    for (const payment of stripe.payments) payment.end = "paid";
    await it.boxes[0].act("ask", { payment: begun.payment, user });
  };
  await pay();
  world.must({ name: "adjust", by, id: "spent" as CommandId, user, amount: money(-5_950), reason: "Copies" });
  return {
    ...it,
    stripe,
    pay,
    refunded: () => (onlyPayment(stripe).refunds ?? []).map(({ cents }) => cents),
    left: () => deps.accounting.query({ name: "user-credit", user })?.balance,
    end: () => world.must({ name: "close-user", by, user, jobs: [], reason: "account ended" }),
    sweep: () => Promise.all(it.boxes.map((box) => box.refundRests())),
  };
}

test("the whole cents of a rest go back to the card when the visit ends, once for two boxes", async (t) => {
  const { sweep, refunded, left, end, wait, boxes } = await payAsVisitor(t);
  await sweep();
  assert.deepEqual([refunded(), left()], [[], 1_550]);
  end();
  await sweep();
  await sweep();
  wait(25 * 3_600_000);
  await boxes[0].review();
  assert.deepEqual([refunded(), left()], [[15], 50]);
});

test("a refund that the provider refuses three times stays credit, and is a finding until it is made", async (t) => {
  const { boxes, stripe, refunded, left, end, box, wait } = await payAsVisitor(t);
  stripe.forbidden.push("/v1/refunds");
  end();
  for (let sweeps = 0; sweeps < 5; sweeps++) await boxes[0].refundRests();
  assert.deepEqual([refunded(), left()], [[], 1_550]);
  assert.equal(box.world.rows.filter((row) => "means" in row && row.means === "reversal").length, 6);
  const findings = () => box.deps.accounting.query({ name: "payment-findings" });
  assert.deepEqual(
    findings().map(({ kind, amount }) => [kind, amount]),
    [["unrefunded", 1_500]],
  );
  onlyPayment(stripe).refunds = [{ cents: 15, status: "succeeded" }];
  wait(25 * 3_600_000);
  await boxes[0].review();
  await boxes[0].refundRests();
  assert.deepEqual([findings(), left()], [[], 50]);
});

test("the findings of two payments ask for a rest once, and outlast their contract", async (t) => {
  const { boxes, stripe, pay, left, end, box } = await payAsVisitor(t);
  const listAmounts = () =>
    box.deps.accounting
      .query({ name: "payment-findings" })
      .map(({ amount }) => amount)
      .sort();
  await pay();
  stripe.forbidden.push("/v1/refunds");
  end();
  for (let sweeps = 0; sweeps < 5; sweeps++) await boxes[0].refundRests();
  assert.deepEqual([left(), listAmounts()], [9_050, [1_500, 7_500]]);
  box.world.must({ name: "remove-payment-contract", by, contract });
  await boxes[0].refundRests();
  assert.deepEqual(listAmounts(), [1_500, 7_500]);
  box.world.must({
    name: "adjust",
    by,
    id: "desk" as CommandId,
    user,
    amount: money(-9_000),
    reason: "Desk",
  });
  await boxes[0].refundRests();
  assert.deepEqual(listAmounts(), []);
});

for (const status of [409, 500])
  test(`a refund that is answered ${status} stays debited until the provider's report decides`, async (t) => {
    const { boxes, refunded, left, end, wait } = await payAsVisitor(t);
    end();
    const { answer } = StripeApi.prototype;
    const unsure = t.mock.method(
      StripeApi.prototype,
      "answer",
      function (this: StripeApi, ...asked: Parameters<StripeApi["answer"]>) {
        return asked[0].method === "POST" ? { status, body: "{}" } : answer.apply(this, asked);
      },
    );
    await boxes[0].refundRests();
    unsure.mock.restore();
    await boxes[1].refundRests();
    assert.deepEqual([refunded(), left()], [[], 50]);
    wait(5 * 60_000);
    await boxes[1].refundRests();
    assert.deepEqual([refunded(), left()], [[], 1_550]);
    await boxes[1].refundRests();
    assert.deepEqual([refunded(), left()], [[15], 50]);
  });

test("a rest that becomes a voucher while the provider is asked is not refunded too", async (t) => {
  const { boxes, refunded, left, end, box, open } = await payAsVisitor(t);
  end();
  const { accounting } = box.deps;
  const batch = { id: "visits-2026-01", title: "Rests" };
  const execute: typeof accounting.execute = (command) => {
    box.world.execute({ name: "give-voucher", by, id: "rest" as CommandId, user, batch, voucher: "v" });
    return accounting.execute(command);
  };
  await open("box-3", { accounting: { ...accounting, execute } }).refundRests();
  assert.deepEqual([refunded(), left(), boxes[0].refunds(contract)], [[], 0, true]);
});

test("PayZen and PayFiP promise no refund", async (t) => {
  for (const provider of ["payzen", "payfip"])
    assert.equal((await createPaymentFixture(t, provider, {})).boxes[0].refunds(contract), false);
});
