// Decides the format of a document: the one its client declared, or the one its first bytes show.
import type { DocumentFormat } from "../../../domain/document.ts";
import { formatAsOriginal } from "../../../domain/original.ts";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "../../../domain/refusal.ts";
import { type Answer, refused, unsupportedOf } from "../answer.ts";
import { textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { type Compression, isCompression, unpack } from "../compression.ts";
import type { QueueOffer } from "../queue-offer.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { type RecognizedDocument, recognize } from "../../../printing/documents/sniff.ts";

/** Normalises a declared format: lower case, without parameters. */
export const formatOf = (declared: string | undefined): string | undefined =>
  declared?.split(";")[0]?.trim().toLowerCase();

export interface DeclaredFormat {
  readonly compression: Compression;
  /** undefined: look. */
  readonly format: DocumentFormat | undefined;
}

/** Format declared by the client, or the refusal of an impossible one, before a byte of the document is read. */
export function declaredOf(call: Call, offer: QueueOffer): DeclaredFormat | Answer | Refusal {
  const { operation } = call;
  const compression = textOf(operation, "compression") ?? "none";
  if (!isCompression(compression)) {
    return unsupportedOf(
      statuses.compressionNotSupported,
      operation,
      "compression",
      "Documents come as they are, or as gzip or deflate.",
    );
  }
  const wanted = formatOf(textOf(operation, "document-format")) ?? "application/octet-stream";
  // Print servers name the files of drivers in many ways; the bytes decide.
  if (offer.queue.raw || (offer.queue.driver && /postscript|pcl|cups-/.test(wanted)))
    return { compression, format: undefined };
  const format = offer.formats.find((each) => each.toLowerCase() === wanted);
  if (format === undefined) return refuse(printedElsewhere[wanted] ?? unknownFormat.refused);
  return { compression, format: format === "application/octet-stream" ? undefined : heldAs(format) };
}

/** Formats that people try, and that only their own program shows as they are meant. */
const printedElsewhere: Readonly<Record<string, RefusalCode>> = {
  "application/xhtml+xml": "document-for-browser",
  "multipart/related": "document-for-browser",
  "text/html": "document-for-browser",
  "message/rfc822": "document-for-mail",
  "image/svg+xml": "document-for-program",
  "text/calendar": "document-for-program",
  "text/vcard": "document-for-program",
};

/** PCLm is PDF with a comment, written for printers that read no other (PWG 5102.3 is its elder kin). */
const heldAs = (format: DocumentFormat): DocumentFormat =>
  format === "application/PCLm" ? "application/pdf" : format;

export interface IncomingDocument extends RecognizedDocument {
  readonly format: DocumentFormat;
}

/** The document unpacked, its format known; or why it is none that the queue takes. */
export async function arriving(
  call: Call,
  context: IppContext,
  declared: DeclaredFormat,
  offer: QueueOffer,
): Promise<IncomingDocument | Refusal> {
  const { format, ...found } = await recognize(
    unpack(call.document, declared.compression, context.unpack),
    declared,
  );
  if (found.isEmpty) return { ...found, format: declared.format ?? "application/octet-stream" };
  const original = formatAsOriginal(offer.queue, format);
  if (original) return { ...found, format: original };
  // Print servers send what their drivers write without naming it.
  const taken = declared.format !== format ? [...offer.formats, ...offer.oldFormats] : offer.formats;
  if (!isRefusal(format) && taken.includes(format)) return { ...found, format };
  found.close();
  return isRefusal(format) ? format : unknownFormat;
}

/** Tells an answer, which ends the operation, from any other result. */
export const isAnswer = (value: object): value is Answer => "status" in value;

const unknownFormat = refuse("document-format-not-supported");

/** Refuses a document's format, with a sentence that `lp` shows to its user. */
export function notTaken({ operation, language }: Call, { currency }: IppContext, refusal: Refusal): Answer {
  const answer = refused(refusal, language, currency);
  return { ...unsupportedOf(answer.status, operation, "document-format", ""), ...answer };
}
