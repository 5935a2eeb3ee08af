// Tests that the spool reports early when a size limit is exceeded, whether the limit is per document, per
// sender or for the disk. Also tests the small records that the spool stores next to the documents.
import assert from "node:assert/strict";
import { appendFile, readdir, readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { JobId, ReservationId, UserId } from "#domain/ids.ts";
import type { Sender } from "#domain/jobs/job.ts";
import { isFault } from "#runtime/faults.ts";
import { readProcessorMs } from "#test/fakes/clock.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import {
  assertAccepted,
  buildSpoolJob,
  createTempDirectory,
  generousSpoolLimits,
  openSpool,
  putDocument,
  randomDocument,
} from "../spool-fixture.ts";

const kib = 1024;
const sender = (more: Partial<Sender>): Sender => ({
  strength: "proven",
  user: "u-ann" as UserId,
  named: "ann",
  address: "10.0.0.1",
  ...more,
});

test("a document over the limit is refused while it streams, or before when its size is announced", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory, {
    limits: { ...generousSpoolLimits, documentBytes: 1000 * kib },
  });
  const tooLarge = { refused: "document-too-large", with: { limit: 1000 * kib } };
  assert.deepEqual(await spool.create(buildSpoolJob(), 1000 * kib + 1), tooLarge);
  const file = assertAccepted(await spool.create(buildSpoolJob(), 1000 * kib));
  assert.equal(await file.write(randomDocument(600 * kib)), undefined);
  assert.deepEqual(await file.write(randomDocument(401 * kib)), tooLarge);
  assert.deepEqual(await file.write(randomDocument(1)), tooLarge);
  assert.deepEqual(await file.finish({ format: "application/pdf" }), tooLarge);
  assert.deepEqual(await readdir(directory), ["numbers"]);
  assert.equal(spool.usage().bytes, 0);
});

test("jobs sent under a forged name use the forger's spool quota, not the victim's", async (t) => {
  const limits = { ...generousSpoolLimits, personBytes: 100 * kib };
  const spool = await openSpool(t, await createTempDirectory(t), { limits });
  const forged = sender({ strength: "named", address: "10.0.0.66" });
  await putDocument(spool, buildSpoolJob({ sender: forged }), randomDocument(90 * kib));
  const full = { refused: "spool-quota-reached", with: { limit: 100 * kib } };
  const more = assertAccepted(await spool.create(buildSpoolJob({ sender: forged })));
  assert.deepEqual(await more.write(randomDocument(20 * kib)), full);
  // A second unauthenticated user name from the same IP address counts as the same sender.
  assert.deepEqual(
    await spool.create(buildSpoolJob({ sender: { ...forged, user: "u-bob" as UserId } }), 20 * kib),
    full,
  );
  const own = buildSpoolJob({ sender: sender({}) });
  await putDocument(spool, own, randomDocument(60 * kib));
  // An authenticated user's jobs count towards one limit, whatever IP address they come from.
  assert.deepEqual(
    await spool.create(buildSpoolJob({ sender: sender({ address: "10.0.0.2" }) }), 60 * kib),
    full,
  );
  await spool.destroy(own.id);
  await putDocument(
    spool,
    buildSpoolJob({ sender: sender({ address: "10.0.0.2" }) }),
    randomDocument(60 * kib),
  );
});

test("the spool limits the number of jobs per sender and in total, across restarts", async (t) => {
  const directory = await createTempDirectory(t);
  const limits = { ...generousSpoolLimits, personJobs: 2, totalJobs: 3 };
  const first = await openSpool(t, directory, { limits });
  const jobs = [buildSpoolJob(), buildSpoolJob()];
  for (const job of jobs) await putDocument(first, job, randomDocument(10));
  const tooMany = { refused: "spool-quota-reached", with: { jobs: 2 } };
  assert.deepEqual(await first.create(buildSpoolJob()), tooMany);
  await first.close();

  const again = await openSpool(t, directory, { limits });
  await again.counted;
  assert.deepEqual(await again.createDurable(buildSpoolJob()), tooMany);
  const bob = sender({ user: "u-bob" as UserId });
  await putDocument(again, buildSpoolJob({ sender: bob }), randomDocument(10));
  assert.deepEqual(await again.create(buildSpoolJob({ sender: bob })), { refused: "spool-full" });
  await again.destroy(jobs[0]?.id as JobId);
  const open = assertAccepted(await again.create(buildSpoolJob()));
  assert.deepEqual(await again.create(buildSpoolJob()), tooMany);
  await open.abort();
  await putDocument(again, buildSpoolJob(), randomDocument(10));
  assert.deepEqual(await again.create(buildSpoolJob()), tooMany);
});

test("small jobs count as whole disk blocks, and spool quotas are rebuilt after a restart", async (t) => {
  const directory = await createTempDirectory(t);
  const limits = { ...generousSpoolLimits, personBytes: 41 * kib, totalBytes: 80 * kib };
  const first = await openSpool(t, directory, { limits });
  for (let count = 0; count < 9; count++) await putDocument(first, buildSpoolJob(), randomDocument(10));
  const { files, bytes } = first.usage();
  assert.deepEqual({ files, bytes }, { files: 9, bytes: 36 * kib });
  await first.close();

  const again = await openSpool(t, directory, { limits });
  await again.counted;
  assert.deepEqual({ ...again.usage(), freeBytes: 0 }, { files: 9, bytes: 36 * kib, freeBytes: 0 });
  await putDocument(again, buildSpoolJob(), randomDocument(10));
  assert.deepEqual(await again.create(buildSpoolJob()), {
    refused: "spool-quota-reached",
    with: { limit: 41 * kib },
  });
  const other = (): Sender => sender({ user: "u-bob" as UserId });
  await putDocument(again, buildSpoolJob({ sender: other() }), randomDocument(30 * kib));
  assert.deepEqual(
    await again.create(buildSpoolJob({ sender: sender({ user: "u-eve" as UserId }) }), 10 * kib),
    {
      refused: "spool-full",
    },
  );
});

test("the record of a job's print attempt is on disk before it is acknowledged, and a later attempt replaces it", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const id = buildSpoolJob().id;
  const attempt = (n: number) => ({ reservation: `res.${n}` as ReservationId, at: 1000 + n });
  assert.equal(await spool.deliveryOf(id), undefined);
  await spool.markSending(id, attempt(1));
  assert.deepEqual(await spool.deliveryOf(id), attempt(1));
  await spool.addHandle(id, "ipp://printer/jobs/17");
  assert.deepEqual(await spool.deliveryOf(id), { ...attempt(1), handle: "ipp://printer/jobs/17" });
  await spool.addHandle(id, "short");
  assert.deepEqual(await spool.deliveryOf(id), { ...attempt(1), handle: "short" });
  await spool.markSending(id, attempt(2));
  assert.deepEqual(await spool.deliveryOf(id), attempt(2));
  await spool.clearDelivery(id);
  await spool.clearDelivery(id);
  assert.equal(await spool.deliveryOf(id), undefined);
  assert.deepEqual(await readdir(directory), ["numbers"]);
});

test("a closed spool refuses to record a print attempt, so nothing is sent after shutdown", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  await spool.close();
  const sending = { reservation: "res" as ReservationId, at: 5 };
  await assert.rejects(spool.markSending("0-job" as JobId, sending), { code: "not-running" });
  assert.deepEqual(await readdir(directory), ["numbers"]);
});

test("a half-written record of a print attempt is ignored, but reading one with a flipped bit fails with an error", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const id = "0-job" as JobId;
  const path = join(directory, `${id}.delivery`);
  const sending = { reservation: "res" as ReservationId, at: 5 };
  await spool.markSending(id, sending);
  const whole = await readFile(path);
  for (let length = 0; length < whole.length; length++) {
    await writeFile(path, whole.subarray(0, length));
    assert.equal(await spool.deliveryOf(id), undefined, `torn after ${length}`);
  }
  await writeFile(
    path,
    Buffer.concat([whole.subarray(0, 20), Buffer.alloc(whole.length - 21), Buffer.from("\n")]),
  );
  assert.equal(await spool.deliveryOf(id), undefined, "a block that never reached the disk");
  for (let at = 0; at < whole.length - 1; at++) {
    const flipped = Buffer.from(whole);
    flipped.writeUInt8((flipped[at] ?? 0) ^ 1, at);
    await writeFile(path, flipped);
    await assert.rejects(
      spool.deliveryOf(id),
      (error) => isFault(error, "data-damaged"),
      `bit flipped at ${at}`,
    );
  }
  await writeFile(path, whole);
  await appendFile(path, '1234abcd {"handle":"ipp://pri');
  assert.deepEqual(await spool.deliveryOf(id), sending, "a torn handle leaves the sending known");
  await spool.addHandle(id, "17");
  assert.deepEqual(await spool.deliveryOf(id), { ...sending, handle: "17" });
  await truncate(path, 0);
  assert.equal(await spool.deliveryOf(id), undefined);
});

test("thousands of spool files do not slow start-up, because they are counted afterwards", async (t) => {
  const copies = isSweep ? 20_000 : 2_000;
  const directory = await createTempDirectory(t);
  const first = await openSpool(t, directory);
  const job = buildSpoolJob();
  await putDocument(first, job, randomDocument(1500));
  const bytes = await readFile(join(directory, `${job.id}.job`));
  await first.close();
  const names = Array.from({ length: copies }, (_, n) => `copy-${n}.job`).values();
  await Promise.all(
    Array.from({ length: 8 }, async () => {
      for (const name of names) await writeFile(join(directory, name), bytes);
    }),
  );
  const before = readProcessorMs();
  const spool = await openSpool(t, directory);
  const opened = readProcessorMs() - before;
  assert.ok(spool.usage().bytes < copies * 4096, "the start does not wait for the count");
  assert.equal((await spool.ids()).length, copies + 1);
  await putDocument(spool, buildSpoolJob(), randomDocument(1000));
  await spool.counted;
  t.diagnostic(
    `opened in ${opened.toFixed(0)} ms, counted after ${(readProcessorMs() - before).toFixed(0)} ms`,
  );
  assert.ok(opened < 1500, `opened in ${opened} ms`);
  assert.equal(spool.usage().bytes, (copies + 2) * 4096);
});
