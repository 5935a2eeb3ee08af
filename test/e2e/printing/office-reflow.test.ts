// Tests that a person learns before paying that a Word document will not look as it did on their screen.
import assert from "node:assert/strict";
import { test } from "node:test";
import { wordDocument, wordLine } from "#test/fixtures/office-bytes.ts";
import { machineSandbox } from "#test/setup/sandbox.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { pressKeys, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip =
  needs("window", "soffice", "gs") ||
  ((await machineSandbox()).bubblewrap ? false : "needs a machine where bubblewrap works");
const notice = /indique 2\spages\. Ici, il en fait 1\. Une police est remplacée.*envoyez un PDF/;

test("the portal and the terminal name another number of pages and a replaced font beside the price", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const letter = wordDocument(wordLine("Chers parents,", "Segoe Script"), 2);
  await printJob(box.ready.ipp, letter, "amelie", "Lettre", [], "application/octet-stream");
  await waitForPricedJobs(box, 1);

  const { page, picture } = await openPortalAsAmelie(t, box, {});
  for (const size of [sizes.phone, sizes.desk]) {
    await page.setViewportSize(size);
    await page.getByText(notice).waitFor();
    await picture(`reflow-portal-${size.width}`);
  }

  const screen = await openKioskScreen(t, box, { size: { width: 480, height: 320 } });
  await screen.card();
  await screen.waitForElement(screen.page.getByText(notice));
  await screen.picture("reflow-terminal");
  await pressKeys(box, "##");
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 500);
});
