// Root-level access to the appliance's two system partitions (slots). Writes an update into the partition
// that is not running, and configures the boot loader.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { type FileHandle, mkdir, open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import {
  formatGrubEnvironment,
  type GrubEnvironment,
  parseGrubEnvironment,
  parseRunningSlot,
  type Slot,
} from "#update-format/boot-choice.ts";
import type { BundleHeader, Release } from "#update-format/bundle.ts";
import { readRelease } from "./updater-requests.ts";

const run = promisify(execFile);

/** Folder of files that the image builder put into the system. */
export const systemFolder = "/usr/lib/quoin-system";
const partition = (name: string): string => `/dev/disk/own/quoin-${name}`;
const loaderMount = "/run/quoin-boot";

/**
 * Reads which release is running, and from which of the two system partitions (slots). Also reads whether
 * that release is on trial, that is, newly installed and not yet confirmed to work. Throws on a machine that
 * was not started from the appliance image.
 */
export async function readRunningSystem(): Promise<{
  readonly release: Release;
  readonly slot: Slot;
  readonly onTrial: boolean;
}> {
  const found = parseRunningSlot(await readFile("/proc/cmdline", "utf8"));
  if (found === undefined) throw new Error("this machine was not started from an image of Quoin");
  return { ...found, release: await readRelease(systemFolder) };
}

const chunkBytes = 1 << 20;

/**
 * Copies the system image from `bundle` into a slot and verifies it by reading it back. Throws if it does not
 * match the signed hash.
 */
export async function writeSlot(
  slot: Slot,
  bundle: FileHandle,
  start: number,
  { bytes, sha256 }: BundleHeader,
): Promise<void> {
  const disk = await open(partition(slot), "r+");
  try {
    const chunk = Buffer.alloc(chunkBytes);
    for (let done = 0; done < bytes;) {
      const { bytesRead } = await bundle.read(chunk, 0, Math.min(chunkBytes, bytes - done), start + done);
      if (bytesRead === 0) throw new Error("the update ends too early");
      await disk.write(chunk, 0, bytesRead, done);
      done += bytesRead;
    }
    await disk.sync();
    const hash = createHash("sha256");
    for (let done = 0; done < bytes;) {
      const { bytesRead } = await disk.read(chunk, 0, Math.min(chunkBytes, bytes - done), done);
      if (bytesRead === 0) throw new Error("the slot is smaller than the update");
      hash.update(chunk.subarray(0, bytesRead));
      done += bytesRead;
    }
    if (hash.digest("hex") !== sha256) throw new Error("the update was damaged on its way");
  } finally {
    await disk.close();
  }
}

/** Changes the boot loader's environment. Writing in place is safe because the change fits in one sector. */
export async function changeBootEnvironment(
  change: (environment: GrubEnvironment) => GrubEnvironment,
): Promise<void> {
  await mkdir(loaderMount, { recursive: true });
  await run("mount", ["-t", "vfat", "-o", "umask=077,nosuid,nodev,noexec", partition("boot"), loaderMount]);
  try {
    const file = await open(join(loaderMount, "EFI/debian/grubenv"), "r+");
    try {
      const block = Buffer.alloc(1024);
      await file.read(block, 0, block.length, 0);
      await file.write(formatGrubEnvironment(change(parseGrubEnvironment(block))), 0, block.length, 0);
      await file.sync();
    } finally {
      await file.close();
    }
  } finally {
    await run("umount", [loaderMount]);
  }
}
