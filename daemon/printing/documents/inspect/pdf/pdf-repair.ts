// Repairs a PDF for PDFium by appending an incremental update (ISO 32000-1
// §7.5.6). The spool keeps the original. Without the repair PDFium would stop at a wrong /Count, and might
// find other objects than our parser where the cross-reference is broken.
import type { PdfStream } from "#printing/documents/convert/write-pdf.ts";
import type { PdfFile } from "./pdf-file.ts";
import { type PdfDict, type PdfRef, type PdfValue, serializePdfValue } from "./pdf-syntax.ts";
import type { XrefEntry } from "./pdf-xref.ts";

/** The replacement for one object. If there are several for the same object, the last wins. */
export interface Correction {
  readonly ref: PdfRef;
  readonly dict: PdfDict;
  readonly isEmptyStream?: true;
}

/**
 * Builds the bytes to append to a PDF for these corrections. If the objects had to be found by searching, the
 * update lists them all, so that no engine has to search again. `added` holds new objects by their numbers.
 */
export function buildPdfUpdate(
  file: PdfFile,
  corrections: readonly Correction[],
  added: ReadonlyMap<number, string | PdfStream> = new Map(),
): Uint8Array {
  const { xref, source } = file;
  const rows = new Map<number, Row>();
  if (xref.kind === "searched") for (const [ref, entry] of xref.entries) rows.set(ref, entry);
  let text = "\n";
  for (const { ref, dict, isEmptyStream } of corrections) {
    rows.set(ref.ref, { at: source.length + text.length, gen: ref.gen });
    const body = isEmptyStream
      ? `${serializePdfValue(new Map([...dict, ["Length", 0]]))}\nstream\n\nendstream`
      : serializePdfValue(dict);
    text += `${ref.ref} ${ref.gen} obj\n${body}\nendobj\n`;
  }
  for (const [ref, object] of added) {
    rows.set(ref, { at: source.length + text.length, gen: 0 });
    text += `${ref} 0 obj\n${typeof object === "string" ? object : serializeStream(object)}\nendobj\n`;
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

const serializeStream = ({ about, bytes }: PdfStream): string =>
  `<<${about}/Length ${bytes.length}>>\nstream\n${Buffer.from(bytes).toString("latin1")}\nendstream`;

type Row = Pick<XrefEntry, "at" | "gen" | "pack" | "index">;

function writeXrefTable(trailer: PdfDict, rows: ReadonlyMap<number, Row>, base: number): string {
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
  rows: ReadonlyMap<number, Row>,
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
