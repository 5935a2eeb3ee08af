// Locates the objects of a PDF through its cross-reference tables and streams, their updates (ISO 32000-1
// §7.5) and its object streams, or by searching the whole file if those are broken. It reads only what the
// page tree needs; an engine renders the pages.
import { decodeStreamFilters, inflate } from "./pdf-filters.ts";
import {
  type ByteSource,
  isArray,
  isDict,
  isName,
  isRef,
  PdfCutShort,
  PdfDamage,
  type PdfDict,
  PdfLocked,
  PdfProtected,
  PdfScanner,
  type PdfValue,
  toLatin1,
  unlessDamaged,
} from "./pdf-syntax.ts";
import {
  findXref,
  type ObjectReader,
  type ObjectStream,
  type PdfObject,
  searchXref,
  type Xref,
} from "./pdf-xref.ts";

/**
 * Limit on the total decompressed size of object streams and cross-references. A report of 20 000 pages has
 * about 60 MB.
 */
const maxUnpackedBytes = 192 * 1024 * 1024;

/**
 * The initial and the maximum number of bytes read to parse one object. An array of 100 000 pages is about 1
 * MB.
 */
const firstWindowBytes = 4096;
const lastWindowBytes = 16 * 1024 * 1024;

/** Limit on a chain of references to references. */
const maxHops = 32;

/** Bytes needed after an object to see whether the keyword `stream` follows. */
const keywordBytes = 16;

export class PdfFile implements ObjectReader {
  readonly source: ByteSource;
  xref: Xref = { kind: "searched", entries: new Map(), trailer: new Map(), startxref: 0, base: 0 };
  #unpacked = 0;
  readonly #objectStreams = new Map<number, ObjectStream>();

  /** Throws PdfLocked, PdfTooLarge, or PdfDamage if even a full search finds no catalog. */
  constructor(source: ByteSource) {
    this.source = source;
    this.xref = findXref(this) ?? searchXref(this);
    if (this.pages() === undefined && this.xref.kind !== "searched") {
      this.#objectStreams.clear();
      this.xref = searchXref(this);
    }
    if (this.pages() === undefined) throw new PdfDamage("no page tree");
  }

  /** The root of the page tree. */
  pages(): PdfDict | undefined {
    return unlessDamaged(() => {
      this.#refuseEncrypted();
      const pages = this.lookUp(this.xref.trailer, "Root", "Pages");
      return isDict(pages) ? pages : undefined;
    });
  }

  #refuseEncrypted(): void {
    const encrypt = this.resolve(this.xref.trailer.get("Encrypt"));
    if (!isDict(encrypt)) return;
    throw isName(this.resolve(encrypt.get("Filter")), "Standard") ? new PdfLocked() : new PdfProtected();
  }

  /** Follows a reference to its value; null if the object does not exist (§7.3.10). */
  resolve(value: PdfValue | undefined): PdfValue {
    let at: PdfValue = value ?? null;
    for (let hops = 0; isRef(at); hops++) {
      if (hops >= maxHops) throw new PdfDamage("references in a circle");
      at = this.#load(at.ref);
    }
    return at;
  }

  /**
   * Follows a path of PDF dictionary keys, beginning at `start`. Returns null if a dictionary entry is
   * missing or unreadable, because the rendering engines skip such entries too.
   */
  lookUp(start: PdfValue | undefined, ...path: readonly string[]): PdfValue {
    try {
      return path.reduce<PdfValue>(
        (value, key) => (isDict(value) ? this.resolve(value.get(key)) : null),
        this.resolve(start),
      );
    } catch (error) {
      if (error instanceof PdfDamage) return null;
      throw error;
    }
  }

  #load(ref: number): PdfValue {
    const entry = this.xref.entries.get(ref);
    if (entry === undefined) return null;
    if (entry.pack === undefined) return this.objectAt(entry.at, ref).value;
    const pack = this.#loadObjectStream(entry.pack);
    const offset = pack.offsets.get(ref);
    return offset === undefined ? null : new PdfScanner(pack.bytes, offset).value();
  }

  /** Reads "n g obj …" at an offset; throws PdfDamage when another object, or none, is there. */
  objectAt(offset: number, ref?: number): PdfObject {
    for (let window = firstWindowBytes; ; window *= 8) {
      const bytes = this.source.slice(offset, offset + window);
      try {
        const scanner = new PdfScanner(bytes);
        const number = scanner.integer();
        if (number === undefined || scanner.integer() === undefined || !scanner.keyword("obj"))
          throw new PdfDamage("no object here");
        if (ref !== undefined && number !== ref) throw new PdfDamage("another object is here");
        const value = scanner.value();
        if (scanner.at + keywordBytes > bytes.length && offset + window < this.source.length)
          throw new PdfCutShort("ends behind an object");
        if (!isDict(value) || !scanner.keyword("stream")) return { value, streamAt: undefined };
        if (bytes[scanner.at] === 13) scanner.at += 1;
        if (bytes[scanner.at] === 10) scanner.at += 1;
        return { value, streamAt: offset + scanner.at };
      } catch (error) {
        if (
          !(error instanceof PdfCutShort) ||
          offset + window >= this.source.length ||
          window >= lastWindowBytes
        )
          throw error;
      }
    }
  }

  /** Returns the decompressed bytes of a stream. */
  streamBytes(dict: PdfDict, streamAt: number): Uint8Array {
    const length = this.resolve(dict.get("Length"));
    if (typeof length !== "number" || length < 0 || streamAt + length > this.source.length)
      throw new PdfDamage("stream length");
    const bytes = this.source.slice(streamAt, streamAt + length);
    const filter = this.resolve(dict.get("Filter"));
    const filters = isArray(filter) ? filter : filter === null ? [] : [filter];
    const first = this.resolve(filters[0]);
    if (filters.length === 0) return bytes;
    if (filters.length > 1 || !isName(first) || (first.name !== "FlateDecode" && first.name !== "Fl"))
      throw new PdfDamage("stream filter");
    const parameters = this.resolve(dict.get("DecodeParms"));
    const unpacked = inflate(bytes, maxUnpackedBytes - this.#unpacked);
    this.#unpacked += unpacked.length;
    return unpredict(unpacked, isArray(parameters) ? this.resolve(parameters[0]) : parameters);
  }

  /**
   * Returns a decoded content stream. Throws PdfDamage if it cannot be read, and PdfTooLarge beyond
   * `maxBytes`.
   */
  readContentStream(ref: number, maxBytes: number): Uint8Array {
    const { value, bytes } = this.#stream(ref);
    const filter = this.resolve(value.get("Filter"));
    const names = (isArray(filter) ? filter.map((each) => this.resolve(each)) : [filter]).flatMap((each) =>
      isName(each) ? [each.name] : [],
    );
    const parameters = [this.resolve(value.get("DecodeParms"))].flat().at(-1);
    return unpredict(decodeStreamFilters(bytes, names, maxBytes), this.resolve(parameters));
  }

  /** Returns the bytes of a stream, with its filters still applied. */
  readEncodedStream(ref: number): Uint8Array {
    return this.#stream(ref).bytes;
  }

  isStream(ref: number): boolean {
    const entry = this.xref.entries.get(ref);
    return (
      entry !== undefined &&
      entry.pack === undefined &&
      isDict(this.lookUp({ ref, gen: 0 })) &&
      this.objectAt(entry.at, ref).streamAt !== undefined
    );
  }

  /** Many files state a wrong length. Like PDFium, this then reads up to the next `endstream`. */
  #findStreamEnd(start: number, length: PdfValue): number {
    const read = (at: number, bytes: number): string => toLatin1(this.source.slice(at, at + bytes));
    if (typeof length === "number" && length >= 0 && /^\s*endstream/.test(read(start + length, keywordBytes)))
      return start + length;
    for (let at = start; at < this.source.length; at += firstWindowBytes) {
      const found = read(at, firstWindowBytes + keywordBytes).search(/\r?\n?endstream/);
      if (found >= 0) return at + found;
    }
    throw new PdfDamage("stream length");
  }

  #offsetOfStream(ref: number): number {
    const entry = this.xref.entries.get(ref);
    if (entry === undefined || entry.pack !== undefined) throw new PdfDamage("no stream");
    return entry.at;
  }

  #stream(ref: number): { readonly value: PdfDict; readonly bytes: Uint8Array } {
    const { value, streamAt } = this.objectAt(this.#offsetOfStream(ref), ref);
    if (!isDict(value) || streamAt === undefined) throw new PdfDamage("no stream");
    const bytes = this.source.slice(streamAt, this.#findStreamEnd(streamAt, this.lookUp(value, "Length")));
    return { value, bytes };
  }

  /** Loads and caches an object stream (§7.5.7): pairs of object number and offset, then the objects. */
  #loadObjectStream(ref: number): ObjectStream {
    return this.#objectStreams.getOrInsertComputed(ref, () => this.readPack(this.#offsetOfStream(ref), ref));
  }

  readPack(offset: number, ref: number): ObjectStream {
    const { value, streamAt } = this.objectAt(offset, ref);
    if (!isDict(value) || streamAt === undefined) throw new PdfDamage("object stream is none");
    const bytes = this.streamBytes(value, streamAt);
    const first = this.resolve(value.get("First"));
    const count = this.resolve(value.get("N"));
    if (typeof first !== "number" || typeof count !== "number" || first > bytes.length)
      throw new PdfDamage("object stream header");
    const offsets = new Map<number, number>();
    const scanner = new PdfScanner(bytes.subarray(0, first));
    for (let i = 0; i < count; i++) {
      const number = scanner.integer();
      const at = scanner.integer();
      if (number === undefined || at === undefined) break;
      offsets.set(number, first + at);
    }
    return { bytes, offsets };
  }
}

/** Undoes the PNG predictors (§7.4.4.4), the only ones cross-reference streams use. */
function unpredict(bytes: Uint8Array, parameters: PdfValue): Uint8Array {
  const predictor = isDict(parameters) ? parameters.get("Predictor") : undefined;
  if (!isDict(parameters) || typeof predictor !== "number" || predictor < 2) return bytes;
  const number = (key: string, fallback: number): number => {
    const value = parameters.get(key);
    return typeof value === "number" && value > 0 ? value : fallback;
  };
  if (predictor < 10) throw new PdfDamage("predictor");
  const pixel = Math.max(1, (number("Colors", 1) * number("BitsPerComponent", 8)) >> 3);
  const row = Math.ceil((number("Columns", 1) * number("Colors", 1) * number("BitsPerComponent", 8)) / 8);
  const rows = Math.floor(bytes.length / (row + 1));
  const out = new Uint8Array(rows * row);
  for (let y = 0; y < rows; y++) {
    const type = bytes[y * (row + 1)] ?? 0;
    for (let x = 0; x < row; x++) {
      const raw = bytes[y * (row + 1) + 1 + x] ?? 0;
      const left = x >= pixel ? (out[y * row + x - pixel] ?? 0) : 0;
      const up = y > 0 ? (out[(y - 1) * row + x] ?? 0) : 0;
      const corner = x >= pixel && y > 0 ? (out[(y - 1) * row + x - pixel] ?? 0) : 0;
      const prediction =
        type === 1
          ? left
          : type === 2
            ? up
            : type === 3
              ? (left + up) >> 1
              : type === 4
                ? paeth(left, up, corner)
                : 0;
      out[y * row + x] = raw + prediction;
    }
  }
  return out;
}

function paeth(left: number, up: number, corner: number): number {
  const prediction = left + up - corner;
  const a = Math.abs(prediction - left);
  const b = Math.abs(prediction - up);
  const c = Math.abs(prediction - corner);
  return a <= b && a <= c ? left : b <= c ? up : corner;
}
