// Redirects CUPS queues through a box, using a seeded sample of every vendor's printer drivers. Each queue
// must print the same as before and be counted correctly, or be skipped with a reason. A colour driver's
// own choice of grey must be charged as black.
//
// QUOIN_TEST_SEED picks another sample, QUOIN_TEST_DRIVERS sets its size, and QUOIN_TEST_DRIVER_NAMES filters
// file names by regular expression.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { type CupsServer, readSavedQueues, startPrintServer } from "#test/fakes/printers/cups-server.ts";
import { type SocketSink, startSocketSink } from "#test/fakes/printers/socket-sink.ts";
import { needsCupsd } from "#test/setup/cupsd.ts";
import { listMakerDrivers, unpackMakerDrivers } from "#test/setup/maker-drivers.ts";
import { needs } from "#test/setup/tools.ts";
import { Chance } from "#test/sim/random.ts";
import { fetchEndedJobs, hallConfig, type TestBox, until } from "../support/box-process.ts";
import { fetchHeldJobs, startHallInOwnProcess } from "../support/hall.ts";

const run = promisify(execFile);
const skip = needsCupsd() || needs("openprinting-ppds", "python3", "gs");
const seed = Number(process.env["QUOIN_TEST_SEED"] ?? 1);
const count = Number(process.env["QUOIN_TEST_DRIVERS"] ?? 200);
const colorCount = Number(process.env["QUOIN_TEST_DRIVERS"] ?? 300);
const only = new RegExp(process.env["QUOIN_TEST_DRIVER_NAMES"] ?? "");
const jobMs = 180_000;

/**
 * Picks printer drivers from each vendor in turn, so that a vendor with eight drivers is covered as well as a
 * vendor with a thousand.
 */
function draw(all: readonly string[], size: number): readonly string[] {
  const names = all.filter((name) => only.test(name));
  const chance = new Chance(seed);
  const makes = [...Map.groupBy(names, (name) => name.split("/")[0]).values()];
  const drawn: string[] = [];
  while (drawn.length < Math.min(size, names.length))
    for (const make of makes) if (make.length > 0) drawn.push(...make.splice(chance.below(make.length), 1));
  return drawn.slice(0, size);
}

const wantedChoices: readonly (readonly [option: RegExp, choice: RegExp])[] = [
  [/^(?:InputSlot|MediaType|OutputBin|UserCode|K[mM]Manag\w+|JCLMJOBMANAGERCODE|DeptCode)$/, /./],
  [/^(?:KC|Km|AR|JCLAR|OC|OK|JCL)?Stapl(?:e|eLocation|eJob|ing)$/, /./],
  [/^(?:JobType|BRJobHold|JCLCDPType)$/, /^(?:LockedPrint|Private|Confidential)$/],
  [/^Duplex$/, /^DuplexNoTumble$/],
];

/**
 * Returns options for two collated two-sided copies, plus a tray, paper type, bin, staple, user code and
 * locked print if the driver has them.
 */
function optionsOf(ppd: string): readonly string[] {
  const chosen = [...ppd.matchAll(/^\*(?:JCL)?OpenUI \*(\w+)/gm)].flatMap(([, option = ""]) => {
    const wanted = wantedChoices.find(([name]) => name.test(option))?.[1];
    const choices = [...ppd.matchAll(new RegExp(`^\\*${option} (\\w+)[/:]`, "gm"))].map(
      ([, choice = ""]) => choice,
    );
    const forbidsDuplex = (each: string): boolean =>
      ppd.includes(`*UIConstraints: *${option} ${each} *Duplex DuplexNoTumble`);
    const choice = choices.findLast((each) => wanted?.test(each) && !forbidsDuplex(each));
    return choice === undefined ? [] : [`${option}=${choice}`];
  });
  return ["-n", "2", ...["Collate=True", ...chosen].flatMap((option) => ["-o", option])];
}

/** Matches the lines of a print job that the box removes, or that differ from job to job. */
const mayDiffer = /^@PJL (?:RDYMSG|DEFAULT|JOB |SET (?:DATE|TIME))|^%%CreationDate|20\d{10}/;

/** Returns the lines that control how a job prints: its header, and the PostScript before its first page. */
function settingsOf(job: string): readonly string[] {
  const [head = ""] = job.split(/^%%Page: |%PDF-|\) HP-PCL XL|\x1b\*r/m, 1);
  return head.split(/\r?\n|\x1b%-12345X/).filter((line) => line !== "" && !mayDiffer.test(line));
}

/** Returns the first line of `before` that is missing from `after` or out of order. */
function firstMissing(before: readonly string[], after: readonly string[]): string | undefined {
  let at = 0;
  return before.find((line) => (at = after.indexOf(line, at) + 1) === 0);
}

interface Queue {
  readonly name: string;
  readonly driver: string;
  readonly options: readonly string[];
  readonly sink: SocketSink;
}

async function print(
  { at }: CupsServer,
  { name, options, sink }: Queue,
  hasFailed = async (): Promise<boolean> => false,
): Promise<string> {
  sink.received.length = 0;
  await run("lp", ["-h", at("socket"), "-U", "amelie", "-d", name, "-t", name, ...options, at("essay.pdf")]);
  const arrived = async () =>
    sink.received.find((job) => job.length > 1_000) ?? ((await hasFailed()) ? "" : undefined);
  return until(`the job of ${name}`, arrived, jobMs).catch(() => "");
}

const chargeOf = (box: TestBox, { name, driver }: Queue) =>
  until(
    `the charge for ${driver}`,
    async () => (await fetchEndedJobs(box)).find(({ queue }) => queue === name),
    jobMs,
  );

/** Returns what is wrong with the print through the box, or undefined. */
async function faultOf(
  box: TestBox,
  server: CupsServer,
  queue: Queue,
  before: string,
): Promise<string | undefined> {
  const stuck = async () =>
    (await fetchHeldJobs(box)).find((job) => job.queue === queue.name && job.problem !== undefined);
  const after = await print(server, queue, async () => (await stuck()) !== undefined);
  if (after === "") return `nothing came out: ${(await stuck())?.problem}`;
  const missing = firstMissing(settingsOf(before), settingsOf(after));
  if (missing !== undefined) return `lost ${missing.slice(0, 80)}`;
  const row = await chargeOf(box, queue);
  // The acceptable page counts for the job. In PCL, the blank backs of sheets are counted too. The count can
  // also double, because some Samsung drivers put both copies into the file and also ask the printer for two
  // copies; they do so with or without a box.
  const wanted = /\) HP-PCL XL|\x1b\*r/.test(before)
    ? [6, 8, ...(before.includes("@PJL SET COPIES=2") ? [12, 16] : [])]
    : [6];
  return wanted.includes(row.impressions) && row.ended === "completed"
    ? undefined
    : `${row.ended} with ${row.impressions} sides for 6`;
}

/** Starts a box, and a print server with a queue for each driver. */
async function startSite(
  t: TestContext,
  drivers: readonly string[],
  chooseOptions: (ppd: string) => readonly string[],
) {
  const sinks = await Promise.all([startSocketSink(t), startSocketSink(t)]);
  const { box } = await startHallInOwnProcess(t, {
    box: { config: `${hallConfig}printers:\n  ports: [${sinks.map(({ port }) => port)}]\n` },
  });
  const server = await startPrintServer([]);
  t.after(() => server.close());
  await writeFile(server.at("essay.pdf"), buildCalibrationPdf("Essay"));
  const queues: Queue[] = [];
  for (const [i, path] of (await unpackMakerDrivers(drivers, server.at("tmp"))).entries()) {
    const sink = sinks[i % sinks.length] as SocketSink;
    const device = `socket://127.0.0.1:${sink.port}/?snmp=false&waiteof=false`;
    await run("lpadmin", ["-h", server.at("socket"), "-p", `q${i}`, "-E", "-v", device, "-P", path]);
    queues.push({
      name: `q${i}`,
      driver: drivers[i] ?? "",
      options: chooseOptions(await readFile(path, "latin1")),
      sink,
    });
  }
  const atEachSink = (act: (queue: Queue) => Promise<unknown>) =>
    Promise.all(
      sinks.map(async (sink) => {
        for (const queue of queues) if (queue.sink === sink) await act(queue);
      }),
    );
  return { box, server, queues, atEachSink };
}

async function redirectAll(box: TestBox, server: CupsServer) {
  await readSavedQueues(server);
  const places = ["--cups", server.at("etc"), "--socket", server.at("socket")];
  const answer = await box.quoin("print-server", "redirect", "--all", ...places);
  return new Map(
    (answer["queues"] as { name: string; why?: string; refused?: string }[]).map((each) => [each.name, each]),
  );
}

test(`${count} vendor drivers (seed ${seed}) print the same through the box, or are skipped`, {
  skip,
  timeout: 3 * 60 * 60_000,
}, async (t) => {
  const { box, server, queues, atEachSink } = await startSite(
    t,
    draw(await listMakerDrivers(), count),
    optionsOf,
  );
  const before = new Map<Queue, string>();
  await atEachSink(async (queue) => before.set(queue, await print(server, queue)));
  const outcomes = await redirectAll(box, server);
  const faults: string[] = [];
  const leftAlone: Queue[] = [];
  await atEachSink(async (queue) => {
    const { why, refused } = outcomes.get(queue.name) ?? { refused: "no outcome" };
    const fault =
      why === undefined
        ? (refused ?? (await faultOf(box, server, queue, before.get(queue) ?? "")))
        : undefined;
    if (fault !== undefined) faults.push(`${queue.driver}: ${fault}`);
    if (why === undefined) return;
    leftAlone.push(queue);
    console.log(`left alone, ${why}: ${queue.driver}`);
  });
  const isCounted = ({ driver }: Queue): boolean => !/\/(?:PXL|PCL5)\//.test(driver);
  const all = queues.filter(isCounted).length;
  const kept = leftAlone.filter(isCounted).length;
  console.log(
    `taken over: ${queues.length - leftAlone.length} of ${queues.length}; of PostScript and PDF drivers ${all - kept} of ${all}`,
  );
  assert.deepEqual(faults, []);
  assert.ok(kept * 10 <= all, `${kept} of ${all} PostScript and PDF drivers were left alone`);
});

/** Every choice of grey in the package. The list was made by hand, so it does not depend on the box's reading. */
const grayChoices = [
  "ColorModel Gray(?:scale)?|ARCMode (?:CMBW|Grayscale)|BLW TrueM|ColorMode FalseM|BRPrintQuality Black",
  "ColorResType MonoLowAuto|ColorType Mono|EPRendering None|HPColorAsGray (?:True|Yes)|KMSelectColor False",
  "OKControl Gray|SelectColor Grayscale",
].join("|");
const grayChoice = new RegExp(String.raw`\n\*(${grayChoices.replaceAll(" ", "\\s+")})[/:]`);

const chooseGray = (ppd: string): readonly string[] => [
  "-o",
  grayChoice.exec(ppd)?.[1]?.replace(/\s+/, "=") ?? "",
];

/** For some drivers CUPS makes a PDF grey by itself. PostScript keeps its colours, so only the command shows it. */
const redPage = `%!PS-Adobe-3.0
%%Pages: 1
%%EndComments
%%Page: 1 1
1 0 0 setrgbcolor 72 72 200 200 rectfill showpage
%%EOF
`;

test(`${colorCount} colour drivers (seed ${seed}), each in its own grey, are charged as black`, {
  skip,
  timeout: 3 * 60 * 60_000,
}, async (t) => {
  const drivers = draw(await listMakerDrivers(/\*ColorDevice:\s*True/, grayChoice), colorCount);
  const { box, server, queues, atEachSink } = await startSite(t, drivers, chooseGray);
  await writeFile(server.at("red.ps"), redPage);
  const outcomes = await redirectAll(box, server);
  const faults: string[] = [];
  let printed = 0;
  await atEachSink(async (queue) => {
    const { name, driver, options } = queue;
    const { why, refused } = outcomes.get(name) ?? { refused: "no outcome" };
    if (refused !== undefined) return faults.push(`${driver}: ${refused}`);
    if (why !== undefined) return console.log(`left alone, ${why}: ${driver}`);
    await run("lp", ["-h", server.at("socket"), "-U", "amelie", "-d", name, ...options, server.at("red.ps")]);
    const { impressions, impressionsColor } = await chargeOf(box, queue);
    if (impressions === 0 || impressionsColor > 0)
      faults.push(`${driver}: ${impressionsColor} of ${impressions} sides in colour`);
    printed += 1;
  });
  console.log(`printed in grey: ${printed} of ${queues.length}`);
  assert.deepEqual(faults, []);
  assert.ok(printed * 10 >= queues.length * 9, `only ${printed} of ${queues.length} drivers were taken over`);
});
