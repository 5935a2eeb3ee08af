// Tests a visitor at the touch screen in its three sizes: photocopies by coins, bank card and phone, and coins
// for a print.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { startStripe, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import type { Screen } from "#terminals/screen.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { CardOnReader } from "#test/fakes/devices/mdb-adapter.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, newDirectory } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs, openBrowser, openWindow, sizes } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { pressKeys, returnToIdleScreen, startHallInOwnProcess, waitForScreen } from "../support/hall.ts";
import { addLockedCopier, insertCoin } from "../support/locked-copier.ts";

async function startLibrary(t: TestContext) {
  const data = await newDirectory();
  const card = new CardOnReader(1_000);
  const cable = await card.plugIn(join(data, "mdb"));
  const config = `${hallConfig}      - driver: simulated-coins
      - { driver: mdb-card-terminal, port: ${join(data, "mdb")} }
visits: { open: true }
`;
  const { box } = await startHallInOwnProcess(t, { box: { data, config } });
  t.after(() => cable.unplug());
  const [module, stripe] = await Promise.all([startModule(), startStripe()]);
  t.after(() => Promise.all([module.close(), stripe[Symbol.asyncDispose]()]));
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address };
  await box.client.call("PUT /api/v1/payment-contracts/{contract}", {
    params: { contract: "cards" },
    body: { provider: "stripe", offered: true, fields },
  });
  await addLockedCopier(box, module);
  const kiosk = await openKioskScreen(t, box, { size: sizes.kiosk });
  return {
    box,
    module,
    card,
    kiosk,
    phone: await openWindow(t, await openBrowser(t), { size: "phone" }),
    async shows(heading: RegExp, name: string): Promise<void> {
      for (const size of [{ width: 480, height: 320 }, sizes.desk, sizes.kiosk]) {
        await kiosk.resize(size);
        await kiosk.shows(heading, `photocopy-${name}-${size.width}`);
      }
    },
    /** Returns the address in the QR code of the offer or of the receipt. */
    async scan(): Promise<string> {
      const line = await kiosk.page.evaluate<string>(`fetch("/api/v1/kiosk/live").then(async ({ body }) => {
        for await (const bytes of body) return new TextDecoder().decode(bytes).split("\\n")[0];
      })`);
      const { screen }: { screen: Screen } = JSON.parse(line);
      const link =
        screen.state === "receipt"
          ? screen.ending?.receipt?.link
          : screen.state === "copying" && screen.offer?.phone;
      const { pathname, search, hash } = new URL(link || assert.fail(line));
      return new URL(pathname + search + hash, box.ready.http).href;
    },
  };
}

type Library = Awaited<ReturnType<typeof startLibrary>>;

/** Two touches: one to read the prices, and one to leave. */
async function copyWithCoins({ box, module, kiosk, phone, shows, scan }: Library): Promise<void> {
  await shows(/Vous avez une carte/, "idle");
  await kiosk.press(/Photocopier/);
  await shows(/Photocopier/, "ways");
  await waitForScreen(box, /A3 black €0\.30 A3 colour €1\.00 Gives change Insert €0\.15/);
  await insertCoin(box, 20_000);
  await waitForScreen(box, /Start your copies/);
  module.pulse(6);
  await waitForScreen(box, /Credit left €1\.10/);
  await shows(/Lancez vos copies/, "credit");
  await kiosk.press(/Quitter/);
  await waitForScreen(box, /Your change €1\.10 Receipt, ref\. \d+ 6 pages €0\.90/);
  const link = await scan();
  await shows(/Reprenez votre monnaie/, "receipt");
  await phone.page.goto(link);
  await waitForAmount(phone.page.getByText(/1,10/));
  await phone.picture("photocopy-phone-receipt");
}

/** Two touches open the copier: the offer, and the amount. */
async function copyByCard({ box, module, card, kiosk, shows }: Library): Promise<void> {
  await kiosk.press(/Photocopier/);
  await kiosk.press(/0,75/);
  await untilEqual("the reader to ask for a card", () => card.state, "VEND");
  await shows(/carte/, "card");
  card.hold();
  await waitForScreen(box, /Credit left €0\.75 Start/);
  module.pulse(5);
  await shows(/Insérez 0,15/, "spent");
  assert.equal(module.isOpen(), false);
  await kiosk.press(/Quitter/);
  await waitForScreen(box, /5 pages €0\.75/);
  await kiosk.shows(/Merci/, "photocopy-card-receipt");
}

async function copyByPhone({ box, module, kiosk, phone, scan }: Library): Promise<void> {
  const { page } = phone;
  await kiosk.press(/Photocopier/);
  await waitForScreen(box, /Insert/);
  await page.goto(await scan());
  await waitForAmount(page.getByRole("button", { name: /0,75/ }));
  await phone.picture("photocopy-phone-pay");
  await page.getByRole("button", { name: /0,75/ }).click();
  await page.getByRole("button", { name: "Payer", exact: true }).click();
  await page.getByRole("button", { name: /Ouvrir le copieur/ }).click();
  await waitForScreen(box, /Credit left €0\.75 Start/);
  await phone.picture("photocopy-phone-open");
  await phone.assertAccessible();
  module.pulse(4);
  await kiosk.press(/Quitter/);
  await waitForScreen(box, /€0\.15 stays on your phone/);
  await kiosk.shows(/Merci/, "photocopy-phone-kept");
}

/** The visitor whose copies have used up most of their credit gets their document at once, and no warning. */
async function payForPrint({ box, kiosk, phone: { page }, shows }: Library): Promise<void> {
  await page.goto(new URL("/guest", box.ready.http).href);
  const file = {
    name: "Dossier.pdf",
    mimeType: "application/pdf",
    buffer: Buffer.from(buildCalibrationPdf("Dossier")),
  };
  await page.locator("input[type=file]").first().setInputFiles(file);
  const { code } = await (await page.request.get(new URL("/api/v1/me/visit", box.ready.http).href)).json();
  await kiosk.press(/ai un code/);
  await shows(/code/, "code");
  await pressKeys(box, `${code}#`);
  await kiosk.waitForElement(kiosk.page.getByText(/Insérez/));
  await shows(/document/, "due");
  await insertCoin(box, 1_000);
  await kiosk.press(/Quitter.*Rend 0,10/);
  await waitForScreen(box, /Your change €0\.10 €0\.15 stays on your phone/);
}

/** A copier that stops a sheet late asks for a deposit, and says so before the first coin. */
async function readDeposit({ box, module, kiosk, shows }: Library): Promise<void> {
  const trial = box.client.call("POST /api/v1/copiers/{copier}/trial", {
    params: { copier: "library" },
    body: { part: "stopped", made: 10 },
  });
  for (const isOpen of [true, false]) {
    await untilEqual("the copier's lock", () => module.isOpen(), isOpen);
    module.pulse(1);
  }
  await trial;
  await kiosk.waitForElement(kiosk.page.getByText(/Caution de 0,45/));
  await shows(/Vous avez une carte/, "deposit-idle");
  await kiosk.press(/Photocopier/);
  await shows(/Photocopier/, "deposit-ways");
}

test("visitors photocopy with coins, by bank card and by phone, pay for a print, and are told of a deposit", {
  skip: needs("chromium-headless-shell", "socat"),
  timeout: 2 * browserTestMs,
}, async (t) => {
  const library = await startLibrary(t);
  for (const visit of [copyWithCoins, copyByCard, copyByPhone, payForPrint, readDeposit]) {
    await visit(library);
    await returnToIdleScreen(library.box);
  }
});
