// Edits the XML parts of an office document that is a ZIP archive. The other parts are copied without unpacking them.
import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";
import { Zip, type ZipInputFile } from "fflate";
import { type ListedEntry, listEntries, toEntryName } from "#runtime/sheets/workbook-archive.ts";

/** A larger part reads as empty and stays unchanged, because editing it takes three times its size in memory. */
const maxPartBytes = 64 * 1024 * 1024;
const deflated = 8;

/** Parts are read as Latin-1, which leaves every byte as it is. Text that is put in must pass `escapeXml`. */
export class OfficePackage {
  readonly #entries: Map<string, ListedEntry>;
  #isChanged = false;

  /** Throws if the archive is damaged. */
  constructor(archive: Uint8Array) {
    this.#entries = listEntries(Buffer.from(archive.buffer, archive.byteOffset, archive.length));
  }

  /** Lists the parts whose names match, in lower case. */
  list(names: RegExp): string[] {
    return [...this.#entries.keys()].filter((name) => names.test(name));
  }

  /** Returns an empty text if there is no such part. */
  read(name: string): string {
    const entry = this.#entries.get(toEntryName(name));
    if (!entry || entry.size > maxPartBytes) return "";
    const { method, packed } = entry;
    const bytes = method === deflated ? inflateRawSync(packed, { maxOutputLength: maxPartBytes }) : packed;
    return bytes.toString("latin1");
  }

  edit(name: string, change: (xml: string) => string): void {
    const entry = this.#entries.get(toEntryName(name));
    const before = this.read(name);
    const after = before && change(before);
    if (!entry || after === before) return;
    const bytes = Buffer.from(after, "latin1");
    const packed = deflateRawSync(bytes, { level: 1 });
    const edited = { name: entry.name, method: deflated, size: bytes.length, crc: crc32(bytes), packed };
    this.#entries.set(toEntryName(name), edited);
    this.#isChanged = true;
  }

  /** Returns the edited archive; undefined if nothing has changed. */
  pack(): Uint8Array | undefined {
    if (!this.#isChanged) return undefined;
    const pieces: Uint8Array[] = [];
    const zip = new Zip((error, piece) => {
      if (error) throw error;
      pieces.push(piece);
    });
    for (const { name, method, size, crc, packed } of this.#entries.values()) {
      const file: ZipInputFile = { filename: name, compression: method, size, crc, mtime: "2000-01-01" };
      zip.add(file);
      file.ondata?.(null, packed as Uint8Array<ArrayBuffer>, true);
    }
    zip.end();
    return Buffer.concat(pieces);
  }
}

/** Matches every element of a name, with its content and whatever its prefix. It must not contain its like. */
export const matchElements = (name: string): RegExp =>
  new RegExp(`<((?:\\w+:)?${name})(?:\\s[^<>]*?)?(?:/>|>[^]*?</\\1>)`, "g");

export const escapeXml = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cs}\p{NChar}]/gu, " ").replace(/[^\w .]/gu, (sign) => `&#${sign.codePointAt(0)};`);
