// Tests which of the kernel's mounts count as a stick or a disk for backups.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listDiskFolders } from "#features/backup/plugged-disks.ts";

test("only disks that are mounted for people's use are looked at, each once", () => {
  const mounts = [
    "22 1 254:1 / / rw,relatime shared:1 - ext4 /dev/vda1 rw",
    "30 22 254:2 / /boot/efi rw - vfat /dev/vda2 rw",
    "31 22 0:25 /media /run/media rw master:5 - tmpfs tmpfs rw",
    "32 31 8:17 / /run/media/USB-1A2B-3C4D rw,nosuid master:9 - vfat /dev/sdb1 rw,uid=800",
    "33 22 0:50 / /mnt/nas rw - nfs4 nas:/backups rw",
    String.raw`34 22 8:33 / /media/ada/MY\040STICK rw - exfat /dev/sdc1 rw`,
    String.raw`35 22 8:33 / /media/ada/MY\040STICK rw - exfat /dev/sdc1 rw`,
    "36 22 8:49 / /mediatheque rw - ext4 /dev/sdd1 rw",
  ];
  assert.deepEqual(listDiskFolders(mounts.join("\n")), ["/run/media/USB-1A2B-3C4D", "/media/ada/MY STICK"]);
});
