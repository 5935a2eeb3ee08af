// Tests the portal's small window in Chromium, while a real CUPS prints to a desk printer's direct queue.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { textOf } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { integerValue, sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { startCupsd } from "#test/fakes/cupsd.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, type TestBox } from "../support/box-process.ts";
import { formCluster, startBoxes } from "../support/boxes.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { takesPictures } from "../support/browser/shared-browser.ts";
import { fetchHeldJobs, startHall, waitForEndedJobs } from "../support/hall.ts";

const smallSize = { width: 380, height: 260 };
const copierTitle = "Copieur du couloir, deuxième étage, aile des laboratoires";

const buildPdf = (pages: number): Uint8Array =>
  writeSimplePdf(Array.from({ length: pages }, (_, i) => `BT /F 24 Tf 72 720 Td (page ${i + 1}) Tj ET`));

/** Adds a desk printer at 0.12 a page with a direct queue, and a rule that suggests the hall's at 0.05. */
async function addDeskPrinter(t: TestContext, { client }: TestBox, hallUri: string) {
  const desk = await startFakePrinter();
  t.after(() => desk.close());
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "desk" },
    body: { mono: 1200, color: 4000 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "desk" },
    body: { uri: desk.uri, price: "desk", title: "Bureau 204" },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: hallUri, title: copierTitle },
  });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "desk" },
    body: { mode: "direct", printers: ["desk"], trustedComputers: ["127.0.0.1"] },
  });
  await client.call("PUT /api/v1/rules", {
    body: {
      rules: [
        {
          id: "long",
          when: { printers: ["desk"], pagesOver: 2 },
          action: { do: "suggest", printer: "hall" },
        },
      ],
    },
  });
  return desk;
}

test("the window shows the price of what CUPS prints, and asks for the cheaper printer and the activity", {
  skip: needsCupsd() || needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box, printer: hall } = await startHall(t);
  const { client } = box;
  const desk = await addDeskPrinter(t, box, hall.uri);
  const cups = await startCupsd(`${box.ready.ipp}/desk`);
  t.after(() => cups.close());
  const print = (title: string, pages: number) => printJob(cups.uri, buildPdf(pages), "amelie", title);
  const { page, picture, assertAccessible } = await openPortalAsAmelie(t, box, {});
  await page.goto(new URL("/my/device", box.ready.http).href);
  const open = page.getByRole("button", { name: "Ouvrir la petite fenêtre" });
  await open.waitFor();
  await picture("small-window-offer");
  await assertAccessible();
  const [small] = await Promise.all([page.waitForEvent("popup"), open.click()]);
  small.setDefaultTimeout(60_000);
  await small.setViewportSize(smallSize);
  const shows = async (heading: RegExp, name: string): Promise<string> => {
    await small.getByRole("heading", { name: heading }).waitFor();
    if (takesPictures) await small.screenshot({ path: join(screenshotFolder, `small-window-${name}.png`) });
    const overflow =
      "document.documentElement.scrollHeight - innerHeight + document.documentElement.scrollWidth - innerWidth";
    assert.equal(await small.evaluate(overflow), 0, `${name} fits the window`);
    return (await small.getByRole("main").textContent()) ?? "";
  };
  assert.match(await shows(/^Prêt$/, "ready"), /Votre crédit5,00/);

  await print("Sujet de partiel", 2);
  await small.getByText("Imprimé à Bureau 204", { exact: true }).waitFor();
  assert.match(await shows(/^0,24/, "price"), /Sujet de partiel2 pages.*reste 4,76/s);

  await print("Cours de thermodynamique", 3);
  assert.match(
    await shows(/0,15\s€ au lieu de 0,36\s€/, "cheaper"),
    /Sans réponse, imprimé à Bureau 204 dans \d+ s/,
  );
  await small.getByRole("button", { name: /^Changer d'imprimante · 0,15/ }).click();
  const accepted = (await waitForEndedJobs(box, 2)).find(({ printer }) => printer === "hall");
  assert.deepEqual([accepted?.charged, accepted?.report?.saved?.cheaper?.amount], [1500, 2100]);
  assert.deepEqual([desk.jobs.length, hall.jobs.length], [1, 1]);

  for (const [name, title] of [
    ["anr", "ANR Catalyse"],
    ["master", "Master de chimie"],
  ] as const)
    await client.call("PUT /api/v1/activities/{name}", { params: { name }, body: { title } });
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { activities: ["anr", "master"], asksActivity: true },
  });
  await client.call("PATCH /api/v1/budgets/{kind}/{name}", {
    params: { kind: "activity", name: "master" },
    body: { pays: true, unlimited: true },
  });
  await print("Protocole de synthèse", 1);
  await small.getByRole("radio", { name: /Master de chimie/ }).check();
  await shows(/Quelle activité paie/, "activity");
  const [{ number = 0 } = {}] = await fetchHeldJobs(box);
  const { jobs } = await sendIpp(Number(new URL(box.ready.ipp).port), {
    code: operations.getJobAttributes,
    printer: "/ipp/print/desk",
    user: "amelie",
    operation: [integerValue("job-id", number)],
  });
  assert.equal(textOf(jobs[0], "job-state-message"), "Choose what this document is for.");
  await small.getByRole("button", { name: /^Imprimer à Bureau 204 · 0,12/ }).click();
  const charged = (await waitForEndedJobs(box, 3)).find(({ activity }) => activity === "master");
  assert.deepEqual([charged?.printer, charged?.charged], ["desk", 1200]);

  // The activity comes before the printer, and the page asks the same as the window.
  await print("Annales", 4);
  await small.getByText(/Annales/).waitFor();
  await small.getByRole("radio", { name: /ANR Catalyse/ }).check();
  await small.getByRole("button", { name: /^Imprimer à Bureau 204/ }).click();
  assert.doesNotMatch(await shows(/0,20\s€ au lieu de 0,48\s€/, "second-question"), /Sans réponse/);
  await page.setViewportSize(sizes.phone);
  await page.goto(new URL("/?printer=desk", box.ready.http).href);
  const cheaper = page.getByRole("button", { name: /^Imprimer à Copieur.* · 0,20/ });
  const [button, price] = [await cheaper.boundingBox(), await cheaper.getByText(/^0,20/).boundingBox()];
  await picture("small-window-phone");
  assert.ok(button && price && price.x + price.width <= button.x + button.width, "the price is whole");
  const dear = page.getByRole("button", { name: /^Imprimer 4 pages/ });
  assert.equal(await dear.getAttribute("data-variant"), "default");
  await small.getByRole("button", { name: /^Garder Bureau 204/ }).click();
  const kept = (await waitForEndedJobs(box, 4)).find(({ activity }) => activity === "anr");
  assert.deepEqual([kept?.charged, kept?.report?.saved?.declined?.amount], [4800, 2800]);

  await client.call("PATCH /api/v1/users/{login}", { params: { login: "amelie" }, body: { activities: [] } });
  await print("Thèse", 200);
  await shows(/Il manque|insuffisant/i, "refused");

  await client.call("PUT /api/v1/establishment", { body: { name: "Valcreuse", chargesNothing: true } });
  const connected = small.waitForEvent("websocket");
  await small.reload();
  await (await connected).waitForEvent("framereceived");
  await print("Ordre du jour", 5);
  assert.doesNotMatch(await shows(/^Copieur.*coûte moins cher$/, "free-cheaper"), /€/);
  await small.getByRole("button", { name: "Garder Bureau 204", exact: true }).click();
  // The thesis lacks no credit any more, and prints only if its owner says so.
  await small.getByText("Thèse · 200 pages").waitFor();
  await small.getByRole("button", { name: "Plus tard" }).click();
  await small.getByText("Imprimé à Bureau 204", { exact: true }).waitFor();
  assert.doesNotMatch(await shows(/^5 pages$/, "free"), /€|crédit/);
});

/** Notifications for a window in the background. As in Firefox, only a click can ask for them. */
const fakeNotifications = `document.hasFocus = () => false;
window.shown = [];
window.Notification = class {
  static permission = "default";
  static requestPermission(answered) {
    if (window.event?.type === "click") this.permission = "granted";
    answered();
  }
  constructor(title, options) { shown.push(Object.assign(this, options)); }
};`;

test("without a service worker each message of a job is a notification, and the window says when none can come", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  await addDeskPrinter(t, box, printer.uri);
  const { page } = await openPortalAsAmelie(t, box, { size: smallSize });
  await page.addInitScript(fakeNotifications);
  const connected = page.waitForEvent("websocket", (socket) => socket.url().endsWith("?window"));
  await page.goto(new URL("/my/window", box.ready.http).href);
  await (await connected).waitForEvent("framereceived");
  await page.getByRole("button", { name: "Autoriser les notifications" }).click();
  const countTags = () => page.evaluate("new Set(shown.map(({ tag }) => tag)).size");
  await printJob(`${box.ready.ipp}/desk`, buildPdf(3), "amelie", "Cours");
  await untilEqual("the question's notification", countTags, 1);
  await page.getByRole("button", { name: /^Changer d'imprimante/ }).click();
  await untilEqual("the price's notification", countTags, 2);

  await page.evaluate("shown[1].onerror()");
  await page.getByText("Ce navigateur n'affiche pas les notifications").waitFor();
  await page.evaluate("Notification.permission = 'denied'; dispatchEvent(new Event('focus'))");
  await page.getByText("Notifications bloquées").waitFor();
});

test("a job without a name is offered in the window, and is not given to its user", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openPortalAsAmelie(t, box, { size: smallSize });
  const connected = page.waitForEvent("websocket", (socket) => socket.url().endsWith("?window"));
  await page.goto(new URL("/my/window", box.ready.http).href);
  await (await connected).waitForEvent("framereceived");
  await printJob(box.ready.ipp, buildPdf(1), "mobile", "Lettre");
  await page.getByRole("button", { name: "C'est à moi" }).waitFor();
  const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { unclaimed: "true" } });
  assert.deepEqual(
    jobs.map(({ named, login }) => [named, login]),
    [["mobile", undefined]],
  );
});

test("a window at another box is asked too, and a box that is cut off asks its own", {
  skip: needs("etcd", "chromium-headless-shell"),
  timeout,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  const hall = await startFakePrinter();
  t.after(() => hall.close());
  await furnishBox(boxes.at(0), hall.uri);
  const desk = await addDeskPrinter(t, boxes.at(0), hall.uri);
  await formCluster(boxes, 1);
  const { page } = await openPortalAsAmelie(t, boxes.at(0), { size: smallSize });
  await page.goto(new URL("/my/window", boxes.at(0).ready.http).href);
  await page.getByRole("heading", { name: "Prêt" }).waitFor();
  const print = (title: string) => printJob(`${boxes.at(1).ready.ipp}/desk`, buildPdf(3), "amelie", title);
  await print("Cours");
  await page.getByRole("button", { name: /^Changer d'imprimante/ }).click();
  await page.getByText(`Imprimé à ${copierTitle}`).waitFor();

  await page.goto(new URL("/my/window", boxes.at(1).ready.http).href);
  await page.getByText(`Imprimé à ${copierTitle}`).waitFor();
  await print("Annales");
  await page.getByRole("button", { name: /^Garder Bureau 204/ }).waitFor();
  await boxes.cutPower(0);
  await untilEqual("the job that nobody answered", () => desk.jobs.length, 1);
  await page.getByText("Imprimé à Bureau 204", { exact: true }).waitFor();
  await print("Corrigé");
  await page.getByRole("button", { name: /^Changer d'imprimante/ }).click();
  await page.getByText(`Imprimé à ${copierTitle}`).waitFor();
  assert.match((await page.getByRole("main").textContent()) ?? "", /0,15\s€Corrigé/);
  assert.deepEqual([desk.jobs.length, hall.jobs.length], [1, 2]);
});
