// Tests `npm run demo`: its school, its ledger, its three web apps, and the simulation bar for cards, keys
// and printers.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { access, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { longDocument } from "#demo/finished-elsewhere.ts";
import { seeAsAccounts } from "#demo/see-as-bar.ts";
import type { Row } from "#domain/money/ledger.ts";
import { jobReports } from "#domain/reports/report.ts";
import type { ReportView } from "#features/reports/routes/reports.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { hasPictures } from "#test/e2e/support/browser/in-page.mjs";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { newDirectory, removeDirectory, until } from "../support/box-process.ts";
import { waitForAmount } from "../support/browser/amounts.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { findLeftoverProcesses } from "../support/demo-run.ts";

const root = join(import.meta.dirname, "../../..");

interface School {
  readonly demo: ChildProcess;
  readonly output: string;
  readonly directory: string;
  readonly data: string;
  quoin(...args: string[]): Promise<string>;
}

const started: { directory: string; demo: ChildProcess }[] = [];

async function end(demo: ChildProcess): Promise<void> {
  if (demo.exitCode !== null || demo.signalCode !== null) return;
  demo.kill("SIGINT");
  await once(demo, "exit");
}

after(async () => {
  for (const { directory, demo } of started) {
    await end(demo);
    await removeDirectory(directory);
  }
});

/** Starts the demo as npm does. */
async function startSchool(): Promise<School> {
  const directory = await newDirectory();
  const { NODE_TEST_CONTEXT: _outer, ...env } = process.env;
  const demo = spawn(
    process.execPath,
    ["setup.mjs", "--page-tools", "--", "daemon/demo.ts", "--page-builder", "webui/build.ts"],
    {
      cwd: root,
      env: { ...env, TMPDIR: directory },
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  started.push({ directory, demo });
  let output = "";
  for await (const line of createInterface({ input: demo.stdout as NodeJS.ReadableStream })) {
    output += `${line}\n`;
    if (line.startsWith("Its queue is")) break;
  }
  const data = /--data (\S+)/.exec(output)?.[1] ?? assert.fail(output);
  const quoin = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await runQuoinInProcess([...args, "--data", data, "--json"]);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  return { demo, output, directory, data, quoin };
}

let shared: Promise<School> | undefined;
/** Returns the demo that all tests share, because it generates its history before it starts. */
const getSharedSchool = (): Promise<School> => (shared ??= startSchool());

const linkOf = ({ output }: School, name: string): string =>
  new RegExp(`^ +${name} +(\\S+)`, "m").exec(output)?.[1] ?? assert.fail(output);

const panelLinkOf = ({ output }: School): string =>
  /its own panel: (\S+)/.exec(output)?.[1] ?? assert.fail(output);

test("the demo school has two years of consistent ledger, nine printers, a jam and held jobs", {
  // The first test also waits for the demo to generate its history, which takes longer than any test.
  timeout: 3 * timeout,
}, async () => {
  const it = await getSharedSchool();
  assert.match(it.output, /3 pages came out, 1 in colour/);
  for (const name of ["console", "portal", "kiosk"])
    assert.equal((await fetch(linkOf(it, name))).status, 200);
  assert.match(it.output, /Only this machine reaches it/);
  assert.match(linkOf(it, "portal"), /^http:\/\/127\.0\.0\.1:/);

  assert.doesNotMatch(it.output, /could not be set up/);
  assert.equal((JSON.parse(await it.quoin("ledger", "verify")) as { ok: boolean }).ok, true);
  const rows = (await it.quoin("ledger", "dump"))
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Row);
  const jobs = rows.filter((row) => row.kind === "job");
  assert.ok(jobs.length > 300, String(jobs.length));
  const first = jobs[0]?.at ?? 0;
  const last = jobs.at(-1)?.at ?? 0;
  assert.ok((last - first) / 86_400_000 > 720, "two school years");
  assert.ok(jobs.some(({ ended }) => ended === "canceled") && jobs.some(({ ended }) => ended === "aborted"));
  assert.ok(
    rows.some(({ kind }) => kind === "adjustment") &&
      rows.filter(({ kind }) => kind === "top-up").length >= 7,
  );

  const day = (at: number): string => new Date(at).toISOString().slice(0, 10);
  for (const report of jobReports.filter((name) => name !== "rarely-used")) {
    const year = JSON.parse(
      await it.quoin("report", report, "--from", day(first), "--to", day(last)),
    ) as ReportView;
    const [[bars = 0] = []] = [year.bars];
    assert.ok(year.rows.length > 0 && (year.total.values[bars] ?? 0) > 0, `a year to look at: ${report}`);
  }

  const lines = rows.flatMap((row) => ("till" in row && row.till ? [row.till] : []));
  const closings = (span: string): number => lines.filter(({ closing }) => closing?.span === span).length;
  assert.ok(closings("day") >= 10 && closings("month") >= 4, "the till of a school year, closed each time");
  // In the first days of January the till has not been used yet, so its previous year is still open.
  const years = new Set(rows.flatMap((row) => ("till" in row && row.till ? [day(row.at).slice(0, 4)] : [])));
  assert.equal(closings("year"), years.size - 1);
  assert.deepEqual(
    lines.map(({ line }) => line),
    lines.map((_, i) => i + 1),
    "no line is missing",
  );

  const { jobs: held } = JSON.parse(await it.quoin("job", "list", "--held")) as {
    jobs: { login?: string; price?: number }[];
  };
  assert.ok(held.length >= 4 && held.every(({ price }) => price !== undefined));
  const { printers, devices } = JSON.parse(await it.quoin("status")) as {
    readonly printers: { name: string; state: string; reasons: string[] }[];
    readonly devices: { name: string; state: string }[];
  };
  assert.equal(
    devices.find(({ name }) => name === "hall/simulated-coins")?.state,
    "ready",
    "its terminal takes coins",
  );
  assert.equal(printers.length, 9, "eight simulated ones, and one that only a print server counts");
  assert.deepEqual(
    printers
      .filter(({ name, state }) => state !== "idle" && !name.includes("intendance"))
      .map(({ name }) => name)
      .sort(),
    ["internat", "profs"],
  );

  const sourcesOf = (login: string): Promise<readonly string[]> =>
    until(`a source of ${login}`, async () => {
      const { sources } = JSON.parse(await it.quoin("user", "show", login)) as {
        sources?: { name: string }[];
      };
      return sources?.map(({ name }) => name);
    });
  assert.deepEqual(await sourcesOf("hugo"), ["eleves"], "a pupil, from the school's list");
  if (!needs("slapd"))
    assert.deepEqual(await sourcesOf("o.faure"), ["personnel"], "a teacher, from the school's directory");
});

/** The lists that the console's pages show, each with the field of the answer that holds it. */
const listsByRoute = {
  activities: "units",
  "api-keys": "keys",
  budgets: "lines",
  copiers: "copiers",
  departments: "units",
  groups: "units",
  leases: "leases",
  "leases/profs/invoices": "invoices",
  "limits/exceptions": "people",
  "meter-readings": "readings",
  orders: "orders",
  payments: "payments",
  "print-approvals": "requests",
  quotas: "quotas",
  "refund-requests": "requests",
  "report-mails": "mails",
  scans: "scans",
  sites: "units",
  sources: "sources",
  tills: "tills",
  "users/c.martin/delegations": "given",
  vouchers: "batches",
  webhooks: "webhooks",
};

test("the demo has sample data for every feature", { timeout }, async () => {
  const it = await getSharedSchool();
  const authorization = `Bearer ${(await readFile(join(it.data, "secrets/api-token"), "utf8")).trim()}`;
  const empty: string[] = [];
  for (const [route, field] of Object.entries(listsByRoute)) {
    const answer = await fetch(new URL(`/api/v1/${route}`, linkOf(it, "guest")), {
      headers: { authorization },
    });
    if (!((await answer.json()) as Record<string, unknown[]>)[field]?.length) empty.push(route);
  }
  assert.deepEqual(empty, []);
  const rules = await fetch(new URL("/api/v1/rules", linkOf(it, "guest")), { headers: { authorization } });
  assert.equal(((await rules.json()) as { now: { rules: unknown[] } }).now.rules.length, 6);
  await until("a mail", async () => (await readdir(join(it.data, "../mail")))[0]);
  await until("a backup", async () => (await readdir(join(it.data, "../backups")))[0]);
});

test("a printer's page shows its days of toner left and the meter reading of any day", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const { page } = await openWindow(t, await openBrowser(t));
  const at = (path: string): string => new URL(path, linkOf(it, "guest")).href;
  await page.request.post(at("/api/v1/session"), { data: { login: "k.lebon", password: "quoin-demo" } });
  await page.goto(at("/admin/printers/profs"));
  await page
    .getByRole("listitem")
    .filter({ hasText: /jaune.*environ \d+.jours/i })
    .waitFor();
  await page.getByRole("link", { name: say("fr", "meter.tab"), exact: true }).click();
  const [first] = JSON.parse(await it.quoin("meter", "list", "--printer", "profs")).readings;
  await page.getByLabel(say("fr", "meter.up-to")).fill(first.day);
  await page.getByRole("cell", { name: first.total.toLocaleString("fr"), exact: true }).waitFor();
});

test("the demo switches user with one click, which a real box does not allow", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const box = linkOf(it, "guest");
  assert.doesNotMatch(await (await fetch(new URL("/admin", box))).text(), /see-as/);
  assert.equal((await fetch(new URL("/demo/see-as/bernard", box), { method: "POST" })).status, 404);
  const { page, picture } = await openWindow(t, await openBrowser(t), { size: { width: 1366, height: 768 } });
  await page.goto(linkOf(it, "console"));
  const bar = page.getByRole("navigation", { name: "Voir comme" });
  for (const { fr, login } of seeAsAccounts.toReversed()) {
    await bar.getByRole("button", { name: fr }).click();
    await bar.locator("[aria-current]", { hasText: fr }).waitFor();
    const session = await page.request.get(new URL("/api/v1/session", page.url()).href);
    assert.equal(((await session.json()) as { login: string }).login, login);
  }
  await page.getByText("Lycée des Trois-Rives").first().waitFor();
  await page.getByText("Internat").first().waitFor();
  await picture("demo-home");
});

test("an English browser gets the demo's console, portal, kiosk and copier in English", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const { page, picture } = await openWindow(t, await openBrowser(t), {
    language: "en",
    size: { width: 1366, height: 768 },
  });
  await page.goto(linkOf(it, "console"));
  const bar = page.getByRole("navigation", { name: "See as" });
  for (const { en, login } of seeAsAccounts.toReversed()) {
    await bar.getByRole("button", { name: en }).click();
    await bar.locator("[aria-current]", { hasText: en }).waitFor();
    const session = await page.request.get(new URL("/api/v1/session", page.url()).href);
    assert.equal(((await session.json()) as { language?: string }).language, undefined, login);
  }
  await page.getByText("Salle des professeurs: paper jam").waitFor();
  await page.getByRole("slider").waitFor();
  await page.getByText("Black toner").first().waitFor();
  // docs/console-home.png, which the README shows, is a copy of this picture.
  await picture("console-home");
  await bar.getByRole("button", { name: "Pupil" }).click();
  await page.getByRole("link", { name: say("en", "portal.history") }).waitFor();
  await picture("demo-portal-en");
  await page.goto(linkOf(it, "kiosk"));
  await page.getByText(/professeurs: the paper is jammed/).waitFor();
  await picture("demo-kiosk-en");
  await page.goto(panelLinkOf(it));
  await page.getByRole("heading", { name: "Show a card" }).waitFor();
  await picture("demo-copier-panel-en");
});

test("the demo's toolbar simulates a card, a jam and a copy, and shows the printed pages", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const {
    page,
    picture,
    assertAccessible: accessible,
  } = await openWindow(t, await openBrowser(t), { size: "desk" });
  await page.goto(linkOf(it, "kiosk"));
  const strip = page.getByRole("region", { name: "Simulation" });
  await strip.getByRole("button", { name: /(profs|professeurs) : Bourrage/, pressed: true }).waitFor();
  await page.getByText(/(profs|professeurs).: bourrage de papier/).waitFor();
  await picture("strip-idle-1280");
  // On some days, the school's past has left messages to read first.
  await page.addLocatorHandler(page.getByRole("button", { name: "Continuer" }), (next) => next.click(), {
    noWaitAfter: true,
  });
  await strip.getByRole("button", { name: "Amélie", exact: true }).click();
  await page.getByRole("heading", { name: "2 documents à imprimer" }).waitFor();
  await waitForAmount(page.getByText("0,45 €"));
  await picture("strip-list-1280");
  await strip.getByRole("button", { name: "0", exact: true }).click();
  await page.locator("[aria-pressed=true]").first().waitFor();
  await strip.getByRole("button", { name: "#", exact: true }).click();
  await page.getByRole("heading", { name: "2 documents à imprimer" }).waitFor();
  await strip.getByRole("button", { name: "#", exact: true }).click();
  const paper = strip.getByRole("img");
  await strip.locator("img").nth(3).waitFor();
  await page.getByText("4 pages imprimées").waitFor();
  await picture("strip-done-1280");
  // Wait until the pictures of the printed pages have really loaded; the browser knows an image's size only
  // then.
  await page.waitForFunction(hasPictures);
  await strip.getByRole("button", { name: /^Page imprimée 1 / }).click();
  await picture("strip-page-1280");
  assert.equal(await paper.count(), 0, "pictures are named by their buttons");

  // Another card enables the school's copier, and its copy is charged.
  await strip.getByRole("button", { name: "Retour" }).click();
  await strip.getByRole("button", { name: "Hugo", exact: true }).click();
  const balance = async (): Promise<number> =>
    (JSON.parse(await it.quoin("user", "show", "hugo")) as { balance: number }).balance;
  const before = await balance();
  const copy = strip.getByRole("button", { name: say("fr", "kiosk.simulation.copier.copy"), exact: true });
  await page.locator("header").getByText("Hugo").waitFor();
  await page.getByRole("main").getByRole("button", { name: "Photocopier" }).click();
  await until("the copier to open", async () => {
    const [answer] = await Promise.all([page.waitForResponse("**/kiosk/copies"), copy.click()]);
    return answer.ok() ? true : undefined;
  });
  await page
    .getByText(/1 copie, /)
    .first()
    .waitFor();

  // The teacher's document takes 48 s to print, so even a slow browser jams it in time. Her order at the
  // print room is not offered.
  await strip.getByRole("button", { name: "Mme Martin" }).click();
  const document = page.getByRole("button", { name: /^Annales de français.*120 pages/ });
  await document.click();
  assert.equal(await page.getByText("Textes du bac blanc").count(), 0);
  // Her card has ended Hugo's run of copies.
  await until("the charge", async () => ((await balance()) < before ? true : undefined));

  const { jobs } = JSON.parse(await it.quoin("job", "list", "--held")) as {
    jobs: { number: number; title?: string }[];
  };
  const { number } = jobs.find(({ title }) => title?.startsWith(longDocument.title)) ?? assert.fail();
  await page.getByRole("button", { name: /^Imprimer 120 pages/ }).click();
  await page.getByRole("heading", { name: /^Page \d+ sur 120/ }).waitFor();
  await strip.getByRole("button", { name: /^hall : Bourrage/i }).click();
  const stopped = page.getByRole("heading", { name: "L'imprimante s'est arrêtée" });
  await stopped.waitFor();
  await picture("strip-jam-1280");
  await accessible();
  await strip.getByRole("button", { name: /^hall : En marche/i }).click();
  await stopped.waitFor({ state: "hidden" });
  await it.quoin("job", "stop", String(number));
});

test("in the demo, a card at the copier's panel unlocks it and the copy is charged", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const balance = async (): Promise<number> => JSON.parse(await it.quoin("user", "show", "hugo")).balance;
  const before = await balance();
  const { page, picture } = await openWindow(t, await openBrowser(t), { size: "phone" });
  await page.goto(panelLinkOf(it));
  const { secret } = JSON.parse(await it.quoin("copier", "panel", "set", "copieur-cdi", "--new-secret"));
  await page.getByText("Réglages LDAP").click();
  await page.getByLabel("Password").fill(secret);
  await picture("demo-copier-panel");
  await page.getByRole("button", { name: "Enregistrer" }).click();
  await page.getByText("Réglages enregistrés").waitFor();
  await page.getByRole("button", { name: "sans crédit" }).click();
  await page.getByText(/^Refusé.*crédit/i).waitFor();
  await picture("demo-copier-panel-refused");
  await page.getByRole("button", { name: "Hugo Lambert" }).click();
  await page.getByRole("button", { name: "Faire une copie" }).click();
  await page.getByRole("button", { name: "Se déconnecter" }).click();
  await page.getByRole("button", { name: /Martin$/ }).click();
  await until("the charge", async () => (await balance()) < before || undefined);
});

test("in the demo, a guest uploads a document and pays for it on the simulated checkout", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const it = await getSharedSchool();
  const { page } = await openWindow(t, await openBrowser(t), { size: "phone" });
  await page.goto(linkOf(it, "guest"));
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: say("fr", "visit.choose") }).click(),
  ]);
  await chooser.setFiles([
    { name: "Lettre.pdf", mimeType: "application/pdf", buffer: Buffer.from(buildCalibrationPdf("Lettre")) },
  ]);
  await page.getByRole("button", { name: say("fr", "visit.continue") }).click();
  await page.getByRole("button", { name: /^Payer/ }).click();
  await page.getByText("Aucun argent n’est débité").waitFor();
  await page.getByRole("button", { name: "Payer", exact: true }).click();
  await page.getByText(say("fr", "visit.paid"), { exact: true }).waitFor();
});

test("Ctrl-C stops the demo and deletes its data", { timeout }, async () => {
  const { demo, directory, data } = await getSharedSchool();
  await end(demo);
  await assert.rejects(access(data));
  assert.deepEqual(await findLeftoverProcesses(directory), []);
});
