// Tests the PDFs that documents were converted to: encrypted beside them, counted and destroyed with them.
import assert from "node:assert/strict";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import { isFault } from "#runtime/faults.ts";
import {
  buildSpoolJob,
  createTempDirectory,
  generousSpoolLimits,
  openSpool,
  putDocument,
  randomDocument,
  readAll,
  sha256,
} from "./spool-fixture.ts";

const original = randomDocument(1_000);
const pdf = randomDocument(200_000, "CONVERTED-5e1f");
const digest = { bytes: pdf.length, hash: sha256(pdf) };
const isDamage = (error: unknown): boolean => isFault(error, "data-damaged");

async function spoolOriginal(t: TestContext, limits = generousSpoolLimits) {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory, { limits });
  const job = buildSpoolJob();
  await putDocument(spool, job, original);
  const keep = () => spool.keepPdf(job.id, Readable.from([pdf]), pdf.length);
  return { directory, spool, id: job.id, keep, path: join(directory, `${job.id}.converted`) };
}

test("a kept PDF is encrypted, survives a restart, and is counted once until its document is destroyed", async (t) => {
  const { directory, spool, id, keep, path } = await spoolOriginal(t);
  assert.deepEqual([await keep(), await keep()], [digest, digest]);
  assert.equal((await readFile(path)).includes("CONVERTED"), false);
  assert.partialDeepStrictEqual(spool.usage(), { files: 1, bytes: 4096 + 49 * 4096 });
  await spool.close();

  const after = await openSpool(t, directory);
  await after.counted;
  assert.equal(after.usage().bytes, spool.usage().bytes);
  assert.deepEqual(await readAll(after.read(id, digest)), pdf);
  assert.deepEqual(await readAll(after.read(id)), original);
  await after.destroy(id);
  assert.equal(after.usage().bytes, 0);
  assert.equal(await after.keepPdf(id, Readable.from([pdf]), pdf.length), undefined);
  assert.deepEqual(
    (await readdir(directory)).filter((name) => name.startsWith(id)),
    [],
  );
});

test("a PDF that outlasts its document cannot be read, and goes at the next start", async (t) => {
  const { directory, spool, id, keep, path } = await spoolOriginal(t);
  await keep();
  const sealed = await readFile(path);
  await rm(join(directory, `${id}.job`));
  await assert.rejects(readAll(spool.read(id, digest)), isDamage);
  await spool.destroy(id);
  await spool.close();
  await writeFile(path, sealed);
  await openSpool(t, directory);
  await assert.rejects(readFile(path), { code: "ENOENT" });
});

test("a PDF beyond its sender's quota is not kept, and the original never passes for it", async (t) => {
  const { spool, id, keep } = await spoolOriginal(t, { ...generousSpoolLimits, personBytes: 100_000 });
  assert.equal(await keep(), undefined);
  await assert.rejects(readAll(spool.read(id, digest)), isDamage);
});
