// Tests "It's mine" and "It's not mine" in the portal, and what the first run makes a new place believe.

import assert from "node:assert/strict";
import { test } from "node:test";
import { nameValue } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { furnishBox, printJob, startBoxProcess, type TestBox, until } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  sizes,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchHeldJobs, fetchUser, startHall } from "../support/hall.ts";

const skip = needs("window");

const send = (box: TestBox, named: string, title: string): Promise<number> =>
  printJob(box.ready.ipp, buildCalibrationPdf(title), named, title);

const fetchJob = (box: TestBox, number: number) =>
  until("the job's record", () =>
    box.client.call("GET /api/v1/jobs/{job}", { params: { job: String(number) } }).catch(() => undefined),
  );

test("a person claims a phone's job, is offered to add the device, and gives back another's job", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  await page.getByText(say("fr", "portal.to-print.none")).waitFor();
  await send(box, "mobile", "Lettre de stage");
  await page.getByText(/3 pages, envoyées depuis cet appareil/).waitFor();
  assert.equal(await page.getByText("Lettre de stage").count(), 0, "whoever else sits there reads no title");
  await picture("portal-from-here");
  await assertAccessible();
  await press("C'est à moi");
  await page.getByRole("article", { name: "Lettre de stage" }).waitFor();
  const offer = page.getByRole("group", { name: "Évitez cette question la prochaine fois" });
  assert.equal(await offer.getByRole("link").getAttribute("href"), "/my/device");
  await picture("portal-claimed");
  await press("Pas maintenant");
  await offer.waitFor({ state: "detached" });

  const anothers = await send(box, "amelie", "Cartes d'Europe");
  const card = page.getByRole("article", { name: "Cartes d'Europe" });
  await card.getByRole("button", { name: "Autres actions" }).click();
  await picture("portal-not-mine");
  await assertAccessible();
  await press("Ce n'est pas à moi");
  await page.getByText(/a quitté votre liste/).waitFor();
  await press("Annuler");
  await card.getByRole("button", { name: "Autres actions" }).click();
  await press("Ce n'est pas à moi");
  await until(
    "its owner to go",
    async () => (await fetchJob(box, anothers)).login === undefined || undefined,
  );
  await page.getByText(/a quitté votre liste/).waitFor({ state: "detached" });
  const { held, senderSteps } = await fetchJob(box, anothers);
  assert.deepEqual([held, senderSteps], [true, ["by-login", "disowned"]]);
  assert.deepEqual([(await fetchHeldJobs(box)).length, (await fetchUser(box)).balance], [1, 50_000]);
  assert.equal(
    await page.getByRole("button", { name: "C'est à moi" }).count(),
    0,
    "she is not asked about it",
  );
});

test("whoever signs in after a document was sent names a word of it, and a typed name is left out of “all”", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await fetchJob(box, await send(box, "classroom", "Contrôle avec corrigé"));
  const typed = [nameValue("job-accounting-user-id", "amelie")];
  await printJob(box.ready.ipp, buildCalibrationPdf("Prank"), "karim", "Cent pages noires", typed);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page
    .getByRole("article", { name: "Cent pages noires" })
    .getByText("expéditeur non vérifié")
    .waitFor();
  const claimWith = async (word: string): Promise<void> => {
    await page.getByLabel("Un mot de son nom").fill(word);
    await page.getByRole("button", { name: "C'est à moi" }).click();
  };
  await claimWith("devoir");
  await page.getByText(say("fr", "refused.title-word-needed.wrong")).waitFor();
  await picture("portal-claim-word");
  await assertAccessible();
  await page.setViewportSize({ width: 1280, height: 800 });
  await picture("portal-claim-word-desk");
  await claimWith("controle");
  await page.getByRole("article", { name: "Contrôle avec corrigé" }).waitFor();
  await page.getByLabel(say("fr", "portal.together.all", { n: 1 })).check();
  const isChosen = (title: string) =>
    page.getByLabel(say("fr", "portal.together.choose", { title })).isChecked();
  assert.deepEqual(
    [await isChosen("Contrôle avec corrigé"), await isChosen("Cent pages noires")],
    [true, false],
  );
});

test("a new place believes a first name as a login only from the network that its first run names", {
  skip,
  timeout,
}, async (t) => {
  const box = await startBoxProcess();
  const printer = await startFakePrinter();
  t.after(() => Promise.all([box.kill(), printer.close()]));
  const { page, picture, assertAccessible } = await openWindow(t, await openBrowser(t), { size: sizes.desk });
  await page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? "");
  await page.getByLabel("Votre nom").fill("Odile Varenne");
  await page.getByLabel(/Mot de passe, 8/).fill(password);
  for (const name of ["Commencer", "J'ai noté le code"]) await page.getByRole("button", { name }).click();
  await furnishBox(box, printer.uri);
  const whose = async (named: string) => (await fetchJob(box, await send(box, named, named))).login;
  // The administrator's page is open at the address that sends these.
  assert.deepEqual([await whose("amelie"), await whose("mobile")], [undefined, undefined]);

  await page.goto(new URL("/admin/first-run/ready", box.ready.http).href);
  await page.getByRole("button", { name: "Avancé" }).click();
  await page.getByRole("heading", { name: say("fr", "first-run.networks.logins") }).waitFor();
  await picture("first-run-networks");
  await assertAccessible();
  await page.getByRole("button", { name: "Ajouter un réseau" }).first().click();
  await page.getByLabel("Adresses", { exact: true }).fill("127.0.0.0/24");
  await picture("first-run-network-form");
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Ordinateurs gérés", { exact: true }).waitFor();
  assert.deepEqual([await whose("amelie"), await whose("mobile")], ["amelie", undefined]);
  await page.goto(new URL("/admin/establishment", box.ready.http).href);
  await page.getByRole("button", { name: "Noms de session non vérifiés" }).waitFor();
  await picture("networks-with-logins", true);
});
