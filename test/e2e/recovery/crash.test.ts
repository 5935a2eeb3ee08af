// Kills the real daemon at every write, sync, rename, unlink and send while it releases a job. The job must
// be charged at most once, for exactly the pages printed. `npm run sweeps -- crash` covers every system call,
// and also printers that support only Print-Job. Other runs cover only the most important calls. A printer
// that stays silent after the restart is tested in the simulator (`test/sim/`), because that case takes a
// quarter of an hour.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { MoneyRow, Row } from "#domain/money/ledger.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import {
  type BoxProcess,
  furnishBox,
  printJob,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";
import {
  type CrashPoint,
  killAt,
  listCrashPoints,
  nameOf,
  type PreparedData,
  pressPrintAll,
  startSignedInBox,
} from "../support/crash-points.ts";
import { pressKeys, readScreenText } from "../support/hall.ts";
import { type PrinterProcess, type PrinterReport, startPrinterProcess } from "../support/printer-process.ts";
import { findContradictions } from "../support/stopped-box.ts";

/** Price of the test document's first k sides; the second side is in colour. */
const priceOf = [0, 500, 2500, 3000];
/** Maximum time for which credit may stay reserved for a job after the printer has answered. */
const promisedMs = 120_000;
/**
 * Minimum share of the crash points at which the box must really be killed. At the other points the release
 * finishes before the kill; those runs are checked too.
 */
const minReachedShare = 0.75;
/**
 * Number of crash tests that run at the same time. With two, one test can start its box while the other waits
 * for its printer. Only the extended test run (`npm run sweeps`) has enough crash points to need two.
 */
const lanesAtOnce = isSweep ? 2 : 1;

interface CrashSite {
  readonly printer: PrinterProcess;
  readonly prepared: PreparedData;
}

/** Larger than a socket buffer, so that sending the document takes several calls. */
const document = Buffer.concat([
  buildCalibrationPdf("Essay"),
  Buffer.from(`%${"x".repeat(200_000)}\n%%EOF\n`),
]);

async function prepare(t: TestContext, printJobOnly: boolean): Promise<CrashSite> {
  const printer = await startPrinterProcess({ pageMs: 40, printJobOnly });
  t.after(() => printer.stop());
  const box = await startBoxProcess();
  t.after(() => removeDirectory(box.data));
  await furnishBox(box, printer.uri);
  // Calibrate the printer, so that the box trusts the printer's page counts. If the printer then reports 0
  // pages for a job, the box holds that job again. At an uncalibrated printer, such a job ends uncharged and
  // is listed for review.
  if (!printJobOnly)
    await box.client.call("POST /api/v1/printers/{printer}/calibration", {
      params: { printer: "hall" },
    });
  const number = await printJob(box.ready.ipp, document);
  const job = await until("a priced job", async () => {
    const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
    return jobs.find((job) => job.price !== undefined && job.number === number);
  });
  assert.equal(job.price, priceOf[3]);
  assert.equal(await box.stop(), 0);
  return {
    printer,
    prepared: {
      data: box.data,
      job: { id: job.id, number },
      printerPort: Number(new URL(printer.uri.replace(/^ipp:/, "http:")).port),
    },
  };
}

interface FinalState {
  readonly rows: readonly Row[];
  readonly held: boolean;
  readonly balance: number;
  readonly ms: number;
}

/** Waits until nothing is reserved or printing and the ledger has every row, and returns that state. */
async function waitForFinalState(box: BoxProcess): Promise<FinalState> {
  const from = systemClock.monotonic();
  return until(
    "nothing to be reserved",
    async () => {
      const [{ books, jobs }, person] = await Promise.all([
        box.client.call("GET /api/v1/status", {}),
        box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } }),
      ]);
      if (books.behind > 0 || jobs.printing > 0 || person.reserved > 0) return undefined;
      return {
        rows: await box.rows(),
        held: jobs.held > 0,
        balance: person.balance,
        ms: systemClock.monotonic() - from,
      };
    },
    promisedMs,
  );
}

/**
 * Asserts that the job was charged at most once and only for printed paper. Returns the number of printed
 * sides.
 */
function assertFairCharge(
  { rows, held, balance }: FinalState,
  before: PrinterReport,
  now: PrinterReport,
): number {
  const sides = now.paper.length - before.paper.length;
  const charges = rows.filter((row): row is MoneyRow => row.kind === "charge");
  assert.ok(charges.length <= 1, `${charges.length} charges for one job`);
  assert.equal(50_000 - balance, priceOf[sides], `${sides} sides lie in the tray`);
  assert.equal(charges.length, sides === 0 ? 0 : 1);
  const [end, ...more] = rows.filter((row) => row.kind === "job");
  const isOver = end !== undefined && end.restJob === undefined;
  assert.deepEqual([more.length, isOver], [0, !held], "a job or its rest waits, or it has ended, once");
  if (end) assert.deepEqual([end.impressions, end.charged], [sides, priceOf[sides]]);
  const sends = now.asked
    .slice(before.asked.length)
    .filter((code) => code === operations.sendDocument || code === operations.printJob);
  assert.ok(sends.length <= 1, "no document is sent twice without a person");
  return sides;
}

interface Result {
  readonly point: CrashPoint;
  /**
   * The file or network peer of the system call at which the box was killed; undefined if the release
   * finished first.
   */
  readonly killed: string | undefined;
  readonly sides: number;
  readonly again: boolean;
  readonly ms: number;
}

async function crashAndRecover({ printer, prepared }: CrashSite, point: CrashPoint): Promise<Result> {
  await printer.control("restart");
  const before = await printer.fetchReport();
  const box = await startSignedInBox(prepared);
  const killed = await killAt(box, prepared, point);
  const life = await startBoxProcess({ data: box.data });
  try {
    const ended = await waitForFinalState(life);
    const sides = assertFairCharge(ended, before, await printer.fetchReport());
    if (ended.held) await printAfterAll(life, printer, before, ended);
    assert.deepEqual(
      await life.client.call("GET /api/v1/ledger/verification", {}).then(({ ok }) => ok),
      true,
    );
    const { paper, jobs } = await printer.fetchReport();
    assert.ok(
      jobs.every(({ state }) => /completed|canceled|aborted/.test(state)),
      "nothing is left in the printer",
    );
    assert.equal(
      paper.length - before.paper.length,
      ended.held ? 3 : sides,
      "nothing came out after it was settled",
    );
    await life.kill();
    assert.deepEqual(await findContradictions(life.data), []);
    return { point, killed, sides, again: ended.held, ms: ended.ms };
  } catch (error) {
    throw new Error(`${nameOf(point)}: ${error instanceof Error ? error.message : error}\n${life.log()}`, {
      cause: error,
    });
  } finally {
    await life.kill();
    await removeDirectory(box.data);
  }
}

/** Checks that a job that is held again is intact: released once more, it prints and is charged normally. */
async function printAfterAll(
  box: BoxProcess,
  printer: PrinterProcess,
  before: PrinterReport,
  held: FinalState,
): Promise<void> {
  const now = await printer.fetchReport();
  await box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" },
    body: { number: "C0FFEE" },
  });
  await pressPrintAll(box);
  const ended = await until("the second release", async () => {
    // If the printer lost the job, the terminal asks at which page to go on, and then shows the price.
    if (/First missing page \[1\]|from page 1\. # print/.test(await readScreenText(box)))
      await pressKeys(box, "#");
    const ended = await waitForFinalState(box);
    return ended.held ? undefined : ended;
  });
  assert.equal(ended.rows.filter(({ kind }) => kind === "charge").length, 1);
  assert.equal(
    assertFairCharge(
      { ...ended, rows: ended.rows.slice(held.rows.length) },
      now,
      await printer.fetchReport(),
    ),
    3,
  );
  assert.equal((await printer.fetchReport()).paper.length - before.paper.length, 3);
}

async function crashAtEachPoint(
  t: TestContext,
  lanes: readonly CrashSite[],
  points: readonly CrashPoint[],
): Promise<Result[]> {
  const queue = points.values();
  const results: Result[] = [];
  const work = async (lane: CrashSite): Promise<void> => {
    for (const point of queue) results.push(await crashAndRecover(lane, point));
  };
  await Promise.all(lanes.map(work));
  const killed = results.filter((result) => result.killed !== undefined);
  const sides = [0, 1, 2, 3].map((sides) => killed.filter((result) => result.sides === sides).length);
  t.diagnostic(
    `${points.length} points, killed at ${killed.length}: ${sides.join(", ")} times 0, 1, 2, 3 sides, held again ${killed.filter(({ again }) => again).length}; ` +
      `nothing reserved within ${Math.round(Math.max(...results.map(({ ms }) => ms)))} ms of the restart`,
  );
  return results;
}

const skip = needs("root", "strace");
const timeout = 400_000;
/** Time limit for all kinds of crash point together, on a slow or busy machine. */
const wholeTimeout = 1_200_000;

async function crashEverywhere(
  t: TestContext,
  printJobOnly: boolean,
  wanted: (point: CrashPoint) => boolean,
): Promise<Set<string>> {
  const lanes = await Promise.all(Array.from({ length: lanesAtOnce }, () => prepare(t, printJobOnly)));
  const all = (await listCrashPoints(lanes[0]!.prepared)).filter(wanted);
  const points = all.filter((point) => isSweep || isDecisive(point));
  const kinds = Map.groupBy(points, ({ thread, call }) => `${thread} thread: ${call}`);
  const results: Result[] = [];
  for (const [kind, group] of kinds)
    await t.test(`the box recovers from a kill at ${kind}`, { timeout }, async (t) => {
      results.push(...(await crashAtEachPoint(t, lanes, isSweep ? group : oneOfEach(group))));
      const again = findMissedPoints(group, results);
      if (again.length > 0) results.push(...(await crashAtEachPoint(t, lanes, again)));
    });
  // Some crash points found in the dry run do not occur in later runs. The writes to the store's database
  // file, and the last network send of a request body, vary from run to run.
  const expected = points.filter(({ place }) => place !== undefined);
  const killed = new Set(
    results.filter((result) => result.killed !== undefined).map(({ point }) => nameOf(point)),
  ).size;
  t.diagnostic(`${points.length} points enumerated, killed at ${killed}`);
  if (isSweep)
    assert.ok(
      killed >= expected.length * minReachedShare,
      `${killed} of ${expected.length} points were reached`,
    );
  const reached = new Set(results.map(({ point, killed }) => kindOf(point, killed)));
  const unreached = new Set(
    expected.map((point) => kindOf(point, point.place)).filter((kind) => !reached.has(kind)),
  );
  assert.deepEqual(
    [...unreached],
    [],
    "each kind of call is cut short at least once in each place where it is made",
  );
  return new Set(all.map((point) => kindOf(point, point.place)));
}

const kindOf = ({ thread, call }: CrashPoint, place: string | undefined): string =>
  `${thread} thread: ${call} ${place}`;

const oneOfEach = (points: readonly CrashPoint[]): CrashPoint[] => [
  ...new Map(points.map((point) => [kindOf(point, point.place), point])).values(),
];

/**
 * Returns the crash points worth retrying. A point is retried if no test run was killed at a call of the same
 * kind on the same file or network peer. In the extended test run (`npm run sweeps`), it is also retried if
 * no run was killed at that exact point.
 */
function findMissedPoints(points: readonly CrashPoint[], results: readonly Result[]): CrashPoint[] {
  const died = results.filter(({ killed }) => killed !== undefined);
  const at = new Set(died.map(({ point }) => nameOf(point)));
  const kinds = new Set(died.map(({ point, killed }) => kindOf(point, killed)));
  const isMissed = (point: CrashPoint): boolean =>
    !kinds.has(kindOf(point, point.place)) || (isSweep && !at.has(nameOf(point)));
  return points.filter((point) => point.place !== undefined && isMissed(point));
}

/**
 * System calls that every release of a job makes. If the list of crash points lacked one of them, the test
 * would miss the calls that matter most.
 */
const everyRelease = [
  "pool thread: fdatasync store/store.lmdb", // commits the credit reservation, and later the charge
  "pool thread: fdatasync spool/JOB.delivery", // records on disk that the job is being sent to the printer
  "main thread: writev printer",
  "main thread: fsync books.sqlite-wal",
  "pool thread: unlink spool/JOB.delivery",
  "pool thread: fdatasync spool/JOB.job", // overwrites the document's encryption key
  "pool thread: unlink spool/JOB.job",
  "pool thread: fsync spool",
];
/**
 * The system calls at which every test run kills the box: those that commit or record a charge or a print.
 * `npm run sweeps` tries the others too.
 */
const decisive = everyRelease.slice(0, 4);
const isDecisive = (point: CrashPoint): boolean => decisive.includes(kindOf(point, point.place));

test("a job is charged at most once if the box is killed at any write, sync, removal or send", {
  skip,
  timeout: wholeTimeout,
}, async (t) => {
  const kinds = await crashEverywhere(t, false, () => true);
  assert.deepEqual(
    everyRelease.filter((kind) => !kinds.has(kind)),
    [],
  );
});

if (isSweep)
  test("a job sent by IPP Print-Job is charged at most once, at whichever network write the box is killed", {
    skip,
    timeout: wholeTimeout,
  }, async (t) => {
    await crashEverywhere(t, true, ({ thread, call }) => thread === "main" && call.startsWith("write"));
  });
