// Delivery records tell the box after a crash whether a job may have printed. A record is a small file next
// to the job's spool file, synced to disk before the first byte is sent to the printer. It has two
// checksummed lines: the first says that sending has begun, and the second holds the printer's id for the job
// once that is known.
import { constants } from "node:fs";
import { readFile, truncate, unlink } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { assert } from "#domain/bug.ts";
import type { BoxId, JobId, ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { Fault } from "#runtime/faults.ts";
import { isMissing, replaceFile } from "#runtime/files.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type DirectorySync, datasync, diskFault, withFile, writeAll } from "./disk.ts";

export interface SendingRecord {
  readonly reservation: ReservationId;
  /** Absent in older records. */
  readonly pinned?: Reservation;
  /**
   * The address that the job was sent to, because the printer's name may refer to another device by the time
   * it is queried. Absent in older records.
   */
  readonly uri?: string;
  /** While the second batch of a job's rest is sent: what the printer reported of the first. */
  readonly firstBatch?: Evidence;
  /** ms since 1970. */
  readonly at: number;
}

export interface Delivery extends SendingRecord {
  /** The printer's own id for the job; absent until the printer has given one. */
  readonly handle?: string;
}

/**
 * Records that sending a job to the printer begins. This replaces the record of any earlier attempt to print
 * the job. That is safe, because credit for a new attempt is reserved only after the earlier attempt is
 * resolved. If this throws a Fault, the caller must not send anything.
 */
export function writeSending(path: string, sending: SendingRecord, directory: DirectorySync): Promise<void> {
  if (!sending.firstBatch) return replaceRecord(path, sending, directory, "recording a delivery");
  // Pages of this attempt have come out, so there must be no moment without a record.
  return replaceFile(path, encodeLine(sending)).catch((error: unknown) => {
    throw diskFault(error, "recording a delivery");
  });
}

async function replaceRecord(
  path: string,
  record: SendingRecord | HandOver,
  directory: DirectorySync,
  operation: string,
): Promise<void> {
  try {
    await unlink(path).catch(ignoreMissing);
    await withFile(
      path,
      constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_DSYNC,
      (file) => Promise.all([writeAll(file, [encodeLine(record)], 0), directory.sync()]),
    );
  } catch (error) {
    throw diskFault(error, operation);
  }
}

/**
 * Records that a document was handed to another box for one attempt to print it. While that attempt's credit
 * reservation is open, no third box gets the document, and this box does not print it.
 */
export interface HandOver {
  readonly to: BoxId;
  readonly reservation: ReservationId;
}

/**
 * Records that a document is being given to another box to print, replacing any earlier such record. If this
 * throws Fault, the document must not be sent.
 */
export function writeHandOver(path: string, handOver: HandOver, directory: DirectorySync): Promise<void> {
  return replaceRecord(path, handOver, directory, "recording a hand-over");
}

/**
 * Reads which box a document was handed to. Returns undefined if there is no record, or a crash truncated it
 * before anything was sent. Throws Fault data-damaged.
 */
export async function readHandOver(path: string, id: JobId): Promise<HandOver | undefined> {
  return (await readRecordLines(path, id)).first as HandOver | undefined;
}

/**
 * Writes the printer's handle as the second line, first removing any partial line that a crash left there.
 */
export async function writeHandle(path: string, handle: string): Promise<void> {
  try {
    const first = (await readFile(path)).indexOf("\n") + 1;
    assert(first > 0, "a handle belongs to a recorded sending");
    await truncate(path, first);
    await withFile(path, "r+", async (file) => {
      await writeAll(file, [encodeLine({ handle })], first);
      await datasync(file);
    });
  } catch (error) {
    throw diskFault(error, "recording a printer's handle");
  }
}

/**
 * Reads a job's delivery record. Returns undefined if sending never began: there is no file, or a crash
 * truncated its first line. Any other damage throws a fault.
 */
export async function readDelivery(path: string, id: JobId): Promise<Delivery | undefined> {
  const { first, second } = await readRecordLines(path, id);
  return first === undefined
    ? undefined
    : { ...(first as SendingRecord), ...(second as { handle: string } | undefined) };
}

/** Handles the fault of `readDelivery` for a caller that has to go on without the record. */
export const logUnreadableRecord =
  (log: Pick<Log, "warn">, job: JobId) =>
  (error: unknown): undefined =>
    void log.warn("a delivery record could not be read", { error, job });

async function readRecordLines(
  path: string,
  id: JobId,
): Promise<{ readonly first?: unknown; readonly second?: unknown }> {
  const bytes = await readFile(path).catch((error) => {
    if (isMissing(error)) return undefined;
    throw diskFault(error, "reading a delivery");
  });
  const [first, second] = bytes?.toString().split(/(?<=\n)/) ?? [];
  const record = parseLine(first);
  if (record) return { first: record, second: parseLine(second) };
  // A write that a crash interrupted is truncated or reads as zeros; that is not damage.
  if (!first?.endsWith("\n") || first.includes("\0")) return {};
  throw new Fault("data-damaged", `delivery record of ${id}`, { retry: "never" });
}

/** Deletes a delivery record; a missing one is no fault. */
export async function removeDelivery(path: string): Promise<void> {
  await unlink(path).catch(ignoreMissing);
}

const ignoreMissing = (error: unknown): void => {
  if (!isMissing(error)) throw diskFault(error, "clearing a delivery");
};

const checksum = (text: string): string => crc32(text).toString(16).padStart(8, "0");

function encodeLine(value: SendingRecord | HandOver | { handle: string }): Buffer {
  const text = JSON.stringify(value);
  return Buffer.from(`${checksum(text)} ${text}\n`);
}

function parseLine(text: string | undefined): unknown {
  const json = text?.slice(9, -1) ?? "";
  return text?.endsWith("\n") && text.startsWith(`${checksum(json)} `) ? JSON.parse(json) : undefined;
}
