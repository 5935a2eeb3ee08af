// Tests that the visitor's page and the terminal come in the languages that are one file each.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("a phone gets its second language, and keeps the one that its visitor chooses", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PATCH /api/v1/settings", { body: { values: { "visits.open": "true" } } });
  const { page, picture } = await openWindow(t, await openBrowser(t), { size: "phone" });
  await page.addInitScript("Object.defineProperty(navigator, 'languages', { value: ['eu', 'es-ES', 'fr'] })");
  await page.goto(new URL("/guest", box.ready.http).href);
  await page.getByRole("heading", { name: say("es", "visit.title") }).waitFor();
  await picture("languages-visit-es");

  const begun = await page.request.post(new URL("/api/v1/visits", box.ready.http).href, {
    headers: { "accept-language": "es" },
  });
  assert.ok(begun.ok(), await begun.text());
  await page.getByLabel("Idioma").selectOption("de");
  await page.getByLabel("Sprache").waitFor();
  await page.reload();
  await page.getByLabel("Sprache").waitFor();
  assert.equal(await page.evaluate("localStorage.getItem('quoin-language')"), "de");
  await picture("languages-visit-de");
});

test("the smallest terminal starts in the place's own language, and lists the others", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.quoin("establishment", "--languages", "it,en,fr,es,de,pt");
  const { press, shows, picture } = await openKioskScreen(t, box, { size: { width: 480, height: 320 } });
  await shows(say("it", "kiosk.card"), "languages-it");
  await press("Lingua");
  await picture("languages-list");
  await press("Português");
  await shows(say("pt", "kiosk.card"), "languages-pt");
});
