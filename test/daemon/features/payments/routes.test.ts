// Tests online payments, refunds and pay-outs over HTTP, as pages and providers use them.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { deliverNotification } from "#demo/payments/provider-server.ts";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import { until } from "#test/cluster/until.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, signInBrowser, startFurnishedApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { payfipClient, startPayfip } from "#test/fakes/payments/payfip-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const cards = "/api/v1/payment-contracts/cards";

test("a payment provider account is set up, tested and opened to users without exposing its secrets", async () => {
  await using stripe = await startStripe();
  await using it = await startTestApi();
  stripe.now = it.box.deps.clock.now;
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address };
  const set = await requestApi(it.socket, "PUT", cards, {
    body: { provider: "stripe", fields, amounts: [50_000, 100_000] },
  });
  assert.equal(set.status, 200, set.text);
  assert.deepEqual(
    [set.json.mode, set.json.secrets, set.json.fields],
    ["live", ["key", "endpoint"], { address: stripe.address }],
  );
  const exposed = [
    set.text,
    (await requestApi(it.socket, "GET", "/api/v1/payment-contracts")).text,
    JSON.stringify(it.box.proposals),
  ];
  for (const secret of [stripeKey, stripeWebhookSecret])
    assert.ok(!exposed.join().includes(secret), "no secret in an answer or the state");
  const trial = (await requestApi(it.socket, "POST", `${cards}/trial`)).json;
  assert.deepEqual(
    [trial.known, trial.checks.at(-1)],
    [
      "sk_live",
      { name: "signature", result: "unproven", text: "That the signing secret of notifications is right." },
    ],
  );
  assert.equal(stripe.payments.pop()?.end, "expired", "the trial's page is ended");

  const amelie = await signInBrowser(it, "amelie");
  const start = { body: { contract: "cards", amount: 100_000 } };
  assert.equal(
    (await requestApi(amelie, "POST", "/api/v1/me/payments", start)).json.code,
    "payment-off",
    "it is not open yet",
  );
  await requestApi(it.socket, "PUT", cards, { body: { offered: true } });
  const { ways } = (await requestApi(amelie, "GET", "/api/v1/me/payments")).json;
  assert.deepEqual(ways, [
    { contract: "cards", title: "Stripe", least: 5_000, amounts: [50_000, 100_000], trial: false },
  ]);
  const begun = await requestApi(amelie, "POST", "/api/v1/me/payments", start);
  assert.equal(begun.status, 200, begun.text);
  const [payment] = stripe.payments;
  assert.ok(payment && begun.json.page.startsWith(stripe.address));
  payment.end = "paid";
  const notified = `${it.api.addresses.http}/payments/cards/notification`;
  assert.equal(
    await deliverNotification(notified, stripe.event(payment, { secret: "whsec_wrong", cents: 10_000 })),
    400,
  );
  assert.equal(await deliverNotification(notified, stripe.event(payment)), 200);
  await untilEqual(
    "the credit comes",
    async () => (await requestApi(amelie, "GET", "/api/v1/me")).json.balance,
    100_000,
  );
  const { payments } = (await requestApi(amelie, "GET", "/api/v1/me/payments")).json;
  assert.deepEqual([payments[0].state, payments[0].receipt], ["paid", `payment.${payments[0].id}/0`]);

  const statement = `Amount;Status;client_reference_id\n10,00;Paid;${payment.order}\n`;
  const compared = await requestApi(it.socket, "POST", `${cards}/statement`, {
    raw: statement,
    headers: { "content-type": "text/csv" },
  });
  assert.deepEqual(
    compared.json,
    {
      lines: 1,
      total: 100_000,
      differences: [],
      refused: [],
      ignored: [],
      unused: [],
      others: 0,
      inCents: false,
    },
    compared.text,
  );
  const file = join(it.data, "statement.csv");
  await writeFile(file, statement);
  const onCommandLine = await runQuoinInProcess(["payment", "compare", "cards", file, "--data", it.data], {});
  assert.equal(onCommandLine.code, 0, onCommandLine.stderr);
  assert.match(onCommandLine.stdout, /10[.,]00/);
});

test("users pay through their site's payment provider account, or through the default one", async () => {
  await using stripe = await startStripe();
  await using it = await startFurnishedApi();
  const body = {
    provider: "stripe",
    offered: true,
    fields: { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address },
  };
  for (const [name, site] of [
    ["cards", ""],
    ["lyon", "Lyon"],
  ] as const) {
    const set = await requestApi(it.socket, "PUT", `/api/v1/payment-contracts/${name}`, {
      body: { ...body, site },
    });
    assert.equal(set.status, 200, set.text);
  }
  const ann = await signInBrowser(it, "ann");
  const waysAt = async (site: string): Promise<readonly string[]> => {
    const moved = await requestApi(it.socket, "PATCH", "/api/v1/users/ann", { body: { site } });
    assert.equal(moved.status, 200, moved.text);
    return (await requestApi(ann, "GET", "/api/v1/me/payments")).json.ways.map(
      ({ contract }: { contract: string }) => contract,
    );
  };
  assert.deepEqual([await waysAt("Lyon"), await waysAt("Paris")], [["lyon"], ["cards"]]);
  const elsewhere = await requestApi(ann, "POST", "/api/v1/me/payments", {
    body: { contract: "lyon", amount: 100_000 },
  });
  assert.equal(elsewhere.json.code, "payment-off");
  assert.equal(stripe.payments.length, 0, "another site's provider hears nothing");
});

test("saving a payment provider with a malformed client number or a non-HTTPS address is refused with the reason", async () => {
  await using it = await startTestApi();
  const wrong = await requestApi(it.socket, "PUT", cards, {
    body: { provider: "payfip", fields: { numcli: "12", mel: "regie@school.example" } },
  });
  assert.deepEqual([wrong.status, wrong.json.with], [400, { field: "numcli", detail: "characters" }]);
  assert.equal((await requestApi(it.socket, "PUT", cards, { body: { provider: "none" } })).status, 400);
  const address = {
    provider: "payfip",
    fields: { numcli: payfipClient, mel: "regie@school.example", address: "http://payfip.example" },
  };
  assert.equal((await requestApi(it.socket, "PUT", cards, { body: address })).json.with.detail, "https");
  for (const method of ["GET", "POST"]) {
    const back = await requestApi({ url: it.api.addresses.http }, method, "/payments/cards/return?idop=1", {
      headers: { origin: "https://www.payfip.gouv.fr", "content-type": "application/x-www-form-urlencoded" },
      ...(method === "POST" ? { raw: "idop=1" } : {}),
    });
    if (method === "POST")
      assert.deepEqual([back.status, back.headers["location"]], [303, "/my/account?paid=back"]);
  }
});

test("a payment provider account in test mode is visible only to administrators and moves no money", async () => {
  await using payfip = await startPayfip();
  await using it = await startTestApi();
  const fields = { numcli: payfipClient, saisie: "T", mel: "regie@school.example", address: payfip.address };
  assert.equal(
    (await requestApi(it.socket, "PUT", cards, { body: { provider: "payfip", fields, offered: true } })).json
      .mode,
    "test",
  );
  const amelie = await signInBrowser(it, "amelie");
  const head = await signInBrowser(it, "head", ["administrator"]);
  assert.deepEqual((await requestApi(amelie, "GET", "/api/v1/me/payments")).json.ways, []);
  const begun = await requestApi(head, "POST", "/api/v1/me/payments", {
    body: { contract: "cards", amount: 20_000 },
  });
  assert.equal(begun.status, 200, begun.text);
  const [payment] = payfip.payments;
  assert.ok(payment);
  payment.end = "paid";
  const response = await requestApi(it.socket, "POST", `/api/v1/payments/${begun.json.payment}/question`, {
    body: {},
  });
  assert.deepEqual([response.json.state, response.json.trial], ["paid", true], response.text);
  assert.equal((await requestApi(head, "GET", "/api/v1/me")).json.balance, 0);
});

test("a user can request a refund only for their own print, and a cashier decides", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const user = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" });
  const job = it.box.hold("Report", user?.id);
  const released = await requestApi(it.socket, "POST", `/api/v1/jobs/${job.id}/release`, {
    body: { printer: "hall" },
    headers: { "idempotency-key": "release-for-refund" },
  });
  assert.equal(released.status, 200, released.text);
  await until("it is charged", () => it.box.world.rows.some((row) => row.kind === "charge"));
  const body = { job: job.id, pages: 1, reason: "a page is blank" };
  assert.equal(
    (await requestApi(await signInBrowser(it, "hugo"), "POST", "/api/v1/me/refund-requests", { body }))
      .status,
    409,
  );
  const response = await requestApi(ann, "POST", "/api/v1/me/refund-requests", { body });
  assert.deepEqual(
    [response.json.pages, response.json.printed, response.json.amount],
    [1, 2, 500],
    response.text,
  );
  const cashier = await signInBrowser(it, "carol", ["cashier"]);
  const [request] = (await requestApi(cashier, "GET", "/api/v1/refund-requests")).json.requests;
  const path = `/api/v1/refund-requests/${encodeURIComponent(request.reservation)}`;
  const decided = await requestApi(cashier, "PUT", path, { body: { reason: "we saw it" } });
  assert.deepEqual([decided.json.decision.amount, decided.json.decision.by], [500, "carol"], decided.text);
  const mine = (await requestApi(ann, "GET", "/api/v1/me/refund-requests")).json.requests[0];
  assert.equal(mine.decision.reason, "we saw it");
});

test("former users are listed with their credit, and their pay-out is recorded once", async () => {
  await using it = await startFurnishedApi();
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/pay-outs")).json, { people: [], total: 0 });
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/ann")).status, 200);
  const { people, total } = (await requestApi(it.socket, "GET", "/api/v1/pay-outs")).json;
  assert.deepEqual([people[0].login, total], ["ann", 50_000]);
  const body = { people: [{ id: people[0].id, amount: 50_000 }], reference: "SEPA 118" };
  const pay = () =>
    requestApi(it.socket, "POST", "/api/v1/pay-outs", {
      body,
      headers: { "idempotency-key": "the-accountant-1" },
    });
  const first = await pay();
  assert.deepEqual(first.json, { paid: 1, amount: 50_000, failed: [] }, first.text);
  assert.deepEqual((await pay()).json, first.json, "sent again");
  assert.deepEqual((await requestApi(it.socket, "GET", "/api/v1/pay-outs")).json, { people: [], total: 0 });
});

test("users can transfer credit to each other where that is enabled", async () => {
  await using it = await startFurnishedApi();
  const [ann] = [await signInBrowser(it, "ann"), await signInBrowser(it, "hugo")];
  const give = (key: string) =>
    requestApi(ann, "POST", "/api/v1/me/transfers", {
      body: { to: "hugo", amount: 20_000 },
      headers: { "idempotency-key": key },
    });
  assert.equal((await give("gift-number-1")).json.code, "transfers-off");
  assert.equal(
    (await requestApi(it.socket, "PUT", "/api/v1/transfers", { body: { open: true } })).status,
    200,
  );
  assert.deepEqual((await give("gift-number-2")).json, { balance: 30_000, toName: "hugo" });
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/users/hugo")).json.balance, 20_000);
});

test("an online payment that the box has no record of shows a warning until an administrator credits it to a user", async () => {
  await using stripe = await startStripe();
  await using it = await startFurnishedApi();
  stripe.now = it.box.deps.clock.now;
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address };
  await requestApi(it.socket, "PUT", cards, { body: { provider: "stripe", fields } });
  const order = "QN019B000000007000800000000A";
  const paid = {
    reference: "cs_live_lost",
    order,
    cents: 1_000,
    currency: "eur",
    back: "",
    asked: { client_reference_id: order },
    end: "paid",
  } as const;
  assert.equal(
    await deliverNotification(`${it.api.addresses.http}/payments/cards/notification`, stripe.event(paid)),
    200,
  );
  const listFindings = async () =>
    (await requestApi(it.socket, "GET", "/api/v1/payment-findings")).json.findings;
  await untilEqual("a finding", async () => (await listFindings()).length, 1);
  const [finding] = await listFindings();
  assert.partialDeepStrictEqual(finding, {
    kind: "unknown",
    payment: order,
    amount: 100_000,
    creditable: true,
  });
  const isOnHome = async (): Promise<boolean> =>
    (await requestApi(it.socket, "GET", "/api/v1/findings")).text.includes("payments-unbooked");
  assert.ok(await isOnHome());

  const settle = (body: object, caller = it.socket) =>
    requestApi(caller, "POST", `/api/v1/payment-findings/${finding.id}/settlement`, {
      body: { reason: "her bank statement", ...body },
    });
  assert.equal((await settle({ login: "ann" }, await signInBrowser(it, "carol", ["cashier"]))).status, 403);
  assert.equal((await settle({ login: "nobody" })).status, 404);
  assert.equal((await settle({ login: "ann", amount: 100_001 })).status, 400);
  assert.deepEqual((await settle({ login: "ann" })).json, { balance: 150_000 });
  assert.equal((await settle({ login: "ann" })).status, 404);
  assert.ok(!(await isOnHome()));

  for (const key of [...it.box.world.records.keys()])
    if (key.startsWith("/q/paid/")) it.box.world.records.delete(key);
  assert.partialDeepStrictEqual((await requestApi(it.socket, "GET", `/api/v1/payments/${order}`)).json, {
    state: "paid",
    login: "ann",
  });
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/payments")).json.total, 1);
  const raw = `Amount;Status;client_reference_id\n10,00;Paid;${order}\n`;
  const compared = await requestApi(it.socket, "POST", `${cards}/statement`, {
    raw,
    headers: { "content-type": "text/csv" },
  });
  assert.deepEqual(compared.json.differences, []);
});

test("a payment returns to the address of the page on which it began", async () => {
  await using stripe = await startStripe();
  await using it = await startTestApi();
  stripe.now = it.box.deps.clock.now;
  const publicAddress = "https://print.school.example";
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address };
  await requestApi(it.socket, "PUT", cards, {
    body: { provider: "stripe", fields, amounts: [100_000], offered: true },
  });
  await requestApi(it.socket, "PUT", "/api/v1/establishment", { body: { publicAddress } });
  for (const [login, origin] of Object.entries({ amelie: it.api.addresses.http, bruno: publicAddress })) {
    await requestApi(await signInBrowser(it, login), "POST", "/api/v1/me/payments", {
      body: { contract: "cards", amount: 100_000 },
      headers: { origin },
    });
    assert.equal(URL.parse(stripe.payments.at(-1)?.back ?? "")?.origin, origin);
  }
});
