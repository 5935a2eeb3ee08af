// Writes an incoming document to the scan store, detecting its format from the first bytes and its
// completeness from the last.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import type { ArrivingScan } from "./scan-store.ts";

export interface ReceivedScan {
  readonly format: DocumentFormat;
  /** True if the document arrived complete. */
  readonly isWhole: boolean;
  /** Its start and its end, where scanners write the time. */
  readonly edges: string;
}

const startBytes = 4096;
/** A PDF's time may lie before the table of its objects. */
const endBytes = 32 * 1024;
const endMarkBytes = 2048;

export const edgesOf = (start: Uint8Array, end = start): string =>
  Buffer.concat([start.subarray(0, startBytes), end.subarray(-endBytes)]).toString("latin1");

/** The marker that a complete file of each format has near its end. */
const endMarks: Readonly<Partial<Record<DocumentFormat, string>>> = {
  "application/pdf": "%%EOF",
  "image/jpeg": "\xff\xd9",
  "image/png": "IEND",
};

/** Says whether a format has an end marker that shows a file to be complete. */
export const hasEndMark = (format: DocumentFormat): boolean => endMarks[format] !== undefined;

/** Stores a document. If the connection breaks, the part received is kept. */
export async function receiveScan(
  document: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  arriving: ArrivingScan,
): Promise<ReceivedScan | Refusal> {
  let start: Buffer = Buffer.alloc(0);
  let end: Buffer = Buffer.alloc(0);
  let isBroken = false;
  const pieces = async function* (): AsyncGenerator<Uint8Array> {
    try {
      yield* document;
    } catch {
      isBroken = true;
    }
  };
  for await (const piece of pieces()) {
    if (start.length < startBytes)
      start = Buffer.concat([start, piece.subarray(0, startBytes - start.length)]);
    end = Buffer.concat([end, piece.subarray(-endBytes)]).subarray(-endBytes);
    const refusal = await arriving.write(piece);
    if (refusal) return refusal;
  }
  if (start.length === 0) return refuse("document-empty");
  const format = sniffFormat(start) ?? "application/octet-stream";
  const isWhole = !isBroken && end.subarray(-endMarkBytes).includes(endMarks[format] ?? "", 0, "latin1");
  return { format, isWhole, edges: edgesOf(start, end) };
}
