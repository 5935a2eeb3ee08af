// Reads streams from a Compound File ([MS-CFB]), the container of older Office files such as .doc and .xls.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";

export interface CompoundFile {
  /** Names of its streams and folders, as they are written in the directory. */
  readonly names: readonly string[];
  /** Reads the first `bytes` bytes of a stream; empty if there is no stream of that name. */
  read(name: string, bytes: number): Buffer;
  /** Returns a function that says where in the file each of those bytes is. */
  locate(name: string, bytes: number): (offset: number) => number;
}

const signature = "d0cf11e0a1b11ae1";
const entryBytes = 128;
/** Leaves room for thousands of streams. A worksheet or a picture needs at most one. */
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

  /** Finds the n-th FAT sector. Those that the header does not list are listed in a chain of further sectors. */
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
  /** Lists where a chain's sectors begin, up to `length` bytes, which also ends a circular chain. */
  const locateChain = (first: number, length: number): number[] => {
    const places: number[] = [];
    for (let n = first; places.length * sector < length && sectorOffset(n) < source.length; n = nextSector(n))
      places.push(sectorOffset(n));
    return places;
  };
  const readPlaces = (places: number[], size = sector): Buffer =>
    Buffer.concat(places.map((at) => bytes(at, size)));

  const directory = readPlaces(locateChain(header.readUInt32LE(48), maxDirectoryBytes));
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

  /** Locates the first bytes of a stream. Short streams are packed into the root entry's stream, in mini sectors. */
  const locateStream = (name: string, maxBytes: number) => {
    const stream = entries.find((entry) => entry.name === name && entry.type === 2);
    const length = Math.min(maxBytes, stream?.length ?? 0);
    if (!stream || !root || stream.length >= header.readUInt32LE(56))
      return { places: locateChain(stream?.first ?? 0, length), size: sector, length };
    const table = readPlaces(locateChain(header.readUInt32LE(60), maxDirectoryBytes));
    const packed = locateChain(root.first, Math.min(root.length, maxDirectoryBytes));
    const places: number[] = [];
    for (
      let n = stream.first;
      places.length * smallSector < length && 4 * n + 4 <= table.length;
      n = table.readUInt32LE(4 * n)
    )
      places.push(
        (packed[Math.floor((n * smallSector) / sector)] ?? source.length) + ((n * smallSector) % sector),
      );
    return { places, size: smallSector, length };
  };

  return {
    names: entries.map(({ name }) => name),
    read(name, maxBytes) {
      const { places, size, length } = locateStream(name, maxBytes);
      return readPlaces(places, size).subarray(0, length);
    },
    locate(name, maxBytes) {
      const { places, size } = locateStream(name, maxBytes);
      return (offset) => (places[Math.floor(offset / size)] ?? 0) + (offset % size);
    },
  };
}
