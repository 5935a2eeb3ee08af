// Opens every page of the console, portal, setup assistant and terminal at phone, small and desktop size, in
// both languages. A page must not be wider than its window or have a label cut off. On a phone, no control
// must be too small to touch. The screenshots are collected on contact sheets (overview images).
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import {
  cutLabels,
  isAtRest,
  isSettled,
  linkedPages,
  smallTargets,
  widerThanWindow,
} from "#test/e2e/support/browser/in-page.mjs";
import { firstRunShots } from "#test/manual/first-run-shots.ts";
import { kioskShots } from "#test/manual/kiosk-shots.ts";
import type { Shot } from "#test/manual/shot.ts";
import { type TakenPicture, visitShots } from "#test/manual/walk.ts";
import { needs } from "#test/setup/tools.ts";
import { languages } from "#words/index.ts";
import { openBrowser, sizes } from "../support/browser/browser.ts";
import { ContactSheets } from "../support/browser/contact-sheets.ts";
import { findForeignTexts } from "../support/browser/one-language.ts";

const timeout = 2 * 3_600_000;
const thumb = 40;
/** French words that occur in the demo school's own data, and so are not untranslated text. */
const typed: ReadonlySet<string> = new Set(["recto verso", "en couleur", "Remboursement"]);
const maxHeightPx = 4_800;

const start = ({ page }: Parameters<Shot["see"]>[0]): Promise<void> =>
  page.getByRole("heading", { level: 1 }).first().waitFor();
/** Start pages of the two apps, whose links lead to all other pages. */
const portal: Shot = { name: "portal", as: "amelie", at: "/", see: start };
const office: Shot = { name: "console", as: "administrator", at: "/admin", see: start };

test("every page fits phone, small and desktop screens, in both languages", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const browser = await openBrowser(t);
  const sheets = new Map<string, ContactSheets>();
  for (const language of languages)
    for (const size of Object.keys(sizes))
      sheets.set(
        `${language}-${size}`,
        await ContactSheets.open(browser, `${language}-${size}`, size === "phone" ? 4 : 2),
      );
  const wrong: string[] = [];
  const look = async ({ page, language, settled }: TakenPicture, name: string): Promise<void> => {
    const before = page.viewportSize() ?? sizes.desk;
    await settled();
    for (const [size, viewport] of Object.entries(sizes)) {
      await page.setViewportSize(viewport);
      await page.waitForFunction(isSettled);
      await page.waitForFunction(isAtRest);
      const isPhone = size === "phone" && !name.startsWith("kiosk");
      const found = [
        ...((await page.evaluate(widerThanWindow)) > 0 ? ["wider than its window"] : []),
        ...(name.startsWith("kiosk") ? [] : await page.evaluate(cutLabels)),
        ...(isPhone ? await page.evaluate(smallTargets, thumb) : []),
      ];
      wrong.push(...found.map((what) => `${language} ${size} ${name}: ${what}`));
      await sheets.get(`${language}-${size}`)?.add(name, await pictureOf(page));
    }
    const text = (await page.locator("body").ariaSnapshot()).replaceAll(
      /^ *- \/url:.*$|\/api\/v1\/[\w/{}-]+/gm,
      "",
    );
    // Exempt the log, which is not translated, and the API page's single-word names.
    const foreign =
      name === "/admin/log"
        ? []
        : findForeignTexts(text, language).filter(
            (words) => !typed.has(words) && (words.includes(" ") || name !== "/admin/api"),
          );
    wrong.push(...foreign.map((words) => `${language} ${name}: “${words}” is of the other language`));
    await page.setViewportSize(before);
  };
  const failed = await visitShots(t, [office, portal, ...firstRunShots, ...kioskShots], async (taken) => {
    if (taken.shot !== portal && taken.shot !== office) return look(taken, taken.shot.name);
    for await (const at of openLinkedPages(taken.page)) await look(taken, at);
  });
  for (const each of sheets.values()) await each.close();
  assert.deepEqual([...failed, ...wrong], []);
});

/** Takes a screenshot of the whole page, up to a maximum height. */
async function pictureOf(page: Page): Promise<Buffer> {
  const { width } = page.viewportSize() ?? sizes.desk;
  const height = Math.min(await page.evaluate<number>("document.documentElement.scrollHeight"), maxHeightPx);
  return page.screenshot({ animations: "disabled", fullPage: true, clip: { x: 0, y: 0, width, height } });
}

/** Opens a URL, and returns false if it is a download. */
const isOpened = (page: Page, address: string): Promise<boolean> =>
  page.goto(address).then(
    () => true,
    (error: Error) => {
      if (error.message.includes("Download is starting")) return false;
      throw error;
    },
  );

/**
 * Opens and yields each page that the current page links to. Where a page lists many records of one kind,
 * only the first record is opened.
 */
async function* openLinkedPages(page: Page): AsyncGenerator<string> {
  const first = new URL(page.url());
  const isOfFace = (path: string): boolean =>
    path.startsWith("/admin") === first.pathname.startsWith("/admin") && !/^\/(help|kiosk)/.test(path);
  const kindOf = (at: string): string =>
    at
      .replace(/(open=)[^&]+|(?<=^\/admin\/(?:jobs\/ended|reports\/[a-z/-]+)\?).+/, "$1")
      .replace(/^(\/admin\/(?:accounts|groups|departments|activities|sites)\/|\/my\/receipt\/).+/, "$1");
  const seen = new Set<string>();
  const toSee = [first.pathname];
  for (let at = toSee.shift(); at !== undefined; at = toSee.shift()) {
    if (seen.has(kindOf(at))) continue;
    seen.add(kindOf(at));
    if (!(await isOpened(page, new URL(at, first).href))) continue;
    await page.locator("main :is(h1, h2)").filter({ visible: true }).first().waitFor();
    await page.waitForFunction(isSettled);
    yield at;
    toSee.push(...(await page.evaluate(linkedPages)).filter(isOfFace));
  }
}
