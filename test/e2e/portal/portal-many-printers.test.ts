// Tests that the portal's drop-downs of printers are searched when a queue has many.
import { test } from "node:test";
import type { Locator } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { sharePortal } from "../support/browser/portal-person.ts";
import { waitForPricedJobs } from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const shared = sharePortal({ size: "phone" });

test("the portal's printer list is searchable when long, for one job and for several", {
  skip,
  timeout,
}, async () => {
  const { box, printer, page, picture } = await shared();
  const socket = { socketPath: `${box.data}/quoin.sock` };
  const printers = Array.from({ length: 45 }, (_, n) => `room-${n}`);
  for (const name of printers) await mustRequest(socket, `PUT printers/${name}`, { uri: printer.uri });
  await mustRequest(socket, "PUT queues/school", { mode: "pull", printers });
  const titles = ["Un", "Deux"];
  for (const title of titles) await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  // The queue no longer has this printer, so each job offers the others.
  await page.goto(new URL("/?printer=hall", box.ready.http).href);
  const choose = async (within: Locator, name: string): Promise<void> => {
    const field = within.getByLabel("Imprimer où").and(page.locator("input"));
    await field.click();
    await field.fill(name.slice(0, -1));
    await picture(`portal-search-${name}`);
    await page.getByRole("option", { name }).click();
    await within.getByRole("button", { name }).waitFor();
  };
  await choose(page.getByRole("article", { name: "Deux" }), "room-44");
  for (const title of titles) await page.getByLabel(`Choisir ${title}`, { exact: true }).check();
  await choose(page.getByRole("region", { name: /^2 / }), "room-33");
});
