// Parses PDF objects (ISO 32000-1 §7.2–7.3), as far as the page tree needs them. Every loop and nesting depth
// is bounded.

export type PdfValue =
  null | boolean | number | PdfName | PdfRef | Uint8Array | readonly PdfValue[] | PdfDict;
export type PdfDict = ReadonlyMap<string, PdfValue>;
export interface PdfName {
  readonly name: string;
}
export interface PdfRef {
  readonly ref: number;
  readonly gen: number;
}

/** Random access to a document's bytes, in memory or in a file. A slice stops at the document's end. */
export interface ByteSource {
  readonly length: number;
  slice(start: number, end: number): Uint8Array;
}

/** Thrown for an encrypted document, which only PDFium can open. */
export class PdfLocked extends Error {}

/** Thrown when no password opens the document, because it needs a certificate or a rights server. */
export class PdfProtected extends PdfLocked {}

/** Thrown when the document exceeds limits that no real one reaches, so it is built to exhaust its reader. */
export class PdfTooLarge extends Error {}

/** Thrown when a drawing contains itself, or expands so far that no reader would finish. */
export class PdfEndless extends Error {}

/** The second of these cases, in which the document may be sound. */
export class PdfOvergrown extends PdfEndless {}

/** Thrown when the bytes violate the PDF format. */
export class PdfDamage extends Error {}

/**
 * Thrown when the document contradicts itself about its pages, so that different readers would print
 * different numbers of them.
 */
export class PdfContradiction extends Error {}

/** Thrown when the bytes read so far end inside an object. The caller reads more and tries again. */
export class PdfCutShort extends PdfDamage {}

/** Returns what `read` returns, or undefined if it throws PdfDamage. */
export function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof PdfDamage) return undefined;
    throw error;
  }
}

export const toLatin1 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");

/** Resolves the escapes in a name (§7.3.5). */
export const unescapeName = (name: string): string =>
  name.includes("#")
    ? name.replace(/#([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    : name;

/**
 * The PDF dictionary keys that lead to the pages. If one occurs twice in a dictionary, some PDF readers use
 * the first value and others the last, so the page count would be ambiguous.
 */
const pageTreeKeys: ReadonlySet<string> = new Set(["Root", "Pages", "Kids", "Type"]);

/** Says whether a PDF value is a dictionary. */
export const isDict = (value: PdfValue | undefined): value is PdfDict => value instanceof Map;
/** Says whether a PDF value is an array. */
export const isArray = (value: PdfValue | undefined): value is readonly PdfValue[] => Array.isArray(value);
/** Says whether a PDF value is a reference to an object. */
export const isRef = (value: PdfValue | undefined): value is PdfRef =>
  typeof value === "object" && value !== null && "ref" in value;
/** Says whether a PDF value is a name and, if `name` is given, equal to it. */
export const isName = (value: PdfValue | undefined, name?: string): value is PdfName =>
  typeof value === "object" &&
  value !== null &&
  "name" in value &&
  (name === undefined || value.name === name);

/** Real documents nest only a few levels, and each level is a recursive call. */
const maxDepth = 64;

const space = new Set([0, 9, 10, 12, 13, 32]);
const delimiters = new Set([..."()<>[]{}/%"].map((char) => char.charCodeAt(0)));
const isSpace = (byte: number | undefined): boolean => byte !== undefined && space.has(byte);
const isRegular = (byte: number | undefined): byte is number =>
  byte !== undefined && !space.has(byte) && !delimiters.has(byte);
const isDigit = (byte: number | undefined): boolean => byte !== undefined && byte >= 0x30 && byte <= 0x39;

/** Reads tokens and values from the bytes of a PDF, starting at offset `at`. */
export class PdfScanner {
  readonly bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  skipSpace(): void {
    for (;;) {
      const byte = this.bytes[this.at];
      if (isSpace(byte)) this.at += 1;
      else if (byte === 0x25)
        while (this.at < this.bytes.length && this.bytes[this.at] !== 10 && this.bytes[this.at] !== 13)
          this.at += 1;
      else return;
    }
  }

  /** A run of regular characters, such as a number or a keyword. */
  word(): string {
    this.skipSpace();
    return this.#regularCharacters();
  }

  #regularCharacters(): string {
    const start = this.at;
    while (isRegular(this.bytes[this.at])) this.at += 1;
    return Buffer.from(this.bytes.buffer, this.bytes.byteOffset + start, this.at - start).toString("latin1");
  }

  /** Consumes the keyword if it comes next, and says whether it did. */
  keyword(expected: string): boolean {
    const before = this.at;
    if (this.word() === expected) return true;
    this.at = before;
    return false;
  }

  /** Reads an unsigned integer. If none comes next, consumes nothing and returns undefined. */
  integer(): number | undefined {
    const before = this.at;
    const word = this.word();
    if (/^\d{1,15}$/.test(word)) return Number(word);
    this.at = before;
    return undefined;
  }

  value(depth = 0): PdfValue {
    if (depth > maxDepth) throw new PdfDamage("nested too deeply");
    this.skipSpace();
    const byte = this.bytes[this.at];
    if (byte === undefined) throw new PdfCutShort("ends inside an object");
    if (byte === 0x2f) return this.#name();
    if (byte === 0x28) return this.#literal();
    if (byte === 0x5b) return this.#array(depth);
    if (byte === 0x3c) return this.bytes[this.at + 1] === 0x3c ? this.#dict(depth) : this.#hex();
    if (isDigit(byte)) return this.#numberOrRef();
    return this.#wordValue();
  }

  #wordValue(): PdfValue {
    const word = this.word();
    if (word === "true") return true;
    if (word === "false") return false;
    if (word === "null") return null;
    if (word === "") throw new PdfDamage("unexpected delimiter");
    const number = Number.parseFloat(word);
    if (Number.isNaN(number)) throw new PdfDamage("unknown keyword");
    return number;
  }

  #numberOrRef(): PdfValue {
    const word = this.word();
    const after = this.at;
    if (/^\d{1,10}$/.test(word)) {
      const gen = this.integer();
      if (gen !== undefined && this.keyword("R")) return { ref: Number(word), gen };
      this.at = after;
    }
    const number = Number.parseFloat(word);
    return Number.isNaN(number) ? 0 : number;
  }

  #name(): PdfName {
    this.at += 1;
    return { name: unescapeName(this.#regularCharacters()) };
  }

  #array(depth: number): readonly PdfValue[] {
    this.at += 1;
    const items: PdfValue[] = [];
    for (;;) {
      this.skipSpace();
      if (this.at >= this.bytes.length) throw new PdfCutShort("ends inside an array");
      if (this.bytes[this.at] === 0x5d) {
        this.at += 1;
        return items;
      }
      items.push(this.value(depth + 1));
    }
  }

  #dict(depth: number): PdfDict {
    this.at += 2;
    const entries = new Map<string, PdfValue>();
    for (;;) {
      this.skipSpace();
      const byte = this.bytes[this.at];
      if (byte === undefined) throw new PdfCutShort("ends inside a dictionary");
      if (byte === 0x3e && this.bytes[this.at + 1] === 0x3e) {
        this.at += 2;
        return entries;
      }
      if (byte !== 0x2f) throw new PdfDamage("a dictionary key is no name");
      const key = this.#name().name;
      const value = this.value(depth + 1);
      const before = pageTreeKeys.has(key) ? entries.get(key) : undefined;
      if (before !== undefined && serializePdfValue(before) !== serializePdfValue(value))
        throw new PdfContradiction(`two values of ${key}`);
      entries.set(key, value);
    }
  }

  #literal(): Uint8Array {
    const out: number[] = [];
    let openParentheses = 1;
    for (this.at += 1; ; this.at++) {
      let byte = this.bytes[this.at];
      if (byte === undefined) throw new PdfCutShort("ends inside a string");
      if (byte === 0x28) openParentheses += 1;
      else if (byte === 0x29 && --openParentheses === 0) break;
      else if (byte === 0x5c) {
        const escaped = this.#escape();
        if (escaped === undefined) continue;
        byte = escaped;
      }
      out.push(byte);
    }
    this.at += 1;
    return Uint8Array.from(out);
  }

  /**
   * Reads the escape whose backslash is at `at`, and leaves `at` on its last byte. Returns undefined for a
   * line continuation.
   */
  #escape(): number | undefined {
    const byte = this.bytes[++this.at];
    if (byte === undefined) throw new PdfCutShort("ends inside a string");
    if (byte === 13 || byte === 10) {
      if (byte === 13 && this.bytes[this.at + 1] === 10) this.at += 1;
      return undefined;
    }
    const control = "nrtbf".indexOf(String.fromCharCode(byte));
    if (control >= 0) return [10, 13, 9, 8, 12][control];
    if (byte < 0x30 || byte > 0x37) return byte;
    let value = byte - 0x30;
    for (let i = 0; i < 2; i++) {
      const next = this.bytes[this.at + 1];
      if (next === undefined || next < 0x30 || next > 0x37) break;
      value = value * 8 + next - 0x30;
      this.at += 1;
    }
    return value & 0xff;
  }

  #hex(): Uint8Array {
    const end = this.bytes.indexOf(0x3e, this.at);
    if (end < 0) throw new PdfCutShort("ends inside a string");
    const digits = toLatin1(this.bytes.subarray(this.at + 1, end)).replace(/[^0-9a-fA-F]/g, "");
    this.at = end + 1;
    return Buffer.from(digits.length % 2 === 0 ? digits : `${digits}0`, "hex");
  }
}

/** Serialises a value in PDF syntax, with strings in hex. */
export function serializePdfValue(value: PdfValue): string {
  if (value === null) return "null";
  if (typeof value === "boolean") return String(value);
  if (typeof value === "number")
    return Number.isInteger(value) ? String(value) : value.toFixed(10).replace(/0+$/, "0");
  if (value instanceof Uint8Array) return `<${Buffer.from(value).toString("hex")}>`;
  if (isArray(value)) return `[${value.map(serializePdfValue).join(" ")}]`;
  if (isRef(value)) return `${value.ref} ${value.gen} R`;
  if (isDict(value))
    return `<<${[...value].map(([key, item]) => `${writeName(key)} ${serializePdfValue(item)}`).join(" ")}>>`;
  return writeName(value.name);
}

const writeName = (name: string): string =>
  `/${[...name].map((char) => (/[A-Za-z0-9_.+-]/.test(char) ? char : `#${char.charCodeAt(0).toString(16).padStart(2, "0")}`)).join("")}`;
