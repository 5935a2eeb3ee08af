// Tests a visitor at the touch screen in its three sizes: photocopies by coins and by phone, and coins for a print.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "../../../daemon/printing/printers/calibration.ts";
import type { Screen } from "../../../daemon/terminals/screen.ts";
import { startModule } from "../../fakes/io-module.ts";
import { startStripe, stripeKey, stripeWebhookSecret } from "../../../daemon/demo/payments/stripe-server.ts";
import { needs } from "../../setup/tools.ts";
import { hallConfig, until } from "../box-process.ts";
import { browserTestMs, openBrowser, openWindow, sizes } from "../browser.ts";
import { pressKeys, startHall, waitForScreen } from "../hall.ts";
import { openKioskScreen } from "../kiosk-screen.ts";
import { addLockedCopier } from "../locked-copier.ts";

async function startLibrary(t: TestContext) {
  const config = `${hallConfig}      - driver: simulated-coins\nvisits:\n  open: true\n`;
  const { box } = await startHall(t, { box: { config } });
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
    kiosk,
    phone: await openWindow(t, await openBrowser(t), { size: "phone" }),
    async shows(heading: RegExp, name: string): Promise<void> {
      for (const size of [{ width: 480, height: 320 }, sizes.desk, sizes.kiosk]) {
        await kiosk.resize(size);
        await kiosk.shows(heading, `photocopy-${name}-${size.width}`);
      }
    },
    insert: (amount: number) =>
      until("the slot", () =>
        box.client
          .call("POST /api/v1/terminals/{terminal}/coins", { params: { terminal: "hall" }, body: { amount } })
          .catch(() => undefined),
      ),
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

test("a visitor photocopies with coins and keeps the receipt, and the next one pays by phone", {
  skip: needs("chromium-headless-shell"),
  timeout: browserTestMs,
}, async (t) => {
  const { box, module, kiosk, phone, shows, insert, scan } = await startLibrary(t);
  const { page } = phone;
  await shows(/Vous avez une carte/, "idle");
  await kiosk.press(/Photocopier/);
  await shows(/Photocopier/, "ways");
  await insert(20_000);
  await waitForScreen(box, /Start your copies/);
  module.pulse(6);
  await waitForScreen(box, /Credit left €1\.10/);
  await shows(/Lancez vos copies/, "credit");
  await kiosk.press(/Quitter/);
  await shows(/Reprenez votre monnaie/, "receipt");
  await page.goto(await scan());
  await page.getByText(/Bon de 0,10/).waitFor();
  await phone.picture("photocopy-phone-receipt");
  await kiosk.press(/Quitter/);

  await kiosk.press(/Photocopier/);
  await waitForScreen(box, /Insert/);
  await page.goto(await scan());
  await page.getByRole("button", { name: /0,90/ }).waitFor();
  await phone.picture("photocopy-phone-pay");
  await page.getByRole("button", { name: /0,90/ }).click();
  await page.getByRole("button", { name: "Payer", exact: true }).click();
  await page.getByRole("button", { name: /Ouvrir le copieur/ }).click();
  await waitForScreen(box, /Credit left €0\.90 Start/);
  await phone.picture("photocopy-phone-open");
  await phone.assertAccessible();
  module.pulse(5);
  await kiosk.press(/Quitter/);
  await waitForScreen(box, /€0\.15 stays on your phone/);

  await page.goto(new URL("/guest", box.ready.http).href);
  const file = {
    name: "Dossier.pdf",
    mimeType: "application/pdf",
    buffer: Buffer.from(buildCalibrationPdf("Dossier")),
  };
  await page.locator("input[type=file]").first().setInputFiles(file);
  await waitForScreen(box, /Hold up your card/);
  const { code } = await (await page.request.get(new URL("/api/v1/me/visit", box.ready.http).href)).json();
  await kiosk.press(/ai un code/);
  await shows(/carte/, "code");
  await pressKeys(box, `${code}#`);
  await kiosk.waitForElement(kiosk.page.getByText(/Insérez/));
  await shows(/document/, "due");
});
