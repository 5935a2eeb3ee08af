// Tests stopping a printing or jammed job, by its owner, in the console and on the command line. The credit
// and the ledger must follow at once.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { TimelineEntry } from "#http/schemas/timeline.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole, openConsolePage } from "../support/browser/console.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { fetchUser, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");

test("CLI commands stop, delete and refund jobs, and the ledger reflects each immediately", {
  timeout: 120_000,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const params = { printer: "hall" };
  await box.client.call("POST /api/v1/printers/{printer}/calibration", { params });
  const before = printer.paper.length;
  // The rest of a jammed job may be waiting too.
  const waitForPrice = (title: string) =>
    until("its price", async () => (await waitForPricedJobs(box, 1)).find((job) => job.title === title));
  const jammed = async (title: string): Promise<string> => {
    const number = await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
    await waitForPrice(title);
    printer.jam(1);
    const seen = printer.paper.length;
    const job = { job: String(number) };
    await box.client.call("POST /api/v1/jobs/{job}/release", {
      params: job,
      body: params,
      once: `release-${title}`,
    });
    await until("the first side", async () => printer.paper.length > seen || undefined);
    return job.job;
  };

  const stopped = await box.quoin("job", "stop", await jammed("Essay"));
  const sentence = String(stopped["sentence"]);
  if (stopped["charged"] === undefined) assert.match(sentence, /^hall was told to stop/);
  else assert.match(sentence, /^Stopped after 1 page: €0\.\d\d charged, €0\.\d\d refunded\.$/);
  const [row] = await waitForEndedJobs(box, 1);
  assert.deepEqual([row?.impressions, row?.ended, (await fetchUser(box)).reserved], [1, "aborted", 0]);
  assert.equal((await fetchUser(box)).balance, 50_000 - (row?.charged ?? 0));

  printer.resume();
  await box.quoin("job", "delete", await jammed("Letter"));
  const [, other] = await waitForEndedJobs(box, 2);
  assert.ok(other);
  assert.equal(printer.paper.length, before + 2, "nothing more comes out of either");
  printer.resume();

  // Refund at once, while the job's ledger rows are only milliseconds old.
  const last = (await box.client.call("GET /api/v1/jobs", { query: { ended: "true", printed: "true" } }))
    .jobs[0];
  const refund = { params: { job: last?.id ?? assert.fail() }, body: { reason: "smudged" } };
  assert.ok((await box.client.call("PUT /api/v1/jobs/{job}/refund", refund)).givenBack > 0);
  for (let n = 0; n < 5; n++) {
    const once = `right-after-${n}`;
    await box.client.call("POST /api/v1/users/{login}/top-ups", {
      params: { login: "amelie" },
      once,
      body: { amount: 500, reason: once },
    });
    assert.ok(
      (await box.rows()).some((row) => JSON.stringify(row).includes(once)),
      "a payment that was acknowledged is in the dump",
    );
  }

  // A jam before the first side shows in the timeline while it lasts, and stays on record afterwards.
  const why = async (...options: string[]): Promise<readonly TimelineEntry[]> =>
    (await box.quoin("user", "why", "amelie", ...options))["entries"] as TimelineEntry[];
  const poster = String(await printJob(box.ready.ipp, buildCalibrationPdf("Poster"), "amelie", "Poster"));
  await waitForPrice("Poster");
  printer.jam(0);
  await box.quoin("job", "release", poster, "--printer", "hall", "--no-wait");
  const jam = await until("the jam", async () => (await why("--state", "stopped"))[0]);
  assert.deepEqual([jam.title, jam.printer, jam.remedy], ["Poster", "hall", "stop"]);
  await box.quoin("job", "stop", poster);
  const stop = await until("the stop", async () =>
    (await why("--state", "stopped")).find(({ id }) => id !== jam.id),
  );
  const day = new Intl.DateTimeFormat("sv-SE").format(stop.at);
  assert.deepEqual(await why("--state", "stopped", "--printer", "hall", "--day", day), [stop]);
  assert.deepEqual([await why("--day", "2001-01-01"), await why("--printer", "attic")], [[], []]);
  const { stdout } = await runQuoinInProcess(["user", "why", "amelie", "--data", box.data]);
  assert.match(stdout, /stopped +\d+ +Poster +hall +.*jam/i);
});

test("the portal prints on the printer that the user chose, even if another one becomes cheaper meanwhile", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const { client } = box;
  const beside = { uri: `folder:${box.data}-paper` };
  await client.call("PUT /api/v1/printers/{printer}", { params: { printer: "attic" }, body: beside });
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["attic", "hall"] },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Exposé"), "amelie", "Exposé");
  await printJob(box.ready.ipp, buildCalibrationPdf("Devoir"), "amelie", "Devoir");
  await waitForPricedJobs(box, 2);
  const { page, picture, assertAccessible: accessible } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.getByLabel("Imprimante", { exact: true }).selectOption("hall");
  const essay = page.getByRole("article", { name: "Exposé" });
  await waitForAmount(essay.getByRole("button", { name: /Imprimer 3 pages à hall · 0,30/ }));
  await picture("portal-printer");

  // Make another printer cheaper. The box now proposes it first, but the user's choice stays.
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "cheap" },
    body: { mono: 100, color: 100 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "attic" },
    body: { ...beside, price: "cheap" },
  });
  await page.reload();
  await waitForAmount(essay.getByRole("button", { name: /Imprimer 3 pages à hall · 0,30/ }));

  // The page asks for another printer once the chosen one is removed.
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["attic"] },
  });
  await page
    .getByRole("button", { name: /à hall/ })
    .first()
    .waitFor({ state: "detached" });
  assert.equal(
    await page.getByRole("button", { name: /à attic/ }).count(),
    0,
    "no button says another printer by itself",
  );
  await picture("portal-printer-gone");
  await accessible();
  await client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "pull", printers: ["attic", "hall"] },
  });

  printer.jam(1);
  await essay.getByRole("button", { name: /à hall/ }).click();
  await untilEqual("the first side", () => printer.paper.length, 1);
  const stop = essay.getByRole("button", { name: "Arrêter l'impression" });
  await stop.waitFor();
  await picture("portal-printing");
  await stop.click();
  await page.getByText(/^(Arrêté après 1 page|Arrêt demandé à hall)/).waitFor();
  await picture("portal-stopped");
  await accessible();
  const [row] = await waitForEndedJobs(box, 1);
  assert.deepEqual([row?.printer, printer.paper.length], ["hall", 1]);
});

test("at the console a printing job has its own button to stop it", { skip, timeout }, async (t) => {
  const { box, printer } = await startHall(t);
  const number = await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  await waitForPricedJobs(box, 1);
  printer.jam(1);
  const job = { job: String(number) };
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: job,
    body: { printer: "hall" },
    once: "release-essay",
  });
  await untilEqual("the first page", async () => printer.paper.length, 1);
  const { page, picture, assertAccessible: accessible } = await openConsole(t, box);
  await openConsolePage(page, "Impressions");
  await page.getByRole("link", { name: "Essay" }).click();
  const stop = page.getByRole("button", { name: "Arrêter l'impression" });
  await stop.waitFor();
  await picture("console-printing");
  await accessible();
  await stop.click();
  await page.getByText(/^(Arrêté après 1 page|Arrêt demandé à hall)/).waitFor();
  await picture("console-stopped");
  const [row] = await waitForEndedJobs(box, 1);
  assert.equal(row?.impressions, 1);
});
