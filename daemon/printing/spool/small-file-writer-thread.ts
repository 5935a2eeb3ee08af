// The worker thread for small documents. It encrypts each document and writes its file at once, also while
// the write-ahead log is being synced. The next sync of the log then makes all these documents durable.
import { closeSync, constants, openSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { systemClock } from "#runtime/clock.ts";
import { freeBuffer } from "#runtime/memory.ts";
import { systemRandom } from "#runtime/random.ts";
import { jobFile, writeAllSync } from "./disk.ts";
import type { SpoolKeys } from "./format.ts";
import { SpoolFileEncryptor, type SpoolFileHeader } from "./spool-encryption.ts";
import { type JobFile, WriteAheadLog } from "./write-ahead.ts";

export interface NewFile extends SpoolFileHeader {
  readonly format: DocumentFormat;
  /** Offset of its document in the shared memory. */
  readonly at: number;
  readonly length: number;
  /** Whether the thread had no other document when this one was sent. */
  readonly isAlone: boolean;
}

export interface StoredFile {
  readonly bytes: number;
  readonly hash: string;
  readonly fileBytes: number;
}

interface FileFailure {
  readonly code: string | undefined;
  readonly message: string;
}

/** Result for one file. */
export type FileResult = StoredFile | FileFailure;

/** The `workerData` that the thread starts with. */
export interface WriterThreadData extends Pick<SpoolKeys, "wrap"> {
  readonly directory: string;
  readonly shared: Uint8Array;
}

const { shared, directory, ...keys } = workerData as WriterThreadData;
const flags = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL;
const openLog = (): Promise<WriteAheadLog> => WriteAheadLog.open(directory, systemClock, systemRandom);
let log = openLog();
// if the write-ahead log cannot be opened, the next document retries and reports the error
log.catch(() => {});

/** The results and the files of the documents that wait for the next sync. */
const results: FileResult[] = [];
const unsyncedFiles: JobFile[] = [];
let syncing: Promise<void> | undefined;
/** Set up while the thread has nothing to do, so that the next client does not wait for it. */
let nextEncryptor: SpoolFileEncryptor | undefined;

parentPort?.on("message", async (message: NewFile | "stop") => {
  if (message === "stop") {
    await syncing;
    // Ignore a failure: whatever is left in the write-ahead log is flushed when it is next opened.
    await log.then((it) => it.close()).catch(() => {});
    parentPort?.close();
    return;
  }
  results.push(createFile(message, unsyncedFiles));
  syncing ??= syncWaitingFiles(message.isAlone);
});

/** Makes the waiting files durable and reports their results, until none is waiting. */
async function syncWaitingFiles(isAlone: boolean): Promise<void> {
  for (let mayBlock = isAlone; results.length > 0; mayBlock = false) {
    const [written, files] = [results.splice(0), unsyncedFiles.splice(0)];
    const failure = await appendToLog(files, mayBlock).then(() => undefined, toFileFailure);
    parentPort?.postMessage(
      failure ? written.map((result) => ("hash" in result ? failure : result)) : written,
    );
    for (const { pieces } of files) pieces.forEach(freeBuffer);
  }
  syncing = undefined;
  nextEncryptor ??= new SpoolFileEncryptor(keys, systemRandom);
}

/**
 * Appends files to the write-ahead log. After a failure the log is reopened, for two reasons: a full disk may
 * get room again, and the files that were refused must not be restored from the log after a crash.
 */
async function appendToLog(createdFiles: readonly JobFile[], mayBlock: boolean): Promise<void> {
  if (createdFiles.length === 0) return;
  log = log.catch(openLog);
  try {
    await (await log).add(createdFiles, { mayBlock });
  } catch (error) {
    log = log.then((it) => it.close()).then(openLog, openLog);
    await log.catch(() => {}); // if reopening the log fails, the next document tries again
    throw error;
  }
}

/** Encrypts one document and writes its file, without syncing. */
function createFile(newFile: NewFile, createdFiles: JobFile[]): FileResult {
  try {
    const encryption = nextEncryptor ?? new SpoolFileEncryptor(keys, systemRandom);
    nextEncryptor = undefined;
    encryption.begin(newFile).add(shared.subarray(newFile.at, newFile.at + newFile.length));
    const document = encryption.end(newFile.format);
    const pieces = encryption.take();
    const file = openSync(jobFile(directory, newFile.id), flags, 0o600);
    try {
      const fileBytes = writeAllSync(file, pieces, 0);
      createdFiles.push({ id: newFile.id, pieces });
      return { ...document, fileBytes };
    } finally {
      closeSync(file);
    }
  } catch (error) {
    return toFileFailure(error);
  }
}

const toFileFailure = (error: unknown): FileFailure => ({
  code: error instanceof Error && "code" in error ? String(error.code) : undefined,
  message: String(error),
});
