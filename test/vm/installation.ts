// Starts a PC with Windows from a USB stick, installs the box on its inner disk, and shuts it down in both ways.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { rm, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { DiskView, InnerDisk } from "#features/updates/routes/disk.ts";
import { slotBytes } from "#image/disk/partitions.ts";
import { attach, controllers } from "./controllers.ts";
import { type Machine, makeDisk } from "./machine.ts";
import { takeInstallation } from "./pictures.ts";
import { password, pollSlowly, type Site, vmTimeoutMs } from "./site.ts";

const MiB = 2 ** 20;

async function makeEmptyFile(file: string, bytes: number): Promise<string> {
  await writeFile(file, "");
  await truncate(file, bytes);
  return file;
}

/** Its sectors have 4 KB, like those of UFS, so that a copy of the stick's blocks would not start. */
async function makeWindowsDisk(folder: string): Promise<string[]> {
  const disk = await makeEmptyFile(join(folder, "inner.img"), 16_000 * MiB);
  execFileSync("fdisk", ["--sector-size", "4096", disk], { input: "g\nn\n\n256\n+1G\nw\n" });
  const volume = await makeEmptyFile(join(folder, "ntfs"), 1024 * MiB);
  execFileSync("mkntfs", ["--force", "--fast", "--sector-size", "4096", "--label", "Office", volume], {
    stdio: "ignore",
  });
  execFileSync("dd", [`if=${volume}`, `of=${disk}`, "bs=1M", "seek=1", "conv=notrunc,sparse", "status=none"]);
  return attach(folder, "inner", (drive) => [
    `${controllers.nvme.devices(drive)},logical_block_size=4096,physical_block_size=4096`,
  ]);
}

const readDisk = ({ box }: Site): Promise<DiskView> => box.sendRequest<DiskView>("GET /api/v1/box/disk");

async function sendWithProof({ box }: Site, route: string): Promise<unknown> {
  await box.sendRequest("POST /api/v1/session/proof", { secret: password });
  return box.sendRequest(route, {});
}

const install = (site: Site, { id }: InnerDisk) =>
  sendWithProof(site, `POST /api/v1/box/disk/${id}/installation`);

const addUser = ({ box }: Site, login: string) =>
  box.sendRequest("POST /api/v1/users", { login, name: login });

/** Returns the large disk and the small one. */
async function readOffer(site: Site): Promise<[InnerDisk, InnerDisk]> {
  const [small, large, ...others] = ((await readDisk(site)).innerDisks ?? []).toSorted(
    (a, b) => a.bytes - b.bytes,
  );
  assert.ok(small && large);
  assert.deepEqual(others, [], "the stick is not offered");
  return [large, small];
}

async function claimAndCheckOffer(site: Site): Promise<InnerDisk> {
  const { machine, box, say } = site;
  const [, code] = await machine.waitForConsole(/code\s?:\s([A-Z0-9]{5}-[A-Z0-9]{5})/, vmTimeoutMs);
  await box.waitUntilUp(vmTimeoutMs);
  await box.sendRequest("POST /api/v1/setup", { code, login: "ada", name: "Ada", password });
  await addUser(site, "before");
  const [large, small] = await readOffer(site);
  assert.deepEqual(large.partitions, [{ bytes: 1024 * MiB, system: "Windows", label: "Office" }]);
  assert.ok(small.neededBytes);
  await assert.rejects(install(site, small), /disk-not-offered/);
  say(`started from USB, the box offers ${large.model}, which holds Windows, and refuses a small disk`);
  return large;
}

/** Cuts the power once the inner disk has its new partitions and a part of the system. */
async function cutInstallation(site: Site, disk: InnerDisk, file: string): Promise<void> {
  const before = (await stat(file)).blocks;
  await install(site, disk);
  await pollSlowly(
    "the copy to begin",
    async () => ((await stat(file)).blocks - before) * 512 > 100 * MiB || undefined,
  );
  await site.machine.cutPower();
}

/** Reads the LUKS key slots of a disk. cryptsetup cannot try a key here, if this kernel lacks the box's cipher. */
function readKeySlots(disk: string, bootMiB: number): Buffer {
  const headersBytes = 32 * 1024;
  const start = (1 + bootMiB) * MiB + 2 * slotBytes + headersBytes;
  return execFileSync("dd", [`if=${disk}`, `skip=${start}B`, "bs=512K", "count=1", "status=none"]);
}

async function assertCleanShutdown(machine: Machine): Promise<void> {
  await pollSlowly("the machine to switch off", async () => machine.isShutDown || undefined);
  const output = await machine.console();
  assert.match(output, /quoin\.service: Deactivated successfully/);
  assert.match(output, /Unmounted var\.mount/);
}

export async function installFromStick(site: Site, takesPictures: boolean): Promise<void> {
  const { box, image, say } = site;
  const folder = join(site.folder, "installation");
  const [stick, twin] = [join(folder, "disk.img"), join(folder, "twin.img")];
  // The monitor is not looked at, and would slow each start.
  await makeDisk({ folder, image, kernelArguments: "systemd.mask=quoin-display@tty1.service" });
  await makeEmptyFile(join(folder, "small.img"), 4096 * MiB);
  const others = [...(await makeWindowsDisk(folder)), ...attach(folder, "small", controllers.sata.devices)];
  const switchOn = (drive: string): Promise<Machine> =>
    site.changeComputer({ folder, disks: [...others, ...attach(folder, drive, controllers.usb.devices)] });

  await switchOn("disk");
  const offered = await claimAndCheckOffer(site);
  if (takesPictures) await takeInstallation(site);
  const { recoveryKey } = await readDisk(site);
  await cutInstallation(site, offered, join(folder, "inner.img"));
  execFileSync("cp", ["--sparse=always", stick, twin]);
  await switchOn("disk");
  await box.waitUntilUp(vmTimeoutMs);
  await pollSlowly("the failure", async () => (await readDisk(site)).installation === "failed" || undefined);
  await assert.rejects(install(site, offered), /disk-not-offered/, "the disk is not as it was shown");
  say("after a power cut half-way, the box goes on from the stick and says so");

  await install(site, (await readOffer(site))[0]);
  // Asking the box would take the emulated processor from the installation.
  const outcome = await pollSlowly(
    "the installation to end",
    async () =>
      /starting Boot\w+ "Quoin"|Failed to start quoin-update/.exec(await site.machine.console())?.[0],
  );
  assert.match(outcome, /"Quoin"/);
  await box.waitUntilUp(vmTimeoutMs);
  assert.deepEqual(await readDisk(site), { key: "tpm", recoveryKey });
  await box.sendRequest("GET /api/v1/users/before");
  const keySlots = readKeySlots(join(folder, "inner.img"), 260);
  assert.ok(keySlots.some(Boolean) && keySlots.equals(readKeySlots(twin, 64)), "the keys are the stick's");
  assert.equal(spawnSync("blkid", ["--probe", stick]).status, 2, "the stick is blank");
  say(
    "it starts from the inner disk by its own entry in the firmware, with its data and keys; the stick is erased",
  );

  await addUser(site, "after");
  await sendWithProof(site, "POST /api/v1/box/shutdown");
  await assertCleanShutdown(site.machine);
  say("the console shuts it down");

  const { mtimeMs } = await stat(twin);
  await switchOn("twin");
  await box.waitUntilUp(vmTimeoutMs);
  await box.sendRequest("GET /api/v1/users/after");
  await site.machine.pressPowerButton();
  await assertCleanShutdown(site.machine);
  assert.equal((await stat(twin)).mtimeMs, mtimeMs);
  say("it leaves alone a stick with the same partition names and keys, and the power button shuts it down");
  await rm(folder, { recursive: true });
}
