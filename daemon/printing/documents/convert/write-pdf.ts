// Writes a PDF object by object (ISO 32000-1 §7.5), for documents the box makes itself.
import { deflateSync } from "node:zlib";

export interface PdfStream {
  /** Entries of its dictionary, without the length. */
  readonly about: string;
  readonly bytes: Uint8Array;
}

/**
 * Writes objects as a PDF, numbered from 1; the `catalog` comes first, or last.
 * They are taken one by one, so that a long document is never whole in memory twice.
 */
export function* writePdf(
  objects: Iterable<string | PdfStream>,
  catalog: "first" | "last" = "first",
): Generator<Uint8Array> {
  let at = 0;
  const offsets: number[] = [];
  const said = (text: string): Uint8Array => {
    const bytes = Buffer.from(text, "latin1");
    at += bytes.length;
    return bytes;
  };
  yield said("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"); // bytes above 127: no program takes it for text
  for (const object of objects) {
    offsets.push(at);
    if (typeof object === "string") {
      yield said(`${offsets.length} 0 obj ${object}\nendobj\n`);
      continue;
    }
    yield said(`${offsets.length} 0 obj <<${object.about}/Length ${object.bytes.length}>>stream\n`);
    yield object.bytes;
    at += object.bytes.length;
    yield said("\nendstream\nendobj\n");
  }
  const start = at;
  const size = offsets.length + 1;
  const table = offsets.map((offset) => `${String(offset).padStart(10, "0")} 00000 n \n`).join("");
  yield said(
    `xref\n0 ${size}\n0000000000 65535 f \n${table}trailer<</Size ${size}/Root ${catalog === "first" ? 1 : offsets.length} 0 R>>\nstartxref\n${start}\n%%EOF\n`,
  );
}

/** Makes a stream of these bytes, compressed with Flate; `about`: further entries of its dictionary. */
export const packed = (bytes: Uint8Array, about = ""): PdfStream => ({
  about: `${about}/Filter/FlateDecode`,
  bytes: deflateSync(bytes),
});

/** A4 in points. */
export const paper = { width: 595.28, height: 841.89 } as const;
