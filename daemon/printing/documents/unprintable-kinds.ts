// Recognises the kinds of file that people send and that do not print, so that the refusal says what to do.
import { officeFormats } from "#domain/jobs/document.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { listEntryNames } from "./office-archive.ts";

interface UnprintableKind {
  readonly refusal: Refusal;
  /** Matches the media types that clients declare. */
  readonly type?: RegExp;
  /** Matches the file's first bytes. */
  readonly start?: RegExp;
  /** Matches the name of an entry, if the file is a ZIP archive. */
  readonly entry?: RegExp;
}

const unsupported = "document-format-not-supported";

export const drawingRefusal = refuse("document-for-program", { drawing: 1 });

/** Refuses a known format that is not taken. No printer reads an office file: the box lacks the programs for it. */
export const refuseFormat = (format: string): Refusal<typeof unsupported> =>
  officeFormats.some((each) => each === format) ? refuse(unsupported, { office: 1 }) : refuse(unsupported);

/** The first kind that matches counts. Text files are recognised in `text-kind.ts`. */
const kinds: readonly UnprintableKind[] = [
  {
    refusal: refuse("document-for-browser"),
    type: /^(?:text\/html|application\/xhtml\+xml|multipart\/related)$/,
  },
  { refusal: refuse("document-for-mail"), type: /^message\/rfc822$/ },
  { refusal: drawingRefusal, type: /^image\/svg\+xml$/ },
  // Microsoft's rights management wraps any file in a .pfile.
  { refusal: refuse("document-locked"), start: /^\.pfile/ },
  {
    refusal: refuse(unsupported, { apple: 1 }),
    type: /^application\/(?:vnd\.apple\.|x-iwork-)(?:pages|numbers|keynote)/,
    entry:
      /\.iwa$|^QuickLook\/|^index\.apxl|buildVersionHistory\.plist$|\.(?:pages|numbers|key)\/|^Data\/.*-\d+\.\w+$/i,
  },
  {
    refusal: refuse(unsupported, { ebook: 1 }),
    type: /^application\/(?:epub\+zip|x-mobipocket-ebook)$/,
    start: /^.{60}BOOKMOBI|^PK.{36,80}application\/epub\+zip/s,
    entry: /^META-INF\/container\.xml$/,
  },
  { refusal: refuse("document-for-program"), type: /^text\/(?:calendar|vcard)$/ },
  // The documents of other programs, such as Visio, are archives too, but unpacking them would not help.
  { refusal: refuse(unsupported), entry: /^(?:mimetype|\[Content_Types\]\.xml)$/ },
  {
    refusal: refuse(unsupported, { archive: 1 }),
    type: /^application\/(?:x-|vnd\.)?(?:zip|7z|rar|gzip|tar|xz|bzip2)(?:-compressed)?$/,
    start: /^(?:PK\x03\x04|PK\x07\x08|7z\xbc\xaf|Rar!\x1a|\x1f\x8b\x08|\xfd7zXZ|BZh\d1AY|.{257}ustar)/s,
  },
  {
    refusal: refuse(unsupported, { picture: 1 }),
    type: /^image\/(?:avif|jxl|jp2|vnd\.adobe\.photoshop)$/,
    start: /^(?:.{4}ftyp(?:avi[fs]|crx )|\xff\x0a|\0\0\0\x0c(?:JXL|jP ) |8BPS|gimp xcf)/s,
  },
  {
    refusal: refuse(unsupported, { recording: 1 }),
    type: /^(?:video|audio)\//,
    start:
      /^(?:.{4}(?:ftyp|moov|mdat)|RIFF.{4}(?:AVI |WAVE)|\x1aE\xdf\xa3|0&\xb2u|\0\0\x01\xba|FLV\x01|OggS|fLaC|ID3|\xff[\xf3\xfb])/s,
  },
];

/** The mark of a tar archive lies furthest from the start. */
const startBytes = 262;

/** Builds the refusal for a declared media type that the box does not take. */
export const refuseMediaType = (declared: string): Refusal =>
  kinds.find(({ type }) => type?.test(declared))?.refusal ?? refuseFormat(declared);

/** Builds the refusal for a binary file in none of the box's formats, from as much of it as has arrived. */
export function refuseBinaryFile(bytes: Uint8Array): Refusal {
  const head = Buffer.from(bytes.subarray(0, startBytes)).toString("latin1");
  const names = listEntryNames(bytes);
  const kind = kinds.find(({ start, entry }) => start?.test(head) || names.some((name) => entry?.test(name)));
  return kind?.refusal ?? refuse(unsupported);
}
