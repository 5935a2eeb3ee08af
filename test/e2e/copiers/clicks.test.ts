// Counts the taps of users' most common tasks: printing two pages in black from a phone, printing one
// document at the terminal, and four tasks about their money and data.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import {
  countPresses,
  hasFirstPages,
  hasPicturesFrom,
  pressesSoFar,
  smallTargets,
} from "#test/e2e/support/browser/in-page.mjs";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key, say } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { readDownloadText, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen, readQrCodeUrl } from "../support/browser/kiosk-screen.ts";
import { expandSections, openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import { releaseWithCard, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("printing two black pages from a phone takes at most six taps after scanning the QR code", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const upstairs = await startFakePrinter();
  t.after(() => upstairs.close());
  const { client, ready } = box;
  // Add a cheaper printer whose name sorts first, so that the box proposes it first.
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "cheap" },
    body: { mono: 100, color: 100 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "attic" },
    body: { uri: upstairs.uri, price: "cheap" },
  });
  const printers = ["hall", "attic"];
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers, makeDefault: true },
  });
  await printJob(ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJobs(box, 1);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.to-print").waitFor();
  await page.goto(await readQrCodeUrl(box));
  const button = (n: number) =>
    page.getByRole("button", { name: new RegExp(`^Imprimer ${n} pages? à hall · `) });
  await button(3).waitFor();
  await page.waitForFunction(hasFirstPages, 1);
  assert.deepEqual(await page.evaluate(smallTargets, 40), []);
  await picture("clicks-phone");
  await page.evaluate(countPresses);
  await page.getByRole("button", { name: say("fr", "portal.change") }).click();
  await page.waitForFunction(hasPicturesFrom, ["picture?page=", 3] as const);
  for (const number of [1, 2])
    await page.getByRole("button", { name: say("fr", "portal.pages.one", { page: number }) }).click();
  await page.getByText(say("fr", "portal.in-black"), { exact: true }).click();
  await waitForAmount(page.getByRole("button", { name: /^Imprimer 2 pages à hall · 0,10/ }));
  await accessible();
  assert.deepEqual(await page.evaluate(smallTargets, 40), []);
  await picture("clicks-phone-options", true);
  await button(2).click();
  const presses = await page.evaluate(pressesSoFar);
  assert.ok(presses <= 6, `${presses} touches`);
  await waitForAmount(page.getByText(/2 pages en cours d'impression à hall · 0,10/));
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.printer, row?.impressions, row?.charged], ["hall", 2, 1_000]);
  assert.deepEqual([printer.paper.length, upstairs.paper.length], [2, 0]);
  for (const at of ["portal.history", "portal.printers", "portal.account"] as const) {
    await tab(page, at).click();
    await page.getByRole("heading", { level: 1 }).waitFor();
    assert.deepEqual(await page.evaluate(smallTargets, 40), [], at);
    await picture(`clicks-phone-${at}`, true);
    await accessible();
  }
});

test("printing at the touch screen takes two taps after the card, even if another printer is cheaper", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const { client, ready } = box;
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "cheap" },
    body: { mono: 100, color: 100 },
  });
  const upstairs = await startFakePrinter();
  t.after(() => upstairs.close());
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "attic" },
    body: { uri: upstairs.uri, price: "cheap" },
  });
  const printers = ["hall", "attic"];
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers, makeDefault: true },
  });
  for (const title of ["Rapport", "Lettre"])
    await printJob(ready.ipp, buildCalibrationPdf("Essay"), "amelie", title);
  await waitForPricedJobs(box, 2);
  const { page, card, picture } = await openKioskScreen(t, box, { size: { width: 800, height: 480 } });
  await page.getByRole("heading", { name: say("fr", "kiosk.card") }).waitFor();
  await page.getByText(say("fr", "kiosk.portal")).waitFor();
  await card();
  const row = page.getByRole("button", { name: /Rapport/ });
  await waitForAmount(row.getByText(/0,30/));
  await page.locator("[data-settling=false]").waitFor();
  const keySigns = page.locator("kbd:visible");
  assert.equal(await keySigns.count(), 0, "a touch screen shows no keypad signs");
  await picture("clicks-kiosk-list");
  await page.evaluate(countPresses);
  await row.click();
  await page.getByRole("button", { name: /Imprimer 3 pages.*0,30/ }).click();
  assert.equal(await page.evaluate(pressesSoFar), 2);
  await picture("clicks-kiosk");
  const [ended] = await waitForEndedJobs(box);
  assert.deepEqual([ended?.printer, ended?.title], ["hall", "Rapport"]);
  assert.equal(printer.paper.length, 3);
  await page.keyboard.press("*");
  await card();
  await keySigns.getByText("*").first().waitFor();
});

test("a voucher, a transfer, a refund request and a data export each take three steps on a phone", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client, ready } = box;
  await client.call("POST /api/v1/users", { body: { login: "hugo", name: "Hugo" } });
  await client.call("PUT /api/v1/transfers", { body: { open: true } });
  const { codes } = await client.call("POST /api/v1/vouchers", {
    body: { title: "Prix", amount: 20_000, count: 1 },
  });
  await printJob(ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(page, "portal.to-print").waitFor();
  await page.evaluate(countPresses);
  const press = (key: Key, values = {}) =>
    page.getByRole("button", { name: fill("fr", key, values) }).click();
  const touches = async (act: () => Promise<unknown>): Promise<number> => {
    const before = await page.evaluate(pressesSoFar);
    await act();
    return (await page.evaluate(pressesSoFar)) - before;
  };
  /** Touches the field before typing, so that filling it counts as an act. */
  const type = async (label: Key, text: string): Promise<void> => {
    await page.getByLabel(fill("fr", label, {})).click();
    await page.keyboard.type(text);
  };
  const all = {
    voucher: await touches(async () => {
      await tab(page, "portal.account").click();
      await type("voucher.code", codes[0] ?? "");
      await press("voucher.redeem");
      await waitForAmount(page.getByText(/^2,00\s€ ajoutés/));
    }),
    refund: await touches(async () => {
      await tab(page, "portal.history").click();
      await press("pay.refund");
      await picture("clicks-refund", true);
      await press("pay.refund.why.pale");
      await page.getByText("Remboursement demandé pour 3 pages.").waitFor();
    }),
    transfer: await touches(async () => {
      await tab(page, "portal.account").click();
      await type("pay.give.to", "hugo");
      await page.getByText(/^Pour Hugo.* \(hugo\)$/).waitFor();
      await press("pay.give.act", { amount: "1,00 €" });
      await waitForAmount(page.getByText(/^1,00\s€ donnés? à Hugo/));
    }),
  };
  await assertAccessible();
  await picture("clicks-account", true);
  assert.deepEqual(all, { voucher: 3, refund: 3, transfer: 3 });
  await tab(page, "portal.printers").click();
  const data = await touches(async () => {
    await tab(page, "portal.account").click();
    await expandSections(page, "portal.data");
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("link", { name: say("fr", "portal.data.get") }).click(),
    ]);
    assert.match(await readDownloadText(file), /Amélie/);
  });
  assert.equal(data, 3);
});
