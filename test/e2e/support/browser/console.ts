// Helpers that sign an administrator in to the console of a real box in a real browser.
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { findPair } from "../box-pair.ts";
import { mainBoxOf, type TestBox } from "../box-process.ts";
import {
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  type Window,
  type WindowOptions,
} from "./browser.ts";

export { password };
export const params = { login: "odile" };

const boxesWithAdministrator = new WeakSet<TestBox>();

/** Adds the administrator Odile, once per box even if several tests share it. */
export async function addAdministrator(box: TestBox): Promise<void> {
  if (boxesWithAdministrator.has(box)) return;
  boxesWithAdministrator.add(box);
  await box.client.call("POST /api/v1/users", { body: { login: params.login, name: "Odile Marchand" } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["administrator"] } });
}

export async function openConsole(
  t: TestContext,
  box: TestBox,
  look: WindowOptions = {},
  path = "/admin",
): Promise<Window> {
  await addAdministrator(box);
  const window = await openWindow(t, await openBrowser(t), look);
  await signInDirectly(window, box, params.login);
  await window.page.goto(new URL(path, box.ready.http).href);
  return window;
}

/**
 * Comes before what only a main box may do. At an ordinary box, the page must link to the main box, and the browser
 * goes there. Returns the box whose page is then open.
 */
export async function followToMainBox(page: Page, box: TestBox): Promise<TestBox> {
  const pair = findPair(box.data);
  if (!pair) return box;
  const link = page
    .getByRole("note")
    .getByRole("link", { name: /\bmain$/ })
    .last();
  const { pathname, search } = new URL((await link.getAttribute("href")) ?? "");
  // The link's own origin has a certificate that the browser does not know.
  await page.goto(new URL(pathname + search, pair.main.ready.http).href);
  return mainBoxOf(box);
}

export async function submitSignIn(page: Page, login: string, language: "fr" | "en" = "fr"): Promise<void> {
  await page.getByLabel(language === "fr" ? "Identifiant" : "Login").fill(login);
  await page.getByLabel(language === "fr" ? "Mot de passe" : "Password", { exact: true }).fill(password);
  // On one's own device a session outlasts the hours that a test skips.
  await page.getByRole("checkbox").check();
  await page.getByRole("button", { name: language === "fr" ? "Se connecter" : "Sign in" }).click();
}

/** Navigates through the menu and then the tabs: `openConsolePage(page, "Impressions", "Terminées")`. */
export async function openConsolePage(page: Page, ...names: readonly [string, ...string[]]): Promise<void> {
  for (const name of names) {
    const link = page.getByRole("navigation").getByRole("link", { name: new RegExp(`^${name}( \\d+)?$`) });
    await link.first().click();
  }
}

/** Opens the table of rights, quotas or rules, from the menu of the groups' cards. */
export async function openLimitTable(
  page: Page,
  name: "Droits d'accès" | "Quotas" | "Règles",
): Promise<void> {
  await openConsolePage(page, "Qui peut quoi");
  await page.getByRole("button", { name: "Autres actions" }).click();
  await page.getByRole("menuitem", { name }).click();
}
