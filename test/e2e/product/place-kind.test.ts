// Tests kinds of place and their languages: the first run of a library, the command line, and a later change.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { type TestContext, test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { type BoxProcess, newDirectory, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import {
  openBrowser,
  openWindow,
  password,
  sizes,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell", "pdftoppm");

async function startEmptyBox(t: TestContext): Promise<BoxProcess> {
  const data = await newDirectory();
  const box = await startBoxProcess({ data });
  t.after(async () => {
    await box.kill();
    await removeDirectory(data);
  });
  return box;
}

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  if (!takesPictures) return;
  await picture(`place-${name}`);
  await assertAccessible();
  await page.setViewportSize(sizes.phone);
  await picture(`place-${name}-phone`, true);
  await page.setViewportSize(sizes.desk);
}

async function assertCalendarYear(client: BoxProcess["client"]): Promise<void> {
  const { yearStarts, terms } = await client.call("GET /api/v1/establishment", {});
  assert.deepEqual([yearStarts, terms], ["01-01", ["01-01", "04-01", "07-01", "10-01"]]);
}

test("a library's first run presets its words, payers, visitors and tabs", { skip, timeout }, async (t) => {
  const { client, ready } = await startEmptyBox(t);
  const window = await openWindow(t, await openBrowser(t), { size: sizes.desk });
  const { page } = window;
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const heading = (name: string): Promise<void> => page.getByRole("heading", { name }).waitFor();
  await page.goto((await client.call("GET /api/v1/setup/notice", {})).link ?? ready.http);
  await page.getByLabel("Votre nom").fill("Odile Varenne");
  await page.getByLabel("Identifiant").fill("odile");
  await page.getByLabel(/Mot de passe, 8/).fill(password);
  await press("Commencer");
  await heading("Code de récupération de l'administrateur");
  await show(window, "recovery");
  await press("J'ai noté le code");
  await page.getByRole("radio", { name: /^Bibliothèque/ }).click();
  await page.getByLabel("Nom de la bibliothèque").fill("Médiathèque du Lavoir");
  await show(window, "wizard");
  await press("Continuer");
  await heading("Vos imprimantes");
  await press("Passer cette étape");
  await heading("Vos prix");
  await show(window, "prices");
  await press("Continuer");
  await heading("Votre logiciel de bibliothèque");
  await press("Passer cette étape");
  await page.getByRole("button", { name: say("fr", "first-run.finish") }).waitFor();
  await assertCalendarYear(client);
  const payers = await client.call("GET /api/v1/payers", {});
  assert.deepEqual(
    payers.payers.map(({ name, pays }) => [name, pays]),
    [["Équipe", "establishment"]],
  );
  assert.equal((await client.call("GET /api/v1/tills", {})).tills.length, 1);
  assert.equal((await client.call("GET /api/v1/visits", {})).keepHours, 96);
  assert.ok(!(await client.call("GET /api/v1/unused-services", {})).names.includes("guests"));
  await page.goto(new URL("payment", page.url()).href);
  await heading("Comment paie-t-on");
  await show(window, "payment");

  await page.getByRole("link", { name: "Aller à la console" }).click();
  const menu = page.getByRole("banner");
  await menu.getByRole("link", { name: "Usagers" }).waitFor();
  await menu.getByRole("link", { name: "Réglages" }).click();
  await page.getByRole("link", { name: "Services", exact: true }).click();
  const line = page.getByRole("listitem").filter({ hasText: "Qui peut quoi" });
  await line.waitFor();
  assert.equal(await menu.getByRole("link", { name: "Qui peut quoi" }).count(), 0);
  await line.getByRole("button").click();
  await menu.getByRole("link", { name: "Qui peut quoi" }).waitFor();
  await show(window, "services");

  await page.getByRole("link", { name: "Établissement", exact: true }).click();
  await heading("Langues et région");
  await show(window, "page");
  await press("Bibliothèque");
  await page.getByRole("radio", { name: /^Mairie/ }).click();
  await page.getByText(/Onglets masqués.*Caisse/).waitFor();
  await show(window, "change");
  await press("Changer le type de lieu");
  await menu.getByRole("link", { name: "Personnes" }).waitFor();
  assert.deepEqual(await client.call("GET /api/v1/payers", {}), payers);
  const { hiddenTabs } = await client.call("GET /api/v1/unused-services", {});
  assert.deepEqual([hiddenTabs.includes("vouchers"), hiddenTabs.includes("cash-desk")], [true, false]);
});

test("the command line presets an empty box that has no name yet", async (t) => {
  const { client, data } = await startEmptyBox(t);
  const quoin = (...args: string[]) =>
    runQuoinInProcess(["establishment", ...args, "--data", data, "--language", "en"]);
  assert.match((await quoin("--kind", "shop")).stdout, /Copy shop, with customers/);
  assert.equal((await client.call("GET /api/v1/visits", {})).keepHours, 1);
  await assertCalendarYear(client);
  assert.ok(!(await client.call("GET /api/v1/unused-services", {})).names.includes("guests"));
  assert.match((await quoin("--kind", "office", "--dry-run")).stdout, /Tabs shown: Queues/);
  assert.match((await quoin("--languages", "fr,xx")).stderr, /“xx” isn't one of/);
  assert.match((await quoin("Copies", "--languages", "en")).stdout, /Copy shop.*Languages: en\n/s);
});

test("a site in use keeps its tabs and rights, and its terminal and slips follow its languages", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  await box.quoin("user", "add", "hugo", "--name", "Hugo");
  await box.quoin("card", "add", "hugo", "BADA55");
  const before = await client.call("GET /api/v1/unused-services", {});
  await box.quoin("establishment", "--kind", "school");
  assert.deepEqual(await client.call("GET /api/v1/unused-services", {}), before);
  await box.quoin("establishment", "--kind", "library", "--languages", "en,fr");
  assert.deepEqual((await client.call("GET /api/v1/unused-services", {})).names, before.names);
  assert.equal((await client.call("GET /api/v1/establishment", {})).yearStarts, "09-01");

  const { page, press, card } = await openKioskScreen(t, box, { size: sizes.kiosk, language: "fr" });
  await page.getByRole("heading", { name: "Type your code" }).waitFor();
  await press("Français");
  await card();
  await waitForAmount(page.getByText("Crédit 5,00 €"));
  await card("BADA55");
  await page.getByText("Hugo").waitFor();
  await page.locator("html[lang=en]").waitFor();

  await box.quoin("establishment", "--languages", "fr");
  const { pdf = "" } = await client.call("POST /api/v1/slips", { body: { logins: ["hugo"] } });
  assert.match(
    execFileSync("pdftotext", ["-", "-"], { input: Buffer.from(pdf, "base64") }).toString(),
    /Premier mot de passe/,
  );
});
