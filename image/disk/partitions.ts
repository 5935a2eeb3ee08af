// Writes the disk image: the partition table, a boot partition with Debian's signed boot loader, and the
// operating system in the first of two system partitions ("slots"). At first boot, systemd-repart creates the
// second slot and the data partition, sized to fit the real disk. Writing the image needs neither root nor
// loop devices.
import { execFileSync } from "node:child_process";
import { copyFile, mkdir, mkdtemp, readdir, rm, truncate, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import process from "node:process";
import { formatGrubEnvironment } from "#update-format/boot-choice.ts";
import type { Architecture } from "../architectures.ts";
import { loaderPackagesOf, loaderSettingsOf } from "./loader.ts";
import { findPackageFile } from "./packages.ts";

const sectorBytes = 512;
const sectorsPerMiB = (1 << 20) / sectorBytes;
export const slotBytes = 2 ** 31;
/** Many ARM boards read their firmware from the first 16 MiB of the same card. */
export const bootStartMiB = { amd64: 1, arm64: 16 };
/** The type that systemd-repart means by `Type=root`. */
const slotTypes = {
  amd64: "4F68BCE3-E8CD-4DB1-96E7-FBCAF984B709",
  arm64: "B921B045-1DF0-41C3-AF44-4C6F280D3FAE",
};
/** systemd-repart replaces this UUID at the first start, so that no two boxes' slots have the same. */
const unsetUuid = "00000000-0000-0000-0000-000000000000";

function planDisk({ debian }: Architecture) {
  const boot = { start: bootStartMiB[debian] * sectorsPerMiB, size: 64 * sectorsPerMiB };
  const slot = { start: boot.start + boot.size, size: slotBytes / sectorBytes };
  const table = `label: gpt
label-id: 5b0dbb0c-6f3c-4c0e-9a51-7a8f5d2a4c01
start=${boot.start}, size=${boot.size}, type=C12A7328-F81F-11D2-BA4B-00A0C93EC93B, uuid=5b0dbb0c-6f3c-4c0e-9a51-7a8f5d2a4c02, name=quoin-boot
start=${slot.start}, size=${slot.size}, type=${slotTypes[debian]}, uuid=${unsetUuid}, name=quoin-a
`;
  return { boot, slot, table, totalSectors: slot.start + slot.size + sectorsPerMiB };
}

interface DiskParts {
  readonly architecture: Architecture;
  readonly packages: string;
  /** The system as a folder, and as the file that goes into the slot. */
  readonly tree: string;
  readonly system: string;
  /** The timestamp given to every file, in seconds since 1970. */
  readonly madeAt: number;
}

export async function writeDisk(
  file: string,
  { architecture, packages, tree, system, madeAt }: DiskParts,
): Promise<void> {
  const { boot, slot, table, totalSectors } = planDisk(architecture);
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
    for (const { name, files } of loaderPackagesOf(architecture)) {
      execFileSync("dpkg-deb", [
        "--extract",
        await findPackageFile(packages, name, architecture),
        join(work, name),
      ]);
      for (const [to, from] of Object.entries(files))
        await put(to, (path) => copyFile(join(work, name, from), path));
    }
    for (const [to, from] of Object.entries(loaderSettingsOf(architecture, tree)))
      await put(to, (path) => copyFile(from, path));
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
    const entries = (await readdir(join(work, "files"))).sort().map((name) => join(work, "files", name));
    execFileSync("mcopy", ["-s", "-m", "-i", partition, ...entries, "::"], {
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
