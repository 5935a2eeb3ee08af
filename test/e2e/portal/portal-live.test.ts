// Tests that the portal misses no change of the box.
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { startHall, waitForPricedJobs } from "../support/hall.ts";

test("the portal shows a job that arrived while its first list was on the way", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page.goto("about:blank");
  await page.route(
    /\/api\/v1\/me\/jobs/,
    async (route) => {
      const response = await route.fetch();
      await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
      await waitForPricedJobs(box, 1);
      await systemClock.sleep(3_000); // a slow network: the news of the job overtakes the empty list
      await route.fulfill({ response });
    },
    { times: 1 },
  );
  await page.goto(box.ready.http);
  await page.getByText("Essay").waitFor();
});
