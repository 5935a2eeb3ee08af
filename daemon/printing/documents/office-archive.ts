// Recognises office documents in a ZIP archive by the names and contents of its entries, in any order (APPNOTE 6.3 §4.3.7).
import { constants, inflateRawSync } from "node:zlib";
import type { DocumentFormat } from "../../domain/document.ts";

const opendocument = "application/vnd.oasis.opendocument";
const openxml = "application/vnd.openxmlformats-officedocument";

interface Kind {
  /** The type of its main part, in the list of parts (ECMA-376 part 2 §10.1.2). */
  readonly part?: RegExp;
  readonly folder?: string;
  readonly format: DocumentFormat;
}

const kinds: readonly Kind[] = [
  {
    part: /(?:wordprocessingml|ms-word)\.[\w.]+\.main\+xml/,
    folder: "word/",
    format: `${openxml}.wordprocessingml.document`,
  },
  {
    part: /(?:spreadsheetml|ms-excel)\.[\w.]+\.main\+xml/,
    folder: "xl/",
    format: `${openxml}.spreadsheetml.sheet`,
  },
  {
    part: /(?:presentationml|ms-powerpoint)\.[\w.]+\.main\+xml/,
    folder: "ppt/",
    format: `${openxml}.presentationml.presentation`,
  },
  { format: `${opendocument}.text` },
  { format: `${opendocument}.spreadsheet` },
  { format: `${opendocument}.presentation` },
];

/** Entries that say what the whole archive is, each with the part of it that does (ODF 1.3 part 2 §3.2 and §3.3). */
const declaring: Readonly<Record<string, RegExp>> = {
  "[Content_Types].xml": /[\s\S]*/,
  mimetype: /[\s\S]*/,
  "META-INF/manifest.xml": /<[^>]*full-path="\/"[^>]*>/,
};

/** Other entries that only office programs write. */
const typical: readonly (readonly [entry: RegExp, format: DocumentFormat])[] = [
  [/^(?:_rels|docProps|customXml)\//, `${openxml}.wordprocessingml.document`],
  [/^(?:Configurations2|Thumbnails)\/|^(?:content|styles|settings|meta)\.xml$/, `${opendocument}.text`],
];

/** Format told by the first bytes of an archive; undefined: not decided yet, or no office document. */
export function officeFormat(start: Uint8Array): DocumentFormat | undefined {
  for (const { name, read } of entriesIn(start)) {
    const [said = ""] = (name in declaring && declaring[name]?.exec(read())) || [];
    // Some programs write paths as Windows does.
    const path = name.replaceAll("\\", "/");
    const kind = kinds.find(
      ({ part, folder, format }) =>
        (part ? part.test(said) : said.includes(format)) || (folder !== undefined && path.startsWith(folder)),
    );
    if (kind) return kind.format;
  }
  return undefined;
}

/** Probable format of an archive whose first megabyte is pictures. Its conversion shows whether that is right. */
export function likelyOfficeFormat(start: Uint8Array): DocumentFormat | undefined {
  const names = [...entriesIn(start)].map(({ name }) => name);
  return typical.find(([entry]) => names.some((name) => entry.test(name)))?.[1];
}

/** Says whether an OpenDocument has a password: its list of parts then says how they are encrypted (ODF 1.3 part 2 §4.4). */
export const isLockedArchive = (archive: Uint8Array): boolean =>
  [...entriesIn(archive)].some(
    ({ name, read }) => name === "META-INF/manifest.xml" && /<(?:\w+:)?encryption-data\b/.test(read()),
  );

interface Entry {
  readonly name: string;
  /** Content of the entry, as far as its bytes are here. */
  readonly read: () => string;
}

const localHeader = "PK\x03\x04";
const isHeader = (bytes: Buffer, at: number): boolean =>
  bytes.toString("latin1", at, at + localHeader.length) === localHeader;
const headerBytes = 30;
/** Lists of parts are shorter; whatever claims to be more is a bomb. */
const mostRead = 1024 * 1024;

/** Follows the sizes that entries give, so that archives within this one are passed over. */
function* entriesIn(start: Uint8Array): Generator<Entry> {
  const bytes = Buffer.from(start.buffer, start.byteOffset, start.length);
  for (let at = 0; at >= 0 && at + headerBytes <= bytes.length && isHeader(bytes, at); ) {
    const packed = bytes.readUInt32LE(at + 18);
    const isDeflated = bytes.readUInt16LE(at + 8) === 8;
    const nameEnd = at + headerBytes + bytes.readUInt16LE(at + 26);
    const from = nameEnd + bytes.readUInt16LE(at + 28);
    // A program that writes as it goes gives the size only behind the content.
    const end = packed > 0 ? from + packed : bytes.indexOf(localHeader, from, "latin1");
    const content = bytes.subarray(from, end < 0 ? undefined : end);
    yield {
      name: bytes.toString("utf8", at + headerBytes, nameEnd),
      read: () => (isDeflated ? inflated(content) : content.subarray(0, mostRead)).toString("latin1"),
    };
    at = end;
  }
}

function inflated(content: Uint8Array): Buffer {
  try {
    return inflateRawSync(content, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: mostRead });
  } catch {
    return Buffer.alloc(0);
  }
}
