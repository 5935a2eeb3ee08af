// Moves a box's disk into another computer, where it must be unreadable until the recovery key is entered.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createReadStream } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { slotBytes } from "#image/disk/partitions.ts";
import { cutUnderLoad } from "./cuts.ts";
import { makeStick } from "./machine.ts";
import type { Site } from "./site.ts";

/**
 * A user's login that appears in every part of the box's data. Finding it on the raw disk therefore reveals
 * unencrypted content.
 */
const secret = Buffer.from("amelie");

/** Another box's disk key, which is already on the USB stick before the first start. */
export const otherKey = "AAAAA-CCCCC-DDDDD-EEEEE-FFFFF-GGGGG";

/**
 * Tells whether a known login appears in plain text on the disk, beyond the two slots that hold the operating
 * system.
 */
async function isReadable(disk: string): Promise<boolean> {
  let before = Buffer.alloc(0);
  for await (const chunk of createReadStream(disk, { start: 2 * slotBytes, highWaterMark: 1 << 24 })) {
    const bytes = Buffer.concat([before, chunk as Buffer]);
    if (bytes.includes(secret)) return true;
    before = bytes.subarray(-secret.length);
  }
  return false;
}

/**
 * Tests disk encryption on a computer without a TPM. The box must report that its disk key is stored in
 * `place`, and must restart after a power cut. If the USB stick already holds another box's key, that key
 * must be preserved.
 */
export async function testWithoutTpm(site: Site, place: "stick" | "disk", cut: number): Promise<void> {
  const { box, folder, say } = site;
  const { key, recoveryKey } = await box.sendRequest<{ key?: string; recoveryKey?: string }>(
    "GET /api/v1/box/disk",
  );
  assert.equal(key, place);
  await cutUnderLoad(site, cut, async () => {
    assert.equal(await isReadable(join(folder, "disk.img")), false, "the data is not encrypted");
    return site.start();
  });
  if (place === "stick") {
    const onStick = (name: string): string =>
      execFileSync("mtype", ["-i", join(folder, "QUOIN-KEY.img"), `::${name}`])
        .toString()
        .trim();
    assert.deepEqual([onStick("quoin.key"), onStick("quoin-2.key")], [otherKey, recoveryKey]);
  }
  say(`without a TPM the key is on the ${place}, and the box starts with it`);
}

/** Cuts the power while users print, and moves the disk. `cut` is the number of this power cut. */
export async function moveDisk(site: Site, cut: number): Promise<void> {
  const { box, folder, say } = site;
  const { key, recoveryKey = "" } = await box.sendRequest<{ key?: string; recoveryKey?: string }>(
    "GET /api/v1/box/disk",
  );
  assert.equal(key, "tpm");
  await cutUnderLoad(site, cut, async () => {
    assert.equal(await isReadable(join(folder, "disk.img")), false, "the data can be read on a pulled disk");
    await rm(join(folder, "tpm"), { recursive: true });
    const stick = await makeStick({
      folder,
      label: "QUOIN-KEY",
      name: "quoin.key.txt",
      text: `${recoveryKey.toLowerCase()}\r\n`,
    });
    return site.start(stick);
  });
  assert.equal(
    (await box.sendRequest<{ key?: string }>("GET /api/v1/box/disk")).key,
    "tpm",
    "the new computer's own",
  );
  await box.sendRequest("DELETE /api/v1/box/disk/recovery-key");
  assert.equal(
    (await box.sendRequest<{ recoveryKey?: string }>("GET /api/v1/box/disk")).recoveryKey,
    undefined,
  );
  say("its disk tells nothing in another computer, and the recovery key opens it there");
}
