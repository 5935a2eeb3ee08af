// Tests the panel that says what a change does, before a closing and before an action on many people.
import assert from "node:assert/strict";
import { test } from "node:test";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";
import { chooseRareAct, editFact } from "../support/records.ts";

const shared = shareHall();
const consoleOn = shareConsole(shared);
const names = ["Hugo Lemarié", "Inès Marchal", "Maëlle Kerbrat", "Samir Ouali", "Zoé Dorval"];

test("the console says what a change does, and a harmful one is made only anyway", {
  skip: needs("window"),
  timeout,
}, async () => {
  const { box } = await shared();
  for (const [n, name] of names.entries()) await addPerson(box, { login: `p${n}`, name, card: `04A1B${n}` });
  const arts = { kind: "department", name: "Arts" } as const;
  await box.client.call("PUT /api/v1/departments/{name}", { params: { name: arts.name }, body: {} });
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params: arts, body: { pays: true } });
  await box.client.call("POST /api/v1/budgets/{kind}/{name}/allocations", {
    params: arts,
    body: { amount: 200_000, reason: "year" },
    once: "first-allocation",
  });
  const { page, picture, assertAccessible } = await consoleOn("/admin/accounts");
  const pictures = async (name: string): Promise<void> => {
    await picture(name);
    await page.setViewportSize(sizes.phone);
    await picture(`${name}-phone`);
    await page.setViewportSize(sizes.desk);
  };
  const panel = page.getByRole("region", { name: "Ce que cela change" });

  for (const name of names) await page.getByLabel(`Choisir ${name}`).check();
  await page.getByRole("button", { name: "Ajouter à un groupe" }).click();
  await page.getByRole("combobox", { name: "Groupe", exact: true }).fill("Chorale");
  await page.getByRole("heading", { name: "Ce que cela change" }).waitFor();
  await page.keyboard.press("Tab");
  await panel.getByText("5 personnes changent de groupe").click();
  await panel.getByRole("button", { name: "Voir les 2 autres" }).click();
  assert.equal(await panel.getByText("Chorale", { exact: true }).count(), names.length);
  await pictures("consequences-lines");

  await moveTo(page, "/admin/departments/Arts");
  const isClosed = async () =>
    (await box.client.call("GET /api/v1/departments/{name}", { params: { name: arts.name } })).closed;
  const close = async (): Promise<void> => {
    await page.getByRole("button", { name: "Autres actions" }).click();
    await page.getByRole("menuitem", { name: "Clôturer" }).click();
  };
  await close();
  const stranded = await panel.getByText(/Le budget Arts ne pourrait plus dépenser/).textContent();
  assert.match(stranded ?? "", /ses 20,00/);
  await panel.getByRole("link", { name: "Voir les budgets" }).waitFor();
  await pictures("consequences-closing");
  await assertAccessible();
  await page.getByRole("dialog").filter({ has: panel }).getByRole("button", { name: "Annuler" }).click();
  await panel.waitFor({ state: "detached" });
  assert.equal(await isClosed(), false);
  await close();
  await page.getByRole("button", { name: "Clôturer quand même" }).click();
  await untilEqual("the department to close", isClosed, true);
});

test("a printer that is the last of its queue is replaced by another, and the undo brings it back", {
  skip: needs("window"),
  timeout,
}, async () => {
  const { box } = await shared();
  const { uri } = await box.client.call("GET /api/v1/printers/{printer}", { params: { printer: "hall" } });
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "arts" },
    body: { uri, title: "Arts" },
  });
  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "couleur" },
    body: { mode: "pull", printers: ["arts"] },
  });
  const listPrinters = async () =>
    (await box.client.call("GET /api/v1/queues", {})).queues
      .find(({ name }) => name === "couleur")
      ?.printers.join();
  const { page, picture } = await consoleOn("/admin/printers/arts");
  await page.getByRole("button", { name: "Autres actions" }).click();
  await page.getByRole("menuitem", { name: "Retirer" }).click();
  const panel = page.getByRole("region", { name: "Ce que cela change" });
  await panel.getByText("La file couleur n'aurait plus d'imprimante").waitFor();
  await picture("consequences-printer");
  await panel.getByRole("button", { name: /^Remplacer Arts par/ }).click();
  await panel.getByRole("button", { name: "Modifier" }).waitFor();
  await picture("consequences-printer-replaced");
  assert.equal(await listPrinters(), "arts");
  await page.getByRole("button", { name: "Retirer", exact: true }).click();
  await untilEqual("the queue to get the successor", listPrinters, "hall");
  await page.getByText(/Arts.*retirée/).waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await untilEqual("the queue to get its printer back", listPrinters, "arts");
});

test("a group with members is replaced, a past end or start day is asked about, and each is undone", {
  skip: needs("window"),
  timeout,
}, async () => {
  const { box } = await shared();
  await addPerson(box, { login: "lou", name: "Lou Berthier", card: "04A1D0" });
  const params = { login: "lou" };
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { groups: ["Théâtre"] } });
  await box.client.call("PUT /api/v1/groups/{name}", { params: { name: "Scène" }, body: {} });
  const fetchLou = () => box.client.call("GET /api/v1/users/{login}", { params });
  const { page, picture, assertAccessible } = await consoleOn(
    `/admin/groups/${encodeURIComponent("Théâtre")}`,
  );
  const pictures = async (name: string): Promise<void> => {
    await picture(name);
    await page.setViewportSize(sizes.phone);
    await picture(`${name}-phone`);
    await page.setViewportSize(sizes.desk);
  };
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const undo = () => page.locator("[data-toast]").getByRole("button", { name: "Annuler" }).click();

  await chooseRareAct(page, "Retirer");
  await page
    .getByRole("dialog")
    .getByText(/sert encore.*Lou Berthier/)
    .waitFor();
  await pictures("successor-asked");
  await page.getByLabel("Remplacer par").selectOption("Scène");
  await page.getByText("1 personne change de groupe").waitFor();
  await pictures("successor-chosen");
  await assertAccessible();
  await press("Retirer");
  const fetchGroups = async () => (await fetchLou()).groups?.join();
  await untilEqual("the member to move", fetchGroups, "Scène");
  await undo();
  await untilEqual("the member to be back", fetchGroups, "Théâtre");

  await moveTo(page, "/admin/accounts/lou");
  await editFact(page, "Fin du compte");
  await page.getByRole("main").locator("input[type^=date]").fill("2020-01-31T12:00");
  await press("Enregistrer");
  await page.getByText("1 compte prendrait fin aussitôt").waitFor();
  await pictures("past-end");
  await press("Modifier quand même");
  await undo();
  await untilEqual("the end to be gone", async () => (await fetchLou()).endsAt === undefined, true);

  const fetchPrice = async () => (await box.client.call("GET /api/v1/prices", {})).prices[0]?.mono ?? 0;
  const price = await fetchPrice();
  await moveTo(page, "/admin/prices");
  await page.getByRole("link", { name: "Tarif général" }).click();
  await page.getByRole("dialog").getByRole("textbox").first().fill("0,90");
  await page.getByRole("dialog").getByLabel("À partir du").fill("2020-01-31");
  await page.getByRole("dialog").getByRole("button", { name: "Enregistrer", exact: true }).click();
  await page.getByText("Ces prix s'appliquent dès maintenant.").waitFor();
  await pictures("past-price");
  await press("Modifier quand même");
  await untilEqual("the new price", fetchPrice, 9_000);
  await undo();
  await untilEqual("the old price", fetchPrice, price);
});

test("removing a budget's member says who would pay for themselves, and the undo brings them back", {
  skip: needs("window"),
  timeout,
}, async () => {
  const { box } = await shared();
  const params = { kind: "activity", name: "Radio" } as const;
  await box.client.call("PUT /api/v1/activities/{name}", { params: { name: params.name }, body: {} });
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params, body: { pays: true } });
  await box.client.call("POST /api/v1/budgets/{kind}/{name}/allocations", {
    params,
    body: { amount: 200_000, reason: "year" },
    once: "radio-allocation",
  });
  await addPerson(box, { login: "noe", name: "Noé Tanguy", card: "04A1C0" });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "noe" },
    body: { activities: [params.name] },
  });
  const listMembers = async () =>
    (await box.client.call("GET /api/v1/budgets/{kind}/{name}/use", { params })).members
      .map(({ login }) => login)
      .join();
  const { page, picture } = await consoleOn("/admin/budgets/activity:Radio?tab=members");
  await page.getByRole("button", { name: "Retirer Noé Tanguy" }).click();
  await page
    .getByRole("region", { name: "Ce que cela change" })
    .getByText(/Radio →/)
    .first()
    .waitFor();
  await picture("consequences-member");
  assert.equal(await listMembers(), "noe");
  await page.getByRole("button", { name: "Retirer quand même" }).click();
  await untilEqual("the member to leave", listMembers, "");
  await page.getByText(/ne peut plus utiliser/).waitFor();
  await page.getByRole("button", { name: "Annuler" }).click();
  await untilEqual("the member to come back", listMembers, "noe");
});
