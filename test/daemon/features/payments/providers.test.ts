// Tests the payment providers' protocols against independently generated signatures, and against bad input.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PaymentId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { judgePayment, type PaymentReport } from "#domain/money/payment.ts";
import type { NotificationResult } from "#features/payments/provider-interface.ts";
import { payfip } from "#features/payments/providers/payfip.ts";
import { payzen } from "#features/payments/providers/payzen.ts";
import { stripe } from "#features/payments/providers/stripe.ts";
import { paymentProviders } from "#features/payments/registry.ts";

const payment = "QN0123456789ABCDEF0123456789" as PaymentId;
const report: PaymentReport = {
  payment,
  state: "paid",
  amount: money(100_000),
  currency: "EUR",
  mode: "live",
};
const reportIn = (result: NotificationResult): PaymentReport | undefined =>
  typeof result === "object" && "report" in result ? result.report : undefined;

test("Stripe: a signed event is accepted for five minutes, and rejected if altered", () => {
  // Generated with generateTestHeaderString of the npm package stripe 23.4.0.
  const signature = "t=1700000000,v1=4c04fbe9faccd64f4f2457b9955585f5378b76f560774565ab4b08b88d94a81e";
  const body = `{"id":"evt_1","object":"event","type":"checkout.session.completed","data":{"object":{"id":"cs_1","amount_total":1000,"client_reference_id":"${payment}","currency":"eur","livemode":true,"payment_status":"paid","status":"complete"}}}`;
  const receive = (
    change: { body?: string; signature?: string; endpoint?: string; at?: number } = {},
  ): NotificationResult => {
    const { at = 1_700_000_100_000, endpoint = "whsec_vector_of_the_library", ...sent } = change;
    return stripe.parseNotification({ now: () => at }, { endpoint }, { query: "", body, signature, ...sent });
  };
  assert.deepEqual(reportIn(receive()), report);
  assert.deepEqual(
    reportIn(receive({ signature: `${signature.replace("v1=", "v1=00,v1=")},v0=1` })),
    report,
    "one of several signatures",
  );
  assert.equal(receive({ body: body.replace("1000", "9000") }), "forged");
  assert.equal(receive({ at: 1_700_000_301_000 }), "forged", "an old one, sent again");
  assert.equal(receive({ endpoint: "" }), "forged", "without a secret nothing is believed");
  assert.equal(receive({ signature: "" }), "forged");
});

test("PayZen: a payment notification signed with the shop's REST password is accepted, and an altered or unsigned one is not", () => {
  const answer = `{"orderStatus":"PAID","orderDetails":{"orderTotalAmount":1000,"orderCurrency":"EUR","mode":"PRODUCTION","orderId":"${payment}","_type":"V4/OrderDetails"},"_type":"V4/Payment"}`;
  // Made by openssl dgst -sha256 -hmac.
  const hash = "1be96e0435803df80782cd08b14536e36cd84aa65abc03eeac6a7d766761c6eb";
  const receive = (text: string, given = hash): NotificationResult => {
    const body = String(
      new URLSearchParams({ "kr-hash": given, "kr-hash-key": "sha256_hmac", "kr-answer": text }),
    );
    return payzen.parseNotification(
      { now: () => 0 },
      { password: "prodpassword_of0the0example" },
      { query: "", body, signature: "" },
    );
  };
  assert.deepEqual(reportIn(receive(answer)), report);
  assert.deepEqual(
    reportIn(receive(answer.replaceAll("/", "\\/"))),
    report,
    "slashes that were escaped on the way",
  );
  assert.equal(receive(answer.replace("1000", "9000")), "forged");
  assert.equal(receive(answer, ""), "forged");
});

test("PayFiP: the payment reference is read from a notification's idop parameter, in any letter case, in query or body", () => {
  const receive = (query: string, body = ""): NotificationResult =>
    payfip.parseNotification({ now: () => 0 }, {}, { query, body, signature: "" });
  const reference = "8c28ab3f-8f2a-4b3a-a6a1-000000000001";
  for (const result of [
    receive(`idop=${reference}`),
    receive(`IDOP=${reference}`),
    receive("", `idOp=${reference}`),
  ])
    assert.deepEqual(result, { reference });
  assert.equal(receive("idop=%3Cscript%3E"), "nothing");
});

test("a provider's report with the wrong amount, currency, mode or id is flagged and not credited", () => {
  const expected = { id: payment, amount: money(100_000), mode: "live" } as const;
  assert.deepEqual(judgePayment(expected, report, "EUR"), { state: "paid" });
  for (const [wrong, doubt] of [
    [{ amount: money(1_000_000) }, "amount"],
    [{ currency: "CHF" }, "currency"],
    [{ mode: "test" }, "mode"],
    [{ payment: "QN1" }, "payment"],
  ] as const)
    assert.equal(judgePayment(expected, { ...report, ...wrong }, "EUR").doubt, doubt);
});

test("garbage sent to a payment callback is refused or ignored without throwing", () => {
  const texts = [
    "",
    "{",
    "[]",
    "null",
    '{"type":1}',
    "<a>",
    "kr-answer=%FF&kr-hash=zz",
    "idop=",
    "\0".repeat(100),
    "a=".repeat(10_000),
  ];
  for (const provider of Object.values(paymentProviders))
    for (const body of texts)
      for (const signature of ["", "t=1,v1=", "t=,v1=zz", `t=1,v1=${"0".repeat(64)}`]) {
        const result = provider.parseNotification(
          { now: () => 1_000 },
          { password: "p", endpoint: "e" },
          { query: body, body, signature },
        );
        assert.ok(result === "forged" || result === "nothing", `${provider.title}: ${body.slice(0, 20)}`);
      }
});
