// Opens a screen bound to the terminal of a real box, and checks that its contents can be read, reached and pressed from one metre.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Locator, Page } from "playwright-core";
import { isSweep } from "../runner/sweeps.ts";
import type { TestBox } from "./box-process.ts";
import { type Look, openBrowser, openWindow } from "./browser.ts";
// biome-ignore lint/correctness/useImportExtensions: what runs in a page is JavaScript, its types beside it
import { illegible, type Least } from "./illegible.mjs";

export interface Screen {
  readonly page: Page;
  /** Waits for this heading, looks whether all of it can be read, reached and pressed, and takes a picture. */
  shows(heading: string | RegExp, picture: string): Promise<void>;
  /** The same for a kind of screen that the file checks with `shows` elsewhere: axe looks at it in sweeps only. */
  showsAgain(heading: string | RegExp, picture: string): Promise<void>;
  /** Gives the open page another size, which costs a tenth of a second window. */
  resize(size: ScreenLook["size"]): Promise<void>;
  picture(name: string): Promise<void>;
  /** Waits for a part of the page. A failure tells what the terminal and the page show instead. */
  waitForElement(part: Locator): Promise<void>;
  press(name: string | RegExp): Promise<void>;
  card(number?: string): Promise<unknown>;
}

interface ScreenLook extends Look {
  readonly size: { width: number; height: number };
}

export async function screenAt(t: TestContext, box: TestBox, look: ScreenLook): Promise<Screen> {
  // On a slow machine a screen is looked at for longer than half a minute.
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { moreTime: true },
  });
  const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" as never },
  });
  const { page, picture, assertAccessible: accessible } = await openWindow(t, await openBrowser(t), look);
  // The demonstration's strip is looked at by its own test.
  await page.addInitScript(
    "localStorage.getItem('quoin-simulation') ?? localStorage.setItem('quoin-simulation', 'no')",
  );
  await page.goto(address);
  const isLegible: Screen["shows"] = async (heading, name) => {
    await page.getByRole("heading", { level: 1, name: heading }).waitFor();
    await page.locator("[data-settling=false]").waitFor();
    await picture(`kiosk-${name}`);
    await legible(page, { text: 20, touch: 64 }); // Sizes that every screen needs
  };
  const shows: Screen["shows"] = async (heading, name) => {
    await isLegible(heading, name);
    await accessible("color-contrast-enhanced");
  };
  const missing = (what: string) => async (cause: unknown) => {
    const { state } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", {
      params: { terminal: "hall" as never },
    });
    throw new Error(
      `no ${what}: the terminal is in "${state}", and the page says ${await page.textContent("body")}`,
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
    card: (number = "C0FFEE") =>
      box.client.call("POST /api/v1/terminals/{terminal}/card", {
        params: { terminal: "hall" as never },
        body: { number },
      }),
  };
}

/** Address in the QR code of the hall's screen. */
export async function addressInCode(box: TestBox): Promise<string> {
  const { address } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" as never },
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

/** From one metre, by a thumb: nothing small, nothing beyond the edge, nothing to scroll to. */
async function legible(page: Page, least: Least): Promise<void> {
  assert.deepEqual(await page.evaluate(illegible, least), [], "what cannot be read or pressed");
}
