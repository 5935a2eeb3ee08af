// Tests the console of a browser that was left open: it asks for re-authentication and then repeats the request.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { startCasServer } from "#test/fakes/sign-in/cas-server.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { hallConfig } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  signInDirectly,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import { openConsole, password } from "../support/browser/console.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { startHallInOwnProcess } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const words = (key: Key): string => fill("fr", key, {});

test("after an hour the console asks for the password again before a download or taking ownership of an API key", {
  skip: needs("chromium-headless-shell", "faketime"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  const params = { login: "paul" };
  await box.client.call("POST /api/v1/users", { body: { login: "paul", name: "Paul Girard" } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["administrator"] } });
  await box.client.call("POST /api/v1/vouchers", {
    body: { title: "Prix", amount: money(1_000_000), count: 1 },
  });
  const paul = await openWindow(t, await openBrowser(t));
  await signInDirectly(paul, box, "paul");
  const open = (page: typeof paul.page, path: string) => page.goto(new URL(path, box.ready.http).href);
  await open(paul.page, "/admin/api/keys");
  await paul.page.getByLabel(words("key.name")).fill("intranet");
  await paul.page.getByRole("button", { name: words("key.add") }).click();
  await paul.page.getByRole("row", { name: /intranet/ }).waitFor();
  const { page, picture } = await openConsole(t, box, {}, "/admin/accounts/paul");
  const pictures = async (name: string): Promise<void> => {
    if (!takesPictures) return;
    await picture(name);
    await page.setViewportSize({ width: 390, height: 844 });
    await picture(`${name}-phone`);
    await page.setViewportSize({ width: 1280, height: 739 });
  };
  const prove = async (at: typeof page): Promise<void> => {
    await at.getByLabel(words("proof.secret")).fill(password);
    await at.getByRole("button", { name: words("factor.confirm") }).click();
  };
  const warning = page.getByRole("note").filter({ hasText: "intranet" });
  await warning.waitFor();
  await pictures("ending-keys");
  await clock.forward(box, 3600);

  await warning.getByRole("button", { name: words("key.take-over") }).click();
  await prove(page);
  await warning.waitFor({ state: "detached" });
  assert.notEqual((await box.client.call("GET /api/v1/api-keys", {})).keys[0]?.maker, "paul");

  await open(paul.page, "/admin/vouchers");
  await paul.page.getByRole("link", { name: words("voucher.sheets") }).click();
  const [file] = await Promise.all([paul.page.waitForEvent("download"), prove(paul.page)]);
  assert.match(file.suggestedFilename(), /\.pdf$/);
});

test("an administrator without a password re-authenticates in a single sign-on window", {
  skip: needs("chromium-headless-shell", "faketime"),
  timeout,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const config = `${hallConfig}names: [localhost]\n`;
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env, config } });
  const cas = await startCasServer({ amelie: {} });
  t.after(() => cas.close());
  const body = {
    kind: "cas",
    address: cas.address,
    title: "Lycée",
    offered: true,
    forOperators: true,
  } as const;
  await box.client.call("PUT /api/v1/sign-in-services/{service}", { params: { service: "cas" }, body });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { roles: ["administrator"] },
  });
  const { page } = await openWindow(t, await openBrowser(t));
  const logIn = async (at: typeof page): Promise<void> => {
    await at.getByLabel("User").fill("amelie");
    await at.getByRole("button", { name: "Log in" }).click();
  };
  await page.goto(new URL("/admin/api/keys", box.ready.http.replace("127.0.0.1", "localhost")).href);
  await page.getByLabel(words("sign-in.own-device")).check();
  await page.getByRole("link", { name: fill("fr", "sign-in.with", { name: "Lycée" }) }).click();
  await logIn(page);
  await page.getByLabel(words("key.name")).fill("intranet");
  await clock.forward(box, 3600);

  await page.getByRole("button", { name: words("key.add") }).click();
  const prove = page.getByRole("button", { name: fill("fr", "proof.service", { name: "Lycée" }) });
  await prove.waitFor();
  assert.deepEqual((await box.client.call("GET /api/v1/api-keys", {})).keys, []);
  const [popup] = await Promise.all([page.context().waitForEvent("page"), prove.click()]);
  await logIn(popup);
  await page.getByRole("row", { name: /intranet/ }).waitFor();
});
