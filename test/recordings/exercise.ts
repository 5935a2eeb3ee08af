// Sets a device up in a new box, uses it as a person would, and says what the box reads, sends and charges. The
// lines hold no time, port or serial number, so a device and its recording give the same ones.
import { ProblemAnswer } from "#cli/client.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { TrialPart } from "#domain/printers/copier.ts";
import { pagesMadeBetween } from "#features/copiers/made-pages.ts";
import { createSnmpMeter } from "#features/copiers/meters/snmp.ts";
import { readSnmpMeter } from "#features/meters/snmp-meter.ts";
import { parseScannerCapabilities } from "#features/scans/escl/escl-messages.ts";
import { integer, keyword } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { findMakerByName } from "#printing/printers/snmp/makers/registry.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import {
  addPerson,
  fetchEndedJobs,
  furnishBox,
  hallConfig,
  PrintRefused,
  printJob,
  removeDirectory,
  type TestBox,
  until,
} from "#test/e2e/support/box-process.ts";
import { openSession } from "#test/e2e/support/browser/cookie-session.ts";
import { fetchHeldJobs, pressKeys, tapCard, waitForScreen } from "#test/e2e/support/hall.ts";
import { startHostedBox } from "#test/e2e/support/hosted-box.ts";
import type { EsclScannerFake } from "#test/fakes/copiers/escl-scanner.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";

export interface PlayedPrinter {
  readonly uri: string;
  readonly isCalibrated?: boolean;
  /** Returns the options and formats that it was sent since the last call. */
  takeSent(): readonly string[];
  /** Clears a recorded jam, once the box has read it. */
  mend?(): void;
}

interface PlayedCopier {
  readonly profile?: string | undefined;
  readonly ignoreScans?: boolean | undefined;
  readonly trials: readonly { readonly part: TrialPart; readonly made: number; press(): Promise<void> }[];
  /** Resolves once a trial that was just started has read the counters. */
  awaitTrial(): Promise<void>;
}

export interface PlayedDevice {
  readonly snmpPort: number;
  readonly printer: PlayedPrinter | undefined;
  readonly copier: PlayedCopier | undefined;
  readonly scanner: EsclScannerFake | undefined;
}

type Lines = AsyncGenerator<string>;

const address = "127.0.0.1";
const hall = { printer: "hall" };
const readingMs = 30_000;

const line = (verb: "read" | "sent" | "priced", subject: string, value: unknown): string =>
  `${verb.padEnd(7)}${subject}: ${typeof value === "string" ? value : JSON.stringify(value)}`;

const describeRow = ({ service, ended, impressions, impressionsColor, charged, verified }: JobRow): string =>
  `${service ?? "print"} ${ended}, sides ${impressions}, in colour ${impressionsColor}, charged ${(charged / 10_000).toFixed(2)}${verified ? ", verified" : ""}`;

function describeRefusal(error: unknown): string {
  if (error instanceof ProblemAnswer || error instanceof PrintRefused) return `refused: ${error.message}`;
  throw error;
}

const snmpAt = (port: number) => ({
  clock: systemClock,
  random: systemRandom,
  access: { community: "public", port },
});

/** A print costs 0.05 or 0.20 a side, a copy 0.04 or 0.15, and a scanned page 0.01. */
export async function startBoxFor(
  { printer, snmpPort }: PlayedDevice,
  stack: AsyncDisposableStack,
): Promise<TestBox> {
  // The terminal needs a printer, even if the device is none.
  const { uri } = printer ?? stack.adopt(await startFakePrinter(), (other) => other.close());
  const box = await startHostedBox(
    `${hallConfig}snmp: { port: ${snmpPort} }\nprinters: { ports: [${new URL(uri).port}] }\n`,
  );
  stack.defer(() => box.stop().then(() => removeDirectory(box.data)));
  await furnishBox(box, uri);
  await box.client.call("PUT /api/v1/prices/{price}", {
    params: { price: "default" },
    body: { mono: 500, color: 2000, copier: { mono: 400, color: 1500, scan: 100, fax: 1000 } },
  });
  return box;
}

export async function* exercise(box: TestBox, { printer, copier, scanner, snmpPort }: PlayedDevice): Lines {
  if (printer) yield* readPrinter(box);
  const meter = await readSnmpMeter(address, snmpAt(snmpPort), systemClock.timeout(readingMs)).catch(
    () => undefined,
  );
  const { serial: _, supplies = [], ...counters } = meter ?? {};
  yield line("read", "meter", meter ? counters : "none");
  for (const supply of supplies) yield line("read", "meter's supply", supply);
  if (scanner) yield* scan(box, scanner);
  if (copier) yield* copy(box, copier, snmpPort);
  if (printer) yield* print(box, printer);
}

async function* readPrinter({ client }: TestBox): Lines {
  const view = await client.call("GET /api/v1/printers/{printer}", { params: hall });
  const facts = [
    "makeModel",
    "state",
    "reasons",
    "formats",
    "color",
    "colorUnknown",
    "duplex",
    "passesOn",
  ] as const;
  for (const fact of facts) if (view[fact] !== undefined) yield line("read", fact, view[fact]);
  for (const [option, values] of Object.entries(view.options ?? {})) yield line("read", option, values);
  for (const list of ["supplies", "paperLevels", "loaded"] as const)
    for (const item of view[list] ?? []) yield line("read", list, item);
}

async function* print(box: TestBox, printer: PlayedPrinter): Lines {
  const { client } = box;
  printer.mend?.();
  await client.call("PUT /api/v1/printers/{printer}", { params: hall, body: { uri: printer.uri } });
  if (printer.isCalibrated) {
    const found = await client.call("POST /api/v1/printers/{printer}/calibration", { params: hall }).then(
      ({ evidence, singleCopies, countsNothing }) => ({
        ...evidence,
        calibratedAt: undefined,
        singleCopies,
        countsNothing,
      }),
      describeRefusal,
    );
    yield line("read", "calibration", found);
  }
  const samples = {
    "3 pages, 1 in colour": [],
    "2 two-sided copies": [integer("copies", 2), keyword("sides", "two-sided-long-edge")],
  };
  for (const [title, template] of Object.entries(samples)) {
    printer.takeSent();
    const outcome = await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title, template)
      .then((number) => release(box, number))
      .catch(describeRefusal);
    yield line("sent", title, printer.takeSent().join("; ") || "nothing");
    yield line("priced", title, outcome);
  }
}

async function release(box: TestBox, number: number): Promise<string> {
  const findHeld = async () => (await fetchHeldJobs(box)).find((job) => job.number === number);
  await until("the job's price", () => findHeld().then((job) => job?.price ?? job?.problem));
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job: String(number) },
    once: `replayed-${number}`,
    body: hall,
  });
  return until("the job's end", async () => {
    const row = (await fetchEndedJobs(box)).find((each) => each.number === number);
    return row
      ? describeRow(row)
      : findHeld().then((job) => job && `not printed: ${job.sentence ?? "the job is held again"}`);
  });
}

async function* scan(box: TestBox, scanner: EsclScannerFake): Lines {
  const abilities = parseScannerCapabilities(
    await (await fetch(`${scanner.address}/ScannerCapabilities`)).text(),
  );
  for (const [name, value] of Object.entries(abilities ?? {})) yield line("read", `scanner's ${name}`, value);
  if (!abilities?.feeder && !abilities?.platen) return yield line("sent", "scan", "nothing");
  const terminal = "hall";
  await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "glass" },
    body: { terminal, escl: scanner.address },
  });
  const { token } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal },
  });
  const screen = await openSession(box, "/kiosk", { token });
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /Amélie/);
  scanner.sheets = abilities.feeder ? 2 : 0;
  await screen("POST", "/kiosk/scan", { scanner: "glass", color: "color", duplex: true, to: "portal" });
  const { state, sentence } = await until("the scan's end", () =>
    screen("GET", "/kiosk/scan").then((view) => (view["state"] === "scanning" ? undefined : view)),
  );
  const settings = scanner.orders.join().matchAll(/<\w+:(\w+)>([^<\n]+)</g);
  yield line("sent", "scan", [...settings].map(([, name, value]) => `${name}=${value}`).join("; "));
  if (state === "ready") {
    await screen("PUT", "/kiosk/scan", { act: "send" });
    yield line("priced", "scan", await describeNewRows(box, 0, 1));
  } else yield line("priced", "scan", `not scanned: ${sentence}`);
  await pressKeys(box, "*");
}

const describeNewRows = (box: TestBox, known: number, count: number): Promise<string> =>
  until("the pages in the ledger", async () => {
    const rows = (await fetchEndedJobs(box)).slice(known);
    return rows.length < count ? undefined : rows.map(describeRow).sort().join("; ") || "nothing";
  });

/** Makes each trial's pages to read them, then for the box's own trial, and then as a person who pays. */
async function* copy(box: TestBox, copier: PlayedCopier, snmpPort: number): Lines {
  const { client } = box;
  const proposal = await client.call("POST /api/v1/copiers/proposal", { body: { address } });
  const { profile = "standard", ignoreScans = false } = copier;
  yield line("read", "copier's profile", { proposed: proposal.profile, chosen: profile });
  const meter = createSnmpMeter(address, findMakerByName(profile), snmpAt(snmpPort), { ignoreScans });
  const read = () => meter.read(systemClock.timeout(readingMs));
  const first = await read().catch(() => undefined);
  yield line("read", "copier's counters", first ? { ...first, serial: undefined } : "none");
  if (!first) return;
  const counted = [];
  for (const trial of copier.trials) {
    const before = await read();
    const pages = pagesMadeBetween(before, await trial.press().then(read));
    yield line("read", `trial ${trial.part}, ${trial.made} made`, pages);
    if (typeof pages === "object" && pages.length > 0) counted.push({ ...trial, pages });
  }
  const params = { copier: "copier" };
  const body = { address, terminal: "hall", interface: "counters", profile, ignoreScans } as const;
  let view = await client.call("PUT /api/v1/copiers/{copier}", { params, body });
  // A trial takes a quarter of a minute, so those that change no price are passed over.
  for (const part of ["counted", "a3"] as const) {
    const trial = counted.find(
      (each) => each.part === part && each.pages.some(({ service }) => service === "copy"),
    );
    if (!trial) break;
    [view] = await Promise.all([
      client.call("POST /api/v1/copiers/{copier}/trial", { params, body: { part, made: trial.made } }),
      copier.awaitTrial().then(trial.press),
    ]);
  }
  if (view.control === "none") return yield line("priced", "copies", "nothing, since no trial was passed");
  await addPerson(box, { login: "bruno", name: "Bruno", card: "BADA55" });
  for (const { part, press, pages } of counted) {
    await tapCard(box, "BADA55");
    // Where the scanner's trial has paired a screen, the copier waits to be asked for.
    if (!/copier open/.test(await waitForScreen(box, /Bruno/))) await pressKeys(box, "9");
    await waitForScreen(box, /copier open/);
    const known = (await fetchEndedJobs(box)).length;
    await press();
    await waitForScreen(box, /\d cop(y|ies)/);
    await pressKeys(box, "*");
    yield line("priced", `trial ${part}`, await describeNewRows(box, known, pages.length));
  }
}
