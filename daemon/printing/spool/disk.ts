// Disk access for the spool: turning system errors into Faults, writing buffers completely, sharing one
// directory sync among several writers, and secure deletion. It uses plain file descriptors instead of Node's
// FileHandle, which saves 30 µs, a tenth of the CPU time of a one-page job. On ext4, syncing a new file also
// makes its directory entry durable. On other file systems the directory is synced too.
import {
  close as closeFile,
  closeSync,
  fdatasync,
  fsync,
  open as openFile,
  read,
  unlink as unlinkFile,
  writev,
  writevSync,
} from "node:fs";
import { promisify } from "node:util";
import type { JobId } from "#domain/ids.ts";
import { sumBy } from "#domain/sum.ts";
import { Fault, isDiskFull } from "#runtime/faults.ts";
import { isMissing } from "#runtime/files.ts";
import { keyPlace } from "./format.ts";

export type Descriptor = number;

export const jobSuffix = ".job";
/** Path of a job's spool file. */
export const jobFile = (directory: string, id: JobId): string => `${directory}/${id}${jobSuffix}`;

export const open: (path: string, flags: number | string) => Promise<Descriptor> = (path, flags) =>
  openWithMode(path, flags, 0o600);
export const datasync = promisify(fdatasync);
export const sync = promisify(fsync);
const openWithMode = promisify(openFile);
const unlink = promisify(unlinkFile);
const readOnce = promisify(read);
const writeOnce = promisify(writev);

/** Closes an already synced file synchronously, which is quicker than going through the thread pool. */
export const closeSynced = (file: Descriptor): void => closeSync(file);
/** Closes a descriptor, and ignores a failure. */
export const close = (file: Descriptor): Promise<void> =>
  new Promise((resolve) => closeFile(file, () => resolve()));

const errorCode = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error ? String(error.code) : undefined;

/**
 * Converts a failed write or sync to a Fault. A failed sync must never be retried, because the kernel may
 * have dropped the unwritten data.
 */
export function diskFault(error: unknown, operation: string): Fault {
  if (error instanceof Fault) return error;
  return isDiskFull(error)
    ? new Fault("disk-full", `${operation}: no space left`, { retry: "later", cause: error })
    : new Fault("data-damaged", `${operation}: ${errorCode(error) ?? "failed"}`, {
        retry: "later",
        cause: error,
      });
}

/**
 * Writes all the buffers to the file from `offset` on, and returns their total length. If the system writes
 * only some of the bytes, it continues with the rest. Such a short write is the first sign of a disk that is
 * filling up.
 */
export async function writeAll(file: Descriptor, pieces: readonly Buffer[], offset: number): Promise<number> {
  const length = sumBy(pieces, (piece) => piece.length);
  let { bytesWritten: done } = await writeOnce(file, pieces, offset);
  while (done < length)
    done += (await writeOnce(file, [Buffer.concat(pieces).subarray(done)], offset + done)).bytesWritten;
  return length;
}

/** Writes all pieces at an offset synchronously, for a worker thread that may block. */
export function writeAllSync(file: Descriptor, pieces: readonly Buffer[], offset: number): number {
  const length = sumBy(pieces, (piece) => piece.length);
  let done = writevSync(file, pieces, offset);
  while (done < length) done += writevSync(file, [Buffer.concat(pieces).subarray(done)], offset + done);
  return length;
}

/** Reads up to `length` bytes from `offset` on. */
export async function readUpTo(file: Descriptor, offset: number, length: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(length);
  let done = 0;
  while (done < length) {
    const { bytesRead } = await readOnce(file, buffer, done, length - done, offset + done);
    if (bytesRead === 0) break;
    done += bytesRead;
  }
  return buffer.subarray(0, done);
}

/** Runs `act` on an open file and closes it, whatever happens. */
export async function withFile<T>(
  path: string,
  flags: number | string,
  act: (file: Descriptor) => Promise<T>,
): Promise<T> {
  const file = await open(path, flags);
  try {
    return await act(file);
  } finally {
    await close(file);
  }
}

/**
 * Durably overwrites the encryption key stored in a spool file, and only then removes the file. Any of the
 * file's bytes that remain on the disk can then no longer be decrypted. Returns false if there was no such
 * file.
 */
export async function destroyFile(path: string, beforeUnlink?: () => Promise<void>): Promise<boolean> {
  const zeros = Buffer.alloc(keyPlace.length);
  const existed = await withFile(path, "r+", async (file) => {
    await writeAll(file, [zeros], keyPlace.offset);
    await datasync(file);
    return true;
  }).catch((error) => {
    if (isMissing(error)) return false;
    throw error;
  });
  await beforeUnlink?.();
  // A concurrent call may have removed the file already.
  if (existed)
    await unlink(path).catch((error) => {
      if (!isMissing(error)) throw error;
    });
  return existed;
}

/**
 * Says whether a file system commits a new file's directory entry with the file's first sync. ext4 does, as
 * tested with power cuts; elsewhere the directory is synced too.
 */
export const syncsEntryWithFile = (fileSystem: number): boolean => fileSystem === 0xef53;

/** Syncs a directory's entries with group commit: all requests made during a sync share the next one. */
export class DirectorySync {
  private readonly directory: Descriptor;
  private readonly withFile: boolean;
  private running: Promise<void> | undefined;
  private next: Promise<void> | undefined;

  constructor(directory: Descriptor, withFile: boolean) {
    this.directory = directory;
    this.withFile = withFile;
  }

  /** Makes the directory entry of a new, already synced file durable; a no-op on ext4. */
  syncNewEntry(): Promise<void> | undefined {
    return this.withFile ? undefined : this.sync();
  }

  sync(): Promise<void> {
    if (!this.running && !this.next) return this.begin();
    // A sync that is already running may not cover this request, so wait for the next one.
    this.next ??= (this.running ?? Promise.resolve()).then(
      () => this.begin(),
      () => this.begin(),
    );
    return this.next;
  }

  async close(): Promise<void> {
    await this.running?.catch(() => {});
    await close(this.directory);
  }

  private begin(): Promise<void> {
    this.next = undefined;
    const done = sync(this.directory).finally(() => {
      if (this.running === done) this.running = undefined;
    });
    this.running = done;
    return done;
  }
}
