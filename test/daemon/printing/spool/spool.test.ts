// Tests that the spool returns a document unchanged, stores it encrypted, and destroys it irrecoverably.
import assert from "node:assert/strict";
import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { JobId, ReservationId } from "#domain/ids.ts";
import { isFault } from "#runtime/faults.ts";
import { fc } from "#test/runner/properties.ts";
import {
  assertAccepted,
  boxKey,
  buildSpoolJob,
  createTempDirectory,
  discardingLog,
  openSpool,
  putDocument,
  randomDocument,
  readAll,
  sha256,
} from "../spool-fixture.ts";

const isDamageFault = (error: unknown): boolean => isFault(error, "data-damaged");

test("the spool returns documents of boundary sizes intact, with their size, hash and job", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  for (const bytes of [1, 65_535, 65_536, 65_537, 131_072, 262_144, 300_000, 1_048_576, 20_000_003]) {
    const job = buildSpoolJob();
    const document = randomDocument(bytes);
    await putDocument(spool, job, document, bytes > 1e6 ? 60_000 : 997);
    assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document), `${bytes} bytes`);
    assert.deepEqual(await spool.header(job.id), {
      job,
      document: { format: "application/pdf", bytes, hash: sha256(document) },
    });
  }
});

test("a spooled document is the same however it was chunked", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const pieces = fc.array(fc.integer({ min: 0, max: 90_000 }), { minLength: 1, maxLength: 12 });
  await fc.assert(
    fc.property(pieces, async (sizes) => {
      fc.pre(sizes.some((size) => size > 0));
      const job = buildSpoolJob();
      const parts = sizes.map((size) => randomDocument(size));
      const file = assertAccepted(await spool.create(job));
      for (const part of parts) assert.equal(await file.write(part), undefined);
      assertAccepted(await file.finish({ format: "image/jpeg" }));
      assert.equal(sha256(await readAll(spool.read(job.id))), sha256(Buffer.concat(parts)));
      await spool.destroy(job.id);
    }),
    { numRuns: 60 },
  );
});

test("spool files contain no title, content or sender in plaintext", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const job = buildSpoolJob();
  await putDocument(spool, job, Buffer.from("MARKER-91af ".repeat(30_000)));
  await spool.markSending(job.id, { reservation: "r" as ReservationId, at: 1 });
  const found = Buffer.concat(
    await Promise.all((await readdir(directory)).map((name) => readFile(join(directory, name)))),
  );
  assert.ok(found.length > 360_000);
  for (const secret of ["MARKER", job.title, "u-ann", "10.0.0.1"])
    assert.equal(found.includes(secret), false, secret);
  assert.equal(
    ((await stat(directory)).mode & 0o077) | ((await stat(join(directory, `${job.id}.job`))).mode & 0o077),
    0,
  );
});

test("the spool detects flipped bits, truncation, and swapped or repeated chunks", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const job = buildSpoolJob();
  const other = buildSpoolJob();
  await putDocument(spool, job, randomDocument(200_000));
  await putDocument(spool, other, randomDocument(200_000));
  const path = join(directory, `${job.id}.job`);
  const whole = await readFile(path);
  const chunk = 65_536 + 16;
  const start = whole.length - 272 - (200_000 + 4 * 16);
  const variants: Record<string, Buffer> = {
    "cut at the end": whole.subarray(0, whole.length - 1),
    "a chunk left out": Buffer.concat([whole.subarray(0, start), whole.subarray(start + chunk)]),
    "two chunks exchanged": Buffer.concat([
      whole.subarray(0, start),
      whole.subarray(start + chunk, start + 2 * chunk),
      whole.subarray(start, start + chunk),
      whole.subarray(start + 2 * chunk),
    ]),
    "a chunk twice": Buffer.concat([whole.subarray(0, start + chunk), whole.subarray(start)]),
    "bytes after the end": Buffer.concat([whole, Buffer.alloc(16)]),
    "another job's file under this name": await readFile(join(directory, `${other.id}.job`)),
    empty: Buffer.alloc(0),
    "only zeros": Buffer.alloc(whole.length),
  };
  for (let at = 0; at < whole.length; at += at < start + 64 ? 1 : 3571) {
    // Skip the padding in the file's first 128 bytes: it holds no data, so a flipped bit there is not damage.
    if (at >= 10 && at < 12) continue;
    if (at >= 80 && at < 128) continue;
    const flipped = Buffer.from(whole);
    flipped.writeUInt8((flipped[at] ?? 0) ^ (1 << (at % 8)), at);
    variants[`bit flipped at ${at}`] = flipped;
  }
  for (const [name, bytes] of Object.entries(variants)) {
    await writeFile(path, bytes);
    await assert.rejects(readAll(spool.read(job.id)), isDamageFault, name);
  }
  await writeFile(path, whole);
  assert.equal((await readAll(spool.read(job.id))).length, 200_000);
});

test("another box's key cannot decrypt a spooled document", async (t) => {
  const directory = await createTempDirectory(t);
  const job = buildSpoolJob();
  const own = await openSpool(t, directory);
  await putDocument(own, job, randomDocument(1000));
  await own.close();
  const stolen = await openSpool(t, directory, { boxKey: Buffer.from(boxKey).fill(8) });
  assert.equal(await stolen.header(job.id), undefined);
  await assert.rejects(readAll(stolen.read(job.id)), isDamageFault);
});

test("destroying a document overwrites its key before the file is removed", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const job = buildSpoolJob();
  await putDocument(spool, job, randomDocument(5000));
  const path = join(directory, `${job.id}.job`);
  // A hard link keeps the file's blocks, as an undelete tool would find them.
  const { link } = await import("node:fs/promises");
  await link(path, join(directory, "kept"));
  const before = await readFile(path);
  await spool.markSending(job.id, { reservation: "r" as ReservationId, at: 1 });
  await spool.destroy(job.id);
  const kept = await readFile(join(directory, "kept"));
  assert.equal(kept.length, before.length);
  assert.ok(kept.subarray(12, 72).every((byte) => byte === 0));
  assert.ok(!before.subarray(12, 72).every((byte) => byte === 0));
  assert.deepEqual((await readdir(directory)).sort(), ["kept", "numbers", "write-ahead"]);
  await writeFile(path, kept);
  await assert.rejects(readAll(spool.read(job.id)), isDamageFault);
  await spool.destroy("01-not-there" as JobId);
});

test("the delivery record of a print that is not reported yet outlives its document", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t), { keepsDelivery: ({ at }) => at === 1 });
  const job = buildSpoolJob();
  for (const at of [2, 1]) {
    await putDocument(spool, job, randomDocument(50));
    await spool.markSending(job.id, { reservation: "r" as ReservationId, at });
    await spool.destroy(job.id);
    assert.deepEqual([await spool.ids(), await spool.deliveryIds()], [[], at === 1 ? [job.id] : []]);
  }
});

test("a damaged delivery record is logged when it goes with its document", async (t) => {
  const directory = await createTempDirectory(t);
  const warnings: string[] = [];
  const log = { ...discardingLog, warn: (event: string) => void warnings.push(event) };
  const spool = await openSpool(t, directory, { keepsDelivery: () => true, log });
  const job = buildSpoolJob();
  await putDocument(spool, job, randomDocument(50));
  await writeFile(join(directory, `${job.id}.delivery`), "00000000 {}\n");
  await spool.destroy(job.id);
  assert.deepEqual([await spool.deliveryIds(), warnings], [[], ["a delivery record could not be read"]]);
});

test("two concurrent requests to destroy one document both succeed", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const job = buildSpoolJob();
  await putDocument(spool, job, randomDocument(5000));
  await Promise.all([spool.destroy(job.id), spool.destroy(job.id), spool.destroy(job.id)]);
  assert.ok(!(await readdir(directory)).includes(`${job.id}.job`));
});

test("destroying a document does not interrupt a read in progress", async (t) => {
  const spool = await openSpool(t, await createTempDirectory(t));
  const job = buildSpoolJob();
  const document = randomDocument(400_000);
  await putDocument(spool, job, document);
  const chunks: Uint8Array[] = [];
  for await (const chunk of spool.read(job.id)) {
    if (chunks.length === 0) await spool.destroy(job.id);
    chunks.push(chunk);
  }
  assert.equal(sha256(Buffer.concat(chunks)), sha256(document));
});

test("an aborted, an empty and an unfinished document leave no job", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const aborted = buildSpoolJob();
  const empty = buildSpoolJob();
  const unfinished = buildSpoolJob();
  const first = assertAccepted(await spool.create(aborted));
  await first.write(randomDocument(900_000));
  await first.abort();
  assert.deepEqual(await first.write(randomDocument(10)), { refused: "job-not-possible" });
  const second = assertAccepted(await spool.create(empty));
  assert.deepEqual(await second.finish({ format: "application/pdf" }), { refused: "document-empty" });
  const third = assertAccepted(await spool.createDurable(unfinished));
  await third.write(randomDocument(900_000));
  assert.deepEqual(await readdir(directory), [`${unfinished.id}.job`, "numbers"].sort());
  assert.deepEqual(await spool.header(unfinished.id), { job: unfinished });
  await assert.rejects(readAll(spool.read(unfinished.id)), isDamageFault);
  await spool.destroy(unfinished.id);
  assert.deepEqual(await spool.ids(), []);
  assert.equal(spool.usage().bytes, 0);
});

test("aborting while a spool file is being created leaves nothing behind", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const file = assertAccepted(await spool.create(buildSpoolJob()));
  const writing = file.write(randomDocument(900_000));
  await file.abort();
  assert.ok(await writing);
  assert.deepEqual(await readdir(directory), ["numbers"]);
});

test("job numbers continue without a gap after a clean shutdown", async (t) => {
  const directory = await createTempDirectory(t);
  const given: number[] = [];
  for (let start = 0; start < 4; start++) {
    const spool = await openSpool(t, directory);
    given.push(await spool.nextNumber(), await spool.nextNumber());
    await spool.close();
  }
  assert.deepEqual(given, [1, 2, 3, 4, 5, 6, 7, 8]);
});

test("job numbers are never reused, even after restarts with one of the counter's two saved copies corrupt", async (t) => {
  const directory = await createTempDirectory(t);
  const seen = new Set<number>();
  for (let start = 0; start < 6; start++) {
    const spool = await openSpool(t, directory);
    const numbers = await Promise.all(
      Array.from({ length: start === 1 ? 2500 : 40 }, () => spool.nextNumber()),
    );
    for (const number of numbers) {
      assert.ok(number >= 1 && !seen.has(number), `${number} again`);
      seen.add(number);
    }
    await spool.close();
    const path = join(directory, "numbers");
    const marks = await readFile(path);
    // The spool saves its job number counter in a file with two slots, one newer than the other. Corrupt one
    // slot before each start, alternating between the two.
    marks.write("?", (start % 2) * 4096 + 6);
    await writeFile(path, marks);
  }
  const restored = await openSpool(t, await createTempDirectory(t));
  await restored.passOver(4711);
  await restored.passOver(17);
  assert.equal(await restored.nextNumber(), 4712, "above what the box remembers of another life");
  await writeFile(join(directory, "numbers"), "x".repeat(8192));
  await assert.rejects(openSpool(t, directory), isDamageFault);
});
