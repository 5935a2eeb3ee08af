// Tests reading the disk encryption status from the files that the appliance's system writes.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openDiskKey } from "#features/updates/disk-key.ts";

test("the disk encryption recovery key can be read until the box is told to delete its copy, and never afterwards", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-disk-"));
  t.after(() => rm(data, { recursive: true }));
  const placeFile = join(data, "key-place");
  const disk = openDiskKey({ data, placeFile });
  assert.deepEqual([await disk.place(), await disk.recoveryKey()], [undefined, undefined]);

  await writeFile(placeFile, "tpm\n");
  await writeFile(join(data, "recovery-key"), "ACDEF-GHJKM\n");
  assert.deepEqual([await disk.place(), await disk.recoveryKey()], ["tpm", "ACDEF-GHJKM"]);
  await disk.forget();
  await disk.forget();
  assert.deepEqual([await disk.place(), await disk.recoveryKey()], ["tpm", undefined]);
});
