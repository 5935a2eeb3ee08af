// Tests the terminal's screen with printers that jam or lack features. Covers warnings before a user
// confirms, suggesting the terminal's other printer, the prints of a user who has walked away, and typing a
// login.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob, type TestBox } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { fetchUser, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");
const small = { width: 480, height: 320 };
const medium = { width: 800, height: 480 };
const large = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };

/** Starts a box with two simulated printers at one terminal: one with colour and A3, one black only. */
async function twoPrinters(t: TestContext): Promise<TestBox> {
  const { box } = await startHall(t);
  const { client, data } = box;
  const set = (printer: string, query = "") =>
    client.call("PUT /api/v1/printers/{printer}", {
      params: { printer },
      body: { uri: `simulated:${join(data, printer)}${query}` },
    });
  await set("salle");
  await set("cdi", "?color=no&a3=no");
  const printers = ["salle", "cdi"];
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers, makeDefault: true },
  });
  await client.call("PUT /api/v1/terminals/{terminal}", { params: { terminal: "hall" }, body: { printers } });
  return box;
}

test("the touch screen warns of a jam before confirmation, and suggests a nearby printer, saying what that one cannot do", {
  skip,
  timeout,
}, async (t) => {
  const box = await twoPrinters(t);
  for (const title of ["Exposé", "Affiche"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  const looks = [
    { size: small, language: "fr", scheme: "dark" },
    { size: large, language: "en", scheme: "dark" },
    { size: medium, language: "fr", scheme: "light" },
  ] as const;
  for (const { size, language, scheme } of isSweep ? looks : looks.slice(0, 1)) {
    const name = `${size.width}-${language}-${scheme}`;
    const en = language === "en";
    const { page, shows, showsAgain, press, pick, card } = await openKioskScreen(t, box, {
      size,
      language,
      scheme,
    });
    await showsAgain(en ? /Present your card/ : /Présentez votre carte/, `two-printers-${name}`);
    const hinder = async (body: object): Promise<void> => {
      const url = `${box.ready.http}/api/v1/kiosk/simulation/printers/salle`;
      const answer = await page.request.put(url, { data: body, headers: { "quoin-csrf": "kiosk" } });
      assert.equal(answer.status(), 200, await answer.text());
    };
    await hinder({ trouble: "jam" });
    await card();
    await page
      .getByText(en ? /salle: stopped/ : /salle.: arrêtée/)
      .first()
      .waitFor();
    await shows(en ? "2 documents to print" : "2 documents à imprimer", `stopped-list-${name}`);
    await press(/Affiche/);
    await page
      .getByText(en ? "salle has stopped: the paper is jammed." : "salle est arrêtée : bourrage de papier.")
      .waitFor();
    await page.getByText(en ? /^cdi, next to it, can print/ : /^cdi, juste à côté, peut/).waitFor();
    await page.getByRole("button", { name: /^(Print|Imprimer) /, disabled: true }).waitFor();
    await shows(/^2 documents/, `stopped-job-${name}`);
    await press(/^salle/);
    await press(/^cdi.*0.15/);
    await page.getByText(en ? "cdi prints in black only." : "cdi imprime seulement en noir.").waitFor();
    await showsAgain(/^2 documents/, `no-colour-${name}`);
    await pick(en ? "Choose all" : "Tout choisir");
    await press(/^cdi/);
    await press(/^salle.*0.60/);
    await page.getByText(en ? /salle has stopped/ : /salle est arrêtée/).waitFor();
    await shows(/^2 documents/, `stopped-basket-${name}`);
    await hinder({});
    await page
      .getByText(en ? /salle has stopped/ : /salle est arrêtée/)
      .first()
      .waitFor({ state: "detached" });
    await press(en ? "Leave" : "Quitter");
    await page.getByRole("heading", { name: en ? /Present your card/ : /Présentez votre carte/ }).waitFor();
  }
});

test("if a user leaves mid-print, the next user can sign in at once and the print completes", {
  skip,
  timeout,
}, async (t) => {
  const box = await twoPrinters(t);
  await addPerson(box, { login: "hugo", name: "Hugo", card: "BADA55" });
  const titles = ["Dossier", "Exposé", "Fiche", "Plan", "Notes", "Lettre"];
  for (const title of titles) await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, titles.length);
  const { page, shows, press, card } = await openKioskScreen(t, box, { size: medium });
  const hinder = (body: object) =>
    page.request.put(`${box.ready.http}/api/v1/kiosk/simulation/printers/salle`, {
      data: body,
      headers: { "quoin-csrf": "kiosk" },
    });
  await card();
  await waitForAmount(page.getByText("0,30 €").first());
  await press("Tout choisir");
  await press(/Imprimer 18 pages/);
  await page.getByRole("button", { name: "Arrêter" }).waitFor();
  // The user signs out before the printer stops, because signing out at a stopped printer would cancel and
  // refund her job.
  await press(/Quitter/);
  await page.getByText(/salle imprime encore.: \d \/ 3\. Vous pouvez commencer\./).waitFor();
  await hinder({ trouble: "empty" });
  await page.getByText("salle s'est arrêtée pendant l'impression précédente.").waitFor();
  await shows(/Présentez votre carte/, "behind-800");
  await card("BADA55");
  await page.getByText("Hugo").waitFor();
  await hinder({});
  assert.deepEqual(
    (await waitForEndedJobs(box, titles.length)).map(({ impressions }) => impressions),
    titles.map(() => 3),
  );
  assert.equal((await fetchUser(box)).reserved, 0);
});

test("login and password can be typed on screen or by keyboard, and a wrong one shows an error", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const params = { login: "amelie" };
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password: "Bonjour-42" } });
  await box.client.call("PUT /api/v1/users/{login}/pin", { params, body: { pin: "2580" } });
  const visits = [
    { size: medium, language: "fr", scheme: "light" },
    { size: small, language: "fr", scheme: "dark" },
    { size: phone, language: "fr", scheme: "dark" },
    { size: large, language: "en", scheme: "light" },
  ] as const;
  const first = await openKioskScreen(t, box, visits[0]);
  for (const { size, language, scheme } of isSweep ? visits : visits.slice(0, 3)) {
    const en = language === "en";
    const { page, shows, showsAgain, resize, press } =
      language === "fr" ? first : await openKioskScreen(t, box, { size, language, scheme });
    await page.emulateMedia({ colorScheme: scheme });
    await resize(size);
    await press(en ? "Login and password" : "Identifiant et mot de passe");
    await page.getByRole("textbox", { name: en ? "Login" : "Identifiant" }).waitFor();
    await (size === medium ? shows : showsAgain)(
      en ? "Login and password" : "Identifiant et mot de passe",
      `login-${size.width}-${language}-${scheme}`,
    );
    if (size === phone || size === large) {
      // Use only the keyboard: Tab and Enter.
      await page.keyboard.type("amelie");
      await page.keyboard.press("Enter");
      await page.keyboard.type(size === phone ? "2580" : "Bonjour-42");
      await page.keyboard.press("Enter");
    } else {
      const keys = page.getByRole("group", { name: "Clavier" });
      const touch = async (text: string): Promise<void> => {
        for (const letter of text) await keys.getByRole("button", { name: letter, exact: true }).click();
      };
      await touch("amelie");
      await press("Suivant");
      await press("Majuscules");
      await touch("Bonjour");
      await press("Signes");
      await touch("-");
      await showsAgain("Identifiant et mot de passe", `login-signs-${size.width}`);
      await touch(size === small ? "43" : "42");
      await press("Se connecter");
      if (size === small) {
        await page.getByRole("alert").waitFor();
        await shows(/./, "login-wrong-480");
        await press("Continuer");
        await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
        continue;
      }
    }
    await (size === medium ? shows : showsAgain)(
      en ? "No document in your name" : "Aucun document à votre nom",
      `signed-in-${size.width}`,
    );
    await press(en ? "Leave" : "Quitter");
  }
});

test("the touch screen reloads itself if part of the page fails to load", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, press, showsAgain } = await openKioskScreen(t, box, { size: medium, worker: false });
  const parts = "**/assets/login-*.js";
  let refused = 0;
  await page.route(parts, (route) => {
    refused++;
    return route.abort();
  });
  await press("Identifiant et mot de passe");
  await page.waitForEvent("load");
  assert.ok(refused > 0);
  await page.unroute(parts);
  await press("Identifiant et mot de passe");
  await showsAgain("Identifiant et mot de passe", "login-again");
});
