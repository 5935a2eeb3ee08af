// The framing protocol between the daemon and an inspector process: length, kind, payload. A document may
// have compromised the inspector, so frame sizes are limited here and results are validated in
// `daemon/printing/documents/inspect/result-validation.ts`.

export const frameKinds = {
  /** To the inspector, once at the start: its settings (JSON). */
  hello: 1,
  /** To the inspector: a document starts (JSON: its format, and what to do with it). */
  begin: 2,
  /** To the inspector: bytes of the document. From the inspector: bytes of the converted PDF, or of the sides. */
  bytes: 3,
  /** To the inspector process: all bytes of the document have been sent. */
  end: 4,
  /** The document will not be completed, so the inspector should discard it. */
  abort: 5,
  /** From the inspector: it has finished a printed side. */
  side: 6,
  /**
   * From the inspector: the result as JSON. One for each `begin`, after all the document's bytes were read.
   */
  answer: 7,
  /** From the inspector, before the result: the requested page (or the first) as PNG. */
  picture: 8,
  /** From the inspector: it has rendered another `pagesPerTimeout` pages. */
  progress: 9,
} as const;

export type FrameKind = (typeof frameKinds)[keyof typeof frameKinds];

export interface Frame {
  readonly kind: number;
  readonly payload: Uint8Array;
}

const headerBytes = 5;

/**
 * Size limit of a frame's payload. The inspection result for 20 000 pages is 600 kB of JSON. `bytes` frames
 * are streamed in pieces and have no such limit.
 */
export const maxFramePayloadBytes = 2 * 1024 * 1024;

/** The header to write before a payload of that length. */
export function encodeFrameHeader(kind: FrameKind, length: number): Uint8Array {
  const header = new Uint8Array(headerBytes);
  new DataView(header.buffer).setUint32(0, length);
  header[4] = kind;
  return header;
}

/** Builds a frame with a JSON payload. */
export const encodeJsonFrame = (kind: FrameKind, value: unknown): Uint8Array => {
  const payload = new TextEncoder().encode(JSON.stringify(value));
  const frame = new Uint8Array(headerBytes + payload.length);
  frame.set(encodeFrameHeader(kind, payload.length));
  frame.set(payload, headerBytes);
  return frame;
};

/** Thrown when a frame declares a longer payload than the reader allows. */
export class FrameTooLong extends Error {}

/** Splits a stream into frames. A `bytes` frame is passed on in pieces as they arrive. */
export function createFrameReader(): { push(chunk: Uint8Array): Frame[] } {
  let pending: Uint8Array = new Uint8Array(0);
  let bytesLeft = 0;
  return {
    push(chunk) {
      const frames: Frame[] = [];
      let data = chunk;
      if (pending.length > 0) {
        data = new Uint8Array(pending.length + chunk.length);
        data.set(pending);
        data.set(chunk, pending.length);
        pending = new Uint8Array(0);
      }
      let at = 0;
      while (at < data.length) {
        if (bytesLeft > 0) {
          const piece = data.subarray(at, Math.min(data.length, at + bytesLeft));
          frames.push({ kind: frameKinds.bytes, payload: piece });
          bytesLeft -= piece.length;
          at += piece.length;
          continue;
        }
        if (data.length - at < headerBytes) break;
        const length = new DataView(data.buffer, data.byteOffset + at).getUint32(0);
        const kind = data[at + 4] ?? 0;
        if (kind === frameKinds.bytes) {
          bytesLeft = length;
          at += headerBytes;
          continue;
        }
        if (length > maxFramePayloadBytes) throw new FrameTooLong(`${length} bytes in one frame`);
        if (data.length - at < headerBytes + length) break;
        frames.push({ kind, payload: data.subarray(at + headerBytes, at + headerBytes + length) });
        at += headerBytes + length;
      }
      pending = data.slice(at);
      return frames;
    },
  };
}
