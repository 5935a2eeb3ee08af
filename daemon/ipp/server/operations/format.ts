// Determines a document's format, from what the client declared or from its first bytes.
import { type DocumentFormat, xpsFormat } from "#domain/jobs/document.ts";
import { formatAsOriginal } from "#domain/jobs/driver-passthrough.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type RecognizedDocument, recognizeDocument } from "#printing/documents/format-detection.ts";
import { refuseFormat, refuseMediaType } from "#printing/documents/unprintable-kinds.ts";
import { type Compression, isCompression, unpack } from "../compression.ts";
import { listAcceptedFormats, type QueueOffer } from "../queue-capabilities.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { type IppResponse, refusalResponse, unsupportedAttributeResponse } from "../responses.ts";

/** Normalises a declared format: lower case, without parameters. */
export const normalizeFormat = (declared: string | undefined): string | undefined =>
  declared?.split(";")[0]?.trim().toLowerCase();

export interface DeclaredFormat {
  readonly compression: Compression;
  /** Undefined if the format must be detected from the content. */
  readonly format: DocumentFormat | undefined;
}

/**
 * Reads the declared format and compression, and refuses unsupported ones before any of the document is read.
 */
export function readDeclaredFormat(call: Call, offer: QueueOffer): DeclaredFormat | IppResponse | Refusal {
  const { operation } = call;
  const compression = textOf(operation, "compression") ?? "none";
  if (!isCompression(compression)) {
    return unsupportedAttributeResponse(
      statuses.compressionNotSupported,
      operation,
      "compression",
      "Documents come as they are, or as gzip or deflate.",
    );
  }
  const requestedFormat = normalizeFormat(textOf(operation, "document-format")) ?? "application/octet-stream";
  // Print servers label driver output inconsistently, so detect the format from the content.
  if (offer.queue.raw || (offer.queue.driver && /postscript|pcl|cups-/.test(requestedFormat)))
    return { compression, format: undefined };
  const format = listAcceptedFormats(offer).find(
    (each) => each.toLowerCase() === (formatAliases.get(requestedFormat) ?? requestedFormat),
  );
  if (format === undefined) return refuseMediaType(requestedFormat);
  return { compression, format: format === "application/octet-stream" ? undefined : toStoredFormat(format) };
}

/** Other names of formats. They are accepted but not announced, so that no client prefers OpenXPS to PDF. */
const formatAliases: ReadonlyMap<string, DocumentFormat> = new Map<string, DocumentFormat>([
  ["application/oxps", xpsFormat],
  ["image/x-bitmap", "image/bmp"],
  ["image/x-ms-bmp", "image/bmp"],
]);

/**
 * PCLm is stored as PDF: it is a PDF subset, marked by a comment, for printers that read no other PDF (PWG
 * 5102.3 is an older relative).
 */
const toStoredFormat = (format: DocumentFormat): DocumentFormat =>
  format === "application/PCLm" ? "application/pdf" : format;

export interface IncomingDocument extends RecognizedDocument {
  readonly format: DocumentFormat;
}

/**
 * Decompresses the document and determines its format. Returns a refusal if the queue does not accept that
 * format.
 */
export async function openIncomingDocument(
  call: Call,
  context: IppContext,
  declared: DeclaredFormat,
  offer: QueueOffer,
): Promise<IncomingDocument | Refusal> {
  const { format, ...found } = await recognizeDocument(
    unpack(call.document, declared.compression, context.unpack),
    declared,
  );
  if (found.isEmpty) return { ...found, format: declared.format ?? "application/octet-stream" };
  const original = formatAsOriginal(offer.queue, format);
  if (original) return { ...found, format: original };
  if (!isRefusal(format) && listAcceptedFormats(offer).includes(format)) return { ...found, format };
  found.close();
  return isRefusal(format) ? format : refuseFormat(format);
}

/** Distinguishes a response, which ends the operation, from any other result. */
export const isIppResponse = (value: object): value is IppResponse => "status" in value;

/** Builds the response that refuses a document's format, with a message that `lp` shows to its user. */
export function formatRefusalResponse(
  { operation }: Call,
  { currency }: IppContext,
  refusal: Refusal,
): IppResponse {
  const answer = refusalResponse(refusal, currency);
  return { ...unsupportedAttributeResponse(answer.status, operation, "document-format", ""), ...answer };
}
