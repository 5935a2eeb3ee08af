// Writes an arriving document into the store, and tells its format and whether it is whole from its two ends.
import type { DocumentFormat } from "../../domain/document.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { sniff } from "../../printing/documents/sniff.ts";
import type { ArrivingScan } from "./scan-store.ts";

export interface ReceivedScan {
  readonly format: DocumentFormat;
  /** The document's end is there. */
  readonly isWhole: boolean;
}

const startBytes = 4096;
const endBytes = 2048;

/** Marks that a file of each format has in its last bytes. */
const endMarks: Readonly<Partial<Record<DocumentFormat, string>>> = {
  "application/pdf": "%%EOF",
  "image/jpeg": "\xff\xd9",
  "image/png": "IEND",
};

/** Says whether a file of this format shows by its last bytes that it is whole. */
export const hasEndMark = (format: DocumentFormat): boolean => endMarks[format] !== undefined;

/** Stores a document. Where the connection breaks, what came is kept. */
export async function receiveScan(
  document: AsyncIterable<Uint8Array>,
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
    const refused = await arriving.write(piece);
    if (refused) return refused;
  }
  if (start.length === 0) return refuse("document-empty");
  const format = sniff(start) ?? "application/octet-stream";
  return { format, isWhole: !isBroken && end.includes(endMarks[format] ?? "", 0, "latin1") };
}
