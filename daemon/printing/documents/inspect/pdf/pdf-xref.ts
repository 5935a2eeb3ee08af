// Finds the location of each object in a PDF from its cross-references (ISO 32000-1 §7.5.4, §7.5.8), or by
// searching when they are broken.
import {
  type ByteSource,
  isArray,
  isDict,
  isName,
  isRef,
  PdfCutShort,
  PdfDamage,
  type PdfDict,
  PdfScanner,
  PdfTooLarge,
  type PdfValue,
  toLatin1,
  unlessDamaged,
} from "./pdf-syntax.ts";

export interface XrefEntry {
  /** Offset in the file; unused for an object in an object stream. */
  readonly at: number;
  readonly gen: number;
  /** The number of the object stream that holds this object; `index` is its position in that stream. */
  readonly pack?: number;
  readonly index?: number;
}

export interface PdfObject {
  readonly value: PdfValue;
  /** Offset of the stream's bytes, if the object is a stream. */
  readonly streamAt: number | undefined;
}

/** A decompressed object stream. */
export interface ObjectStream {
  readonly bytes: Uint8Array;
  /** The start offset of each object by object number, in the stream's order. */
  readonly offsets: ReadonlyMap<number, number>;
}

/** The access to a PDF file that is needed to read its cross-references. */
export interface ObjectReader {
  readonly source: ByteSource;
  xref: Xref;
  objectAt(offset: number, ref?: number): PdfObject;
  streamBytes(dict: PdfDict, streamAt: number): Uint8Array;
  readPack(offset: number, ref: number): ObjectStream;
}

export interface Xref {
  readonly kind: "table" | "stream" | "searched";
  readonly entries: Map<number, XrefEntry>;
  readonly trailer: PdfDict;
  /** Offset of the last cross-reference section, as the file's `startxref` states it. */
  readonly startxref: number;
  /** The position from which offsets count, because some files have other bytes before the PDF header. */
  readonly base: number;
}

/** The most objects that a PDF may have. A report of 20 000 pages has some 120 000. */
const maxObjects = 1_000_000;

/** Limit on cross-reference sections; each incremental update adds one. */
const maxSections = 1_000;

/**
 * How much of the file's end is searched for "startxref". It should be in the last 1024 bytes (implementation
 * note 18 of the PDF Reference), but some writers append more.
 */
const tailBytes = 4096;
const headBytes = 1024;

/**
 * How many bytes are read at first for a cross-reference table, which has 20 bytes per entry. If the table
 * turns out to be longer, more is read.
 */
const firstTableBytes = 32 * 1024;
const entryBytes = 64;

/** Searching reads the file in pieces of this size, overlapping by `overlapBytes`. */
const pieceBytes = 1024 * 1024;
const overlapBytes = 64;

/** Follows startxref and the chain of updates; undefined when anything in it is broken. */
export function findXref(file: ObjectReader): Xref | undefined {
  const { source } = file;
  const tail = toLatin1(source.slice(Math.max(0, source.length - tailBytes), source.length));
  const found = /startxref\s+(\d{1,12})(?![\s\S]*startxref)/.exec(tail)?.[1];
  const header = toLatin1(source.slice(0, headBytes)).indexOf("%PDF-");
  if (found === undefined) return undefined;
  const readFrom = (base: number): Xref | undefined =>
    unlessDamaged(() => readChain(file, Number(found), base));
  return (header > 0 ? readFrom(header) : undefined) ?? readFrom(0);
}

function readChain(file: ObjectReader, startxref: number, base: number): Xref {
  const entries = new Map<number, XrefEntry>();
  const visited = new Set<number>();
  const queue = [startxref];
  let first: { kind: Xref["kind"]; trailer: PdfDict } | undefined;
  for (let offset = queue.shift(); offset !== undefined; offset = queue.shift()) {
    if (visited.has(offset)) continue;
    visited.add(offset);
    if (visited.size > maxSections) throw new PdfTooLarge("too many updates");
    const section = readSection(file, offset + base, base, entries);
    first ??= section;
    // In a hybrid file (§7.5.8.4), a cross-reference table also points to a cross-reference stream
    // (`XRefStm`). That stream takes precedence over older sections.
    for (const key of ["XRefStm", "Prev"]) {
      const next = section.trailer.get(key);
      if (typeof next === "number" && next >= 0) queue.push(next);
    }
  }
  if (first === undefined) throw new PdfDamage("no cross-reference");
  return { ...first, entries, startxref, base };
}

function readSection(
  file: ObjectReader,
  offset: number,
  base: number,
  entries: Map<number, XrefEntry>,
): { kind: "table" | "stream"; trailer: PdfDict } {
  const { source } = file;
  if (offset >= source.length) throw new PdfDamage("cross-reference past the end");
  for (let window = firstTableBytes; ; window *= 8) {
    const bytes = source.slice(offset, offset + window);
    if (!new PdfScanner(bytes).keyword("xref"))
      return { kind: "stream", trailer: readStreamSection(file, offset, base, entries) };
    try {
      return { kind: "table", trailer: readTable(bytes, base, entries, offset + window >= source.length) };
    } catch (error) {
      if (!(error instanceof PdfCutShort) || offset + window >= source.length) throw error;
    }
  }
}

/**
 * Reads a cross-reference table and returns its trailer. If `bytes` might end before the table does, throws
 * PdfCutShort and adds nothing to `entries`.
 */
function readTable(
  bytes: Uint8Array,
  base: number,
  entries: Map<number, XrefEntry>,
  reachesEnd: boolean,
): PdfDict {
  const scanner = new PdfScanner(bytes);
  scanner.keyword("xref");
  const found: { ref: number; entry: XrefEntry }[] = [];
  const tableError = (message: string): PdfDamage =>
    !reachesEnd && scanner.at + entryBytes >= bytes.length
      ? new PdfCutShort(message)
      : new PdfDamage(message);
  while (!scanner.keyword("trailer")) {
    const from = scanner.integer();
    const count = scanner.integer();
    if (from === undefined || count === undefined) throw tableError("cross-reference table");
    for (let i = 0; i < count; i++) {
      const standardEntry = readStandardEntry(bytes, scanner.at);
      if (standardEntry) {
        if (standardEntry.used)
          found.push({ ref: from + i, entry: { at: standardEntry.at + base, gen: standardEntry.gen } });
        scanner.at = standardEntry.end;
        continue;
      }
      const at = scanner.integer();
      const gen = scanner.integer();
      const kind = scanner.word();
      if (at === undefined || gen === undefined || (kind !== "n" && kind !== "f"))
        throw tableError("cross-reference entry");
      if (kind === "n") found.push({ ref: from + i, entry: { at: at + base, gen } });
      if (found.length > maxObjects) throw new PdfTooLarge("too many objects");
    }
  }
  const trailer = scanner.value();
  if (!isDict(trailer)) throw new PdfDamage("trailer");
  for (const { ref, entry } of found) addEntry(entries, ref, entry);
  return trailer;
}

/**
 * Fast path for an entry in the exact standard form, "nnnnnnnnnn ggggg n". Returns undefined if the general
 * scanner must read it.
 */
function readStandardEntry(
  bytes: Uint8Array,
  from: number,
): { at: number; gen: number; used: boolean; end: number } | undefined {
  let start = from;
  while (bytes[start] === 32 || bytes[start] === 13 || bytes[start] === 10) start += 1;
  const kind = bytes[start + 17];
  if (
    bytes[start + 10] !== 32 ||
    bytes[start + 16] !== 32 ||
    (kind !== 0x6e && kind !== 0x66) ||
    start + 20 > bytes.length
  )
    return undefined;
  const at = parseDigits(bytes, start, 10);
  const gen = parseDigits(bytes, start + 11, 5);
  return at === undefined || gen === undefined
    ? undefined
    : { at, gen, used: kind === 0x6e, end: start + 18 };
}

function parseDigits(bytes: Uint8Array, from: number, count: number): number | undefined {
  let value = 0;
  for (let i = from; i < from + count; i++) {
    const digit = (bytes[i] ?? 0) - 0x30;
    if (digit < 0 || digit > 9) return undefined;
    value = value * 10 + digit;
  }
  return value;
}

function readStreamSection(
  file: ObjectReader,
  offset: number,
  base: number,
  entries: Map<number, XrefEntry>,
): PdfDict {
  const { value, streamAt } = file.objectAt(offset);
  if (!isDict(value) || streamAt === undefined || !isName(value.get("Type"), "XRef"))
    throw new PdfDamage("cross-reference stream");
  // Length must be a direct value, because no cross-reference exists yet to resolve it.
  if (isRef(value.get("Length"))) throw new PdfDamage("cross-reference length");
  const bytes = file.streamBytes(value, streamAt);
  const widths = numbersIn(value.get("W"));
  const [w0 = 0, w1 = 0, w2 = 0] = widths;
  const row = w0 + w1 + w2;
  if (widths.length < 3 || row < 1 || row > 24 || Math.min(w0, w1, w2) < 0)
    throw new PdfDamage("cross-reference widths");
  const size = value.get("Size");
  const index = value.has("Index") ? numbersIn(value.get("Index")) : [0, typeof size === "number" ? size : 0];
  const field = (at: number, width: number): number => {
    let result = 0;
    for (let i = 0; i < width; i++) result = result * 256 + (bytes[at + i] ?? 0);
    return result;
  };
  let at = 0;
  for (let pair = 0; pair + 1 < index.length; pair += 2) {
    for (let i = 0; i < (index[pair + 1] ?? 0) && at + row <= bytes.length; i++, at += row) {
      const type = w0 === 0 ? 1 : field(at, w0);
      const second = field(at + w0, w1);
      const third = field(at + w0 + w1, w2);
      if (type === 1) addEntry(entries, (index[pair] ?? 0) + i, { at: second + base, gen: third });
      else if (type === 2)
        addEntry(entries, (index[pair] ?? 0) + i, { at: 0, gen: 0, pack: second, index: third });
    }
  }
  return value;
}

/**
 * Adds an object's cross-reference entry unless the object already has one. Sections are read newest first,
 * so the first entry wins.
 */
function addEntry(entries: Map<number, XrefEntry>, ref: number, entry: XrefEntry): void {
  if (entries.has(ref)) return;
  if (entries.size >= maxObjects) throw new PdfTooLarge("too many objects");
  entries.set(ref, entry);
}

const numbersIn = (value: PdfValue | undefined): readonly number[] =>
  isArray(value) ? value.filter((item) => typeof item === "number") : [];

/**
 * Rebuilds the cross-reference by searching the whole file for "n g obj" and trailers, and opening every
 * object stream. The last occurrence wins.
 */
export function searchXref(file: ObjectReader): Xref {
  const { source } = file;
  const entries = new Map<number, XrefEntry>();
  const trailer = new Map<string, PdfValue>();
  const objectStreams: { ref: number; at: number }[] = [];
  let catalog: PdfValue | undefined;
  file.xref = { kind: "searched", entries, trailer, startxref: 0, base: 0 };
  const takeTrailer = (dict: PdfValue): void => {
    if (isDict(dict))
      for (const key of ["Root", "Encrypt", "ID", "Info"])
        if (dict.has(key)) trailer.set(key, dict.get(key) ?? null);
  };
  for (const found of findObjectsAndTrailers(source)) {
    try {
      if (found.ref === undefined) {
        takeTrailer(new PdfScanner(source.slice(found.at, found.at + pieceBytes)).value());
        continue;
      }
      if (entries.size >= maxObjects) throw new PdfTooLarge("too many objects");
      entries.set(found.ref, { at: found.at, gen: found.gen });
      const { value } = file.objectAt(found.at, found.ref);
      const type = isDict(value) ? value.get("Type") : undefined;
      if (isName(type, "Catalog")) catalog = { ref: found.ref, gen: found.gen };
      else if (isName(type, "XRef")) takeTrailer(value);
      else if (isName(type, "ObjStm")) objectStreams.push({ ref: found.ref, at: found.at });
    } catch (error) {
      if (!(error instanceof PdfDamage)) throw error;
    }
  }
  if (catalog && !trailer.has("Root")) trailer.set("Root", catalog);
  for (const pack of objectStreams) {
    const refs = unlessDamaged(() => [...file.readPack(pack.at, pack.ref).offsets.keys()]) ?? [];
    for (const [index, ref] of refs.entries())
      if (!entries.has(ref)) entries.set(ref, { at: 0, gen: 0, pack: pack.ref, index });
  }
  return file.xref;
}

/** Yields the offsets of objects and trailers, in file order. */
function* findObjectsAndTrailers(source: ByteSource): Generator<{ at: number; ref?: number; gen: number }> {
  const pattern = /(?<![0-9])(\d{1,10})[\s\0]{1,8}(\d{1,5})[\s\0]{1,8}obj(?![a-z])|\btrailer(?=[\s<])/g;
  for (let start = 0; start < source.length; start += pieceBytes) {
    const text = toLatin1(source.slice(start, start + pieceBytes + overlapBytes));
    for (const match of text.matchAll(pattern)) {
      if (match.index >= pieceBytes) break;
      const at = start + match.index;
      if (match[1] === undefined) yield { at: at + "trailer".length, gen: 0 };
      else yield { at, ref: Number(match[1]), gen: Number(match[2]) };
    }
  }
}
