// Helpers for document streams, which can be read only once. Stopping early leaves the stream open, because
// destroying an HTTP request would also close the connection needed for the response.
import type { Refusal } from "#domain/refusal.ts";
import { isFault } from "#runtime/faults.ts";
import type { SpoolFile } from "../spool/spool.ts";

export type DocumentStream = AsyncIterable<Uint8Array>;

export interface StreamStart {
  /** The number of bytes read so far; fewer than requested only if the document is shorter. */
  readonly length: number;
  /** The requested bytes. They are copied into one piece only if this is read. */
  readonly start: Uint8Array;
  /** Returns the first `bytes` bytes. Call it only before reading `document`. */
  readonly first: (bytes: number) => Promise<Uint8Array>;
  /** The whole document, including the peeked bytes. Can be read only once. */
  readonly document: DocumentStream;
  /** Closes the underlying source, if the document is not read to its end. */
  readonly close: () => void;
}

/** Reads the first `bytes` bytes of a stream without consuming them, however it is split into chunks. */
export async function peek(stream: DocumentStream, bytes: number): Promise<StreamStart> {
  const iterator = stream[Symbol.asyncIterator]();
  const buffered: Uint8Array[] = [];
  let length = 0;
  const readUpTo = async (count: number): Promise<void> => {
    while (length < count) {
      const next = await iterator.next();
      if (next.done) break;
      buffered.push(next.value);
      length += next.value.length;
    }
  };
  // Copies only the requested bytes, because a chunk may be megabytes long.
  const joinStart = (count: number): Uint8Array =>
    buffered[0] && buffered[0].length >= Math.min(length, count)
      ? buffered[0].subarray(0, count)
      : Buffer.concat(buffered, Math.min(length, count));
  await readUpTo(bytes);
  return {
    length,
    get start() {
      return joinStart(bytes);
    },
    first: async (count) => {
      await readUpTo(count);
      return joinStart(count);
    },
    document: replayAndContinue(buffered, iterator),
    close: () => void iterator.return?.().catch(() => undefined),
  };
}

async function* replayAndContinue(
  buffered: readonly Uint8Array[],
  iterator: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield* buffered;
  for (let next = await iterator.next(); !next.done; next = await iterator.next()) yield next.value;
}

/**
 * Writes the whole stream to a spool file. If the stream fails, aborts the file and rethrows. If the spool
 * refuses the document, the rest of the stream stays unread and the caller must deal with it.
 */
export async function writeToSpool(document: DocumentStream, file: SpoolFile): Promise<Refusal | undefined> {
  const chunks = document[Symbol.asyncIterator]();
  try {
    for (let chunk = await chunks.next(); !chunk.done; chunk = await chunks.next()) {
      const refusal = await file.write(chunk.value);
      if (refusal) return refusal;
    }
    return undefined;
  } catch (error) {
    await file.abort();
    throw error;
  }
}

/**
 * Wraps a spool reader to call `onDamaged` if the document is corrupted or missing. Disk errors that may be
 * temporary do not count.
 */
export const withDamageReport = (read: () => AsyncIterable<Uint8Array>, onDamaged: () => void) =>
  async function* (): AsyncGenerator<Uint8Array> {
    try {
      yield* read();
    } catch (error) {
      if (isFault(error, "data-damaged") && error.retry === "never") onDamaged();
      throw error;
    }
  };
