// Takes the banner pages of a CUPS server out of a job. They arrive as one-page documents before and after the sender's own, and no
// attribute marks them, so anybody can imitate one. A banner is therefore never printed: the box prints its own cover sheet instead.
import { constants, inflateSync } from "node:zlib";
import type { DocumentFormat } from "../../domain/document.ts";
import { type CoverMarking, coverMarkings, type Job } from "../../domain/job.ts";
import { type DocumentStream, peek } from "./document-stream.ts";
import { isSeparable, JoinedDocuments } from "./joined-documents.ts";

/** A banner in PostScript has 170 kB of procedures, and the setup code of its driver. */
const maxBannerBytes = 384 * 1024;
/** A banner has two streams of less than a kilobyte. */
const maxStreams = 8;
const maxStreamBytes = 16 * 1024;

/** Lines that `bannertopdf` of cups-filters writes on every banner. */
const bannerLines = ["(Job ID: ", "(Driver: ", "(Printer: ", "(Created at: ", "(Printed at: "] as const;

export type CoverRequest = Pick<Job, "coverSheet" | "coverMarking">;

/** The sender's own documents in one request. */
export interface SentDocuments {
  readonly first: DocumentStream;
  /** Read after `first`, each to its end before the next. */
  readonly further?: AsyncIterable<DocumentStream>;
  /** The cover sheet that stands for a banner before them. */
  readonly cover?: CoverRequest;
}

/** Separates the documents of a stream, and leaves out a banner at either end. A document that comes alone is never taken for one. */
export async function separateDocuments(
  stream: DocumentStream,
  format: DocumentFormat,
): Promise<SentDocuments> {
  if (!isSeparable(format)) return { first: stream };
  const joined = new JoinedDocuments(stream, format);
  const further = furtherDocuments(joined);
  const { start, document } = await peek(joined.read(), maxBannerBytes);
  const cover = start.length < maxBannerBytes && joined.hasMore ? readBanner(start) : undefined;
  return cover ? { first: joined.read(), further, cover } : { first: document, further };
}

async function* furtherDocuments(joined: JoinedDocuments): AsyncGenerator<DocumentStream> {
  while (joined.hasMore) {
    const { start, document } = await peek(joined.read(), maxBannerBytes);
    const isEndBanner = start.length < maxBannerBytes && !joined.hasMore && readBanner(start) !== undefined;
    if (!isEndBanner) yield document;
  }
}

/** undefined: the document is no banner. */
function readBanner(bytes: Uint8Array): CoverRequest | undefined {
  const source = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
  const pages = source.match(/^%%Page: /gm) ?? source.match(/\/Type ?\/Page\b/g);
  if (pages?.length !== 1) return undefined;
  const text = [source, ...inflateStreams(source)].join("\n");
  if (!bannerLines.every((line) => text.includes(line))) return undefined;
  const coverMarking: CoverMarking | undefined = coverMarkings.find((marking) =>
    text.includes(`(${marking})`),
  );
  return { coverSheet: true, ...(coverMarking ? { coverMarking } : {}) };
}

function inflateStreams(source: string): readonly string[] {
  const starts = source.matchAll(/(?<!end)stream\r?\n/g).take(maxStreams);
  return [...starts].map(({ index, 0: keyword }) => {
    const start = index + keyword.length;
    const deflated = Buffer.from(source.slice(start, start + maxStreamBytes), "latin1");
    try {
      return inflateSync(deflated, {
        maxOutputLength: maxStreamBytes,
        finishFlush: constants.Z_SYNC_FLUSH,
      }).toString("latin1");
    } catch {
      // Not compressed, or larger than a banner's.
      return "";
    }
  });
}
