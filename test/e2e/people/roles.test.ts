// Tests the console as a site's manager sees it, in a real browser.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import type { TestBox } from "../support/box-process.ts";
import {
  openBrowser,
  openWindow,
  signInDirectly,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { password } from "../support/browser/console.ts";
import { moveTo } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";
import { editFact, saveFact } from "../support/records.ts";

const skip = needs("window");
const shared = shareHall();
const words = (key: Key): string => fill("fr", key, {});

interface Staff {
  readonly login: string;
  readonly name: string;
  readonly roles: readonly ("administrator" | "cashier")[];
  readonly scope?: { readonly sites: string[] };
}

async function consoleOf(
  t: TestContext,
  box: TestBox,
  { login, name, roles, scope }: Staff,
  path: string,
  look = {},
): Promise<Window> {
  const params = { login };
  await box.client.call("POST /api/v1/users", { body: { login, name } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params,
    body: { roles: [...roles], ...(scope ? { scope } : {}) },
  });
  const window = await openWindow(t, await openBrowser(t), look);
  await signInDirectly(window, box, login);
  await window.page.goto(new URL(path, box.ready.http).href);
  return window;
}

test("a site's manager finds the people of the site only", { skip, timeout }, async (t) => {
  const { box } = await shared();
  for (const [login, site] of [
    ["lea", "lyon"],
    ["tom", "paris"],
  ] as const)
    await box.client.call("POST /api/v1/users", { body: { login, name: `${login} de ${site}`, site } });
  const manager: Staff = {
    login: "paul",
    name: "Paul Girard",
    roles: ["administrator"],
    scope: { sites: ["lyon"] },
  };
  const window = await consoleOf(t, box, manager, "/admin", { size: { width: 390, height: 844 } });
  const { page, picture } = window;
  await page.getByRole("heading", { level: 1, name: /Paul Girard/ }).waitFor();
  await picture("roles-manager");
  await moveTo(page, "/admin/accounts");
  await page.getByRole("link", { name: "lea de lyon" }).waitFor();
  assert.equal(await page.getByRole("link", { name: "tom de paris" }).count(), 0);
  await picture("roles-manager-people");
  await moveTo(page, "/admin/accounts/tom");
  await page.getByRole("alert").first().waitFor();
});

test("an administrator gives a role on the person's page", { skip, timeout }, async (t) => {
  const { box } = await shared();
  const { page, picture } = await consoleOf(
    t,
    box,
    { login: "odile", name: "Odile Marchand", roles: ["administrator"] },
    "/admin/accounts/amelie",
  );
  await editFact(page, words("roles.title"));
  await page.getByRole("checkbox", { name: words("roles.cashier") }).check();
  await page.getByRole("combobox", { name: words("roles.sites") }).fill("lyon");
  await page.keyboard.press("Enter");
  await saveFact(page);
  const amelie = await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } });
  assert.deepEqual([amelie.roles, amelie.scope], [["cashier"], { sites: ["lyon"] }]);
  await picture("roles-given", true);
});
