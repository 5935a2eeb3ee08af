// Tests API keys, webhooks, custom job fields, approvals and the new school year in the console, and a
// required field in the portal.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { mainBoxOf, printJob, type TestBox } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  readDownloadText,
  signInDirectly,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { followToMainBox, password } from "../support/browser/console.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { shareHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);
const phone = { width: 390, height: 844 };

/**
 * Pages whose accessibility axe checks in every run, one per test. The others are checked only in `npm run
 * sweeps`.
 */
const checked = ["webhooks", "school-year"];

/** Takes desktop and phone screenshots of a page, and checks it with axe. */
const picturesIn =
  ({ page, picture, assertAccessible: accessible }: Window) =>
  async (name: string): Promise<void> => {
    const wide = page.viewportSize() ?? { width: 1280, height: 739 };
    if (isSweep || checked.includes(name)) await accessible();
    if (!takesPictures) return;
    await picture(name, true);
    await page.setViewportSize(phone);
    await picture(`${name}-phone`, true);
    await page.setViewportSize(wide);
  };

/** Starts a webhook receiver on loopback, which runs until the test ends or `close` is called. */
async function startReceiver(t: TestContext): Promise<{ readonly url: string; close(): void }> {
  const server = createServer(
    (request, response) => void request.resume().on("end", () => response.writeHead(204).end()),
  );
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const close = (): void => {
    server.closeAllConnections();
    server.close();
  };
  t.after(close);
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/events`, close };
}

const pay = (box: TestBox, n: number) =>
  box.client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: "amelie" },
    once: `paid-at-desk-${n}`,
    body: { amount: money(10_000), reason: "cash" },
  });

/** Signs Paul, a second administrator, in to his own browser window. */
async function openAsPaul(t: TestContext, box: TestBox): Promise<Window> {
  const params = { login: "paul" };
  await box.client.call("POST /api/v1/users", { body: { login: "paul", name: "Paul Girard" } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["administrator"] } });
  const window = await openWindow(t, await openBrowser(t));
  await signInDirectly(window, box, "paul");
  await window.page.goto(new URL("/admin", box.ready.http).href);
  return window;
}

test("an order number that a user types into a custom job field appears in the console's job list and its CSV export", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  const window = await consoleOn("/admin/api/keys");
  const page = window.page;
  const pictures = picturesIn(window);
  await page.getByLabel("Programme").fill("intranet");
  await page.getByRole("button", { name: "Créer la clé" }).click();
  const shown = page.getByLabel("Elle ne s'affichera plus.");
  assert.match(await shown.inputValue(), /^quoin_/);
  const { status } = await fetch(new URL("/api/v1/users", box.ready.http), {
    headers: { authorization: `Bearer ${await shown.inputValue()}` },
  });
  assert.equal(status, 200);
  await page.getByRole("row", { name: /intranet/ }).waitFor();
  await pictures("api-keys");

  await moveTo(page, "/admin/api/webhooks");
  await page.getByLabel("Adresse").fill(`${new URL(box.ready.http).origin}/events`);
  await page.getByRole("button", { name: "Ajouter le webhook" }).click();
  await page.getByText(/C'est le boîtier lui-même/).waitFor();
  await page.getByLabel("Adresse").fill("http://127.0.0.1:9/events");
  await page.getByRole("button", { name: "Ajouter le webhook" }).click();
  await page.getByText(/Donnez l'adresse d'un serveur web/).waitFor();
  const intranet = await startReceiver(t);
  await page.getByLabel("Adresse").fill(intranet.url);
  await page.getByRole("button", { name: "Ajouter le webhook" }).click();
  await followToMainBox(page, box);
  await page.getByRole("button", { name: "Envoyer un essai" }).click();
  await page.getByText("Reçu (204).").waitFor();
  await pay(box, 1);
  await page.getByText("money.added").waitFor();
  intranet.close();
  await pay(box, 2);
  await page.getByText(/Aucun envoi depuis/).waitFor();
  await pictures("webhooks");

  await consoleOn("/admin/rules#fields");
  await page.getByRole("button", { name: "Choisir les champs" }).click();
  await page.getByRole("button", { name: "Ajouter un champ" }).click();
  await page.getByLabel("Question").fill("N° de commande");
  assert.equal(await page.getByLabel("Nom dans les fichiers").inputValue(), "n-de-commande");
  await page.getByLabel("Obligatoire").check();
  await page.getByRole("button", { name: "Enregistrer les champs" }).click();
  await page.getByLabel("Nom dans les fichiers").and(page.locator(":disabled")).waitFor();
  await pictures("job-fields");

  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  await waitForPricedJobs(box, 1);
  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  await portal.page.getByLabel("N° de commande").fill("PO-4711");
  await portal.picture("portal-fields", true);
  await portal.page.getByRole("button", { name: "Enregistrer" }).click();
  await portal.page.getByRole("button", { name: /Imprimer .* à hall/ }).click();
  await waitForEndedJobs(box);
  await moveTo(page, "/admin/jobs/ended");
  await page.getByRole("row", { name: /PO-4711/ }).waitFor();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: /CSV/ }).click(),
  ]);
  assert.match(await readDownloadText(file), /N° de commande[\s\S]*PO-4711/);
});

test("starting a school year needs a second administrator's approval, and can be undone", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  const window = await consoleOn("/admin/security");
  const page = window.page;
  const pictures = picturesIn(window);
  await page.getByLabel("Montant permis sans accord").fill("0");
  await page.getByText("Indiquez plus que 0").waitFor();
  await page.getByLabel("Montant permis sans accord").fill("");
  await page.getByLabel("Personnes modifiables sans accord").fill("2");
  await page.getByRole("button", { name: "Enregistrer les limites" }).click();
  await page.getByRole("link", { name: "Voir les demandes" }).click();
  await page.getByText("Rien à approuver.").waitFor();

  // Only a main box passes a request on to a second administrator.
  const main = mainBoxOf(box);
  await page.goto(new URL("/admin/school-year", main.ready.http).href);
  await page.getByLabel("Ou collez une liste").fill("login;classe\namelie;3A\nbob;3A\neve;3B");
  await page.getByRole("button", { name: "Lire la liste" }).click();
  await page.getByRole("combobox", { name: "Groupe" }).fill("élèves");
  await page.getByLabel("Crédit par personne").fill("5");
  await page.getByText("Indiquez une date pour donner ce crédit.").waitFor();
  await page.getByLabel("Crédit valable jusqu'au").fill("2099-06-30");
  await page.getByRole("button", { name: "Voir ce qui change" }).click();
  await page.getByRole("button", { name: "Faire la rentrée" }).waitFor();
  await pictures("school-year");
  await page.getByRole("button", { name: "Faire la rentrée" }).click();
  await page.getByText(/Un autre administrateur doit d'abord donner son accord/).waitFor();
  await moveTo(page, "/admin/approvals");
  await page.getByText("Faire la rentrée").waitFor();
  await pictures("approvals");

  const paul = await openAsPaul(t, main);
  await paul.page.getByRole("link", { name: "Voir les demandes" }).click();
  await paul.picture("approval-asked", true);
  await paul.page.getByRole("button", { name: "Approuver" }).click();
  await paul.page.getByText("Fait, approuvé par paul").waitFor();
  await moveTo(page, "/admin/school-year");
  await page.getByRole("button", { name: "Annuler" }).waitFor();
  await pictures("school-year-past");
  await moveTo(page, "/admin/security");
  await page.getByRole("link", { name: "PDF : Déclaration d'accessibilité" }).waitFor();
  await pictures("papers");
});
