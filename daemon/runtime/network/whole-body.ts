// Reads a stream of bytes into memory.

/** Returns undefined, and reads no further, once there are more than `maxBytes`. */
export async function readAtMost(
  body: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Reads a whole body, without a limit on its size. */
export const readBody = async (body: AsyncIterable<Uint8Array>): Promise<Buffer> =>
  (await readAtMost(body, Number.POSITIVE_INFINITY))!;

/** Reads a whole body as UTF-8, without a limit on its size. */
export const readBodyText = async (body: AsyncIterable<Uint8Array>): Promise<string> =>
  (await readBody(body)).toString();
