// Recognises office and XPS documents in a ZIP archive by the names and contents of its entries, in any order
// (APPNOTE 6.3 §4.3.7). Only the archive's start has arrived, so a reader that needs its directory is of no use.
import { constants, inflateRawSync } from "node:zlib";
import { type DocumentFormat, xpsFormat } from "#domain/jobs/document.ts";

const opendocument = "application/vnd.oasis.opendocument";
const openxml = "application/vnd.openxmlformats-officedocument";

type Signs = readonly (readonly [sign: RegExp, format: DocumentFormat])[];

const word = `${openxml}.wordprocessingml.document`;

/** Each matches the name of an entry that only this format has, or the type that the archive declares. */
const sureSigns: Signs = [
  [/^word[/\\]|(?:wordprocessingml|ms-word)\.[\w.]{1,64}\.main\+xml/, word],
  [/^xl[/\\]|(?:spreadsheetml|ms-excel)\.[\w.]{1,64}\.main\+xml/, `${openxml}.spreadsheetml.sheet`],
  [
    /^ppt[/\\]|(?:presentationml|ms-powerpoint)\.[\w.]{1,64}\.main\+xml/,
    `${openxml}.presentationml.presentation`,
  ],
  [/\.(?:fdseq|fdoc|fpage)(?:$|[/\\]|\.rels)|xps-fixeddocumentsequence\+xml/i, xpsFormat],
  [/oasis\.opendocument\.text/, `${opendocument}.text`],
  [/oasis\.opendocument\.spreadsheet/, `${opendocument}.spreadsheet`],
  [/oasis\.opendocument\.presentation/, `${opendocument}.presentation`],
];

const findFormat = (signs: Signs, texts: readonly string[]): DocumentFormat | undefined =>
  signs.find(([sign]) => texts.some((text) => sign.test(text)))?.[1];

/** Other entries that only office programs write. */
const typicalEntries: Signs = [
  [/^Documents\/\d+\/(?:Resources|Metadata)\/|^Metadata\/\w+_PT\.xml|^Resources\/[\w/-]+\.odttf/i, xpsFormat],
  [/^(?:_rels|docProps|customXml)\//, word],
  [/^(?:Configurations2|Thumbnails)\/|^(?:content|styles|settings|meta)\.xml$/, `${opendocument}.text`],
];

/**
 * Detects the office format from the start of an archive; undefined if it is not yet clear or not an office
 * document.
 */
export function detectOfficeFormat(start: Uint8Array): DocumentFormat | undefined {
  // These declare the archive's type (ECMA-376 part 2 §10.1.2; ODF 1.3 part 2 §3.2 and §3.3). Each is unpacked once,
  // however often the archive repeats its name.
  const unread = new Set(["[Content_Types].xml", "mimetype", "META-INF/manifest.xml"]);
  for (const entry of readEntries(start)) {
    const format = findFormat(sureSigns, [unread.delete(entry.name) ? unpackEntry(entry) : entry.name]);
    if (format) return format;
  }
  return undefined;
}

/**
 * Guesses the office format from the names of the files in a ZIP archive. This is for an archive whose first
 * megabyte is mostly pictures, so that its type declaration was not seen. Conversion later shows whether the
 * guess was right.
 */
export const guessOfficeFormat = (start: Uint8Array): DocumentFormat | undefined =>
  findFormat(typicalEntries, listEntryNames(start));

/** Lists the entries that begin in these bytes; none if they are no archive. */
export const listEntryNames = (start: Uint8Array): string[] =>
  [...readEntries(start)].map(({ name }) => name);

interface Entry {
  readonly name: string;
  /** The entry's bytes, as far as they are available. */
  readonly content: Buffer;
  readonly isDeflated: boolean;
}

const localHeader = "PK\x03\x04";
const headerBytes = 30;
/** Real manifests are shorter, so anything larger is a zip bomb. */
const maxEntryBytes = 1024 * 1024;

/** Yields the entries, skipping by their declared sizes so that nested archives are not entered. */
function* readEntries(start: Uint8Array): Generator<Entry> {
  const bytes = Buffer.from(start.buffer, start.byteOffset, start.length);
  for (let at = 0; at >= 0 && at + headerBytes <= bytes.length;) {
    if (bytes.toString("latin1", at, at + localHeader.length) !== localHeader) return;
    const compressedSize = bytes.readUInt32LE(at + 18);
    const isDeflated = bytes.readUInt16LE(at + 8) === 8;
    const nameEnd = at + headerBytes + bytes.readUInt16LE(at + 26);
    const from = nameEnd + bytes.readUInt16LE(at + 28);
    // A streaming writer states the size only after the content, so search for the next header.
    const end = compressedSize > 0 ? from + compressedSize : bytes.indexOf(localHeader, from, "latin1");
    const content = bytes.subarray(from, end < 0 ? undefined : end);
    yield { name: bytes.toString("utf8", at + headerBytes, nameEnd), content, isDeflated };
    at = end;
  }
}

function unpackEntry({ content, isDeflated }: Entry): string {
  try {
    const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxEntryBytes };
    return (isDeflated ? inflateRawSync(content, options) : content).toString("latin1", 0, maxEntryBytes);
  } catch {
    return "";
  }
}
