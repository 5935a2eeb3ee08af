// Tests a school office's first acts in the console: its list, a new pupil, a guest's slip and its till.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { params } from "../support/browser/console.ts";
import { watchRequests } from "../support/browser/page-walk.ts";
import { shareConsole } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("window");
const shared = shareHall();
const consoleOn = shareConsole(shared);

const list = `Nom;Prénom;Classe;Groupes
Rochefoucauld;Charlotte;Histoire-géographie;professeurs
Brunel;Léa;Terminale C;élèves
`;

test("an operator reads which role adds people, and a secretary imports a list and adds a pupil", {
  skip,
  timeout,
}, async (t) => {
  const { client } = (await shared()).box;
  const { page, picture } = await consoleOn("/admin/accounts");
  const giveRoles = async (...roles: ("administrator" | "secretary" | "operator" | "cashier")[]) =>
    void (await client.call("PATCH /api/v1/users/{login}", { params, body: { roles } }));
  t.after(() => giveRoles("administrator"));
  await giveRoles("operator", "cashier");
  await page.reload();
  await page.getByText(say("fr", "roles.secretary.needed")).waitFor();
  await picture("secretary-role-needed");

  await giveRoles("secretary", "operator", "cashier");
  await page.reload();
  const { forbidden } = watchRequests(page);
  await page.getByRole("button", { name: say("fr", "import.open") }).click();
  await page
    .locator("input[type=file]")
    .setInputFiles({ name: "classes.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
  await page.getByRole("button", { name: say("fr", "import.go", { n: 2 }) }).click();
  await page.getByRole("link", { name: "Léa Brunel" }).waitFor();

  await page.goto(new URL("/admin/accounts?add=1", page.url()).href);
  const form = page.getByRole("dialog");
  const add = form.getByRole("button", { name: say("fr", "admin.accounts.add.without") });
  await form.getByLabel(say("fr", "import.field.lastName"), { exact: true }).fill("Petit");
  await form.getByLabel("Identifiant").fill("hugo petit");
  await add.click();
  assert.match(String(await form.getByRole("alert").textContent()), /^Utilisez des lettres/);
  await picture("secretary-refused-field");
  await form.getByLabel("Identifiant").fill("hugo");
  await add.click();
  await page.getByRole("heading", { name: "Petit" }).waitFor();
  assert.deepEqual([...forbidden], []);

  // Alone, the role changes many people at once, but takes no payment.
  await giveRoles("secretary");
  await page.goto(new URL("/admin/accounts", page.url()).href);
  await page.getByRole("checkbox", { name: say("fr", "acts.users.choose", { name: "Léa Brunel" }) }).check();
  await page.getByRole("button", { name: say("fr", "acts.users.add-to-group") }).waitFor();
  assert.equal(await page.getByRole("button", { name: say("fr", "origin.taken") }).count(), 0);

  // A delegation needs the right to release documents.
  await page.goto(new URL("/admin/accounts/hugo?tab=settings", page.url()).href);
  const name = say("fr", "delegation.title");
  await page.getByText(name, { exact: true }).waitFor();
  assert.equal(await page.getByRole("button", { name: say("fr", "page.edit.named", { name }) }).count(), 0);

  // With a quota, the list has all of its columns.
  await giveRoles("administrator");
  await client.call("PUT /api/v1/quotas/{kind}/{name}", {
    params: { kind: "group", name: "professeurs" },
    body: { pages: 3_000 },
  });
  await page.goto(new URL("/admin/accounts", page.url()).href);
  await page.getByRole("columnheader", { name: say("fr", "people.pages-left") }).waitFor();
  await page.getByRole("row", { name: /Petit.*Sans crédit/ }).waitFor();
  await picture("secretary-people");
  assert.doesNotMatch(String(await page.getByRole("row", { name: /Amélie/ }).textContent()), /Peut imprimer/);
  const overflow =
    "(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('table').parentElement)";
  assert.equal(await page.evaluate(overflow), 0, "the last column is whole");
  await page.setViewportSize(sizes.phone);
  await picture("secretary-people-phone");
});

test("a guest's slip has the box's address, although the browser uses a loopback one", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin/visitors/guests");
  // A test's box listens on loopback only, so the page is told of another address.
  await page.route("**/api/v1/status", async (route) => {
    const status = await (await route.fetch()).json();
    await route.fulfill({ json: { ...status, https: "https://192.0.2.7:8443" } });
  });
  await page.reload();
  await page.getByRole("button", { name: say("fr", "guest.add") }).click();
  await page.getByRole("button", { name: say("fr", "guest.make") }).click();
  await page.getByRole("article").getByText("https://192.0.2.7:8443").first().waitFor();
  assert.doesNotMatch(String(await page.getByRole("article").textContent()), /127\.0\.0\.1/);
});

test("a new till's receipts have no gap for an accent, and an older till keeps its own", {
  skip,
  timeout,
}, async () => {
  const { client } = (await shared()).box;
  await client.call("PUT /api/v1/tills/{till}", {
    params: { till: "cafe-te-ria" },
    body: { title: "Cafétéria" },
  });
  const { page } = await consoleOn("/admin/cash-desk/closings");
  for (const title of ["Régie", "Касса"]) {
    await page.getByRole("button", { name: say("fr", "till.add") }).click();
    await page.getByRole("dialog").getByRole("textbox").first().fill(title);
    await page
      .getByRole("dialog")
      .getByRole("button", { name: say("fr", "page.save") })
      .click();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
  }
  const { tills } = await client.call("GET /api/v1/tills", {});
  assert.deepEqual(tills.map(({ name }) => name).sort(), ["cafe-te-ria", "regie", "till"]);
});

test("a printer whose title is in another script is asked for a name", { skip, timeout }, async () => {
  const { page, picture } = await consoleOn("/admin/printers?add=1");
  await page.getByRole("dialog").getByLabel(say("fr", "admin.name"), { exact: true }).fill("图书馆");
  const name = page.getByLabel(say("fr", "place.address-name.label"));
  await name.fill("Bibliothèque");
  await name.blur();
  await picture("printer-other-script");
  assert.equal(await name.inputValue(), "Bibliotheque");
});

test("a group that is picked with the mouse leaves its small form open, and is saved", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async () => {
  const { client } = (await shared()).box;
  await client.call("PUT /api/v1/groups/{name}", { params: { name: "freelancers" }, body: {} });
  await client.call("PUT /api/v1/activities/{name}", { params: { name: "P-1" }, body: {} });
  const { page } = await consoleOn("/admin/activities");
  await page.getByRole("button", { name: say("fr", "activities.offer.members") }).click();
  const form = page.getByRole("dialog");
  await form.getByRole("radio", { name: say("fr", "activities.offer.groups") }).check();
  await form.locator("input[aria-haspopup=listbox]").click();
  await page.getByRole("option", { name: "freelancers" }).click();
  await form.locator("button[type=submit]").click();
  await page.getByRole("button", { name: "freelancers" }).waitFor();
  const { activityGroups } = await client.call("GET /api/v1/activities", { query: {} });
  assert.deepEqual(activityGroups, ["freelancers"]);
});
