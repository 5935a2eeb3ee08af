// Tests first-page previews: encrypted next to their documents, destroyed with them, and kept across a
// restart.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  buildSpoolJob,
  createTempDirectory,
  openSpool,
  putDocument,
  randomDocument,
} from "./spool-fixture.ts";

const png = Buffer.from("PICTURE-77aa ".repeat(500));

test("a job's preview is encrypted on disk and destroyed with its document", async (t) => {
  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  const job = buildSpoolJob();
  const other = buildSpoolJob();
  for (const each of [job, other]) await putDocument(spool, each, randomDocument(1_000));
  await spool.keepPicture(job.id, png);
  // Save a second picture, as after a retried inspection; the later one wins.
  await spool.keepPicture(job.id, Buffer.concat([png, png]));
  assert.deepEqual([spool.pictures.has(job.id), spool.pictures.has(other.id)], [true, false]);
  assert.equal((await spool.pictures.read(job.id))?.length, 2 * png.length);
  assert.equal(await spool.pictures.read(other.id), undefined);
  const kept = await readFile(join(directory, `${job.id}.picture`));
  assert.equal(kept.includes("PICTURE"), false);
  await spool.destroy(job.id);
  assert.deepEqual([spool.pictures.has(job.id), await spool.pictures.read(job.id)], [false, undefined]);
  await spool.keepPicture(job.id, png);
  assert.deepEqual(
    (await readdir(directory)).filter((name) => name.endsWith(".picture")),
    [],
    "one that comes too late is not kept",
  );
});

test("a job's preview survives a restart", async (t) => {
  const directory = await createTempDirectory(t);
  const before = await openSpool(t, directory);
  const job = buildSpoolJob();
  await putDocument(before, job, randomDocument(1_000));
  await before.keepPicture(job.id, png);
  await before.close();
  const after = await openSpool(t, directory);
  assert.deepEqual(Buffer.from((await after.pictures.read(job.id)) ?? []), png);
});
