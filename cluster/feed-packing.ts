// Compresses a relayed feed: the records of one job repeat each other, and every observer receives them over whatever line its site has.
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createDeflate, createInflate } from "node:zlib";

/** Window of 8 KB, some jobs, in which repetitions are found. A voter holds 48 KB for it for each of two hundred boxes. */
const window = { windowBits: 13, memLevel: 5 } as const;
const chunkSize = 4 * 1024;

/** Compresses a feed; each text leaves at once, whole. */
export function packed(texts: AsyncIterable<string>): AsyncIterable<Buffer> {
  const deflate = createDeflate({ ...window, chunkSize, flush: constants.Z_SYNC_FLUSH });
  // Errors reach the reader. Nothing is read ahead: a slow reader costs no memory here.
  pipeline(Readable.from(texts, { highWaterMark: 1 }), deflate).catch(() => undefined);
  return deflate;
}

/** Inflates a compressed feed while it arrives. */
export function unpacked(body: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  const inflate = createInflate({ chunkSize });
  pipeline(Readable.from(body, { highWaterMark: 1 }), inflate).catch(() => undefined);
  return inflate;
}
