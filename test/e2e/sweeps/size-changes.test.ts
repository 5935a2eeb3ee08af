// Follows a poster that its printer would shrink: a direct queue and a card leave it waiting,
// and the portal, the console, the print room and the terminal show the change.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PDFDocument } from "@cantoo/pdf-lib";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout, type Window } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { chooseFiles, openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { pressKeys, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window") || needs("gs");
const change = /Les pages A0 sont réduites en A4/;

async function buildPoster(): Promise<Buffer> {
  const pdf = await PDFDocument.create();
  pdf.addPage([2384, 3370]).drawText("Affiche", { x: 300, y: 2500, size: 400 });
  return Buffer.from(await pdf.save());
}

async function sendPoster(box: TestBox): Promise<string> {
  await printJob(box.ready.ipp, await buildPoster(), "amelie", "Affiche");
  const [job] = await waitForPricedJobs(box, 1);
  return job?.id ?? "";
}

async function showsChange({ page, picture }: Window, name: string): Promise<void> {
  for (const size of [sizes.phone, sizes.desk]) {
    await page.setViewportSize(size);
    await page.getByText(change).first().waitFor();
    await picture(`size-${name}-${size.width}`);
  }
}

test("a poster waits on a direct queue, and prints once its owner has seen the change", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { client } = box;
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "direct", printers: ["hall"] },
  });
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { release: "automatic" },
  });
  const portal = await openPortalAsAmelie(t, box, {});
  await portal.page.getByRole("heading").first().waitFor();
  // A job with a mere user name would wait for its owner whatever its size.
  await chooseFiles(portal.page, {
    name: "Affiche.pdf",
    mimeType: "application/pdf",
    buffer: await buildPoster(),
  });
  const job = (await waitForPricedJobs(box, 1))[0]?.id;
  const messages = await until("the message", async () => {
    const text = await portal.page.evaluate<string>(
      "fetch('/api/v1/me/messages').then((answer) => answer.text())",
    );
    return text.includes("Affiche") ? text : undefined;
  });
  assert.match(messages, change);
  await showsChange(portal, "portal");
  await showsChange(await openConsole(t, box, {}, `/admin/jobs?open=${job}`), "console");

  const screen = await openKioskScreen(t, box, { size: sizes.kiosk });
  await screen.card();
  await screen.waitForElement(screen.page.getByText(change));
  await screen.picture("size-card");

  await portal.page.getByRole("button", { name: /^Imprimer 1 page/ }).click();
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 500);
});

test("a terminal shows the change before the key that prints", { skip, timeout }, async (t) => {
  const { box } = await startHall(t);
  await sendPoster(box);
  const screen = await openKioskScreen(t, box, { size: { width: 480, height: 320 } });
  await screen.card();
  await screen.waitForElement(screen.page.getByText("0,05 €").first());
  await pressKeys(box, "#");
  await screen.shows("Affiche", "size-job");
  await screen.waitForElement(screen.page.getByText(change));
  await pressKeys(box, "#");
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 500);
});

test("both the owner and the print room see the change before an order prints", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/print-room", { body: { open: true, papers: [], bindings: [] } });
  await sendPoster(box);
  const portal = await openPortalAsAmelie(t, box, { size: "phone" });
  for (const label of ["portal.change", "order.to-print-room", "order.place"] as const)
    await portal.page.getByRole("button", { name: say("fr", label) }).click();
  const desk = await openConsole(t, box, {}, "/admin/orders");
  await desk.page.getByRole("link", { name: "Affiche" }).click();
  const order = desk.page.getByRole("main");
  await order.getByRole("button", { name: say("fr", "orders.quote") }).click();
  await portal.page.getByText(say("fr", "order.mine.quoted")).waitFor();
  await showsChange(portal, "order");
  await portal.page.getByRole("button", { name: /^Accepter/ }).click();
  await showsChange(desk, "print-room");
  await order.getByRole("button", { name: say("fr", "orders.print", { n: 1 }) }).click();
  assert.equal((await waitForEndedJobs(box))[0]?.impressions, 1);
});
