// Reads the directories of a TIFF or BigTIFF (TIFF 6.0 §2), which give each page's properties and the offsets
// of its data.
import type { ByteSource } from "#printing/documents/inspect/pdf/pdf-syntax.ts";

export interface TiffPage {
  /** The values of a tag; empty if the page lacks it. */
  numbers(tag: TiffTag): readonly number[];
  /** The first value of a tag, or `fallback` if the page lacks it. */
  first(tag: TiffTag, fallback: number): number;
  /** The raw bytes of a tag's value. */
  bytes(tag: TiffTag): Uint8Array;
}

const tiffTags = {
  subfile: 254,
  width: 256,
  height: 257,
  bits: 258,
  compression: 259,
  photometric: 262,
  fillOrder: 266,
  stripOffsets: 273,
  orientation: 274,
  samples: 277,
  rowsPerStrip: 278,
  stripBytes: 279,
  resolutionAcross: 282,
  resolutionDown: 283,
  planes: 284,
  group4Options: 293,
  resolutionUnit: 296,
  pageNumber: 297,
  extraSamples: 338,
  jpegTables: 347,
  oldJpegOffset: 513,
} as const;

export type TiffTag = keyof typeof tiffTags;

/**
 * The file layouts by magic number (42 is TIFF, 43 is BigTIFF). Each gives the position at which the first
 * page's offset is stored. Then come the sizes in bytes of a directory's entry count, of one directory entry,
 * and of a file offset.
 */
const layoutsByMagic: Readonly<
  Record<number, readonly [first: number, count: 2 | 8, entry: number, offset: 4 | 8]>
> = {
  42: [4, 2, 12, 4],
  43: [8, 8, 20, 8],
};

const rational = 5;
/** The size in bytes of each field type, starting with type 1. */
const typeSizes = [1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4, 0, 0, 8, 8, 8] as const;

/** Limit on tags per page. TIFF 6.0 defines 80, and cameras and scanners add their own. */
const maxEntries = 1_000;
/**
 * The most values that one TIFF tag may have. For comparison, A4 at 1200 dpi in strips of one pixel row has
 * 14 000 strips.
 */
const maxValues = 1_000_000;

/** Lists the pages of a TIFF; undefined if a directory lies outside the file. */
export function readTiffPages(document: ByteSource, maxPages: number): readonly TiffPage[] | undefined {
  const isLittleEndian = document.slice(0, 1)[0] === 0x49;
  const toNumber = (bytes: Uint8Array): number => {
    if (bytes.length === 0) return 0; // some programs omit the terminator of the directory chain
    return Number(`0x${Buffer.from(isLittleEndian ? bytes.toReversed() : bytes).toString("hex")}`);
  };
  const readNumber = (at: number, size: number): number => {
    const bytes = document.slice(at, at + size);
    return bytes.length < size ? 0 : toNumber(bytes);
  };
  const [first, count, entry, offset] = layoutsByMagic[readNumber(2, 2)] ?? [0, 2, 0, 4];

  const pageAt = (entries: number, length: number): TiffPage => {
    const table = document.slice(entries, entries + Math.min(length, maxEntries) * entry);
    const entryOffsets = new Map<number, number>();
    for (let at = 0; at + entry <= table.length; at += entry)
      entryOffsets.set(toNumber(table.subarray(at, at + 2)), entries + at);
    const read = (tag: TiffTag): { bytes: Uint8Array; type: number; size: number } => {
      const entryOffset = entryOffsets.get(tiffTags[tag]);
      const type = entryOffset === undefined ? 0 : readNumber(entryOffset + 2, 2);
      const size = typeSizes[type - 1] ?? 0;
      if (entryOffset === undefined || size === 0) return { bytes: new Uint8Array(0), type, size: 1 };
      const length = Math.min(readNumber(entryOffset + 4, offset), maxValues) * size;
      const at = length <= offset ? entryOffset + 4 + offset : readNumber(entryOffset + 4 + offset, offset);
      return { bytes: document.slice(at, at + length), type, size };
    };
    return {
      bytes: (tag) => read(tag).bytes,
      first(tag, fallback) {
        return this.numbers(tag)[0] ?? fallback;
      },
      numbers(tag) {
        const { bytes, type, size } = read(tag);
        return Array.from({ length: Math.floor(bytes.length / size) }, (_, i) => {
          const value = bytes.subarray(i * size, (i + 1) * size);
          return type === rational
            ? toNumber(value.subarray(0, 4)) / toNumber(value.subarray(4))
            : toNumber(value);
        });
      },
    };
  };

  const pages = new Map<number, TiffPage>();
  // A circular chain of directories ends at the first repeat, and is not an error.
  for (let at = first && readNumber(first, offset); at !== 0 && !pages.has(at) && pages.size <= maxPages;) {
    if (at + count > document.length) return undefined;
    const length = readNumber(at, count);
    pages.set(at, pageAt(at + count, length));
    at = readNumber(at + count + length * entry, offset);
  }
  return [...pages.values()];
}
