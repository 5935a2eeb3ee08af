// Tests the console's home page on a site with nine printers: its tasks, and the way to a printer that needs a visit.

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, password } from "../support/browser/console.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");

test("an administrator grants a refund request and explains a till's cash shortage from the console's home page", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const { client } = box;
  const paper = await mkdtemp(join(tmpdir(), "quoin-paper-"));
  t.after(() => rm(paper, { recursive: true, force: true }));
  const { page, picture, assertAccessible } = await openConsole(t, box);
  await page.setViewportSize({ width: 1366, height: 768 });
  for (let n = 1; n <= 8; n++)
    await client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: `room-${n}` },
      body: { uri: `folder:${paper}/${n}`, title: `Salle ${n}` },
    });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  const [job] = await waitForPricedJobs(box, 1);
  const socket = { socketPath: `${box.data}/quoin.sock` };
  await mustRequest(socket, `POST jobs/${job?.id}/release`, { printer: "hall" });
  const [printed] = await waitForEndedJobs(box);
  await mustRequest(socket, "PUT users/amelie/password", { password });
  const url = box.ready.http;
  const session = await requestApi({ url }, "POST", "/api/v1/session", {
    body: { login: "amelie", password },
  });
  const amelie = { url, headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf } };
  await mustRequest(amelie, "POST me/refund-requests", { job: job?.id, reason: "Traits noirs" });
  await mustRequest(socket, "PUT tills/desk", { title: "Accueil" });
  await mustRequest(socket, "POST tills/desk/opening", { float: 100_000 });
  await mustRequest(socket, "POST tills/desk/count", { cash: 95_000 });
  await printer.close();
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri },
  });

  const tasks = page.getByRole("list", { name: "À faire" }).getByRole("listitem");
  const tiles = page.getByRole("list", { name: "Imprimantes" }).getByRole("listitem");
  await tasks.first().getByText("hall : hors ligne").waitFor();
  await waitForAmount(page.getByText("Il manque 0,50 € dans la caisse"));
  await waitForAmount(page.getByRole("paragraph").getByText("0,30 €", { exact: true }));
  await tiles.first().getByText("hors ligne").waitFor();
  await waitForAmount(page.getByText("9,50 € comptés, 10,00 € attendus"));
  await page.getByText(/^Essay · 3 pages · .*Traits noirs/).waitFor();
  for (const { step, state } of (await client.call("GET /api/v1/first-run/steps", {})).steps)
    if (state === "waiting") await mustRequest(socket, `PUT first-run/steps/${step}`, { declined: true });
  await page.reload();
  await tasks.first().waitFor();
  await tiles.first().waitFor();
  assert.deepEqual([await tasks.count(), await tiles.count()], [5, 6]);
  await picture("admin-home");
  assert.ok(await page.evaluate("document.documentElement.scrollHeight <= innerHeight"), "no scrolling");
  await assertAccessible();
  const others = /\d+/.exec(
    (await page.getByRole("button", { name: /^Voir les \d+ autres/ }).textContent()) ?? "",
  );
  await page.getByRole("link", { name: `Accueil ${5 + Number(others?.[0])}` }).waitFor();

  await page.getByRole("button", { name: /^Rembourser / }).click();
  await page.getByText("demande un remboursement").waitFor({ state: "detached" });
  const { requests } = await client.call("GET /api/v1/refund-requests", {});
  assert.deepEqual(
    requests.map(({ decision }) => decision?.amount),
    [printed?.charged],
  );
  await page.getByRole("button", { name: "Expliquer l'écart" }).click();
  await page.getByRole("textbox", { name: "Explication" }).fill("Erreur de monnaie");
  await page.keyboard.press("Enter");
  await page.getByText("Il manque 0,50 € dans la caisse").waitFor({ state: "detached" });

  await tiles.first().getByRole("link").click();
  await page.getByRole("heading", { level: 1, name: "hall" }).waitFor();
  await page.getByText("Vérifiez son alimentation et son câble").waitFor();
  await page.getByRole("heading", { name: "Compteurs" }).waitFor();
  await picture("admin-printer-offline");
  await assertAccessible();
});

test("a request for one page of a print in colour and black is refunded at that page's price", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const socket = { socketPath: `${box.data}/quoin.sock` };
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  const [job] = await waitForPricedJobs(box, 1);
  await mustRequest(socket, `POST jobs/${job?.id}/release`, { printer: "hall" });
  const [printed] = await waitForEndedJobs(box);
  assert.deepEqual([printed?.impressionsColor, printed?.charged], [1, 3_000]);
  await mustRequest(socket, "PUT users/amelie/password", { password });
  const url = box.ready.http;
  const body = { login: "amelie", password };
  const session = await requestApi({ url }, "POST", "/api/v1/session", { body });
  const amelie = { url, headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf } };
  await mustRequest(amelie, "POST me/refund-requests", { job: job?.id, pages: 1, reason: "Le rouge bave" });
  const [asked] = (await box.client.call("GET /api/v1/refund-requests", {})).requests;
  const give = (...options: string[]) =>
    box.quoin("refund", "give", String(asked?.reservation), "--reason", "Vu", ...options);
  await assert.rejects(give("--color", "2"), /colorPages/, "the box checks the number");

  const { page, picture } = await openConsole(t, box);
  await page.getByRole("link", { name: say("fr", "refunds.choose") }).click();
  await page.getByRole("dialog").getByRole("textbox").last().fill("Vu");
  const grant = page.getByRole("button", { name: /^Rembourser / });
  await grant.click();
  await page
    .getByRole("alert")
    .filter({ hasText: say("fr", "admin.job.refund.color") })
    .waitFor();
  await page.getByLabel(say("fr", "admin.job.refund.color")).fill("1");
  await waitForAmount(page.getByRole("button", { name: "Rembourser 0,20 €" }));
  await picture("refund-request-mixed");
  await grant.click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  const { requests } = await box.client.call("GET /api/v1/refund-requests", {});
  assert.equal(requests[0]?.decision?.amount, 2_000);
});
