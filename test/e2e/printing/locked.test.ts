// Tests a password-protected document with a real box and browser: the password is requested in the portal
// and at the terminal.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { fixture } from "#test/fixtures/make.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchHeldJobs, startHallInOwnProcess, waitForEndedJobs } from "../support/hall.ts";

test("a protected PDF is unlocked in the portal or at the touch screen, and its password is not stored", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t);
  const document = await readFile((await fixture("user-aes256.pdf")).path);
  await printJob(box.ready.ipp, document, "amelie", "Contrat");
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  const field = page.getByLabel("Mot de passe du document");
  await field.fill("sesame");
  await page.getByRole("button", { name: "Ouvrir" }).click();
  await page.getByText("Ce mot de passe n'ouvre pas le document.").waitFor();
  await picture("portal-locked");
  await accessible();
  await field.fill("secret");
  await page.getByRole("button", { name: "Ouvrir" }).click();
  await page.getByRole("button", { name: /Imprimer 3 pages.*0,30/ }).click();
  await waitForEndedJobs(box, 2);
  assert.equal(printer.paper.length, 3);

  await printJob(box.ready.ipp, document, "amelie", "Avenant");
  await until(
    "the second one to be looked into",
    async () => (await fetchHeldJobs(box)).some(({ problem }) => problem) || undefined,
  );
  const screen = await openKioskScreen(t, box, { size: { width: 800, height: 480 } });
  await screen.card();
  // A message about each locked document comes before the job list.
  for (const title of ["Contrat", "Avenant"]) {
    await screen.page.getByRole("heading", { name: new RegExp(`${title}.*a un mot de passe`) }).waitFor();
    await screen.press("Continuer");
  }
  await screen.press(/Avenant.*mot de passe/);
  await screen.shows("Avenant", "locked-job");
  await screen.press(/Taper son mot de passe/);
  await screen.page.getByLabel("Mot de passe du document").waitFor();
  await screen.shows("Avenant", "locked-typing");
  await screen.press(/^1$/);
  await screen.press("Ouvrir");
  await screen.shows(/Ce mot de passe n'ouvre pas le document/, "locked-wrong");
  await screen.press(/Taper son mot de passe/);
  for (const letter of "secret") await screen.press(new RegExp(`^${letter}$`));
  await screen.press("Ouvrir");
  await screen.press(/Avenant.*0,30/);
  await screen.press(/Imprimer 3 pages/);
  await waitForEndedJobs(box, 4);
  assert.equal(printer.paper.length, 6);
  assert.ok(!box.log().includes("secret"), "no log has it");
});
