// Edits the XML parts of an office document that is a ZIP archive. The other parts are copied without unpacking them.
import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";
import { type ListedEntry, listEntries, toEntryName } from "#runtime/sheets/workbook-archive.ts";

/** A larger part reads as empty and stays unchanged, because editing it takes three times its size in memory. */
const maxPartBytes = 64 * 1024 * 1024;
const deflated = 8;
const zipVersion = 20;

/** Parts are read as Latin-1, which leaves every byte as it is. */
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
    return this.#isChanged ? writeArchive([...this.#entries.values()]) : undefined;
  }
}

/**
 * Writes a ZIP archive of entries that are already packed (APPNOTE 6.3 §4.3). fflate can copy such entries only with
 * their sizes behind them, and LibreOffice 25 refuses the archives that it writes so.
 */
function writeArchive(entries: readonly ListedEntry[]): Buffer {
  const contents: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const entry of entries) {
    const name = Buffer.from(entry.name);
    const fields = describeEntry(entry, name.length);
    const header = Buffer.concat([Buffer.from("PK\x03\x04"), fields, name]);
    const place = Buffer.alloc(14);
    place.writeUInt32LE(offset, 10);
    contents.push(header, entry.packed);
    directory.push(Buffer.from("PK\x01\x02"), Buffer.of(zipVersion, 0), fields, place, name);
    offset += header.length + entry.packed.length;
  }
  const list = Buffer.concat(directory);
  const end = Buffer.alloc(22);
  end.write("PK\x05\x06");
  for (const at of [8, 10]) end.writeUInt16LE(entries.length, at);
  end.writeUInt32LE(list.length, 12);
  end.writeUInt32LE(offset, 16);
  return Buffer.concat([...contents, list, end]);
}

/** Encodes the fields that an entry's header and the directory have in common. */
function describeEntry({ method, crc, packed, size }: ListedEntry, nameBytes: number): Buffer {
  const [utf8Names, firstOfJanuary1980] = [0x800, 0x21];
  const fields = Buffer.alloc(26);
  for (const [n, value] of [zipVersion, utf8Names, method, 0, firstOfJanuary1980].entries())
    fields.writeUInt16LE(value, 2 * n);
  for (const [n, value] of [crc, packed.length, size].entries()) fields.writeUInt32LE(value, 10 + 4 * n);
  fields.writeUInt16LE(nameBytes, 22);
  return fields;
}

/** Matches every element of a name, with its content and whatever its prefix. It must not contain its like. */
export const matchElements = (name: string): RegExp =>
  new RegExp(`<((?:\\w+:)?${name})(?:\\s[^<>]*?)?(?:/>|>[^]*?</\\1>)`, "g");
