// Visits the page of each screenshot of the manual, in both languages at once, and passes it to a callback
// that takes or compares the screenshot.
import type { Page } from "playwright-core";
import { systemClock } from "#runtime/clock.ts";
import { newDirectory, removeDirectory, startBoxProcess, until } from "#test/e2e/support/box-process.ts";
import {
  type CleanupContext,
  openBrowser,
  openWindow,
  type WindowOptions,
} from "#test/e2e/support/browser/browser.ts";
import { isSettled } from "#test/e2e/support/browser/in-page.mjs";
import { watchRequests } from "#test/e2e/support/browser/page-walk.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { type FullLanguage, languages } from "#words/index.ts";
import { normalizePageText } from "./page-text.ts";
import { administratorLogins, openSchool, password, type School } from "./school.ts";
import { createTranslator, type PageView, type Shot, type Viewer } from "./shot.ts";

export interface TakenPicture {
  readonly shot: Shot;
  readonly language: FullLanguage;
  readonly page: Page;
  /** Resolves when the page has stopped changing. */
  settled(): Promise<void>;
  /** Returns the page's current text. */
  read(): Promise<string>;
  /** Takes the screenshot, as WebP. */
  picture(): Promise<Buffer>;
}

const sizes: Readonly<Record<Viewer, WindowOptions["size"]>> = {
  kiosk: { width: 800, height: 480 },
  amelie: { width: 390, height: 760 },
  nobody: { width: 390, height: 760 },
  administrator: { width: 1120, height: 720 },
  "new-box": { width: 900, height: 880 },
};
/** Scale factor of a screenshot; narrow pages get a higher one. */
const scaleFactorOf = (as: Viewer): number => (as === "administrator" || as === "new-box" ? 1.15 : 1.4);
const quality = 76;
const watchedPages = new WeakMap<Page, ReturnType<typeof watchRequests>>();

/** Visits all screenshots, continuing after failures. Returns one sentence for each that failed. */
export async function visitShots(
  t: CleanupContext,
  shots: readonly Shot[],
  each: (taken: TakenPicture) => Promise<void>,
): Promise<readonly string[]> {
  const [browser, school] = await Promise.all([openBrowser(t), openSchool(t)]);
  const windows = new Map<string, PageView>();
  const wrong: string[] = [];
  const windowOf = async (viewer: Viewer, language: FullLanguage): Promise<PageView> => {
    const key = `${viewer} ${language}`;
    const known = windows.get(key);
    if (known) return known;
    const size = sizes[viewer];
    const { page } = await openWindow(t, browser, {
      language,
      zone: "Europe/Paris",
      ignoreCertificate: true,
      ...(size ? { size } : {}),
    });
    watchedPages.set(page, watchRequests(page));
    const seen: PageView = { page, language, say: createTranslator(language) };
    await openStartPage(t, school, viewer, seen);
    windows.set(key, seen);
    return seen;
  };
  const look = async (shot: Shot, language: FullLanguage): Promise<void> => {
    const seen = await windowOf(shot.as, language);
    if (shot.at !== undefined) await navigate(seen.page, shot.at);
    await shot.see(seen);
    await each(createTakenPicture(shot, seen));
    await shot.last?.(seen);
  };
  for (const shot of shots) {
    try {
      await shot.first?.(school);
    } catch (error) {
      wrong.push(`${shot.name}: ${String(error)}`);
      continue;
    }
    for (const [at, end] of (
      await Promise.allSettled(languages.map((language) => look(shot, language)))
    ).entries())
      if (end.status === "rejected") wrong.push(`${languages[at]}/${shot.name}: ${String(end.reason)}`);
  }
  return wrong;
}

/** Opens the viewer's starting page. */
async function openStartPage(
  t: CleanupContext,
  { box }: School,
  viewer: Viewer,
  { page, say, language }: PageView,
): Promise<void> {
  if (viewer === "kiosk") {
    const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
      params: { terminal: "hall" },
    });
    await page.goto(address);
  } else if (viewer === "new-box") await page.goto(`${await startNewBox(t, page)}/admin`);
  else {
    await page.goto(`${box.ready.http}${viewer === "administrator" ? "/admin" : "/"}`);
    if (viewer === "nobody") return;
    await page
      .getByLabel(say("sign-in.login"))
      .fill(viewer === "administrator" ? administratorLogins[language] : viewer);
    await page.getByLabel(say("sign-in.password"), { exact: true }).fill(password);
    await page.getByRole("button", { name: say("sign-in.enter") }).click();
    await page.getByRole("navigation").first().waitFor();
  }
}

export interface NewBox {
  /** The setup code that the box's console shows. */
  readonly code: string;
  /** Address of a printer for the box to use. */
  readonly printer: string;
}

const newBoxes = new WeakMap<Page, NewBox>();
export const registerNewBox = (page: Page, box: NewBox): void => void newBoxes.set(page, box);
export function newBoxOf(page: Page): NewBox {
  const box = newBoxes.get(page);
  if (!box) throw new Error("this is not the page of a new box");
  return box;
}

/** Starts a box without an administrator, and returns the URL of its pages. */
async function startNewBox(t: CleanupContext, page: Page): Promise<string> {
  const data = await newDirectory();
  const [box, printer] = await Promise.all([startBoxProcess({ data }), startFakePrinter({ pageMs: 0 })]);
  t.after(async () => {
    await box.kill();
    await printer.close();
    await removeDirectory(data);
  });
  const code = await until("the code", async () => /: ([A-Z0-9]{5}-[A-Z0-9]{5})\n/.exec(box.log())?.[1]);
  // Confirm the clock, so that the pages do not depend on whether this machine's clock is synchronised.
  await box.client.call("POST /api/v1/clock/confirmation", { body: { now: systemClock.now() } });
  registerNewBox(page, { code, printer: printer.uri });
  return box.ready.http;
}

/** Navigates within the app, as its own links do. */
const navigate = (page: Page, address: string): Promise<void> =>
  page.evaluate(
    `history.pushState(null, "", ${JSON.stringify(address)}); dispatchEvent(new PopStateEvent("popstate"));`,
  );

/** Time that a page may take to show its text. */
export const settleMs = 8_000;

function createTakenPicture(shot: Shot, { page, language }: PageView): TakenPicture {
  return {
    shot,
    language,
    page,
    settled: () => waitUntilStable(page),
    read: async () => normalizePageText(await (shot.says?.(page) ?? page.locator("body")).ariaSnapshot()),
    picture: async () => {
      await page.evaluate(disguiseScript);
      const size = page.viewportSize() ?? { width: 0, height: 0 };
      const session = await page.context().newCDPSession(page);
      const { data } = await session.send("Page.captureScreenshot", {
        format: "webp",
        quality,
        clip: { x: 0, y: await page.evaluate<number>("scrollY"), ...size, scale: scaleFactorOf(shot.as) },
      });
      await session.detach();
      return Buffer.from(data, "base64");
    },
  };
}

/**
 * Page script that replaces this machine's addresses and paths with a school's, for the screenshot. The
 * page's text is read before it runs.
 */
const disguiseScript = `(() => {
  const dress = (text) => text
    .replace(/simulated:[^ ?]*\\/(hall|cdi|profs)[^ ]*/g, (_, name) => "ipp://192.168.1.2" + (name.length - 2) + "/ipp/print")
    .replace(/(\\/[^ /]+)+\\/quoin\\.yaml/g, "/etc/quoin/quoin.yaml")
    .replace(/(ipps?|https?):\\/\\/127\\.0\\.0\\.1:\\d+/g, (_, scheme) => scheme + "://lycee.local" + ({ ipp: ":8631", ipps: ":8632", http: ":8080", https: ":8443" }[scheme]));
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) { const node = texts.currentNode, now = dress(node.data); if (now !== node.data) node.data = now; }
  for (const input of document.querySelectorAll("input")) { const now = dress(input.value); if (now !== input.value) input.value = now; }
})()`;

/** Waits until the page has its fonts and answers, animations have ended, and its text is the same twice in a row. */
async function waitUntilStable(page: Page): Promise<void> {
  await page.evaluate(
    "document.fonts.ready.then(() => Promise.all(document.getAnimations().map(({ finished }) => finished.catch(() => undefined)))).then(() => undefined)",
  );
  let before = "";
  const endAt = systemClock.monotonic() + settleMs;
  while (systemClock.monotonic() < endAt) {
    const hasLoaded = watchedPages.get(page)?.isIdle() && (await page.evaluate(isSettled));
    const now = hasLoaded ? await page.locator("body").ariaSnapshot() : "";
    if (hasLoaded && now === before) return;
    before = now;
    await systemClock.sleep(400);
  }
}
