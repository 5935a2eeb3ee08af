// Tests which disks a box offers to install itself on, and its requests to install and to shut down.
// `npm run test:vm` shows what the system makes of them.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { refuse } from "#domain/refusal.ts";
import { type BlockDevice, findInnerDisks } from "#features/updates/inner-disks.ts";
import { installationMark, parseMachineRequest } from "#features/updates/updater-requests.ts";
import { openUpdates, type UpdateParts } from "#features/updates/updates.ts";
import { readBootId } from "#runtime/machine.ts";
import { FakeAppliance } from "#test/fakes/appliance.ts";

const blank = {
  tran: null,
  ro: false,
  model: null,
  label: null,
  partlabel: null,
  fstype: null,
  fsused: null,
};
const part = (given: Partial<BlockDevice>): BlockDevice => ({
  ...blank,
  name: "part",
  type: "part",
  size: 1e9,
  mountpoints: [null],
  ...given,
});
const disk = (name: string, given: Partial<BlockDevice> = {}): BlockDevice =>
  part({ name, type: "disk", size: 256e9, ...given });

const data = part({ type: "crypt", mountpoints: ["/var/lib/quoin", "/var"], fsused: 3e9 });
const stick = disk("sda", {
  tran: "usb",
  children: [part({ mountpoints: ["/"] }), part({ children: [data] })],
});
const windows = disk("nvme0n1", {
  tran: "nvme",
  model: "Samsung SSD 980 ",
  children: [
    part({ fstype: "vfat", partlabel: "EFI system partition" }),
    part({ fstype: "BitLocker", partlabel: "Basic data partition" }),
    part({ fstype: "ntfs", label: "Photos", partlabel: "Basic data partition" }),
  ],
});
const small = disk("mmcblk0", { size: 7.8e9 });

test("only a box that runs from USB offers disks, and never a stick, a key's disk or a read-only one", () => {
  const others = [
    windows,
    disk("sdb", { tran: "usb" }),
    disk("mmcblk1", { children: [part({ label: "QUOIN-KEY" })] }),
    disk("mmcblk2", { label: "QUOIN-KEY" }),
    disk("mmcblk0boot0", { ro: true }),
    disk("sr0", { type: "rom" }),
    disk("sdc", { size: 0 }),
    disk("vda"),
  ];
  assert.deepEqual(
    findInnerDisks([stick, ...others]).map(({ name }) => name),
    ["nvme0n1", "vda"],
  );
  assert.deepEqual(findInnerDisks([{ ...stick, tran: "sata" }, ...others]), []);
});

test("an offered disk names what it holds, and is too small if the stick's data would not fit", () => {
  const box = disk("sdb", { children: [part({ fstype: "crypto_LUKS", partlabel: "quoin-data" })] });
  const unpartitioned = disk("sdc", { fstype: "zfs_member" });
  const offered = findInnerDisks([stick, windows, box, unpartitioned, small]);
  assert.equal(offered[0]?.model, "Samsung SSD 980");
  assert.deepEqual(
    offered.map(({ partitions }) => partitions.map(({ system, label }) => [system, label])),
    [
      [
        [undefined, "EFI system partition"],
        ["Windows", "Basic data partition"],
        ["Windows", "Photos"],
      ],
      [["Quoin", "quoin-data"]],
      [[undefined, "zfs_member"]],
      [],
    ],
  );
  assert.deepEqual(
    offered.map(({ neededBytes }) => neededBytes),
    [undefined, undefined, undefined, 9e9],
  );
});

async function openBox(t: TestContext, more: Partial<UpdateParts> = {}) {
  const folder = await mkdtemp(join(tmpdir(), "quoin-requests-"));
  t.after(() => rm(folder, { recursive: true }));
  const { directory, system, stateFile } = await FakeAppliance.create(folder);
  const innerDisks = async () => findInnerDisks([stick, windows, small]);
  const parts = { directory, system, stateFile, innerDisks, trialMinutes: () => 3, architecture: "x64" };
  return { updates: openUpdates({ ...parts, ...more }), order: join(directory, "order.json"), stateFile };
}

const installOn = (device: BlockDevice) =>
  ({ act: "install", disk: findInnerDisks([stick, device])[0]?.id ?? "" }) as const;

test("an installation is asked only for a disk that is large enough and still as it was shown", async (t) => {
  const { updates, order, stateFile } = await openBox(t);
  for (const device of [small, { ...windows, children: [] }, stick])
    assert.deepEqual(await updates.request(installOn(device)), refuse("disk-not-offered"));
  assert.equal(await updates.installation(), undefined);

  assert.equal(await updates.request(installOn(windows)), undefined);
  assert.deepEqual(parseMachineRequest(await readFile(order, "utf8")), {
    ...installOn(windows),
    bootId: await readBootId(),
  });
  await writeFile(join(dirname(stateFile), installationMark), "");
  assert.equal(await updates.installation(), "running");
  assert.deepEqual(await updates.request({ act: "shut-down" }), refuse("update-under-way"));
  await rm(order);
  assert.equal(await updates.installation(), "failed");
});

test("while another main box is away, a box may shut down but not install itself", async (t) => {
  const away = refuse("update-voter-away", { names: "north" });
  const { updates, order } = await openBox(t, { checkVoters: async () => away });
  assert.deepEqual(await updates.request(installOn(windows)), away);
  assert.equal(await updates.request({ act: "shut-down" }), undefined);
  assert.equal(parseMachineRequest(await readFile(order, "utf8"))?.act, "shut-down");
});

test("a package or a container is not shut down", async (t) => {
  const { updates } = await openBox(t, { directory: undefined });
  assert.deepEqual(await updates.request({ act: "shut-down" }), refuse("not-an-appliance"));
});
