// Separates documents that arrive concatenated in one stream. A CUPS server sends a job's files and banner
// pages back to back in one request. If several PDFs are joined like that, a PDF reader shows only the last.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { DocumentStream } from "./document-stream.ts";

/** A pattern for the boundary between two documents. The match ends where the next document starts. */
interface Boundary {
  /**
   * The literal text at which the pattern can match. It is searched for first, because that is fast. Node
   * finds a text of up to seven characters eight times as fast as a longer one.
   */
  readonly anchor: string;
  readonly pattern: RegExp;
}

/**
 * The boundary between two concatenated PDFs. It cannot match a PDF embedded in another document, because an
 * embedded PDF is followed by `endstream` or `%%EndDocument`, never by a PDF header.
 */
const pdfBoundary: Boundary = { anchor: "%%EOF", pattern: /^%%EOF[\s\0]{0,32}(?=%PDF-\d\.\d)/ };
const postScriptBoundary: Boundary = { anchor: "%%EOF", pattern: /^%%EOF\r?\n\x04(?=%!PS-Adobe-3\.0\r?\n)/ };
/** Matches the end of one PJL job when another `@PJL JOB` follows. */
const pjlBoundary: Boundary = {
  anchor: "@PJL EO",
  pattern: /^@PJL EOJ[^\n]{0,160}\n\s{0,4}\x1b%-12345X(?=\x1b%-12345X(?:@PJL[^\n]{0,120}\n){0,3}@PJL JOB\b)/,
};

const boundariesByFormat: Partial<Record<DocumentFormat, readonly Boundary[]>> = {
  "application/pdf": [pdfBoundary, pjlBoundary],
  "application/postscript": [postScriptBoundary, pjlBoundary],
};

/** The most bytes that any boundary pattern needs to see. */
const maxBoundaryBytes = 640;

/** Says whether documents of a format can be told apart in one stream. */
export const isSeparable = (format: DocumentFormat): boolean => format in boundariesByFormat;

/**
 * The offset at which the next document starts, considering only boundaries whose anchor is before `limit`.
 */
function findBoundary(bytes: Buffer, limit: number, boundaries: readonly Boundary[]): number | undefined {
  const found = boundaries.flatMap(({ anchor, pattern }) => {
    for (
      let at = bytes.indexOf(anchor);
      at >= 0 && at < limit;
      at = bytes.indexOf(anchor, at + anchor.length)
    ) {
      const [boundary] = pattern.exec(bytes.toString("latin1", at, at + maxBoundaryBytes)) ?? [];
      if (boundary !== undefined) return [at + boundary.length];
    }
    return [];
  });
  return found.length === 0 ? undefined : Math.min(...found);
}

/** Reads the documents of one stream one after the other, without dropping any byte. */
export class JoinedDocuments {
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #boundaries: readonly Boundary[];
  #pending: Buffer = Buffer.alloc(0);
  #hasEnded = false;

  constructor(stream: DocumentStream, format: DocumentFormat) {
    this.#chunks = stream[Symbol.asyncIterator]();
    this.#boundaries = boundariesByFormat[format] ?? [];
  }

  /** Says whether another document follows the one that was just read to its end. */
  get hasMore(): boolean {
    return this.#pending.length > 0;
  }

  async *read(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const bytes = this.#pending;
      const limit = this.#hasEnded ? bytes.length : Math.max(0, bytes.length - maxBoundaryBytes);
      const boundary = findBoundary(bytes, limit, this.#boundaries);
      const end = boundary ?? limit;
      this.#pending = bytes.subarray(end);
      if (end > 0) yield bytes.subarray(0, end);
      if (boundary !== undefined || this.#hasEnded) return;
      const next = await this.#chunks.next();
      if (next.done) this.#hasEnded = true;
      else if (this.#pending.length > 0) this.#pending = Buffer.concat([this.#pending, next.value]);
      else this.#pending = Buffer.from(next.value.buffer, next.value.byteOffset, next.value.length);
    }
  }
}
