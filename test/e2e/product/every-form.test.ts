// Finds every form of the portal, the visitors' pages and the console, and types right and wrong values into it. A
// mistake must stand at its field in plain words, and what was typed must survive Back, a reload and a refusal.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { goTo } from "#test/e2e/support/browser/in-page.mjs";
import { administratorLogins } from "#test/manual/school.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { loadConsolePages } from "#test/webui/console-pages.ts";
import { openBrowser, openWindow, password, signInDirectly } from "../support/browser/browser.ts";
import { FormTrial } from "../support/browser/form-trial.ts";
import { apiReference, walkPages } from "../support/browser/page-walk.ts";
import { openCheckedSchool } from "../support/checked-school.ts";

const options = { skip: needs("chromium-headless-shell"), timeout: 3_600_000 };
const phone = { width: 360, height: 640 };

/** Starts the school with the services that bring forms. */
async function prepare(t: TestContext) {
  const [browser, { box }] = await Promise.all([openBrowser(t), openCheckedSchool(t)]);
  const call = (route: string, body?: object) =>
    mustRequest({ socketPath: `${box.data}/quoin.sock` }, route, body);
  await call("PUT transfers", { open: true });
  await call("PUT print-room", { open: true, papers: [], bindings: [] });
  const signIn = async (login: string, size: "desk" | typeof phone) => {
    await call(`PUT users/${login}/password`, { password });
    const window = await openWindow(t, browser, { language: "en", size });
    const { request } = window.page;
    await signInDirectly(window, box, login);
    const { csrf } = await (await request.get(`${box.ready.http}/api/v1/session`)).json();
    const headers = { "quoin-csrf": csrf, origin: box.ready.http };
    await request.patch(`${box.ready.http}/api/v1/me`, { data: { language: "en" }, headers });
    return window.page;
  };
  return { browser, origin: box.ready.http, signIn };
}

function conclude(t: TestContext, trials: readonly FormTrial[], leastForms: number): void {
  const tried = trials.flatMap((trial) => [...trial.tried]);
  t.diagnostic(`${tried.length} forms: ${tried.join("; ")}`);
  assert.deepEqual(
    trials.flatMap(({ findings }) => [...findings]),
    [],
  );
  assert.ok(tried.length >= leastForms, `only ${tried.length} forms were found`);
}

test(
  "the forms of the portal and of visitors show each mistake at its field, and lose nothing",
  options,
  async (t) => {
    const { browser, origin, signIn } = await prepare(t);
    const page = await signIn("amelie", phone);
    const trial = await FormTrial.start(page, "/my/device");
    await page.goto(origin);
    await page.locator("main").waitFor();
    const { jobs } = await (await page.request.get(`${origin}/api/v1/me/jobs`)).json();
    for await (const address of walkPages(page, ["/", `/my/order/${jobs[0]?.id}`], trial.settle))
      await trial.tryPage(address);

    const { page: guest } = await openWindow(t, browser, { language: "en", size: phone });
    await guest.goto(`${origin}/guest`);
    const file = {
      name: "CV.pdf",
      mimeType: "application/pdf",
      buffer: Buffer.from(buildCalibrationPdf("CV")),
    };
    await guest.locator("input[type=file]").first().setInputFiles(file);
    await guest.getByText("CV.pdf").first().waitFor();
    const visit = await FormTrial.start(guest, "/guest");
    await guest.reload();
    await visit.settle();
    await visit.tryPage("/guest");
    conclude(t, [trial, visit], 6);
  },
);

/** A page whose forms move money. A sweep goes through all others too. */
const deskPage = "/admin/accounts/amelie";

test("the forms of the console show each mistake at its field, and lose nothing", options, async (t) => {
  const { origin, signIn } = await prepare(t);
  const page = await signIn(administratorLogins.en, "desk");
  const trial = await FormTrial.start(page, "/admin/no-such-page");
  await page.goto(`${origin}/admin`);
  await page.locator("main").waitFor();
  if (isSweep) {
    const { pages } = await loadConsolePages();
    const starts = pages.map(({ at }) => at);
    for await (const address of walkPages(page, starts, trial.settle))
      if (address !== apiReference) await trial.tryPage(address);
  } else {
    await page.evaluate(goTo, deskPage);
    await trial.settle();
    await trial.tryPage(deskPage);
  }
  conclude(t, [trial], isSweep ? 30 : 2);
});
