// Reads and edits the parts of an office document that is a ZIP archive. The other parts are never unpacked.
import { ZipBuffer, type ZipEntry } from "node:zlib";
import { toEntryName } from "#runtime/sheets/workbook-archive.ts";

/** A larger part reads as empty and stays unchanged, because editing it takes three times its size in memory. */
const maxPartBytes = 64 * 1024 * 1024;

/** Parts are read as Latin-1, which leaves every byte as it is. */
export class OfficePackage {
  readonly #archive: ZipBuffer | undefined;
  readonly #entries = new Map<string, ZipEntry>();
  #isChanged = false;

  constructor(bytes: Uint8Array) {
    try {
      this.#archive = new ZipBuffer(bytes);
      for (const [name, entry] of this.#archive) this.#entries.set(toEntryName(name), entry);
    } catch {
      // A file that is no archive, or a damaged one, has no parts.
    }
  }

  /** Lists the parts whose names match, in lower case. */
  list(names = /./): string[] {
    return [...this.#entries.keys()].filter((name) => names.test(name));
  }

  /** Returns an empty text if the part is missing, damaged or too large. */
  read(name: string): string {
    try {
      return (
        this.#entries.get(toEntryName(name))?.contentSync({ maxSize: maxPartBytes }).toString("latin1") ?? ""
      );
    } catch {
      return "";
    }
  }

  edit(name: string, change: (xml: string) => string): void {
    const entry = this.#entries.get(toEntryName(name));
    const before = this.read(name);
    const after = before && change(before);
    if (!this.#archive || !entry || after === before) return;
    this.#entries.set(toEntryName(name), this.#archive.addSync(entry.name, Buffer.from(after, "latin1")));
    this.#isChanged = true;
  }

  /** Returns the edited archive; undefined if nothing has changed. */
  pack(): Uint8Array | undefined {
    return this.#isChanged ? this.#archive?.toBufferSync() : undefined;
  }
}

/** Matches every element with this name and any prefix, with its content. Such elements must not be nested. */
export const matchElements = (name: string): RegExp =>
  new RegExp(`<((?:\\w+:)?${name})(?:\\s[^<>]*?)?(?:/>|>[^]*?</\\1>)`, "g");
