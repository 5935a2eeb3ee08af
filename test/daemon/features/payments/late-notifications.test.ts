// Tests notifications from payment providers. Every notification that the box acknowledges is either recorded
// as a payment once, or reported to the administrator as a problem. This holds even if the notification is
// late, names an unknown payment, arrives after a restore, or reaches an observer (a box that does not vote
// in the cluster).

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { ProviderPayment, SentNotification } from "#demo/payments/provider-server.ts";
import { type StripeServer, startStripe } from "#demo/payments/stripe-server.ts";
import type { PaymentId } from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { NotificationInbox } from "#features/payments/notification-inbox.ts";
import type { OnlinePayments } from "#features/payments/online-payments.ts";
import { keys } from "#state/storage/keys.ts";
import { until } from "#test/cluster/until.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import {
  amelie,
  by,
  contract,
  createStripeFixture,
  type PaymentFixture,
  toNotification,
} from "./payment-fixture.ts";

const dayMs = 24 * 60 * 60_000;

interface Shop extends PaymentFixture {
  readonly stripe: StripeServer;
  /** Begins a payment and pays it at the provider, without notifying any box. */
  pay(cents: number): Promise<ProviderPayment>;
  event(payment: ProviderPayment, type?: string): SentNotification;
  /** Delivers an event to the first box, and waits until it is processed. */
  notify(payment: ProviderPayment, type?: string): Promise<void>;
  /** Deletes the payment records from the store, as the clean-up of old payments would. */
  forget(): void;
  findings(): readonly (readonly unknown[])[];
}

async function openShop(t: TestContext): Promise<Shop> {
  const stripe = await startStripe();
  t.after(() => stripe[Symbol.asyncDispose]());
  const stage = await createStripeFixture(t, stripe);
  const { world, deps } = stage.box;
  const event: Shop["event"] = (payment, type) =>
    stripe.event(payment, { at: stage.now(), ...(type ? { type } : {}) });
  return {
    ...stage,
    stripe,
    event,
    pay: async (cents) => {
      await stage.begin(cents);
      return Object.assign(stripe.payments.at(-1) ?? assert.fail("nobody pays"), { end: "paid" } as const);
    },
    notify: async (payment, type) => {
      assert.equal(await stage.boxes[0].receive(contract, toNotification(event(payment, type))), "heard");
      await stage.waitForNotifications();
    },
    forget: () => {
      for (const key of [...world.records.keys()])
        if (/^\/(q\/paid|q\/payment|k\/receipt|k\/row)\//.test(key)) world.records.delete(key);
    },
    findings: () =>
      deps.accounting
        .query({ name: "payment-findings" })
        .map(({ kind, amount, reversed }) => [kind, amount, reversed]),
  };
}

function settleOnly({ box: { deps, world } }: Shop, credit: { user?: typeof amelie } = {}): void {
  const finding = deps.accounting.query({ name: "payment-findings" })[0]?.id ?? "";
  world.must({ name: "settle-payment-finding", by, finding, reason: "checked", ...credit });
}

function eraseAmelie({ box: { world } }: Shop): void {
  const erased: User = { ...(world.get(keys.user(amelie)) as User), closed: true, erasedAt: world.now };
  world.apply(new Map([[keys.user(amelie), erased]]));
}

test("a chargeback a year later is debited once and restored if won, and old events change nothing", async (t) => {
  const shop = await openShop(t);
  const payment = await shop.pay(2_000);
  await shop.notify(payment);
  shop.wait(365 * dayMs);
  payment.disputes = [{ cents: 2_000, status: "needs_response" }];
  const withdrawn = { ...payment, disputes: [{ cents: 2_000, status: "needs_response" }] };
  for (const type of [
    "charge.dispute.funds_withdrawn",
    "charge.dispute.funds_withdrawn",
    "checkout.session.completed",
  ]) {
    shop.forget();
    await shop.notify(payment, type);
    assert.equal(shop.balance(), 0, type);
  }
  payment.disputes = [{ cents: 2_000, status: "won" }];
  await shop.notify(payment, "charge.dispute.funds_reinstated");
  shop.forget();
  await shop.notify(withdrawn, "charge.dispute.funds_withdrawn");
  assert.equal(shop.balance(), 200_000);
  payment.refunded = 2_000;
  await shop.notify(payment, "charge.refunded");
  assert.deepEqual([shop.balance(), shop.findings()], [0, []], "the same total again is another reversal");
});

test("a box with outdated data retries a payment provider's refund notification until the refund is debited", async (t) => {
  const shop = await openShop(t);
  const { accounting } = shop.box.deps;
  const payment = await shop.pay(2_000);
  payment.disputes = [{ cents: 2_000, status: "needs_response" }];
  await shop.notify(payment, "charge.dispute.funds_withdrawn");
  let old = accounting.query({ name: "payment", id: payment.order as PaymentId, user: amelie });
  const query: Accounting["query"] = (query) =>
    query.name === "payment" && old ? old : accounting.query(query);
  const answers: unknown[] = [];
  const execute: Accounting["execute"] = async (command) => {
    const outcome = await accounting.execute(command);
    answers.push(outcome);
    return outcome;
  };
  const lagging = shop.open("box-3", { accounting: { query, execute } });
  payment.disputes = [{ cents: 2_000, status: "won" }];
  await shop.notify(payment, "charge.dispute.funds_reinstated");

  payment.refunded = 2_000;
  assert.equal(
    await lagging.receive(contract, toNotification(shop.event(payment, "charge.refunded"))),
    "heard",
  );
  await until("the voters' answer", () => answers.length > 0);
  assert.deepEqual(
    [answers, shop.balance()],
    [[{ refused: "changed-meanwhile", with: { kind: "payment", name: payment.order } }], 200_000],
  );
  old = undefined;
  await untilEqual(
    "the booked refund",
    async () => {
      shop.wait(60_000);
      await lagging.workOff();
      return shop.balance();
    },
    0,
  );
});

test("polling finds a chargeback on day 110 without any notification, even if the box was off", async (t) => {
  const shop = await openShop(t);
  const payment = await shop.pay(2_000);
  await shop.notify(payment);
  await shop.boxes[0].review();
  shop.forget();
  Reflect.deleteProperty(
    shop.box.world.rows.findLast(({ kind }) => kind === "top-up") as MoneyRow,
    "provider",
  );
  payment.disputes = [{ cents: 2_000, status: "lost" }];
  shop.wait(110 * dayMs);
  const restarted = shop.open("box-1");
  await restarted.review();
  assert.equal(shop.balance(), 0);
  const requests = shop.stripe.requests.length;
  await restarted.review();
  assert.equal(shop.stripe.requests.length, requests, "its next turn has not come");
});

test("an online payment that the box has no record of raises one warning, and an administrator can credit and later reverse it", async (t) => {
  const shop = await openShop(t);
  const payment = await shop.pay(2_000);
  shop.forget();
  await Promise.all(shop.boxes.map((box) => box.receive(contract, toNotification(shop.event(payment)))));
  payment.refunded = 500;
  await shop.notify(payment, "charge.refunded");
  await shop.notify(payment);
  assert.deepEqual(shop.findings(), [["unknown", 200_000, 50_000]]);
  settleOnly(shop, { user: amelie });
  shop.forget();
  await shop.notify(payment);
  assert.deepEqual([shop.balance(), shop.findings()], [150_000, []]);
  payment.refunded = 2_000;
  await shop.notify(payment, "charge.refunded");
  assert.equal(shop.balance(), 0);
});

test("an online payment or refund for an erased user raises a warning that, once resolved, a repeated notification does not reopen", async (t) => {
  const shop = await openShop(t);
  const early = await shop.pay(1_000);
  await shop.notify(early);
  const late = await shop.pay(2_000);
  eraseAmelie(shop);
  early.refunded = 1_000;
  for (const [payment, type, finding] of [
    [late, "checkout.session.completed", ["account", 200_000, undefined]],
    [early, "charge.refunded", ["reversal", 100_000, 100_000]],
  ] as const) {
    await shop.notify(payment, type);
    assert.deepEqual(shop.findings(), [finding]);
    settleOnly(shop);
    await shop.notify(payment, type);
    await shop.boxes[0].review();
    assert.deepEqual([shop.findings(), shop.balance()], [[], 100_000]);
  }
});

test("a refund that cannot be verified raises a warning until the payment provider responds, even if its setup is removed", async (t) => {
  const shop = await openShop(t);
  const payment = await shop.pay(2_000);
  await shop.notify(payment);
  const refundWhileAway = async (cents: number): Promise<void> => {
    payment.refunded = cents;
    shop.stripe.away = true;
    await shop.boxes[0].receive(contract, toNotification(shop.event(payment, "charge.refunded")));
    await untilEqual("a finding", () => shop.findings()[0]?.[0], "unconfirmed");
  };
  await refundWhileAway(500);
  shop.stripe.away = false;
  await untilEqual(
    "the next try",
    async () => {
      shop.wait(60_000);
      await shop.boxes[0].workOff();
      return shop.findings().length;
    },
    0,
  );
  assert.equal(shop.balance(), 150_000);
  await refundWhileAway(900);
  shop.box.world.must({ name: "remove-payment-contract", by, contract });
  await shop.open("box-1").workOff();
  await shop.waitForNotifications();
  assert.deepEqual([shop.findings().length, shop.balance()], [1, 150_000]);
});

test("a payment that cannot be checked for a month raises a warning until it is credited", async (t) => {
  const shop = await openShop(t);
  const { order } = await shop.pay(2_000);
  shop.stripe.away = true;
  shop.wait(31 * dayMs);
  await shop.boxes[0].pollDuePayments();
  assert.deepEqual(
    [shop.findings()[0]?.[0], shop.boxes[0].records.find(order as PaymentId)?.state],
    ["unconfirmed", "expired"],
  );
  shop.stripe.away = false;
  await shop.boxes[0].act("ask", { payment: order as PaymentId, user: amelie });
  assert.deepEqual([shop.findings(), shop.balance()], [[], 200_000]);
});

test("after a restore, payments and a refund that the backup lacks are recorded again, once", async (t) => {
  const shop = await openShop(t);
  const { world } = shop.box;
  const begunBefore = await shop.pay(1_000);
  const backup = { records: structuredClone(world.records), rows: world.rows.length };
  const begunAfter = await shop.pay(2_000);
  await shop.notify(begunBefore);
  await shop.notify(begunAfter);
  begunAfter.refunded = 500;
  await shop.notify(begunAfter, "charge.refunded");
  await shop.boxes[0].workOff();
  world.records.clear();
  for (const [key, record] of backup.records) world.records.set(key, record);
  world.rows.length = backup.rows;
  assert.equal(shop.balance(), 0);
  for (const incarnation of ["restored", "recovered"]) {
    world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), incarnation }]]));
    const restarted = shop.open("box-1");
    await restarted.workOff();
    await restarted.workOff();
    await shop.waitForNotifications();
    assert.deepEqual([shop.balance(), shop.findings()], [250_000, []], incarnation);
  }
});

/**
 * Starts an observer (a box that does not vote in the cluster) that has a copy of the site's current contract
 * with the payment provider. The observer is cut off from the cluster until `link` is called.
 */
function openObserver(shop: Shop, skewMs = 0): { readonly observer: OnlinePayments; link(): Promise<void> } {
  const { accounting } = shop.box.deps;
  const known = accounting.query({ name: "payment-contract", contract });
  const ask = answerQueries(
    {
      box: () => partial({ role: "observer" }),
      "payment-contract": (query) => known ?? accounting.query(query),
    },
    accounting,
  );
  const parts = { accounting: { query: ask, execute: () => assert.fail("only voters decide") }, skewMs };
  return {
    observer: shop.open("observer", parts),
    link: async () => {
      const restarted = shop.open("observer", parts);
      await restarted.start((act, given) => shop.boxes[0].actHere(act, given)).stop();
      await restarted.workOff();
      assert.deepEqual(await readdir(join(shop.folder, "observer", "payments")), []);
    },
  };
}

test("a non-voting box keeps payment notifications encrypted for weeks, and forged ones credit nothing", async (t) => {
  const shop = await openShop(t);
  const payment = await shop.pay(2_000);
  shop.forget();
  const { observer, link } = openObserver(shop, 3 * 60 * 60_000);
  const forged = shop.stripe.event(payment, {
    at: shop.now(),
    cents: 9_900,
    secret: "whsec_guessed0by0somebody",
  });
  for (const event of [shop.event(payment), forged])
    assert.equal(await observer.receive(contract, toNotification(event)), "heard");
  const inbox = join(shop.folder, "observer", "payments");
  for (const name of await readdir(inbox))
    assert.doesNotMatch(await readFile(join(inbox, name), "utf8"), /checkout\.session/);
  shop.wait(20 * dayMs);
  await observer.workOff();
  assert.deepEqual(observer.backlog(), { overdue: 2, isFull: false });
  await link();
  assert.deepEqual(
    shop.findings(),
    [["unknown", 200_000, undefined]],
    "the signature was fresh when it arrived",
  );
});

test("payment notifications queued offline under a since-changed secret credit a known payment and flag an unknown one", async (t) => {
  const shop = await openShop(t);
  const lost = await shop.pay(1_000);
  shop.forget();
  const known = await shop.pay(2_000);
  const { observer, link } = openObserver(shop);
  for (const payment of [lost, known]) await observer.receive(contract, toNotification(shop.event(payment)));
  const secrets = { endpoint: shop.box.deps.secrets.encrypt("whsec_another0secret") };
  shop.box.world.must({
    name: "set-payment-contract",
    by,
    contract: { name: contract, provider: "stripe" },
    secrets,
  });
  await link();
  assert.deepEqual([shop.balance(), shop.findings()], [200_000, [["unverified", undefined, undefined]]]);
});

test("a full queue of payment notifications acknowledges nothing, and unsigned ones cannot crowd out signed ones", async (t) => {
  const { box, folder } = await openShop(t);
  const inbox = new NotificationInbox(
    { ...box.deps, directory: join(folder, "small") },
    { count: 2, bytes: 10_000 },
  );
  const kept: boolean[] = [];
  for (const share of [0.5, 0.5, 1, 1])
    kept.push(await inbox.keep({ contract }, { query: "", body: "{}", signature: "" }, share));
  assert.deepEqual([kept, inbox.backlog().isFull], [[true, false, true, false], true]);
});

test("an unknown payment made in the provider's test mode is not offered for crediting", async (t) => {
  const shop = await openShop(t);
  const payment = Object.assign(await shop.pay(2_000), { mode: "test" } as const);
  shop.forget();
  await shop.notify(payment);
  assert.deepEqual([shop.balance(), shop.findings()], [0, []]);
});
