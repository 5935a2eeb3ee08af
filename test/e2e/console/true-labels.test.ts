// Tests that the console's labels are true of what follows them, and that a person's page offers what fits that person.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, dateAt } from "#domain/calendar.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import { mainBoxOf, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { shareConsole } from "../support/browser/shared-console.ts";
import { fetchUser, shareHall } from "../support/hall.ts";

const options = { skip: needs("window"), timeout };
const hall = shareHall();
const consoleOn = shareConsole(hall);

const call = async (route: string, body?: object) =>
  mustRequest({ socketPath: `${(await hall()).box.data}/quoin.sock` }, route, body);

test(
  "a class's card has one line for bans and one for permissions, and names the classes that are alike",
  options,
  async () => {
    for (const name of ["6A", "6B", "6C"]) {
      await call(`PUT groups/${name}`, {});
      await call(`PUT rights/${name}`, { ticks: { print: true, copy: true, fax: false } });
    }
    const { page, picture } = await consoleOn("/admin/who-may-what");
    const card = page.getByRole("article", { name: "6A" });
    await card.getByText("De même pour 6B et 6C.").waitFor();
    const lines = await card.locator("dt, dd").allTextContents();
    assert.deepEqual(
      lines.map((text) => text.trim()),
      ["Interdit", "Fax", "Autorisé", "Impression, copie"],
    );
    await picture("who-may-what-alike");
    await card.getByRole("button", { name: "Les voir" }).click();
    await page.getByRole("article", { name: "6C" }).waitFor();
  },
);

test("the desk replaces a lost card, and reads that the old one is blocked", options, async () => {
  const { page } = await consoleOn("/admin/accounts/amelie?edit=cards");
  await page.getByLabel("Numéro de carte").fill("04A1B2C3D4");
  await page.getByRole("button", { name: "Remplacer la carte" }).click();
  await page.getByText("L'ancienne est bloquée.").waitFor();
  assert.equal((await fetchUser((await hall()).box)).cards, 1);
});

test("a teacher is given a budget on her page, which then names it", options, async () => {
  await call("PUT activities/Club", {});
  await call("PATCH budgets/activity/Club", { pays: true, unlimited: true });
  const { page } = await consoleOn("/admin/accounts/amelie");
  await page.getByRole("button", { name: /^Modifier.*Budgets/ }).click();
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByRole("link", { name: "Club", exact: true }).waitFor();
});

test("the proposed reason of a gift does not repeat its label on the timeline", options, async () => {
  const { page } = await consoleOn("/admin/accounts/amelie?edit=grant&amount=10000");
  await page.getByRole("dialog").locator("[type=submit]").click();
  const line = page.getByRole("listitem").filter({ hasText: /Crédit offert.*\+1,00/ });
  assert.equal((await line.textContent())?.match(/crédit offert/gi)?.length, 1);
});

test("a suspension of one week lasts seven days, today included", options, async () => {
  const { page } = await consoleOn("/admin/accounts/amelie?edit=suspension");
  const today = (): string => dateAt(Date.now(), Intl.DateTimeFormat().resolvedOptions().timeZone);
  const before = today();
  await page.getByRole("button", { name: "Une semaine" }).click();
  const lastDay = await page.getByLabel("Dernier jour").inputValue();
  assert.ok([before, today()].includes(addDays(lastDay, -6)), lastDay);
});

test("departments have a tab of their own", options, async () => {
  const { page } = await consoleOn("/admin/groups");
  const tabs = page.getByRole("navigation").filter({ has: page.locator("a[href='/admin/accounts']") });
  await tabs.locator("a[href='/admin/departments']").waitFor();
});

test(
  "where a directory keeps the passwords, a person's page says so, and no slip is offered",
  options,
  async () => {
    const { box } = await hall();
    await call("PUT sources/entra", { scim: {} });
    const { token } = await box.quoin("sources", "scim", "entra", "--new-token");
    await requestApi({ url: mainBoxOf(box).ready.http, token: String(token) }, "POST", "/scim/v2/Users", {
      body: { userName: "dora", displayName: "Dora Blanc" },
    });
    await until("the account", async () => {
      await box.quoin("sources", "run", "entra").catch(() => undefined);
      return fetchUser(box, "dora").catch(() => undefined);
    });
    const { page } = await consoleOn("/admin/accounts/dora");
    const slips = page.getByRole("button", { name: /fiche/i });
    await page.getByText("Celui de « entra »").waitFor();
    assert.equal(await slips.count(), 0);
    await consoleOn("/admin/accounts");
    await page.getByRole("checkbox", { name: /Dora Blanc/ }).check();
    await page
      .getByRole("button", { name: /groupe/ })
      .first()
      .waitFor();
    assert.equal(await slips.count(), 0);
    await consoleOn("/admin/accounts?add=1");
    await page.getByRole("dialog").getByRole("button", { name: "Ajouter une personne" }).waitFor();
    assert.equal(await slips.count(), 0);
  },
);
