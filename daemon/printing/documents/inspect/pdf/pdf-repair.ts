// Repairs a PDF for PDFium by appending an incremental update (ISO 32000-1
// §7.5.6). The spool keeps the original. Without the repair PDFium would stop at a wrong /Count, and might
// find other objects than our parser where the cross-reference is broken.
import type { PdfFile } from "./pdf-file.ts";
import { type PdfDict, type PdfValue, serializePdfValue, toLatin1 } from "./pdf-syntax.ts";
import type { XrefEntry } from "./pdf-xref.ts";

/** The replacement for one object. If there are several for the same object, the last wins. */
export interface Correction {
  readonly ref: number;
  readonly value: PdfValue;
  /** Makes the object a stream, whose dictionary is `value`. */
  readonly bytes?: Uint8Array;
}

/**
 * Builds the bytes to append to a PDF for these corrections. If the objects had to be found by searching, the
 * update lists them all, so that no engine has to search again.
 */
export function buildPdfUpdate(file: PdfFile, corrections: readonly Correction[]): Uint8Array {
  const { xref, source } = file;
  const rows = new Map(xref.kind === "searched" ? xref.entries : []);
  let text = "\n";
  for (const correction of corrections) {
    const gen = xref.entries.get(correction.ref)?.gen ?? 0;
    rows.set(correction.ref, { at: source.length + text.length, gen });
    text += `${correction.ref} ${gen} obj\n${serializeObject(correction)}\nendobj\n`;
  }
  const at = source.length + text.length;
  const trailer = new Map<string, PdfValue>();
  for (const key of ["Root", "ID", "Info"])
    if (xref.trailer.has(key)) trailer.set(key, xref.trailer.get(key) ?? null);
  const size = xref.trailer.get("Size");
  // Take an unused object number, because a cross-reference stream is itself an object.
  const xrefNumber = [...rows.keys()].reduce(
    (highest, ref) => Math.max(highest, ref + 1),
    typeof size === "number" ? size : 0,
  );
  trailer.set("Size", xrefNumber + 1);
  if (xref.kind !== "searched") trailer.set("Prev", xref.startxref);
  text +=
    xref.kind === "table"
      ? writeXrefTable(trailer, rows, xref.base)
      : writeXrefStream(trailer, rows.set(xrefNumber, { at, gen: 0 }), xrefNumber, xref.base);
  return Buffer.from(`${text}startxref\n${at - xref.base}\n%%EOF\n`, "latin1");
}

const serializeObject = ({ value, bytes }: Correction): string =>
  bytes
    ? `${serializePdfValue(new Map(value as PdfDict).set("Length", bytes.length))}\nstream\n${toLatin1(bytes)}\nendstream`
    : serializePdfValue(value);

function writeXrefTable(trailer: PdfDict, rows: ReadonlyMap<number, XrefEntry>, base: number): string {
  const lines = [...rows].map(
    ([ref, { at, gen }]) =>
      `${ref} 1\n${String(at - base).padStart(10, "0")} ${String(gen).padStart(5, "0")} n \n`,
  );
  return `xref\n${lines.join("")}trailer\n${serializePdfValue(trailer)}\n`;
}

/**
 * Writes the update as a cross-reference stream, because readers do not expect a table after such streams.
 */
function writeXrefStream(
  trailer: PdfDict,
  rows: ReadonlyMap<number, XrefEntry>,
  xrefNumber: number,
  base: number,
): string {
  const toBigEndian = (value: number, bytes: number): string =>
    Array.from({ length: bytes }, (_, i) =>
      String.fromCharCode(Math.floor(value / 256 ** (bytes - 1 - i)) % 256),
    ).join("");
  const data = [...rows.values()]
    .map(({ at, gen, pack, index }) =>
      pack === undefined
        ? toBigEndian(1, 1) + toBigEndian(at - base, 4) + toBigEndian(gen, 2)
        : toBigEndian(2, 1) + toBigEndian(pack, 4) + toBigEndian(index ?? 0, 2),
    )
    .join("");
  const dict = new Map<string, PdfValue>([
    ...trailer,
    ["Type", { name: "XRef" }],
    ["W", [1, 4, 2]],
    ["Index", [...rows.keys()].flatMap((ref) => [ref, 1])],
    ["Length", data.length],
  ]);
  return `${xrefNumber} 0 obj\n${serializePdfValue(dict)}\nstream\n${data}\nendstream\nendobj\n`;
}
