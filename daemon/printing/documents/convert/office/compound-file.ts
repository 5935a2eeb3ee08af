// Reads streams from a Compound File ([MS-CFB]), the container format of older Office files such as .doc and
// .xls.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";

export interface CompoundFile {
  /** Names of its streams and folders, as they are written in the directory. */
  readonly names: readonly string[];
  /** Reads the first `bytes` bytes of a stream; empty if there is no stream of that name. */
  read(name: string, bytes: number): Buffer;
  /** Returns where in the file a stream's byte is. The stream must be long enough to have that byte. */
  locate(name: string, offset: number): number;
}

const signature = "d0cf11e0a1b11ae1";
const entryBytes = 128;
/**
 * Size limit of a compound file's directory. The limit leaves room for thousands of streams. A worksheet or a
 * picture needs at most one stream.
 */
const maxDirectoryBytes = 4 * 1024 * 1024;
const endOfChain = 0xfffffffe;
/** How many allocation table (FAT) sectors the header itself lists ([MS-CFB] §2.2). */
const headerFatEntries = 109;

/** Opens a compound file; undefined if the source is not one or is damaged. */
export function openCompoundFile(source: ByteSource): CompoundFile | undefined {
  const bytes = (at: number, length: number): Buffer => Buffer.from(source.slice(at, at + length));
  const header = bytes(0, 512);
  if (header.length < 512 || header.toString("hex", 0, 8) !== signature) return undefined;
  const sector = 2 ** header.readUInt16LE(30);
  const smallSector = 2 ** header.readUInt16LE(32);
  if (sector < 512 || sector > 4096 || smallSector > sector) return undefined;
  const numberAt = (at: number): number =>
    at + 4 <= source.length ? bytes(at, 4).readUInt32LE() : endOfChain;
  const sectorOffset = (number: number): number => (number + 1) * sector;

  /**
   * Returns the sector number of the n-th FAT sector. Those not listed in the header are listed in a chain of
   * further sectors.
   */
  const tableSector = (index: number): number => {
    if (index < headerFatEntries) return header.readUInt32LE(76 + 4 * index);
    const entriesPerList = sector / 4 - 1;
    let list = header.readUInt32LE(68);
    for (let left = index - headerFatEntries; ; left -= entriesPerList) {
      if (list >= endOfChain) return endOfChain;
      if (left < entriesPerList) return numberAt(sectorOffset(list) + 4 * left);
      list = numberAt(sectorOffset(list) + 4 * entriesPerList);
    }
  };
  const nextSector = (number: number): number => {
    const entriesPerSector = sector / 4;
    const table = tableSector(Math.floor(number / entriesPerSector));
    return table >= endOfChain ? endOfChain : numberAt(sectorOffset(table) + 4 * (number % entriesPerSector));
  };
  /** Reads a sector chain up to `length` bytes, which also ends a circular chain. */
  const readChain = (first: number, length: number): Buffer => {
    const parts: Buffer[] = [];
    for (
      let number = first, read = 0;
      read < length && number < endOfChain && sectorOffset(number) < source.length;
      number = nextSector(number)
    ) {
      parts.push(bytes(sectorOffset(number), sector));
      read += sector;
    }
    return Buffer.concat(parts).subarray(0, length);
  };

  const directory = readChain(header.readUInt32LE(48), maxDirectoryBytes);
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
  const miniTable = (): Buffer => readChain(header.readUInt32LE(60), maxDirectoryBytes);

  /** Reads a short stream. Short streams are packed into the root entry's stream, in mini sectors. */
  const readMiniStream = (first: number, length: number): Buffer => {
    const table = miniTable();
    const miniStream = root
      ? readChain(root.first, Math.min(root.length, maxDirectoryBytes))
      : Buffer.alloc(0);
    const parts: Buffer[] = [];
    for (
      let number = first, read = 0;
      read < length && 4 * number + 4 <= table.length;
      number = table.readUInt32LE(4 * number)
    ) {
      parts.push(miniStream.subarray(number * smallSector, (number + 1) * smallSector));
      read += smallSector;
    }
    return Buffer.concat(parts).subarray(0, length);
  };

  const locateInChain = (first: number, offset: number): number => {
    let number = first;
    for (let left = offset; left >= sector; left -= sector) number = nextSector(number);
    return sectorOffset(number) + (offset % sector);
  };
  const findStream = (name: string) => entries.find((entry) => entry.name === name && entry.type === 2);

  return {
    names: entries.map(({ name }) => name),
    read(name, maxBytes) {
      const stream = findStream(name);
      if (stream === undefined) return Buffer.alloc(0);
      const length = Math.min(maxBytes, stream.length);
      return stream.length < cutoff ? readMiniStream(stream.first, length) : readChain(stream.first, length);
    },
    locate(name, offset) {
      const { first = 0, length = 0 } = findStream(name) ?? {};
      if (length >= cutoff) return locateInChain(first, offset);
      const table = miniTable();
      let number = first;
      for (let left = offset; left >= smallSector; left -= smallSector)
        number = table.readUInt32LE(4 * number);
      return locateInChain(root?.first ?? 0, number * smallSector + (offset % smallSector));
    },
  };
}
