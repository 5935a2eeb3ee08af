// Recognises a document's format for clients that do not name it: by its first bytes, however they arrive, and for archives by their
// contents.
import type { DocumentFormat } from "../../domain/document.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { wideEncoding } from "./convert/text-encoding.ts";
import { type DocumentStream, type StreamStart, peek } from "./document-stream.ts";
import { type DocumentPiece, hasHeader, Splitter, startBytes } from "./driver-files/splitter.ts";
import { likelyOfficeFormat, officeFormat } from "./office-archive.ts";
import { officeFormatOf, readerOf } from "./text-kind.ts";

/** PDF readers accept their magic anywhere in the first 1024 bytes (ISO 32000-1 annex H). */
const pdfWithin = 1024;

const lookedAt = startBytes;

/** Bytes searched in an archive: preview pictures come before the text of an office document; nothing else that is so large does. */
const lookedAtInArchives = 1024 * 1024;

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

/** Kinds of HEIF with pictures in HEVC (ISO/IEC 23008-12 annex B), in the box `ftyp` at the start. */
const heic = /^.{4}ftyp(?:hei[cxms]|hevc|mif1)/s;

/** PostScript behind empty lines or comments, and the languages of label printers (ZPL, EPL, TSPL), all of which look like text. */
const latePostScript = /^(?:\xef\xbb\xbf)?(?:[\0\x04\s]|%[^!\r\n][^\r\n]*[\r\n])*%!PS/;
const labelLanguage =
  /^(?:\xef\xbb\xbf)?\s*(?:(?:\S*~[A-Z]{2}\S*\s*)?\^XA\s*[\^~]|N\r?\n(?:[qQSDZ]\w|[AB]\d+,\d+,)|SIZE [\d.]+(?: mm)?, ?[\d.]+(?: mm)?\s+GAP)/;

/** Limit of a driver's header. The longest known have some tens of kB. */
const maxHeaderBytes = 16 * 1024 * 1024;

/** The first document behind a driver's header; undefined: it does not begin in these bytes. */
function firstDocument(start: Uint8Array, isWhole: boolean): DocumentPiece | undefined {
  const splitter = new Splitter();
  return [...splitter.push(start), ...(isWhole ? splitter.end() : [])].find(
    (piece) => piece.kind === "document",
  );
}

/** Recognises a format by the start of a document; undefined: none that the box knows. */
export function sniff(start: Uint8Array): DocumentFormat | undefined {
  if (hasHeader(start)) return firstDocument(start, true)?.format;
  const head = Buffer.from(start.buffer, start.byteOffset, Math.min(start.length, lookedAt)).toString(
    "latin1",
  );
  const [, format] = magics.find(([magic]) => head.startsWith(magic)) ?? [];
  if (format) return format;
  if (head.slice(0, pdfWithin).includes("%PDF")) return "application/pdf";
  if (heic.test(head)) return "image/heic";
  if (head.startsWith(archive)) return officeFormat(start);
  if (latePostScript.test(head)) return "application/postscript";
  if (labelLanguage.test(head)) return undefined;
  const text = textOf(start);
  if (text === undefined) return undefined;
  return officeFormatOf(text) ?? (readerOf(text) === undefined ? "text/plain" : undefined);
}

const archive = "PK\x03\x04";

/** Signs that programs write and people do not. */
const control = /[\0-\x07\x0e-\x1a\x1c-\x1f\x7f]|\x1b[^[]/g;
/** Exports of old programs have one here and there; in pictures and programs there are ten times as many. */
const oneControlIn = 100;

/** Beginning of a text; undefined where it is no text. */
function textOf(start: Uint8Array): string | undefined {
  const bytes = start.subarray(0, lookedAt);
  // Marks and tags are all that is looked for: which letters the other bytes are does not matter yet.
  const text = new TextDecoder(wideEncoding(bytes) ?? "utf-8").decode(bytes);
  return (text.match(control)?.length ?? 0) * oneControlIn > text.length ? undefined : text;
}

export interface RecognizedDocument extends Pick<StreamStart, "document" | "close"> {
  /** No byte of a document came. */
  readonly isEmpty: boolean;
  readonly format: DocumentFormat | Refusal;
}

export interface DeclaredDocument {
  /** The client is sure of it. */
  readonly format?: DocumentFormat | undefined;
  /** Named as plain text: a user who saves a web page as text wants to read its source. */
  readonly isPlainText?: boolean;
}

/** Recognises the format of a document that is still arriving. */
export async function recognize(
  stream: DocumentStream,
  { format: declared, isPlainText }: DeclaredDocument = {},
): Promise<RecognizedDocument> {
  const { start, first, document, close } = await peek(
    stream,
    declared && !mayBeMisnamed.includes(declared) ? 1 : lookedAt,
  );
  if (hasHeader(start)) return { isEmpty: false, format: await behindHeader(first), document, close };
  const plain = isPlainText && textOf(start) !== undefined ? "text/plain" : undefined;
  const format = declared ?? sniff(start) ?? plain ?? (await inArchive(start, first)) ?? notPrinted(start);
  return { isEmpty: start.length === 0, format, document, close };
}

/** Print servers name a driver's file by one of these, whatever stands behind its header. */
const mayBeMisnamed: readonly DocumentFormat[] = ["application/pdf", "application/postscript", "text/plain"];

async function behindHeader(first: StreamStart["first"]): Promise<DocumentFormat | Refusal> {
  for (let bytes = lookedAt; bytes <= maxHeaderBytes; bytes *= 4) {
    const start = await first(bytes);
    const isWhole = start.length < bytes;
    const document = firstDocument(start, isWhole);
    if (document) return document.format ?? refuse("document-format-not-supported");
    if (isWhole) return refuse("document-empty");
  }
  return refuse("document-format-not-supported");
}

async function inArchive(
  start: Uint8Array,
  first: StreamStart["first"],
): Promise<DocumentFormat | undefined> {
  if (!Buffer.from(start.subarray(0, archive.length)).equals(Buffer.from(archive, "latin1")))
    return undefined;
  for (let bytes = 4 * lookedAt; bytes <= lookedAtInArchives; bytes *= 4) {
    const more = await first(bytes);
    const format = officeFormat(more);
    if (format || more.length < bytes) return format;
  }
  return likelyOfficeFormat(await first(lookedAtInArchives));
}

/** The refusal of a format, which names the program to print it from, where there is one. */
function notPrinted(start: Uint8Array): Refusal {
  const reader = readerOf(textOf(start) ?? "");
  return refuse(reader === undefined ? "document-format-not-supported" : `document-for-${reader}`);
}
