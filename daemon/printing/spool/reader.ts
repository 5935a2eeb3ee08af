// Reads spool files. Every byte is authenticated before it is returned, and an incomplete file is
// distinguished from a damaged one.
import type { KeyObject } from "node:crypto";
import { fstat } from "node:fs";
import { promisify } from "node:util";
import type { JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { Fault } from "#runtime/faults.ts";
import { isMissing } from "#runtime/files.ts";
import { close, type Descriptor, diskFault, open, readUpTo } from "./disk.ts";
import {
  chunkBytes,
  type EndRecord,
  encryptedChunkBytes,
  encryptedSizeOf,
  endBytes,
  headerBytes,
  maxHeaderBytes,
  openChunk,
  openEnd,
  openHeader,
  type SpoolKeys,
  slotBytes,
  unwrapSlotKey,
} from "./format.ts";

export interface SpoolHeader {
  readonly job: Job;
  /** Absent while the document is incomplete. */
  readonly document?: EndRecord;
}

/** Large enough to get nearly every header with one read. */
const firstReadBytes = 4096;

/**
 * Reads a spool file's header. Returns undefined if there is no such file, or if writing stopped so early
 * that the client was never told that the job was accepted.
 */
export async function readHeader(path: string, id: JobId, keys: SpoolKeys): Promise<SpoolHeader | undefined> {
  const opened = await openFile(path, id, keys).catch((error) => {
    if (isMissing(error)) return undefined;
    throw diskFault(error, "reading a job's header");
  });
  if (!opened) return undefined;
  await close(opened.file);
  return opened.end ? { job: opened.job, document: opened.end } : { job: opened.job };
}

/**
 * Yields the document's bytes. Throws Fault data-damaged if they are corrupt or incomplete, if the key was
 * destroyed, or if the file does not have the given `hash`.
 */
export async function* readDocument(
  path: string,
  id: JobId,
  keys: SpoolKeys,
  hash?: string,
): AsyncGenerator<Uint8Array> {
  const opened = await openFile(path, id, keys).catch((error) => {
    throw isMissing(error) ? damagedFileFault(id, "no file") : diskFault(error, "reading a document");
  });
  if (!opened) throw damagedFileFault(id, "no key");
  const { file, key, start, end } = opened;
  try {
    if (!end) throw damagedFileFault(id, "no end");
    if (hash !== undefined && end.hash !== hash) throw damagedFileFault(id, "another document");
    let offset = start;
    let left = end.bytes;
    for (let index = 0; left > 0; index++) {
      const length = Math.min(left, chunkBytes) + encryptedChunkBytes - chunkBytes;
      const sealed = await readUpTo(file, offset, length).catch((error) => {
        throw diskFault(error, "reading a document");
      });
      const plain = sealed.length === length ? openChunk(key, index, sealed) : undefined;
      if (!plain) throw damagedFileFault(id, `chunk ${index}`);
      yield plain;
      offset += length;
      left -= plain.length;
    }
  } finally {
    await close(file);
  }
}

interface OpenedSpoolFile {
  readonly file: Descriptor;
  readonly key: KeyObject;
  readonly job: Job;
  /** Offset of the first chunk. */
  readonly start: number;
  readonly end?: EndRecord;
}

/** Opens a spool file. If its key or header cannot be decrypted, closes it again and returns undefined. */
async function openFile(path: string, id: JobId, keys: SpoolKeys): Promise<OpenedSpoolFile | undefined> {
  const file = await open(path, "r");
  let opened: OpenedSpoolFile | undefined;
  try {
    opened = await readHeaderAndEnd(file, id, keys);
    return opened;
  } finally {
    if (!opened) await close(file);
  }
}

async function readHeaderAndEnd(
  file: Descriptor,
  id: JobId,
  keys: SpoolKeys,
): Promise<OpenedSpoolFile | undefined> {
  let start = await readUpTo(file, 0, firstReadBytes);
  const key = unwrapSlotKey(keys, id, start);
  const length = headerBytes(start);
  if (!key || length === undefined) return undefined;
  if (slotBytes + length > start.length) start = await readUpTo(file, 0, slotBytes + maxHeaderBytes + 64);
  const job = openHeader(key, start.subarray(slotBytes, slotBytes + length));
  if (!job) return undefined;
  const first = slotBytes + length;
  const { size } = await stat(file);
  const end =
    size < first + endBytes ? undefined : openEnd(key, await readUpTo(file, size - endBytes, endBytes));
  // If the size does not match the end record, bytes were removed or inserted.
  const isComplete = end !== undefined && first + encryptedSizeOf(end.bytes) + endBytes === size;
  return { file, key, job, start: first, ...(isComplete ? { end } : {}) };
}

const stat = promisify(fstat);

export const damagedFileFault = (id: JobId, problem: string): Fault =>
  new Fault("data-damaged", `spool file ${id}: ${problem}`, { retry: "never" });
