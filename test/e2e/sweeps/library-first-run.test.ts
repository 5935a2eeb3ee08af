// Walks a librarian from an empty box to a library in which visitors photocopy and patrons send from home. An act
// is a press, a filled field or an opened address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sipAccount, startLibrarySystem } from "../../../daemon/demo/library-system.ts";
import { buildDemoPdf } from "../../../daemon/demo/documents.ts";
import { say } from "../../../daemon/words/index.ts";
import { fetchHeldJobs } from "../hall.ts";
import { startModule } from "../../fakes/io-module.ts";
import { startFakePrinter } from "../../fakes/printer.ts";
import { needs } from "../../setup/tools.ts";
import { newDirectory, removeDirectory, startBoxProcess, until } from "../box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  sizes,
  browserTestMs as timeout,
  type Window,
} from "../browser.ts";

const patron = { barcode: "21000001", name: "Samir Haddad", pin: "1789" };

function countActs({ page, picture, assertAccessible }: Window) {
  const hand = {
    page,
    acts: 0,
    async act(done: Promise<unknown>): Promise<void> {
      await done;
      hand.acts++;
    },
    press: (name: string): Promise<void> => hand.act(page.getByRole("button", { name, exact: true }).click()),
    fill: (label: string | RegExp, text: string): Promise<void> =>
      hand.act(page.getByLabel(label).first().fill(text)),
    see: (name: string): Promise<void> => page.getByRole("heading", { name }).waitFor(),
    async show(name: string): Promise<void> {
      await picture(`library-${name}`, true);
      await assertAccessible();
      await page.setViewportSize(sizes.phone);
      await picture(`library-${name}-phone`, true);
      await page.setViewportSize(sizes.desk);
    },
  };
  return hand;
}

async function setUpPrinting(
  { page, act, fill, press, see, show }: ReturnType<typeof countActs>,
  printer: string,
): Promise<void> {
  await fill("Votre nom", "Odile Varenne");
  await fill("Identifiant", "odile");
  await fill(/Mot de passe, 8/, password);
  await press("Commencer");
  await press("J'ai noté le code");
  await act(page.getByRole("radio", { name: /^Bibliothèque/ }).click());
  await fill("Nom de la bibliothèque", "Médiathèque du Lavoir");
  await show("place");
  await press("Continuer");
  await fill("Nom ou adresse de l'imprimante", printer);
  await press("Chercher");
  await press("Ajouter cette imprimante");
  await press("Continuer");
  await see("Vos prix");
  await press("Continuer");
}

test("a librarian sets up patrons and photocopies with coins in at most 35 acts", {
  skip: needs("chromium-headless-shell", "pdftoppm"),
  timeout,
}, async (t) => {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, config: "version: 1\ndevices: { simulated: true }\n" });
  const [printer, module] = [await startFakePrinter(), await startModule()];
  const system = await startLibrarySystem({ dialect: "koha", patrons: [patron] });
  t.after(async () => {
    await box.kill();
    await Promise.all([printer.close(), module.close(), system.close(), removeDirectory(data)]);
  });
  const browser = await openBrowser(t);
  const librarian = countActs(await openWindow(t, browser, { size: sizes.desk }));
  const { page, act, fill, press, see, show } = librarian;
  await act(page.goto((await box.client.call("GET /api/v1/setup/notice", {})).link ?? ""));
  await setUpPrinting(librarian, printer.uri);
  await fill("Adresse SIP2", system.url);
  await fill("Code de l'institution", sipAccount.institution);
  await fill("Compte SIP2", sipAccount.user);
  await fill("Mot de passe SIP2", sipAccount.password);
  await show("patrons");
  await press("Enregistrer");
  await fill("Adresse du module", module.address);
  await show("copier");
  await press("Ajouter un copieur");
  for (const [button, pages] of [
    ["Compter trois copies", 3],
    ["Tester le verrou", 1],
  ] as const) {
    await press(button);
    await until("the open copier", async () => module.isOpen() || undefined);
    module.pulse(pages);
    await page.getByRole("status").filter({ hasText: "maintenant" }).waitFor({ state: "hidden" });
  }
  await press("Ajouter un monnayeur");
  await press("Ajouter l'appareil");
  await press("Lier un écran");
  const kiosk = await openWindow(t, browser, { size: sizes.desk });
  await act(kiosk.page.goto(await page.getByLabel("Adresse de l'écran").first().inputValue()));
  await show("photocopy");
  await press("Continuer");
  await see("L'envoi des e-mails");
  await press("Passer cette étape");
  await see("Imprimez un essai");
  await show("ready");
  await press(say("fr", "first-run.finish"));
  t.diagnostic(`${librarian.acts} acts`);
  assert.ok(librarian.acts <= 35);

  const home = countActs(await openWindow(t, browser, { size: sizes.desk }));
  await home.page.goto(new URL("/my", page.url()).href);
  await home.page.locator("[autocomplete~=username]").fill(patron.barcode);
  await home.page.locator("[type=password]").fill(patron.pin);
  await home.press(say("fr", "sign-in.enter"));
  const buffer = Buffer.from(buildDemoPdf([{ heading: "CV", lines: [] }]));
  await home.page
    .locator("[type=file]")
    .first()
    .setInputFiles({ name: "CV.pdf", mimeType: "application/pdf", buffer });
  await until("the price", async () => (await fetchHeldJobs(box))[0]?.price);
});
