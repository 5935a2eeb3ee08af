// Splits a printer driver's file into commands and documents as it streams. Drivers put PJL before and after
// a document (HP, PJL Technical Reference Manual), and some add lines in a vendor language. Pure;
// concatenating the pieces gives the file back.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { uel } from "#printing/printers/drivers/pjl/pjl.ts";

/** A command, or the bytes between two commands. `text` is its bytes read as Latin-1, with its line end. */
export interface CommandPiece {
  /**
   * `exit`: PJL's Universal Exit Language (UEL). `prescribe`: Kyocera's commands. `maker`: a line in another
   * vendor language. `filler`: padding.
   */
  readonly kind: "exit" | "pjl" | "prescribe" | "maker" | "filler";
  readonly text: string;
}

export interface DocumentPiece {
  readonly kind: "document";
  readonly bytes: Buffer;
  /** Undefined if the box does not know the document's language. */
  readonly format: DocumentFormat | undefined;
  /** Set on the first piece of each document. */
  readonly isFirst: boolean;
}

export type DriverFilePiece = CommandPiece | DocumentPiece;

const exitBytes = Buffer.from(uel, "latin1");

/**
 * Size limit of one command in a printer driver's file, and of the vendor-specific lines between two
 * commands. The longest known case is a job ticket of a few kB.
 */
const maxCommandBytes = 64 * 1024;

/** Bytes needed to tell a document from a command. */
const lookAheadBytes = 256;

/** A header is recognised only if it begins within this many bytes of the file's start. */
export const headerSearchBytes = 4096;

/** The formats by their name in PJL's `ENTER LANGUAGE`. */
const languages: Readonly<Record<string, DocumentFormat>> = {
  PCL: "application/vnd.hp-PCL",
  PCL5: "application/vnd.hp-PCL",
  PCLXL: "application/vnd.hp-PCLXL",
  PDF: "application/pdf",
  POSTSCRIPT: "application/postscript",
  PS: "application/postscript",
};

const signatures: readonly (readonly [start: RegExp, format: DocumentFormat])[] = [
  [/^%PDF-/, "application/pdf"],
  [/^%!/, "application/postscript"],
  [/^[()'] HP-PCL XL;/, "application/vnd.hp-PCLXL"],
  [/^\x1b[E&*(%]/, "application/vnd.hp-PCL"],
];

const headerStart = /^(?:\xef\xbb\xbf)?(?:[\0\x04\s]|\x1b[E\x01])*(?:\x1b%-12345X|@[PE]JL|!R!|%XRXbegin)/;
/** Brother's drivers wake the printer with thousands of zeros. */
const onlyPadding = /^[\0\x04]+$/;

/** Says whether a file begins with a driver's commands rather than with its document. */
export function hasDriverHeader(start: Uint8Array): boolean {
  const text = readLatin1(start, 0, headerSearchBytes);
  return headerStart.test(text) || (text.length === headerSearchBytes && onlyPadding.test(text));
}

const readLatin1 = (bytes: Uint8Array, from: number, length: number): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1", from, from + length);

const formatBySignature = (text: string): DocumentFormat | undefined =>
  signatures.find(([start]) => start.test(text))?.[1];

/** Splits a driver's file into pieces. Call `push` with chunks of any size, then `end`. */
export class DriverFileSplitter {
  #rest: Buffer = Buffer.alloc(0);
  #state: "start" | "commands" | "document" = "start";
  /** The language that `ENTER LANGUAGE` named for the next document. */
  #enteredLanguage: string | undefined;
  #format: DocumentFormat | undefined;
  #isFirst = true;
  #isEnded = false;

  push(chunk: Uint8Array): DriverFilePiece[] {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    const pieces: DriverFilePiece[] = [];
    while (this.#rest.length > 0) {
      const piece = this.#next();
      if (piece === undefined) break;
      this.#rest = this.#rest.subarray(piece.kind === "document" ? piece.bytes.length : piece.text.length);
      pieces.push(piece);
    }
    // Copy the rest, because the caller may reuse its chunk.
    this.#rest = Buffer.from(this.#rest);
    return pieces;
  }

  end(): DriverFilePiece[] {
    this.#isEnded = true;
    return this.push(new Uint8Array(0));
  }

  /** Returns the next piece, or undefined if more bytes are needed. */
  #next(): DriverFilePiece | undefined {
    if (this.#rest.subarray(0, exitBytes.length).equals(exitBytes)) {
      this.#state = "commands";
      this.#enteredLanguage = undefined;
      return { kind: "exit", text: uel };
    }
    if (this.#state === "document") return this.#readDocumentPiece();
    if (this.#rest.length < (this.#state === "start" ? headerSearchBytes : lookAheadBytes) && !this.#isEnded)
      return undefined;
    const head = readLatin1(this.#rest, 0, lookAheadBytes);
    if (this.#state === "start" && !hasDriverHeader(this.#rest))
      return this.#beginDocument(formatBySignature(head.replace(/^[\x04\s]+/, "")));
    this.#state = "commands";
    const filler = this.#fillerIn(head);
    if (filler !== "") return { kind: "filler", text: filler };
    if (head.startsWith("@PJL")) return this.#readPjlLine();
    if (head.startsWith("!R!")) return this.#readCommand("prescribe", /EXIT\s*(?:,\s*E\s*)?;/i);
    if (this.#enteredLanguage !== undefined) return this.#beginDocument(this.#enteredFormat(head));
    const format = formatBySignature(head);
    return format === undefined ? this.#makerLineOrText(head) : this.#beginDocument(format);
  }

  /**
   * Returns the padding at the start of `head`. In PCL, line ends and resets belong to the document unless
   * nothing else follows them.
   */
  #fillerIn(head: string): string {
    const beforeExit = /^(?:[\0\x04\t\n\r ]|\x1bE)+(?=\x1b%-12345X|!R!|$)/.exec(head)?.[0];
    if (beforeExit !== undefined) return beforeExit;
    const isPcl = languages[this.#enteredLanguage ?? ""] === "application/vnd.hp-PCL";
    return (isPcl ? /^\0+/ : /^(?:\xef\xbb\xbf|[\0\x04\t\n\r ]+)/).exec(head)?.[0] ?? "";
  }

  /**
   * Reads one PJL line, which ends with LF. Some printers also accept a lone CR, so a command after a CR is a
   * separate line.
   */
  #readPjlLine(): DriverFilePiece | undefined {
    const piece = this.#readCommand("pjl", /\n|\r(?<!\r[^\S\r]*\r)(?=\s*@PJL)/i);
    const [, language] =
      /^@PJL\s+ENTER\s+LANGUAGE\s*=\s*"?(\w+)/i.exec(piece?.kind === "pjl" ? piece.text : "") ?? [];
    if (language !== undefined) this.#enteredLanguage = language.toUpperCase();
    return piece;
  }

  /**
   * Reads a command up to `end` or up to PJL's Universal Exit Language sequence (UEL). If neither comes
   * within the size limit, the bytes are treated as a document of unknown format.
   */
  #readCommand(kind: CommandPiece["kind"], end: RegExp): DriverFilePiece | undefined {
    for (const length of [lookAheadBytes, maxCommandBytes]) {
      const text = readLatin1(this.#rest, 0, length);
      const exitAt = text.indexOf(uel);
      const found = end.exec(exitAt < 0 ? text : text.slice(0, exitAt));
      if (found) return { kind, text: text.slice(0, found.index + found[0].length) };
      if (exitAt >= 0) return { kind, text: text.slice(0, exitAt) };
      if (text.length < length) return this.#isEnded ? { kind, text } : undefined;
    }
    return this.#beginDocument(undefined);
  }

  /**
   * Trust the document's first bytes over the format named by PJL's `ENTER LANGUAGE`, as printers do. Drivers
   * label PDF as `POSTSCRIPT`, and PCL XL as `PCL`.
   */
  #enteredFormat(head: string): DocumentFormat | undefined {
    const declared = Object.hasOwn(languages, this.#enteredLanguage ?? "")
      ? languages[this.#enteredLanguage ?? ""]
      : undefined;
    const detected = formatBySignature(head);
    return declared === undefined || detected === "application/vnd.hp-PCL"
      ? declared
      : (detected ?? declared);
  }

  /**
   * Classifies unrecognised text. If the driver's header continues after it, it is a vendor-specific command
   * line. Otherwise it is a PCL document, because printers would print it.
   */
  #makerLineOrText(head: string): DriverFilePiece | undefined {
    if (/^(?:\x1b\x01)?@EJL/.test(head)) return this.#readCommand("maker", /\n/);
    const [ahead = ""] = readLatin1(this.#rest, 0, maxCommandBytes).split("\f", 1);
    if (/@PJL\s+ENTER\s|[\r\n]\x04?%(?:!|PDF-)/i.test(ahead))
      return this.#readCommand("maker", /\n|\r(?!\n)|(?<=.)(?=@PJL)/s);
    if (ahead.length === this.#rest.length && ahead.length < maxCommandBytes && !this.#isEnded)
      return undefined;
    return this.#beginDocument(
      /^[\t\n\f\r\x20-\x7e\xa0-\xff]{1,32}(?:$|[\t-\r\x1b -~])/.test(head) ? languages["PCL"] : undefined,
    );
  }

  #beginDocument(format: DocumentFormat | undefined): DriverFilePiece | undefined {
    this.#state = "document";
    this.#format = format;
    this.#isFirst = true;
    return this.#readDocumentPiece();
  }

  #readDocumentPiece(): DriverFilePiece | undefined {
    const exitAt = this.#rest.indexOf(exitBytes);
    const length =
      exitAt >= 0 ? exitAt : this.#rest.length - (this.#isEnded ? 0 : partialExitAtEnd(this.#rest));
    if (length === 0) return undefined;
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    return { kind: "document", bytes: this.#rest.subarray(0, length), format: this.#format, isFirst };
  }
}

/** Returns how many of the last bytes could be the start of PJL's Universal Exit Language (UEL) sequence. */
function partialExitAtEnd(bytes: Buffer): number {
  for (let length = Math.min(exitBytes.length - 1, bytes.length); length > 0; length--)
    if (bytes.subarray(bytes.length - length).equals(exitBytes.subarray(0, length))) return length;
  return 0;
}

/** Streams the pieces of a file. */
export async function* splitDriverFile(file: AsyncIterable<Uint8Array>): AsyncGenerator<DriverFilePiece> {
  const splitter = new DriverFileSplitter();
  for await (const chunk of file) yield* splitter.push(chunk);
  yield* splitter.end();
}
