// Tests how the console finds the person whom an action is for.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("window");
const shared = shareHall();

test("the search leads to the roles on a person's page", { skip, timeout }, async (t) => {
  const { box } = await shared();
  await box.client.call("POST /api/v1/users", { body: { login: "yvonne", name: "Yvonne Roy" } });
  const { page } = await openConsole(t, box, {}, "/admin/jobs");
  await page.getByRole("link", { name: "Gardés 7 jours", exact: true }).waitFor();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").first().fill("rôle yvo");
  await page.getByRole("option", { name: "Yvonne Roy" }).click();
  await page.getByRole("checkbox", { name: say("fr", "roles.cashier") }).waitFor();
  assert.match(page.url(), /accounts\/yvonne/);
});

test("Enter chooses a person only if nobody else matches what was typed", { skip, timeout }, async (t) => {
  const { box } = await shared();
  for (const login of ["zoe.blanc", "zoe.noir"])
    await box.client.call("POST /api/v1/users", { body: { login, name: login } });
  const { page } = await openConsole(t, box, {}, "/admin/ledger");
  const field = page.getByPlaceholder(say("fr", "admin.person.search"));
  await field.fill("zoe");
  await field.press("Enter");
  await page.getByRole("option", { name: "zoe.noir" }).waitFor();
  assert.doesNotMatch(page.url(), /zoe/);
  await field.fill("zoe.n");
  await field.press("Enter");
  await page.waitForURL(/zoe\.noir/);
});
