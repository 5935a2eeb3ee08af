// Lists the inner disks on which a PC that has started from USB can install its box. The daemon and the updater
// both read the list, so the updater erases a disk only while it is as the console showed it.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { promisify } from "node:util";
import { defined } from "#domain/defined.ts";
import { processor } from "#runtime/machine.ts";
import type { InnerDisk } from "./routes/disk.ts";

/** A disk, a partition or an opened LUKS partition, as lsblk describes it. */
export interface BlockDevice {
  readonly name: string;
  readonly type: string;
  readonly tran: string | null;
  readonly ro: boolean;
  readonly size: number;
  readonly model: string | null;
  readonly label: string | null;
  readonly partlabel: string | null;
  readonly fstype: string | null;
  readonly fsused: number | null;
  readonly mountpoints: readonly (string | null)[];
  readonly children?: readonly BlockDevice[];
}

const columns = "NAME,TYPE,TRAN,RO,SIZE,MODEL,SERIAL,UUID,LABEL,PARTLABEL,FSTYPE,FSUSED,MOUNTPOINTS";
/** The boot partition, two slots, and a good gigabyte of free room. */
const systemBytes = 6e9;
const systems: Readonly<Record<string, string>> = {
  ntfs: "Windows",
  BitLocker: "Windows",
  apfs: "macOS",
  ext4: "Linux",
  btrfs: "Linux",
  xfs: "Linux",
  LVM2_member: "Linux",
  crypto_LUKS: "Linux",
};

const withParts = (device: BlockDevice): BlockDevice[] => [
  device,
  ...(device.children ?? []).flatMap(withParts),
];

/** Returns no disk unless the system runs from USB. */
export function findInnerDisks(devices: readonly BlockDevice[]): InnerDisk[] {
  const isAt = (path: string) => (part: BlockDevice) => part.mountpoints.includes(path);
  const own = devices.find((device) => withParts(device).some(isAt("/")));
  if (own?.tran !== "usb") return [];
  const neededBytes = systemBytes + (withParts(own).find(isAt("/var"))?.fsused ?? 0);
  return devices
    .filter(({ type, tran, ro, size }) => type === "disk" && tran !== "usb" && !ro && size > 0)
    .filter((disk) => !withParts(disk).some(({ label }) => label === "QUOIN-KEY"))
    .map((disk) => ({
      id: `${disk.name}-${createHash("sha256").update(JSON.stringify(disk)).digest("hex").slice(0, 8)}`,
      name: disk.name,
      bytes: disk.size,
      partitions: (disk.children ?? (disk.fstype ? [disk] : [])).map(describePartition),
      ...defined({
        model: disk.model?.trim(),
        neededBytes: disk.size < neededBytes ? neededBytes : undefined,
      }),
    }));
}

function describePartition({ size, label, partlabel, fstype }: BlockDevice): InnerDisk["partitions"][number] {
  const system = partlabel?.startsWith("quoin-") ? "Quoin" : systems[fstype ?? ""];
  return { bytes: size, ...defined({ system, label: label ?? partlabel ?? fstype ?? undefined }) };
}

/** Only the image has this folder. An ARM board is left out, because its firmware may be on its inner disk. */
export async function listInnerDisks(): Promise<InnerDisk[]> {
  if (processor !== "x64" || !existsSync("/dev/disk/own")) return [];
  const { stdout } = await promisify(execFile)("lsblk", ["--json", "--bytes", "--output", columns]);
  return findInnerDisks((JSON.parse(stdout) as { blockdevices: BlockDevice[] }).blockdevices);
}
