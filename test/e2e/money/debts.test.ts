// Tests debts in a real browser, from the user's page to the write-off.

import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchUser, startHall } from "../support/hall.ts";

test("an administrator sees a user's debt, finds it listed after they leave, and writes it off", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const params = { login: "amelie" };
  const { balance } = await fetchUser(box, "amelie");
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { overdraft: 20_000 } });
  const correction = { amount: -balance - 15_000, reason: "Carte perdue" };
  await box.client.call("POST /api/v1/users/{login}/adjustments", {
    params,
    body: correction,
    once: "the-correction",
  });
  const grant = { amount: 50_000, until: "2099-08-31", reason: "Rentrée" };
  await box.client.call("POST /api/v1/users/{login}/grants", { params, body: grant, once: "the-new-term" });
  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  await waitForAmount(portal.page.getByText(/Reste dû\s:\s1,50\s€/));

  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/accounts/amelie");
  await page.getByText(/Reste dû\s:\s1,50\s€, à déduire/).scrollIntoViewIfNeeded();
  await picture("debt-of-person");
  await page.goto(new URL("/admin/accounts", box.ready.http).href);
  await page.getByRole("checkbox", { name: /Amélie/ }).check();
  await page.getByRole("button", { name: say("fr", "acts.menu"), exact: true }).click();
  await page.getByRole("menuitem", { name: say("fr", "acts.users.close", { n: 1 }) }).click();
  await waitForAmount(page.getByRole("dialog").getByText(/Reste dû\s:\s1,50\s€/));
  await box.client.call("DELETE /api/v1/users/{login}", { params, query: {} });
  await page.goto(new URL("/admin/refunds/debts", box.ready.http).href);
  await page.getByRole("checkbox", { name: "Amélie" }).check();
  await page.getByLabel(say("fr", "debts.reason")).fill("Partie sans adresse");
  await picture("debts");
  await accessible();
  await page.getByRole("button", { name: /en perte/ }).click();
  await page.getByText(say("fr", "debts.none"), { exact: true }).waitFor();
  assert.equal((await fetchUser(box, "amelie")).balance, 0);
});
