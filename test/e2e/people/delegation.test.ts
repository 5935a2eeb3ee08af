// Tests an assistant printing another user's documents: at a text terminal, at the touch screen, and in the
// portal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { hallConfig, printJob, type TestBox } from "../support/box-process.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { password, submitSignIn } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { openPortalAsAmelie, tab } from "../support/browser/portal-person.ts";
import {
  fetchHeldJobs,
  fetchUser,
  pressKeys,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const words = (key: Key): string => fill("fr", key, {});
const tomorrow = (): string => new Date(Date.now() + 24 * 60 * 60_000).toISOString().slice(0, 10);

/** Returns next Friday, the delegation's last day, and the seconds until noon on Saturday. */
function nextFriday(now: Date): { readonly friday: string; readonly toSaturdayS: number } {
  const noon = new Date(now);
  noon.setHours(12, 0, 0, 0);
  const daysTo = (5 - now.getDay() + 7) % 7;
  const dayMs = 24 * 60 * 60_000;
  const friday = noon.getTime() + daysTo * dayMs;
  return {
    friday: new Date(friday).toISOString().slice(0, 10),
    toSaturdayS: Math.ceil((friday + dayMs - now.getTime()) / 1000),
  };
}

/** Adds Odile, with a card and no credit. */
async function addOdile(box: TestBox): Promise<void> {
  const params = { login: "odile" };
  await box.client.call("POST /api/v1/users", { body: { login: "odile", name: "Odile Marchand" } });
  await box.client.call("POST /api/v1/users/{login}/cards", { params, body: { number: "0D11E0" } });
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
}

/** Adds Odile, and lets her print Amélie's documents. */
async function addAssistant(box: TestBox): Promise<void> {
  await addOdile(box);
  await box.quoin("delegation", "add", "amelie", "odile", "--until", tomorrow());
}

test("a delegate's card shows the owner's jobs, and the owner pays", async (t) => {
  const { box } = await startHall(t);
  await addAssistant(box);
  await printJob(box.ready.ipp, buildCalibrationPdf("Contract"), "amelie", "Contract");
  await waitForPricedJobs(box, 1);
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /Amélie.* · Contract.*0\.30/);
  await pressKeys(box, "1##");
  const [row] = await waitForEndedJobs(box);
  const odile = { kind: "user", name: "odile", user: (await fetchUser(box, "odile")).id };
  assert.deepEqual([row?.login, row?.by, row?.charged], ["amelie", odile, 3_000]);
  assert.deepEqual([(await fetchUser(box)).balance, (await fetchUser(box, "odile")).balance], [47_000, 0]);
  await box.quoin("delegation", "remove", "amelie", "odile");
  await printJob(box.ready.ipp, buildCalibrationPdf("Contract"), "amelie", "Letter");
  await waitForPricedJobs(box, 1);
  await pressKeys(box, "***");
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /Nothing to print|No documents?/i);
});

test("a delegate sees no title that its owner hides, and the owner learns who printed", async (t) => {
  const { box } = await startHall(t);
  await addAssistant(box);
  const params = { login: "amelie" };
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { titlesHidden: true } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Merger"), "amelie", "Merger");
  const [job] = await waitForPricedJobs(box, 1);
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  assert.doesNotMatch(await waitForScreen(box, /Amélie.* · M/), /Merger/);
  await pressKeys(box, "1##");
  await waitForEndedJobs(box);
  const ended = await box.client.call("GET /api/v1/jobs/{job}", { params: { job: job?.id ?? "" } });
  assert.deepEqual([ended.title, ended.releasedBy], ["Merger", "Odile Marchand"]);
});

test("an assistant can be named without a last day, and a wrong day is called by its name", async (t) => {
  const { box } = await startHall(t);
  await addOdile(box);
  const params = { login: "amelie", to: "odile" };
  const give = (body: { until?: string }) =>
    box.client.call("PUT /api/v1/users/{login}/delegations/{to}", { params, body });
  await assert.rejects(give({ until: "2001-01-01" }), /last day/);
  assert.partialDeepStrictEqual((await give({})).given, [{ login: "odile", endless: true }]);
  await printJob(box.ready.ipp, buildCalibrationPdf("Contract"), "amelie", "Contract");
  await waitForPricedJobs(box, 1);
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /Amélie.* · Contract/);
});

/** Signs a user in, and returns helpers that act on their own page. */
async function asThemselves(box: TestBox, login: string) {
  await box.client.call("PUT /api/v1/users/{login}/password", { params: { login }, body: { password } });
  const headers = { "content-type": "application/json" };
  const session = await fetch(`${box.ready.http}/api/v1/session`, {
    method: "POST",
    headers,
    body: JSON.stringify({ login, password }),
  });
  const { csrf } = (await session.json()) as { csrf: string };
  const cookie = session.headers.getSetCookie().map((each) => each.replace(/;.*/, ""));
  return async (method: string, path: string, body: object): Promise<number> => {
    const shown = {
      ...headers,
      "idempotency-key": crypto.randomUUID(),
      cookie: cookie.join("; "),
      "quoin-csrf": csrf,
    };
    return (await fetch(`${box.ready.http}${path}`, { method, headers: shown, body: JSON.stringify(body) }))
      .status;
  };
}

test("a delegate can print the owner's non-private jobs until the delegation's last day", {
  skip: needs("faketime"),
}, async (t) => {
  const clock = await createJumpingClock(t);
  const config = `${hallConfig}spool:\n  holdHours: 500\n`;
  const { box } = await startHallInOwnProcess(t, { box: { env: clock.env, config } });
  await addOdile(box);
  for (const title of ["One", "Two", "Three", "Four", "Salary"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 5);
  const byTitle = async (title: string) =>
    (await fetchHeldJobs(box)).find((job) => job.title === title) ?? assert.fail(title);
  const salary = await byTitle("Salary");
  const { friday, toSaturdayS } = nextFriday(new Date());
  const amelie = await asThemselves(box, "amelie");
  assert.equal(await amelie("PUT", "/api/v1/me/delegations/odile", { until: friday }), 200);
  assert.equal(await amelie("PATCH", `/api/v1/me/jobs/${salary.id}`, { confidential: true }), 200);

  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  const list = await waitForScreen(box, /Four/);
  assert.deepEqual(
    ["One", "Two", "Three", "Salary"].map((title) => list.includes(title)),
    [true, true, true, false],
  );
  // The newest job comes first in the list.
  await pressKeys(box, "123##");
  const rows = await waitForEndedJobs(box, 3);
  assert.deepEqual(
    new Set(rows.map(({ login, by }) => `${login} by ${by.name}`)),
    new Set(["amelie by odile"]),
  );
  assert.deepEqual([(await fetchUser(box)).balance, (await fetchUser(box, "odile")).balance], [41_000, 0]);
  const release = async ({ id, price }: typeof salary): Promise<number> =>
    (await asThemselves(box, "odile"))("POST", `/api/v1/me/jobs/${id}/release`, {
      printer: "hall",
      shown: price,
    });
  assert.equal(await release(salary), 404, "nor on her own page");
  await pressKeys(box, "***");

  await clock.forward(box, toSaturdayS);
  assert.equal(await release(await byTitle("One")), 404);
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /Nothing to print|No documents?/i);
  assert.deepEqual((await fetchHeldJobs(box)).map(({ title }) => title).sort(), ["One", "•••"]);
  assert.equal((await fetchUser(box)).balance, 41_000);
});

test("at the terminal an operator can see and print another user's job with card and PIN, but not with the card alone", async (t) => {
  const { box } = await startHall(t);
  await addOdile(box);
  const params = { login: "odile" };
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { roles: ["operator"] } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Contract"), "amelie", "Contract");
  await waitForPricedJobs(box, 1);
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /Nothing to print|No documents?/i);
  await pressKeys(box, "***");
  await box.client.call("PUT /api/v1/users/{login}/pin", { params, body: { pin: "4321" } });
  await box.quoin("sim", "card", "0D11E0", "--terminal", "hall");
  await waitForScreen(box, /PIN/);
  await pressKeys(box, "4321#");
  await waitForScreen(box, /Amélie.* · Contract/);
  await pressKeys(box, "1##");
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.login, row?.by.kind, row?.by.name], ["amelie", "user", "odile"]);
});

test("the touch screen and the portal list delegated jobs under their owner's name", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await addAssistant(box);
  for (const title of ["Contrat", "Lettre"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  const kiosk = await openKioskScreen(t, box, { size: { width: 1280, height: 800 } });
  await kiosk.card("0D11E0");
  await kiosk.shows("2 documents à imprimer", "delegation");
  await kiosk.page.getByText(/Amélie.* · Contrat/).waitFor();
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openWindow(t, await openBrowser(t), {
    size: { width: 390, height: 844 },
  });
  await page.goto(box.ready.http);
  await submitSignIn(page, "odile");
  await page.getByRole("heading", { name: /^Documents d'Amélie/ }).waitFor();
  await picture("portal-delegation");
  await accessible();
  await page
    .getByRole("article", { name: "Contrat" })
    .getByRole("button", { name: /^Imprimer/ })
    .click();
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.title, row?.login, row?.by.name], ["Contrat", "amelie", "odile"]);
  await page
    .getByRole("navigation")
    .getByRole("link", { name: words("portal.account") })
    .click();
  await page.getByRole("heading", { name: words("delegation.title") }).click();
  await page.getByText(/Vous pouvez imprimer les documents d'Amélie/).waitFor();
  await picture("portal-delegation-account", true);
  const owner = await openPortalAsAmelie(t, box, { size: "phone" });
  await tab(owner.page, "portal.history").click();
  await owner.page.getByText(/3 pages · Imprimé par Odile Marchand/).waitFor();
  await owner.picture("portal-printed-by");
});
