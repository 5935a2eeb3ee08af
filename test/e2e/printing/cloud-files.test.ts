// Tests printing a Nextcloud file in the browser: access is granted on Nextcloud's page and revoked in the
// portal.
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startNextcloud } from "#test/fakes/nextcloud.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

test("a user's Nextcloud file is priced like any other, without typing its password at the box", {
  skip: needs("apache2", "chromium-headless-shell"),
  timeout,
}, async (t) => {
  const cloud = await startNextcloud();
  t.after(() => cloud[Symbol.asyncDispose]());
  await mkdir(join(cloud.files, "Cours"));
  await writeFile(join(cloud.files, "Cours", "Mémoire.pdf"), buildCalibrationPdf("Essay"));
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}\nclouds:\n  nextcloud: ${cloud.address}\n` },
  });
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.getByRole("heading", { name: "Imprimer depuis Nextcloud" }).click();
  await page.getByRole("button", { name: "Se connecter" }).click();
  const [theirs] = await Promise.all([
    page.waitForEvent("popup"),
    page.getByRole("link", { name: "Ouvrir Nextcloud" }).click(),
  ]);
  await theirs.getByText("Account connected").waitFor();
  await theirs.close();
  await page.getByRole("button", { name: "Cours" }).click();
  await page.getByRole("button", { name: "Mémoire.pdf" }).waitFor();
  await picture("portal-cloud", true);
  await accessible();
  await page.getByRole("button", { name: "Mémoire.pdf" }).click();
  const [job] = await waitForPricedJobs(box, 1);
  assert.deepEqual(
    [job?.title, job?.login, job?.strength, job?.impressions],
    ["Mémoire", "amelie", "proven", 3],
  );
  await page.getByRole("button", { name: "Retirer l'accès" }).click();
  await page.getByRole("button", { name: "Se connecter" }).waitFor();
  assert.equal(cloud.passwords.size, 0);
});
