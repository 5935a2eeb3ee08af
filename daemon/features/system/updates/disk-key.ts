// Tells where an appliance keeps the key of its encrypted data partition, and its recovery key until the operator has noted that. Both are
// files of the image's own system (image/disk/tree/usr/lib/quoin-system/open-data).
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";

/** Chip of the computer, a USB stick, or the disk itself, where it protects nothing. */
export const keyPlaces = ["tpm", "stick", "disk"] as const;
export type KeyPlace = (typeof keyPlaces)[number];

export interface DiskKey {
  /** undefined: this machine is no image, and its own system looks after its disks. */
  place(): Promise<KeyPlace | undefined>;
  /** Opens the disk in any computer; undefined: it was written down, and is here no more. */
  recoveryKey(): Promise<string | undefined>;
  /** Deletes the recovery key from this box. */
  forget(): Promise<void>;
}

export interface DiskKeyParts {
  readonly data: string;
  readonly placeFile?: string;
}

export function openDiskKey({ data, placeFile = "/run/quoin-data/key-place" }: DiskKeyParts): DiskKey {
  const file = join(data, "recovery-key");
  const textOf = async (path: string): Promise<string | undefined> =>
    (await readFile(path, "utf8").catch(() => "")).trim() || undefined;
  return {
    place: async () => {
      const found = await textOf(placeFile);
      return keyPlaces.find((each) => each === found);
    },
    recoveryKey: () => textOf(file),
    forget: () => rm(file, { force: true }),
  };
}
