// Tests that a real box survives: flipped bytes in its files, a restore in another place, being stopped while
// it releases a job, a second daemon being started, and being killed while many jobs are submitted.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { cp, mkdir, open, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoin, runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import {
  type BoxProcess,
  furnishBox,
  newDirectory,
  printJob,
  removeDirectory,
  startBoxProcess,
  startExpectingFailure,
  type TestBox,
  until,
  waitForPricedJob,
} from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithCard,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
} from "../support/hall.ts";
import { findContradictions } from "../support/stopped-box.ts";

async function flip(file: string, places: readonly number[]): Promise<void> {
  const bytes = await readFile(file);
  for (const place of places) bytes[place] = (bytes[place] ?? 0) ^ 0xff;
  const handle = await open(file, "r+");
  await handle.write(bytes, 0, bytes.length, 0);
  await handle.close();
}

/** Returns the offsets of sixteen bytes in the middle of each occurrence of the text. */
function placesOf(bytes: Buffer, text: string): number[] {
  const places: number[] = [];
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1))
    places.push(...Array.from({ length: 16 }, (_, i) => at + i));
  return places;
}

async function takeBackup(t: TestContext, box: TestBox): Promise<string> {
  const file = join(await createTempDirectory(t), "monday.backup");
  const { code, stderr } = await runQuoinInProcess(["backup", file, "--data", box.data]);
  assert.equal(code, 0, stderr);
  return file;
}

interface StoppedBox {
  readonly data: string;
  readonly backup: string;
  /** A copy of the ledger from before the last payment. */
  readonly oldBooks: string;
  readonly before: Awaited<ReturnType<typeof fetchUser>>;
}

const made: { directory?: string; box?: Promise<StoppedBox> } = {};
after(async () => made.directory && removeDirectory(made.directory));

/**
 * Creates a stopped box and a backup of it. Amélie was credited five euros, then the box was restarted, then
 * she was credited one more euro. The backup contains all six euros.
 */
async function makeStopped(): Promise<StoppedBox> {
  const directory = (made.directory = await newDirectory());
  const data = join(directory, "data");
  const backup = join(directory, "monday.backup");
  const oldBooks = join(directory, "books.sqlite");
  await mkdir(data, { mode: 0o700 });
  const first = await startBoxProcess({ data });
  await furnishBox(first, `folder:${join(directory, "paper")}`);
  await waitForLedger(first);
  assert.equal(await first.stop(), 0);
  await cp(join(data, "books.sqlite"), oldBooks);
  const second = await startBoxProcess({ data });
  await second.quoin("topup", "amelie", "1.00", "--reason", "later than the damage");
  await second.quoin("backup", backup);
  const before = await fetchUser(second);
  await waitForLedger(second);
  assert.equal(await second.stop(), 0);
  return { data, backup, oldBooks, before };
}

/**
 * Returns a fresh copy of the data directory from `makeStopped`, which runs only once for all tests. It lacks the
 * mirrors, from which the box would repair itself.
 */
async function copyStoppedBox(t: TestContext): Promise<StoppedBox> {
  const box = await (made.box ??= makeStopped());
  const data = await createTempDirectory(t);
  await cp(box.data, data, { recursive: true });
  await rm(join(data, "store-mirror"), { recursive: true });
  return { ...box, data };
}

test("without a mirror, a corrupted data file is reported, moved aside and never served, and a backup restores it", async (t) => {
  const box = await copyStoppedBox(t);
  const { backup, before } = box;
  const file = join(box.data, "store/store.lmdb");
  await flip(file, placesOf(await readFile(file), '"balance":60000'));
  for (const start of [1, 2]) {
    const { code, output } = await startExpectingFailure(box.data);
    assert.equal(code, 3, `start ${start}`);
    for (const word of ["damaged", join(box.data, "store/quarantine-1"), "quoin restore"])
      assert.ok(output.includes(word), output);
  }
  assert.ok(existsSync(join(box.data, "store/quarantine-1/store.lmdb")), "the damaged file is kept");
  const restored = await runQuoin(["restore", backup, "--data", box.data, "--json"]);
  assert.equal(restored.code, 0, restored.stderr);
  await assertUnchanged(await restartBoxProcess(t, box.data), before);
});

test("without a mirror, a corrupted ledger is reported at start-up, verify finds the row, and a backup restores it", async (t) => {
  const box = await copyStoppedBox(t);
  const { backup, before } = box;
  const file = join(box.data, "books.sqlite");
  await flip(file, placesOf(await readFile(file), '"reason":"cash"'));
  const damaged = await restartBoxProcess(t, box.data);
  await until(
    "the log to say so",
    async () => /the books do not verify/.test(damaged.log()) || undefined,
    10_000,
  );
  const verified = await runQuoinInProcess(["ledger", "verify", "--data", box.data]);
  assert.deepEqual(
    [verified.code, /Row \d+ /.test(verified.stdout + verified.stderr)],
    [1, true],
    verified.stdout + verified.stderr,
  );
  assert.equal((await fetchUser(damaged)).balance, before.balance, "balances do not stand on the books");
  assert.equal(await damaged.stop(), 0);
  assert.equal((await runQuoin(["restore", backup, "--data", box.data])).code, 0);
  await assertUnchanged(await restartBoxProcess(t, box.data), before);
});

test("a lone box with a damaged ledger and no mirror takes no money, and its own backup keeps the credit and the sound rows", async (t) => {
  const box = await copyStoppedBox(t);
  const file = join(box.data, "books.sqlite");
  await flip(file, placesOf(await readFile(file), '"reason":"cash"'));
  const damaged = await restartBoxProcess(t, box.data);
  assert.equal((await damaged.client.call("GET /api/v1/ledger/verification", {})).ok, false);
  const payment = await runQuoinInProcess(["topup", "amelie", "1.00", "--reason", "no", "--data", box.data]);
  assert.match(payment.stderr, /ledger is damaged, so it takes no money/);
  const backup = await takeBackup(t, damaged);
  assert.equal(await damaged.stop(), 0);
  assert.equal((await runQuoin(["restore", backup, "--data", box.data])).code, 0);
  const restored = await restartBoxProcess(t, box.data);
  const { stdout } = await runQuoinInProcess(["ledger", "dump", "--json", "--data", box.data]);
  const rows = stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  assert.deepEqual(
    rows.flatMap(({ legs, means, reason }) => (legs ? [[means ?? reason, legs[0].amount]] : [])),
    [
      ["carried-over", 50_000],
      ["later than the damage", 10_000],
    ],
  );
  await assertUnchanged(restored, box.before);
});

for (const { story, put } of [
  { story: "restored from before the last payment", put: (old: string, file: string) => cp(old, file) },
  { story: "lost", put: () => Promise.resolve() },
]) {
  test(`a self-consistent ledger that disagrees with the balances is reported: ${story}`, async (t) => {
    const box = await copyStoppedBox(t);
    for (const name of await readdir(box.data))
      if (name.startsWith("books.sqlite")) await rm(join(box.data, name));
    await put(box.oldBooks, join(box.data, "books.sqlite"));
    const life = await restartBoxProcess(t, box.data);
    await until(
      "the log to say so",
      async () => /the books do not verify/.test(life.log()) || undefined,
      10_000,
    );
    const verified = await runQuoinInProcess(["ledger", "verify", "--data", box.data]);
    assert.equal(verified.code, 1);
    assert.match(
      verified.stdout + verified.stderr,
      /Account user\.\S+ stands at 60000 after its row 2; the books end at/,
    );
    assert.equal((await fetchUser(life)).balance, 60_000);
  });
}

/** Waits until every row is in the ledger. */
const waitForLedger = (box: TestBox): Promise<void> =>
  untilEqual("the keeper", async () => (await box.client.call("GET /api/v1/status", {})).books.behind, 0);

async function createTempDirectory(t: TestContext): Promise<string> {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  return directory;
}

async function assertUnchanged(
  box: BoxProcess,
  before: Awaited<ReturnType<typeof fetchUser>>,
): Promise<void> {
  assert.deepEqual(await fetchUser(box), before);
  assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
  assert.equal((await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall"))["state"], "list");
  await box.kill();
  assert.deepEqual(await findContradictions(box.data), []);
}

test("a corrupted held document is reported to its owner and not charged, and other jobs print", async (t) => {
  const { box, printer } = await startHall(t);
  const number = await printJob(box.ready.ipp, buildCalibrationPdf("Spoiled"), "amelie", "Spoiled");
  await waitForPricedJob(box);
  const spool = join(box.data, "spool");
  const [name] = (await readdir(spool)).filter((name) => name.endsWith(".job"));
  const size = (await readFile(join(spool, name ?? ""))).length;
  await flip(
    join(spool, name ?? ""),
    Array.from({ length: 16 }, (_, i) => Math.floor(size / 2) + i),
  );
  await printJob(box.ready.ipp, buildCalibrationPdf("Sound"), "amelie", "Sound");
  await untilEqual(
    "both prices",
    async () => {
      const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
      return jobs.filter(({ price }) => price !== undefined).length;
    },
    2,
  );
  await releaseWithCard(box);
  const rows = await waitForEndedJobs(box);
  assert.deepEqual(
    rows.map(({ title, impressions, charged }) => [title, impressions, charged]),
    [["Sound", 3, 3000]],
  );
  assert.deepEqual(
    printer.documents.map((document) => document.includes("Sound")),
    [true],
    "only the sound one came out",
  );
  await untilEqual("nothing to be reserved", async () => (await fetchUser(box)).reserved, 0);
  assert.equal((await fetchUser(box)).balance, 47_000);
  const left = await box.client.call("GET /api/v1/jobs/{job}", { params: { job: String(number) } });
  assert.equal(left.held, true);
  assert.match(left.sentence ?? "", /damaged/, "from now on its owner reads why");
});

test("a backup restores balances, cards and codes into a new directory, unless a box is running there", async (t) => {
  const { box } = await startHall(t);
  await box.quoin("code", "set", "amelie", "482913");
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Printed");
  await waitForPricedJob(box);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  await untilEqual("money to be free", async () => (await fetchUser(box)).reserved, 0);
  const waiting = await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Left behind");
  await until("a priced job", async () => {
    const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
    return jobs.some(({ price }) => price !== undefined) || undefined;
  });
  const backup = await takeBackup(t, box);
  const before = { person: await fetchUser(box), rows: await box.rows() };
  const refused = await runQuoin(["restore", backup, "--data", box.data]);
  assert.deepEqual([refused.code, /already using/.test(refused.stderr)], [3, true], refused.stderr);
  assert.deepEqual(await fetchUser(box), before.person, "and nothing was touched");

  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const restored = await runQuoin(["restore", backup, "--data", data, "--json"]);
  assert.equal(restored.code, 0, restored.stderr);
  const copy = await restartBoxProcess(t, data);
  assert.equal(copy.ready.box, box.ready.box, "it is the same box");
  assert.deepEqual(await fetchUser(copy), before.person);
  assert.deepEqual(await copy.rows(), before.rows, "the same books, hashes included");
  assert.equal((await runQuoinInProcess(["ledger", "verify", "--data", data])).code, 0);
  assert.equal(
    (await copy.quoin("sim", "key", "482913#", "--terminal", "hall"))["state"],
    "list",
    "the code opens",
  );
  await copy.quoin("sim", "key", "*", "--terminal", "hall");
  assert.equal(
    (await copy.quoin("sim", "card", "C0FFEE", "--terminal", "hall"))["state"],
    "list",
    "the card opens",
  );

  // Documents are not in the backup, so the restored box has the job but not its document.
  await copy.quoin("sim", "key", "##", "--terminal", "hall");
  const left = await until("its owner to be told", async () => {
    const job = await copy.client.call("GET /api/v1/jobs/{job}", {
      params: { job: String(waiting) },
    });
    return job.sentence === undefined ? undefined : job;
  });
  assert.deepEqual(
    [left.held, (await fetchUser(copy)).balance, (await fetchUser(copy)).reserved],
    [true, before.person.balance, 0],
  );
  await printJob(copy.ready.ipp, buildCalibrationPdf("After the restore"));
  const taken = await until("the new job", async () =>
    (await fetchHeldJobs(copy)).find(({ id }) => id !== left.id),
  );
  assert.ok(taken.number > left.number, `job-id ${taken.number} is another job's than ${left.number}`);
});

test("SIGTERM while a job prints: the box ends at once, and the next start charges what came out", async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { pageMs: 700 } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJob(box);
  await releaseWithCard(box);
  await until("the first side", async () => printer.paper.length > 0 || undefined);
  assert.equal(await box.stop(), 0, box.log());
  assert.ok(printer.paper.length < 3, "it did not wait for the printer");
  const life = await restartBoxProcess(t, box.data);
  const [row] = await waitForEndedJobs(life);
  assert.deepEqual(
    [row?.impressions, row?.charged, printer.paper.length, printer.documents.length],
    [3, 3000, 3, 1],
  );
  await untilEqual("money to be free", async () => (await fetchUser(life)).reserved, 0);
  assert.equal((await fetchUser(life)).balance, 47_000);
});

test("a second daemon on the same data exits with 3 and a message, and the first keeps running", async (t) => {
  const { box } = await startHall(t);
  const { code, output } = await startExpectingFailure(box.data);
  assert.equal(code, 3);
  assert.match(output, /already running on this data directory/);
  assert.equal((await fetchUser(box)).balance, 50_000);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJob(box);
});

const [submissions, killedAfter] = isSweep ? [200, 120] : [40, 20];

test(`after SIGKILL during ${submissions} submissions, every acknowledged job is held exactly once`, async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const acknowledged = new Map<string, number>();
  const titles = Array.from({ length: submissions }, (_, i) => `Leaflet ${i}`);
  const queue = titles.values();
  let killed: Promise<void> | undefined;
  const client = async (): Promise<void> => {
    for (const title of queue) {
      const number = await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title).catch(
        () => undefined,
      );
      if (number !== undefined) acknowledged.set(title, number);
      if (acknowledged.size >= killedAfter) killed ??= box.kill();
    }
  };
  await Promise.all(Array.from({ length: 8 }, client));
  await killed;
  assert.ok(
    acknowledged.size >= killedAfter && acknowledged.size < submissions,
    `${acknowledged.size} were acknowledged before the kill`,
  );
  assert.equal(new Set(acknowledged.values()).size, acknowledged.size, "every number once");
  const life = await restartBoxProcess(t, box.data);
  const listed = await until("every acknowledged job", async () => {
    const { jobs } = await life.client.call("GET /api/v1/jobs", { query: { held: "true", limit: 1000 } });
    return [...acknowledged.keys()].every((title) => jobs.some((job) => job.title === title))
      ? jobs
      : undefined;
  });
  for (const title of titles)
    assert.ok(listed.filter((job) => job.title === title).length <= 1, `${title} is there once at most`);
  for (const [title, number] of acknowledged)
    assert.equal(listed.find((job) => job.title === title)?.number, number);
  const next = await printJob(life.ready.ipp, buildCalibrationPdf("Next"), "amelie", "Next");
  assert.ok(!listed.some(({ number }) => number === next), "no number comes again");
  const priced = await until("every job to be priced", async () => {
    const { jobs } = await life.client.call("GET /api/v1/jobs", { query: { held: "true", limit: 1000 } });
    return jobs.every(({ price }) => price !== undefined) ? jobs : undefined;
  });
  for (const { title, price } of priced) assert.equal(price, 3000, title);
});
