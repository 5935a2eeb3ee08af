// Opens, in a browser, the touch screen of a real box's terminal. Checks that its contents are legible from
// one metre and large enough to press.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Locator, Page } from "playwright-core";
import { illegible, type Least } from "#test/e2e/support/browser/illegible.mjs";
import { leaveForRest } from "#test/runner/quick.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { type TestBox, until } from "../box-process.ts";
import { openBrowser, openWindow, type WindowOptions } from "./browser.ts";

export interface Screen {
  readonly page: Page;
  /** Waits for the heading, checks the screen's legibility and accessibility, and takes a screenshot. */
  shows(heading: string | RegExp, picture: string): Promise<void>;
  /**
   * Like `shows`, but for a kind of screen that the same test file already checks elsewhere. The axe
   * accessibility check then runs only in the extended test run (`npm run sweeps`).
   */
  showsAgain(heading: string | RegExp, picture: string): Promise<void>;
  /** Resizes the open page, which is ten times cheaper than opening another window. */
  resize(size: ScreenOptions["size"]): Promise<void>;
  picture(name: string): Promise<void>;
  /** Waits for an element. A failure reports what the terminal and the page show instead. */
  waitForElement(part: Locator): Promise<void>;
  press(name: string | RegExp): Promise<void>;
  /** Turns the pages of the body until a button is in sight, and returns it. */
  turnTo(name: string | RegExp): Promise<Locator>;
  /** Like `press`, for a button that may be on another page. */
  pick(name: string | RegExp): Promise<void>;
  openOptions(title: RegExp): Promise<void>;
  card(number?: string): Promise<unknown>;
}

interface ScreenOptions extends WindowOptions {
  readonly size: { width: number; height: number };
}

export async function openKioskScreen(t: TestContext, box: TestBox, look: ScreenOptions): Promise<Screen> {
  // Give Amélie longer sessions, because checking a screen can take over half a minute on a slow machine.
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { moreTime: true },
  });
  const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" },
  });
  const { page, picture, assertAccessible: accessible } = await openWindow(t, await openBrowser(t), look);
  // Hide the demo's simulation bar, which has its own test.
  await page.addInitScript(
    "localStorage.getItem('quoin-simulation') ?? localStorage.setItem('quoin-simulation', 'no')",
  );
  await page.goto(address);
  const isLegible: Screen["shows"] = async (heading, name) => {
    await page.getByRole("heading", { level: 1, name: heading }).waitFor();
    await page.locator("[data-settling=false]").waitFor();
    await picture(`kiosk-${name}`);
    await assertLegible(page, { text: 20, touch: 64 }); // minimum sizes in px for every screen
  };
  const shows: Screen["shows"] = async (heading, name) => {
    await isLegible(heading, name);
    await accessible("color-contrast-enhanced");
  };
  const missing = (what: string) => async (cause: unknown) => {
    const { state } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", {
      params: { terminal: "hall" },
    });
    throw new Error(
      `no ${what}: the terminal is in "${state}", and the page says ${await page.locator("body").ariaSnapshot()}`,
      { cause },
    );
  };
  return {
    page,
    waitForElement: (part) => part.waitFor().catch(missing(String(part))),
    shows,
    showsAgain: isSweep ? shows : isLegible,
    resize: async (size) => {
      await page.setViewportSize(size);
      await page.evaluate(
        "new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))",
      );
    },
    picture: (name) => picture(`kiosk-${name}`),
    press: (label) =>
      page
        .getByRole("button", { name: label })
        .click()
        .catch(missing(`${label} to press`)),
    turnTo: (name) => turnTo(page, name),
    pick: async (name) => (await turnTo(page, name)).click(),
    openOptions: async (title) =>
      (await turnTo(page, title)).locator("..").getByRole("button").last().click(),
    card: (number = "C0FFEE") =>
      box.client.call("POST /api/v1/terminals/{terminal}/card", {
        params: { terminal: "hall" },
        body: { number },
      }),
  };
}

async function turnTo(page: Page, name: string | RegExp): Promise<Locator> {
  const button = page.getByRole("button", { name });
  let isForward = true;
  await until(`the button ${name}`, async () => {
    if ((await button.count()) > 0) return true;
    const arrow = `document.querySelector("[data-flat] > button:${isForward ? "last" : "first"}-child:enabled")`;
    if (await page.evaluate(`${arrow} === null`)) isForward = !isForward;
    else await page.evaluate(`${arrow}?.click()`);
    return undefined;
  });
  return button;
}

/** Returns the URL in the QR code on the hall terminal's screen. */
export async function readQrCodeUrl(box: TestBox): Promise<string> {
  const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" },
  });
  const url = new URL("/api/v1/kiosk", box.ready.http);
  const headers = { "content-type": "application/json", "quoin-csrf": "kiosk" };
  const bound = await fetch(url, {
    method: "POST",
    headers,
    body: JSON.stringify({ token: address.split("#")[1] }),
  });
  const view = await fetch(url, {
    headers: { cookie: bound.headers.getSetCookie()[0]?.split(";")[0] ?? "" },
  });
  return ((await view.json()) as { readonly portal: string }).portal;
}

/**
 * Asserts that the screen is usable from one metre: no small text or targets, nothing off screen, and no
 * scrolling.
 */
async function assertLegible(page: Page, minSizes: Least): Promise<void> {
  if (leaveForRest()) return;
  assert.deepEqual(await page.evaluate(illegible, minSizes), [], "what cannot be read or pressed");
}
