// Follows the manual's chapter on print servers, from installing Quoin's package to the first charged page,
// on a server with CUPS and twenty queues, and prints each step's duration. Runs as root on a disposable
// machine: see sweeps/servers/print-server-guide.test.ts.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { chromium, type Page } from "playwright-core";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { withoutPrints, withoutTimes } from "#test/fakes/printers/cups-server.ts";
import { fill, type Key } from "#words/index.ts";
import { until } from "../support/box-process.ts";
import { launchOptions } from "../support/browser/shared-browser.ts";

const run = promisify(execFile);
const text = (key: Key, values = {}): string => fill("en", key, values);
const timeoutMs = 120_000;
const folder = process.argv[2] ?? ".";

const sh = async (line: string): Promise<string> =>
  (await run("sh", ["-c", line], { cwd: folder, maxBuffer: 1 << 24 })).stdout;

const printDuration = (name: string, since: number): unknown =>
  process.stdout.write(`${name}: ${((clock.monotonic() - since) / 1000).toFixed(1)} s\n`);

async function step(name: string, act: () => Promise<unknown>): Promise<void> {
  const since = clock.monotonic();
  await act();
  printDuration(name, since);
}

/** Sets up a school's existing print server: fourteen network printers, and six that a box cannot reach. */
async function furnishServer(printer: string): Promise<void> {
  const driver = "drv:///sample.drv/generic.ppd";
  const queues: readonly (readonly [name: string, device: string, model: string])[] = [
    ...Array.from(
      { length: 14 },
      (_, i) => [`salle-${i + 1}`, `${printer}/${i + 1}`, i < 9 ? driver : "raw"] as const,
    ),
    ["secretariat", "ipp://cups:S3cret%40@10.0.0.9/ipp/print", "raw"],
    ["no-password", "ipp://cups@10.0.0.9/ipp/print", "raw"],
    ["bureau", "usb://HP/LaserJet%20400?serial=VNB3", "raw"],
    ["windows", "smb://dom%5cadmin:Passw0rd@srv/HP", "raw"],
    ["annonce", "dnssd://Brother%20HL._ipp._tcp.local/?uuid=1", "raw"],
    ["matricielle", "socket://10.0.0.7", "drv:///sample.drv/epson24.ppd"],
  ];
  for (const [name, device, model] of queues)
    await run("lpadmin", ["-p", name, "-E", "-v", device, "-m", model]);
  await writeFile(join(folder, "essay.pdf"), buildCalibrationPdf("Essay"));
  await saveQueues("before", (conf) => queues.every(([name]) => conf.includes(`Printer ${name}>`)));
}

/** Copies printers.conf once CUPS has written it, which takes half a minute. */
async function saveQueues(name: string, isWritten: (conf: string) => boolean): Promise<void> {
  const conf = await until("printers.conf", async () => {
    const now = await readFile("/etc/cups/printers.conf", "utf8").catch(() => "");
    return isWritten(now) ? now : undefined;
  });
  await writeFile(join(folder, `printers.conf.${name}`), withoutPrints(withoutTimes(conf)));
}

const press = (page: Page, key: Key, values = {}): Promise<void> =>
  page.getByRole("button", { name: text(key, values), exact: true }).click();
const picture = (page: Page, name: string): Promise<unknown> =>
  page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });

/** Completes the setup assistant without adding a printer, because the print server has the printers. */
async function completeSetupAssistant(page: Page, address: string, code: string): Promise<void> {
  await page.goto(address);
  await page.getByLabel(text("setup.code")).fill(code);
  await page.getByLabel(text("setup.name")).fill("Bernard Petit");
  await page.getByLabel(text("sign-in.login")).fill("bernard");
  await page.getByLabel(text("setup.password")).fill("a long enough secret");
  await press(page, "setup.begin");
  await press(page, "recovery.noted");
  for (const heading of ["first-run.place", "first-run.printer", "first-run.terminal"] as const) {
    await page.getByRole("heading", { level: 1, name: text(heading) }).waitFor();
    await press(page, "first-run.skip");
  }
  await press(page, "first-run.person.one");
  await page.getByLabel(text("import.field.firstName"), { exact: true }).fill("Amélie");
  await page.getByLabel(text("import.field.lastName"), { exact: true }).fill("Brunel");
  await page.getByLabel(text("admin.accounts.first-credit")).fill("5");
  await page.getByRole("radio", { name: text("origin.offered") }).check();
  await page.getByLabel(text("sign-in.login"), { exact: true }).fill("amelie");
  await picture(page, "person");
  await press(page, "admin.accounts.add.without");
  await page.getByRole("heading", { level: 1, name: text("first-run.prices") }).waitFor();
  await picture(page, "prices");
  await press(page, "first-run.next");
  await page.getByRole("heading", { level: 1, name: text("first-run.ready") }).waitFor();
  await picture(page, "ready");
}

const printer = await startFakePrinter();
await furnishServer(printer.uri);
const browser = await chromium.launch(launchOptions());
const context = await browser.newContext({
  locale: "en-GB",
  ignoreHTTPSErrors: true,
  viewport: { width: 1280, height: 800 },
});
const page = await context.newPage();
page.setDefaultTimeout(timeoutMs);
try {
  const begun = clock.monotonic();
  let address = "";
  let code = "";
  await step("install the package", () => sh("apt-get install -y ./quoin.deb > installed 2>&1"));
  await step("read the address and the code", async () => {
    const line = /(https:\S+\/admin)\b.*: ([A-Z0-9]{5}-[A-Z0-9]{5})/;
    const found = await until(
      "the code",
      async () => line.exec(await sh("journalctl -u quoin | grep /admin || true")) ?? undefined,
      timeoutMs,
    );
    [, address = "", code = ""] = found;
  });
  await step("first steps in the console", () => completeSetupAssistant(page, address, code));
  await step("list the queues", () => sh("quoin print-server list > list"));
  await step("redirect one queue", () =>
    sh("quoin print-server redirect salle-1 --mode direct --trust > one"),
  );
  await step("print a page, and see it in the console", async () => {
    await sh("lp -d salle-1 -U amelie -t Essay essay.pdf");
    await page.goto(new URL("/admin/jobs/ended", address).href);
    await page.getByRole("row", { name: /Essay/ }).getByText("Printed").waitFor();
    // The first steps give pupils free pages, which pay for this print.
    const [{ id }] = JSON.parse(await sh("quoin job list --ended --json")).jobs;
    assert.ok(JSON.parse(await sh(`quoin job show ${id} --json`)).offered.amount > 0);
  });
  printDuration("first charged page, from the installation", begun);
  await picture(page, "charged");
  await step("redirect the others", () =>
    sh("quoin print-server redirect --all --mode direct --trust > all"),
  );
  await step("give all back", () => sh("quoin print-server undo --all > undone"));
  await saveQueues("after", (conf) => !conf.includes(":8631/"));
} catch (error) {
  await picture(page, "failed");
  throw error;
} finally {
  await browser.close();
  await printer.close();
}
