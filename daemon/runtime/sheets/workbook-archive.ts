// Reads the entries of an XLSX file, a slice at a time. The ZIP format is that of APPNOTE 6.3, section 4.
import { createInflateRaw } from "node:zlib";
import { inSlices } from "../event-loop.ts";
import { SheetRefused } from "./sheet-limits.ts";

export interface ZipEntry {
  readonly method: number;
  /** The unpacked size that the archive declares. */
  readonly size: number;
  readonly packed: Buffer;
}

export interface ListedEntry extends ZipEntry {
  /** The name as the archive spells it. */
  readonly name: string;
  readonly crc: number;
}

const maxEntries = 10_000;
const sliceBytes = 32 * 1024;
const stored = 0;
const directorySignature = Buffer.from("PK\x01\x02", "latin1");
const endSignature = Buffer.from("PK\x05\x06", "latin1");
/** Stands in a 32-bit field whose value is in a ZIP64 record. */
const seeZip64 = 0xffff_ffff;

/** Yields an entry's content in slices. Throws as soon as it departs from its declared size. */
export async function* unpackEntry({ method, size, packed }: ZipEntry): AsyncGenerator<Buffer> {
  const slices: AsyncIterable<Buffer> =
    method === stored ? inSlices(packed) : createInflateRaw({ chunkSize: sliceBytes }).end(packed);
  let length = 0;
  for await (const slice of slices) {
    length += slice.length;
    if (length > size) break;
    yield slice;
  }
  if (length !== size) throw new Error("an entry has not its declared size");
}

/** Capitals do not count in the names of parts, and some programs write Windows' backslashes. */
export const toEntryName = (name: string): string => name.replaceAll("\\", "/").toLowerCase();

/** Reads the archive's central directory, and returns the entries by name. Throws if it is damaged. */
export function listEntries(archive: Buffer): Map<string, ListedEntry> {
  const end = archive.lastIndexOf(endSignature);
  if (end < 0) throw new Error("the archive has no end");
  const read64 = (at: number): number => Number(archive.readBigUInt64LE(at));
  let at = archive.readUInt32LE(end + 16);
  if (at === seeZip64) at = read64(read64(end - 12) + 48);
  const entries = new Map<string, ListedEntry>();
  for (let count = 0; archive.subarray(at, at + 4).equals(directorySignature); count++) {
    if (count === maxEntries) throw new SheetRefused("too-much");
    const nameEnd = at + 46 + archive.readUInt16LE(at + 28);
    const extraEnd = nameEnd + archive.readUInt16LE(at + 30);
    const large = readZip64Values(archive.subarray(nameEnd, extraEnd));
    const [size = 0, packedSize = 0, header = 0] = [24, 20, 42]
      .map((field) => archive.readUInt32LE(at + field))
      .map((value) => (value === seeZip64 ? (large.shift() ?? value) : value));
    const from = header + 30 + archive.readUInt16LE(header + 26) + archive.readUInt16LE(header + 28);
    const name = archive.toString("utf8", at + 46, nameEnd);
    entries.set(toEntryName(name), {
      name,
      method: archive.readUInt16LE(at + 10),
      crc: archive.readUInt32LE(at + 16),
      size,
      packed: archive.subarray(from, from + packedSize),
    });
    at = extraEnd + archive.readUInt16LE(at + 32);
  }
  return entries;
}

/** Returns the sizes and the offset in an entry's ZIP64 extra field, as far as it has them. */
function readZip64Values(extra: Buffer): number[] {
  for (let at = 0; at + 4 <= extra.length; at += 4 + extra.readUInt16LE(at + 2)) {
    if (extra.readUInt16LE(at) !== 1) continue;
    const length = Math.min(3, Math.floor(extra.readUInt16LE(at + 2) / 8));
    return Array.from({ length }, (_, i) => Number(extra.readBigUInt64LE(at + 4 + 8 * i)));
  }
  return [];
}
