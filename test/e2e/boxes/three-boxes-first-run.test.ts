// Makes three real boxes at two sites a cluster that gets through a breakdown, and counts the administrator's acts.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, removeDirectory, type TestBox } from "../support/box-process.ts";
import { startBoxes, until } from "../support/boxes.ts";
import { watchAdministrator } from "../support/browser/act-counter.ts";
import {
  browserTestMs,
  type CleanupContext,
  openBrowser,
  openWindow,
  signInDirectly,
  sizes,
  type Window,
} from "../support/browser/browser.ts";
import { addAdministrator, params } from "../support/browser/console.ts";
import { fetchHeldJobs } from "../support/hall.ts";
import { startHostedBox } from "../support/hosted-box.ts";

const maxActs = 17;
/** Allows for boxes that restart on a busy machine. */
const long = { timeout: 120_000 };

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function show({ page, picture, assertAccessible }: Window, name: string): Promise<void> {
  await assertAccessible();
  await picture(`three-boxes-${name}`, true);
  await page.setViewportSize(sizes.phone);
  await picture(`three-boxes-${name}-phone`, true);
  assert.ok((await page.evaluate<number>("document.documentElement.scrollWidth")) <= sizes.phone.width, name);
  await page.setViewportSize(sizes.desk);
}

/** Starts a box as it is delivered: without a name and without an administrator. */
async function startNewBox(t: CleanupContext): Promise<TestBox> {
  const [listen, peers, client] = [await freePort(), await freePort(), await freePort()];
  const box = await startHostedBox(`version: 1
cluster: { listen: "127.0.0.1:${listen}", address: 127.0.0.1, etcdPeers: "127.0.0.1:${peers}", etcdClient: ${client} }
`);
  t.after(() => box.stop().then(() => removeDirectory(box.data)));
  return box;
}

async function createToken(window: Window, site: string, name?: string): Promise<string> {
  const { page } = window;
  await press(page, "Ajouter un boîtier");
  await page.getByRole("combobox", { name: "Site du nouveau boîtier" }).fill(site);
  if (name) await page.getByLabel("Nom du nouveau boîtier").fill(name);
  if (name) {
    const ownSite = page.getByRole("combobox", { name: "Site de ce boîtier, box1" });
    assert.equal(await ownSite.inputValue(), "", "the form does not guess where the first box stands");
    await ownSite.fill(site);
    await show(window, "add");
  }
  await press(page, "Créer un jeton");
  const token = await page.getByLabel(/^Jeton, valable/).inputValue(long);
  // A browser copies by itself only shortly after a click, and the first token comes after a restart.
  if (await page.getByRole("button", { name: "Copier", exact: true }).nth(1).isVisible())
    await page.getByRole("button", { name: "Copier", exact: true }).first().click();
  if (name) await show(window, "token");
  return token;
}

async function joinWithCode(window: Window, box: TestBox, token: string): Promise<void> {
  const { page } = window;
  const code = (await readFile(join(box.data, "secrets/setup-code"), "utf8")).trim();
  const guess = box.client.call("POST /api/v1/setup/membership", { body: { code: "AAAAA-AAAAA", token } });
  await assert.rejects(guess, /code/i);
  await page.goto(`${box.ready.http}/admin`);
  await page.getByLabel("Code du boîtier").fill(code);
  await show(window, "new");
  await press(page, "Rejoindre des boîtiers déjà installés");
  await page.getByLabel("Jeton des autres boîtiers").fill(token);
  await press(page, "Rejoindre et redémarrer");
  await page.getByText("Ce boîtier fait partie de l'ensemble.").waitFor(long);
}

const listTasks = async ({ client }: TestBox): Promise<string[]> =>
  (await client.call("GET /api/v1/findings", {})).findings.flatMap(({ code }) =>
    code.startsWith("cluster-") ? code : [],
  );

test(`three boxes at two sites are joined and prepared for a breakdown in at most ${maxActs} acts`, {
  skip: needs("chromium-headless-shell", "etcd"),
  timeout: 4 * browserTestMs,
}, async (t) => {
  await using boxes = await startBoxes(["hosted"]);
  const [first, second, third] = [boxes.at(0), await startNewBox(t), await startNewBox(t)];
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  await furnishBox(first, printer.uri);
  await addAdministrator(first);
  const browser = await openBrowser(t);
  const [main, other] = [await openWindow(t, browser), await openWindow(t, browser)];
  const watched = [await watchAdministrator(main.page, ""), await watchAdministrator(other.page, "")];
  const { page } = main;
  await signInDirectly(main, first, params.login);
  await page.goto(`${first.ready.http}/admin/boxes`);

  await joinWithCode(other, second, await createToken(main, "Centre", "hall"));
  const card = page.getByRole("region", { name: "Se préparer à une panne" });
  await card.getByText("De box1 sur hall.").waitFor(long);
  await card.getByText("Vous n'avez encore ni l'un ni l'autre.").waitFor();
  assert.deepEqual(await listTasks(first), ["cluster-precautions"]);

  await joinWithCode(other, third, await createToken(main, "Annexe Nord"));
  await card
    .getByText(/à garder sous clé\s: annexe-nord, hall\..*Si tout le site Centre tombe/)
    .waitFor(long);
  await card.getByText(/Au pire/).waitFor();
  await show(main, "precautions");
  await press(page, "Prendre ces précautions");
  await page.getByText("Les précautions sont prises.").waitFor({ timeout: 2 * long.timeout });
  const acts = watched.flatMap((each) => each.acts);
  t.diagnostic(`${acts.length} acts`);
  assert.ok(acts.length <= maxActs, acts.join("\n"));

  const view = await boxes.waitForView(0, ({ mayFail }) => mayFail === 1, "one box may fail");
  assert.deepEqual(
    view.boxes.map(({ name, site, role }) => `${name} ${site} ${role}`),
    ["box1 Centre voter", "annexe-nord Annexe Nord voter", "hall Centre voter"],
  );
  assert.equal((await first.client.call("GET /api/v1/cluster/cut-plan", {})).each, 20_000);
  await printJob(first.ready.ipp, buildCalibrationPdf("Kept twice"));
  assert.equal(await until(async () => (await fetchHeldJobs(first))[0]?.copyOn, "a second copy"), "hall");

  assert.equal(view.precautions, undefined);
  await card.waitFor({ state: "detached" });
  assert.deepEqual(await listTasks(first), []);
  await show(main, "done");

  const site = { params: { name: "Centre" } };
  await assert.rejects(
    first.client.call("PUT /api/v1/sites/{name}", { ...site, body: { boxes: ["nowhere"] } }),
    /nowhere/,
  );
  const changed = await first.client.call("PUT /api/v1/sites/{name}", { ...site, body: { boxes: ["box1"] } });
  assert.deepEqual(changed.boxes, [first.ready.box]);
});
