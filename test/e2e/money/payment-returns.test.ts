// Comes back from every provider's page in every way, and demands a true sentence and a way on each time.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Locator } from "playwright-core";
import { paymentProviders } from "#features/payments/registry.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isQuickRun } from "#test/runner/quick.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { printJob, type TestBox, waitForPricedJob } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { fetchUser, pressKeys, startHall, waitForScreen } from "../support/hall.ts";
import { type CheckoutEnd, openCheckout } from "../support/payment-providers.ts";

const skip = needs("window");
const words = (key: Key, values = {}): string => fill("en", key, values);
const outcome = (state: string): RegExp => new RegExp(`Payment of €[\\d.]+: (${state})\\.`);
const awaited = new RegExp(words("pay.awaited"));
const phone = { size: { width: 360, height: 760 }, language: "en" } as const;

/** What may be said after each end without money. Izly has not learnt what a refusal looks like. */
const trueSentences: Readonly<Record<Exclude<CheckoutEnd, "paid">, RegExp>> = {
  canceled: outcome("canceled|not finished"),
  refused: outcome("refused by the bank|being checked"),
  unknown: awaited,
};

async function openShop(t: TestContext, provider: string) {
  const { box } = await startHall(t);
  await box.client.call("PATCH /api/v1/settings", { body: { values: { "visits.open": "true" } } });
  const checkout = await openCheckout(t, box, provider);
  const window = await openWindow(t, await openBrowser(t), phone);
  const { page } = window;
  const payButton = page.getByRole("button", { name: /^(Pay|Add) €/ }).first();
  /** Presses the button, and returns the address of the provider's page. */
  const leaveToPay = async (): Promise<string> => {
    await payButton.click();
    await page.waitForURL(checkout.pages);
    return page.url();
  };
  const comeBack = async (how: CheckoutEnd): Promise<unknown> =>
    page.goto(await checkout.end(page.url(), how));
  const text = (sentence: string | RegExp): Locator => page.getByText(sentence).first();
  return { ...window, box, checkout, leaveToPay, comeBack, text };
}
type Shop = Awaited<ReturnType<typeof openShop>>;

/** Sends three pages as a visitor, goes to the checkout, and returns the visit's code. */
async function reachCheckout({ page }: Window): Promise<string> {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: words("visit.choose") }).click(),
  ]);
  const buffer = Buffer.from(buildCalibrationPdf("Form"));
  await chooser.setFiles([{ name: "Form.pdf", mimeType: "application/pdf", buffer }]);
  await page.getByRole("button", { name: words("visit.continue") }).click();
  return (await page.getByText(/^\d{6}$/).textContent()) ?? "";
}

async function arriveAsVisitor(shop: Shop): Promise<string> {
  await shop.page.goto(new URL("/guest", shop.box.ready.http).href);
  return reachCheckout(shop);
}

/** Signs in somebody without credit, who follows their document's button to the amounts. */
async function arriveAsPerson(shop: Shop): Promise<void> {
  const { box, page } = shop;
  await box.client.call("POST /api/v1/users", { body: { login: "ines", limited: true } });
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "ines" },
    body: { password },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "ines", "Essay");
  await waitForPricedJob(box);
  await signInDirectly(shop, box, "ines");
  await page.goto(box.ready.http);
  await page
    .getByRole("link", { name: words("pay.title") })
    .first()
    .click();
}

const payers = {
  "a visitor": {
    arrive: arriveAsVisitor,
    finish: async ({ page, text, box }: Shop): Promise<void> => {
      await text(words("visit.code.type")).waitFor();
      await text(/left after printing/).waitFor();
      await pressKeys(box, `${await page.getByText(/^\d{6}$/).textContent()}#`);
      await waitForScreen(box, /Form.*0\.30/);
      await pressKeys(box, "0##");
      await waitForScreen(box, /You have €0\.[27]0 left.*front desk/);
      await text(/You have €0\.[27]0 left/).waitFor();
    },
  },
  "a signed-in person": {
    arrive: arriveAsPerson,
    finish: async ({ page, text, picture }: Shop): Promise<void> => {
      await text(/€[\d.]+ added/).waitFor();
      await picture("return-person-added");
      await page.getByRole("link", { name: words("pay.to-documents") }).click();
      await page.getByRole("button", { name: /Print 3 pages/ }).waitFor();
    },
  },
};

// Outside the sweeps, the providers take turns between the two payers.
for (const [p, provider] of Object.keys(paymentProviders).entries())
  for (const [n, [payer, { arrive, finish }]] of Object.entries(payers).entries())
    if (isSweep || p % 2 === n)
      test(`${payer} reads the truth after each way back from ${provider}, and pays in the end`, {
        skip,
        timeout,
      }, async (t) => {
        const shop = await openShop(t, provider);
        const { page, leaveToPay, comeBack, text, picture } = shop;
        await arrive(shop);
        for (const [how, sentence] of Object.entries(trueSentences)) {
          await leaveToPay();
          await comeBack(how as CheckoutEnd);
          await text(sentence).waitFor();
          assert.equal(await text(/€[\d.]+ added|^Paid$/).count(), 0, `thanked although ${how}`);
          await picture(`return-${n === 0 ? "visitor" : "person"}-${how}`);
        }
        await page.goto(page.url().replace(/\?.*/, ""));
        const left = page.url();
        await leaveToPay();
        // jsdom keeps no history across pages.
        await (isQuickRun ? page.goto(left) : page.goBack());
        await text(awaited).waitFor();
        await leaveToPay();
        await comeBack("paid");
        await finish(shop);
        await picture(`return-${n === 0 ? "visitor" : "person"}-paid`);
        assert.equal((await shop.box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
      });

/** Has the box ask about every payment now, instead of within its next 30 seconds. */
async function askProvider({ client }: TestBox): Promise<void> {
  for (const { id } of (await client.call("GET /api/v1/payments", {})).payments)
    await client.call("POST /api/v1/payments/{payment}/question", { params: { payment: id } });
}

test("a person whose session ended at the provider reads that the money arrives, and sees it after signing in", {
  skip,
  timeout,
}, async (t) => {
  const shop = await openShop(t, "payfip");
  const { page, text } = shop;
  await arriveAsPerson(shop);
  await shop.leaveToPay();
  await page.context().clearCookies();
  await shop.comeBack("paid");
  await text(words("pay.elsewhere")).waitFor();
  await shop.picture("return-signed-out");
  await shop.assertAccessible();
  await page.getByLabel(words("sign-in.login")).fill("ines");
  await page.getByLabel(words("sign-in.password"), { exact: true }).fill(password);
  await page.getByRole("button", { name: words("sign-in.enter") }).click();
  await payers["a signed-in person"].finish(shop);
});

test("somebody who pays on another person's link is not told that their own credit grew", {
  skip,
  timeout,
}, async (t) => {
  const shop = await openShop(t, "stripe");
  const { box, checkout } = shop;
  await arriveAsPerson(shop);
  const link = await shop.leaveToPay();
  const friend = await openWindow(t, await openBrowser(t), phone);
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  await signInDirectly(friend, box, "amelie");
  await friend.page.goto(await checkout.end(link, "paid"));
  await friend.page.getByText(words("pay.elsewhere")).waitFor();
  await askProvider(box);
  assert.deepEqual(
    [(await fetchUser(box, "ines")).balance > 0, (await fetchUser(box)).balance],
    [true, 50_000],
  );
});

test("a page that comes out of the back-forward cache can pay again, and stops promising credit when left idle", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const shop = await openShop(t, "stripe");
  const { page, text } = shop;
  await page.clock.install();
  await arriveAsPerson(shop);
  // Playwright turns that cache off. A provider that answers 204 leaves the page as the cache would keep it.
  await page.route(shop.checkout.pages, (route) => route.fulfill({ status: 204 }), { times: 1 });
  await Promise.all([
    page.waitForRequest(shop.checkout.pages),
    page
      .getByRole("button", { name: /^Add €/ })
      .first()
      .click({ noWaitAfter: true }),
  ]);
  await page.evaluate("dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }))");
  await text(awaited).waitFor();
  await page.clock.fastForward("02:00");
  await text(/isn't confirmed yet/).waitFor();
  await shop.picture("return-person-idle");
  await shop.leaveToPay();
});

test("a payment that is confirmed after the visitor gave up on it and paid again is offered back", {
  skip,
  timeout,
}, async (t) => {
  const shop = await openShop(t, "payfip");
  const { page, box, text, leaveToPay, comeBack, picture } = shop;
  const firstCode = await arriveAsVisitor(shop);
  const firstPage = await leaveToPay();
  await page.context().clearCookies();
  await comeBack("unknown");
  await page.getByRole("button", { name: words("pay.not-paid") }).click();
  await text(words("visit.closed-meanwhile")).waitFor();
  await picture("return-visitor-closed");
  await reachCheckout(shop);
  await leaveToPay();
  await shop.checkout.end(firstPage, "paid");
  await askProvider(box);
  await comeBack("paid");
  await text(words("visit.code.type")).waitFor();
  await text(words("visit.ended.left")).waitFor();
  await picture("return-visitor-late");
  await page.getByRole("link", { name: words("visit.left.keep") }).click();
  await page.getByLabel(words("visit.code")).fill(firstCode);
  await page.getByRole("button", { name: words("visit.left.keep") }).click();
  await text(/^\d{4}-\d{4}-\d{4}$/).waitFor();
  const { visitors } = await box.client.call("GET /api/v1/visitors", {});
  assert.deepEqual(
    visitors.map(({ left, voucher }) => [left, voucher?.amount]),
    [
      [10_000, undefined],
      [0, 10_000],
    ],
  );
});
