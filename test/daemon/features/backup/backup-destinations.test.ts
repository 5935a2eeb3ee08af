// Tests the folders that nightly backups are written to.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { createLocalBackupFolder } from "#features/backup/backup-destinations.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";

test("deleting a backup whose file is missing succeeds, unless another box still in the cluster wrote it", async (t) => {
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const isRemoved = (box: BoxId): boolean => box === "replaced";
  const folder = createLocalBackupFolder({ plan: { folder: data }, data, box: "here" as BoxId, isRemoved });
  const remove = (box: string) => folder.remove({ name: "old.backup", at: 0, bytes: 1, box: box as BoxId });
  assert.deepEqual(await Promise.all(["here", "other", "replaced"].map(remove)), [true, false, true]);
});
