// Tests that the spool's write-ahead log restores exactly the files that a power cut lost.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { copyFile, cp, mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { jobFile } from "#printing/spool/disk.ts";
import { keyPlace, slotBytes } from "#printing/spool/format.ts";
import { FileSystemSync } from "#printing/spool/whole-sync.ts";
import { type JobFile, WriteAheadLog } from "#printing/spool/write-ahead.ts";
import { systemRandom } from "#runtime/random.ts";
import { until } from "#test/cluster/until.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import {
  buildSpoolJob,
  createTempDirectory,
  openSpool,
  putDocument,
  randomDocument,
  readAll,
  sha256,
} from "./spool-fixture.ts";

const buildJobFile = (name: string, bytes = 30_000): JobFile => ({
  id: name as JobId,
  pieces: [randomBytes(slotBytes), randomBytes(500), randomBytes(bytes)],
});

/**
 * Opens a write-ahead log in its own directory. The returned `add` writes a file without syncing it, as the
 * spool does, and then adds the file to the log.
 */
async function openTestLog(t: TestContext) {
  const directory = await createTempDirectory(t);
  const clock = new ManualClock();
  const log = await WriteAheadLog.open(directory, clock, systemRandom);
  const add = async (...files: JobFile[]): Promise<void> => {
    for (const { id, pieces } of files) writeFileSync(jobFile(directory, id), Buffer.concat(pieces));
    await log.add(files);
  };
  return { directory, clock, log, add };
}

/**
 * Simulates a power cut that only the log survives, and returns the hashes of the files that a restart
 * recovers.
 */
async function recoverAfterCut(
  t: TestContext,
  directory: string,
  damage?: (log: string) => void,
): Promise<Map<string, string>> {
  const copy = await createTempDirectory(t);
  await copyFile(join(directory, "write-ahead"), join(copy, "write-ahead"));
  damage?.(join(copy, "write-ahead"));
  await WriteAheadLog.recover(copy, new ManualClock(), systemRandom);
  const names = (await readdir(copy)).filter((name) => name !== "write-ahead");
  return new Map(
    await Promise.all(
      names.map(async (name) => [name.slice(0, -4), sha256(await readFile(join(copy, name)))] as const),
    ),
  );
}

const hashesOf = (...files: JobFile[]): Map<string, string> =>
  new Map(files.map(({ id, pieces }) => [id, sha256(Buffer.concat(pieces))]));

test("the write-ahead log restores every file except those of a half-written batch", async (t) => {
  const { directory, add } = await openTestLog(t);
  const a = buildJobFile("a");
  const b = buildJobFile("b", 1);
  const c = buildJobFile("c", 200_000);
  const d = buildJobFile("d");
  await add(a, b);
  await add(c);
  await add(d);
  assert.deepEqual(await recoverAfterCut(t, directory), hashesOf(a, b, c, d));
  const unwritten = (log: string): void => {
    const bytes = readFileSync(log);
    const end = d.pieces.at(-1)?.subarray(-1_000) ?? Buffer.alloc(0);
    writeFileSync(log, bytes.fill(0, bytes.indexOf(end), bytes.indexOf(end) + end.length));
  };
  assert.deepEqual(await recoverAfterCut(t, directory, unwritten), hashesOf(a, b, c));
});

test("a spool opened after a power cut has every document that was acknowledged", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, join(directory, "before"));
  const documents = new Map(
    Array.from({ length: 40 }, (_, i) => [buildSpoolJob(), randomDocument(100 + 700 * i)]),
  );
  await Promise.all([...documents].map(([job, document]) => putDocument(spool, job, document)));
  await mkdir(join(directory, "after"));
  for (const name of ["numbers", "write-ahead"])
    await copyFile(join(directory, "before", name), join(directory, "after", name));
  const after = await openSpool(t, join(directory, "after"));
  assert.equal((await after.ids()).length, 40);
  for (const [job, document] of documents) assert.ok((await readAll(after.read(job.id))).equals(document));
});

test("a file leaves the write-ahead log a few seconds after it was written", async (t) => {
  const { directory, clock, log, add } = await openTestLog(t);
  const a = buildJobFile("a");
  const b = buildJobFile("b");
  await add(a);
  await clock.advance(19_000);
  assert.deepEqual(await recoverAfterCut(t, directory), hashesOf(a));
  await clock.advance(1_000);
  await add(b);
  await log.close();
  assert.deepEqual(await recoverAfterCut(t, directory), new Map());
});

test("when one half of the write-ahead log is full, its files are synced and the other half is used", async (t) => {
  const { directory, log, add } = await openTestLog(t);
  const files = Array.from({ length: 160 }, (_, i) => buildJobFile(`${i}`, 250_000));
  for (let i = 0; i < files.length; i += 2) await add(...files.slice(i, i + 2));
  const found = await recoverAfterCut(t, directory);
  assert.ok(found.size > 0 && found.size < 140);
  assert.deepEqual(found, hashesOf(...files.slice(-found.size)));
  await log.close();
});

test("if a spool file cannot be synced, closing the write-ahead log fails and the file can still be restored from it", async (t) => {
  const { directory, clock, log, add } = await openTestLog(t);
  const a = buildJobFile("a");
  await add(a);
  rmSync(jobFile(directory, a.id));
  mkdirSync(jobFile(directory, a.id)); // a directory in its place makes the file impossible to sync
  await clock.advance(20_000);
  await clock.advance(20_000);
  await assert.rejects(log.close(), { code: "EISDIR" });
  assert.deepEqual(await recoverAfterCut(t, directory), hashesOf(a));
});

test("a restarted write-ahead log does not restore documents destroyed meanwhile", async (t) => {
  const { directory, add } = await openTestLog(t);
  const a = buildJobFile("a");
  const b = buildJobFile("b");
  await add(a, b);
  rmSync(jobFile(directory, a.id));
  writeFileSync(jobFile(directory, b.id), ""); // a failed sync may leave any content
  await WriteAheadLog.open(directory, new ManualClock(), systemRandom);
  assert.deepEqual((await readdir(directory)).sort(), ["b.job", "write-ahead"]);
  assert.deepEqual(new Map([["b", sha256(await readFile(jobFile(directory, b.id)))]]), hashesOf(b));
  assert.deepEqual(await recoverAfterCut(t, directory), new Map());
});

test("a document whose key was overwritten stays unreadable, even if a crash left its file", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, join(directory, "before"));
  const job = buildSpoolJob();
  await putDocument(spool, job, randomDocument(5_000));
  await cp(join(directory, "before"), join(directory, "after"), { recursive: true });
  const path = jobFile(join(directory, "after"), job.id);
  writeFileSync(path, readFileSync(path).fill(0, keyPlace.offset, keyPlace.offset + keyPlace.length));
  const after = await openSpool(t, join(directory, "after"));
  assert.equal(await after.header(job.id), undefined);
});

test("closing a write-ahead log that cannot be flushed throws the error and leaves no child process running", async (t) => {
  const { directory, clock, log, add } = await openTestLog(t);
  await add(...Array.from({ length: 40 }, (_, i) => buildJobFile(`${i}`, 100)));
  await clock.advance(20_000);
  const a = buildJobFile("a");
  await add(a);
  rmSync(jobFile(directory, a.id));
  mkdirSync(jobFile(directory, a.id));
  await assert.rejects(log.close(), { code: "EISDIR" });
  await until("the shell is gone", () => !process.getActiveResourcesInfo().includes("ProcessWrap"));
});

test("a file system sync succeeds again after the child process that ran the earlier ones was closed", async (t) => {
  const whole = new FileSystemSync(await createTempDirectory(t));
  await whole.sync();
  await whole.sync();
  await whole.close();
  await whole.sync();
  await whole.close();
  await assert.rejects(new FileSystemSync("/no/such/folder").sync(), /could not be synced/);
});
