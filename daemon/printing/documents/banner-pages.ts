// Removes a CUPS server's banner pages from a job. Banners arrive as one-page documents before and after the
// user's documents. No IPP attribute marks a banner, so a user could disguise any page as one. A page that
// looks like a banner is therefore never printed, and the box prints its own cover sheet instead.
import { constants, inflateSync } from "node:zlib";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { type CoverMarking, coverMarkings, type Job } from "#domain/jobs/job.ts";
import { type DocumentStream, peek } from "./document-stream.ts";
import { isSeparable, JoinedDocuments } from "./joined-documents.ts";

/**
 * The largest document that can be a banner page. A PostScript banner is 170 kB of procedures plus the
 * driver's setup code.
 */
const maxBannerBytes = 384 * 1024;
/**
 * How many streams of a PDF are examined to tell whether it is a banner page. A real banner has two, each
 * under a kilobyte.
 */
const maxStreams = 8;
const maxStreamBytes = 16 * 1024;

/** Lines that `bannertopdf` of cups-filters writes on every banner. */
const bannerLines = ["(Job ID: ", "(Driver: ", "(Printer: ", "(Created at: ", "(Printed at: "] as const;

export type CoverRequest = Pick<Job, "coverSheet" | "coverMarking">;

/** The user's documents in one request, without any banner pages. */
export interface SentDocuments {
  readonly first: DocumentStream;
  /** The remaining documents. Read `first` before them, and each one to its end before the next. */
  readonly further?: AsyncIterable<DocumentStream>;
  /** The cover sheet to print in place of a leading banner. */
  readonly cover?: CoverRequest;
}

/**
 * Splits a stream into its documents and drops a banner at either end. A stream's only document is never
 * treated as a banner.
 */
export async function separateDocuments(
  stream: DocumentStream,
  format: DocumentFormat,
): Promise<SentDocuments> {
  if (!isSeparable(format)) return { first: stream };
  const joined = new JoinedDocuments(stream, format);
  const { length, first, document } = await peek(joined.read(), maxBannerBytes);
  const isWhole = length < maxBannerBytes;
  if (isWhole && !joined.hasMore) return { first: document };
  const further = readFurtherDocuments(joined);
  const cover = isWhole ? readBanner(await first(length)) : undefined;
  return cover ? { first: joined.read(), further, cover } : { first: document, further };
}

async function* readFurtherDocuments(joined: JoinedDocuments): AsyncGenerator<DocumentStream> {
  while (joined.hasMore) {
    const { start, document } = await peek(joined.read(), maxBannerBytes);
    const isEndBanner = start.length < maxBannerBytes && !joined.hasMore && readBanner(start) !== undefined;
    if (!isEndBanner) yield document;
  }
}

/**
 * Recognises a CUPS banner page and returns the cover sheet that replaces it; undefined for any other
 * document.
 */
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
      // The stream is not compressed, or is too large for a banner.
      return "";
    }
  });
}
