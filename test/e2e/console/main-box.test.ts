// Tests the console of an ordinary box, which leads to a main box for what only that one can do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { browserTestMs, openBrowser, openWindow, signInDirectly } from "../support/browser/browser.ts";
import { addAdministrator, params } from "../support/browser/console.ts";

test("an ordinary box shows a link to the same page at the main box in place of the backup's form and of reading now", {
  skip: needs("chromium-headless-shell") || needs("etcd"),
  timeout: 2 * browserTestMs,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "hosted"]);
  await addAdministrator(boxes.at(0));
  await boxes.at(0).client.call("PUT /api/v1/sources/{source}", {
    params: { source: "pupils" },
    body: { list: { file: "pupils.csv" } },
  });
  await formCluster(boxes, 1);
  const window = await openWindow(t, await openBrowser(t), {});
  const { page } = window;
  await signInDirectly(window, boxes.at(1), params.login);
  const links = page.getByRole("link", { name: "Ouvrir cette page sur box1" });
  for (const [path, button, picture] of [
    ["/admin/backup", /Télécharger une sauvegarde/, "main-box-backup"],
    ["/admin/sources?open=pupils", /Lire maintenant/, "main-box-source"],
  ] as const) {
    await page.goto(new URL(path, boxes.at(1).ready.http).href);
    const { http, https = http } = boxes.at(0).ready;
    assert.equal(await links.first().getAttribute("href"), new URL(path, https).href);
    assert.equal(await page.getByRole("button", { name: button }).count(), 0);
    await window.picture(picture, true);
  }
  await page.getByLabel("Nom du fichier").waitFor();
  assert.equal(await links.count(), 1, "one link stands for reading now and for sending a file");
  await window.assertAccessible();
});
