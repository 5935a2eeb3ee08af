// Reads a picture's size in pixels from its header, without decoding it.

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns undefined for a format that is not known, or a header that is cut short. */
export function readPictureSize(bytes: Buffer): Size | undefined {
  if (bytes.length < 26) return undefined;
  const start = bytes.toString("latin1", 0, 4);
  if (start === "\x89PNG") return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
  if (start === "GIF8") return { width: bytes.readUInt16LE(6), height: bytes.readUInt16LE(8) };
  if (start === "RIFF" && bytes.length >= 30) return readWebpSize(bytes);
  if (start.startsWith("BM")) return readBmpSize(bytes);
  if (start === "II*\0" || start === "MM\0*") return readTiffSize(bytes);
  return start.startsWith("\xff\xd8\xff") ? readJpegSize(bytes) : undefined;
}

/** The header of OS/2 has 12 bytes and shorter numbers. A negative height means that the top row comes first. */
const readBmpSize = (bytes: Buffer): Size =>
  bytes.readUInt32LE(14) === 12
    ? { width: bytes.readUInt16LE(18), height: bytes.readUInt16LE(20) }
    : { width: bytes.readUInt32LE(18), height: Math.abs(bytes.readInt32LE(22)) };

/** Reads the extended, the lossless or the lossy header (RFC 9649). */
function readWebpSize(bytes: Buffer): Size | undefined {
  const kind = bytes.toString("latin1", 12, 16);
  const read14Bits = (at: number, shift: number): number => (bytes.readUInt32LE(at) >>> shift) & 0x3fff;
  if (kind === "VP8X") return { width: bytes.readUIntLE(24, 3) + 1, height: bytes.readUIntLE(27, 3) + 1 };
  if (kind === "VP8L") return { width: read14Bits(21, 0) + 1, height: read14Bits(21, 14) + 1 };
  return kind === "VP8 " ? { width: read14Bits(26, 0), height: read14Bits(26, 16) } : undefined;
}

const maxJpegSegments = 200;

function readJpegSize(bytes: Buffer): Size | undefined {
  const frame = findJpegFrame(bytes);
  return frame && { height: frame.readUInt16BE(5), width: frame.readUInt16BE(7) };
}

const coefficientBytes = 2;

/**
 * The bytes that libjpeg holds until the last scan of a progressive JPEG: a coefficient for each sample of each colour
 * (ITU T.81 §B.2.2). Any other JPEG gives 0.
 */
export function measureJpegCoefficients(bytes: Buffer): number {
  const frame = findJpegFrame(bytes);
  if (frame?.[1] !== 0xc2) return 0;
  const blocks = Array.from({ length: frame.readUInt8(9) }, (_, i) => {
    const sampling = frame[11 + 3 * i] ?? 0;
    return (sampling >> 4) * (sampling & 15);
  });
  const samplesPerPixel = blocks.reduce((sum, each) => sum + each, 0) / Math.max(1, ...blocks);
  return frame.readUInt16BE(5) * frame.readUInt16BE(7) * samplesPerPixel * coefficientBytes;
}

function findJpegFrame(bytes: Buffer): Buffer | undefined {
  for (let at = 2, n = 0; at + 9 < bytes.length && n < maxJpegSegments; n++) {
    const marker = bytes[at + 1] ?? 0;
    if (marker >= 0xc0 && marker <= 0xc3) return bytes.subarray(at);
    at += 2 + bytes.readUInt16BE(at + 2);
  }
  return undefined;
}

const tiff = { width: 256, height: 257, shortType: 3, entryBytes: 12 } as const;

function readTiffSize(bytes: Buffer): Size | undefined {
  const read = (at: number, length: number): number =>
    at + length > bytes.length ? 0 : bytes[bytes[0] === 0x49 ? "readUIntLE" : "readUIntBE"](at, length);
  // Entries are sorted by their tag, and only two tags come before the width and the height.
  const entries = [0, 1, 2, 3].map((n) => read(4, 4) + 2 + n * tiff.entryBytes);
  const [width, height] = [tiff.width, tiff.height].map((tag) => {
    const at = entries.find((entry) => read(entry, 2) === tag);
    return at && read(at + 8, read(at + 2, 2) === tiff.shortType ? 2 : 4);
  });
  return width && height ? { width, height } : undefined;
}
