// Tests passkeys in Chromium over HTTPS, under a domain name whose certificate the browser really verifies.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { chromium } from "playwright-core";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { hallConfig, newDirectory, removeDirectory } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { installAuthority } from "../support/browser/browser-trust.ts";
import { addAdministrator, params, submitSignIn } from "../support/browser/console.ts";
import { launchOptions } from "../support/browser/shared-browser.ts";
import { addVirtualAuthenticator } from "../support/browser/virtual-authenticator.ts";
import { fetchUser, startHallInOwnProcess } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const name = "print.school.test";

test("over HTTPS an administrator adds a passkey, signs in with it and confirms a large top-up", {
  skip: needs("chromium-headless-shell", "certutil", "faketime"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, {
    box: { env: clock.env, config: `${hallConfig}names: [${name}]\n`, args: ["--https", "127.0.0.1:0"] },
  });
  await addAdministrator(box);
  const home = await newDirectory();
  const authority = join(home, "quoin.pem");
  await writeFile(authority, await (await fetch(new URL("/trust/quoin.pem", box.ready.http))).text());
  await installAuthority(home, authority);
  const { args = [], ...options } = launchOptions();
  const browser = await chromium.launch({
    ...options,
    args: [...args, "--no-proxy-server", `--host-resolver-rules=MAP ${name} 127.0.0.1`],
    env: { ...process.env, HOME: home },
  });
  t.after(() => browser.close().finally(() => removeDirectory(home)));
  const { page } = await openWindow(t, browser);
  await addVirtualAuthenticator(page);
  const origin = `https://${name}:${new URL(box.ready.https ?? "").port}`;
  const button = (key: "factor.passkey.add" | "sign-in.passkey") =>
    page.getByRole("button", { name: say("fr", key) });

  await page.goto(`${origin}/admin`);
  await submitSignIn(page, params.login);
  await page.getByRole("button", { name: "Mon compte : Odile Marchand" }).click();
  await page.getByLabel(say("fr", "factor.passkey.name")).fill("Portable");
  await button("factor.passkey.add").click();
  await page.getByText(say("fr", "factor.recovery")).waitFor();

  await page.context().clearCookies();
  await page.goto(`${origin}/admin/accounts/amelie`);
  await submitSignIn(page, params.login);
  await button("sign-in.passkey").click();
  await page.getByRole("button", { name: "Encaisser", exact: true }).click();
  await page.getByLabel("Montant").first().fill("80");
  await page.getByLabel(/^Motif/).fill("Espèces");
  const cookies = await page.context().cookies();
  assert.equal(cookies.find((each) => each.name === "__Host-quoin-passkey")?.secure, true);

  await clock.forward(box, 3600);
  await page.getByRole("button", { name: /Encaisser 80,00/ }).click();
  await button("sign-in.passkey").click();
  await waitForAmount(page.getByText("80,00 € encaissés pour Amélie."));
  assert.equal((await fetchUser(box)).balance, 850_000);
});
