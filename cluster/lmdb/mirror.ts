// The mirror is a second data file, in a directory of its own, that gets every write of the store. Before the store
// opens, whichever of the two is damaged or outdated is replaced by the other. Each step is safe to repeat.
import {
  createReadStream,
  createWriteStream,
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { readWitness } from "../members/witness.ts";
import { StoreDamaged } from "../store.ts";
import {
  acceptScan,
  dataFilePath,
  listQuarantines,
  readAcknowledged,
  type ScanResult,
  scanDataFile,
  witnessFilePath,
} from "./data-file-check.ts";
import { removeLmdb, syncDirectory } from "./lmdb-file.ts";
import type { StoreContents } from "./scan-child.ts";

export interface MirrorOptions {
  readonly directory: string;
  /** Called before a damaged or missing file is replaced. */
  readonly mending: (file: string, reason: string) => Promise<void>;
  /** Called if a read finds damage. Opening the store again repairs it. */
  readonly damaged: (error: StoreDamaged) => void;
}

/** A new mirror must leave this much of the disk free, or it would stop the commits that it protects. */
const spareBytes = 32 * 1024 * 1024;

/**
 * Like `acceptScan`, but repairs either file from the other. `isMirrored` is false if the disk has no room for a
 * mirror.
 */
export async function prepareMirroredFile(
  directory: string,
  mirror: MirrorOptions,
): Promise<{ found: StoreContents | undefined; isMirrored: boolean }> {
  mkdirSync(mirror.directory, { recursive: true, mode: 0o700 });
  const [own, mirrored] = await Promise.all([scanDataFile(directory), scanDataFile(mirror.directory)]);
  const damage = findDamage(directory, own, mirror.directory, mirrored);
  if (damage !== undefined && isSound(mirrored) && mirrored.revision >= readAcknowledged(directory)) {
    await mirror.mending(dataFilePath(directory), damage);
    // Renaming needs no room on the disk.
    renameSync(dataFilePath(mirror.directory), dataFilePath(directory));
    syncDirectory(directory);
    for (const name of listQuarantines(directory)) rmSync(join(directory, name), { recursive: true });
    return { found: mirrored, isMirrored: await renewMirror(directory, mirror.directory) };
  }
  if (damage !== undefined && mirrored && "unread" in mirrored) acceptScan(mirror.directory, mirrored, false);
  const found = acceptScan(directory, own, false);
  if (found && isSound(mirrored) && mirrored.fingerprint === found.fingerprint)
    return { found, isMirrored: true };
  const mirrorDamage = describeDamage(mirror.directory, mirrored);
  if (mirrorDamage !== undefined && !found)
    throw new StoreDamaged(
      `The data file in ${directory} is gone, and its mirror is damaged. Restore a backup with: quoin restore FILE`,
    );
  if (mirrorDamage !== undefined) await mirror.mending(dataFilePath(mirror.directory), mirrorDamage);
  return { found, isMirrored: await renewMirror(directory, mirror.directory) };
}

const isSound = (result: ScanResult): result is StoreContents => result !== undefined && "revision" in result;

function describeDamage(directory: string, result: ScanResult): string | undefined {
  if (result) return "damaged" in result ? result.damaged : undefined;
  return readAcknowledged(directory) > 0 ? "the file is gone" : undefined;
}

/**
 * Says what is wrong with the store's own file. A mirror that is merely ahead proves nothing: a crash may have
 * come between the two writes.
 */
function findDamage(
  directory: string,
  own: ScanResult,
  mirrorDirectory: string,
  mirrored: ScanResult,
): string | undefined {
  if (!isSound(mirrored) || (own && !isSound(own))) return describeDamage(directory, own);
  if (!own || own.revision === 0) return mirrored.revision > 0 ? "the file is gone or empty" : undefined;
  const acknowledged = readWitness(witnessFilePath(mirrorDirectory)) ?? 0;
  return own.incarnation === mirrored.incarnation && own.revision < acknowledged
    ? `it stands at revision ${own.revision}, but revision ${acknowledged} had been acknowledged`
    : undefined;
}

/** Makes the mirror a copy of the data file. Returns false, and leaves no mirror, if there is no room. */
async function renewMirror(directory: string, mirrorDirectory: string): Promise<boolean> {
  const [file, mirror] = [dataFilePath(directory), dataFilePath(mirrorDirectory)];
  const unfinished = `${mirror}.new`;
  rmSync(witnessFilePath(mirrorDirectory), { force: true });
  for (const path of [mirror, unfinished]) removeLmdb(path);
  syncDirectory(mirrorDirectory);
  if (!existsSync(file)) return true;
  const { bavail, bsize } = statfsSync(mirrorDirectory);
  if (bavail * bsize < statSync(file).size + spareBytes) return false;
  // Not `copyFile`, which lets both files share their blocks on some file systems.
  await pipeline(createReadStream(file), createWriteStream(unfinished, { mode: 0o600, flush: true }));
  renameSync(unfinished, mirror);
  return true;
}
