// Destinations for nightly backups: a local folder or a folder on a file server.
import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { access, constants, type FileHandle, open, rm, stat } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { finished } from "node:stream/promises";
import type { Core } from "#core.ts";
import type { BackupFile, BackupPlan, BackupProblem } from "#domain/boxes/nightly-backup.ts";
import { errorMessage } from "#domain/error-message.ts";
import type { BoxId } from "#domain/ids.ts";
import { resolveScanFolder } from "#domain/jobs/scans/scan.ts";
import { renameAndSync, syncDirectory } from "#runtime/files.ts";
import {
  deleteFromFolder,
  deliverToFolder,
  readFromFolder,
  type SharedFolderAccess,
} from "#runtime/outgoing/smb-client.ts";

export interface FolderFailure {
  readonly problem: BackupProblem;
  readonly told?: string;
}

export interface FinishedBackup {
  /** Path on the box's own disk. */
  readonly file: string;
  readonly name: string;
  readonly bytes: number;
  readonly sha256: string;
  /** Names the temporary file in the folder. Defaults to the box's id. */
  readonly id?: string;
}

export interface BackupFolder {
  /** Does a quick check and returns the reason why the folder is not writable, if it finds one. */
  problem(): Promise<FolderFailure | undefined>;
  /**
   * Copies the backup into the folder, verifies it by reading it back, and returns the file name used. Never
   * overwrites an existing file.
   */
  save(backup: FinishedBackup): Promise<{ readonly name: string } | FolderFailure>;
  /** Copies a backup from the folder to a file on the box. */
  fetch(backup: BackupFile, to: string): Promise<FolderFailure | undefined>;
  /** Deletes a backup file and returns whether it no longer exists. */
  remove(file: BackupFile): Promise<boolean>;
}

/** SHA-256 of a file, in hexadecimal digits. */
export async function hashFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const piece of createReadStream(file)) hash.update(piece as Buffer);
  return hash.digest("hex");
}

interface LocalParts {
  readonly plan: Pick<BackupPlan, "folder" | "otherDisk">;
  /** The data directory. */
  readonly data: string;
  readonly box: BoxId;
  /** Says whether a box was removed from the cluster. */
  readonly isRemoved?: (box: BoxId) => boolean;
}

/**
 * Says whether a folder is on a different disk than the data directory. `/tmp` never counts, because a
 * restart empties it. Throws if the folder does not exist.
 */
export async function isOnOtherDisk(folder: string, data: string): Promise<boolean> {
  const { dev } = await stat(folder);
  const isTemporary = folder.startsWith("/tmp") && dev === (await stat("/tmp")).dev;
  return !isTemporary && dev !== (await stat(data)).dev;
}

/** The most backups with the same base name that one folder may hold. */
const maxSameNameFiles = 99;

/** A backup folder on this machine. A copy gets its final name only after its hash has been verified. */
export function createLocalBackupFolder({
  plan: { folder, otherDisk },
  data,
  box,
  isRemoved = () => false,
}: LocalParts): BackupFolder {
  return {
    async problem() {
      try {
        if (!(await stat(folder)).isDirectory()) return { problem: "disk-missing" };
        if (otherDisk && !(await isOnOtherDisk(folder, data))) return { problem: "disk-away" };
        await access(folder, constants.W_OK);
        return undefined;
      } catch (error) {
        return toFolderFailure(error);
      }
    },
    async save({ file, name, sha256, id = box }) {
      // Each box uses a fixed temporary name, so the next attempt replaces a file left by a crash.
      const partial = join(folder, `.quoin-${id}.part`);
      try {
        await copyAndSync(file, partial);
        if ((await hashFile(partial)) !== sha256) throw new AlteredFile("it differs from what was written");
        const free = await findFreeName(folder, name);
        await renameAndSync(partial, join(folder, free));
        // Some network file systems cannot sync a directory. The file itself is already synced.
        await syncDirectory(folder).catch(() => undefined);
        return { name: free };
      } catch (error) {
        await rm(partial, { force: true }).catch(() => undefined);
        return toFolderFailure(error);
      }
    },
    fetch: ({ name }, to) =>
      copyAndSync(join(folder, basename(name)), to).then(() => undefined, toFolderFailure),
    remove: ({ name, box: maker }) =>
      rm(join(folder, basename(name))).then(
        () => true,
        // Treat a missing backup file as deleted only if this box made that backup, or a box that will
        // never look for it again. In a cluster, the same path can lead to a different disk on each box.
        (error: NodeJS.ErrnoException) => error.code === "ENOENT" && (maker === box || isRemoved(maker)),
      ),
  };
}

class AlteredFile extends Error {}

async function copyAndSync(from: string, to: string): Promise<void> {
  // Delete and recreate the file, because opening an existing symlink would follow it.
  await rm(to, { force: true });
  const out: FileHandle = await open(to, "wx", 0o600);
  try {
    for await (const piece of createReadStream(from)) await out.writeFile(piece as Buffer);
    await out.sync();
  } finally {
    await out.close();
  }
}

async function findFreeName(folder: string, name: string): Promise<string> {
  const extension = extname(name);
  for (let n = 1; n <= maxSameNameFiles; n++) {
    const candidate = n === 1 ? name : `${name.slice(0, -extension.length)} (${n})${extension}`;
    const isTaken = await stat(join(folder, candidate)).then(
      () => true,
      () => false,
    );
    if (!isTaken) return candidate;
  }
  throw new Error(`${maxSameNameFiles} files are called ${name}`);
}

const problemsByErrorCode: Readonly<Record<string, BackupProblem>> = {
  ENOENT: "disk-missing",
  ENOTDIR: "disk-missing",
  EACCES: "disk-denied",
  EPERM: "disk-denied",
  EROFS: "disk-denied",
  ENOSPC: "disk-full",
  EDQUOT: "disk-full",
};

function toFolderFailure(error: unknown): FolderFailure {
  const message = errorMessage(error);
  if (error instanceof AlteredFile) return { problem: "file-altered", told: message };
  return {
    problem: problemsByErrorCode[(error as NodeJS.ErrnoException).code ?? ""] ?? "disk-failed",
    told: message,
  };
}

interface ShareParts extends Pick<Core, "box" | "clock"> {
  readonly plan: Pick<BackupPlan, "folder" | "user">;
  readonly password: string;
}

/** A backup folder on a file server, accessed with Samba's smbclient like scan destinations. */
export function createSharedBackupFolder({
  plan: { folder, user = "" },
  password,
  box,
  clock,
}: ShareParts): BackupFolder {
  const place = resolveScanFolder({ path: folder }, "");
  const account: SharedFolderAccess | undefined = place && { ...place, user, password };
  return {
    problem: async () => (account ? undefined : { problem: "folder-missing" }),
    async save({ file, name, bytes, sha256, id = box }) {
      if (!account) return { problem: "folder-missing" };
      const open = (): AsyncIterable<Uint8Array> => createReadStream(file);
      const outcome = await deliverToFolder(account, { name, id, bytes, sha256, open }, clock);
      return "name" in outcome
        ? outcome
        : { problem: outcome.problem as BackupProblem, told: outcome.response };
    },
    async fetch({ name }, to) {
      if (!account) return { problem: "folder-missing" };
      const out = createWriteStream(to, { mode: 0o600 });
      const [failure] = await Promise.all([
        readFromFolder(account, { name, received: (piece) => void out.write(piece) }, clock).finally(() =>
          out.end(),
        ),
        finished(out),
      ]);
      return failure && { problem: failure.problem as BackupProblem, told: failure.response };
    },
    remove: async ({ name }) => account !== undefined && deleteFromFolder(account, name, clock),
  };
}
