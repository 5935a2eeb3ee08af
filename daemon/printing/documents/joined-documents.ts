// Separates documents that arrive in one stream. A CUPS server writes the files of a job and its banner pages one after the other into one
// request; of several PDF files joined like that, a reader shows the last one only.
import type { DocumentFormat } from "../../domain/document.ts";
import type { DocumentStream } from "./document-stream.ts";

/** The end of a document that is followed by the start of another. The match ends where the next one starts. */
interface Seam {
  /** Text at which the pattern can match; searched first, because that is fast. */
  readonly anchor: string;
  readonly pattern: RegExp;
}

/** A document that is embedded in another is followed by `endstream` or `%%EndDocument`, never by a header. */
const pdfSeam: Seam = { anchor: "%%EOF", pattern: /^%%EOF[\s\0]{0,32}(?=%PDF-\d\.\d)/ };
const postScriptSeam: Seam = { anchor: "%%EOF", pattern: /^%%EOF\r?\n\x04(?=%!PS-Adobe-3\.0\r?\n)/ };
/** The end of one PJL job, and the head of another that has a name. */
const pjlSeam: Seam = {
  anchor: "@PJL EOJ",
  pattern: /^@PJL EOJ[^\n]{0,160}\n\s{0,4}\x1b%-12345X(?=\x1b%-12345X(?:@PJL[^\n]{0,120}\n){0,3}@PJL JOB\b)/,
};

const seamsOf: Partial<Record<DocumentFormat, readonly Seam[]>> = {
  "application/pdf": [pdfSeam, pjlSeam],
  "application/postscript": [postScriptSeam, pjlSeam],
};

/** No pattern looks at more bytes. */
const seamBytes = 640;

/** Says whether documents of a format can be told apart in one stream. */
export const isSeparable = (format: DocumentFormat): boolean => format in seamsOf;

/** Offset at which the next document starts, for seams whose anchor lies before `limit`. */
function findSeam(bytes: Buffer, limit: number, seams: readonly Seam[]): number | undefined {
  const found = seams.flatMap(({ anchor, pattern }) => {
    for (
      let at = bytes.indexOf(anchor);
      at >= 0 && at < limit;
      at = bytes.indexOf(anchor, at + anchor.length)
    ) {
      const [seam] = pattern.exec(bytes.toString("latin1", at, at + seamBytes)) ?? [];
      if (seam !== undefined) return [at + seam.length];
    }
    return [];
  });
  return found.length === 0 ? undefined : Math.min(...found);
}

/** The documents of one stream, read one after the other. Together they have every byte of it. */
export class JoinedDocuments {
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #seams: readonly Seam[];
  #pending: Buffer = Buffer.alloc(0);
  #hasEnded = false;

  constructor(stream: DocumentStream, format: DocumentFormat) {
    this.#chunks = stream[Symbol.asyncIterator]();
    this.#seams = seamsOf[format] ?? [];
  }

  /** Says whether another document follows the one that was just read to its end. */
  get hasMore(): boolean {
    return this.#pending.length > 0;
  }

  async *read(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const bytes = this.#pending;
      const limit = this.#hasEnded ? bytes.length : Math.max(0, bytes.length - seamBytes);
      const seam = findSeam(bytes, limit, this.#seams);
      const end = seam ?? limit;
      this.#pending = bytes.subarray(end);
      if (end > 0) yield bytes.subarray(0, end);
      if (seam !== undefined || this.#hasEnded) return;
      const next = await this.#chunks.next();
      if (next.done) this.#hasEnded = true;
      else this.#pending = Buffer.concat([this.#pending, next.value]);
    }
  }
}
