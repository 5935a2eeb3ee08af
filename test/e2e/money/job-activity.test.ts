// Tests that a job's activity is shown and can be changed before printing, in the portal, the console and at a
// terminal, and that the printed job then moves to any activity with its pages and its cost.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { fetchEndedJobs, printJob } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { addAdministrator, params } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { shareConsole, withPreparation } from "../support/browser/shared-console.ts";
import {
  fetchHeldJobs,
  pressKeys,
  shareHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const skip = needs("window");
const titles = [
  "Bibliothèque",
  "Crèche",
  "Halle",
  "Hôtel",
  "Logements",
  "Mairie",
  "Passerelle",
  "Salle de sport",
];
/** The codes are 2401 to 2408. Only the last has a budget, and is not on the first page of a picker. */
const shared = withPreparation(shareHall(), async ({ box }) => {
  await addAdministrator(box);
  for (const [n, title] of titles.entries()) {
    const body = { title, code: `240${n + 1}`, client: "Ville de Sorlac", closed: title === "Halle" };
    await box.client.call("PUT /api/v1/activities/{name}", { params: { name: body.code }, body });
  }
  const budget = { kind: "activity", name: "2408" } as const;
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params: budget, body: { pays: true } });
  await box.quoin("budget", "allocate", "activity:2408", "2.00", "--reason", "this year");
  for (const login of ["amelie", params.login])
    await box.client.call("PATCH /api/v1/users/{login}", {
      params: { login },
      body: { activities: ["*"], asksActivity: true, limited: false },
    });
});
const consoleOn = shareConsole(shared);

async function send(login: string): Promise<string> {
  const { box } = await shared();
  await printJob(box.ready.ipp, await pagesPdf([{ kind: "text" }, { kind: "text" }]), login, "Coupes");
  return (await waitForPricedJobs(box, 1))[0]?.id ?? "";
}

const readChosen = async () => (await fetchHeldJobs((await shared()).box))[0]?.chosenActivity?.label;

test("the portal shows the activity of a waiting document, and its owner changes it", {
  skip,
  timeout,
}, async () => {
  const job = await send(params.login);
  const { page, picture } = await consoleOn("/my", "phone");
  const field = page.getByRole("combobox", { name: say("fr", "job.activity.ask") });
  for (const label of ["2401 · Bibliothèque", "2402 · Crèche"]) {
    await field.click();
    await field.fill(label.slice(0, 4));
    await page.getByRole("option", { name: label }).click();
    await untilEqual("the chosen activity", readChosen, label);
    await page.getByRole("button", { name: /^Imprimer/ }).waitFor();
    await untilEqual("the field", () => field.inputValue(), label);
  }
  await picture("waiting-activity");
  await (await shared()).box.client.call("DELETE /api/v1/jobs/{job}", { params: { job }, query: {} });
});

test("a job changes its activity in the console and at a terminal, and moves to any after it is printed", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const job = await send("amelie");
  const { page, picture, assertAccessible } = await consoleOn(`/admin/jobs?open=${job}`);
  await page.getByRole("button", { name: say("fr", "acts.job.other-activity") }).click();
  await page.getByRole("radio", { name: /Logements/ }).check();
  await picture("waiting-activity-change");
  await page.getByRole("button", { name: say("fr", "acts.job.other-activity") }).click();
  await untilEqual("the chosen activity", readChosen, "2405 · Logements");

  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /Coupes.*0\.10/);
  await pressKeys(box, "#");
  const [, keys = ""] =
    /(9(?: 6)?) Activity 2405 · Logements/.exec(await waitForScreen(box, /Activity 2405/)) ?? [];
  await pressKeys(box, keys.replace(" ", ""));
  await waitForScreen(box, /What is .* for\?.* 2 2401/);
  const readActivity = async () => {
    await pressKeys(box, "2");
    return (await box.client.call("GET /api/v1/jobs/{job}", { params: { job } })).activity;
  };
  await untilEqual("the answer", readActivity, "2401");
  await waitForEndedJobs(box, 2);

  const readCosts = async (by: "activity" | "department") => {
    const { rows } = await box.client.call("GET /api/v1/reports/{report}", {
      params: { report: "costs" },
      query: { by },
    });
    return rows.flatMap(({ key, values: [cost, , , pages] }) =>
      cost || pages ? `${key} ${cost} ${pages}` : [],
    );
  };
  for (const [search, name, payer, size] of [
    ["hall", "2403", "", "phone"],
    ["sport", "2408", "activity:2408", "desk"],
  ] as const) {
    await consoleOn(`/admin/jobs/ended?open=${job}`, size);
    await page.getByRole("button", { name: say("fr", "move.activity.open") }).click();
    const form = page.getByRole("form", { name: /^Déplacer/ });
    await form.getByRole("searchbox").fill(search);
    await form.getByRole("radio", { name: new RegExp(name) }).check();
    await waitForAmount(form.getByText(/0,10.*→.*0,00/));
    await waitForAmount(form.getByText(/0,00.*→.*0,10/));
    await picture(`move-${size}`);
    await assertAccessible();
    await form.getByRole("button", { name: /^Déplacer 2 pages/ }).click();
    await form.waitFor({ state: "detached" });
    assert.deepEqual(
      [await readCosts("activity"), await readCosts("department")],
      [[`${name} 1000 2`], [`${payer} 1000 2`]],
    );
    const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { ended: "true", activity: name } });
    assert.partialDeepStrictEqual(jobs, [{ id: job, activity: name, title: "Coupes" }]);
  }

  await box.quoin("job", "release", await send("amelie"), "--printer", "hall", "--activity", "2402");
  await waitForEndedJobs(box, 3);
  await consoleOn("/admin/reports/show/costs");
  await page.getByRole("columnheader", { name: say("fr", "report.column.paid-by-people") }).waitFor();
  await picture("costs-by-payer");
  await page.getByRole("link", { name: /Salle de sport/ }).click();
  await untilEqual(
    "the jobs behind the budget's row",
    () => page.getByRole("row", { name: /Coupes/ }).count(),
    1,
  );
});

test("a screen asks for every document's activity before any prints, and takes a typed number as a code", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  const before = (await fetchEndedJobs(box)).length;
  for (const title of ["Plans", "Façades", "Détails"])
    await printJob(box.ready.ipp, await pagesPdf([{ kind: "text" }]), "amelie", title);
  await waitForPricedJobs(box, 3);
  const { page, shows, resize, card, press } = await openKioskScreen(t, box, {
    size: { width: 1280, height: 800 },
  });
  await card();
  await waitForScreen(box, /Détails.*0\.05/);
  await pressKeys(box, "0##");
  await page.getByRole("heading", { name: /Plans/ }).waitFor();
  await page.getByRole("button", { name: /2406/ }).waitFor();
  await page.keyboard.type("2406\n");
  await waitForScreen(box, /for\?\s+1 2406/);
  await press(/2406/);
  await shows(/Façades/, "same-activity");
  await resize({ width: 390, height: 844 });
  await shows(/Façades/, "same-activity-phone");
  assert.equal((await fetchEndedJobs(box)).length, before);
  await untilEqual(
    "the end of the questions",
    async () => {
      await pressKeys(box, "#");
      return (await fetchHeldJobs(box)).length;
    },
    0,
  );
  await waitForEndedJobs(box, before + 3);
  const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { ended: "true", activity: "2406" } });
  assert.equal(jobs.length, 3);
});

test("a job that its owner paid by mistake goes to the establishment, and a typed amount comes off it", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const before = (await fetchEndedJobs(box)).length;
  const job = await send("amelie");
  await box.quoin("job", "release", job, "--printer", "hall", "--activity", "2407");
  await waitForEndedJobs(box, before + 1);
  await box.client.call("PUT /api/v1/payers/{kind}/{name}", {
    params: { kind: "user", name: "amelie" },
    body: { pays: "establishment" },
  });
  const { page, picture } = await consoleOn(`/admin/jobs/ended?open=${job}`);
  await page.getByRole("button", { name: say("fr", "move.open") }).click();
  await page.getByRole("radio", { name: /établissement/i }).check();
  await picture("move-to-establishment");
  await page.getByRole("button", { name: /^Réimputer 0,10/ }).click();
  await page.getByText(/réimputé/).waitFor();
  await page.getByLabel(say("fr", "refunds.decide.pages")).fill("1");
  await waitForAmount(page.getByRole("button", { name: /^Rembourser 0,05/ }));
  await page.getByLabel(say("fr", "admin.job.refund.amount")).fill("0,07");
  await page.getByLabel(say("fr", "admin.credit.reason")).fill("Feuille déchirée");
  await picture("refund-to-establishment");
  await page.getByRole("button", { name: /^Rembourser 0,07/ }).click();
  const readCost = async () => {
    const query = { by: "activity", activity: "2407" } as const;
    const report = await box.client.call("GET /api/v1/reports/{report}", {
      params: { report: "costs" },
      query,
    });
    return report.total.values[0];
  };
  await untilEqual("the activity's cost", readCost, 300);
  assert.equal((await box.client.call("GET /api/v1/jobs/{job}", { params: { job } })).takenOff, 700);
});
