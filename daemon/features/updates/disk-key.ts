// Reports where an appliance stores the key of its encrypted data partition. Also reports the recovery key,
// until the operator has written it down. Both facts come from files written by
// image/disk/tree/usr/lib/quoin-system/open-data.
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { type KeyPlace, keyPlaces } from "#domain/boxes/box.ts";

export interface DiskKey {
  /** Where the key is stored, or undefined if this machine is not a Quoin appliance. */
  place(): Promise<KeyPlace | undefined>;
  /**
   * The key that unlocks the disk on any computer, or undefined once it has been written down and deleted.
   */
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
