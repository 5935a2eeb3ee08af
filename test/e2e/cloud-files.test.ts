// Tests printing a file from Nextcloud in the browser: the permission is given on its own page, and taken back here.
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { startNextcloud } from "../fakes/nextcloud.ts";
import { needs } from "../setup/tools.ts";
import { hallConfig } from "./box-process.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { hall, pricedJobs } from "./hall.ts";
import { amelieAt } from "./portal-person.ts";

test("a file of her Nextcloud is priced like any other, and no password of it is typed at the box", {
  skip: needs("apache2", "chromium-headless-shell"),
  timeout,
}, async (t) => {
  const cloud = await startNextcloud();
  t.after(() => cloud[Symbol.asyncDispose]());
  await mkdir(join(cloud.files, "Cours"));
  await writeFile(join(cloud.files, "Cours", "Mémoire.pdf"), testDocument("Essay"));
  const { box } = await hall(t, {
    box: { config: `${hallConfig}\nclouds:\n  nextcloud: ${cloud.address}\n` },
  });
  const { page, picture, assertAccessible: accessible } = await amelieAt(t, box, { size: "phone" });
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
  const [job] = await pricedJobs(box, 1);
  assert.deepEqual(
    [job?.title, job?.login, job?.strength, job?.impressions],
    ["Mémoire", "amelie", "proven", 3],
  );
  await page.getByRole("button", { name: "Retirer l'accès" }).click();
  await page.getByRole("button", { name: "Se connecter" }).waitFor();
  assert.equal(cloud.passwords.size, 0);
});
