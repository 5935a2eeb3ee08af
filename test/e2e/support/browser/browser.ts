// Runs Debian's Chromium against a real box, with screenshots and axe accessibility checks. In `npm test`,
// `test/dom/` stands in for it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { TestContext } from "node:test";
import type { AxeResults, RunOptions } from "axe-core";
import { type Browser, chromium, type Download, type Page } from "playwright-core";
import { defined } from "#domain/defined.ts";
import { isAtRest } from "#test/e2e/support/browser/in-page.mjs";
import { isQuickRun, leaveForRest } from "#test/runner/quick.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { type Language, locales } from "#words/languages.ts";
import type { TestBox } from "../box-process.ts";
import { connectToSharedBrowser, launchOptions, takesPictures } from "./shared-browser.ts";

/** Timeout of a browser test: half a minute of work, on a loaded machine that is ten times slower. */
export const browserTestMs = 300_000;
/** Timeout of a single action on a page, on a loaded machine. */
const actionTimeoutMs = 60_000;

/** Viewport sizes: a phone, the screen beside a printer, a desktop. */
export const sizes = {
  phone: { width: 390, height: 844 },
  kiosk: { width: 800, height: 480 },
  desk: { width: 1280, height: 800 },
} as const;

export interface WindowOptions {
  readonly size?: keyof typeof sizes | { readonly width: number; readonly height: number };
  readonly language?: Language;
  readonly scheme?: "light" | "dark";
  /** The browser's time zone; the machine's by default. */
  readonly zone?: string;
  readonly userAgent?: string;
  /** Accepts the box's self-signed certificate. */
  readonly ignoreCertificate?: boolean;
  /**
   * Whether the window also runs the portal's service worker, as a phone with the portal installed does. This
   * doubles the cost of loading a page.
   */
  readonly worker?: boolean;
  /** Gives the window a touch screen, and lets it zoom out of a page that is too wide. */
  readonly isPhone?: boolean;
}

export interface Window {
  readonly page: Page;
  /**
   * Saves a screenshot under this name, if screenshots are enabled. With `whole`, it covers the full page
   * instead of the viewport.
   */
  picture(name: string, whole?: boolean): Promise<void>;
  /** Fails if axe finds an accessibility violation, or a violation of one of the additional `rules`. */
  assertAccessible(...rules: readonly string[]): Promise<void>;
}

const axeFile = join(import.meta.dirname, "../../../../node_modules/axe-core/axe.min.js");
let axe: string | undefined;

/** Password of every user who signs in on a page. */
export const password = "a long enough secret";

/** A test context, or anything else that can register clean-up callbacks. */
export type CleanupContext = Pick<TestContext, "after">;

/**
 * Returns the browser shared by the test run, or starts a separate one. With `home`, it trusts the CAs
 * installed in that home directory.
 */
export async function openBrowser(t: CleanupContext, home?: string): Promise<Browser> {
  const env = home === undefined ? {} : { env: { ...process.env, HOME: home } as Record<string, string> };
  const browser =
    (isQuickRun ? await launchDom() : undefined) ??
    (home === undefined ? await connectToSharedBrowser() : undefined) ??
    (await chromium.launch({ ...launchOptions(), ...env }));
  t.after(() => browser.close());
  return browser;
}

/** Loads jsdom's stand-in by its address, because it is compiled with the pages, which have the DOM's types. */
const launchDom = async (): Promise<Browser> =>
  (await import(import.meta.resolve("../../../dom/browser.ts"))).launch();

/**
 * Opens a window with its own cookies. A script error or a content-security-policy violation in it fails the
 * test.
 */
export async function openWindow(
  t: CleanupContext,
  browser: Browser,
  {
    size = "desk",
    language = "fr",
    scheme = "light",
    zone,
    userAgent,
    ignoreCertificate = false,
    worker = false,
    isPhone = false,
  }: WindowOptions = {},
): Promise<Window> {
  const viewport = typeof size === "string" ? sizes[size] : size;
  const context = await browser.newContext({
    viewport,
    isMobile: isPhone,
    hasTouch: isPhone,
    locale: locales[language] ?? language,
    colorScheme: scheme,
    reducedMotion: "reduce",
    ...defined({ timezoneId: zone, userAgent }),
    ignoreHTTPSErrors: ignoreCertificate,
    serviceWorkers: worker ? "allow" : "block",
  });
  const page = await context.newPage();
  page.setDefaultTimeout(actionTimeoutMs);
  const wrong: string[] = [];
  page.on("pageerror", (error) => wrong.push(error.message));
  page.on("console", (consoleMessage) => {
    // Ignore the console errors that tests provoke: a refused request, a box that is down or stopping, an
    // untrusted certificate, a live connection whose session has ended, and leaving a page while its service
    // worker loads.
    if (
      consoleMessage.type() === "error" &&
      !/Failed to load resource|net::ERR_(CONNECTION|SOCKET|EMPTY)_|SSL certificate error|unknown error occurred when fetching the script|live(\?window)?' failed: HTTP Authentication failed/.test(
        consoleMessage.text(),
      )
    )
      wrong.push(consoleMessage.text());
  });
  // Do not close the window here; it closes with the browser. Closing the window after the browser would wait
  // forever for the window's service worker.
  t.after(() => assert.deepEqual(wrong, [], "the page's own errors"));
  await mkdir(screenshotFolder, { recursive: true });
  return {
    page,
    picture: async (name, whole = false) => {
      if (takesPictures)
        await page.screenshot({
          path: join(screenshotFolder, `${name}.png`),
          animations: "disabled",
          fullPage: whole,
        });
    },
    assertAccessible: async (...rules) => {
      if (leaveForRest()) return;
      await page.waitForFunction(isAtRest);
      const options: RunOptions = {
        resultTypes: ["violations"],
        rules: {
          "color-contrast": { enabled: takesPictures || isSweep },
          ...Object.fromEntries(rules.map((rule) => [rule, { enabled: true }])),
        },
      };
      if (!(await page.evaluate<boolean>("'axe' in globalThis")))
        await page.evaluate((axe ??= readFileSync(axeFile, "utf8")));
      const { violations } = await page.evaluate<AxeResults>(`axe.run(${JSON.stringify(options)})`);
      const descriptions = violations.map(
        ({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 160)).join(" | ")}`,
      );
      assert.deepEqual(descriptions, [], page.url());
    },
  };
}

/**
 * Signs a window in through the API, because loading the sign-in form costs as much as the page under test.
 * The device counts as their own, so that the session outlasts the hours that a test skips.
 */
export async function signInDirectly(
  { page }: Pick<Window, "page">,
  { ready }: Pick<TestBox, "ready">,
  login: string,
  secret = password,
): Promise<void> {
  // Send the browser's user agent, because the box records it with each sign-in.
  const headers = { "user-agent": await page.evaluate<string>("navigator.userAgent") };
  // The release that QUOIN_CHECKOUT names may not know of own devices.
  const data = { login, password: secret, ...(!process.env["QUOIN_CHECKOUT"] && { ownDevice: true }) };
  const answer = await page.request.post(new URL("/api/v1/session", ready.http).href, { data, headers });
  assert.ok(answer.ok(), await answer.text());
}

/**
 * Returns the text of a downloaded file. It is streamed, because the shared browser runs in another process
 * and gives no local path.
 */
export const readDownloadText = async (file: Download): Promise<string> =>
  (await buffer(await file.createReadStream())).toString();
