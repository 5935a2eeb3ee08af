// Tests a printer in the console: its toner and ink, and a test page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { attribute, integer, keyword } from "#ipp-protocol/build.ts";
import { tags } from "#ipp-protocol/message.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { noIppeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { fetchEndedJobs, hallConfig, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { shareHall, startHall, startHallInOwnProcess } from "../support/hall.ts";

const skip = needs("window");

const names = [
  "Toner noir TN-321K",
  "Toner cyan",
  "Toner magenta",
  "<img src=x onerror=alert(1)>",
  "Encre trois couleurs",
  "Bac de récupération",
] as const;
const supplies = [
  attribute("marker-names", tags.name, ...names),
  attribute(
    "marker-colors",
    tags.name,
    "#000000",
    "#00FFFF",
    "#FF00FF",
    "#FFFF00",
    "#00FFFF#FF00FF#FFFF00",
    "none",
  ),
  keyword("marker-types", "toner", "toner", "toner", "toner", "ink", "waste-toner"),
  integer("marker-levels", 64, -2, -3, 0, 37, 95),
  integer("marker-low-levels", 10, 10, 10, 10, 10, -1),
  integer("marker-high-levels", 100, 100, 100, 100, 100, 90),
  attribute(
    "printer-input-tray",
    tags.octetString,
    Buffer.from("maxcapacity=500;level=350;unit=sheets;name=Cassette 1;"),
    ...["level=-3;", "level=0;name=Bypass;", "level=-1;name=Roll;"].map((tray) => Buffer.from(tray)),
  ),
];
const shared = shareHall({ printer: { supplies } });
const consoleOn = shareConsole(shared);

test("the console shows toner, ink and paper levels, and flags low ones on the home page", {
  skip,
  timeout,
}, async () => {
  const { page, picture, assertAccessible: accessible } = await consoleOn();
  await page.getByRole("list", { name: "À faire" }).waitFor();
  const finding = page.getByText("hall : à remplacer bientôt");
  await finding.waitFor();
  assert.match(
    (await finding.textContent()) ?? "",
    /<img src=x onerror=alert\(1\)> \(reste 0\s%\), Bac de récupération \(plein à 95\s%\)/,
  );
  await picture("admin-home-supplies");
  await page.getByRole("link", { name: "Voir l'imprimante" }).first().click();
  const shown = page.getByRole("list", { name: "Consommables" });
  const displayed = ((await shown.textContent()) ?? "").replaceAll(/\s/g, " ");
  for (const words of [
    "TN-321K64 %",
    "cyanniveau inconnu",
    "magentaniveau inconnu, pas vide",
    "vide0 %",
    "couleurs37 %",
    "bientôt plein95 %",
  ])
    assert.ok(displayed.includes(words), `${words}: ${displayed}`);
  const paper = ((await page.getByRole("list", { name: "Papier" }).textContent()) ?? "").replaceAll(
    /\s/g,
    " ",
  );
  assert.equal(
    paper,
    "Cassette 170 %, environ 350 feuillesBac 2niveau inconnu, pas videBypassvideRollniveau non mesuré",
  );
  await picture("admin-printer-supplies");
  await accessible();
  await moveTo(page, "/admin/printers");
  await page.getByRole("cell", { name: /0\s%$/ }).waitFor();
  await picture("admin-printers-supplies");
});

test("a printer's console page says that the box duplicates pages itself once calibration found a requested copy missing", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t, { printer: { ignoresCopies: true } });
  await box.client.call("POST /api/v1/printers/{printer}/calibration", { params: { printer: "hall" } });
  const { page, picture } = await openConsole(t, box, {}, "/admin/printers?open=hall");
  await page.getByText("Le boîtier les produit.").waitFor();
  await picture("admin-printer-single-copies");
});

test("the console prints a free, logged test page or explains why not, and finds a moved printer again", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const moved = await startFakePrinter();
  t.after(() => moved.close());
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/printers?open=hall");
  const button = page.getByRole("button", { name: "Imprimer une page de test" });
  await button.click();
  await page.getByText("Page de test imprimée sur hall.").waitFor();
  assert.equal(printer.paper.length, 1);
  await picture("admin-test-page");
  await accessible();
  printer.refuseHttp(401, 1_000);
  await button.click();
  await page.getByText(/La page de test n'est pas sortie de hall\s: il lui faut un mot de passe/).waitFor();
  await picture("admin-test-page-refused");
  await page.getByRole("button", { name: "Autres actions" }).click();
  await page.getByRole("menuitem", { name: "Retirer" }).click();
  await page
    .getByText(/n'aurait plus d'imprimante/)
    .first()
    .waitFor();
  assert.equal(await page.getByText(/La page de test n'est pas sortie/).count(), 0);
  await page.getByRole("dialog").getByRole("button", { name: "Annuler" }).click();
  assert.deepEqual(await fetchEndedJobs(box), []);
  const { lines } = await box.client.call("GET /api/v1/log", { query: { text: "test page odile" } });
  assert.deepEqual(
    lines.map(({ event, facts }) => [event, facts["by"], facts["outcome"]]),
    [
      ["test page", "odile", "printer-wants-password"],
      ["test page", "odile", "printed"],
    ],
  );

  // The unreachable printer has a new address. Discovery finds it, and it keeps its identity.
  await printer.close();
  const { uri } = await box.client.call("GET /api/v1/printers/{printer}", { params: { printer: "hall" } });
  await box.client.call("PUT /api/v1/printers/{printer}", { params: { printer: "hall" }, body: { uri } });
  await moveTo(page, "/admin");
  const searches: string[] = [];
  page.on("request", (request) => {
    const { pathname, search } = new URL(request.url());
    if (pathname.endsWith("/discovery/printers")) searches.push(search);
  });
  await page.route("**/api/v1/discovery/printers", (route) =>
    route.fulfill({
      json: { printers: [{ name: "Quoin Fake Printer", uri: moved.uri, suggested: "quoin-fake-printer" }] },
    }),
  );
  await page.getByRole("link", { name: "Voir l'imprimante" }).click();
  await page.getByRole("link", { name: "Changer son adresse" }).click();
  await page.getByText("choisissez sa nouvelle adresse").waitFor();
  assert.deepEqual(
    searches.filter((query) => query !== "?pluggedIn=true"),
    [],
    "nothing is searched before somebody presses for it",
  );
  await page.getByRole("button", { name: "Chercher sur le réseau" }).click();
  await page.getByRole("button", { name: "Quoin Fake Printer" }).click();
  await picture("admin-printer-moved", true);
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Enregistrer et tester" }).click();
  // The open form shows the address too, among the printers that were found.
  await page.getByRole("button", { name: "Enregistrer et tester" }).waitFor({ state: "detached" });
  await page.getByRole("definition").getByText(moved.uri).waitFor();
  const { printers } = await box.client.call("GET /api/v1/printers", {});
  assert.deepEqual(
    printers.map((one) => [one.name, one.uri, one.state]),
    [["hall", moved.uri, "idle"]],
  );
});

test("an administrator can enter the capabilities of a printer that reports none, and conversion uses them", {
  skip: needs("window", "gs"),
  timeout,
}, async (t) => {
  const mute = await startPjlPrinter({ mute: true, pages: 1 });
  t.after(() => mute.close());
  const { box } = await startHall(t, {
    box: { config: `${hallConfig}printers:\n  ports: [${mute.port}]\n` },
  });
  const uri = `socket://127.0.0.1:${mute.port}`;
  await box.client.call("PUT /api/v1/printers/{printer}", { params: { printer: "cave" }, body: { uri } });
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openConsole(t, box, {}, "/admin/printers/cave?tab=settings&edit=uri");
  const displayed = page.getByRole("group", { name: "Options inconnues" });
  await displayed.getByLabel("Formats acceptés").selectOption("PCL 5");
  await displayed.getByLabel("en couleur").uncheck();
  await picture("admin-printer-mute");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Enregistrer et tester" }).click();
  await page.getByRole("definition").getByText("takes=PCL").waitFor();
  await page.getByRole("button", { name: "Imprimer une page de test" }).click();
  await page.getByText("Page de test imprimée sur cave.").waitFor({ timeout: 120_000 });
  // A mute printer confirms nothing, so it may not have read the page yet.
  const sent = await until("the test page", () => mute.documents.findLast(({ length }) => length > 0));
  assert.match(sent.subarray(0, 200).toString("latin1"), /\x1bE/, "PCL, not PDF");
});

test("a printer switched on during discovery is suggested with its model, but not added automatically", {
  skip: skip || noIppeveprinter(),
  timeout,
}, async (t) => {
  // This box listens only on loopback, so it searches nowhere else.
  const { box } = await shared();
  const { page } = await consoleOn("/admin/printers");
  const added = async () =>
    (await box.client.call("GET /api/v1/printers", {})).printers.map(({ name }) => name);
  const before = await added();
  await page.clock.install();
  await page.getByRole("button", { name: "Ajouter une imprimante" }).first().click();
  const searched = page.waitForResponse("**/api/v1/discovery/printers");
  await page.getByRole("button", { name: "Chercher sur le réseau" }).click();
  await searched;
  const printer = await startIppeveprinter();
  t.after(printer.close);
  const proposed = page.getByRole("button", { name: `Quoin test ${new URL(printer.uri).port}` });
  await page.clock.fastForward(20_000);
  await proposed.getByText("Example Printer").waitFor({ timeout: 60_000 });
  assert.deepEqual(await added(), before);
});

test("one click in the console switches a queue from held to direct printing, and Undo switches it back", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const { page, picture, assertAccessible: accessible } = await consoleOn("/admin/queues");
  const mode = async () =>
    (await box.client.call("GET /api/v1/queues", {})).queues.map((queue) => queue.mode);
  assert.deepEqual(await mode(), ["pull"]);
  await page
    .getByRole("radiogroup", { name: "Quand imprimer les documents de school" })
    .getByText("directe")
    .click();
  await page.getByText("school : directe.").waitFor();
  assert.deepEqual(await mode(), ["direct"]);
  await page.getByText("Quand la personne présente sa carte").waitFor({ state: "detached" });
  await picture("admin-queue-switched");
  if (isSweep) await accessible();
  await page.getByRole("button", { name: "Annuler" }).click();
  await page.getByText("Quand la personne présente sa carte").waitFor();
  assert.deepEqual(await mode(), ["pull"]);
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "attic" },
    body: { uri: "folder:/attic" },
  });
  const body = { mode: "pull" as const, printers: ["hall", "attic"] };
  await box.client.call("PUT /api/v1/queues/{queue}", { params: { queue: "school" }, body });
  await page.getByRole("row", { name: /attic/ }).waitFor();
  await page
    .getByRole("radiogroup", { name: "Quand imprimer les documents de school" })
    .getByText("directe")
    .click();
  await page.getByText("Le boîtier choisit une imprimante prête").waitFor();
  await untilEqual("the pool", async () => (await mode())[0], "direct");
  await picture("admin-queue-pool");
  await box.client.call("PUT /api/v1/queues/{queue}", { params: { queue: "school" }, body });
});

test("an administrator gives a printer its accounting code, and the test page carries it", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t, { printer: { accountingCodes: ["4711"] } });
  const { page, picture } = await openConsole(t, box, {}, "/admin/printers/hall?tab=settings");
  await page.getByRole("button", { name: /^Modifier.*Code de comptabilité/ }).click();
  await page.getByRole("combobox", { name: "Code de comptabilité" }).selectOption("xerox");
  await page.getByLabel("Code de l'imprimante", { exact: true }).fill("4711");
  await page.getByText("Pages de test et de garde gardent le code de l'imprimante").scrollIntoViewIfNeeded();
  await picture("admin-printer-accounting");
  await page.getByRole("button", { name: "Enregistrer" }).click();
  const params = { printer: "hall" };
  await until(
    "the code",
    async () => (await box.client.call("GET /api/v1/printers/{printer}", { params })).accounting,
  );
  await box.client.call("POST /api/v1/printers/{printer}/test-page", { params });
  assert.equal(printer.paper.length, 1);
});

test("the console shows copyable DNS records that advertise the queues to other networks", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--ipp", "0.0.0.0:0"] } });
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box, {}, "/admin/queues");
  await page.getByRole("button", { name: "Autres réseaux" }).click();
  const lines = await page.getByLabel("Lignes pour le fichier de zone").inputValue();
  assert.match(lines, /^_universal\._sub\._ipps\._tcp IN PTR school\._ipps\._tcp$/m);
  await picture("admin-queues-zone");
  const checked = {
    found: false,
    lines: [{ ok: false, sentence: "« lycee » (ipp) : il manque des lignes." }],
  };
  // Mock the check, because a test must not query the machine's real DNS server.
  await page.route("**/zone/check", (route) => route.fulfill({ json: checked }));
  await page.getByLabel("Domaine où cherchent les appareils").fill("ecole.example");
  await page.getByRole("button", { name: "Vérifier le DNS" }).click();
  await page.getByText("il manque des lignes").waitFor();
  await picture("admin-queues-zone-checked");
  if (isSweep) await accessible();
});

test("a printer whose queue could not be saved is reported as added, and a second try finishes it", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const { page, picture } = await openConsole(t, box, {}, "/admin/printers");
  await page.route("**/api/v1/queues/school", (route) => route.abort(), { times: 1 });
  const add = { name: say("fr", "admin.printers.add") };
  await page.getByRole("button", add).first().click();
  const form = page.getByRole("dialog");
  await form.getByLabel(say("fr", "discovery.address")).fill(printer.uri);
  await form.getByRole("button", { name: say("fr", "discovery.ask"), exact: true }).click();
  await form.getByRole("button", { pressed: true }).waitFor();
  await form.getByRole("button", add).click();
  await form.getByText(say("fr", "printer.half-added")).waitFor();
  await picture("admin-printer-half-added");
  await form.getByRole("button", add).click();
  const countPrinters = async () =>
    (await box.client.call("GET /api/v1/queues", {})).queues[0]?.printers.length;
  await untilEqual("the printers of the queue", countPrinters, 2);
});

test("a printer's QR code has the box's address, whichever the administrator's browser uses", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openConsole(t, box, {}, "/admin/printers/hall?tab=settings");
  const code = page.getByRole("img", { name: say("fr", "admin.printer.code") });
  const before = await code.innerHTML();
  const status = await box.client.call("GET /api/v1/status", {});
  const json = { ...status, https: "https://print.example.org" };
  await page.route("**/api/v1/status", (route) => route.fulfill({ json }));
  await page.reload();
  assert.notEqual(await code.innerHTML(), before);
});
