// Tests the console's pages for a library system that needs a client certificate.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startLibrarySystem } from "#test/fakes/library-systems/index.ts";
import { needs } from "#test/setup/tools.ts";
import { ApiBrowser } from "../support/browser/api-browser.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("the test with a card asks for the client certificate, and then shows what it read", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  await using alma = await startLibrarySystem("alma");
  const { authority, client } = alma.tls ?? assert.fail("no TLS");
  const { barcode, pin, name } = alma.patrons.accented;
  const { box } = await startHall(t);
  const values = {
    "network.authority": authority,
    "library.url": `sip2s://127.0.0.1:${alma.port}`,
    "library.user": alma.account.user,
    "library.password": alma.account.password,
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  const { page, picture, assertAccessible } = await openConsole(
    t,
    box,
    { size: sizes.desk },
    "/admin/settings",
  );
  const drawer = page.getByRole("dialog");
  const tryCard = async (): Promise<void> => {
    await page.getByRole("button", { name: "Tester avec une carte" }).click();
    await drawer.getByLabel("Numéro de carte").fill(barcode);
    await drawer.getByLabel("PIN de la carte").fill(pin);
    await drawer.getByRole("button", { name: "Lancer le test" }).click();
  };
  await tryCard();
  await drawer.getByText(/certificat client/).waitFor();
  await picture("library-trial-refused");

  await page.goto(new URL("/admin/settings?settings=library", box.ready.http).href);
  const files = Object.entries(client).map(([part, pem]) => ({
    name: `client-${part}.pem`,
    mimeType: "text/plain",
    buffer: Buffer.from(pem),
  }));
  await drawer.locator("input[type=file]").setInputFiles(files);
  await assertAccessible();
  await picture("library-settings");
  await drawer.getByRole("button", { name: "Enregistrer" }).click();
  await drawer.waitFor({ state: "detached" });

  await tryCard();
  await drawer.getByText(name).waitFor();
  await drawer.getByText(/est sans effet/).waitFor();
  await assertAccessible();
  await picture("library-trial");
  await page.setViewportSize(sizes.phone);
  await picture("library-trial-phone");
  const settings = JSON.stringify(await box.client.call("GET /api/v1/settings", {}));
  assert.doesNotMatch(settings, /BEGIN [A-Z ]*PRIVATE KEY/);

  await box.client.call("PUT /api/v1/tills/{till}", { params: { till: "desk" }, body: {} });
  await box.quoin("till", "open", "desk", "--float", "20");
  await page.goto(new URL("/admin/cash-desk", box.ready.http).href);
  await page.getByLabel(/^Carte, nom/).fill("21000000000011");
  await page.getByLabel(/^Carte, nom/).press("Enter");
  await page.getByText(/Un nouveau lecteur doit d'abord se connecter/).waitFor();
  await picture("library-till-phone");
  assert.equal(await new ApiBrowser(box).signIn(barcode, { password: pin }), "done");
});
