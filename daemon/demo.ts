// `npm run demo`: starts a box for a fictional school with two years of history, prints one job end to end as
// Amélie, then keeps serving. With --once, a box with one printer prints that job and exits. With
// --library, the place is a public library.
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DemoBox } from "./demo/box.ts";
import { addPanelCopier, startCopierPanel } from "./demo/copier-panel.ts";
import { drawCrestPng } from "./demo/crest.ts";
import { DemoDirectory, findFreePort } from "./demo/directory.ts";
import { buildDemoPdf } from "./demo/documents.ts";
import { reportDemoFailure } from "./demo/failure.ts";
import { runLibraryDemo } from "./demo/library.ts";
import { hasNetwork, openScreen, printDemoLinks, printOfficeHint, printShellHints } from "./demo/links.ts";
import { openPastBox } from "./demo/past-box.ts";
import { startStripe } from "./demo/payments/stripe-server.ts";
import { type DemoPrintResult, printOnce, printWithCups } from "./demo/print-once.ts";
import { heldDocuments, type School, type SchoolPrinter, settingsOf } from "./demo/school.ts";
import { historyStartOf } from "./demo/school-setup.ts";
import { fillFeatures } from "./demo/school-today.ts";
import { startDemoCloud } from "./demo/searchable-scans.ts";
import { startSeeAs } from "./demo/see-as.ts";
import { startSinks } from "./demo/sinks.ts";
import { playWholeHistory } from "./demo/whole-history.ts";
import { describeWholeSchool } from "./demo/whole-school.ts";
import { dateOf, systemClock } from "./runtime/clock.ts";
import { systemRandom } from "./runtime/random.ts";

const usage = `Usage: npm run demo -- [options]

Starts a box for a fictional school, and serves it until Ctrl-C.

  --once     print one job on a box with one printer, and exit
  --json     output the printed job as JSON
  --library  show a public library instead of a school
  --lan      let other computers reach the box, with a random password
  --help     show this text
`;

const options = readOptions();
const printLine = (line: string): void =>
  void (options.json ? process.stderr : process.stdout).write(`${line}\n`);
const data = await mkdtemp(join(tmpdir(), "quoin-demo-"));
// A box refuses to keep backups in its own data directory, so the school's box gets a folder beside them.
const boxData = options.once ? data : join(data, "box");
const box = new DemoBox(boxData, process.execPath, printLine, options["box-program"]);
if (options["page-builder"]) box.buildPages(options["page-builder"]);
const servers = new AsyncDisposableStack();
const directory = new DemoDirectory();
try {
  const result = options.once ? await runOnce() : await runPlaceDemo();
  if (options.json) process.stdout.write(`${JSON.stringify(result)}\n`);
  if (options.once)
    printLine(
      `\nThe printed file and the box's data stay in ${data}; remove that directory when you have seen them.`,
    );
  else await serve();
} catch (error) {
  reportDemoFailure(error, data, printLine);
  process.exitCode = 1;
} finally {
  await servers.disposeAsync();
  directory.stop();
  box.stop();
}

/** Ends the process after `--help`, or if the options are wrong. */
function readOptions() {
  try {
    const { values } = parseArgs({
      options: {
        help: { type: "boolean", short: "h", default: false },
        once: { type: "boolean", default: false },
        library: { type: "boolean", default: false },
        json: { type: "boolean", default: false },
        lan: { type: "boolean", default: false },
        /** The script that builds a checkout's pages, on another core while the history is written. */
        "page-builder": { type: "string" },
        /** A script to run in place of `quoin`, for the box itself. */
        "box-program": { type: "string" },
      },
    });
    if (values.help) {
      process.stdout.write(usage);
      process.exit(0);
    }
    if (values.library && (values.once || values.json))
      throw new Error("--library keeps serving, and goes with neither --once nor --json.");
    return values;
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${usage}`);
    process.exit(2);
  }
}

/** Runs the --once demo. Its printer is a folder, which keeps the printed files. */
async function runOnce(): Promise<DemoPrintResult> {
  const paper = join(data, "paper");
  await mkdir(paper);
  await box.start(`version: 1
box:
  name: demo
devices:
  simulated: true
terminals:
  - name: hall
    printers: [hall]
    devices:
      - driver: simulated-reader
      - driver: simulated-keypad
      - driver: simulated-coins
      - driver: simulated-dispenser
        options: { price: 1.00 }
`);
  printLine(`A box is running: ${box.ready.ipp}\n`);
  printLine("A printer, a queue, prices, and Amélie with five euros and a card:");
  await box.quoin("price", "set", "default", "--mono", "0.05", "--color", "0.20");
  await box.quoin("printer", "add", "hall", "--uri", `folder:${paper}`);
  await box.quoin("queue", "add", "school", "--pull", "hall", "--default");
  await box.quoin("user", "add", "amelie", "--name", "Amélie Brunel", "--limited");
  await box.quoin("card", "add", "amelie", "25F512BA");
  await box.quoin("topup", "amelie", "5.00", "--reason", "cash desk");
  const result = await printOnce(box, paper, printLine);
  await printWithCups(box, "school", result, printLine);
  return result;
}

async function runPlaceDemo(): Promise<DemoPrintResult | undefined> {
  const onNetwork = options.lan && hasNetwork();
  if (options.lan && !onNetwork)
    printLine("This machine has no network now: the box is reached from here only.");
  // The default password is public, so use a random one when the box is reachable from the network.
  const password = onNetwork ? Buffer.from(systemRandom.bytes(9)).toString("base64url") : "quoin-demo";
  await mkdir(join(data, "paper"));
  await mkdir(boxData, { mode: 0o700 });
  if (!options.library) return runSchoolDemo(password, onNetwork);
  await runLibraryDemo({ box, paper: join(data, "paper"), password, onNetwork, servers }, printLine);
  return undefined;
}

async function runSchoolDemo(password: string, onNetwork: boolean): Promise<DemoPrintResult> {
  const school = await simulateHistory(password);
  const sinks = servers.adopt(await startSinks(join(data, "mail")), (started) => started.close());
  const ftpPort = await findFreePort();
  await box.start(
    `${settingsOf(school)}mail: { server: 127.0.0.1, port: ${sinks.mailPort}, encryption: none, sender: impressions@lycee.example }
scans: { ftp: "127.0.0.1:${ftpPort}", ftpDataPort: 0 }
listen: { ldaps: "127.0.0.1:${await findFreePort()}" }
`,
    onNetwork ? "0.0.0.0" : "127.0.0.1",
  );
  await box.call("PATCH /settings", { values: { "mail.anomalies": "[intendance@lycee.example]" } });
  await box.call("PUT /establishment", {
    name: "Lycée des Trois-Rives",
    subtitle: "Lycée général",
    logo: Buffer.from(drawCrestPng()).toString("base64"),
  });
  const seeAs = servers.adopt(
    await startSeeAs({ box: box.ready.http, password, isPasswordSecret: onNetwork }),
    (started) => started.close(),
  );
  printLine(
    `A school's box is running, with ${school.printers.length + 1} printers (${school.printers.length} simulated, 1 behind a print server), ${school.members.length} people and two school years behind it: ${box.ready.ipp}`,
  );
  printDemoLinks(
    box,
    { pages: seeAs.address, screen: await openScreen(box), password, onNetwork },
    printLine,
  );
  await box.call("POST /clock/confirmation", { now: systemClock.now() });
  const result = await printOnce(box, paperFolderOf({ name: "hall" }), printLine);
  for (const { login, title, leaves } of heldDocuments) await box.submit(buildDemoPdf(leaves), login, title);
  await box.waitForPrices(heldDocuments.length);
  printLine("");
  const provider = servers.use(await startStripe(undefined, new URL(box.ready.http).hostname));
  const cloud = servers.use(await startDemoCloud(join(data, "cloud")));
  await fillFeatures(
    {
      box,
      password,
      providerAddress: provider.address,
      webhookUrl: sinks.webhookUrl,
      ftpPort,
      cloudOrigin: cloud.origin,
    },
    printLine,
  );
  if (await directory.startAndImport(box, password))
    printLine("The pupils come from a list, the teachers from a directory (OpenLDAP).");
  printLine(
    `Documents wait for their owners' cards. The printer “profs” is jammed. Mails land in ${join(data, "mail")}.`,
  );
  printLine(`Printed pages (paper/), delivered scans (cloud/) and an invoice to check are in ${data}.`);
  const panel = servers.use(await startCopierPanel(box));
  printLine(`The library's copier asks the box who signs in on its own panel: ${panel.address}`);
  await printOfficeHint(printLine);
  printShellHints(box, "amelie", printLine);
  return result;
}

function paperFolderOf({ name }: Pick<SchoolPrinter, "name">): string {
  return join(data, "paper", name);
}

async function simulateHistory(password: string): Promise<School> {
  const now = systemClock.now();
  const midnight = dateOf(now).setHours(0, 0, 0, 0);
  const school = describeWholeSchool(midnight);
  const past = await openPastBox(boxData, historyStartOf(school, midnight), {
    clock: systemClock,
    random: systemRandom,
  });
  const uriOf = (printer: SchoolPrinter): string => `simulated:${paperFolderOf(printer)}${printer.query}`;
  await playWholeHistory({
    past,
    school,
    random: systemRandom,
    now,
    midnight,
    weekday: dateOf(now).getDay(),
    password,
    uriOf,
  });
  addPanelCopier(past, now);
  await past.save();
  return school;
}

async function serve(): Promise<void> {
  await new Promise<void>((resolve) => {
    process.once("SIGINT", resolve);
    process.once("SIGTERM", resolve);
    void box.waitForExit().then(resolve);
  });
  // Stop the child processes first, or they would write into the folder again after it is deleted.
  directory.stop();
  await box.end();
  await rm(data, { recursive: true, force: true });
}
