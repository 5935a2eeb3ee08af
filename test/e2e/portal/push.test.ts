// Tests push notifications with no page open: a real Chromium subscribes in the portal, and its service
// worker shows what the box sends through a push service on loopback.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { chromium } from "playwright-core";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { shownMessages } from "#test/e2e/support/browser/in-page.mjs";
import { pushHost, startPushService } from "#test/fakes/push-service.ts";
import { needs, toolPath } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { hallConfig, newDirectory, printJob, removeDirectory, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { expandSections, password, signIn, tab } from "../support/browser/portal-person.ts";
import { launchOptions } from "../support/browser/shared-browser.ts";
import { releaseWithCard, startHallInOwnProcess, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium", "certutil");
const run = promisify(execFile);

test("after a print, the user's browser gets a push notification with the price, even with the portal closed", {
  skip,
  timeout,
}, async (t) => {
  const making = { clock: systemClock, random: systemRandom };
  const authority = await makeAuthority("push services", making);
  const { key, chain: cert } = await issueCertificate(
    authority,
    { dns: [pushHost], ip: ["127.0.0.1"] },
    making,
  );
  await using service = await startPushService({ key, cert });
  const home = await newDirectory();
  t.after(() => removeDirectory(home));
  const ca = join(home, "authority.pem");
  await writeFile(ca, authority.chain);
  const store = join(home, ".pki/nssdb");
  await mkdir(store, { recursive: true });
  await run("certutil", ["-N", "-d", `sql:${store}`, "--empty-password"]);
  await run("certutil", ["-A", "-d", `sql:${store}`, "-n", "push", "-t", "C,,", "-i", ca]);

  const config = `${hallConfig}network: { proxy: "${service.proxy}" }\n`;
  const { box } = await startHallInOwnProcess(t, { box: { config, env: { NODE_EXTRA_CA_CERTS: ca } } });
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  // Use the full browser with a profile on disk, because the headless shell has no push subscriptions.
  const context = await chromium.launchPersistentContext(join(home, "profile"), {
    ...launchOptions(),
    executablePath: toolPath("chromium") ?? "",
    args: [
      ...(launchOptions().args ?? []).filter((each) => each !== "--disable-background-networking"),
      ...service.switches,
    ],
    ignoreDefaultArgs: ["--disable-background-networking"],
    env: { ...(process.env as Record<string, string>), HOME: home },
    locale: "fr-FR",
  });
  t.after(() => context.close());
  await context.grantPermissions(["notifications"], { origin: new URL(box.ready.http).origin });
  const page = await context.newPage();
  await signIn(page, box.ready.http, "fr", true);
  await tab(page, "portal.account").click();
  await expandSections(page, "portal.notices");
  await page.getByRole("switch", { name: say("fr", "portal.push") }).click();
  await page.getByRole("switch", { name: say("fr", "portal.push"), checked: true }).waitFor();
  const worker = context.serviceWorkers()[0] ?? (await context.waitForEvent("serviceworker"));
  await page.goto("about:blank");

  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Rapport");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const shown = await until("the message", async () => {
    const all = await worker.evaluate(shownMessages);
    return all.length > 0 ? all : undefined;
  });
  assert.match(shown.join(), /Rapport.*est imprimé à hall.*0,30/);
  assert.equal(service.received.length, 1);
});
