// Tests what the owner and the operator read when a printer prints nothing, or keeps a job waiting.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { passDeviceTime, skipTimeDuring } from "#test/fakes/device-time.ts";
import { type MisbehavingPrinter, startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { furnishBox, printJob, removeDirectory, type TestBox, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import {
  pressKeys,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { startHostedBox } from "../support/hosted-box.ts";

const skip = needs("chromium-headless-shell");
const wide = { width: 1280, height: 800 };
const narrow = { width: 390, height: 844 };

async function startCalibratedHall(t: TestContext): Promise<{ box: TestBox; printer: MisbehavingPrinter }> {
  const pace = { firstPrintMs: 200, sideMs: 20, duplexSideMs: 20 };
  const [box, printer] = await Promise.all([startHostedBox(), startMisbehavingPrinter({ pace })]);
  t.after(async () => {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnishBox(box, printer.uri);
  const params = { printer: "hall" };
  await skipTimeDuring(box.client.call("POST /api/v1/printers/{printer}/calibration", { params }));
  return { box, printer };
}

async function listFailureFindings(box: TestBox): Promise<string[]> {
  const { findings } = await box.client.call("GET /api/v1/findings");
  return findings.flatMap(({ code, sentence }) => (code === "printer-fails" ? sentence : []));
}

test("a printer that cancels every job is explained on the page, at the terminal, and twice to the operator", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startCalibratedHall(t);
  printer.setHabits(["cancels-by-itself"]);
  const job = String(await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay"));
  await waitForPricedJobs(box, 1);

  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  const card = page.getByRole("article", { name: "Essay" });
  await card.getByRole("button", { name: /^Imprimer/ }).click();
  await card.getByText(/Rien n'est sorti à hall.*annulée sur l'imprimante.*Rien n'a été débité/).waitFor();
  await page.getByText(/en cours d'impression à hall/).waitFor({ state: "hidden", timeout: 5_000 });
  await picture("portal-not-printed-390");
  await page.setViewportSize(wide);
  await picture("portal-not-printed-1280");
  assert.deepEqual(await listFailureFindings(box), []);

  const kiosk = await openKioskScreen(t, box, { size: wide });
  await kiosk.card();
  await kiosk.showsAgain(/Essay.*Rien n'est sorti à hall/, "not-printed-message-1280");
  await kiosk.resize(narrow);
  await kiosk.showsAgain(/Essay.*Rien n'est sorti à hall/, "not-printed-message-390");
  await kiosk.press("Continuer");
  await waitForScreen(box, /to print.*0\.\d\d/);
  await pressKeys(box, "0##");
  await waitForScreen(box, /hall: the print was cancelled at the printer/);
  await kiosk.showsAgain(/Rien n'a été imprimé/, "not-printed-390");
  await kiosk.resize(wide);
  await kiosk.showsAgain(/Rien n'a été imprimé/, "not-printed-1280");
  const finding = await until("the finding", async () => (await listFailureFindings(box))[0]);
  assert.equal(finding, "The last prints at hall failed: the print was cancelled at the printer.");

  printer.setHabits([]);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job },
    body: { printer: "hall" },
    once: "third-release",
  });
  await waitForEndedJobs(box);
  await untilEqual("the findings", async () => (await listFailureFindings(box)).length, 0);
});

test("the page says why a job stands at the printer, and why the next one waits", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startHall(t);
  for (const title of ["Un", "Deux"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  printer.jam(1);
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  const [first, second] = [
    page.getByRole("article", { name: "Un", exact: true }),
    page.getByRole("article", { name: "Deux" }),
  ];
  await first.getByRole("button", { name: /^Imprimer/ }).click();
  await first.getByText(/L'imprimante s'est arrêtée.*bourrage/).waitFor();
  await second.getByRole("button", { name: /^Imprimer/ }).click();
  await second.getByText(/bourrage.*le document précédent/).waitFor();
  assert.equal(await page.getByRole("button", { name: /^Imprimer/ }).count(), 0);
  await picture("portal-waits-390");
  await page.setViewportSize(wide);
  await picture("portal-waits-1280");
  printer.resume();
  await waitForEndedJobs(box, 2);
});

test("a job that the printer holds is shown as waiting, and one that came out on one side says so", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await startCalibratedHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  await waitForPricedJobs(box, 1);
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  const card = page.getByRole("article", { name: "Essay" });
  await card.getByRole("button", { name: "Options d'impression" }).click();
  await card.getByRole("combobox", { name: say("fr", "portal.sides") }).click();
  await Promise.all([
    page.waitForResponse((answer) => answer.request().method() === "PATCH"),
    page.getByRole("option", { name: say("fr", "portal.two-sided"), exact: true }).click(),
  ]);
  printer.setHabits(["holds-a-job", "ignores-sides-admitting-it"]);

  const kiosk = await openKioskScreen(t, box, { size: wide });
  await releaseWithCard(box);
  await until("the printer to hold it", async () => printer.jobs.find(({ state }) => state === "held"));
  await passDeviceTime(10_000);
  await kiosk.showsAgain("L'impression attend", "held-1280");
  await kiosk.resize(narrow);
  await kiosk.showsAgain("L'impression attend", "held-390");
  await card.getByText(/En attente de l'imprimante.*elle retient le document/).waitFor();
  await picture("portal-held-390");

  printer.releaseHeld();
  await kiosk.showsAgain("Imprimé, mais pas comme demandé", "one-sided-390");
  await kiosk.resize(wide);
  await kiosk.showsAgain("Imprimé, mais pas comme demandé", "one-sided-1280");
  await tab(page, "portal.history").click();
  await page.getByText("Essay", { exact: true }).first().click();
  await page.getByText(/Imprimante.*elle n'a imprimé qu'en recto/).waitFor();
  await picture("portal-one-sided-390");
});
