// Runs Debian's Chromium before a real box: pages as people see them, with their screenshots and axe's findings.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { TestContext } from "node:test";
import type { AxeResults, RunOptions } from "axe-core";
import { type Browser, chromium, type Download, type Page } from "playwright-core";
import { defined } from "../../daemon/domain/defined.ts";
import { isSweep } from "../runner/sweeps.ts";
import type { TestBox } from "./box-process.ts";
// biome-ignore lint/correctness/useImportExtensions: what runs in a page is JavaScript, its types beside it
import { isAtRest } from "./in-page.mjs";
import { launchOptions, sharedBrowser, takesPictures } from "./shared-browser.ts";

/** Looked at one by one whenever a page changes, after `npm run e2e -- PATH`. */
export const pictures = join(tmpdir(), "quoin-pictures");

/** Half a minute of looking at every choice, on a machine that is ten times slower because it does much else. */
export const browserTestMs = 300_000;
/** Time for one thing to happen on a page, on such a machine. */
const patienceMs = 60_000;

/** A phone, the screen beside a printer, a desk. */
export const sizes = {
  phone: { width: 390, height: 844 },
  kiosk: { width: 800, height: 480 },
  desk: { width: 1280, height: 800 },
} as const;

export interface Look {
  readonly size?: keyof typeof sizes | { readonly width: number; readonly height: number };
  readonly language?: "fr" | "en";
  readonly scheme?: "light" | "dark";
  /** Time zone of the device; the machine's own where it is not named. */
  readonly zone?: string;
  /** The box signs its own. */
  readonly ignoreCertificate?: boolean;
  /** The page's service worker runs, too, as on a phone that has the portal installed. It costs as much as the page. */
  readonly worker?: boolean;
}

export interface Window {
  readonly page: Page;
  /** A picture of the page as it stands, under this name, where somebody may look at it; `whole`: to its end, further than the window shows. */
  picture(name: string, whole?: boolean): Promise<void>;
  /** Fails where axe finds something that keeps a person out, or breaks one of these rules besides. */
  assertAccessible(...rules: readonly string[]): Promise<void>;
}

const axeFile = join(import.meta.dirname, "../../node_modules/axe-core/axe.min.js");
let axe: string | undefined;

/** Password of everybody who signs in at a page. */
export const password = "a long enough secret";

/** A test, or whatever else ends what it began. */
export type Ending = Pick<TestContext, "after">;

/** The browser of the run, or one of its own: with `home`, that of a user who has installed authorities there. */
export async function openBrowser(t: Ending, home?: string): Promise<Browser> {
  const env = home === undefined ? {} : { env: { ...process.env, HOME: home } as Record<string, string> };
  const browser =
    (home === undefined ? await sharedBrowser() : undefined) ??
    (await chromium.launch({ ...launchOptions(), ...env }));
  t.after(() => browser.close());
  return browser;
}

/** A window of its own: no cookie of another. What the page's script throws, or its policy forbids, fails the test. */
export async function openWindow(
  t: Ending,
  browser: Browser,
  {
    size = "desk",
    language = "fr",
    scheme = "light",
    zone,
    ignoreCertificate = false,
    worker = false,
  }: Look = {},
): Promise<Window> {
  const viewport = typeof size === "string" ? sizes[size] : size;
  const context = await browser.newContext({
    viewport,
    locale: language === "fr" ? "fr-FR" : "en-GB",
    colorScheme: scheme,
    reducedMotion: "reduce",
    ...defined({ timezoneId: zone }),
    ignoreHTTPSErrors: ignoreCertificate,
    serviceWorkers: worker ? "allow" : "block",
  });
  const page = await context.newPage();
  page.setDefaultTimeout(patienceMs);
  const wrong: string[] = [];
  page.on("pageerror", (error) => wrong.push(error.message));
  page.on("console", (said) => {
    // Errors that are expected: a refusal is a status of its own, which the browser notes as an error to load; so are a box that is off or
    // just going, one with an untrusted certificate, one that ended the session a page listens with, and a page left while its worker was
    // on its way.
    if (
      said.type() === "error" &&
      !/Failed to load resource|net::ERR_(CONNECTION|SOCKET|EMPTY)_|SSL certificate error|unknown error occurred when fetching the script|live' failed: HTTP Authentication failed/.test(
        said.text(),
      )
    )
      wrong.push(said.text());
  });
  // The browser closes its windows: one closed by itself afterwards waits for ever for its service worker.
  t.after(() => assert.deepEqual(wrong, [], "the page's own errors"));
  await mkdir(pictures, { recursive: true });
  return {
    page,
    picture: async (name, whole = false) => {
      if (takesPictures)
        await page.screenshot({
          path: join(pictures, `${name}.png`),
          animations: "disabled",
          fullPage: whole,
        });
    },
    assertAccessible: async (...rules) => {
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
      const told = violations.map(
        ({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 160)).join(" | ")}`,
      );
      assert.deepEqual(told, [], page.url());
    },
  };
}

/** Signs a window in without the form, whose page costs as much as the one that a test looks at. */
export async function signInDirectly(
  { page }: Window,
  { ready }: Pick<TestBox, "ready">,
  login: string,
): Promise<void> {
  // The box remembers from which browser somebody signed in.
  const headers = { "user-agent": await page.evaluate<string>("navigator.userAgent") };
  const answer = await page.request.post(new URL("/api/v1/session", ready.http).href, {
    data: { login, password },
    headers,
  });
  assert.ok(answer.ok(), await answer.text());
}

/** Contents of a file that a page gave to save. The browser of the run may be another process's, whose files have no path here. */
export const savedText = async (file: Download): Promise<string> =>
  (await buffer(await file.createReadStream())).toString();
