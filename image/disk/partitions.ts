// Writes the disk image: the partition table, a boot partition with Debian's signed boot loader, and the
// operating system in the first of two system partitions ("slots"). At first boot, systemd-repart creates the
// second slot and the data partition, sized to fit the real disk. Writing the image needs neither root nor
// loop devices.
import { execFileSync } from "node:child_process";
import { copyFile, mkdir, mkdtemp, rm, truncate, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import process from "node:process";
import { formatGrubEnvironment } from "../../daemon/update-format/boot-choice.ts";
import { findPackageFile } from "./packages.ts";

const sectorBytes = 512;
const sectorsPerMiB = (1 << 20) / sectorBytes;
const boot = { start: sectorsPerMiB, size: 64 * sectorsPerMiB };
export const slotBytes = 2 ** 31;
const slot = { start: boot.start + boot.size, size: slotBytes / sectorBytes };
const totalSectors = slot.start + slot.size + sectorsPerMiB;

const table = `label: gpt
label-id: 5b0dbb0c-6f3c-4c0e-9a51-7a8f5d2a4c01
start=${boot.start}, size=${boot.size}, type=C12A7328-F81F-11D2-BA4B-00A0C93EC93B, uuid=5b0dbb0c-6f3c-4c0e-9a51-7a8f5d2a4c02, name=quoin-boot
start=${slot.start}, size=${slot.size}, type=4F68BCE3-E8CD-4DB1-96E7-FBCAF984B709, uuid=5b0dbb0c-6f3c-4c0e-9a51-7a8f5d2a4c03, name=quoin-a
`;

/**
 * The boot loader's files as [package, source, target]. Firmware trusts Debian's signed shim, and every
 * firmware looks in \EFI\BOOT.
 */
const loaderFiles = [
  ["shim-signed", "usr/lib/shim/shimx64.efi.signed", "EFI/BOOT/BOOTX64.EFI"],
  ["shim-helpers-amd64-signed", "usr/lib/shim/mmx64.efi.signed", "EFI/BOOT/mmx64.efi"],
  ["grub-efi-amd64-signed", "usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed", "EFI/BOOT/grubx64.efi"],
] as const;

interface DiskParts {
  readonly packages: string;
  readonly system: string;
  /** The timestamp given to every file, in seconds since 1970. */
  readonly madeAt: number;
}

export async function writeDisk(file: string, { packages, system, madeAt }: DiskParts): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), "quoin-boot-"));
  const put = async (name: string, write: (path: string) => Promise<void>): Promise<void> => {
    const path = join(work, "files", name);
    await mkdir(dirname(path), { recursive: true });
    await write(path);
    await utimes(path, madeAt, madeAt);
    // Set the folders' times too, because mcopy preserves them.
    for (let folder = dirname(path); folder !== work; folder = dirname(folder))
      await utimes(folder, madeAt, madeAt);
  };
  try {
    for (const [name, from, to] of loaderFiles) {
      execFileSync("dpkg-deb", ["--extract", await findPackageFile(packages, name), join(work, name)]);
      await put(to, (path) => copyFile(join(work, name, from), path));
    }
    await put("EFI/debian/grub.cfg", (path) => copyFile(join(import.meta.dirname, "grub.cfg"), path));
    await put("EFI/debian/grubenv", (path) =>
      writeFile(path, formatGrubEnvironment(new Map([["slot", "a"]]))),
    );
    const partition = join(work, "boot");
    await writeFile(partition, "");
    await truncate(partition, boot.size * sectorBytes);
    const env = { ...process.env, SOURCE_DATE_EPOCH: String(madeAt), MTOOLS_SKIP_CHECK: "1", TZ: "UTC" };
    execFileSync("mkfs.vfat", ["--invariant", "-F", "32", "-i", "51004e00", "-n", "QUOIN-BOOT", partition], {
      env,
      stdio: ["ignore", "ignore", 2],
    });
    execFileSync("mcopy", ["-s", "-m", "-i", partition, join(work, "files", "EFI"), "::"], {
      env,
      stdio: ["ignore", 2, 2],
    });

    await rm(file, { force: true });
    await writeFile(file, "");
    await truncate(file, totalSectors * sectorBytes);
    execFileSync("sfdisk", ["--quiet", file], { input: table, stdio: ["pipe", 2, 2] });
    for (const [from, { start }] of [
      [partition, boot],
      [system, slot],
    ] as const)
      execFileSync("dd", [
        `if=${from}`,
        `of=${file}`,
        "bs=1M",
        `seek=${start / sectorsPerMiB}`,
        "conv=notrunc,sparse",
        "status=none",
      ]);
  } finally {
    await rm(work, { recursive: true });
  }
}
