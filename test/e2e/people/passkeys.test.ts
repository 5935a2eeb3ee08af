// Tests passkeys in a real browser, with Chromium's virtual authenticator.

import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { hallConfig } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, params, submitSignIn } from "../support/browser/console.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { addVirtualAuthenticator } from "../support/browser/virtual-authenticator.ts";
import { startHallInOwnProcess } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const words = (key: Key, values = {}): string => fill("fr", key, values);

test("an administrator adds a passkey, signs in with it and confirms a large top-up with it", {
  skip: needs("chromium-headless-shell", "faketime"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const config = `${hallConfig}names: [localhost]\n`;
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env, config } });
  const origin = box.ready.http.replace("127.0.0.1", "localhost");
  const { page, picture, assertAccessible } = await openConsole(t, {
    ...box,
    ready: { ...box.ready, http: origin },
  });
  const pictures = async (name: string): Promise<void> => {
    if (!takesPictures) return;
    await picture(name);
    await page.setViewportSize({ width: 390, height: 844 });
    await picture(`${name}-phone`);
    await page.setViewportSize({ width: 1280, height: 739 });
  };
  const button = (key: Key) => page.getByRole("button", { name: words(key) });
  await addVirtualAuthenticator(page);

  await page.getByRole("button", { name: "Mon compte : Odile Marchand" }).click();
  await page.getByLabel(words("factor.passkey.name")).fill("Portable");
  await button("factor.passkey.add").click();
  await page.getByText(words("factor.recovery")).waitFor();

  await page.context().clearCookies();
  await page.goto(`${origin}/admin/accounts/amelie`);
  await submitSignIn(page, params.login);
  await button("sign-in.passkey").waitFor();
  await pictures("passkey-sign-in");
  await button("sign-in.passkey").click();

  await page.getByRole("button", { name: "Encaisser", exact: true }).click();
  await page.getByLabel("Montant").first().fill("80");
  await page.getByLabel(/^Motif/).fill("Espèces");
  const balance = async () =>
    (await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } })).balance;
  const before = await balance();
  await clock.forward(box, 3600);
  await page.getByRole("button", { name: /Encaisser 80,00/ }).click();
  await button("sign-in.passkey").waitFor();
  await pictures("passkey-proof");
  assert.equal(await balance(), before);
  await button("sign-in.passkey").click();
  await waitForAmount(page.getByText("80,00 € encaissés pour Amélie."));
  assert.equal(await balance(), before + 800_000);

  await page.getByRole("button", { name: "Mon compte : Odile Marchand" }).click();
  await page.getByRole("button", { name: words("factor.passkey.remove", { name: "Portable" }) }).waitFor();
  await assertAccessible();
  await pictures("passkeys");

  await page.goto(`${box.ready.http}/admin`);
  await submitSignIn(page, params.login);
  await page.getByText(words("sign-in.passkey.elsewhere", { hosts: "localhost" })).waitFor();
  await page.getByLabel(words("sign-in.recovery")).waitFor();
});
