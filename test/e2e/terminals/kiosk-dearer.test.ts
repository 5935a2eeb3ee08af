// Tests automatic release at a printer that is more expensive than another. The terminal's screen asks before
// printing, and says that tapping the card a second time confirms.
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { readingMs, sameCardMs } from "#terminals/states-and-timeouts.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");

test("automatic release waits for a second card tap if the user's jobs would be cheaper at another printer", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  const { client, ready } = box;
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "dear" },
    body: { mono: 1_000, color: 4_000 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "upstairs" },
    body: { uri: printer.uri },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri, price: "dear" },
  });
  const body = { mode: "pull" as const, printers: ["hall", "upstairs"], trustedComputers: ["127.0.0.1"] };
  await client.call("PUT /api/v1/queues/{queue}", { params: { queue: "school" }, body });
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { release: "automatic" },
  });
  const visits = [
    { size: { width: 480, height: 320 }, titles: ["Rapport"], all: 1 },
    { size: { width: 800, height: 480 }, titles: ["Annexe", "Plan"], all: 3 },
    { size: { width: 390, height: 844 }, titles: ["Lettre"], all: 4 },
  ] as const;
  const { page, shows, resize, card } = await openKioskScreen(t, box, { size: visits[0].size });
  for (const { size, titles, all } of isSweep ? visits : visits.slice(0, 2)) {
    await resize(size);
    for (const title of titles) await printJob(ready.ipp, buildCalibrationPdf(title), "amelie", title);
    await waitForPricedJobs(box, titles.length);
    await card();
    await page.getByText("Imprimer ? Repassez votre carte.").waitFor();
    await shows(titles.length > 1 ? "2 documents à imprimer" : titles[0], `dearer-${size.width}`);
    // Wait before tapping the card again. An earlier tap would be taken for the card still lying on the
    // reader, or would come before the user could have read the prompt.
    await systemClock.sleep(Math.max(sameCardMs, readingMs));
    await card();
    await waitForEndedJobs(box, all);
    await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  }
});
