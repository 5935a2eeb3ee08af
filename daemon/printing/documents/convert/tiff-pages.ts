// Reads the directories of a TIFF (TIFF 6.0 §2; BigTIFF has numbers of eight bytes): the properties of each page, and the places of its
// parts.
import type { ByteSource } from "../inspect/pdf-syntax.ts";

export interface TiffPage {
  /** Values of a tag; none where the page lacks it. */
  numbers(tag: number): readonly number[];
  /** The same where it holds plain bytes. */
  bytes(tag: number): Uint8Array;
}

export const tags = {
  subfile: 254,
  width: 256,
  height: 257,
  bits: 258,
  compression: 259,
  photometric: 262,
  stripOffsets: 273,
  orientation: 274,
  samples: 277,
  rowsPerStrip: 278,
  stripBytes: 279,
  resolutionAcross: 282,
  resolutionDown: 283,
  planes: 284,
  resolutionUnit: 296,
  extraSamples: 338,
  jpegTables: 347,
} as const;

/** The first number of a page's tag, or `otherwise` where the tag is absent. */
export const first = (page: TiffPage, tag: number, otherwise: number): number =>
  page.numbers(tag)[0] ?? otherwise;

/** Layouts by the file's first number: where the offset of the first page is, and the bytes of a count, an entry and an offset. */
const kinds: Readonly<Record<number, readonly [first: number, count: 2 | 8, entry: number, offset: 4 | 8]>> =
  {
    42: [4, 2, 12, 4],
    43: [8, 8, 20, 8],
  };

const rational = 5;
/** Bytes of a value by its type, from 1 on. */
const sizes = [1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4, 0, 0, 8, 8, 8] as const;

/** TIFF 6.0 knows 80 tags, cameras and scanners add their own. */
const mostEntries = 1_000;
/** A4 at 1200 dpi in strips of one row has 14 000 strips. */
const mostValues = 1_000_000;

/** Lists the pages of a TIFF; undefined: a page lies outside the document. */
export function tiffPages(document: ByteSource, mostPages: number): readonly TiffPage[] | undefined {
  const isLittle = document.slice(0, 1)[0] === 0x49;
  const numberIn = (bytes: Uint8Array): number => {
    if (bytes.length === 0) return 0; // some programs write no end of the chain
    return Number(`0x${Buffer.from(isLittle ? bytes.toReversed() : bytes).toString("hex")}`);
  };
  const number = (at: number, size: number): number => {
    const bytes = document.slice(at, at + size);
    return bytes.length < size ? 0 : numberIn(bytes);
  };
  const [first, count, entry, offset] = kinds[number(2, 2)] ?? [0, 2, 0, 4];

  const pageAt = (entries: number, length: number): TiffPage => {
    const table = document.slice(entries, entries + Math.min(length, mostEntries) * entry);
    const places = new Map<number, number>();
    for (let at = 0; at + entry <= table.length; at += entry)
      places.set(numberIn(table.subarray(at, at + 2)), entries + at);
    const read = (tag: number): { bytes: Uint8Array; type: number; size: number } => {
      const place = places.get(tag);
      const type = place === undefined ? 0 : number(place + 2, 2);
      const size = sizes[type - 1] ?? 0;
      if (place === undefined || size === 0) return { bytes: new Uint8Array(0), type, size: 1 };
      const length = Math.min(number(place + 4, offset), mostValues) * size;
      const at = length <= offset ? place + 4 + offset : number(place + 4 + offset, offset);
      return { bytes: document.slice(at, at + length), type, size };
    };
    return {
      bytes: (tag) => read(tag).bytes,
      numbers(tag) {
        const { bytes, type, size } = read(tag);
        return Array.from({ length: Math.floor(bytes.length / size) }, (_, i) => {
          const value = bytes.subarray(i * size, (i + 1) * size);
          return type === rational
            ? numberIn(value.subarray(0, 4)) / numberIn(value.subarray(4))
            : numberIn(value);
        });
      },
    };
  };

  const pages = new Map<number, TiffPage>();
  // A chain that bites its tail is whole.
  for (let at = first && number(first, offset); at !== 0 && !pages.has(at) && pages.size <= mostPages; ) {
    if (at + count > document.length) return undefined;
    const length = number(at, count);
    pages.set(at, pageAt(at + count, length));
    at = number(at + count + length * entry, offset);
  }
  return [...pages.values()];
}
