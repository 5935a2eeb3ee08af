// Helpers that open the portal as Amélie in her own browser window.
import { after } from "node:test";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import { fill, type Key, say } from "#words/index.ts";
import type { TestBox } from "../box-process.ts";
import { type Hall, shareHall } from "../hall.ts";
import {
  type CleanupContext,
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  type Window,
  type WindowOptions,
} from "./browser.ts";

export { password };

export async function openPortalAsAmelie(
  t: CleanupContext,
  box: TestBox,
  look: WindowOptions,
): Promise<Window> {
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  const window = await openWindow(t, await openBrowser(t), look);
  await signInDirectly(window, box, "amelie");
  await window.page.goto(box.ready.http);
  return window;
}

/**
 * Shares one box and one window among the tests of a file that do not touch each other's documents. Each test
 * starts on the portal's first page.
 */
export function sharePortal(
  look: WindowOptions,
  options?: Parameters<typeof shareHall>[0],
): () => Promise<Hall & Window> {
  const ends: (() => unknown)[] = [];
  after(async () => {
    for (const end of ends) await end();
  });
  const place = shareHall(options);
  const ending: CleanupContext = { after: (end) => void ends.push(end as () => unknown) };
  let opened: Promise<Window> | undefined;
  return async () => {
    const here = await place();
    const window = await (opened ??= openPortalAsAmelie(ending, here.box, look));
    await window.page.evaluate(goTo, "/");
    return { ...here, ...window };
  };
}

export async function signIn(
  page: Window["page"],
  url: string,
  language: "fr" | "en" = "fr",
  isOwnDevice = false,
): Promise<void> {
  const [login, secret, enter] =
    language === "fr" ? ["Identifiant", "Mot de passe", "Se connecter"] : ["Login", "Password", "Sign in"];
  await page.goto(url);
  await page.getByLabel(login).fill("amelie");
  await page.getByLabel(secret, { exact: true }).fill(password);
  if (isOwnDevice) await page.getByRole("checkbox").check();
  await page.getByRole("button", { name: enter }).click();
}

interface SentFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

/** Picks files in the upload field, without creating them on disk. */
export async function chooseFiles(page: Window["page"], ...files: readonly SentFile[]): Promise<void> {
  const button = page.getByRole("button", { name: say("fr", "portal.send.title") });
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button.click()]);
  await chooser.setFiles([...files]);
}

/** Expands sections of the account page. */
export async function expandSections(page: Window["page"], ...parts: readonly Key[]): Promise<void> {
  for (const part of parts)
    await page.getByRole("heading", { name: fill("fr", part, {}), exact: true }).click();
}

export const tab = (
  page: Window["page"],
  key: "portal.to-print" | "portal.history" | "portal.printers" | "portal.account",
) => page.getByRole("navigation").getByRole("link", { name: say("fr", key) });
