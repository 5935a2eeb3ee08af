// Writes a PDF object by object (ISO 32000-1 §7.5), for documents the box makes itself.
import { deflateSync } from "node:zlib";

export interface PdfStream {
  /** The entries of the stream's dictionary, except `/Length`. */
  readonly about: string;
  readonly bytes: Uint8Array;
  /** Frees the bytes once they are written. Whoever takes the pieces must then copy each at once. */
  readonly free?: () => void;
}

/**
 * Writes objects as a PDF, numbered from 1. `catalog` says whether the first or the last object is the
 * catalog. Objects are consumed one at a time, so that a long document is never in memory twice.
 */
export function* writePdf(
  objects: Iterable<string | PdfStream>,
  catalog: "first" | "last" = "first",
  comment = "\xe2\xe3\xcf\xd3", // bytes above 127 mark the file as binary
): Generator<Uint8Array> {
  let at = 0;
  const offsets: number[] = [];
  const emit = (text: string): Uint8Array => {
    const bytes = Buffer.from(text, "latin1");
    at += bytes.length;
    return bytes;
  };
  yield emit(`%PDF-1.7\n%${comment}\n`);
  for (const object of objects) {
    offsets.push(at);
    if (typeof object === "string") {
      yield emit(`${offsets.length} 0 obj\n${object}\nendobj\n`);
      continue;
    }
    yield emit(`${offsets.length} 0 obj\n<<${object.about}/Length ${object.bytes.length}\n>>\nstream\n`);
    yield object.bytes;
    at += object.bytes.length;
    object.free?.();
    yield emit("\nendstream\nendobj\n");
  }
  const start = at;
  const size = offsets.length + 1;
  const table = offsets.map((offset) => `${String(offset).padStart(10, "0")} 00000 n \n`).join("");
  yield emit(
    `xref\n0 ${size}\n0000000000 65535 f \n${table}trailer<</Size ${size}/Root ${catalog === "first" ? 1 : offsets.length} 0 R>>\nstartxref\n${start}\n%%EOF\n`,
  );
}

/** Builds a Flate-compressed stream; `dictionary` holds further entries for its dictionary. */
export const compressStream = (bytes: Uint8Array, dictionary = ""): PdfStream => ({
  about: `${dictionary}/Filter/FlateDecode`,
  bytes: deflateSync(bytes),
});

/** PDF has no exponents. */
export const formatNumbers = (...values: readonly number[]): string =>
  values.map((value) => Number(value.toFixed(6))).join(" ");
