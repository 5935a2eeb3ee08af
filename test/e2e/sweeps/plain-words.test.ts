// Reads the console, the portal and the terminal of both demonstrations, in both languages. No page may show the
// product's internals, and the library's may show no word of schools.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { findInternals, findSchoolWords } from "#test/daemon/words/stray-words.ts";
import { shownLines } from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { loadConsolePages } from "#test/webui/console-pages.ts";
import { type Language, languages, say } from "#words/index.ts";
import { openBrowser, openWindow } from "../support/browser/browser.ts";
import { walkPages, watchRequests } from "../support/browser/page-walk.ts";
import { readDemoLink, startDemo } from "../support/demo-run.ts";

/** The pages of Settings › Advanced, which are written for technicians. */
const advanced = /^\/admin\/(?:settings\/advanced|advanced|api|log|about)\b/;

/** Goes through a session at the terminal: the library's visitor by code, or else a pupil by card. */
async function* openScreens(page: Page, output: string, language: Language): AsyncGenerator<string> {
  const [, data = ""] = /--data (\S+)/.exec(output) ?? [];
  const simulate = async (...args: string[]): Promise<void> => {
    const { code, stderr } = await runQuoinInProcess(["sim", ...args, "--terminal", "hall", "--data", data]);
    assert.equal(code, 0, stderr);
  };
  await page.locator(`html[lang=${language}]`).waitFor();
  yield "idle";
  const [, visitor] = /type the code (\d+)/.exec(output) ?? [];
  await (visitor ? simulate("key", `${visitor}#`) : simulate("card", "04A1B2C301"));
  // A person's own language may replace that of the screen.
  const button = (key: "kiosk.leave" | "told.confirm") =>
    page.getByRole("button", { name: new RegExp(languages.map((each) => say(each, key)).join("|")) });
  await button("kiosk.leave").waitFor();
  yield "signed in";
  while (await button("told.confirm").isVisible()) {
    await simulate("key", "#");
    yield "after a message";
  }
  await simulate("key", "1");
  yield "a document";
  await page.locator("[data-key=printer]").dispatchEvent("click");
  yield "printers";
  await button("kiosk.leave").click();
  yield "left";
}

/** Opens the pages of one demonstration, and yields a name for each while it shows. */
async function* openPages(page: Page, output: string, language: Language): AsyncGenerator<string> {
  const { settle } = watchRequests(page);
  const open = async (app: string): Promise<void> => {
    const { link, login, password } = readDemoLink(output, app);
    // The guest's link leads to the box itself, without the demonstration's bar.
    const { origin } = new URL(readDemoLink(output, "guest").link);
    await page.goto("about:blank");
    await page.context().clearCookies();
    if (login)
      assert.ok((await page.request.post(`${origin}/api/v1/session`, { data: { login, password } })).ok());
    await page.goto(link.replace(new URL(link).origin, origin));
    await page.getByRole("heading").first().waitFor();
    await settle();
  };
  await open("console");
  const { pages } = await loadConsolePages();
  for await (const address of walkPages(
    page,
    pages.map(({ at }) => at),
    settle,
  )) {
    yield address;
    const add = page.locator("main button:enabled:visible").filter({ hasText: /^(Ajouter une?|Add an?) / });
    if (address.includes("?") || (await add.count()) === 0) continue;
    await add.first().dispatchEvent("click");
    await settle();
    yield `${address} (adding)`;
  }
  await open("portal");
  yield* walkPages(page, ["/"], settle);
  await open("guest");
  yield "/guest";
  await open("kiosk");
  for await (const screen of openScreens(page, output, language)) {
    await settle();
    yield `/kiosk (${screen})`;
  }
}

for (const kind of ["school", "library"] as const)
  test(`the pages of the demo ${kind} show no internals, and only the place's own words`, {
    skip: needs("chromium-headless-shell"),
    timeout: 1_800_000,
  }, async (t) => {
    const output = await startDemo(t, ...(kind === "library" ? ["--library"] : []));
    const browser = await openBrowser(t);
    const faults = new Map<string, string>();
    for (const language of languages) {
      const { page } = await openWindow(t, browser, { language });
      let count = 0;
      for await (const address of openPages(page, output, language)) {
        count += 1;
        // A terminal speaks the language of whoever has signed in.
        const spoken = address.startsWith("/kiosk") ? await page.getAttribute("html", "lang") : undefined;
        for (const line of await page.evaluate(shownLines)) {
          // The first run offers all kinds of place by name.
          const found = [
            ...(address.endsWith("/first-run/place") ? [] : findSchoolWords(line, kind)),
            ...(advanced.test(address) ? [] : findInternals(line, spoken ?? language)),
          ];
          if (found.length > 0) faults.set(line, `${address} shows ${found.join(", ")}: ${line}`);
        }
      }
      t.diagnostic(`${count} pages in ${language}`);
      assert.ok(count > 60, `only ${count} pages were read`);
      await page.close();
    }
    assert.deepEqual([...faults.values()], []);
  });
