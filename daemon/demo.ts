// `npm run demo`: starts a box for a fictional school with a year of history, prints one job end to end as
// Amélie, then keeps serving. With --once, a box with one printer prints that job and exits.
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DemoBox } from "./demo/box.ts";
import { DemoDirectory } from "./demo/directory.ts";
import { buildDemoPdf } from "./demo/documents.ts";
import { reportDemoFailure } from "./demo/failure.ts";
import { historyStartOf, playSchoolYear } from "./demo/history.ts";
import { hasNetwork, openScreen, printDemoLinks } from "./demo/links.ts";
import { openPastBox } from "./demo/past-box.ts";
import {
  type StripeServer,
  startStripe,
  stripeKey,
  stripeWebhookSecret,
} from "./demo/payments/stripe-server.ts";
import { type DemoPrintResult, printOnce, printWithCups } from "./demo/print-once.ts";
import {
  heldDocuments,
  pupilsList,
  type SchoolPrinter,
  schoolMembers,
  schoolSettings,
} from "./demo/school.ts";
import { dateOf, systemClock } from "./runtime/clock.ts";
import { systemRandom } from "./runtime/random.ts";

const { values: options } = parseArgs({
  options: {
    once: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    /** Makes the box reachable from the local network. */
    lan: { type: "boolean", default: false },
  },
});
const printLine = (line: string): void =>
  void (options.json ? process.stderr : process.stdout).write(`${line}\n`);
const data = await mkdtemp(join(tmpdir(), "quoin-demo-"));
const box = new DemoBox(data, process.execPath, printLine);
let provider: StripeServer | undefined;
const directory = new DemoDirectory();
try {
  const result = options.once ? await runOnce() : await runSchoolDemo();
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
  await provider?.[Symbol.asyncDispose]();
  directory.stop();
  box.stop();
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

async function runSchoolDemo(): Promise<DemoPrintResult> {
  const onNetwork = options.lan && hasNetwork();
  if (options.lan && !onNetwork)
    printLine("This machine has no network now: the box is reached from here only.");
  // The default password is public, so use a random one when the box is reachable from the network.
  const password = onNetwork ? Buffer.from(systemRandom.bytes(9)).toString("base64url") : "quoin-demo";
  await mkdir(join(data, "paper"));
  await simulateYear(password);
  await box.start(schoolSettings, onNetwork ? "0.0.0.0" : "127.0.0.1");
  printLine(
    `A school's box is running, with three printers, ${schoolMembers.length} people and a year behind it: ${box.ready.ipp}`,
  );
  await importPupils();
  await openPaymentPage();
  if (await directory.startAndImport(box, password))
    printLine("The pupils come from a list, the teachers from a directory (OpenLDAP).");
  const screen = await openScreen(box);
  const result = await printOnce(box, paperFolderOf({ name: "hall" }), printLine);
  for (const { login, title, leaves } of heldDocuments) await box.submit(buildDemoPdf(leaves), login, title);
  await box.waitForPrices(heldDocuments.length);
  printDemoLinks(box, { screen, password, onNetwork }, printLine);
  return result;
}

/** Imports the pupils from a CSV file that stays configured as their user source. */
async function importPupils(): Promise<void> {
  const list = join(data, "eleves.csv");
  await writeFile(list, pupilsList);
  await box.runQuietly("sources", "file", "eleves", list);
}

/** Sets up web payments with a simulated Stripe, which the guest pages use too. */
async function openPaymentPage(): Promise<void> {
  provider = await startStripe(undefined, new URL(box.ready.http).hostname);
  const { address } = provider;
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address };
  const amounts = [50_000, 100_000, 200_000];
  await box.callApi("PUT", "/api/v1/payment-contracts/carte", {
    provider: "stripe",
    title: "Carte bancaire",
    offered: true,
    fields,
    amounts,
  });
}

function paperFolderOf({ name }: Pick<SchoolPrinter, "name">): string {
  return join(data, "paper", name);
}

async function simulateYear(password: string): Promise<void> {
  const now = systemClock.now();
  const midnight = dateOf(now).setHours(0, 0, 0, 0);
  await using past = await openPastBox(data, historyStartOf(midnight), {
    clock: systemClock,
    random: systemRandom,
  });
  const uriOf = (printer: SchoolPrinter): string => `simulated:${paperFolderOf(printer)}${printer.query}`;
  await playSchoolYear({
    past,
    random: systemRandom,
    now,
    midnight,
    weekday: dateOf(now).getDay(),
    password,
    uriOf,
  });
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
