// Follows the manual's quick guide in a browser, from power-on to the first charged page, and reports each
// step's duration.
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { systemClock as clock } from "#runtime/clock.ts";
import { launchOptions } from "#test/e2e/support/browser/shared-browser.ts";
import { firstRunShots } from "#test/manual/first-run-shots.ts";
import { createTranslator } from "#test/manual/shot.ts";
import { registerNewBox } from "#test/manual/walk.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { hostAddress } from "./machine.ts";
import { type Site, vmTimeoutMs } from "./site.ts";

const language = "en";
const text = createTranslator(language);

export async function followGuide(site: Site): Promise<void> {
  const { machine, box, ports, printerPort, say } = site;
  const step = async (name: string, act: () => Promise<unknown>): Promise<void> => {
    const since = clock.monotonic();
    await act();
    say(`${name}: ${Math.round((clock.monotonic() - since) / 1000)} s`);
  };
  let code = "";
  await step("from power on to the code on the screen", async () => {
    code = (await machine.waitForConsole(/code\s?:\s([A-Z0-9]{5}-[A-Z0-9]{5})/, vmTimeoutMs))[1] ?? "";
    await box.waitUntilUp(vmTimeoutMs);
  });
  // Wait for the screen, which is redrawn every five seconds.
  await clock.sleep(15_000);
  await machine.picture(join(screenshotFolder, "vm-first-start.png"));

  const browser = await chromium.launch(launchOptions());
  try {
    const page = await browser.newPage({
      viewport: { width: 900, height: 880 },
      ignoreHTTPSErrors: true,
      locale: "en-GB",
      reducedMotion: "reduce",
    });
    page.setDefaultTimeout(vmTimeoutMs);
    registerNewBox(page, { code, printer: `ipp://${hostAddress}:${printerPort}/ipp/print` });
    await page.goto(`https://127.0.0.1:${ports.https}/admin`);
    for (const shot of firstRunShots)
      await step(shot.name, async () => {
        const seen = { page, language, say: text } as const;
        await shot.see(seen);
        await page.screenshot({ path: join(screenshotFolder, `vm-${shot.name}.png`) });
        await shot.last?.(seen);
        if (shot === firstRunShots[0]) await noteRecoveryKey(page);
      });
  } finally {
    await browser.close();
  }
}

async function noteRecoveryKey(page: Page): Promise<void> {
  await page.getByRole("heading", { name: text("disk.recovery") }).waitFor();
  await page.screenshot({ path: join(screenshotFolder, "vm-recovery-key.png") });
  await page.getByRole("button", { name: text("disk.recovery.noted") }).click();
}
