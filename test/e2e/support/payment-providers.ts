// Opens a live contract with the simulator of each payment provider, and plays what happens on its page.
import assert from "node:assert/strict";
import type { ProviderServer } from "#demo/payments/provider-server.ts";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import { systemClock } from "#runtime/clock.ts";
import { startIzlyPay } from "#test/fakes/payments/izlypay-server.ts";
import { payfipClient, startPayfip } from "#test/fakes/payments/payfip-server.ts";
import { payzenPassword, payzenShop, startPayzen } from "#test/fakes/payments/payzen-server.ts";
import type { TestBox } from "./box-process.ts";
import type { CleanupContext } from "./browser/browser.ts";

/** With `unknown`, the provider has no result yet. */
export type CheckoutEnd = "paid" | "canceled" | "refused" | "unknown";

export interface SimulatedCheckout {
  /** Matches the addresses of the provider's pages. */
  readonly pages: RegExp;
  /** Ends the payment of a page, and returns the address to which the provider sends the payer. */
  end(page: string, how: CheckoutEnd): Promise<string>;
}

const params = { contract: "cards" };

const putContract = (box: TestBox, provider: string, fields: Record<string, string>): Promise<unknown> =>
  box.client.call("PUT /api/v1/payment-contracts/{contract}", {
    params,
    body: { provider, offered: true, fields },
  });

function playPages(t: CleanupContext, server: ProviderServer): SimulatedCheckout {
  t.after(() => server[Symbol.asyncDispose]());
  return {
    pages: new RegExp(`^${server.address}/`),
    end: async (page, how) => {
      const payment = server.payments.find(({ reference }) => page.includes(reference)) ?? assert.fail(page);
      if (how !== "unknown") payment.end = how;
      return (how === "canceled" && payment.backIfCanceled) || payment.back;
    },
  };
}

async function openIzly(t: CleanupContext, box: TestBox): Promise<SimulatedCheckout> {
  const statuses = { waiting: 1, paid: 0, refused: 2, abandoned: 3 };
  const izly = await startIzlyPay({
    key: "c2VjcmV0",
    appIdentifier: "campus",
    now: () => systemClock.now(),
    statuses,
  });
  t.after(izly.close);
  await putContract(box, "izly", { address: izly.url, application: "campus", key: "c2VjcmV0" });
  // The contract opens only after its test payment.
  for (const [step, act] of [["start", izly.abandon], ["canceled", izly.pay], ["debited"]] as const) {
    const body = { step, login: "amelie" };
    await box.client.call("POST /api/v1/payment-contracts/{contract}/test-payment", { params, body });
    await act?.(izly.payments.at(-1)?.id ?? 0);
  }
  const acts = { paid: izly.pay, canceled: izly.abandon, refused: izly.refuse, unknown: undefined };
  return {
    pages: new RegExp(`^${izly.url}/`),
    end: async (page, how) => {
      const payment = izly.payments.find(({ url }) => url === page) ?? assert.fail(page);
      await acts[how]?.(payment.id);
      return payment.redirectUrlAfterPayment;
    },
  };
}

const simulators: Readonly<Record<string, (t: CleanupContext, box: TestBox) => Promise<SimulatedCheckout>>> =
  {
    izly: openIzly,
    payfip: async (t, box) => {
      const server = await startPayfip();
      const { address } = server;
      await putContract(box, "payfip", {
        numcli: payfipClient,
        saisie: "W",
        mel: "regie@school.example",
        address,
      });
      return playPages(t, server);
    },
    payzen: async (t, box) => {
      const server = await startPayzen();
      await putContract(box, "payzen", {
        shop: payzenShop,
        password: payzenPassword,
        address: server.address,
      });
      return playPages(t, server);
    },
    stripe: async (t, box) => {
      const server = await startStripe();
      await putContract(box, "stripe", {
        key: stripeKey,
        endpoint: stripeWebhookSecret,
        address: server.address,
      });
      return playPages(t, server);
    },
  };

export const openCheckout = (t: CleanupContext, box: TestBox, provider: string): Promise<SimulatedCheckout> =>
  (simulators[provider] ?? assert.fail(`add the simulator of ${provider} to ${import.meta.filename}`))(
    t,
    box,
  );
