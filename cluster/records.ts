// Encodes the records of the store's data file, which has three kinds. A record named `k<key>` holds a store
// key's current value. `h<revision>` is a history record: it holds what one revision changed, with the
// previous values. `s` holds the file's summary. History records sort first, so deleting old history frees
// pages at one end of LMDB's B-tree. The file of a box's local copy of the store has only `k` records and one
// named `p`, which holds the revision copied.
import { headerBytes, storedChecksumOf, writeChecksum } from "./record-checksum.ts";
import type { Revision } from "./store.ts";

export interface Entry {
  readonly value: string;
  readonly revision: Revision;
  readonly sum: number;
}

/** The change to one key in a revision. `before` makes it possible to read at an older revision. */
export interface KeyChange {
  readonly key: string;
  readonly value: string | undefined;
  readonly before: Pick<Entry, "value" | "revision"> | undefined;
}

/**
 * Counts and digests of all records in the file, used to detect a missing record. The summary is written in
 * the same transaction as the records.
 */
export interface Summary {
  readonly revision: Revision;
  readonly compacted: Revision;
  readonly keys: number;
  /** XOR of the checksums of all key records; `versionsDigest` is the same for history records. */
  readonly keysDigest: number;
  readonly versions: number;
  readonly versionsBytes: number;
  readonly versionsDigest: number;
}

export const emptySummary: Summary = {
  revision: 0,
  compacted: 0,
  keys: 0,
  keysDigest: 0,
  versions: 0,
  versionsBytes: 0,
  versionsDigest: 0,
};

/** Name of the record that holds a key's current value. */
export const entryName = (key: string): string => `k${key}`;
/** Name of a revision's history record, with 16 digits: every safe integer sorts in order. */
export const versionName = (revision: Revision): string => `h${String(revision).padStart(16, "0")}`;
export const summaryName = "s";

/** A revision in 6 bytes: 2^48 is 8 900 years at 1 000 a second. */
const revisionBytes = 6;
const valueStart = headerBytes + revisionBytes;

/** Encodes a key's revision and value as a record, and returns it with its checksum. */
export function encodeEntry(
  key: string,
  value: string,
  revision: Revision,
): { readonly record: Buffer; readonly sum: number } {
  const record = Buffer.allocUnsafe(valueStart + Buffer.byteLength(value));
  record.writeUIntLE(revision, headerBytes, revisionBytes);
  record.write(value, valueStart, "utf8");
  return { record, sum: writeChecksum(entryName(key), record) };
}

/** Decodes a key's value, revision and checksum from its record. */
export const decodeEntry = (record: Buffer, size: number): Entry => ({
  value: record.toString("utf8", valueStart, size),
  revision: record.readUIntLE(headerBytes, revisionBytes),
  sum: storedChecksumOf(record),
});

/** Length that marks an absent value. */
const absentLength = 0xffff_ffff;
const changeHeaderBytes = 4 + 4 + revisionBytes + 4;

const sizeOf = (text: string | undefined): number => (text === undefined ? 0 : Buffer.byteLength(text));

/**
 * Encodes the history record of one revision. For each changed key it holds, in order: the lengths of the
 * key, the new value and the former value; the key's former revision; then the key and the two values
 * themselves.
 */
export function encodeVersion(revision: Revision, changes: readonly KeyChange[]): Buffer {
  let size = headerBytes;
  for (const { key, value, before } of changes)
    size += changeHeaderBytes + Buffer.byteLength(key) + sizeOf(value) + sizeOf(before?.value);
  const record = Buffer.allocUnsafe(size);
  let at = headerBytes;
  for (const { key, value, before } of changes) {
    const text = at + changeHeaderBytes;
    const keySize = record.write(key, text, "utf8");
    const valueSize = value === undefined ? 0 : record.write(value, text + keySize, "utf8");
    const beforeSize =
      before === undefined ? 0 : record.write(before.value, text + keySize + valueSize, "utf8");
    record.writeUInt32LE(keySize, at);
    record.writeUInt32LE(value === undefined ? absentLength : valueSize, at + 4);
    record.writeUIntLE(before?.revision ?? 0, at + 8, revisionBytes);
    record.writeUInt32LE(before === undefined ? absentLength : beforeSize, at + 8 + revisionBytes);
    at = text + keySize + valueSize + beforeSize;
  }
  writeChecksum(versionName(revision), record);
  return record;
}

/** Decodes a history record: the keys that one revision changed, each with its former value. */
export function decodeVersion(record: Buffer, size: number): KeyChange[] {
  const changes: KeyChange[] = [];
  let at = headerBytes;
  while (at < size) {
    const keySize = record.readUInt32LE(at);
    const valueSize = record.readUInt32LE(at + 4);
    const beforeSize = record.readUInt32LE(at + 8 + revisionBytes);
    const beforeRevision = record.readUIntLE(at + 8, revisionBytes);
    const text = at + changeHeaderBytes;
    const afterKey = text + keySize;
    const afterValue = afterKey + (valueSize === absentLength ? 0 : valueSize);
    at = afterValue + (beforeSize === absentLength ? 0 : beforeSize);
    changes.push({
      key: record.toString("utf8", text, afterKey),
      value: valueSize === absentLength ? undefined : record.toString("utf8", afterKey, afterValue),
      before:
        beforeSize === absentLength
          ? undefined
          : { value: record.toString("utf8", afterValue, at), revision: beforeRevision },
    });
  }
  return changes;
}

/** Encodes the store's summary as a record with a checksum. */
export const encodeSummary = (summary: Summary): Buffer => encodeDocument(summaryName, summary);
/** Decodes the store's summary from its record. */
export const decodeSummary = (record: Buffer, size: number): Summary =>
  decodeDocument(record, size) as Summary;

function encodeDocument(name: string, content: object): Buffer {
  const text = JSON.stringify(content);
  const record = Buffer.allocUnsafe(headerBytes + Buffer.byteLength(text));
  record.write(text, headerBytes, "utf8");
  writeChecksum(name, record);
  return record;
}

const decodeDocument = (record: Buffer, size: number): unknown =>
  JSON.parse(record.toString("utf8", headerBytes, size));
