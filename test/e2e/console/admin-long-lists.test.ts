// Tests the console's pages with lists that are too long to show whole: they are searched, or folded.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { shareConsole, withPreparation } from "../support/browser/shared-console.ts";
import { shareHall } from "../support/hall.ts";
import { readPrintedText } from "../support/on-paper.ts";

const skip = needs("chromium-headless-shell", "pdftoppm");
const words = (key: Key, values = {}): string => fill("fr", key, values);
const printers = Array.from({ length: 45 }, (_, n) => `room-${n}`);

const hall = shareHall();
const consoleOn = shareConsole(
  withPreparation(hall, async ({ box, printer }) => {
    const socket = { socketPath: `${box.data}/quoin.sock` };
    for (const name of printers) await mustRequest(socket, `PUT printers/${name}`, { uri: printer.uri });
    await mustRequest(socket, "PUT groups/choir", {});
    await mustRequest(socket, "PUT rights/choir", { ticks: { print: true }, printers });
    const rules = Array.from({ length: 25 }, (_, n) => ({
      id: `rule-${n}`,
      title: `Mémo ${n}`,
      when: { pagesOver: 5 },
      action: { do: "black" },
    }));
    await mustRequest(socket, "PUT rules", { rules });
  }),
);

test("the console searches a long list of rules, and removing one keeps the others", {
  skip,
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin/rules");
  const name = "Mémo 17";
  await page.getByLabel(words("table.filter")).fill("memo 17");
  assert.equal(await page.getByRole("switch").count(), 1);
  assert.ok(await page.getByLabel(words("rule.down", { name })).isDisabled());
  await page.getByLabel(words("rule.remove", { name })).click();
  await page.getByRole("main").getByText(words("table.none")).waitFor();
  await page.getByLabel(words("table.filter")).clear();
  assert.equal(await page.getByRole("switch").count(), 24);
});

test("in the console, a change affecting many printers is shown collapsed until the user expands it", {
  skip,
  timeout,
}, async () => {
  const { page, assertAccessible } = await consoleOn("/admin/limit-changes");
  const entry = page.getByRole("listitem").filter({ hasText: "choir" }).filter({ hasText: "room-0" });
  await entry.waitFor();
  assert.equal(await entry.getByText("room-20").count(), 0);
  await assertAccessible();
  await entry.getByRole("button").click();
  await entry.getByText("room-20").waitFor();
});

test("the console's copier form lets the linked printer be searched in a long list, and unset", {
  skip,
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin/devices?add=copier");
  const field = page.getByLabel(words("admin.copier.machine")).and(page.locator("input"));
  for (const name of ["room-44", words("admin.copier.machine.none")]) {
    await field.click();
    await field.fill(name.slice(-2));
    await page.getByRole("option", { name }).click();
    await field.blur();
    assert.equal(await field.inputValue(), name);
  }
});

test("a long report shows all its rows on request and on paper", { skip, timeout }, async () => {
  const { page } = await consoleOn("/admin/reports/show/rarely-used");
  await page.route("**/api/v1/reports/rarely-used?*", async (route) => {
    const report = await (await route.fetch()).json();
    const rows = Array.from({ length: 210 }, (_, n) => ({ ...report.rows[0], name: `Salle ${n}` }));
    await route.fulfill({ json: { ...report, rows } });
  });
  const openReport = async (): Promise<void> => {
    await page.reload();
    await page.getByText(words("table.shown", { n: 200, total: 210 })).waitFor();
  };
  await openReport();
  await page.getByRole("button", { name: words("page.more") }).click();
  await page.getByText("Salle 209").waitFor();
  await openReport();
  assert.match(await readPrintedText(page, "long-report-on-paper"), /Salle\s+209/);
  await page.unrouteAll({ behavior: "wait" });
});

test("the home page combines many uncalibrated printers into one task", { skip, timeout }, async () => {
  const { page, assertAccessible } = await consoleOn("/admin");
  await page.getByRole("list", { name: words("admin.home.needs") }).waitFor();
  for (const more of await page.getByRole("button", { name: /^Voir (l.autre|les \d+ autres)/ }).all())
    await more.click();
  const line = page.getByRole("listitem").filter({ hasText: "pas étalonnée" });
  await line.getByText("45 cas semblables").waitFor();
  await line.getByRole("button").click();
  await line.getByRole("button", { name: words("page.more") }).click();
  assert.equal(await line.first().getByRole("link").count(), 46);
  await assertAccessible();
});

test("the console's button to lift another group's ban on colour lifts it, even if the search filter hides that group", {
  skip,
  timeout,
}, async () => {
  const socket = { socketPath: `${(await hall()).box.data}/quoin.sock` };
  for (let n = 10; n < 40; n++) await mustRequest(socket, `PUT groups/team-${n}`, {});
  await mustRequest(socket, "PATCH users/amelie", { groups: ["team-38", "team-39"] });
  await mustRequest(socket, "PUT rights/team-38", { ticks: { print: true, "print-color": true } });
  await mustRequest(socket, "PUT rights/team-39", { ticks: { print: true, "print-color": "never" } });
  const { page } = await consoleOn("/admin/who-may-what");
  await page.getByLabel(words("may.search")).fill("team-38");
  await page.getByRole("article", { name: "team-39" }).waitFor({ state: "detached" });
  const mend = page.getByRole("article", { name: "team-38" }).getByText(words("may.mend.allow", { n: 1 }));
  await mend.click();
  assert.equal(await page.getByRole("article").count(), 2);
  await page.getByRole("dialog").locator("[type=submit]").click();
  await mend.waitFor({ state: "detached" });
});

test("ticked printers get one change, and the tick at the top takes 600 people", {
  skip,
  timeout,
}, async () => {
  const { box } = await hall();
  const socket = { socketPath: `${box.data}/quoin.sock` };
  const { page, assertAccessible } = await consoleOn("/admin/printers");
  const press = (name: string) => page.getByRole("button", { name, exact: true }).last().click();
  for (const name of ["room-0", "room-1"])
    await page.getByLabel(words("printers.choose", { name }), { exact: true }).check();
  await press(words("printers.change-one"));
  await page.getByLabel(words("printers.setting"), { exact: true }).selectOption("pinNeeded");
  await assertAccessible();
  await press(words("printers.change", { n: 2 }));
  const review = page.getByRole("dialog").filter({ hasText: words("consequences.title") });
  await review.getByRole("button", { name: words("printers.change", { n: 2 }) }).click();
  await page.getByText(words("printers.changed", { n: 2 })).waitFor();
  assert.equal((await mustRequest(socket, "GET printers/room-1")).pinNeeded, true);

  const raw = ["login", ...Array.from({ length: 600 }, (_, n) => `pupil${n}`)].join("\n");
  await requestApi(socket, "POST", "/api/v1/imports", { raw, headers: { "content-type": "text/csv" } });
  await consoleOn("/admin/accounts");
  await page.getByLabel(words("table.filter")).fill("pupil");
  await page.getByRole("columnheader").getByRole("checkbox").click();
  await press(words("acts.users.add-to-group"));
  await page.getByRole("dialog").getByLabel(words("right.group"), { exact: true }).fill("choir");
  await press(words("acts.users.join"));
  await page.getByText(words("unit.joined", { n: 600, unit: "choir" })).waitFor();
  assert.equal((await mustRequest(socket, "GET groups/choir")).members, 600);
});

test("the list of people shows the progress of an action, but does not move for that of a preview", {
  skip,
  timeout,
}, async () => {
  const { page } = await consoleOn("/admin/queues");
  const running = { done: 1, total: 2, isPreview: true };
  await page.route("**/api/v1/progress", (route) => route.fulfill({ json: { running } }));
  await page.locator('nav a[href="/admin/accounts"]').first().click();
  // Wait for the second poll, by when the page has had a second to render the first answer.
  for (const _ of [1, 2]) await page.waitForResponse("**/api/v1/progress");
  assert.equal(await page.getByText(words("acts.progress.preview", running)).count(), 0);
  running.isPreview = false;
  await page.getByText(words("acts.progress", running)).waitFor();
  await page.unrouteAll({ behavior: "wait" });
});
