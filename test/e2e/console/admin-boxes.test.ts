// Tests the console's page of boxes with three real boxes and etcd: adding a box, joining from the new
// box's console, promoting, removing, wiping, and continuing alone. Each action must be explained before it
// runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { type Boxes, startBoxes } from "../support/boxes.ts";
import {
  browserTestMs,
  openBrowser,
  openWindow,
  signInDirectly,
  sizes,
  type Window,
  type WindowOptions,
} from "../support/browser/browser.ts";
import { addAdministrator, openConsole, params, submitSignIn } from "../support/browser/console.ts";
import { moveTo } from "../support/browser/shared-console.ts";
import { startHall } from "../support/hall.ts";
import { signInAtBox } from "../support/observer.ts";

const skip = needs("chromium-headless-shell") || needs("etcd");
/** Timeout that allows for boxes restarting on a busy machine. */
const longTimeout = { timeout: 90_000 };

const sidePanel = (page: Page) => page.getByRole("dialog");
const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name }).click();
const row = (page: Page, name: string) =>
  page.getByRole("row").filter({ has: page.getByRole("link", { name, exact: true }) });

async function checkScreen(window: Window, name: string): Promise<void> {
  await window.picture(name, true);
  await window.assertAccessible();
}

/**
 * Takes a screenshot of a screen that resembles one that `checkScreen` covers elsewhere in this file. The axe
 * accessibility check runs on it only in the extended test run (`npm run sweeps`).
 */
const checkSimilarScreen = (window: Window, name: string): Promise<void> =>
  isSweep ? checkScreen(window, name) : window.picture(name, true);

async function checkBothSizes(window: Window, name: string): Promise<void> {
  await checkScreen(window, name);
  await window.page.setViewportSize(sizes.phone);
  await window.picture(`${name}-phone`, true);
  await window.page.setViewportSize(sizes.desk);
}

/** Creates a join token in one console, for pasting into another. */
async function tokenFrom(window: Window): Promise<string> {
  const { page } = window;
  await press(page, "Ajouter un boîtier");
  await sidePanel(page).getByText("Ce boîtier devient le premier boîtier principal.").waitFor();
  await checkSimilarScreen(window, "boxes-token-told");
  await press(page, "Créer un jeton");
  const token = await page.getByLabel(/^Jeton, valable/).inputValue(longTimeout);
  await checkScreen(window, "boxes-token");
  return token;
}

async function joinAt(boxes: Boxes, i: number, token: string, window: Window): Promise<void> {
  const { page } = window;
  await addAdministrator(boxes.at(i));
  await signInDirectly(window, boxes.at(i), params.login);
  await page.goto(new URL("/admin/boxes", boxes.at(i).ready.http).href);
  await page.getByText("Ce boîtier travaille seul").waitFor();
  await press(page, "Rejoindre un ensemble");
  await checkSimilarScreen(window, "boxes-join");
  await page.getByLabel("Jeton").fill(`npx quoin cluster join ${token.slice(0, 60)}\n${token.slice(60)}`);
  await press(page, "Rejoindre et redémarrer");
}

/** Invites boxes from a spreadsheet, and withdraws one invitation. */
async function expectFromList(window: Window): Promise<void> {
  const { page } = window;
  await press(page, "Ajouter un boîtier");
  const buffer = Buffer.from("Nom;Lieu\r\nÉcole du Port;12 quai Nord\r\nmediatheque;Centre\r\n");
  await sidePanel(page)
    .locator('input[type="file"]')
    .setInputFiles({ name: "boitiers.csv", mimeType: "text/csv", buffer });
  await page.getByText(/2 boîtiers sont attendus/).waitFor();
  await page.getByText("ecole-du-port", { exact: true }).waitFor();
  await checkScreen(window, "boxes-invited");
  await sidePanel(page).getByRole("button", { name: "Annuler le jeton" }).first().click();
  await page.getByText("ecole-du-port", { exact: true }).waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
}

/** Wipes the removed third box from its own console. */
async function emptyRemoved(boxes: Boxes, window: Window): Promise<void> {
  const { page } = window;
  await boxes.waitForView(
    2,
    ({ sentence }) => sentence.includes("it was removed or replaced"),
    "it was removed",
  );
  await page.context().clearCookies();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(new URL(`/admin/boxes?open=${boxes.at(2).ready.box}`, boxes.at(2).ready.http).href);
  await submitSignIn(page, params.login);
  await press(page, "Vider ce boîtier");
  await page.getByLabel("Tapez box3 pour confirmer").fill("box3");
  await checkSimilarScreen(window, "boxes-forget");
  await sidePanel(page).getByRole("button", { name: "Vider ce boîtier" }).click();
  await boxes.waitForView(2, ({ role }) => role === "alone", "it is new");
}

/**
 * Tests the action that lets one box continue without the rest of the cluster. It must be refused while both
 * voting boxes are running. Then one voting box is lost, and the other is told to continue alone.
 */
async function continueAlone(boxes: Boxes, window: Window): Promise<void> {
  const { page } = window;
  const early = await (await signInAtBox(boxes.all[0] ?? assert.fail()))("POST", "/api/v1/cluster/takeover", {
    name: "box1",
  });
  assert.match(early.text, /cluster-answers/);
  await boxes.cutPower(1);
  await page.getByLabel("Adresses des autres boîtiers").fill("127.0.0.1", longTimeout);
  await page.getByRole("button", { name: "Retrouver les boîtiers" }).click();
  await page.getByText("box2 est introuvable").waitFor(longTimeout);
  await window.picture("boxes-search", true);
  await page.getByRole("button", { name: "Continuer sans lui" }).click(longTimeout);
  const goOn = sidePanel(page).getByRole("button", { name: "Continuer sans lui" });
  assert.ok(await goOn.isDisabled(), "its name is not typed");
  await page.getByLabel("Tapez box1 pour confirmer").fill("box1");
  await checkSimilarScreen(window, "boxes-recover");
  await goOn.click();
  await boxes.waitForView(
    0,
    ({ linked, boxes: all }) =>
      linked && all.filter(({ role, removed }) => role === "voter" && !removed).length === 1,
    "it decides alone",
  );
  await page
    .getByText("Le boîtier principal est perdu pour de bon")
    .waitFor({ state: "detached", ...longTimeout });
  await row(page, "box2").getByRole("link").click();
  for (const name of ["Remplacer", "Retirer", "Continuer sans lui"])
    await page.getByRole("button", { name, exact: true }).waitFor(longTimeout);
  await checkBothSizes(window, "boxes-gone");
  assert.equal(await page.getByRole("button", { name: "En faire un boîtier principal" }).count(), 0);
  await press(page, "Continuer sans lui");
  await page.getByLabel("Motif").fill("en réparation");
  await sidePanel(page).getByRole("button", { name: "Continuer sans lui" }).click();
  await page.getByText("sont de nouveau disponibles").waitFor();
}

/** The second box lost its vote while it was off, so a thief has a main box's secrets. */
async function replaceStolenVoter(boxes: Boxes, window: Window): Promise<void> {
  const { page } = window;
  await press(page, "Remplacer");
  await page.getByLabel("Oui, volé ou disparu").check();
  await page.getByRole("link", { name: /library\.password/ }).waitFor();
  await page.getByText("la clé qui certifie les boîtiers").waitFor();
  await page.getByLabel("Tapez box2 pour confirmer").fill("box2");
  await checkBothSizes(window, "boxes-replace-stolen");
  await press(page, "Le retirer et créer un jeton");
  const token = await page.getByLabel(/^Jeton, valable/).inputValue();
  assert.deepEqual(await listThefts(boxes), [boxes.at(1).ready.box]);
  await boxes.at(2).quoin("cluster", "join", token);
  await sidePanel(page).waitFor({ state: "detached", ...longTimeout });
  await page.getByText("À changer :").waitFor();
}

const listThefts = async (boxes: Boxes) =>
  (await boxes.at(0).client.call("GET /api/v1/findings", {})).findings.flatMap(({ code, subject }) =>
    code === "secrets-stolen" ? [subject] : [],
  );

/** The third box is an ordinary one: it has the password for sending mail, and not the library's. */
async function removeStolen(boxes: Boxes, window: Window): Promise<void> {
  const { page } = window;
  await boxes
    .at(0)
    .quoin("settings", "set", "mail.password=sending-secret", "library.password=lending-secret");
  await page.locator('button[aria-haspopup="menu"]').last().click();
  await page.getByRole("menuitem", { name: "Retirer" }).click();
  await page.getByLabel("Motif").fill("volé");
  await page.getByLabel("Tapez box3 pour confirmer").fill("box3");
  const remove = sidePanel(page).getByRole("button", { name: "Retirer" });
  assert.ok(await remove.isDisabled(), "the question of the theft is not answered");
  await page.getByLabel("Oui, volé ou disparu").check();
  const secrets = page.getByRole("link", { name: /\.password/ });
  await secrets.first().waitFor();
  assert.match((await secrets.allInnerTexts()).join(), /^[^,]+\(mail\.password\)$/);
  await page.getByLabel("Tapez box3 pour confirmer").fill("box");
  assert.ok(await remove.isDisabled(), "its name is not whole");
  await page.getByLabel("Tapez box3 pour confirmer").fill("box3");
  await checkBothSizes(window, "boxes-remove");
  await remove.click();
  await page.getByText("box3 est retiré.").waitFor(longTimeout);
  await page.getByText("À changer :").waitFor();
  await checkBothSizes(window, "boxes-stolen");
  await boxes.at(0).quoin("settings", "set", "mail.password=sending-secret");
  assert.deepEqual(await listThefts(boxes), [boxes.at(2).ready.box], "the same password changes nothing");
  await boxes.at(0).quoin("settings", "set", "mail.password=another-secret");
  assert.deepEqual(await listThefts(boxes), []);
  await moveTo(page, "/admin/boxes");
}

test("the console explains each cluster action before running it, from creation to recovery", {
  skip,
  timeout: 3 * browserTestMs,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "own", "hosted"]);
  const first = await openConsole(t, boxes.at(0), {}, "/admin/boxes");
  const { page } = first;
  await page.getByText("Ce boîtier travaille seul").waitFor();
  await checkSimilarScreen(first, "boxes-alone");

  const token = await tokenFrom(first);
  const second = await openWindow(t, await openBrowser(t), {});
  await joinAt(boxes, 1, token, second);
  await second.page.getByText("Ce boîtier fait partie de l'ensemble.").waitFor(longTimeout);
  await checkSimilarScreen(second, "boxes-joined");
  // Joining the cluster removed this box's own administrator account, so sign in as the cluster's
  // administrator.
  await submitSignIn(second.page, params.login);
  await row(second.page, "box1").waitFor(longTimeout);
  await row(second.page, "box2").getByRole("link").click();
  await second.page.waitForURL(/boxes\/box2/);
  await second.page.getByRole("link", { name: "Ouvrir cette page sur box1" }).waitFor();
  await checkSimilarScreen(second, "boxes-observer");

  await sidePanel(page).waitFor({ state: "detached", ...longTimeout });
  await checkSimilarScreen(first, "boxes-came");
  await row(page, "box2").getByRole("link").click();
  await press(page, "En faire un boîtier principal");
  await page
    .getByText("Il y aura 2 boîtiers principaux. Une seule panne pourra isoler tous les boîtiers.")
    .waitFor();
  await checkSimilarScreen(first, "boxes-promote");
  await press(page, "Faire de box2 un boîtier principal");
  await page.getByText("box2 redémarre et devient un boîtier principal.").waitFor(longTimeout);
  await moveTo(page, "/admin/boxes");
  await row(page, "box2").getByText("boîtier principal").waitFor(longTimeout);

  const { token: third } = (await boxes.at(0).quoin("cluster", "token")) as { token: string };
  await boxes.at(2).quoin("cluster", "join", third);
  await row(page, "box3").getByText("Répond").waitFor(longTimeout);
  await checkSimilarScreen(first, "boxes-three");
  await expectFromList(first);
  await row(page, "box3").getByRole("link").click();
  await page.getByRole("button", { name: /^Modifier.*Site/ }).click();
  await page.getByRole("combobox", { name: "Site" }).fill("Annexe");
  await press(page, "Enregistrer");
  await boxes.waitForView(0, (view) => view.boxes[2]?.site === "Annexe", "the third box has a site");
  await checkBothSizes(first, "boxes-record");
  await removeStolen(boxes, first);
  await row(page, "box3").waitFor({ state: "detached" });
  await page.getByLabel("Montrer aussi celui qui est retiré").check();
  await row(page, "box3").getByText("Retiré", { exact: true }).waitFor();
  await checkScreen(first, "boxes-removed");
  await emptyRemoved(boxes, second);
  await continueAlone(boxes, first);
  await replaceStolenVoter(boxes, first);
});

const looks: readonly WindowOptions[] = [
  { size: "phone", language: "en", scheme: "dark" },
  { size: "desk", language: "en", scheme: "dark" },
  { size: "phone", language: "fr", scheme: "light" },
];

test("the console shows an error when an administrator tries to join a cluster with an invalid token", {
  skip: needs("chromium-headless-shell"),
  timeout: browserTestMs,
}, async (t) => {
  const { box } = await startHall(t);
  await addAdministrator(box);
  const browser = await openBrowser(t);
  for (const look of isSweep ? looks : looks.slice(0, 1)) {
    const { language = "fr", size, scheme } = look;
    const window = await openWindow(t, browser, look);
    const { page } = window;
    const name = `boxes-${String(size)}-${language}-${scheme}`;
    await signInDirectly(window, box, params.login);
    await page.goto(new URL("/admin/boxes", box.ready.http).href);
    await press(page, language === "fr" ? "Rejoindre un ensemble" : "Join a cluster");
    await page.getByLabel(language === "fr" ? "Jeton" : "Token").fill("hello");
    await press(page, language === "fr" ? "Rejoindre et redémarrer" : "Join and restart");
    await page.getByRole("alert").waitFor();
    await checkScreen(window, `${name}-refused`);
    await press(page, language === "fr" ? "Retour" : "Back");
    await checkScreen(window, `${name}-alone`);
  }
});
