// Tests that an image takes only the pinned firmware for the Raspberry Pi.
import assert from "node:assert/strict";
import { mkdtempDisposable, readdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { parseArchitecture } from "#image/architectures.ts";
import { emptyCache, findPackageFile } from "#image/disk/packages.ts";

test("another version or other bytes of the firmware are refused, and a fresh build keeps the pinned file", async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "quoin-packages-"));
  const find = () => findPackageFile(folder.path, "raspi-firmware", parseArchitecture("arm64"));
  await writeFile(join(folder.path, "raspi-firmware_1.20270101+ds-1_all.deb"), "newer");
  await assert.rejects(find(), /holds no package raspi-firmware/);
  const pinned = "raspi-firmware_1.20260408+ds-1_all.deb";
  await writeFile(join(folder.path, pinned), "damaged");
  await assert.rejects(find(), /does not have the SHA-256/);
  await emptyCache(folder.path);
  assert.deepEqual(await readdir(folder.path), [pinned]);
});
