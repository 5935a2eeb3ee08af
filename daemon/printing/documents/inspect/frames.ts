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

type FrameKind = (typeof frameKinds)[keyof typeof frameKinds];

export interface Frame {
  readonly kind: number;
  readonly payload: Uint8Array;
}

const headerBytes = 5;

/** Size limit of a frame's payload. The inspection result for 20 000 pages is 600 kB of JSON. */
export const maxFramePayloadBytes = 2 * 1024 * 1024;

/** The header to write before a payload of that length. */
export function encodeFrameHeader(kind: FrameKind, length: number): Uint8Array {
  const header = new Uint8Array(headerBytes);
  new DataView(header.buffer).setUint32(0, length);
  header[4] = kind;
  return header;
}

/** Yields the headers and payloads of as many frames as these bytes need. */
export function* encodeBytesFrames(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += maxFramePayloadBytes) {
    const payload = bytes.subarray(at, at + maxFramePayloadBytes);
    yield encodeFrameHeader(frameKinds.bytes, payload.length);
    yield payload;
  }
}

/** Builds a frame with a JSON payload. */
export const encodeJsonFrame = (kind: FrameKind, value: unknown): Uint8Array => {
  const payload = Buffer.from(JSON.stringify(value));
  return Buffer.concat([encodeFrameHeader(kind, payload.length), payload]);
};

/** Thrown when a frame declares a longer payload than the reader allows. */
export class FrameTooLong extends Error {}

/** Splits a stream into whole frames. Passing on a large piece costs the daemon no more than a small one. */
export function createFrameReader(): { push(chunk: Uint8Array): Frame[] } {
  const header = Buffer.alloc(headerBytes);
  /** What is being filled: the header, or the payload that it has announced. */
  let part = header;
  let filled = 0;
  return {
    push(chunk) {
      const frames: Frame[] = [];
      for (let rest = chunk; rest.length > 0 || part.length === 0;) {
        const taken = rest.subarray(0, part.length - filled);
        part.set(taken, filled);
        filled += taken.length;
        rest = rest.subarray(taken.length);
        if (filled < part.length) break;
        filled = 0;
        if (part === header) {
          const length = header.readUInt32BE(0);
          if (length > maxFramePayloadBytes) throw new FrameTooLong(`${length} bytes in one frame`);
          part = Buffer.allocUnsafeSlow(length);
        } else {
          frames.push({ kind: header.readUInt8(4), payload: part });
          part = header;
        }
      }
      return frames;
    },
  };
}
