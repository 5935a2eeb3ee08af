// An administrator at the console of a real box in a real browser.
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import type { TestBox } from "./box-process.ts";
import { type Look, openBrowser, openWindow, password, signInDirectly, type Window } from "./browser.ts";

export { password };
export const params = { login: "odile" };

const administered = new WeakSet<TestBox>();

/** Odile, who runs the service; added once to a box that several tests share. */
export async function administrator(box: TestBox): Promise<void> {
  if (administered.has(box)) return;
  administered.add(box);
  await box.client.call("POST /api/v1/users", { body: { login: params.login, name: "Odile Marchand" } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["administrator"] } });
}

export async function consoleAt(
  t: TestContext,
  box: TestBox,
  look: Look = {},
  path = "/admin",
): Promise<Window> {
  await administrator(box);
  const window = await openWindow(t, await openBrowser(t), look);
  await signInDirectly(window, box, params.login);
  await window.page.goto(new URL(path, box.ready.http).href);
  return window;
}

export async function enter(page: Page, login: string, language: "fr" | "en" = "fr"): Promise<void> {
  await page.getByLabel(language === "fr" ? "Identifiant" : "Login").fill(login);
  await page.getByLabel(language === "fr" ? "Mot de passe" : "Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: language === "fr" ? "Se connecter" : "Sign in" }).click();
}

/** Through the menu, then the tabs: `open(page, "Impressions", "Historique")`. */
export async function open(page: Page, ...names: readonly [string, ...string[]]): Promise<void> {
  for (const name of names) {
    const link = page.getByRole("navigation").getByRole("link", { name: new RegExp(`^${name}( \\d+)?$`) });
    await link.first().click();
  }
}
