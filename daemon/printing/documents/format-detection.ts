// Detects a document's format when the client does not declare it: from its first bytes or, for an archive,
// from its entries.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { detectUtf16 } from "./convert/text/text-encoding.ts";
import { type DocumentStream, peek, type StreamStart } from "./document-stream.ts";
import {
  type DocumentPiece,
  DriverFileSplitter,
  hasDriverHeader,
  headerSearchBytes,
} from "./driver-files/splitter.ts";
import { detectOfficeFormat, guessOfficeFormat } from "./office-archive.ts";
import { detectViewerKind, detectXmlOfficeFormat } from "./text-kind.ts";
import { drawingRefusal, refuseBinaryFile } from "./unprintable-kinds.ts";

/** PDF readers accept their magic anywhere in the first 1024 bytes (ISO 32000-1 annex H). */
const pdfMagicWindow = 1024;

const sniffBytes = headerSearchBytes;

/**
 * How many bytes at the start of a ZIP archive are searched to detect its format. In an office document, only
 * preview pictures can push the document's text this far into the archive.
 */
const archiveSniffBytes = 1024 * 1024;

const magics: readonly (readonly [start: string, format: DocumentFormat])[] = [
  ["\xff\xd8\xff", "image/jpeg"],
  ["\x89PNG\r\n", "image/png"],
  ["RaS2", "image/pwg-raster"],
  ["UNIRAST\0", "image/urf"],
  ["II*\0", "image/tiff"],
  ["MM\0*", "image/tiff"],
  ["II+\0", "image/tiff"], // BigTIFF
  ["MM\0+", "image/tiff"],
  ["\x1bE", "application/vnd.hp-PCL"],
  [") HP-PCL XL;", "application/vnd.hp-PCLXL"],
  ["{\\rtf", "application/rtf"],
  ["\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "application/msword"],
  ["%!", "application/postscript"],
  ["\x04%!", "application/postscript"],
];

/** Pictures whose first letters alone could also begin a text or another format. */
const picturePatterns: readonly (readonly [start: RegExp, format: DocumentFormat])[] = [
  [/^.{4}ftyp(?:hei[cxms]|hevc|mif1)/s, "image/heic"], // ISO/IEC 23008-12 annex B
  [/^GIF8[79]a.*\0/s, "image/gif"],
  [/^BM.{12}[\x0c\x28\x34\x38\x40\x6c\x7c]\0{3}/s, "image/bmp"], // Each version has a header of its own length.
  [/^RIFF.{4}WEBPVP8/s, "image/webp"],
];

/** Other archives and media files, whose start may hold a PDF or read as text. */
const otherContainer = /^(?:\0{3}.(?:ftyp|JXL )|Rar!\x1a|7z\xbc\xaf|.{257}ustar(?: {2})?\0)/s;

/**
 * Patterns for formats that would otherwise pass as plain text: PostScript after blank lines or comments, and
 * label printer languages (ZPL, EPL, TSPL).
 */
const latePostScript = /^(?:\xef\xbb\xbf)?(?:[\0\x04\s]|%[^!\r\n][^\r\n]*[\r\n])*%!PS/;
const labelLanguage =
  /^(?:\xef\xbb\xbf)?\s*(?:(?:\S*~[A-Z]{2}\S*\s*)?\^XA\s*[\^~]|N\r?\n(?:[qQSDZ]\w|[AB]\d+,\d+,)|SIZE [\d.]+(?: mm)?, ?[\d.]+(?: mm)?\s+GAP)/;

/** Size limit of a driver's header. The longest known are a few tens of kB. */
const maxHeaderBytes = 16 * 1024 * 1024;

/** Finds the first document after a driver's header; undefined if it does not start within these bytes. */
function findFirstDocument(start: Uint8Array, isWhole: boolean): DocumentPiece | undefined {
  const splitter = new DriverFileSplitter();
  return [...splitter.push(start), ...(isWhole ? splitter.end() : [])].find(
    (piece) => piece.kind === "document",
  );
}

/** Detects the format from the start of a document; undefined if the box does not know it. */
export function sniffFormat(start: Uint8Array): DocumentFormat | undefined {
  if (hasDriverHeader(start)) return findFirstDocument(start, true)?.format;
  const head = Buffer.from(start.buffer, start.byteOffset, Math.min(start.length, sniffBytes)).toString(
    "latin1",
  );
  const [, format] =
    magics.find(([magic]) => head.startsWith(magic)) ??
    picturePatterns.find(([pattern]) => pattern.test(head)) ??
    [];
  if (format) return format;
  // An archive that begins with an uncompressed PDF must not pass for that one file.
  if (head.startsWith(zipMagic)) return detectOfficeFormat(start);
  if (otherContainer.test(head)) return undefined;
  if (head.slice(0, pdfMagicWindow).includes("%PDF")) return "application/pdf";
  if (latePostScript.test(head)) return "application/postscript";
  if (labelLanguage.test(head)) return undefined;
  const text = decodeStartAsText(start);
  if (text === undefined) return undefined;
  return detectXmlOfficeFormat(text) ?? (detectViewerKind(text) === undefined ? "text/plain" : undefined);
}

const zipMagic = "PK\x03\x04";

/** Control characters that do not occur in text written by people. */
const controlPattern = /[\0-\x07\x0e-\x1a\x1c-\x1f\x7f]|\x1b[^[]/g;
/**
 * A file still counts as text if at most one in this many characters is a control character. Exports from old
 * programs contain that many. Binary files have ten times as many.
 */
const oneControlIn = 100;

/** Decodes the start of a document as text; undefined if it is binary. */
function decodeStartAsText(start: Uint8Array): string | undefined {
  const bytes = start.subarray(0, sniffBytes);
  // Only ASCII markers and tags are searched for, so the exact encoding does not matter yet.
  const text = new TextDecoder(detectUtf16(bytes) ?? "utf-8").decode(bytes);
  return (text.match(controlPattern)?.length ?? 0) * oneControlIn > text.length ? undefined : text;
}

export interface RecognizedDocument extends Pick<StreamStart, "document" | "close"> {
  /** True if the document has no bytes at all. */
  readonly isEmpty: boolean;
  readonly format: DocumentFormat | Refusal;
}

export interface DeclaredDocument {
  /** The format that the client declared, if any. */
  readonly format?: DocumentFormat | undefined;
  /**
   * The client declared plain text. Markup is then printed as source, because a user who saves a web page as
   * text wants that.
   */
  readonly isPlainText?: boolean;
}

/** Recognises the format of a document that is still arriving. */
export async function recognizeDocument(
  stream: DocumentStream,
  { format: declared, isPlainText }: DeclaredDocument = {},
): Promise<RecognizedDocument> {
  const {
    start,
    first: readFirst,
    document,
    close,
  } = await peek(stream, declared && !mayBeMisnamed.includes(declared) ? 1 : sniffBytes);
  if (hasDriverHeader(start))
    return { isEmpty: false, format: await detectFormatAfterHeader(readFirst), document, close };
  const plain = isPlainText && decodeStartAsText(start) !== undefined ? "text/plain" : undefined;
  const format =
    declared ??
    sniffFormat(start) ??
    plain ??
    (await detectFormatInArchive(start, readFirst)) ??
    refuseFormat(start);
  return { isEmpty: start.length === 0, format, document, close };
}

/** Print servers label driver files with these formats, whatever actually follows the header. */
const mayBeMisnamed: readonly DocumentFormat[] = ["application/pdf", "application/postscript", "text/plain"];

async function detectFormatAfterHeader(readFirst: StreamStart["first"]): Promise<DocumentFormat | Refusal> {
  for (let bytes = sniffBytes; bytes <= maxHeaderBytes; bytes *= 4) {
    const start = await readFirst(bytes);
    const isWhole = start.length < bytes;
    const document = findFirstDocument(start, isWhole);
    if (document) return document.format ?? refuse("document-format-not-supported");
    if (isWhole) return refuse("document-empty");
  }
  return refuse("document-format-not-supported");
}

async function detectFormatInArchive(
  start: Uint8Array,
  readFirst: StreamStart["first"],
): Promise<DocumentFormat | Refusal | undefined> {
  if (!Buffer.from(start.subarray(0, zipMagic.length)).equals(Buffer.from(zipMagic, "latin1")))
    return undefined;
  for (let bytes = 4 * sniffBytes; bytes <= archiveSniffBytes; bytes *= 4) {
    const longerStart = await readFirst(bytes);
    const format = detectOfficeFormat(longerStart);
    if (format || longerStart.length < bytes) return format ?? refuseBinaryFile(longerStart);
  }
  const longestStart = await readFirst(archiveSniffBytes);
  return guessOfficeFormat(longestStart) ?? refuseBinaryFile(longestStart);
}

/**
 * Builds the refusal for a file format that cannot be printed. If the box knows which kind of program opens
 * the file, such as a browser, the refusal tells the user to print it from that program.
 */
function refuseFormat(start: Uint8Array): Refusal {
  const viewer = detectViewerKind(decodeStartAsText(start) ?? "");
  if (viewer === undefined) return refuseBinaryFile(start);
  return viewer === "drawing" ? drawingRefusal : refuse(`document-for-${viewer}`);
}
