// Tests printing rights, print rules and activities (such as projects, to which prints are charged) in the
// three user interfaces. In the console: a group of printers. In the portal: falling back to black. At the
// terminal: switching back to colour, a suggested printer, and searching activities.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { domainOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, type TestBox } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, openLimitTable } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");

const change = (box: TestBox, body: object) =>
  box.client.call("PATCH /api/v1/users/{login}", { params: { login: "amelie" }, body });
const right = (box: TestBox, group: string, body: object) =>
  box.client.call("PUT /api/v1/rights/{group}", { params: { group }, body: body as { ticks: object } });

test("a printer group is set on a printer's page and given rights in the rights matrix", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await right(box, "élèves", { ticks: { "print-color": true } });
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/printers?open=hall");
  await page.getByRole("link", { name: "Droits", exact: true }).click();
  const groups = page.getByLabel("Groupes d'imprimantes").first();
  await groups.fill("Premier étage");
  await groups.press("Enter");
  await page.getByText("Premier étage", { exact: true }).first().waitFor();
  await picture("admin-printer-rights");
  await page.setViewportSize({ width: 390, height: 844 });
  await picture("admin-printer-rights-phone");
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.keyboard.press("Escape");
  await openLimitTable(page, "Droits d'accès");
  await page.getByRole("button", { name: /^élèves · Impression couleur/ }).waitFor();
  await page.getByRole("combobox", { name: "Imprimante", exact: true }).click();
  await page.getByRole("option", { name: "Premier étage" }).click();
  await page.getByRole("button", { name: /^élèves · Impression couleur/ }).click();
  await page.getByRole("button", { name: /^élèves · Impression couleur/ }).click();
  await page.getByRole("button", { name: "élèves · Impression couleur : Non autorisé" }).waitFor();
  await picture("admin-rights-printers");
  await accessible();
  const { rights } = await box.client.call("GET /api/v1/rights", {});
  assert.deepEqual(
    rights.map(({ group, printerGroups }) => [group, printerGroups]),
    [["élèves", { "Premier étage": { "print-color": false } }]],
  );
});

test("allowing colour for an Active Directory group in the console's rights table gives its members that right", {
  skip: skip || needs("slapd", "openssl"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const realm = "lycee";
  const users = [{ login: "hugo", name: "Hugo Petit", unit: "Élèves", groups: ["GG-Color"] }];
  await using server = await startSlapd({
    [realm]: { people: [], domain: { users, groups: { "GG-Color": [] } } },
  });
  const reached = {
    address: server.secure,
    authority: server.certificate,
    account: readerOf(realm),
    base: domainOf(realm),
  };
  const directory = { preset: "active-directory", ...reached } as const;
  const params = { source: realm };
  await box.client.call("PUT /api/v1/sources/{source}", {
    params,
    body: { title: "Lycée", directory, password: readerPassword },
  });
  await box.client.call("POST /api/v1/sources/{source}/runs", { params, body: {} });
  await box.client.call("PUT /api/v1/groups/{name}", {
    params: { name: "guests" },
    body: { title: "Invités" },
  });
  await right(box, "*", { ticks: { "print-color": false } });
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/rights");
  await page.getByRole("button", { name: "Invités · Impression couleur : Non autorisé" }).waitFor();
  await page.getByRole("button", { name: "GG-Color · Impression couleur : Non autorisé" }).click();
  await page.getByRole("button", { name: "GG-Color · Impression couleur : Autorisé" }).waitFor();
  await picture("admin-rights-groups");
  await accessible();
  const { rights } = await box.client.call("GET /api/v1/users/{login}/rights", {
    params: { login: "hugo" },
    query: {},
  });
  assert.deepEqual(
    rights.find((each) => each.function === "print-color"),
    { function: "print-color", allowed: true, group: "GG-Color" },
  );
});

test("the portal offers a user who may not print in colour to print their colour document in black", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await change(box, { groups: ["élèves"] });
  await right(box, "élèves", { ticks: { print: true, "print-color": false } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  const card = page.getByRole("article", { name: "Affiche" });
  await card.getByText(/pas droit à la couleur\. Changer d'imprimante/).waitFor();
  await picture("portal-in-black");
  await accessible();
  await card.getByRole("button", { name: /^Choisir le noir/ }).click();
  await card.getByRole("button", { name: /^Imprimer/ }).click();
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.impressions, row?.impressionsColor], [3, 0]);
});

test("at the terminal a permitted user undoes a rule's switch to black and searches a long list of billing codes", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  for (let n = 1; n <= 30; n++)
    await client.call("PUT /api/v1/activities/{name}", {
      params: { name: `P-${100 + n}` },
      body: { title: `Projet ${n}` },
    });
  await change(box, { groups: ["professeurs"], activities: ["*"], asksActivity: true });
  await right(box, "professeurs", { ticks: { "print-color": true } });
  await client.call("PUT /api/v1/rules", {
    body: { rules: [{ id: "black", when: { color: true }, action: { do: "black" } }] },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Affiche"), "amelie", "Affiche");
  await waitForPricedJobs(box, 1);
  const { page, shows, press, card } = await openKioskScreen(t, box, {
    size: { width: 800, height: 480 },
    language: "fr",
  });
  await shows(/Présentez votre carte/, "rules-idle");
  await card();
  await press(/Affiche/);
  await press("Options");
  await page.getByText("Une règle l'imprime en noir.").waitFor();
  await shows("Affiche", "ruled-black");
  await press(/^Couleur/);
  await page.getByText("Une règle l'imprime en noir.").waitFor({ state: "detached" });
  await press(/^Imprimer/);
  await shows(/Affiche/, "activities");
  await press(/Chercher/);
  await page.getByRole("textbox", { name: "Chercher" }).fill("projet 27");
  await page.getByRole("textbox", { name: "Chercher" }).press("Enter");
  await page.getByRole("button", { name: /P-127/ }).waitFor();
  await shows(/Affiche/, "activity-found");
  await press(/P-127/);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.activity, (row?.impressionsColor ?? 0) > 0], ["P-127", true]);
});
