// Folders for nightly backups: one of this machine, or one on a file server.
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { access, constants, type FileHandle, open, rename, rm, stat } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import type { BackupFile, BackupPlan, BackupProblem } from "../../domain/nightly-backup.ts";
import type { BoxId } from "../../domain/ids.ts";
import { folderOf } from "../../domain/scan.ts";
import { erasedName, type ErasedList } from "../privacy/index.ts";
import type { Clock } from "../../runtime/clock.ts";
import { syncDirectory } from "../../runtime/files.ts";
import {
  deleteFromFolder,
  deliverToFolder,
  type FolderAccount,
  replaceInFolder,
} from "../../runtime/outgoing/smb-client.ts";
import { errorMessage } from "../../domain/error-message.ts";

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
}

export interface BackupFolder {
  /** Reason why nothing can be written there now, as far as a look tells. */
  problem(): Promise<FolderFailure | undefined>;
  /** Answers the name there, once what was written has been read back. A file that is there already is never replaced. */
  save(backup: FinishedBackup): Promise<{ readonly name: string } | FolderFailure>;
  /** Says whether the file is gone. */
  remove(file: BackupFile): Promise<boolean>;
  /** Puts the list of erased people beside the backups. */
  keepErased(erased: ErasedList): Promise<void>;
}

/** SHA-256 of a file, in hexadecimal digits. */
export async function hashOfFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const piece of createReadStream(file)) hash.update(piece as Buffer);
  return hash.digest("hex");
}

interface LocalParts {
  readonly plan: Pick<BackupPlan, "folder" | "otherDisk">;
  /** The data directory. */
  readonly data: string;
  readonly box: BoxId;
}

/** Says whether a folder is on another disk than the data. Throws where there is none. */
export const isOnOtherDisk = async (folder: string, data: string): Promise<boolean> =>
  (await stat(folder)).dev !== (await stat(data)).dev;

/** Files of one name in one folder. */
const mostAlike = 99;

/** A folder of this machine. A backup gets its name there only after its copy has the right hash. */
export function localFolder({ plan: { folder, otherDisk }, data, box }: LocalParts): BackupFolder {
  return {
    async problem() {
      try {
        if (!(await stat(folder)).isDirectory()) return { problem: "disk-missing" };
        if (otherDisk && !(await isOnOtherDisk(folder, data))) return { problem: "disk-away" };
        await access(folder, constants.W_OK);
        return undefined;
      } catch (error) {
        return failureOf(error);
      }
    },
    async save({ file, name, sha256 }) {
      // Each box has one name for it: the next try replaces what a crash left.
      const partial = join(folder, `.quoin-${box}.part`);
      try {
        await copy(file, partial);
        if ((await hashOfFile(partial)) !== sha256) throw new AlteredFile("it differs from what was written");
        const free = await freeName(folder, name);
        await rename(partial, join(folder, free));
        // Some network file systems cannot do this; the file itself is on the disk.
        await syncDirectory(folder).catch(() => undefined);
        return { name: free };
      } catch (error) {
        await rm(partial, { force: true }).catch(() => undefined);
        return failureOf(error);
      }
    },
    remove: ({ name, box: maker }) =>
      rm(join(folder, basename(name))).then(
        () => true,
        // A missing file counts as deleted only at the box that made it: in a cluster the same path may be another disk at each box.
        (error: NodeJS.ErrnoException) => error.code === "ENOENT" && maker === box,
      ),
    // Kept beside all backups on disks of this machine (`daemon/features/privacy/backup-files.ts`).
    keepErased: async () => undefined,
  };
}

class AlteredFile extends Error {}

async function copy(from: string, to: string): Promise<void> {
  // Made anew: a link put there would be followed.
  await rm(to, { force: true });
  const out: FileHandle = await open(to, "wx", 0o600);
  try {
    for await (const piece of createReadStream(from)) await out.writeFile(piece as Buffer);
    await out.sync();
  } finally {
    await out.close();
  }
}

async function freeName(folder: string, name: string): Promise<string> {
  const end = extname(name);
  for (let n = 1; n <= mostAlike; n++) {
    const tried = n === 1 ? name : `${name.slice(0, -end.length)} (${n})${end}`;
    const isTaken = await stat(join(folder, tried)).then(
      () => true,
      () => false,
    );
    if (!isTaken) return tried;
  }
  throw new Error(`${mostAlike} files are called ${name}`);
}

const problems: Readonly<Record<string, BackupProblem>> = {
  ENOENT: "disk-missing",
  ENOTDIR: "disk-missing",
  EACCES: "disk-denied",
  EPERM: "disk-denied",
  EROFS: "disk-denied",
  ENOSPC: "disk-full",
  EDQUOT: "disk-full",
};

function failureOf(error: unknown): FolderFailure {
  const told = errorMessage(error);
  if (error instanceof AlteredFile) return { problem: "file-altered", told };
  return { problem: problems[(error as NodeJS.ErrnoException).code ?? ""] ?? "disk-failed", told };
}

interface ShareParts {
  readonly plan: Pick<BackupPlan, "folder" | "user">;
  readonly password: string;
  readonly box: BoxId;
  readonly clock: Clock;
}

/** A folder on a file server, reached with Samba's smbclient as scans are. */
export function sharedFolder({
  plan: { folder, user = "" },
  password,
  box,
  clock,
}: ShareParts): BackupFolder {
  const place = folderOf({ path: folder }, "");
  const account: FolderAccount | undefined = place && { ...place, user, password };
  return {
    problem: async () => (account ? undefined : { problem: "folder-missing" }),
    async save({ file, name, bytes, sha256 }) {
      if (!account) return { problem: "folder-missing" };
      const open = (): AsyncIterable<Uint8Array> => createReadStream(file);
      const outcome = await deliverToFolder(account, { name, id: box, bytes, sha256, open }, clock);
      return "name" in outcome ? outcome : { problem: outcome.problem as BackupProblem, told: outcome.told };
    },
    remove: async ({ name }) => account !== undefined && deleteFromFolder(account, name, clock),
    async keepErased(erased) {
      if (account && erased.length > 0)
        await replaceInFolder(account, { name: erasedName, text: JSON.stringify(erased) }, clock);
    },
  };
}
