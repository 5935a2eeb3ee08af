// Decompresses documents as they arrive. `deflate` is accepted both raw (RFC 1951) and zlib-wrapped, as CUPS
// sends it. Decompression stops with an error if the size or the compression ratio is too high.
import { pipeline, Readable, type Transform } from "node:stream";
import { createGunzip, createInflate, createInflateRaw } from "node:zlib";
import { statuses } from "#ipp-protocol/codes.ts";
import { peek } from "#printing/documents/document-stream.ts";
import { DocumentError } from "./responses.ts";

export const compressions = ["none", "gzip", "deflate"] as const;
export type Compression = (typeof compressions)[number];
/** Says whether a keyword names a compression that the box accepts. */
export const isCompression = (text: string): text is Compression =>
  (compressions as readonly string[]).includes(text);

export interface UnpackLimits {
  /** Maximum size of one document after decompression. */
  readonly documentBytes: number;
  /**
   * Maximum compression ratio, enforced once the output exceeds `freeBytes`. Blank pages reach 200, zip bombs
   * 1000.
   */
  readonly ratio: number;
  readonly freeBytes: number;
}

export const unpackLimits: UnpackLimits = {
  documentBytes: 2 * 1024 ** 3,
  ratio: 300,
  freeBytes: 64 * 1024 ** 2,
};

/** Decompresses a document as it arrives. The same size limit applies to uncompressed documents. */
export const unpack = (
  document: AsyncIterable<Uint8Array>,
  compression: Compression,
  limits: UnpackLimits = unpackLimits,
): AsyncGenerator<Uint8Array> =>
  compression === "none"
    ? limitSize(document, limits.documentBytes)
    : decompressWithinLimits(document, compression, limits);

async function* decompressWithinLimits(
  document: AsyncIterable<Uint8Array>,
  compression: "gzip" | "deflate",
  limits: UnpackLimits,
): AsyncGenerator<Uint8Array> {
  let compressedBytes = 0;
  const countInput = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of document) {
      compressedBytes += chunk.length;
      // Copy the chunk, because zlib's thread may still be reading trailing bytes after the request is
      // answered and its memory freed.
      yield Buffer.from(chunk);
    }
  };
  let bytes = 0;
  for await (const chunk of decompress(countInput(), compression)) {
    bytes += chunk.length;
    if (bytes > limits.documentBytes) throw tooLarge(limits.documentBytes);
    if (bytes > limits.freeBytes && bytes > compressedBytes * limits.ratio) {
      throw new DocumentError(
        statuses.compressionError,
        `The document unpacks to more than ${limits.ratio} times its size.`,
      );
    }
    yield chunk;
  }
}

async function* limitSize(document: AsyncIterable<Uint8Array>, maxBytes: number): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const chunk of document) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw tooLarge(maxBytes);
    yield chunk;
  }
}

const tooLarge = (maxBytes: number): DocumentError =>
  new DocumentError(
    statuses.requestEntityTooLarge,
    `A document may have ${Math.floor(maxBytes / 1024 ** 2)} MiB at most.`,
  );

async function* decompress(
  document: AsyncIterable<Uint8Array>,
  compression: Compression,
): AsyncGenerator<Uint8Array> {
  const { start, document: whole, close } = await peek(document, 2);
  if (start.length === 0) return;
  const decompressor = createDecompressor(compression, start);
  let firstError: unknown;
  // This callback receives the first error. The loop below sees either the same error or only a premature
  // close.
  pipeline(Readable.from(whole, { objectMode: false }), decompressor, (error) => {
    firstError ??= error;
  });
  try {
    for await (const chunk of decompressor) yield chunk as Uint8Array;
  } catch (error) {
    if (isZlibError(firstError ?? error)) {
      throw new DocumentError(statuses.compressionError, `The document is not what ${compression} makes.`, {
        cause: firstError ?? error,
      });
    }
    throw firstError ?? error;
  } finally {
    decompressor.destroy();
    close();
  }
}

/**
 * RFC 8011 §5.4.32 specifies raw deflate (RFC 1951), but CUPS sends it zlib-wrapped (RFC 1950). The check
 * bits of the zlib header tell the two apart.
 */
function createDecompressor(compression: Compression, start: Uint8Array): Transform {
  if (compression === "gzip") return createGunzip();
  const [first = 0, second = 0] = start;
  const wrapped = (first & 0x0f) === 8 && ((first << 8) | second) % 31 === 0;
  return wrapped ? createInflate() : createInflateRaw();
}

const isZlibError = (error: unknown): boolean =>
  error instanceof Error && "code" in error && typeof error.code === "string" && error.code.startsWith("Z_");
