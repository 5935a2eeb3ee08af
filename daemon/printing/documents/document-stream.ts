// Streams of documents, in and out, each read once. Early ends leave the stream open: destroying a request would take away the answer's
// connection.
import type { Refusal } from "../../domain/refusal.ts";
import { isFault } from "../../runtime/faults.ts";
import type { SpoolFile } from "../spool/spool.ts";

export type DocumentStream = AsyncIterable<Uint8Array>;

export interface StreamStart {
  /** The first bytes: fewer than were asked for only when the document has no more. */
  readonly start: Uint8Array;
  /** So many of the first bytes, as long as `document` is not being read. */
  readonly first: (bytes: number) => Promise<Uint8Array>;
  /** The whole document, its start included; to be read once. */
  readonly document: DocumentStream;
  /** Stops what the document comes from, where it is not read to its end. */
  readonly close: () => void;
}

/** Reads the first `bytes` without losing them, however the document is cut into pieces. */
export async function peek(document: DocumentStream, bytes: number): Promise<StreamStart> {
  const iterator = document[Symbol.asyncIterator]();
  const held: Uint8Array[] = [];
  let length = 0;
  const first = async (wanted: number): Promise<Uint8Array> => {
    while (length < wanted) {
      const next = await iterator.next();
      if (next.done) break;
      held.push(next.value);
      length += next.value.length;
    }
    return startOf(held, wanted);
  };
  return {
    start: await first(bytes),
    first,
    document: again(held, iterator),
    close: () => void iterator.return?.().catch(() => undefined),
  };
}

/** Copies no more than is looked at: a piece may have megabytes. */
function startOf(held: readonly Uint8Array[], bytes: number): Uint8Array {
  const [only] = held;
  if (only !== undefined && (held.length === 1 || only.length >= bytes)) return only.subarray(0, bytes);
  const parts: Uint8Array[] = [];
  for (let i = 0, length = 0; i < held.length && length < bytes; i++) {
    const part = (held[i] as Uint8Array).subarray(0, bytes - length);
    parts.push(part);
    length += part.length;
  }
  return Buffer.concat(parts);
}

async function* again(
  held: readonly Uint8Array[],
  iterator: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  for (const piece of held) yield piece;
  for (let next = await iterator.next(); !next.done; next = await iterator.next()) yield next.value;
}

/** Writes all of it. When the stream breaks, the file is aborted and the break thrown on; after a refusal the rest is the caller's. */
export async function pour(document: DocumentStream, file: SpoolFile): Promise<Refusal | undefined> {
  const chunks = document[Symbol.asyncIterator]();
  try {
    for (let chunk = await chunks.next(); !chunk.done; chunk = await chunks.next()) {
      const refused = await file.write(chunk.value);
      if (refused) return refused;
    }
    return undefined;
  } catch (error) {
    await file.abort();
    throw error;
  }
}

/** Says when the spool gave out a document that is not what it took in, or no longer has it. A disk that may yet answer is another matter. */
export const readNoting = (read: () => AsyncIterable<Uint8Array>, spoiled: () => void) =>
  async function* (): AsyncGenerator<Uint8Array> {
    try {
      yield* read();
    } catch (error) {
      if (isFault(error, "data-damaged") && error.retry === "never") spoiled();
      throw error;
    }
  };
