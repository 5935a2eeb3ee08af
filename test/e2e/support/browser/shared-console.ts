// Shares one console window among the tests of a file, because a new window and its sign-in cost twice as
// much as a page load.
import { after } from "node:test";
import type { Page } from "playwright-core";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import type { Hall } from "../hall.ts";
import {
  openBrowser,
  openWindow,
  signInDirectly,
  sizes,
  type Window,
  type WindowOptions,
} from "./browser.ts";
import { addAdministrator, params } from "./console.ts";

type SharedHall = () => Promise<Hall>;

/** Wraps a shared fixture so that `prepare` runs once before its first use. */
export function withPreparation(shared: SharedHall, prepare: (hall: Hall) => Promise<unknown>): SharedHall {
  let ready: Promise<Hall> | undefined;
  return () =>
    (ready ??= shared().then(async (hall) => {
      await prepare(hall);
      return hall;
    }));
}

/**
 * Returns a function that reloads the admin console for the next test. The console is signed in as the test
 * user Odile, uses the light theme, and has none of the request interceptions of earlier tests. A script
 * error on the page fails the test file.
 */
export function shareConsole(
  shared: SharedHall,
  look: Pick<WindowOptions, "zone"> = {},
): (path?: string, size?: WindowOptions["size"]) => Promise<Window> {
  const ends: (() => unknown)[] = [];
  const ending = { after: (end: () => unknown): void => void ends.push(end) };
  let opened: Promise<Window> | undefined;
  after(async () => {
    for (const end of ends) await end();
  });
  return async (path = "/admin", size = "desk") => {
    const { box } = await shared();
    await addAdministrator(box);
    const window = await (opened ??= openBrowser(ending).then((browser) =>
      openWindow(ending, browser, look),
    ));
    const { page } = window;
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.emulateMedia({ colorScheme: "light" });
    await page.setViewportSize(typeof size === "string" ? sizes[size] : size);
    if ((await page.context().cookies()).length === 0) await signInDirectly(window, box, params.login);
    await page.goto(new URL(path, box.ready.http).href);
    return window;
  };
}

/** Navigates within the loaded app, as a link does. */
export const moveTo = (page: Page, path: string): Promise<void> => page.evaluate(goTo, path);
