// Tests the adapter for each payment provider against a simulator of that provider: every payment outcome,
// refunds and chargebacks, currencies, faults, and the check that a contract with the provider can connect.
import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  ProviderPayment,
  ProviderResponse,
  ProviderServer,
  SentNotification,
} from "#demo/payments/provider-server.ts";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type { ContractName, PaymentId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { PaymentReport } from "#domain/money/payment.ts";
import { testContract } from "#features/payments/contract-trial.ts";
import {
  type CheckoutRequest,
  type PaymentProvider,
  type ProviderCredentials,
  ProviderRefused,
  type ProviderTools,
} from "#features/payments/provider-interface.ts";
import { payfip } from "#features/payments/providers/payfip.ts";
import { payzen } from "#features/payments/providers/payzen.ts";
import { stripe } from "#features/payments/providers/stripe.ts";
import { fault, payfipClient, startPayfip } from "#test/fakes/payments/payfip-server.ts";
import { payzenError, payzenPassword, payzenShop, startPayzen } from "#test/fakes/payments/payzen-server.ts";

const now = (): number => 1_800_000_000_000;
const tools: ProviderTools = {
  now,
  http: async (address, { method = "GET", headers = {}, body }) => {
    const response = await fetch(address, { method, headers, body: typeof body === "string" ? body : null });
    return { status: response.status, text: await response.text() };
  },
};
const origin = "https://print.school.example";
const accounts: Readonly<Record<string, ProviderCredentials>> = {
  Stripe: { key: stripeKey, endpoint: stripeWebhookSecret },
  PayZen: { shop: payzenShop, password: payzenPassword },
  PayFiP: { numcli: payfipClient, saisie: "W", mel: "regie@school.example" },
};

/**
 * Returns the client that a box would use for one contract with a payment provider. The amounts that it
 * reports are in whole units of the currency.
 */
function contractWith(provider: PaymentProvider, server: ProviderServer, fields: ProviderCredentials = {}) {
  server.now = now;
  const account = { ...accounts[provider.title], address: server.address, ...fields };
  const nextId = (): PaymentId => `QN${String(server.payments.length).padStart(26, "0")}` as PaymentId;
  const brief = (report: PaymentReport | undefined): unknown[] =>
    report
      ? [
          report.state,
          report.amount / 10_000,
          report.reversed === undefined ? undefined : report.reversed / 10_000,
        ]
      : [];
  const report = ({ order, reference }: ProviderPayment) =>
    provider.fetchStatus(tools, account, { id: order as PaymentId, reference });
  const receive = ({ query = "", body = "", headers }: SentNotification) =>
    provider.parseNotification(tools, account, { query, body, signature: headers["stripe-signature"] ?? "" });
  return {
    report,
    receive,
    begin: async (change: Partial<CheckoutRequest> = {}): Promise<ProviderPayment> => {
      const order = {
        payment: nextId(),
        amount: money(200_000),
        currency: "EUR",
        purpose: "Crédit d'impression",
        language: "fr",
      } as const;
      await provider.createCheckout(tools, account, {
        ...order,
        back: origin,
        notification: origin,
        until: now() + provider.openMs,
        ...change,
      });
      return server.payments.at(-1) ?? assert.fail("no payment");
    },
    ask: async (payment: ProviderPayment) => brief(await report(payment)),
    /** Handles a notification from the provider, and returns the resulting report on the payment. */
    follow: async (sent: SentNotification) => {
      const result = receive(sent);
      assert.ok(
        typeof result === "object" && ("report" in result || "subject" in result),
        JSON.stringify(result),
      );
      return brief(
        "report" in result ? result.report : await provider.fetchSubject?.(tools, account, result.subject),
      );
    },
    trial: async (request: { readonly notified?: string } = { notified: origin }) => {
      const trial = { tools, provider, account, payment: nextId(), currency: "EUR" };
      const { known, notes } = await testContract(trial, {
        contract: "cards" as ContractName,
        ...request,
      });
      return { known, notes, names: notes.map(({ name }) => name).join(" ") };
    },
  };
}

const replaceInBody =
  (word: string, other: string) =>
  (answer: ProviderResponse): ProviderResponse => ({ ...answer, body: answer.body.replaceAll(word, other) });
const isUnreachable = (error: unknown): boolean =>
  error instanceof Error && !(error instanceof ProviderRefused);

test("Stripe: a declined card leaves the checkout open, and a debit is pending until the bank decides", async () => {
  await using server = await startStripe();
  const box = contractWith(stripe, server);
  const payment = await box.begin();
  payment.refusedAttempts = 1;
  assert.deepEqual(await box.ask(payment), ["open", 20, undefined]);
  for (const end of ["pending", "refused", "expired", "paid"] as const) {
    payment.end = end;
    assert.deepEqual(await box.ask(payment), [end, 20, end === "paid" ? 0 : undefined]);
    assert.deepEqual(
      await box.follow(server.event(payment)),
      [end, 20, undefined],
      "a session's event says nothing of refunds",
    );
  }
  assert.deepEqual([...new Set(server.versions)], ["2026-12-16.endive"]);
});

test("Stripe: a payment's refunded total excludes failed and canceled refunds, even when an old event is replayed", async () => {
  await using server = await startStripe();
  const box = contractWith(stripe, server);
  const payment = Object.assign(await box.begin(), { end: "paid" });
  const second = { cents: 500, status: "pending" };
  payment.refunds = [{ cents: 300, status: "succeeded" }, second];
  const old = server.event(payment, { type: "charge.refunded" });
  assert.deepEqual(await box.follow(old), ["paid", 20, 8]);
  for (const status of ["failed", "canceled"]) {
    second.status = status;
    for (const sent of [
      old,
      server.event(payment, { type: "refund.failed" }),
      server.event(payment, { type: "charge.refund.updated" }),
    ])
      assert.deepEqual(await box.follow(sent), ["paid", 20, 3]);
  }
  payment.refunds = Array.from({ length: 12 }, () => ({ cents: 100, status: "succeeded" }));
  assert.deepEqual(await box.ask(payment), ["paid", 20, 12], "more refunds than a charge lists");
});

test("Stripe: a chargeback reverses at most the amount paid, and a bank's mere inquiry or a won dispute reverses nothing", async () => {
  await using server = await startStripe();
  const box = contractWith(stripe, server);
  const payment = Object.assign(await box.begin(), { end: "paid" });
  for (const [dispute, refunded, reversed] of [
    [{ cents: 2_000, status: "warning_needs_response" }, 0, 0],
    [{ cents: 2_000, status: "prevented" }, 0, 0],
    [{ cents: 2_000, status: "needs_response" }, 0, 20],
    [{ cents: 2_000, status: "won" }, 500, 5],
    [{ cents: 700, status: "lost" }, 500, 12],
    [{ cents: 2_000, status: "lost", reinstated: 1_500 }, 0, 5],
    [{ cents: 2_080, status: "under_review" }, 500, 20],
  ] as const) {
    Object.assign(payment, { disputes: [dispute], refunded });
    assert.deepEqual(await box.ask(payment), ["paid", 20, reversed], dispute.status);
    assert.deepEqual(await box.follow(server.event(payment, { type: "charge.dispute.updated" })), [
      "paid",
      20,
      reversed,
    ]);
  }
  server.alter = replaceInBody('"metadata":{"payment"', '"metadata":{"renamed"');
  assert.deepEqual(
    await box.follow(server.event(payment, { type: "charge.dispute.closed" })),
    ["paid", 20, 20],
    "found by its session",
  );
});

test("amounts round-trip through each payment provider's currency units", async () => {
  await using stripeServer = await startStripe();
  await using payzenServer = await startPayzen();
  const tables = [
    [
      contractWith(stripe, stripeServer),
      {
        EUR: 50_000,
        JPY: 500,
        XPF: 500,
        HUF: 50_000,
        TWD: 50_000,
        ISK: 50_000,
        UGX: 50_000,
        IDR: 50_000,
        KWD: 500_000,
      },
    ],
    [
      contractWith(payzen, payzenServer),
      { EUR: 50_000, JPY: 500, XPF: 500, HUF: 50_000, IDR: 500, KWD: 500_000 },
    ],
  ] as const;
  for (const [box, table] of tables)
    for (const [currency, written] of Object.entries(table)) {
      const payment = Object.assign(await box.begin({ currency, amount: money(5_000_000) }), { end: "paid" });
      const report = await box.report(payment);
      assert.deepEqual([payment.cents, report.amount, report.currency], [written, 5_000_000, currency]);
    }
  assert.deepEqual(
    ["EUR", "GBP", "HUF", "SEK", "XPF"].map((currency) => stripe.minAmount(currency)),
    [5_000, 3_000, 1_750_000, 30_000, 10_000],
  );
  assert.deepEqual(
    ["EUR", "HUF", "ISK", "KWD"].map((currency) => stripe.step(currency, "live")),
    [100, 100, 10_000, 100],
  );
  assert.deepEqual([payfip.step("EUR", "live"), payfip.step("EUR", "activation")], [100, 10_000]);
});

test("PayZen: a payment stays open after declined card attempts, until it is reported as pending, refused, expired or paid", async () => {
  await using server = await startPayzen();
  const box = contractWith(payzen, server);
  const payment = await box.begin();
  assert.deepEqual(await box.ask(payment), ["open", 0, undefined]);
  payment.refusedAttempts = 2;
  assert.deepEqual(await box.follow(server.notification(payment)), ["open", 0, undefined]);
  for (const end of ["pending", "refused", "expired"] as const) {
    payment.end = end;
    assert.deepEqual(await box.ask(payment), [end, 0, undefined]);
  }
  payment.end = "paid";
  assert.deepEqual(await box.report(payment), {
    payment: payment.order,
    state: "paid",
    amount: 200_000,
    currency: "EUR",
    mode: "live",
    reversed: 0,
  });
  assert.deepEqual(await box.follow(server.notification(payment)), ["paid", 20, undefined]);
  assert.deepEqual(
    box.receive(server.formNotification(payment)),
    { reference: payment.order },
    "vads fields only name it",
  );
  payment.mode = "test";
  assert.equal((await box.report(payment)).mode, "test");
  payment.end = "purged";
  assert.deepEqual(await box.ask(payment), ["open", 0, undefined], "a forgotten order takes nothing back");
});

test("PayZen: a payment's refunded total is the sum of its partial refunds, excluding canceled ones", async () => {
  await using server = await startPayzen();
  const box = contractWith(payzen, server);
  const payment = Object.assign(await box.begin(), { end: "paid" });
  const second = { cents: 500, status: "REFUND_TO_RETRY" };
  payment.refunds = [{ cents: 300, status: "CAPTURED" }, second];
  assert.deepEqual(await box.follow(server.notification(payment)), ["paid", 20, 8]);
  second.status = "CANCELLED";
  assert.deepEqual(await box.follow(server.notification(payment)), ["paid", 20, 3]);
  payment.refunds = [];
  server.changeDebit(payment, { cents: 1_500 });
  assert.deepEqual(
    await box.follow(server.notification(payment)),
    ["paid", 15, 0],
    "what is paid, not what was ordered",
  );
  server.changeDebit(payment, { detailedStatus: "AUTHORISED_TO_VALIDATE" });
  assert.deepEqual(await box.ask(payment), ["pending", 0, undefined]);
  server.changeDebit(payment, { detailedStatus: "CANCELLED" });
  assert.deepEqual(await box.ask(payment), ["canceled", 0, 20]);
});

test("PayFiP: a card or direct debit payment is reported as open, paid, refused or canceled, and as expired once purged", async () => {
  await using server = await startPayfip();
  const box = contractWith(payfip, server);
  const payment = await box.begin({ purpose: `Crédit d'impression_№ ${"é".repeat(100)}` });
  assert.match(payment.asked["objet"] ?? "", /^Credit d impression No e+$/);
  assert.deepEqual(await box.ask(payment), ["open", 0, undefined]);
  for (const isDebit of [false, true])
    for (const end of ["paid", "refused", "canceled"] as const) {
      if (isDebit) server.debits.add(payment);
      payment.end = end;
      assert.deepEqual(await box.ask(payment), [end, 20, undefined]);
    }
  server.alter = replaceInBody("idOp>", "idop>");
  assert.equal((await box.begin()).cents, 2_000, "the other spelling");
  payment.end = "purged";
  assert.deepEqual(await box.ask(payment), ["expired", 0, undefined]);
});

test("a mail address that a provider refuses does not keep its owner from paying", async () => {
  await using stripeServer = await startStripe();
  await using payfipServer = await startPayfip();
  const email = "amelie@localhost";
  assert.equal(
    (await contractWith(stripe, stripeServer).begin({ email })).asked["customer_email"],
    undefined,
  );
  assert.equal(
    (await contractWith(payfip, payfipServer).begin({ email })).asked["mel"],
    "regie@school.example",
  );
});

test("an unknown status or amount from a payment provider is reported, never guessed", async () => {
  await using stripeServer = await startStripe();
  await using payzenServer = await startPayzen();
  await using payfipServer = await startPayfip();
  const changes = [
    [
      stripe,
      stripeServer,
      [
        ['"paid"', '"no_payment_required"'],
        ['"lost"', '"arbitrated"'],
        ['"succeeded"', '"held"'],
        [":2000", ":20.5"],
      ],
    ],
    [
      payzen,
      payzenServer,
      [
        ['"PAID"', '"SETTLED"'],
        ['"CREDIT"', '"REBATE"'],
        ['"PRODUCTION"', '"STAGING"'],
        ['"EUR"', '"XXX"'],
      ],
    ],
    [
      payfip,
      payfipServer,
      [
        [">P<", ">Q<"],
        [">W<", ">M<"],
        [">2000<", ">20,00<"],
      ],
    ],
  ] as const;
  for (const [provider, server, words] of changes) {
    const box = contractWith(provider, server);
    const payment = Object.assign(await box.begin(), {
      end: "paid",
      refunded: 100,
      disputes: [{ cents: 100, status: "lost" }],
    });
    for (const [word, other] of words) {
      server.alter = replaceInBody(word, other);
      await assert.rejects(
        box.ask(payment),
        new RegExp(`not understood: .*${other.replaceAll(/["<>:]/g, "")}`),
      );
    }
    for (const body of ["", "{}", "<html>Sign in to the proxy</html>"]) {
      server.alter = () => ({ body });
      await assert.rejects(box.ask(payment), /not understood/);
    }
    server.away = true;
    await assert.rejects(box.ask(payment), isUnreachable);
  }
  const event = stripeServer.event(stripeServer.payments[0] ?? assert.fail(), { cents: -1 });
  assert.deepEqual(contractWith(stripe, stripeServer).receive(event), { unreadable: "amount -1" });
});

test("a payment provider's temporary error is not mistaken for a refusal or a payment status", async () => {
  await using payzenServer = await startPayzen();
  await using payfipServer = await startPayfip();
  for (const [provider, server, passing, lasting] of [
    [
      payzen,
      payzenServer,
      payzenError("PSP_099", "too many requests"),
      payzenError("PSP_100", "REST is not in the offer"),
    ],
    [payfip, payfipServer, fault("P1", "Indisponible", "TechIndisponibiliteErreur"), fault("P10", "Autre")],
  ] as const) {
    const box = contractWith(provider, server);
    const payment = await box.begin();
    server.alter = () => passing;
    await assert.rejects(box.ask(payment), isUnreachable);
    server.alter = () => lasting;
    await assert.rejects(box.ask(payment), { name: "ProviderRefused", message: /^P(SP_100 REST|10 Autre)/ });
  }
});

test("the Stripe connection test creates and expires a checkout, and lists missing webhook events", async () => {
  await using server = await startStripe();
  const box = contractWith(stripe, server);
  const first = await box.trial();
  assert.equal(
    first.names,
    "page-ordered page-read page-ended disputes-readable refunds-allowed endpoint-missing payment notifications signature",
  );
  assert.deepEqual([first.known, server.payments.map(({ end }) => end)], ["sk_live", ["expired"]]);
  const endpoint = { url: `${origin}/payments/cards/notification`, status: "enabled" };
  server.endpoints.push({ ...endpoint, enabled_events: ["checkout.session.completed", "charge.refunded"] });
  const missing = (await box.trial()).notes.find(({ name }) => name === "events-missing")?.detail ?? "";
  assert.ok(
    missing.includes("charge.dispute.funds_withdrawn") && !missing.includes("charge.refunded"),
    missing,
  );
  server.endpoints.push({ ...endpoint, enabled_events: missing.split(", ") });
  assert.match((await box.trial()).names, / endpoint-listed /);
  server.forbidden.push("/v1/disputes", "/v1/refunds", "/v1/webhook_endpoints");
  assert.match((await box.trial()).names, / disputes-unreadable refunds-refused endpoint-unreadable /);
  assert.match((await box.trial({})).names, / payment no-address /);
});

test("the PayZen and PayFiP connection tests fail if the keys work but payments would not", async () => {
  await using payzenServer = await startPayzen();
  await using payfipServer = await startPayfip();
  const bank = contractWith(payzen, payzenServer);
  assert.equal(
    (await bank.trial()).names,
    "page-ordered page-read page-ended chargebacks-unseen payment notifications signature",
  );
  const { known, names } = await contractWith(payfip, payfipServer, { saisie: "T" }).trial();
  assert.match(known, /LYCEE ADA LOVELACE/);
  assert.equal(
    names,
    "page-ordered page-read page-left-open reversals-unseen payment test-mode notifications",
  );
  for (const service of ["CreatePaymentOrder", "Order/Get"]) {
    payzenServer.alter = (answer, path) =>
      path.endsWith(service) ? payzenError("PSP_100", "not in the offer") : answer;
    await assert.rejects(bank.trial(), /PSP_100/);
  }
  payzenServer.alter = (answer, path) =>
    path.endsWith("Cancel") ? payzenError("PSP_100", "not in the offer") : answer;
  assert.match((await bank.trial()).names, / page-not-ended /);
});
