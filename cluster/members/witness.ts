// The witness file is a small file beside the store's data file that records the newest acknowledged
// revision. It detects lost commits. LMDB keeps two head pages, and if the newer one is damaged, it can
// silently fall back to the older one. The data file's revision is then lower than the one in the witness
// file.
import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import { crc32 } from "node:zlib";

const recordBytes = 16;

export interface Witness {
  /**
   * Records a committed revision. The witness file is not synced, so it may be behind the data file after a
   * power cut. It is never ahead, because it is written after the commit.
   */
  recordRevision(revision: number): void;
  close(): void;
}

/**
 * Opens for writing the small file that records the newest acknowledged revision (the witness). Creates it if
 * it is missing.
 */
export function openWitness(file: string): Witness {
  closeSync(openSync(file, "a"));
  const fd = openSync(file, "r+");
  const record = Buffer.alloc(recordBytes);
  return {
    recordRevision(revision) {
      record.writeBigUInt64LE(BigInt(revision), 0);
      record.writeUInt32LE(crc32(record.subarray(0, 8)), 8);
      try {
        writeSync(fd, record, 0, recordBytes, 0);
      } catch {
        // Ignore the error: the witness file is then merely out of date, as after a power cut. The commit is
        // already durable and must succeed. The next commit will report the disk fault.
      }
    },
    close: () => closeSync(fd),
  };
}

/**
 * Reads the revision in a witness file. Returns undefined if the file is missing or unreadable; the data
 * file's own checks must then suffice.
 */
export function readWitness(file: string): number | undefined {
  let record: Buffer;
  try {
    record = readFileSync(file);
  } catch {
    return undefined;
  }
  return record.length === recordBytes && record.readUInt32LE(8) === crc32(record.subarray(0, 8))
    ? Number(record.readBigUInt64LE(0))
    : undefined;
}
