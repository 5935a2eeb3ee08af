// Walks through the screens of a session at a terminal with many printers and documents. In every size and
// language nothing leaves the screen, and the three keys keep their boxes.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { illegible } from "#test/e2e/support/browser/illegible.mjs";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { type Language, say } from "#words/index.ts";
import { addPerson, printJob, type TestBox, until } from "../support/box-process.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { addLibrary, pagesOn, sendThesis } from "../support/finish-fixture.ts";
import { fetchUser, pressKeys, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const options = { skip: needs("chromium-headless-shell"), timeout: 600_000 };
const medium = { width: 800, height: 480 };
const sizes = [{ width: 480, height: 320 }, { width: 1280, height: 800 }, medium];
/** German has the longest words. */
const otherLanguages = ["en", "de"] as const;

const keyBoxes = `[...document.querySelectorAll("footer button")].map((key) => JSON.stringify(key.getBoundingClientRect()))`;
/** Names the buttons of the body that reach under the keys, or are as green as the key that prints. */
const strayButtons = `[...document.querySelectorAll("main button:not(footer *)")]
  .filter((button) =>
    button.getBoundingClientRect().bottom > document.querySelector("footer").getBoundingClientRect().top + 1 ||
    getComputedStyle(button).backgroundColor === "rgb(11, 95, 89)")
  .map((button) => "stray: " + button.textContent)`;

/** Opens the terminal in several languages. The French screen is the one that is touched. */
async function openScreens(t: TestContext, box: TestBox) {
  const french = await openKioskScreen(t, box, { size: medium, language: "fr" });
  const screens = new Map<Language, typeof french>([["fr", french]]);
  for (const language of otherLanguages)
    screens.set(language, await openKioskScreen(t, box, { size: medium, language }));
  const boxes = new Map<number, readonly string[]>();
  const problems: string[] = [];
  const check = async (name: string, text: RegExp, checkedSizes = sizes): Promise<void> => {
    await french.waitForElement(french.page.getByText(text).first());
    for (const [language, { page, resize }] of screens)
      for (const size of checkedSizes) {
        await resize(size);
        const look = `frame-${name}-${size.width}-${language}`;
        if (language === "fr") await page.screenshot({ path: join(screenshotFolder, `${look}.png`) });
        const found = [
          ...(await page.evaluate(illegible, { text: 20, touch: 64 })),
          ...(await page.evaluate<string[]>(strayButtons)),
        ];
        problems.push(...found.map((problem) => `${look}: ${problem}`));
        const keys = await page.evaluate<string[]>(keyBoxes);
        // Nothing prints at the open copier, which has no key for the printer.
        const isCopier = name === "copier";
        assert.equal(keys.length, isCopier ? 2 : 3, look);
        const [leave, printer, print] = boxes.get(size.width) ?? keys;
        assert.deepEqual(keys, isCopier ? [leave, print] : [leave, printer, print], look);
        if (!isCopier) boxes.set(size.width, keys);
      }
  };
  /** Touches, in each language, a key that acts on its own page alone. */
  const open = async (key: "kiosk.scan" | "kiosk.field.type" | "pay.title" | "kiosk.back"): Promise<void> => {
    for (const [language, { pick }] of screens) await pick(say(language, key));
  };
  const togglePrinters = async (): Promise<void> => {
    for (const { page } of screens.values()) await page.locator("[data-key=printer]").click();
  };
  return { ...french, check, open, togglePrinters, problems };
}

/** Gives the terminal ten printers, most of them with long titles. */
async function addPrinters({ client }: TestBox, uri: string): Promise<void> {
  const further = Array.from({ length: 8 }, (_, n) => `room-${n}`);
  for (const [n, printer] of further.entries())
    await client.call("PUT /api/v1/printers/{printer}", {
      params: { printer },
      body: { uri, title: `Salle ${n + 11} du bâtiment des sciences`, site: "Campus de la Grande Prairie" },
    });
  const printers = ["hall", "library", ...further];
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers },
  });
  await client.call("PUT /api/v1/terminals/{terminal}", { params: { terminal: "hall" }, body: { printers } });
}

test(
  "the keys never move, from an empty list to a jam that is finished elsewhere and a refusal",
  options,
  async (t) => {
    const { box, printer: hall } = await startHall(t, { printer: { pageMs: 0 } });
    const library = await addLibrary(t, box, { pageMs: 1_500 });
    await addPrinters(box, library.uri);
    await box.quoin("quota", "set", "user:amelie", "--pages", "17", "--period", "month");
    const { card, press, pick, turnTo, openOptions, check, togglePrinters, problems } = await openScreens(
      t,
      box,
    );
    await card();
    await check("nothing", /Aucun document à votre nom/);
    await sendThesis(box, 14);
    await press(/Thesis.*0,70/);
    await togglePrinters();
    await check("printers", /Où imprimer ces 14 pages/);
    await togglePrinters();
    hall.jam(6);
    await press(/Imprimer 14 pages.*0,70/);
    await check("jam", /Terminer à library/);
    await press(/Terminer à library.*0,16/);
    await check("rest", /6 pages sorties sur 14, payées 0,30/);
    await press(/Imprimer 8 pages.*0,16/);
    await check("printing", /Page \d sur 8/);
    await waitForEndedJobs(box, 2);
    await check("result", /8 pages imprimées/);
    await press("Ma liste");
    assert.deepEqual(
      [pagesOn(hall), pagesOn(library)],
      [
        [1, 2, 3, 4, 5, 6],
        [7, 8, 9, 10, 11, 12, 13, 14],
      ],
    );
    assert.equal((await fetchUser(box)).balance, 50_000 - 6 * 500 - 8 * 200);

    const titles = Array.from(
      { length: 11 },
      (_, n) => `Exposé sur les volcans d'Auvergne et leur histoire ${n}.pdf`,
    );
    for (const title of [...titles, "Affiche"])
      await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", title);
    await waitForPricedJobs(box, 12);
    await pick(/Affiche/);
    await check("list", /^3 pages$/);
    await openOptions(/Affiche/);
    await check("options", /1 exemplaire/);
    await pick("1 exemplaire");
    await check("copies", /Combien d.exemplaires/);
    await press("Retour");
    await pick("Supprimer");
    await check("delete", /Supprimer ce document/);
    await press("Garder");

    await sendThesis(box, 8);
    await pick(/Thesis.*hors quota/);
    await pick(/Imprimer les 3 premières pages/);
    await check("refusal", /Renouvellement le 1er/);
    await press(/Imprimer 3 pages/);
    assert.equal((await waitForEndedJobs(box, 3))[2]?.impressions, 3);

    await addPerson(box, { login: "martin", name: "Mme Martin", card: "BADA55" });
    await box.quoin("quota", "set", "user:amelie", "--pages", "100", "--period", "year");
    const action = { do: "approve", approver: { kind: "person", name: "martin" } } as const;
    await box.client.call("PUT /api/v1/rules", {
      body: { rules: [{ id: "colour", when: { color: true }, action }] },
    });
    await press("Ma liste");
    await pick(/10\.pdf.*accord requis/);
    await check("approval", /Demander l'accord/);
    await pick("Demander l'accord");
    await press("Continuer");
    await turnTo(/Attend l'accord/);
    await check("awaited", /Attend l'accord de Mme Martin/);
    const desk = await openConsole(t, box, {}, "/admin/jobs");
    await desk.page.getByRole("cell", { name: "accord attendu" }).waitFor();
    await desk.page.screenshot({ path: join(screenshotFolder, "frame-awaited-console.png") });
    assert.deepEqual(problems, []);
  },
);

test(
  "the keys stay beside the list's services and a keyboard, and an open list follows the set-up",
  options,
  async (t) => {
    const { box, printer } = await startHall(t, { printer: { pageMs: 1_000 } });
    await box.client.call("PUT /api/v1/tills/{till}", {
      params: { till: "desk" },
      body: { title: "Accueil" },
    });
    await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
      params: { scanner: "copier" },
      body: { terminal: "hall", escl: box.ready.http },
    });
    const module = await startModule();
    t.after(() => module.close());
    await box.client.call("PUT /api/v1/copiers/{copier}", {
      params: { copier: "copier" },
      body: { address: "127.0.0.1", terminal: "hall", interface: "coin-box", module: module.address },
    });
    await sendThesis(box, 30);
    const { card, press, turnTo, check, open, problems } = await openScreens(t, box);
    await card();
    await check("services", /Numériser/);
    for (const [key, text] of [
      ["kiosk.scan", /Recto verso/],
      ["pay.title", /à la caisse/],
    ] as const) {
      await open(key);
      await check(key, text);
      await open("kiosk.back");
    }
    await press("Photocopier");
    await check("copier", /Vos copies sont payées/);
    await press(/^Ma liste/);

    await box.client.call("PUT /api/v1/prices/{price}", {
      params: { price: "default" },
      body: { mono: 300, color: 2000 },
    });
    await turnTo(/Thesis.*0,90/);
    await box.quoin("quota", "set", "user:amelie", "--pages", "2", "--period", "month");
    await turnTo(/Thesis.*hors quota/);
    await box.quoin("quota", "set", "user:amelie", "--pages", "900", "--period", "month");
    await turnTo(/Thesis.*0,90/);
    await box.quoin("right", "set", "*", "print", "no");
    await turnTo(/^Thesis(?!.*0,90)/);
    await box.quoin("right", "set", "*", "print", "yes");
    await box.client.call("PATCH /api/v1/users/{login}", {
      params: { login: "amelie" },
      body: { department: "Lettres" },
    });
    await box.quoin("budget", "set", "department:Lettres", "--pays");
    await box.quoin("budget", "allocate", "department:Lettres", "179.75", "--reason", "this year");
    await check("budget", /Budget Lettres/);

    await box.client.call("PUT /api/v1/job-fields", {
      body: { fields: [{ name: "file", title: "Dossier", required: true }] },
    });
    await press(/Imprimer 30 pages/);
    await open("kiosk.field.type");
    await check("keyboard", /^w$/, sizes.slice(1));
    const small = await openKioskScreen(t, box, { size: { width: 480, height: 320 }, language: "fr" });
    const keys = await small.page.locator("[data-key=leave]").boundingBox();
    await small.pick(say("fr", "kiosk.field.type"));
    await small.press("s…0");
    await small.press(/^7$/);
    await small.picture("frame-keyboard-480");
    assert.deepEqual(await small.page.locator("[data-key=leave]").boundingBox(), keys);
    problems.push(...(await small.page.evaluate<string[]>(strayButtons)));
    await press(/^w$/);
    await press("Saisir");
    await until("the answer", async () => {
      await pressKeys(box, "1");
      return pagesOn(printer)[0];
    });
    await press("Arrêter");
    const [stopped] = await waitForEndedJobs(box);
    assert.ok(pagesOn(printer).length < 30);
    assert.equal(stopped?.charged, 300 * pagesOn(printer).length);
    await check("stopped", /imprimée/);
    assert.deepEqual(problems, []);
  },
);
