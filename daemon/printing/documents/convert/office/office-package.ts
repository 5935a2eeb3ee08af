// Reads and edits the parts of an office document that is a ZIP archive. The other parts are never unpacked.
import Zip from "adm-zip";
import { toEntryName } from "#runtime/sheets/workbook-archive.ts";

/** A larger part reads as empty and stays unchanged, because editing it takes three times its size in memory. */
const maxPartBytes = 64 * 1024 * 1024;

/**
 * A file of another kind has no parts. Everything here throws if the archive is damaged, because LibreOffice might
 * still open it, and print what its owner has hidden. Parts are read as Latin-1, which leaves every byte as it is.
 */
export class OfficePackage {
  readonly #archive: Zip;
  readonly #entries: ReadonlyMap<string, Zip.IZipEntry>;
  #isChanged = false;

  constructor(bytes: Uint8Array) {
    const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    // An OpenDocument file must keep `mimetype` as its first entry.
    this.#archive = new Zip(file.toString("latin1", 0, 2) === "PK" ? file : undefined, { noSort: true });
    this.#entries = new Map(this.#archive.getEntries().map((entry) => [toEntryName(entry.entryName), entry]));
  }

  /** Lists the parts whose names match, in lower case. */
  list(names = /./): string[] {
    return [...this.#entries.keys()].filter((name) => names.test(name));
  }

  /** Returns an empty text if the part is missing or too large. */
  read(name: string): string {
    const entry = this.#entries.get(toEntryName(name));
    return entry && entry.header.size <= maxPartBytes ? entry.getData().toString("latin1") : "";
  }

  edit(name: string, change: (xml: string) => string): void {
    const before = this.read(name);
    const after = before && change(before);
    if (after === before) return;
    this.#entries.get(toEntryName(name))?.setData(Buffer.from(after, "latin1"));
    this.#isChanged = true;
  }

  /** Returns the edited archive; undefined if nothing has changed. */
  pack(): Uint8Array | undefined {
    return this.#isChanged ? this.#archive.toBuffer() : undefined;
  }
}

/** Matches every element with this name and any prefix, with its content. Such elements must not be nested. */
export const matchElements = (name: string): RegExp =>
  new RegExp(`<((?:\\w+:)?${name})(?:\\s[^<>]*?)?(?:/>|>[^]*?</\\1>)`, "g");
