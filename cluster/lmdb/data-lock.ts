// Locks a data directory so that only one daemon uses it. Node has no flock, so this uses SQLite's file lock.
// The kernel releases that lock when the process holding it dies, even by kill -9, so a stale lock can never
// keep a box from starting.
import { truncateSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { StoreInUse, StoreUnavailable } from "../store.ts";

export interface DataLock {
  release(): void;
}

/**
 * Locks the directory until the returned lock is released. Throws {@link StoreInUse} if this or another
 * process already holds it, and {@link StoreUnavailable} if the directory is not writable. SQLite's exclusive
 * transaction on an empty file is an fcntl lock that also detects holders in the same process.
 */
export function lockDirectory(directory: string): DataLock {
  const file = join(directory, "lock");
  try {
    return acquireLock(file);
  } catch (error) {
    const errorCode = (error as { errcode?: number }).errcode;
    if (errorCode !== undefined && (errorCode & 0xff) === sqliteNotADatabase) {
      // The lock file's content does not matter, so empty the file. Do not replace it with a new file, or a
      // process that holds the lock on the old one would go undetected.
      truncateSync(file);
      return acquireLock(file);
    }
    throw error;
  }
}

/** sqlite3.h: SQLITE_BUSY, SQLITE_NOTADB. */
const sqliteBusy = 5;
const sqliteNotADatabase = 26;

function acquireLock(file: string): DataLock {
  const database = openLockFile(file);
  try {
    database.exec("PRAGMA busy_timeout=0; PRAGMA journal_mode=MEMORY; BEGIN EXCLUSIVE");
  } catch (error) {
    database.close();
    if (((error as { errcode?: number }).errcode ?? 0) % 256 === sqliteBusy) {
      throw new StoreInUse(
        `another process is already running on this data directory (${file} is locked): stop it first, or name another directory`,
      );
    }
    throw error;
  }
  return { release: () => database.close() };
}

function openLockFile(file: string): DatabaseSync {
  try {
    return new DatabaseSync(file);
  } catch (cause) {
    throw new StoreUnavailable(`Nothing can be written in ${dirname(file)}: name another directory`, {
      cause,
    });
  }
}
