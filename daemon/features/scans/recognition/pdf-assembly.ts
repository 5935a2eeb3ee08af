// Assembles a PDF from new objects and from objects of other PDFs, whose streams are copied byte for byte. The
// file's layout is the strict one of PDF/A (ISO 19005-2 §6.1).
import { createHash } from "node:crypto";
import type { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import {
  isArray,
  isDict,
  isRef,
  PdfDamage,
  type PdfDict,
  type PdfRef,
  type PdfValue,
  serializePdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";

interface PdfObject {
  readonly value: PdfValue;
  readonly stream?: Uint8Array | undefined;
}

/** Copies a value of another PDF, and everything that it refers to. */
export type CopyValue = (value: PdfValue) => PdfValue;

export class PdfAssembly {
  readonly #objects: (() => PdfObject)[] = [];

  /** Adds an object that is built when it is written, so that only one picture is in memory at a time. */
  add(build: () => PdfObject): PdfRef {
    return { ref: this.#objects.push(build), gen: 0 };
  }

  /** `replacements` gives, by object number, what stands for objects of `file` that must not be copied. */
  copyFrom(file: PdfFile, replacements: Iterable<readonly [number, PdfValue]> = []): CopyValue {
    const copies = new Map(replacements);
    const copy: CopyValue = (value) => {
      if (isArray(value)) return value.map(copy);
      if (isDict(value)) return new Map([...value].map(([key, item]) => [key, copy(item)]));
      if (!isRef(value)) return value;
      if (!copies.has(value.ref))
        copies.set(
          value.ref,
          this.add(() => ({ value: copy(file.resolve(value)), stream: readStream(file, value) })),
        );
      return copies.get(value.ref) ?? null;
    };
    return copy;
  }

  *write(trailer: PdfDict): Generator<Uint8Array> {
    const hash = createHash("sha256");
    const offsets: number[] = [];
    let at = 0;
    const emit = (piece: string | Uint8Array): Uint8Array => {
      const bytes = typeof piece === "string" ? Buffer.from(piece, "latin1") : piece;
      hash.update(bytes);
      at += bytes.length;
      return bytes;
    };
    yield emit("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n");
    // Building an object may add further ones, which this loop then reaches.
    for (const build of this.#objects) {
      const { value, stream } = build();
      yield emit(`${offsets.push(at)} 0 obj\n`);
      if (stream && isDict(value)) {
        yield emit(`${serializePdfValue(new Map(value).set("Length", stream.length))}\nstream\n`);
        yield emit(stream);
        yield emit("\nendstream\nendobj\n");
      } else yield emit(`${serializePdfValue(value)}\nendobj\n`);
    }
    const id = hash.copy().digest().subarray(0, 16);
    const size = offsets.length + 1;
    const table = offsets.map((offset) => `${String(offset).padStart(10, "0")} 00000 n \n`).join("");
    const entries = serializePdfValue(new Map(trailer).set("Size", size).set("ID", [id, id]));
    yield emit(
      `xref\n0 ${size}\n0000000000 65535 f \n${table}trailer\n${entries}\nstartxref\n${at}\n%%EOF\n`,
    );
  }
}

/** Returns an object's stream, if it has one. Throws where viewers would repair the file and a copy lose data. */
function readStream(file: PdfFile, { ref }: PdfRef): Uint8Array | undefined {
  const entry = file.xref.entries.get(ref);
  if (entry === undefined) throw new PdfDamage("an object is missing");
  const streamAt = entry.pack === undefined ? file.objectAt(entry.at, ref).streamAt : undefined;
  if (streamAt === undefined) return undefined;
  const bytes = file.readEncodedStream(ref);
  const end = streamAt + bytes.length;
  if (!/^\s*endstream/.test(Buffer.from(file.source.slice(end, end + 32)).toString("latin1")))
    throw new PdfDamage("a stream has a wrong length");
  return bytes;
}
