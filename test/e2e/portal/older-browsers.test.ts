// Tests what older browsers get, in a Chromium that has lost some functions. A sweep has the real engines.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { polyfills } from "#webui/shared/older-browsers/polyfills.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { toEngine } from "../support/browser/older/engine.ts";
import { printEverywhere } from "../support/browser/older/print-everywhere.ts";
import { shareHall } from "../support/hall.ts";

const options = { skip: needs("chromium-headless-shell"), timeout };
const hall = shareHall();

const loseFunctions = `${[...Object.keys(polyfills), "window.BroadcastChannel"].map((path) => `delete ${path};`).join("")}
  CSS.supports = ((supports) => (...test) => !test[0].includes(":has") && supports(...test))(CSS.supports)`;

/** Puts the original sheets in the place of their twins for a moment, and lists the styles that change. */
const compareSheets = `(() => {
  const names = [...getComputedStyle(document.body)].filter((name) => !/^(--|word-break|overflow-wrap)/.test(name));
  const elements = [...document.querySelectorAll("html, body, body :not(svg *)")];
  const read = (isPlain) => {
    for (const { href, media } of document.styleSheets)
      if (href) media.mediaText = href.includes("/plain-") === isPlain ? "all" : "not all";
    return elements.map((each) => each.computedStyleMap()).map((style) => names.map((name) => String(style.get(name))));
  };
  const [original, plain] = [read(false), read(true)];
  return elements.flatMap(({ className }, e) =>
    names.flatMap((name, n) => plain[e][n] === original[e][n] ? [] : [className, name, plain[e][n], original[e][n]].join(" ")));
})()`;

test(
  "with the polyfills people print, and the plain sheets style every element as the originals do",
  options,
  async (t) => {
    const { page } = await openWindow(t, await openBrowser(t), { size: "phone" });
    await page.addInitScript(loseFunctions);
    await printEverywhere(t, toEngine(page), async (screen) =>
      assert.deepEqual([screen, ...(await page.evaluate<string[]>(compareSheets)).slice(0, 10)], [screen]),
    );
  },
);

test(
  "without BroadcastChannel, a sign-in service's window still hands its proof over",
  options,
  async (t) => {
    const { box } = await hall();
    const { page } = await openWindow(t, await openBrowser(t));
    await page.context().addInitScript(loseFunctions);
    await page.goto(box.ready.http);
    const proof = await page.evaluate(`new Promise((resolve) => {
    new BroadcastChannel("quoin-proof").onmessage = ({ data }) => resolve(data);
    open("/my#proven=yes&proof=token");
  })`);
    assert.equal(proof, "token");
  },
);

test("today's browser keeps no notice, and downloads no polyfill", options, async (t) => {
  const { box } = await hall();
  const { page } = await openWindow(t, await openBrowser(t));
  await page.goto(box.ready.http);
  assert.doesNotMatch(await page.content(), /too old|polyfills-|plain-/);
});

test(
  "a browser that is too old or runs no scripts is told so, and a terminal is offered the panel",
  options,
  async (t) => {
    const { box } = await hall();
    const browser = await openBrowser(t);
    for (const javaScriptEnabled of [true, false]) {
      const page = await browser.newPage({ javaScriptEnabled });
      await page.addInitScript("delete window.BigInt64Array; delete URL.canParse");
      for (const path of ["/", "/admin", "/kiosk"]) {
        await page.goto(new URL(path, box.ready.http).href);
        assert.match(await page.locator("body").ariaSnapshot(), /trop ancien.*too old/s);
        assert.equal(await page.locator("[lang=en] a[href='/panel']").count(), path === "/kiosk" ? 1 : 0);
      }
    }
  },
);
