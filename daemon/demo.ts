// `npm run demo`: a school after a year's work, in which Amélie prints one job from end to end; then it goes on serving. With --once a box
// with one printer prints just that one job, and ends.
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DemoBox } from "./demo/box.ts";
import { DemoDirectory } from "./demo/directory.ts";
import { documentOf } from "./demo/documents.ts";
import { tellFailure } from "./demo/failure.ts";
import { begunBefore, live } from "./demo/history.ts";
import { startStripe, type StripeServer, stripeEndpoint, stripeKey } from "./demo/payments/stripe-server.ts";
import { hasNetwork, openScreen, tellLinks } from "./demo/links.ts";
import { openPast } from "./demo/past-box.ts";
import { members, pupilsList, type SchoolPrinter, settings, waiting } from "./demo/school.ts";
import { printOnce, printWithCups, type Result } from "./demo/visit.ts";
import { dateOf, systemClock } from "./runtime/clock.ts";
import { systemRandom } from "./runtime/random.ts";

const { values: options } = parseArgs({
  options: {
    once: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    /** Lets the network in. */
    lan: { type: "boolean", default: false },
  },
});
const tell = (line: string): void => void (options.json ? process.stderr : process.stdout).write(`${line}\n`);
const data = await mkdtemp(join(tmpdir(), "quoin-demo-"));
const box = new DemoBox(data, process.execPath, tell);
let provider: StripeServer | undefined;
const directory = new DemoDirectory();
try {
  const result = options.once ? await once() : await school();
  if (options.json) process.stdout.write(`${JSON.stringify(result)}\n`);
  if (options.once)
    tell(
      `\nThe printed file and the box's data stay in ${data}; remove that directory when you have seen them.`,
    );
  else await serve();
} catch (error) {
  tellFailure(error, data, tell);
  process.exitCode = 1;
} finally {
  await provider?.[Symbol.asyncDispose]();
  directory.stop();
  box.stop();
}

/** A printer that is a folder: what it printed stays there. */
async function once(): Promise<Result> {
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
  tell(`A box is running: ${box.ready.ipp}\n`);
  tell("A printer, a queue, prices, and Amélie with five euros and a card:");
  await box.quoin("price", "set", "default", "--mono", "0.05", "--color", "0.20");
  await box.quoin("printer", "add", "hall", "--uri", `folder:${paper}`);
  await box.quoin("queue", "add", "school", "--pull", "hall", "--default");
  await box.quoin("user", "add", "amelie", "--name", "Amélie Brunel", "--limited");
  await box.quoin("card", "add", "amelie", "25F512BA");
  await box.quoin("topup", "amelie", "5.00", "--reason", "cash desk");
  const result = await printOnce(box, paper, tell);
  await printWithCups(box, "school", result, tell);
  return result;
}

async function school(): Promise<Result> {
  const onNetwork = options.lan && hasNetwork();
  if (options.lan && !onNetwork) tell("This machine has no network now: the box is reached from here only.");
  // The password is public, so it opens nothing beyond this machine.
  const password = onNetwork ? Buffer.from(systemRandom.bytes(9)).toString("base64url") : "quoin-demo";
  await mkdir(join(data, "paper"));
  await liveYear(password);
  await box.start(settings, onNetwork ? "0.0.0.0" : "127.0.0.1");
  tell(
    `A school's box is running, with three printers, ${members.length} people and a year behind it: ${box.ready.ipp}`,
  );
  await bringPupils();
  await openPaymentPage();
  if (await directory.startAndImport(box, password))
    tell("The pupils come from a list, the teachers from a directory (OpenLDAP).");
  const screen = await openScreen(box);
  const result = await printOnce(box, paperOf({ name: "hall" }), tell);
  for (const { login, title, leaves } of waiting) await box.submit(documentOf(leaves), login, title);
  await box.waitForPrices(waiting.length);
  tellLinks(box, { screen, password, onNetwork }, tell);
  return result;
}

/** The pupils come from the school's own list, and follow it from now on. */
async function bringPupils(): Promise<void> {
  const list = join(data, "eleves.csv");
  await writeFile(list, pupilsList);
  await box.runQuietly("sources", "file", "eleves", list);
}

/** Payments on the web at a simulated provider, which speaks Stripe's protocol; and pages for people without an account. */
async function openPaymentPage(): Promise<void> {
  provider = await startStripe(undefined, new URL(box.ready.http).hostname);
  const { address } = provider;
  const fields = { key: stripeKey, endpoint: stripeEndpoint, address };
  const amounts = [50_000, 100_000, 200_000];
  await box.callApi("PUT", "/api/v1/payment-contracts/carte", {
    provider: "stripe",
    title: "Carte bancaire",
    offered: true,
    fields,
    amounts,
  });
}

function paperOf({ name }: Pick<SchoolPrinter, "name">): string {
  return join(data, "paper", name);
}

async function liveYear(password: string): Promise<void> {
  const now = systemClock.now();
  const midnight = dateOf(now).setHours(0, 0, 0, 0);
  await using past = await openPast(data, begunBefore(midnight), {
    clock: systemClock,
    random: systemRandom,
  });
  const uriOf = (printer: SchoolPrinter): string => `simulated:${paperOf(printer)}${printer.query}`;
  await live({ past, random: systemRandom, now, midnight, weekday: dateOf(now).getDay(), password, uriOf });
}

async function serve(): Promise<void> {
  await new Promise<void>((resolve) => {
    process.once("SIGINT", resolve);
    process.once("SIGTERM", resolve);
    void box.waitForExit().then(resolve);
  });
  // Programs that still run would write into the folder again.
  directory.stop();
  await box.end();
  await rm(data, { recursive: true, force: true });
}
