// Double-clicks the buttons of the portal, the visitors' pages and the console, and rests the pointer on their lists.
// It finds pages, buttons and lists by itself. Outside a sweep, the console shows only the pages of the desk.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isSettled } from "#test/e2e/support/browser/in-page.mjs";
import { administratorLogins, password, type School } from "#test/manual/school.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { loadConsolePages } from "#test/webui/console-pages.ts";
import { say } from "#words/index.ts";
import { until } from "../support/box-process.ts";
import { browserTestMs, openBrowser, openWindow, signInDirectly } from "../support/browser/browser.ts";
import { HurriedHand } from "../support/browser/hurried-hand.ts";
import { apiReference, walkPages, watchRequests } from "../support/browser/page-walk.ts";
import { openCheckedSchool } from "../support/checked-school.ts";

const skip = needs("chromium-headless-shell") || leaveForRest();
const timeout = (isSweep ? 24 : 3) * browserTestMs;
const deskPages = ["/admin/jobs", "/admin/cash-desk", "/admin/school-year"];
/** These change nothing. */
const skipped = (["table.columns", "table.csv", "page.cancel"] as const).map((key) => say("en", key));

interface Visit {
  readonly browser: Browser;
  readonly box: School["box"];
}

/** Starts a visit with two documents. */
async function startVisit(page: Page, { box }: Visit): Promise<void> {
  const api = `${box.ready.http}/api/v1`;
  await page.request.post(`${api}/visits`, { data: {} });
  const { csrf } = await (await page.request.get(`${api}/session`)).json();
  const headers = { "quoin-csrf": csrf, origin: box.ready.http, "content-type": "application/pdf" };
  for (const title of ["Ticket", "Letter"]) {
    const data = Buffer.from(buildCalibrationPdf(title));
    const answer = await page.request.post(`${api}/me/documents?title=${title}`, { headers, data });
    assert.ok(answer.ok(), await answer.text());
  }
}

/** Tries the pages at `starts`. With `followsLinks`, also those to which they lead. */
async function hurry(
  t: TestContext,
  page: Page,
  visit: Visit,
  starts: readonly string[],
  followsLinks: boolean,
) {
  const hand = await HurriedHand.attach(page, skipped);
  await page.goto(`${visit.box.ready.http}${starts[0]}`);
  let left = followsLinks ? Number.POSITIVE_INFINITY : starts.length;
  for await (const address of walkPages(page, starts, hand.settle)) {
    await page.locator("main").waitFor();
    if (address === apiReference) continue;
    // A page may go on waiting for something that the hand refuses, such as a search of the network.
    await page.waitForFunction(isSettled, undefined, { timeout: 10_000 }).catch(() => undefined);
    await hand.settle();
    await hand.restOnLists(address);
    await hand.pressButtons(address);
    if (--left === 0) break;
  }
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.close();
  t.diagnostic(
    `${hand.changingButtons.length} buttons that change something, ${hand.changedLists.length} lists`,
  );
  assert.deepEqual([...hand.findings], []);
  assert.ok(hand.changingButtons.length > 0 && hand.changedLists.length > 0, "buttons and lists were found");
}

async function listRequestsAfterSessionEnd(page: Page, url: string): Promise<string[]> {
  const { settle } = watchRequests(page);
  await page.clock.install();
  await page.goto(url);
  await page.locator("main").waitFor();
  await settle();
  const { origin } = new URL(url);
  const { csrf } = await (await page.request.get(`${origin}/api/v1/session`)).json();
  await page.request.delete(`${origin}/api/v1/session`, { headers: { "quoin-csrf": csrf, origin } });
  const passMinutes = async (): Promise<void> => {
    for (let minute = 0; minute < 3; minute++) {
      await page.clock.fastForward("01:01");
      await settle();
    }
  };
  // A visitor's page reloads once, and on a busy machine late.
  const start = page.getByText(say("en", "sign-in.ended")).or(page.getByText(say("en", "visit.hint")));
  await until("the end of the session", async () => {
    await passMinutes();
    return (await start.isVisible()) || undefined;
  });
  await passMinutes();
  const requests: string[] = [];
  page.on("request", (request) => requests.push(`${url} asks for ${request.url()}`));
  page.on("websocket", (socket) => requests.push(`${url} opens ${socket.url()}`));
  await passMinutes();
  await page.close();
  return requests;
}

test("twice is once", { skip, timeout }, async (t) => {
  const [browser, { box }] = await Promise.all([openBrowser(t), openCheckedSchool(t)]);
  const visit = { browser, box };
  const open = async (part: TestContext, login?: string): Promise<Page> => {
    const { page } = await openWindow(part, browser, { language: "en" });
    await (login ? signInDirectly({ page }, box, login, password) : startVisit(page, visit));
    return page;
  };

  await t.test(
    "ticking a row moves no row, and a double click still ticks twice and selects a word",
    async (part) => {
      const page = await open(part, administratorLogins.en);
      await page.goto(`${box.ready.http}/admin/jobs`);
      const tick = page.locator("tbody [type=checkbox]").first();
      await tick.hover();
      await watchRequests(page).settle();
      const before = await tick.boundingBox();
      await tick.click();
      await page
        .getByRole("status")
        .filter({ hasText: /selected/ })
        .waitFor();
      assert.ok(Math.abs(((await tick.boundingBox())?.y ?? 0) - (before?.y ?? 0)) <= 1, "the row has stayed");
      await tick.dblclick();
      assert.equal(await tick.isChecked(), true);
      const filter = page.locator("main [type=search]").first();
      await filter.fill("one two");
      await filter.dblclick({ position: { x: 44, y: 16 } });
      await page.keyboard.type("1");
      assert.match(await filter.inputValue(), /^1 ?two$/);
      await page.close();
    },
  );

  await t.test("on a phone, a double tap presses a button once and a stepper twice", async (part) => {
    const { page } = await openWindow(part, browser, { size: "phone", isPhone: true, language: "en" });
    const { settle } = watchRequests(page);
    await startVisit(page, visit);
    await page.goto(`${box.ready.http}/guest`);
    const input = await page.context().newCDPSession(page);
    /** The taps carry their own times, so that the box can answer between them on any machine. */
    const doubleTap = async (name: string | RegExp): Promise<void> => {
      const button = page.getByRole("button", { name }).first();
      await button.scrollIntoViewIfNeeded();
      await settle();
      const { x = 0, y = 0 } = (await button.boundingBox()) ?? {};
      const start = (await page.evaluate<number>("Date.now()")) / 1_000;
      for (const timestamp of [start, start + 0.2]) {
        await input.send("Input.dispatchTouchEvent", {
          type: "touchStart",
          touchPoints: [{ x: x + 20, y: y + 20 }],
          timestamp,
        });
        await input.send("Input.dispatchTouchEvent", {
          type: "touchEnd",
          touchPoints: [],
          timestamp: timestamp + 0.05,
        });
        await settle();
      }
    };
    await doubleTap(say("en", "visit.copies.more"));
    assert.equal(
      await page
        .getByRole("textbox", { name: say("en", "visit.copies") })
        .first()
        .inputValue(),
      "3",
    );
    const changes: string[] = [];
    page.on("request", (request) => request.method() !== "GET" && changes.push(request.method()));
    await doubleTap(/^(Remove|Delete)/);
    assert.deepEqual(changes, ["DELETE"]);
    await page.close();
  });

  await t.test("a page whose session has ended asks the box for nothing more", async (part) => {
    const requests: string[] = [];
    for (const [path, login] of [
      ["/my", "amelie"],
      ["/my/window", "amelie"],
      ["/admin", administratorLogins.en],
      ["/guest"],
    ])
      requests.push(
        ...(await listRequestsAfterSessionEnd(await open(part, login), `${box.ready.http}${path}`)),
      );
    assert.deepEqual(requests, []);
  });

  await t.test("in the portal, a double click acts once and rows stay under the pointer", async (part) =>
    hurry(part, await open(part, "amelie"), visit, ["/my"], true),
  );

  await t.test(
    "on a visitor's pages, a double click acts once and rows stay under the pointer",
    async (part) => hurry(part, await open(part), visit, ["/guest"], false),
  );

  await t.test(
    "in the console, a double click acts once and rows stay under the pointer",
    { timeout },
    async (part) => {
      const starts = isSweep ? (await loadConsolePages()).pages.map(({ at }) => at) : deskPages;
      await hurry(part, await open(part, administratorLogins.en), visit, starts, isSweep);
    },
  );
});
