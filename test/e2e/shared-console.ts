// One window of the console for the tests of a file: a new window and its sign-in cost twice as much as a page.
import { after } from "node:test";
import type { Page } from "playwright-core";
import { type Look, openBrowser, openWindow, signInDirectly, sizes, type Window } from "./browser.ts";
import { administrator, params } from "./console.ts";
import type { Hall } from "./hall.ts";
// biome-ignore lint/correctness/useImportExtensions: what runs in a page is JavaScript, its types beside it
import { goTo } from "./in-page.mjs";

type Shared = () => Promise<Hall>;

/** The shared box, after a preparation that is done once for all its tests. */
export function prepared(shared: Shared, prepare: (hall: Hall) => Promise<unknown>): Shared {
  let ready: Promise<Hall> | undefined;
  return () =>
    (ready ??= shared().then(async (hall) => {
      await prepare(hall);
      return hall;
    }));
}

/** Each call loads a page anew for Odile, in light colours and without the routes of another test. The page's own errors fail the file. */
export function sharedConsole(
  shared: Shared,
  look: Pick<Look, "zone"> = {},
): (path?: string, size?: Look["size"]) => Promise<Window> {
  const ends: (() => unknown)[] = [];
  const ending = { after: (end: () => unknown): void => void ends.push(end) };
  let opened: Promise<Window> | undefined;
  after(async () => {
    for (const end of ends) await end();
  });
  return async (path = "/admin", size = "desk") => {
    const { box } = await shared();
    await administrator(box);
    const window = await (opened ??= openBrowser(ending).then((browser) =>
      openWindow(ending, browser, look),
    ));
    const { page } = window;
    await page.unrouteAll();
    await page.emulateMedia({ colorScheme: "light" });
    await page.setViewportSize(typeof size === "string" ? sizes[size] : size);
    if ((await page.context().cookies()).length === 0) await signInDirectly(window, box, params.login);
    await page.goto(new URL(path, box.ready.http).href);
    return window;
  };
}

/** Moves within the page that is loaded, as a link does. */
export const moveTo = (page: Page, path: string): Promise<void> => page.evaluate(goTo, path);
