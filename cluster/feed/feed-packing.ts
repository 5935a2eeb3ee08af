// Compresses the stream of store changes that is sent to non-voting boxes (observers). The records of one
// print job are repetitive, and each observer receives them over its site's network link, which may be slow.
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createDeflate, createInflate } from "node:zlib";

/**
 * An 8 KB compression window covers the records of a few print jobs. A voter needs 48 KB of memory for each
 * box that it sends the feed to, and there are up to 200 boxes.
 */
const windowOptions = { windowBits: 13, memLevel: 5 } as const;
const chunkSize = 4 * 1024;

/** Compresses a feed, flushing after each text so that it is sent at once and whole. */
export function compressFeed(texts: AsyncIterable<string>): AsyncIterable<Buffer> {
  const deflate = createDeflate({ ...windowOptions, chunkSize, flush: constants.Z_SYNC_FLUSH });
  // Errors reach the reader through the stream. Nothing is read ahead, so a slow reader costs no memory here.
  pipeline(Readable.from(texts, { highWaterMark: 1 }), deflate).catch(() => undefined);
  return deflate;
}

/** Inflates a compressed feed while it arrives. */
export function decompressFeed(body: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  const inflate = createInflate({ chunkSize });
  pipeline(Readable.from(body, { highWaterMark: 1 }), inflate).catch(() => undefined);
  return inflate;
}
