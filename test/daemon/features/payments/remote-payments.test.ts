// Tests online payments started at an observer (a box that does not vote in the cluster). The observer passes
// the work to a voting box, which creates the checkout, verifies the provider's notification, and queries the
// provider.

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { StoreUnavailable } from "#cluster/index.ts";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import type { BoxId, ContractName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { OnlinePayments } from "#features/payments/online-payments.ts";
import { forwardPaymentsToVoters, servePayments } from "#features/payments/remote-payments.ts";
import { fakePaymentBooks } from "#test/fakes/api/api-books.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const by = { kind: "operator", name: "cli" } as const;
const amelie = "u-amelie" as UserId;
const contract = "cards" as ContractName;

type Voters = Parameters<typeof forwardPaymentsToVoters>[0];
type Handler = Parameters<Parameters<typeof servePayments>[0]["serve"]>[1];

test("a non-voting box holds no payment secrets, and has a voting box start and credit its payments", async (t) => {
  await using stripe = await startStripe();
  const voter = fakeBox();
  const { accounting, secrets, clock, random, log } = voter.deps;
  voter.world.must({
    name: "add-user",
    by,
    user: amelie,
    login: "amelie",
    displayName: "Amélie",
    limited: true,
  });
  const sealed = { key: secrets.encrypt(stripeKey), endpoint: secrets.encrypt(stripeWebhookSecret) };
  const cards = {
    name: contract,
    provider: "stripe",
    fields: { address: stripe.address },
    mode: "live",
    offered: true,
  } as const;
  voter.world.must({ name: "set-payment-contract", by, contract: cards, secrets: sealed });

  let handler: Handler | undefined;
  const payments = voter.deps.payments as OnlinePayments;
  servePayments({ serve: (_path, handle) => void (handler = handle) }, payments);
  let isLinked = true;
  const call = async (_node: string, _path: string, { body }: { body?: object } = {}) => {
    if (!isLinked) throw new StoreUnavailable("no link");
    const sent = async function* () {
      yield Buffer.from(JSON.stringify(body));
    };
    const answer = await handler?.({ node: "observer", body: sent() } as unknown as Parameters<Handler>[0]);
    return { json: async () => JSON.parse(JSON.stringify(answer?.body)) };
  };
  const data = await mkdtemp(join(tmpdir(), "quoin-observer-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const observer = new OnlinePayments({
    clock,
    random,
    log,
    data,
    box: "observer" as BoxId,
    config: { currency: "EUR" },
    http: testHttpClient(),
    accounting: {
      execute: () => assert.fail("only the voter decides"),
      query: answerQueries(
        {
          box: () => partial({ role: "observer" }),
          "payment-secrets": () => assert.fail("an observer has no secrets"),
        },
        accounting,
      ),
    },
    secrets,
    books: fakePaymentBooks(voter.world),
  });
  // Stop the box's timer for processing notifications. The test processes them itself, and would otherwise
  // write the same file at the same time as the timer.
  await observer
    .start(
      forwardPaymentsToVoters({ peers: { call } as unknown as Voters["peers"], voters: () => ["voter"] }),
    )
    .stop();

  const order = {
    user: amelie,
    contract,
    amount: money(100_000),
    origin: "http://quoin.local",
    notified: "http://quoin.local",
  };
  const begun = await observer.act("begin", { ...order, purpose: "Crédit", language: "fr" });
  assert.ok(!isRefusal(begun), JSON.stringify(begun));
  const payment = stripe.payments[0] ?? assert.fail("nobody pays");
  payment.end = "paid";

  isLinked = false;
  const { query = "", headers, body = "" } = stripe.event(payment);
  const notification = { query, body, signature: headers["stripe-signature"] ?? "" };
  assert.equal(await observer.receive(contract, notification), "heard", "kept while no voter is near");
  const balance = (): number => accounting.query({ name: "user-credit", user: amelie })?.balance ?? 0;
  assert.equal(balance(), 0);
  isLinked = true;
  await untilEqual(
    "the voter to credit what the observer kept",
    async () => {
      await observer.workOff();
      return balance();
    },
    100_000,
  );
});
