// Reads the streams of an office file of the older kind, which has a directory of its own ([MS-CFB]).
import type { ByteSource } from "../inspect/pdf-syntax.ts";

export interface CompoundFile {
  /** Names of its streams and folders, as they are written in the directory. */
  readonly names: readonly string[];
  /** The beginning of a stream; empty where there is none of that name. */
  read(name: string, bytes: number): Buffer;
}

const signature = "d0cf11e0a1b11ae1";
const entryBytes = 128;
/** Thousands of streams; each sheet and picture has one at most. */
const mostDirectoryBytes = 4 * 1024 * 1024;
const endOfChain = 0xfffffffe;
/** Sectors of the table that the header itself lists ([MS-CFB] §2.2). */
const listedInHeader = 109;

/** Opens a compound file; undefined: it is none, or a damaged one. */
export function openCompoundFile(source: ByteSource): CompoundFile | undefined {
  const bytes = (at: number, length: number): Buffer => Buffer.from(source.slice(at, at + length));
  const header = bytes(0, 512);
  if (header.length < 512 || header.toString("hex", 0, 8) !== signature) return undefined;
  const sector = 2 ** header.readUInt16LE(30);
  const smallSector = 2 ** header.readUInt16LE(32);
  if (sector < 512 || sector > 4096 || smallSector > sector) return undefined;
  const numberAt = (at: number): number =>
    at + 4 <= source.length ? bytes(at, 4).readUInt32LE() : endOfChain;
  const placeOf = (number: number): number => (number + 1) * sector;

  /** Place of the table's own sector of that order: beyond those in the header they are listed in a chain of sectors. */
  const tableSector = (order: number): number => {
    if (order < listedInHeader) return header.readUInt32LE(76 + 4 * order);
    const each = sector / 4 - 1;
    let list = header.readUInt32LE(68);
    for (let left = order - listedInHeader; ; left -= each) {
      if (list >= endOfChain) return endOfChain;
      if (left < each) return numberAt(placeOf(list) + 4 * left);
      list = numberAt(placeOf(list) + 4 * each);
    }
  };
  const next = (number: number): number => {
    const inTable = sector / 4;
    const table = tableSector(Math.floor(number / inTable));
    return table >= endOfChain ? endOfChain : numberAt(placeOf(table) + 4 * (number % inTable));
  };
  /** A chain that runs in a circle ends where enough is read. */
  const chain = (first: number, length: number): Buffer => {
    const parts: Buffer[] = [];
    for (
      let number = first, read = 0;
      read < length && number < endOfChain && placeOf(number) < source.length;
      number = next(number)
    ) {
      parts.push(bytes(placeOf(number), sector));
      read += sector;
    }
    return Buffer.concat(parts).subarray(0, length);
  };

  const directory = chain(header.readUInt32LE(48), mostDirectoryBytes);
  const entries = Array.from({ length: Math.floor(directory.length / entryBytes) }, (_, i) => {
    const entry = directory.subarray(i * entryBytes, (i + 1) * entryBytes);
    const name = entry.toString("utf16le", 0, Math.max(0, Math.min(64, entry.readUInt16LE(64)) - 2));
    return {
      name,
      type: entry.readUInt8(66),
      first: entry.readUInt32LE(116),
      length: entry.readUInt32LE(120),
    };
  }).filter(({ type }) => type !== 0);
  const [root] = entries;
  const cutoff = header.readUInt32LE(56);

  /** Short streams lie together in one of the root's, in sectors of their own size. */
  const small = (first: number, length: number): Buffer => {
    const table = chain(header.readUInt32LE(60), mostDirectoryBytes);
    const all = root ? chain(root.first, Math.min(root.length, mostDirectoryBytes)) : Buffer.alloc(0);
    const parts: Buffer[] = [];
    for (
      let number = first, read = 0;
      read < length && 4 * number + 4 <= table.length;
      number = table.readUInt32LE(4 * number)
    ) {
      parts.push(all.subarray(number * smallSector, (number + 1) * smallSector));
      read += smallSector;
    }
    return Buffer.concat(parts).subarray(0, length);
  };

  return {
    names: entries.map(({ name }) => name),
    read(name, wanted) {
      const stream = entries.find((entry) => entry.name === name && entry.type === 2);
      if (stream === undefined) return Buffer.alloc(0);
      const length = Math.min(wanted, stream.length);
      return stream.length < cutoff ? small(stream.first, length) : chain(stream.first, length);
    },
  };
}
