// Splits the file of a printer driver into its commands and its documents while it streams. Drivers put PJL before and after a document
// (HP, PJL Technical Reference Manual), and some add lines in their maker's own language. Pure; the pieces add up to the file.
import type { DocumentFormat } from "../../../domain/document.ts";
import { uel } from "../../printers/drivers/pjl.ts";

/** A command, or the bytes between two commands. `text` is its bytes read as Latin-1, with its line end. */
export interface CommandPiece {
  /** `exit`: PJL's universal exit. `prescribe`: Kyocera's commands. `maker`: a line of another kind. `filler`: padding. */
  readonly kind: "exit" | "pjl" | "prescribe" | "maker" | "filler";
  readonly text: string;
}

export interface DocumentPiece {
  readonly kind: "document";
  readonly bytes: Buffer;
  /** Undefined: a language that the box does not know. */
  readonly format: DocumentFormat | undefined;
  /** Set on the first piece of each document. */
  readonly isFirst: boolean;
}

export type Piece = CommandPiece | DocumentPiece;

const exitBytes = Buffer.from(uel, "latin1");

/** Limit of one command, and of the maker's lines between two commands. The longest known is a ticket of some kB. */
const maxCommandBytes = 64 * 1024;

/** Bytes needed to tell a document from a command. */
const lookAheadBytes = 256;

/** Bytes in which a header has to begin. */
export const startBytes = 4096;

/** Names that `ENTER LANGUAGE` has for the formats. */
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
export function hasHeader(start: Uint8Array): boolean {
  const text = latin1(start, 0, startBytes);
  return headerStart.test(text) || (text.length === startBytes && onlyPadding.test(text));
}

const latin1 = (bytes: Uint8Array, from: number, length: number): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1", from, from + length);

const formatBySignature = (text: string): DocumentFormat | undefined =>
  signatures.find(([start]) => start.test(text))?.[1];

/** Feed it the file in chunks of any size, then call `end`. */
export class Splitter {
  #rest: Buffer = Buffer.alloc(0);
  #state: "start" | "commands" | "document" = "start";
  /** The language that `ENTER LANGUAGE` named for the next document. */
  #entered: string | undefined;
  #format: DocumentFormat | undefined;
  #isFirst = true;
  #isEnded = false;

  push(chunk: Uint8Array): Piece[] {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    const pieces: Piece[] = [];
    while (this.#rest.length > 0) {
      const piece = this.#next();
      if (piece === undefined) break;
      this.#rest = this.#rest.subarray(piece.kind === "document" ? piece.bytes.length : piece.text.length);
      pieces.push(piece);
    }
    // The caller may use its chunk again.
    this.#rest = Buffer.from(this.#rest);
    return pieces;
  }

  end(): Piece[] {
    this.#isEnded = true;
    return this.push(new Uint8Array(0));
  }

  /** Undefined: more bytes are needed. */
  #next(): Piece | undefined {
    if (this.#rest.subarray(0, exitBytes.length).equals(exitBytes)) {
      this.#state = "commands";
      this.#entered = undefined;
      return { kind: "exit", text: uel };
    }
    if (this.#state === "document") return this.#documentPiece();
    if (this.#rest.length < (this.#state === "start" ? startBytes : lookAheadBytes) && !this.#isEnded)
      return undefined;
    const head = latin1(this.#rest, 0, lookAheadBytes);
    if (this.#state === "start" && !hasHeader(this.#rest))
      return this.#beginDocument(formatBySignature(head.replace(/^[\x04\s]+/, "")));
    this.#state = "commands";
    const filler = this.#fillerIn(head);
    if (filler !== "") return { kind: "filler", text: filler };
    if (head.startsWith("@PJL")) return this.#pjlLine();
    if (head.startsWith("!R!")) return this.#command("prescribe", /EXIT\s*(?:,\s*E\s*)?;/i);
    if (this.#entered !== undefined) return this.#beginDocument(this.#enteredFormat(head));
    const format = formatBySignature(head);
    return format === undefined ? this.#makerLineOrText(head) : this.#beginDocument(format);
  }

  /** Line ends and resets are part of a PCL document, unless nothing else follows them. */
  #fillerIn(head: string): string {
    const beforeExit = /^(?:[\0\x04\t\n\r ]|\x1bE)+(?=\x1b%-12345X|!R!|$)/.exec(head)?.[0];
    if (beforeExit !== undefined) return beforeExit;
    const isPcl = languages[this.#entered ?? ""] === "application/vnd.hp-PCL";
    return (isPcl ? /^\0+/ : /^(?:\xef\xbb\xbf|[\0\x04\t\n\r ]+)/).exec(head)?.[0] ?? "";
  }

  /** A line ends with LF. Some printers also take CR alone, so a command after one is a line of its own. */
  #pjlLine(): Piece | undefined {
    const piece = this.#command("pjl", /\n|\r(?=\s*@PJL)/i);
    const [, language] =
      /^@PJL\s+ENTER\s+LANGUAGE\s*=\s*"?(\w+)/i.exec(piece?.kind === "pjl" ? piece.text : "") ?? [];
    if (language !== undefined) this.#entered = language.toUpperCase();
    return piece;
  }

  /** The command up to its end, or up to a universal exit. One without an end in sight is data of an unknown kind. */
  #command(kind: CommandPiece["kind"], end: RegExp): Piece | undefined {
    for (const length of [lookAheadBytes, maxCommandBytes]) {
      const text = latin1(this.#rest, 0, length);
      const exitAt = text.indexOf(uel);
      const found = end.exec(exitAt < 0 ? text : text.slice(0, exitAt));
      if (found) return { kind, text: text.slice(0, found.index + found[0].length) };
      if (exitAt >= 0) return { kind, text: text.slice(0, exitAt) };
      if (text.length < length) return this.#isEnded ? { kind, text } : undefined;
    }
    return this.#beginDocument(undefined);
  }

  /** Printers believe the document more than its announcement: PDF is sent as `POSTSCRIPT`, and PCL XL as `PCL`. */
  #enteredFormat(head: string): DocumentFormat | undefined {
    const named = Object.hasOwn(languages, this.#entered ?? "") ? languages[this.#entered ?? ""] : undefined;
    const seen = formatBySignature(head);
    return named === undefined || seen === "application/vnd.hp-PCL" ? named : (seen ?? named);
  }

  /** Unknown text is a maker's own line where the header goes on after it. Otherwise printers print it, as PCL. */
  #makerLineOrText(head: string): Piece | undefined {
    if (/^(?:\x1b\x01)?@EJL/.test(head)) return this.#command("maker", /\n/);
    const [ahead = ""] = latin1(this.#rest, 0, maxCommandBytes).split("\f", 1);
    if (/@PJL\s+ENTER\s|[\r\n]\x04?%(?:!|PDF-)/i.test(ahead))
      return this.#command("maker", /\n|\r(?!\n)|(?<=.)(?=@PJL)/s);
    if (ahead.length === this.#rest.length && ahead.length < maxCommandBytes && !this.#isEnded)
      return undefined;
    return this.#beginDocument(
      /^[\t\n\f\r\x20-\x7e\xa0-\xff]{1,32}(?:$|[\t-\r\x1b -~])/.test(head) ? languages["PCL"] : undefined,
    );
  }

  #beginDocument(format: DocumentFormat | undefined): Piece | undefined {
    this.#state = "document";
    this.#format = format;
    this.#isFirst = true;
    return this.#documentPiece();
  }

  #documentPiece(): Piece | undefined {
    const exitAt = this.#rest.indexOf(exitBytes);
    const length =
      exitAt >= 0 ? exitAt : this.#rest.length - (this.#isEnded ? 0 : partialExitAtEnd(this.#rest));
    if (length === 0) return undefined;
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    return { kind: "document", bytes: this.#rest.subarray(0, length), format: this.#format, isFirst };
  }
}

/** Number of last bytes that may begin a universal exit. */
function partialExitAtEnd(bytes: Buffer): number {
  for (let length = Math.min(exitBytes.length - 1, bytes.length); length > 0; length--)
    if (bytes.subarray(bytes.length - length).equals(exitBytes.subarray(0, length))) return length;
  return 0;
}

/** Streams the pieces of a file. */
export async function* piecesOfFile(file: AsyncIterable<Uint8Array>): AsyncGenerator<Piece> {
  const splitter = new Splitter();
  for await (const chunk of file) yield* splitter.push(chunk);
  yield* splitter.end();
}
