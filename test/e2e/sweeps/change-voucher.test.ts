// Follows a visitor's coin in a browser, past an empty hopper, until it is paper or back in their hand.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { startStripe, stripeKey } from "#demo/payments/stripe-server.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { newMachine, plugInMachine } from "#test/fakes/devices/cash-machine.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { needs } from "#test/setup/tools.ts";
import { configWithCoins, newDirectory, until } from "../support/box-process.ts";
import { browserTestMs, openBrowser, openWindow, sizes } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { pressKeys, returnToIdleScreen, startHallInOwnProcess, waitForScreen } from "../support/hall.ts";
import { addLockedCopier, waitUntil } from "../support/locked-copier.ts";

async function startLibrary(t: TestContext) {
  const data = await newDirectory();
  const [machine, module, stripe] = [newMachine(), await startModule(), await startStripe()];
  machine.hopper.coins = 0;
  const cable = await plugInMachine(join(data, "coins"), machine);
  const config = `${configWithCoins(join(data, "coins"))}visits: { open: true }\n`;
  const { box, printer } = await startHallInOwnProcess(t, { box: { data, config } });
  t.after(() => Promise.all([cable.unplug(), module.close(), stripe[Symbol.asyncDispose]()]));
  await addLockedCopier(box, module);
  await box.client.call("PUT /api/v1/payment-contracts/{contract}", {
    params: { contract: "cards" },
    body: { provider: "stripe", offered: true, fields: { key: stripeKey, address: stripe.address } },
  });
  await box.client.call("PUT /api/v1/ledger/vat-rule", { body: { due: "payment", permille: 200 } });
  await box.client.call("PUT /api/v1/tills/{till}", { params: { till: "desk" }, body: { paysOut: true } });
  await box.quoin("till", "open", "desk", "--float", "20");
  const kiosk = await openKioskScreen(t, box, { size: sizes.kiosk });
  const shows = async (heading: RegExp, name: string): Promise<void> => {
    for (const size of [{ width: 480, height: 320 }, sizes.kiosk]) {
      await kiosk.resize(size);
      await kiosk.showsAgain(heading, `change-${name}-${size.width}`);
    }
  };
  const goIdle = () => returnToIdleScreen(box);
  /** Leaves, and returns the digits of the voucher on the receipt. */
  const leave = async (amount: string, picture?: string): Promise<string> => {
    await kiosk.press(/Quitter/);
    await kiosk.waitForElement(kiosk.page.getByText(`Bon de ${amount}`).first());
    const code = await kiosk.page.getByText(/^\d{4}-\d{4}-\d{4}$/).textContent();
    if (picture) await shows(/Merci/, picture);
    return code?.replaceAll("-", "") ?? "";
  };
  return { box, printer, machine, module, kiosk, shows, goIdle, leave };
}

type Library = Awaited<ReturnType<typeof startLibrary>>;

async function copyWithCoin({ box, machine, module, kiosk, shows, leave }: Library): Promise<string> {
  await waitForScreen(box, /# Photocopy/);
  await until("the slot", async () => machine.insert(200) || void (await systemClock.sleep(1_500)));
  await waitUntil("the copier", () => module.isOpen());
  module.pulse(2);
  await waitForScreen(box, /Credit left €1\.70/);
  const code = await leave("1,70", "receipt");
  await kiosk.waitForElement(kiosk.page.getByText(/original/));
  await pressKeys(box, "4521#");
  await kiosk.waitForElement(kiosk.page.getByText(/Une session est ouverte/));
  await shows(/Merci/, "in-use");
  return code;
}

async function copyWithVoucher({ box, module, kiosk, shows, leave }: Library, code: string): Promise<string> {
  await shows(/Vous avez une carte/, "idle");
  await kiosk.press(/ai un code/);
  await pressKeys(box, `${code}#`);
  await shows(/Bon de 1,70/, "typed");
  await kiosk.press(/Photocopier/);
  await waitUntil("the copier", () => module.isOpen());
  module.pulse(1);
  await waitForScreen(box, /Credit left €1\.55/);
  return leave("1,55");
}

async function printWithVoucher(t: TestContext, library: Library, voucher: string): Promise<string> {
  const { box, kiosk, printer, shows, goIdle } = library;
  const { page, picture } = await openWindow(t, await openBrowser(t), { size: "phone" });
  await page.goto(new URL("/guest", box.ready.http).href);
  const buffer = Buffer.from(buildCalibrationPdf("Dossier"));
  await page
    .locator("input[type=file]")
    .first()
    .setInputFiles({ name: "Dossier.pdf", mimeType: "application/pdf", buffer });
  await page.getByRole("button", { name: "Continuer" }).click();
  await page.getByText(/remboursé sur votre carte/).waitFor();
  await picture("change-phone-pay");
  const { code, bill } = await (
    await page.request.get(new URL("/api/v1/me/visit", box.ready.http).href)
  ).json();
  await pressKeys(box, `${code}#`);
  await shows(/document/, "due");
  await kiosk.resize({ width: 480, height: 320 });
  await kiosk.waitForElement(kiosk.page.getByText(/par téléphone, ou à l.accueil/));
  await kiosk.resize(sizes.kiosk);
  await goIdle();
  await pressKeys(box, `${voucher}#`);
  await waitForScreen(box, /Voucher €1\.55/);
  await pressKeys(box, `${code}#`);
  await kiosk.press(/^Imprimer/);
  await waitUntil("the paper", () => printer.paper.length > 0);
  await waitForScreen(box, /charged|printed/i);
  // A visitor who has only printed gets their change without a receipt for copies.
  await kiosk.press(/Quitter/);
  const change = ((15_500 - bill.total) / 10_000).toFixed(2).replace(".", ",");
  await kiosk.waitForElement(kiosk.page.getByText(new RegExp(`Bon de ${change}`)).first());
  const rest = (await kiosk.page.getByText(/^\d{4}-\d{4}-\d{4}$/).textContent()) ?? "";
  assert.equal(await kiosk.page.getByText(/original/).count(), 0);
  await page.getByText(rest).waitFor();
  await picture("change-phone-voucher");
  return rest.replaceAll("-", "");
}

test("a coin that the hopper cannot return pays for copies and a print, and the desk pays out its rest", {
  skip: needs("chromium-headless-shell", "socat"),
  timeout: 2 * browserTestMs,
}, async (t) => {
  const library = await startLibrary(t);
  const { box, machine, goIdle, leave } = library;
  const first = await copyWithCoin(library);
  await goIdle();
  const second = await copyWithVoucher(library, first);
  await goIdle();
  const third = await printWithVoucher(t, library, second);
  await goIdle();

  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/cash-desk");
  const search = page.getByLabel(/^Carte, nom/);
  await search.fill(first);
  await page.getByText("Ce bon a déjà été utilisé.").waitFor();
  await search.fill(third);
  const amount =
    /\d,\d\d/.exec((await page.getByRole("button", { name: /^Rendre \d/ }).textContent()) ?? "")?.[0] ?? "";
  await picture("change-desk");
  await assertAccessible();
  await page.getByRole("button", { name: /Ouvrir le copieur/ }).click();
  await waitForScreen(box, /Credit left .* Start/);
  await page.setViewportSize(sizes.phone);
  await search.fill(await leave(amount));
  await page.getByRole("button", { name: /^Rendre \d/ }).waitFor();
  await picture("change-desk-phone");
  await page.getByRole("button", { name: /^Rendre \d/ }).click();
  await page.getByText(/Bon remboursé/).waitFor();
  await page.setViewportSize(sizes.desk);
  await picture("change-desk-paid");

  const { tills } = await box.client.call("GET /api/v1/tills", {});
  const { visitors } = await box.client.call("GET /api/v1/visitors", { query: {} });
  const { batches } = await box.client.call("GET /api/v1/vouchers", {});
  const spent = visitors.reduce((sum, visitor) => sum + visitor.spent, 0);
  const cash = Object.fromEntries(tills.map(({ name, held }) => [name, held.cash]));
  assert.deepEqual(cash, { "coins-hall": 20_000, desk: 200_000 - (20_000 - spent) });
  assert.deepEqual([machine.hopper.given, batches.map(({ open }) => open)], [0, [0]]);
  assert.ok(visitors.every(({ left }) => left === 0));
  assert.equal((await box.quoin("ledger", "verify"))["ok"], true);
});
