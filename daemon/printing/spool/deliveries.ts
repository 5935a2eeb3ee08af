// Delivery records, synced before the first byte leaves: without one a crash would have to guess whether a job was printed.
//
// One small file beside the job's, of two checksummed lines: that sending begins, and the printer's own handle once it is known.
import { constants } from "node:fs";
import { readFile, truncate, unlink } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { assert } from "../../domain/bug.ts";
import type { BoxId, JobId, ReservationId } from "../../domain/ids.ts";
import { Fault } from "../../runtime/faults.ts";
import { datasync, type DirectorySync, diskFault, isMissing, withFile, writeAll } from "./disk.ts";

export interface SendingRecord {
  readonly reservation: ReservationId;
  /** Address of the delivery: by the time of a question another device may have the printer's name. Absent in older records. */
  readonly uri?: string;
  /** ms since 1970. */
  readonly at: number;
}

export interface Delivery extends SendingRecord {
  /** Handle that finds the job in the printer again; absent while the printer has not given one. */
  readonly handle?: string;
}

/**
 * Records that sending begins, in place of the record of an earlier attempt, which is resolved or this one could not have been reserved.
 * Throws Fault: then nothing may be sent.
 */
export function writeSending(path: string, sending: SendingRecord, directory: DirectorySync): Promise<void> {
  return replace(path, sending, directory, "recording a delivery");
}

async function replace(
  path: string,
  record: SendingRecord | HandOver,
  directory: DirectorySync,
  doing: string,
): Promise<void> {
  try {
    await unlink(path).catch(ignoreMissing);
    await withFile(
      path,
      constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_DSYNC,
      (file) => Promise.all([writeAll(file, [line(record)], 0), directory.sync()]),
    );
  } catch (error) {
    throw diskFault(error, doing);
  }
}

/** Hand-over of a document to a box, for one release: while that is open, no other box gets it, nor does this one print it. */
export interface HandOver {
  readonly to: BoxId;
  readonly reservation: ReservationId;
}

/** Records a hand-over, in place of that of an earlier release. Throws Fault: then not a byte may be given. */
export function writeHandOver(path: string, handOver: HandOver, directory: DirectorySync): Promise<void> {
  return replace(path, handOver, directory, "recording a hand-over");
}

/**
 * Reads to which box a document was given; undefined: to none, or a crash cut the record short before a byte left.
 * Throws Fault data-damaged.
 */
export async function readHandOver(path: string, id: JobId): Promise<HandOver | undefined> {
  return (await firstOf(path, id)).first as HandOver | undefined;
}

/** Writes the printer's handle over whatever follows the first line: the tail of a write that a crash cut short is never built upon. */
export async function writeHandle(path: string, handle: string): Promise<void> {
  try {
    const first = (await readFile(path)).indexOf("\n") + 1;
    assert(first > 0, "a handle belongs to a recorded sending");
    await truncate(path, first);
    await withFile(path, "r+", async (file) => {
      await writeAll(file, [line({ handle })], first);
      await datasync(file);
    });
  } catch (error) {
    throw diskFault(error, "recording a printer's handle");
  }
}

/**
 * Reads a job's delivery record; undefined when no sending was acknowledged: no file, or a first line that a crash cut short.
 * Any other damage to it is a fault.
 */
export async function readDelivery(path: string, id: JobId): Promise<Delivery | undefined> {
  const { first, second } = await firstOf(path, id);
  return first === undefined
    ? undefined
    : { ...(first as SendingRecord), ...(second as { handle: string } | undefined) };
}

async function firstOf(
  path: string,
  id: JobId,
): Promise<{ readonly first?: unknown; readonly second?: unknown }> {
  const bytes = await readFile(path).catch((error) => {
    if (isMissing(error)) return undefined;
    throw diskFault(error, "reading a delivery");
  });
  const [first, second] = bytes?.toString().split(/(?<=\n)/) ?? [];
  const record = parsed(first);
  if (record) return { first: record, second: parsed(second) };
  // Blocks that never reached the disk are missing or read as zeros.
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

function line(value: SendingRecord | HandOver | { handle: string }): Buffer {
  const text = JSON.stringify(value);
  return Buffer.from(`${checksum(text)} ${text}\n`);
}

function parsed(text: string | undefined): unknown {
  const json = text?.slice(9, -1) ?? "";
  return text?.endsWith("\n") && text.startsWith(`${checksum(json)} `) ? JSON.parse(json) : undefined;
}
