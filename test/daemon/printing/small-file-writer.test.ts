// Tests the worker thread that encrypts and writes small documents.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdir, readFile, rmdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { jobFile } from "#printing/spool/disk.ts";
import { deriveSpoolKeys, unwrapSlotKey } from "#printing/spool/format.ts";
import { readDocument, readHeader } from "#printing/spool/reader.ts";
import { SmallFileWriter, sharedBufferBytes, writerIdleMs } from "#printing/spool/small-file-writer.ts";
import { systemClock } from "#runtime/clock.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { buildSpoolJob, createTempDirectory, randomDocument, readAll, sha256 } from "./spool-fixture.ts";

const pageOf = (job: ReturnType<typeof buildSpoolJob>) => ({
  id: job.id,
  person: "00".repeat(8),
  job: JSON.stringify(job),
  format: "application/pdf" as const,
});

test("documents written in one batch get separate files, and one failure does not affect the rest", async (t) => {
  const directory = await createTempDirectory(t);
  const keys = deriveSpoolKeys(randomBytes(32));
  const writer = new SmallFileWriter(directory, keys, systemClock);
  t.after(() => writer.close());
  const write = (job: ReturnType<typeof buildSpoolJob>, document: Buffer) =>
    writer.write(pageOf(job), [document.subarray(0, 100), document.subarray(100)]);
  const jobs = ["1", "2", "3", "no/such/folder"].map((n) => buildSpoolJob({ id: `job-${n}` as JobId }));
  const documents = [3_000, 70_000, 200_000, 5_000].map((bytes) => randomDocument(bytes));
  const ends = await Promise.allSettled(jobs.map((job, i) => write(job, documents[i] as Buffer)));
  for (const [i, job] of jobs.slice(0, 3).entries()) {
    const end = ends[i];
    const path = jobFile(directory, job.id);
    const document = documents[i] as Buffer;
    assert.ok(end?.status === "fulfilled");
    assert.deepEqual([end.value.bytes, end.value.hash], [document.length, sha256(document)]);
    assert.equal((await stat(path)).size, end.value.fileBytes);
    assert.deepEqual((await readHeader(path, job.id, keys))?.document?.hash, sha256(document));
    assert.ok((await readAll(readDocument(path, job.id, keys))).equals(document));
  }
  assert.ok(ends[3]?.status === "rejected");
  assert.equal(ends[3].reason.code, "ENOENT");
  const job = jobs[0] as (typeof jobs)[0];
  await assert.rejects(write(job, randomDocument(200)), { code: "EEXIST" });
  assert.ok(
    (await readAll(readDocument(jobFile(directory, job.id), job.id, keys))).equals(documents[0] as Buffer),
    "what stood there stands",
  );
});

test("documents spooled one at a time each get their own hash and encryption key, also after one has failed", async (t) => {
  const directory = await createTempDirectory(t);
  const keys = deriveSpoolKeys(randomBytes(32));
  const writer = new SmallFileWriter(directory, keys, systemClock);
  t.after(() => writer.close());
  const fileKeys = new Set<string | undefined>();
  for (const [i, bytes] of [250_000, 10, 250_000, 250_000, 10].entries()) {
    const job = buildSpoolJob({ id: `job-${i}` as JobId });
    const path = jobFile(directory, job.id);
    const document = randomDocument(bytes);
    const { hash } = await writer.write(pageOf(job), [document.subarray(0, 5), document.subarray(5)]);
    assert.equal(hash, sha256(document));
    assert.equal((await readHeader(path, job.id, keys))?.document?.hash, hash);
    fileKeys.add(
      unwrapSlotKey(keys, job.id, await readFile(path))
        ?.export()
        .toString("hex"),
    );
    await assert.rejects(writer.write(pageOf(job), [randomDocument(100)]), { code: "EEXIST" });
  }
  assert.equal(fileKeys.size, 5);
});

test("documents spooled at the same time are stored intact even if together they exceed the write buffer", async (t) => {
  const directory = await createTempDirectory(t);
  const keys = deriveSpoolKeys(randomBytes(32));
  const writer = new SmallFileWriter(directory, keys, systemClock);
  t.after(() => writer.close());
  const write = async (i: number): Promise<void> => {
    const job = buildSpoolJob({ id: `job-${i}` as JobId });
    const document = randomDocument(1 + ((i * 77_777) % Math.floor(sharedBufferBytes / 3)));
    const { hash } = await writer.write(pageOf(job), [document]);
    assert.equal(hash, sha256(document));
    assert.ok((await readAll(readDocument(jobFile(directory, job.id), job.id, keys))).equals(document));
  };
  await Promise.all(Array.from({ length: 40 }, (_, i) => write(i)));
  await assert.rejects(write(17), { code: "EEXIST" });
});

test("the spool accepts documents again as soon as its write-ahead log can be opened again", async (t) => {
  const directory = await createTempDirectory(t);
  const keys = deriveSpoolKeys(randomBytes(32));
  const writer = new SmallFileWriter(directory, keys, systemClock);
  t.after(() => writer.close());
  const write = (id: string) =>
    writer.write(pageOf(buildSpoolJob({ id: id as JobId })), [randomDocument(1_000)]);
  await mkdir(join(directory, "write-ahead")); // a directory in its place makes the log impossible to open
  await assert.rejects(write("first"), { code: "EISDIR" });
  await assert.rejects(write("second"), { code: "EISDIR" });
  await rmdir(join(directory, "write-ahead"));
  assert.equal((await write("third")).bytes, 1_000);
});

test("the spool's writer thread exits when idle and restarts on demand", async (t) => {
  const directory = await createTempDirectory(t);
  const clock = new ManualClock();
  const writer = new SmallFileWriter(directory, deriveSpoolKeys(randomBytes(32)), clock);
  t.after(() => writer.close());
  const write = (id: string) =>
    writer.write(pageOf(buildSpoolJob({ id: id as JobId })), [randomDocument(1_000)]);
  assert.equal(writer.awake, false);
  await write("first");
  await clock.advance(writerIdleMs - 1);
  await write("second");
  await clock.advance(writerIdleMs);
  assert.equal(writer.awake, true, "the second came after the thread was last looked at");
  await clock.advance(writerIdleMs);
  assert.equal(writer.awake, false);
  assert.equal((await write("third")).bytes, 1_000);
});
