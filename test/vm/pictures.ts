// Takes screenshots of a box in a virtual machine: its first page, its updates, its installation and its shutdown.
import { type Browser, chromium, type Page } from "playwright-core";
import { systemClock as clock } from "#runtime/clock.ts";
import { sizes } from "#test/e2e/support/browser/browser.ts";
import { launchOptions } from "#test/e2e/support/browser/shared-browser.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { password, type Site, vmTimeoutMs } from "./site.ts";

async function openPage(
  browser: Browser,
  { ports }: Site,
  size: "desk" | "phone",
  path: string,
): Promise<Page> {
  const page = await browser.newPage({
    viewport: sizes[size],
    ignoreHTTPSErrors: true,
    locale: "en-GB",
    reducedMotion: "reduce",
    serviceWorkers: "block",
  });
  page.setDefaultTimeout(vmTimeoutMs);
  await page.goto(`https://127.0.0.1:${ports.https}${path}`);
  return page;
}

/** Captures the box's own screen, and the page that its first visitor sees. */
export async function takeFirstPage(site: Site): Promise<void> {
  // Wait for the screen, which is redrawn slowly and only every five seconds.
  await clock.sleep(15_000);
  await site.machine.picture(`${screenshotFolder}/vm-first-start.png`);
  const browser = await chromium.launch(launchOptions());
  for (const size of ["desk", "phone"] as const) {
    const page = await openPage(browser, site, size, "/admin");
    await page.getByRole("button").first().waitFor();
    await page.screenshot({ path: `${screenshotFolder}/vm-first-page-${size}.png` });
  }
  await browser.close();
}

async function openBoxStatus(browser: Browser, site: Site, size: "desk" | "phone"): Promise<Page> {
  const page = await openPage(browser, site, size, "/admin/system");
  await page.getByLabel("Login").fill("ada");
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
  return page;
}

export async function takeUpdates(site: Site): Promise<void> {
  const browser = await chromium.launch(launchOptions());
  for (const size of ["desk", "phone"] as const) {
    const page = await openBoxStatus(browser, site, size);
    await page.getByRole("heading", { name: "Update" }).scrollIntoViewIfNeeded();
    await page.screenshot({ path: `${screenshotFolder}/vm-updates-${size}.png` });
  }
  await browser.close();
}

export async function takeInstallation(site: Site): Promise<void> {
  const browser = await chromium.launch(launchOptions());
  for (const size of ["desk", "phone"] as const) {
    const page = await openBoxStatus(browser, site, size);
    await page.getByRole("button", { name: "Shut down the box" }).scrollIntoViewIfNeeded();
    await page.screenshot({ path: `${screenshotFolder}/vm-disks-${size}.png` });
    for (const [name, button] of [
      ["installation", "Install on this disk"],
      ["shutdown", "Shut down the box"],
    ] as const) {
      await page.getByRole("button", { name: button }).click();
      await page.getByRole("dialog").waitFor();
      await page.screenshot({ path: `${screenshotFolder}/vm-${name}-${size}.png`, animations: "disabled" });
      await page.keyboard.press("Escape");
      await page.getByRole("dialog").waitFor({ state: "hidden" });
    }
  }
  await browser.close();
}
