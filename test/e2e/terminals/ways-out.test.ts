// Tests on a real box that no screen offers a button which would be refused, and that the way out can be pressed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildDemoPdf } from "#demo/documents.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import {
  pressKeys,
  readScreenText,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("over her quota, a pupil is told so beforehand and prints the pages that are left", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const quoin = async (...args: string[]) =>
    (await runQuoinInProcess([...args, "--data", box.data, "--json"])).json;
  const listed = async (filter: string): Promise<boolean> =>
    JSON.stringify(await quoin("user", "list", filter)).includes('"amelie"');
  await quoin("quota", "set", "user:amelie", "--pages", "5", "--period", "year");
  for (const [title, pages] of [
    ["Exposé", 3],
    ["Dossier", 4],
    ["Roman", 9],
  ] as const)
    await printJob(
      box.ready.ipp,
      buildDemoPdf(Array.from({ length: pages }, () => ({ heading: title, lines: [] }))),
      "amelie",
      title,
    );
  await waitForPricedJobs(box, 3);
  const trial = await quoin("trial", "amelie", "--printer", "hall", "--pages", "9");
  assert.deepEqual([trial.code, trial.ways[0].pages], ["quota-reached", 5]);
  assert.deepEqual([await listed("--cannot-print"), await listed("--quota-used-up")], [false, false]);

  const kiosk = await openKioskScreen(t, box, { size: { width: 800, height: 480 }, language: "fr" });
  await kiosk.shows(/Présentez votre carte/, "ways-idle");
  await kiosk.card();
  await kiosk.press(/Exposé/);
  await kiosk.press(/Dossier/);
  await kiosk.page.getByText(/Il vous reste 2 pages/).waitFor();
  await waitForAmount(kiosk.page.getByRole("button", { name: /Imprimer 1 sur 2.*0,15/ }));
  await kiosk.shows("3 documents à imprimer", "ways-basket");
  await kiosk.pick(/Exposé/);
  await kiosk.pick(/Dossier/);
  await kiosk.pick(/Roman/);
  await kiosk.page.getByText(/Il vous reste 5 pages.*Renouvellement le/).waitFor();
  await kiosk.shows("Roman", "ways-job");
  await kiosk.press(/Imprimer les 5 premières pages/);
  await kiosk.page.getByRole("button", { name: /Imprimer 5 pages/, disabled: false }).waitFor();

  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.getByText(/^Tout choisir/).click();
  await page.getByText(/Dossier.*Il vous reste 2 pages/).waitFor();
  await picture("portal-ways-together");
  await page.reload();
  const novel = page.getByRole("article", { name: "Roman" });
  const way = novel.getByRole("button", { name: /^Imprimer les 5 premières pages · 0,25/ });
  await way.scrollIntoViewIfNeeded();
  await novel.getByText(/Il vous reste 5 pages.*Renouvellement le/).waitFor();
  assert.equal(await novel.getByRole("button", { name: /^Imprimer 9/ }).count(), 0);
  await picture("portal-ways");
  await assertAccessible();
  await way.click();
  await novel.getByRole("button", { name: /^Imprimer 5 pages/ }).click();
  assert.equal((await waitForEndedJobs(box, 1))[0]?.impressions, 5);
  assert.deepEqual([await listed("--cannot-print"), await listed("--quota-used-up")], [true, true]);

  const admin = await openConsole(t, box, {}, "/admin/accounts?show=quota-used-up");
  await admin.page.getByText("amelie", { exact: true }).first().waitFor();
  await admin.picture("admin-quota-used-up");
  await admin.page.setViewportSize({ width: 390, height: 844 });
  await admin.picture("admin-quota-used-up-phone");
  await admin.page.goto(new URL("/admin/accounts/amelie", admin.page.url()).href);
  await admin.page
    .getByText(/Quota dépassé.:.il lui reste 0 page cette année/)
    .first()
    .waitFor();
});

test("a keypad terminal warns of an empty budget, and one key lets the teacher pay instead", async (t) => {
  const { box } = await startHall(t);
  const quoin = (...args: string[]) => runQuoinInProcess([...args, "--data", box.data, "--json"]);
  await quoin("user", "change", "amelie", "--department", "Lettres");
  await quoin("budget", "set", "department:Lettres", "--pays");
  await printJob(box.ready.ipp, buildDemoPdf([{ heading: "Dictée", lines: [] }]), "amelie", "Dictée");
  await waitForPricedJobs(box, 1);
  const shows = (text: RegExp) =>
    until(`${text} at the terminal`, async () => text.exec(await readScreenText(box)) ?? undefined);
  await tapCard(box, "C0FFEE");
  await shows(/Dictée/);
  await pressKeys(box, "#");
  await shows(/Lettres[\s\S]*9 (Payer avec mon crédit|Pay with my credit)/);
  await pressKeys(box, "9");
  await shows(/# (imprimer|print) 1 page/);
  await pressKeys(box, "#");
  assert.equal((await waitForEndedJobs(box, 1))[0]?.charged, 500);
});

test("the terminal tells a user that their quota is too low to copy, and unlocks the copier once the quota is raised", {
  skip,
  timeout,
}, async (t) => {
  const module = await startModule();
  t.after(() => module.close());
  const { box } = await startHall(t);
  const setQuota = (pages: string) =>
    runQuoinInProcess([
      "quota",
      "set",
      "user:amelie",
      "--pages",
      pages,
      "--period",
      "year",
      "--data",
      box.data,
    ]);
  const params = { copier: "library" };
  const body = {
    address: "127.0.0.1",
    terminal: "hall",
    interface: "coin-box",
    module: module.address,
  } as const;
  await box.client.call("PUT /api/v1/copiers/{copier}", { params, body });
  await setQuota("0");
  const kiosk = await openKioskScreen(t, box, { size: { width: 800, height: 480 }, language: "en" });
  await kiosk.card();
  await kiosk.press("Photocopy");
  await kiosk.page.getByRole("heading", { name: "You can't copy" }).waitFor();
  await kiosk.page.getByText(/^Your quota is too low for a copy/).waitFor();
  await kiosk.shows("You can't copy", "ways-copier");
  assert.equal(module.isOpen(), false);
  await setQuota("5");
  await kiosk.page.getByRole("heading", { name: "You can photocopy" }).waitFor();
  assert.equal(module.isOpen(), true);
});
