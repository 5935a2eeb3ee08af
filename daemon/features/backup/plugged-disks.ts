// Finds the sticks and disks that backups could go to. The appliance mounts each stick below /run/media; on a
// server or in a container, the administrator mounts one.
import { statfs } from "node:fs/promises";
import { basename } from "node:path";
import type { BoxId } from "#domain/ids.ts";
import { createLocalBackupFolder } from "./backup-destinations.ts";
import { readMounts } from "./private-tmp.ts";

export interface PluggedDisk {
  readonly folder: string;
  readonly name: string;
  readonly freeBytes: number;
}

/**
 * Lists the folders in which disks are mounted for people's use, from the kernel's `mountinfo`. A network file
 * system is left out, because looking at it can hang.
 */
export function listDiskFolders(mounts: string): string[] {
  const folders = mounts.split("\n").flatMap((line) => {
    const [, , , , folder = ""] = line.split(" ");
    if (!/ - \S+ \/dev\//.test(line) || !/^\/(mnt|media|run\/media)(\/|$)/.test(folder)) return [];
    return folder.replaceAll(/\\(\d{3})/g, (_, octal: string) =>
      String.fromCharCode(Number.parseInt(octal, 8)),
    );
  });
  return [...new Set(folders)];
}

/** Lists the mounted disks that the box may write to, other than the one with its data. */
export async function listPluggedDisks(data: string, box: BoxId): Promise<PluggedDisk[]> {
  const disks: PluggedDisk[] = [];
  for (const folder of listDiskFolders(await readMounts())) {
    if (await createLocalBackupFolder({ plan: { folder, otherDisk: true }, data, box }).problem()) continue;
    const space = await statfs(folder).catch(() => undefined);
    if (space) disks.push({ folder, name: basename(folder), freeBytes: space.bavail * space.bsize });
  }
  return disks;
}
