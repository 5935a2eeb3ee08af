// Tests that the console and the portal say which rights are on hold, and that an administrator lifts the hold.
import assert from "node:assert/strict";
import { test } from "node:test";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall } from "../support/hall.ts";

test("if an API key added a card to a user, a role granted to that user later is suspended until the card is confirmed", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const params = { login: "amelie" };
  const { token } = await box.client.call("POST /api/v1/api-keys", {
    body: { name: "intranet", scopes: ["people"] },
  });
  await must({ url: box.ready.http, token }, "POST /users/amelie/cards", { number: "04C0FFEE" });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["operator"] } });
  const confirm = { name: "Confirmer cartes et adresses" };

  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  await portal.page.goto(new URL("/my/account", box.ready.http).href);
  await portal.page.getByRole("button", confirm).waitFor();
  await portal.picture("my-rights-on-hold");

  const { page, picture } = await openConsole(t, box, {}, "/admin/accounts/amelie");
  await page.getByText("Une de ses cartes vient d'une personne moins habilitée").waitFor();
  await picture("rights-on-hold");
  await page.getByRole("button", confirm).click();
  await page.getByText("Certains droits sont suspendus").waitFor({ state: "detached" });
  assert.equal((await box.client.call("GET /api/v1/users/{login}", { params })).untrusted, undefined);
});
