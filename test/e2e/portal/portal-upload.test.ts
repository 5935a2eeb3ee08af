// Tests uploads in the portal: several documents with an immediate price, and a clear message for each kind
// of bad file.

import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { hasFirstPages } from "#test/e2e/support/browser/in-page.mjs";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { hallConfig, printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { chooseFiles, openPortalAsAmelie, sharePortal } from "../support/browser/portal-person.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");
const shared = sharePortal(
  { size: "phone" },
  { box: { config: `${hallConfig}\nspool: { maxDocumentBytes: 1 MiB }\n` } },
);
const pdf = (name: string, text = "Talk") => ({
  name,
  mimeType: "application/pdf",
  buffer: Buffer.from(buildCalibrationPdf(text)),
});
/** A PNG of a single pixel. */
const png = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==",
  "base64",
);

test("several uploaded files, including a PNG, are each priced and printed from the portal", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openPortalAsAmelie(t, box, { size: "phone", scheme: "dark" });
  await page.getByText(say("fr", "portal.to-print.none")).waitFor();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: say("fr", "portal.send.title") }).click(),
  ]);
  // A job arrives while the file chooser is open, and replaces the button that she pressed.
  await printJob(box.ready.ipp, buildCalibrationPdf("Notes"), "amelie", "Notes");
  await page.getByRole("article", { name: "Notes" }).waitFor();
  await chooser.setFiles([pdf("Exposé.pdf"), { name: "photo.png", mimeType: "image/png", buffer: png }]);
  await waitForPricedJobs(box, 3);
  await waitForAmount(
    page
      .getByRole("article", { name: "Exposé.pdf" })
      .getByRole("button", { name: /Imprimer 3 pages à hall · 0,30/ }),
  );
  await waitForAmount(
    page
      .getByRole("article", { name: "photo.png" })
      .getByRole("button", { name: /Imprimer 1 page à hall · 0,05/ }),
  );
  await page.waitForFunction(hasFirstPages, 3);
  await picture("portal-sent");
  await accessible();
  await page
    .getByRole("article", { name: "photo.png" })
    .getByRole("button", { name: /Imprimer 1 page/ })
    .click();
  await page.getByRole("article", { name: "photo.png" }).waitFor({ state: "detached" });
  await page.getByRole("article", { name: "Exposé.pdf" }).getByRole("button", { name: "Supprimer" }).click();
  await page.getByText("Exposé.pdf⁩ » est supprimé").waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.reload();
  await page.getByRole("article", { name: "Exposé.pdf" }).waitFor();
  await picture("portal-waiting-dark");
  if (isSweep) await accessible();
});

test("each kind of bad upload gets its own error message, while a valid file is accepted", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await shared();
  const lie = "\u202Efdp.exe";
  const thesis = pdf(`${"a".repeat(10_000)}.pdf`);
  await chooseFiles(
    page,
    { name: "rien.pdf", mimeType: "application/pdf", buffer: Buffer.alloc(0) },
    { name: "film.pdf", mimeType: "application/pdf", buffer: Buffer.alloc(1_100_000, "%PDF") },
    { name: `notes${lie}`, mimeType: "application/pdf", buffer: Buffer.from("not a PDF at all") },
    thesis,
  );
  await page.getByText("est vide").waitFor();
  await page.getByText(/est trop gros\s: 1,1\sMo, pour 1\sMo au maximum/).waitFor();
  await page.getByText(/notes fdp\.exe.*n'a pas été envoyé/).waitFor();
  await page.getByRole("article", { name: /^a{150}/ }).waitFor();
  await picture("portal-refused");
  await accessible();
  await chooseFiles(page, thesis);
  await page.getByText("Vous avez déjà envoyé").waitFor();
  await page.getByRole("button", { name: "Envoyer de nouveau" }).click();
  await page
    .getByRole("article", { name: /^a{150}/ })
    .nth(1)
    .waitFor();
});

test("an interrupted upload is reported and can be retried without choosing the file again", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { page, picture } = await shared();
  // Two uploads are aborted, the third succeeds, and the fourth is never answered.
  let uploads = 0;
  await page.route("**/api/v1/me/documents*", async (route) => {
    uploads++;
    if (uploads <= 2) await route.abort("connectionreset");
    else if (uploads === 3) await route.continue();
  });
  t.after(() => page.unrouteAll({ behavior: "ignoreErrors" }));
  await chooseFiles(page, pdf("Thèse.pdf"));
  for (const cut of [1, 2]) {
    await untilEqual("the upload to be cut", () => uploads, cut);
    await page.getByText("a été interrompu").waitFor();
    await picture("portal-cut");
    await page.getByRole("button", { name: "Envoyer de nouveau" }).click();
  }
  await page
    .getByRole("article", { name: "Thèse.pdf" })
    .getByRole("button", { name: /Imprimer 3 pages/ })
    .waitFor();
  await chooseFiles(page, pdf("Lent.pdf"));
  await page.getByRole("button", { name: "Arrêter" }).click();
  await page
    .getByRole("alert")
    .filter({ hasText: "L'envoi de « " })
    .getByRole("button", { name: "Fermer" })
    .click();
});
