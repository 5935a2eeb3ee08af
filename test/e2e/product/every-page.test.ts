// Visits every page in the console's table of pages and every linked page of the portal, below the
// demonstration's bar, in both languages and themes, on desktop and phone, with malicious names and titles.
// No script may run, nothing may overflow, everything must be accessible, and nothing untranslated.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { startSeeAs } from "#demo/see-as.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import {
  goTo,
  isSettled,
  isStillIn,
  linkedPages,
  linkedPaths,
  listLookFaults,
  widerThanWindow,
} from "#test/e2e/support/browser/in-page.mjs";
import { leaveForRest } from "#test/runner/quick.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { loadConsolePages } from "#test/webui/console-pages.ts";
import { addPerson, printJob, type TestBox } from "../support/box-process.ts";
import { browserTestMs, openBrowser, openWindow, sizes, type Window } from "../support/browser/browser.ts";
import { addAdministrator, params, password, submitSignIn } from "../support/browser/console.ts";
import { findForeignTexts } from "../support/browser/one-language.ts";
import { password as apiPassword, signIn } from "../support/erased-person.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const skip = needs("window");
const timeout = (isSweep ? 6 : 2) * browserTestMs;

const script = `<img src=x onerror="document.title='ran'">`;
const bad = {
  name: `${script} \u202Eelgnaro\u202C ${"é".repeat(60)}`,
  titles: [
    `${script}<script>document.title='ran'</script>`,
    "\u202Etitle\u202E of words",
    "W".repeat(250),
    "=1+1",
  ],
  reason: `${"A reason without end ".repeat(8)}${script}`.slice(0, 190),
} as const;

/** Starts a box on which every kind of name is malicious and no list is empty. */
async function startHostileBox(t: TestContext): Promise<TestBox> {
  const { box } = await startHall(t, { printer: { pageMs: 0 } });
  await addAdministrator(box);
  await addPerson(box, { login: "mallory", name: bad.name, card: "04FFEE11" });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "mallory" },
    body: { department: bad.name.slice(0, 60) },
  });
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params: { login: "mallory" },
    once: "a-hostile-reason",
    body: { amount: 100, reason: bad.reason },
  });
  const socket = { socketPath: `${box.data}/quoin.sock` };
  for (const units of ["groups", "activities", "sites"])
    await mustRequest(socket, `PUT ${units}/choir`, { title: bad.name.slice(0, 60) });
  await mustRequest(socket, "PATCH budgets/activity/choir", { pays: true });
  const lease = { lessor: bad.name.slice(0, 60), starts: "2020-01-01", ends: "2024-12-31" };
  await mustRequest(socket, "PUT leases/hall", lease);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "mallory", bad.titles[0]);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box, "04FFEE11");
  await waitForEndedJobs(box);
  for (const title of bad.titles) {
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "mallory", title);
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "nobody-here", title);
  }
  await waitForPricedJobs(box, bad.titles.length);
  await placeOrder(box);
  for (const login of ["amelie", "mallory"]) await setPassword(box, login, password);
  return box;
}

const setPassword = ({ client }: TestBox, login: string, chosen: string): Promise<unknown> =>
  client.call("PUT /api/v1/users/{login}/password", { params: { login }, body: { password: chosen } });

async function placeOrder(box: TestBox): Promise<void> {
  await box.client.call("PUT /api/v1/print-room", { body: { open: true, papers: [], bindings: [] } });
  await setPassword(box, "mallory", apiPassword);
  const mallory = await signIn(box, "mallory");
  const job = (await fetchHeldJobs(box)).find(({ login, title }) => login && title === bad.titles[0]);
  await mallory("POST", "me/orders", { job: job?.id, copies: 2, note: bad.reason });
}

const nameOf = async ({ client }: TestBox): Promise<string> =>
  (await client.call("GET /api/v1/status", {})).name;

/** Waits until the page has its heading and has finished loading. */
async function waitUntilLoaded(page: Page): Promise<void> {
  await page.locator("main :is(h1, h2)").filter({ visible: true }).first().waitFor();
  await page.waitForFunction(isSettled);
}

/**
 * Returns the paths that the page links to and that start with `below`. Links to users' account pages are
 * left out, except for the user with the malicious name. A sweep also opens the tabs of records.
 */
async function listLinkedPaths(page: Page, below: string): Promise<string[]> {
  const recordTabs = isSweep ? (await page.evaluate(linkedPages)).filter((at) => /\?tab=\w+$/.test(at)) : [];
  return [...(await page.evaluate(linkedPaths)), ...recordTabs].filter(
    (path) => path.startsWith(below) && !/\/accounts\/(?!mallory)/.test(path),
  );
}

async function checkPage(
  { page, assertAccessible: accessible, picture }: Window,
  language: "fr" | "en",
  name: string,
): Promise<void> {
  for (const scheme of isSweep ? (["light", "dark"] as const) : []) {
    await page.emulateMedia({ colorScheme: scheme });
    await page.waitForFunction(isStillIn, scheme);
    await accessible();
  }
  // Ignore API paths, whose parameters are in braces. API field names are single words.
  const text = (await page.locator("body").ariaSnapshot()).replaceAll(
    /^ *- \/url:.*$|\/api\/v1\/[\w/{}-]+/gm,
    "",
  );
  const foreign = findForeignTexts(text, language).filter(
    (words) => words.includes(" ") || !page.url().endsWith("/admin/api"),
  );
  assert.deepEqual(foreign, [], `words of another language on ${page.url()}`);
  // Look for unfilled placeholders, except in CUPS's format syntax: `%{media}`.
  assert.doesNotMatch(text, /(?<!%)\{\w+\}|undefined|NaN|\[object/, `a hole in a sentence on ${page.url()}`);
  assert.notEqual(await page.title(), "ran", `a name ran on ${page.url()}`);
  if (leaveForRest()) return; // what follows needs layout
  // The portal has a filled button for each waiting document.
  const maxFilled = page.url().includes("/admin") ? 1 : bad.titles.length;
  assert.deepEqual(await page.evaluate(listLookFaults, maxFilled), [], page.url());
  await page.setViewportSize(sizes.phone);
  await waitUntilLoaded(page);
  const sticksOut = await page.evaluate(widerThanWindow);
  await picture(`every-${language}-${name}`);
  assert.ok(sticksOut <= 0, `${page.url()} is ${sticksOut} px wider than a phone`);
}

for (const language of isSweep ? (["fr", "en"] as const) : (["fr"] as const)) {
  test(`every page displays malicious names safely, in ${language}`, { skip, timeout }, async (t) => {
    const box = await startHostileBox(t);
    const browser = await openBrowser(t);
    const seeAs = await startSeeAs({ box: box.ready.http, password, isPasswordSecret: false });
    t.after(() => seeAs.close());
    const { pages, records } = await loadConsolePages();
    const recordFolders = records
      .filter(({ at }) => at.includes(":"))
      .map(({ at }) => at.replace(/:\w+$/, ""));
    for (const [login, start, listed, folders] of [
      [
        params.login,
        "/admin",
        [...pages.map(({ at }) => at), `/admin/boxes/${await nameOf(box)}`],
        recordFolders,
      ],
      ["mallory", "/", ["/my/approvals"], ["/my/receipt/"]],
    ] as const) {
      const window = await openWindow(t, browser, { language });
      await window.page.goto(new URL(start, seeAs.address).href);
      await submitSignIn(window.page, login, language);
      await waitUntilLoaded(window.page);
      // The demonstration's bar runs only in Chromium.
      if (!leaveForRest()) await window.page.locator("nav button[aria-expanded=true]").waitFor();
      const seen = new Set<string>();
      const toSee: string[] = [start, ...listed];
      for (let path = toSee.shift(); path !== undefined; path = toSee.shift()) {
        if (seen.has(path)) continue;
        seen.add(path);
        await window.page.evaluate(goTo, path);
        await waitUntilLoaded(window.page).catch((cause: Error) => {
          throw new Error(`${path} did not load: ${cause.message}`, { cause });
        });
        await t.test(`the pages under ${path} display safely for ${login}`, () =>
          checkPage(window, language, `${login}${path.replaceAll(/\W+/g, "-").slice(0, 80)}`),
        );
        await window.page.setViewportSize(sizes.desk);
        toSee.push(...(await listLinkedPaths(window.page, start === "/" ? "/my" : start)));
      }
      const unseen = folders.filter((folder) => ![...seen].some((path) => path.startsWith(folder)));
      assert.deepEqual(unseen, [], "a record of each kind was opened");
      // Left open, the page would reconnect through the proxy to a box that is stopping, and log an error.
      if (!leaveForRest()) await window.page.goto("about:blank");
    }
  });
}
