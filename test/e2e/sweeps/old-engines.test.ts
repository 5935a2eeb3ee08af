// Uses the pages in real old browsers, and compares their layout with that of today's Chromium.
import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { illegible } from "#test/e2e/support/browser/illegible.mjs";
import { untilMatch } from "#test/runner/deadline.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { consoleVersions, nameBrowsers, publicVersions } from "#webui/browsers/lowest-versions.ts";
import { openBrowser, openWindow, sizes } from "../support/browser/browser.ts";
import { type Engine, type Size, toEngine } from "../support/browser/older/engine.ts";
import { startFirefox, startQt } from "../support/browser/older/old-engines.ts";
import { printEverywhere, waitForRest } from "../support/browser/older/print-everywhere.ts";
import { startHall } from "../support/hall.ts";

const timeout = 900_000;
const firefox = process.env["QUOIN_OLD_FIREFOX"] ?? "";

/** The name, place and size of each control and heading, by screen. */
type Layouts = Map<string, [name: string, ...box: number[]][]>;

/** Engines set text a little differently, and that adds up along a line and down a page. */
const tolerancePx = 10;
/** Firefox has no narrower window. */
const narrow = { width: 450, height: 844 };

function sizesOf(screen: string): Size[] {
  // The keyboard chooses its keys when it opens.
  if (screen === "terminal-keyboard") return [sizes.kiosk];
  if (screen.startsWith("terminal")) return [{ width: 480, height: 320 }, sizes.desk, sizes.kiosk];
  return [sizes.desk, narrow];
}

const readLayout = `[...document.querySelectorAll("button, input, select, h1, h2, header, nav, footer")]
  .filter((each) => !each.closest("[data-toast]") && getComputedStyle(each).opacity !== "0")
  .map((each) => [each.localName + " " + each.textContent.slice(0, 20), each.getBoundingClientRect()])
  .filter(([, { width }]) => width > 1)
  .map(([name, { x, y, width, height }]) => [name, ...[x, y, width, height].map(Math.round)])`;

async function recordLayouts(t: TestContext, name: string, engine: Engine): Promise<Layouts> {
  const layouts: Layouts = new Map();
  await engine.resize(sizes.desk);
  await printEverywhere(t, engine, async (screen) => {
    const isTerminal = screen.startsWith("terminal");
    for (const size of sizesOf(screen)) {
      await engine.resize(size);
      // Scroll bars differ in width.
      await engine.evaluate("document.documentElement.style.overflow = 'hidden'");
      await waitForRest(engine);
      await engine.evaluate("scrollTo(0, 0)");
      await engine.savePicture(join(screenshotFolder, `${name}-${screen}-${size.width}.png`));
      layouts.set(`${screen}-${size.width}`, await engine.evaluate(readLayout));
      if (isTerminal) assert.deepEqual(await engine.evaluate(`(${illegible})({ text: 20, touch: 64 })`), []);
    }
  });
  return layouts;
}

let today: Layouts | undefined;

async function assertWorksAsToday(t: TestContext, name: string, engine: Engine): Promise<void> {
  await mkdir(screenshotFolder, { recursive: true });
  const layouts = await recordLayouts(t, name, engine);
  await assertNotice(t, engine, "/admin", name);
  today ??= await recordLayouts(t, "today", toEngine((await openWindow(t, await openBrowser(t))).page));
  const differences = [...today].flatMap(([screen, expected]) => {
    const found = layouts.get(screen) ?? [];
    if (found.length !== expected.length) return `${screen}: ${found.length} parts, not ${expected.length}`;
    return expected.flatMap(([part, ...box], index) => {
      const [, ...other] = found[index] ?? [];
      const isNear = box.every((figure, side) => Math.abs(figure - Number(other[side])) <= tolerancePx);
      return isNear ? [] : `${screen}: ${part} is at ${other}, not ${box}`;
    });
  });
  assert.deepEqual(differences, []);
}

async function assertNotice(t: TestContext, engine: Engine, path: string, name: string): Promise<void> {
  const { box } = await startHall(t);
  await engine.open(new URL(path, box.ready.http).href);
  const browsers = nameBrowsers(path === "/admin" ? consoleVersions : publicVersions);
  const readText = () => engine.evaluate<string>("document.body ? document.body.innerText : ''");
  await untilMatch("the notice", readText, new RegExp(`too old.*${browsers}`));
  await engine.savePicture(join(screenshotFolder, `${name}-notice-${/\w+/.exec(path)}.png`));
}

test("in the lowest Chromium a person signs in, sees a price and prints, on pages that look as today", {
  skip: needs("chromium-headless-shell") || needsPackages(["python3-pyqt5.qtwebengine"]),
  timeout,
}, async (t) => {
  const engine = await startQt(t, "qtwebengine");
  await engine.open("about:blank");
  assert.match(
    await engine.evaluate("navigator.userAgent"),
    new RegExp(`Chrome/${publicVersions.chrome}\\.`),
  );
  await assertWorksAsToday(t, "old-chromium", engine);
});

test("in the lowest Firefox a person signs in, sees a price and prints, on pages that look as today", {
  skip: needs("chromium-headless-shell") || (!firefox && "needs QUOIN_OLD_FIREFOX: see docs/pages.md"),
  timeout,
}, async (t) => {
  const engine = await startFirefox(t, firefox);
  assert.match(
    await engine.evaluate("navigator.userAgent"),
    new RegExp(`Firefox/${publicVersions.firefox}\\.`),
  );
  await assertWorksAsToday(t, "old-firefox", engine);
});

test("a WebKit of 2016 is told that it is too old, and is offered the terminal without scripts", {
  skip: needsPackages(["python3-pyqt5.qtwebkit"]),
  timeout,
}, async (t) => {
  await mkdir(screenshotFolder, { recursive: true });
  const engine = await startQt(t, "qtwebkit");
  await engine.resize(sizes.kiosk);
  for (const path of ["/my", "/admin", "/kiosk#token"]) await assertNotice(t, engine, path, "old-webkit");
  assert.match(await engine.evaluate("document.links[0].href"), /\/panel\?link=token$/);
});
