// Walks through the console or the portal by their own links.
import type { Page } from "playwright-core";
import { systemClock } from "#runtime/clock.ts";
import { goTo, linkedPages, pressNewButton } from "#test/e2e/support/browser/in-page.mjs";
import { until } from "../box-process.ts";

/** Longer than the pages wait after a keystroke before they ask the box. */
const quietAfterKeyMs = 200;

/** The sweeps skip the API reference: it has no form, and its hundreds of buttons only expand text. */
export const apiReference = "/admin/api";

/** Reduces an address to its kind of page, so that one record of each list is opened, with each of its tabs. */
function kindOf(address: string): string {
  const [path = "", search] = address.split("?");
  const query = new URLSearchParams(search);
  const record =
    /(?<=^\/my\/receipt\/|^\/admin\/(?:accounts|groups|departments|activities|sites|printers|budgets)\/).+/;
  return [
    path.replace(record, ""),
    query.get("tab"),
    query.get("report"),
    query.get("settings"),
    query.has("open"),
  ].join(" ");
}

/** Collects a page's forbidden requests. `settle` waits until the page asks for nothing more. */
export function watchRequests(page: Page, quietMs = quietAfterKeyMs) {
  const forbidden = new Set<string>();
  const pending = new Set<unknown>();
  let count = 0;
  page.on("request", (request) => {
    // A page that listens for a card always has a request open.
    if (request.url().endsWith("/card-readings")) return;
    pending.add(request);
    count += 1;
  });
  page.on("requestfailed", (request) => pending.delete(request));
  page.on("response", (response) => {
    pending.delete(response.request());
    if (response.status() === 403)
      forbidden.add(`${page.url()} asks for ${response.url()}`.replaceAll(new URL(page.url()).origin, ""));
  });
  const settle = () =>
    until("the page's requests", async () => {
      const [before, wasIdle] = [count, pending.size === 0];
      await systemClock.sleep(quietMs);
      // A page that reloads meanwhile is not settled yet.
      await page.evaluate("new Promise(requestAnimationFrame)").catch((error: unknown) => {
        if (!String(error).includes("because of a navigation")) throw error;
        count += 1;
      });
      return (wasIdle && count <= before) || undefined;
    });
  return { forbidden, settle, isIdle: (): boolean => pending.size === 0 };
}

/**
 * Opens the given addresses, then one page of each kind that links lead to, within the app of the first address.
 * Follows only the links that match `followed`. Yields each address while its page shows.
 */
export async function* walkPages(
  page: Page,
  starts: readonly string[],
  settle: () => Promise<unknown>,
  followed = /./,
): AsyncGenerator<string> {
  const app = starts[0]?.startsWith("/admin") ? "/admin" : "/my";
  const addresses = new Set(starts);
  const kinds = new Set(starts.map(kindOf));
  for (const address of addresses) {
    await page.evaluate(goTo, address);
    await settle();
    for (const link of await page.evaluate(linkedPages)) {
      if (link.startsWith(app) && followed.test(link) && !kinds.has(kindOf(link))) addresses.add(link);
      kinds.add(kindOf(link));
    }
    yield address;
  }
}

/** Refuses every change in the box's place, so that any button can be pressed. Previews go through. */
export const refuseChanges = (page: Page) =>
  page.route("**/api/v1/**", (route) =>
    route.request().method() === "GET" || /\/preview\b/.test(route.request().url())
      ? route.continue()
      : route.fulfill({ status: 409, json: { code: "conflict", status: 409, detail: "Not in this test." } }),
  );

/** Opens the forms of the page at `address`: presses each button whose label is not in `pressed`, and adds it there. */
export async function pressButtons(
  page: Page,
  address: string,
  settle: () => Promise<unknown>,
  pressed: string[],
): Promise<void> {
  const { pathname } = new URL(page.url());
  let menu: string | undefined;
  for (;;) {
    const label = await page.evaluate(pressNewButton, pressed);
    if (label === undefined) return;
    pressed.push(label);
    await settle();
    const isInMenu = await page.getByRole("menu").first().isVisible();
    // A menu closes at each choice, and is opened again for the next.
    if (!isInMenu && menu !== undefined) pressed.splice(pressed.indexOf(menu), 1);
    menu = isInMenu ? (menu ?? label) : undefined;
    if (new URL(page.url()).pathname === pathname) continue;
    await page.evaluate(goTo, address);
    await settle();
  }
}
