// Takes a driver's file apart for the inspection: hands on its documents for counting, and adds what its commands ask for to the facts.
import { findBlankBacks } from "../../../domain/blank-backs.ts";
import { defined } from "../../../domain/defined.ts";
import { type DocumentFacts, type DocumentFormat, drawnByPrinters, pack } from "../../../domain/document.ts";
import type { DriverSettings } from "../../../domain/driver-file.ts";
import { type Finish, kindOfFinish } from "../../../domain/finishes.ts";
import { mediaSize } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type FileSettings, HeaderReader } from "./header-settings.ts";
import { settingsInComments, withRecordedRequests } from "./postscript-run.ts";
import { PostScriptReader, WholeLines } from "./postscript-text.ts";
import { type DocumentPiece, hasHeader, type Piece, Splitter } from "./splitter.ts";

/** Bytes at the start of a document in which its first comments lie. */
const commentBytes = 64 * 1024;

/** Says whether a document may follow another in one file: it is counted with it, and printed with it. */
export const mayFollow = (first: DocumentFormat | undefined, next: DocumentFormat | undefined): boolean =>
  first === "application/postscript"
    ? next === first
    : [first, next].every((format) => drawnByPrinters.some((each) => each === format));

/** Reads one file of the given format: feed it with `push`, then call `end`, then `describe`. */
export class DriverFileReader {
  readonly #format: DocumentFormat;
  readonly #splitter = new Splitter();
  readonly #header = new HeaderReader();
  readonly #postScript = new PostScriptReader();
  #settings: FileSettings | undefined;
  #start = "";
  #hasHeader = false;
  #hasUncounted = false;

  constructor(format: DocumentFormat) {
    this.#format = format;
  }

  /** PWG name of the paper that the header names. Known once a document has begun. */
  get media(): string | undefined {
    return this.#settings?.media;
  }

  push(chunk: Uint8Array): readonly DocumentPiece[] {
    return this.#read(this.#splitter.push(chunk));
  }

  end(): readonly DocumentPiece[] {
    return this.#read(this.#splitter.end());
  }

  #read(pieces: readonly Piece[]): readonly DocumentPiece[] {
    const documents: DocumentPiece[] = [];
    for (const piece of pieces) {
      if (piece.kind !== "document") {
        this.#hasHeader ||= this.#settings === undefined;
        this.#header.read(piece);
        continue;
      }
      if (piece.isFirst) this.#beginDocument(piece);
      if (this.#hasUncounted) continue;
      this.#start += piece.bytes.toString("latin1", 0, commentBytes - this.#start.length);
      if (this.#format === "application/postscript") this.#postScript.read(piece.bytes);
      documents.push(piece);
    }
    return documents;
  }

  /** The first document's settings hold for all; a later one can only make the job dearer. */
  #beginDocument({ format }: DocumentPiece): void {
    const first = this.#settings;
    const next = this.#header.settings();
    this.#settings = next;
    if (first === undefined) return;
    this.#hasUncounted ||= !mayFollow(this.#format, format);
    const gray = first.gray && next.gray;
    this.#settings = {
      ...first,
      copies: Math.max(first.copies ?? 1, next.copies ?? 1),
      ...(first.gray ? { gray: gray === true } : {}),
    };
  }

  /**
   * Adds the file's settings to what counting found. `inDocument`: the requests of the document itself, which win over the header's;
   * `blanks`: numbers of its white pages.
   */
  describe(
    found: DocumentFacts | Refusal,
    inDocument: FileSettings,
    blanks: readonly number[] = [],
  ): DocumentFacts | Refusal {
    if (isRefusal(found)) return found;
    if (this.#hasUncounted) return refuse("document-format-not-supported");
    const header = this.#settings ?? {};
    const text = this.#postScript.settings();
    const comments = this.#format === "application/postscript" ? settingsInComments(this.#start) : {};
    const orderedCopies = inDocument.copies ?? header.copies;
    const orderedSides = inDocument.sides ?? header.sides;
    const sides = orderedSides ?? comments.sides;
    const needsServer =
      (orderedCopies === undefined && (comments.copies ?? 1) > 1) ||
      (orderedSides === undefined && sides !== undefined && !this.#postScript.hasDuplexFeature);
    const flag = (isSet: boolean | undefined): true | undefined => isSet || undefined;
    const driver: DriverSettings = {
      ...optionsOf([header, text, { removed: this.#header.settings().removed ?? [] }]),
      ...defined({
        gray: flag(inDocument.gray ?? header.gray),
        hasHeader: flag(this.#hasHeader),
        needsServer: flag(needsServer),
        copiesInDocument: flag(inDocument.copies !== undefined && this.#format === "application/vnd.hp-PCL"),
        copiesIncluded: flag(this.#hasHeader && /^%%PDFTOPDFNumCopies/m.test(this.#start)),
        blankBackEvery: findBlankBacks(pack(found).pages, blanks),
      }),
    };
    return {
      ...found,
      copiesInside: orderedCopies ?? comments.copies ?? 1,
      ...defined({ sidesInside: sides, mediaInside: this.#mediaOf(found) }),
      ...(Object.keys(driver).length > 0 ? { driver } : {}),
    };
  }

  /** PostScript has drawn its pages on the header's paper already, where they name none. PCL needs it again when it is printed. */
  #mediaOf({ pages }: DocumentFacts): string | undefined {
    const { media } = this;
    if (media === undefined || this.#format === "application/postscript") return undefined;
    return drawnByPrinters.includes(this.#format) || pages.some(({ size }) => size !== mediaSize(media))
      ? media
      : undefined;
  }
}

/** Joins the lists of several sources. Of two finishes of one kind the one with a place is kept. */
function optionsOf(
  sources: readonly FileSettings[],
): Pick<DriverSettings, "options" | "removed" | "finishes" | "paperType"> {
  const isExact = (finish: Finish): number => Number(finish.includes("-"));
  const all = sources.flatMap(({ finishes = [] }) => finishes).toSorted((a, b) => isExact(a) - isExact(b));
  const finishes = [...new Map(all.map((finish) => [kindOfFinish(finish), finish])).values()];
  const options = [
    ...new Set(sources.flatMap(({ options = [] }) => options)),
    ...(finishes.length > 0 ? (["finishing"] as const) : []),
  ];
  const removed = [...new Set(sources.flatMap(({ removed = [] }) => removed))];
  const unlessEmpty = <T>(list: readonly T[]): readonly T[] | undefined =>
    list.length > 0 ? list : undefined;
  return defined({
    options: unlessEmpty(options),
    removed: unlessEmpty(removed),
    finishes: unlessEmpty(finishes),
    paperType: sources.findLast(({ paperType }) => paperType !== undefined)?.paperType,
  });
}

/** Streams the copy of a PostScript or PDF file that is counted: its documents, without the commands around them. */
export async function* countedCopy(
  format: DocumentFormat,
  file: AsyncIterable<Uint8Array>,
  reader: DriverFileReader,
): AsyncGenerator<Uint8Array> {
  const lines = new WholeLines();
  let hasBegun = false;
  function* copy(pieces: readonly DocumentPiece[]): Iterable<Uint8Array> {
    for (const { bytes, isFirst } of pieces) {
      if (format !== "application/postscript") yield bytes;
      else
        yield Buffer.from(
          (isFirst && hasBegun ? `${lines.end()}\n` : "") + withRecordedRequests(lines.push(bytes)),
          "latin1",
        );
      hasBegun = true;
    }
  }
  for await (const chunk of file) yield* copy(reader.push(chunk));
  yield* copy(reader.end());
  yield Buffer.from(lines.end(), "latin1");
}

/** Says whether a file of this format, which begins with these bytes, may hold a driver's commands. PCL has a reader of its own. */
export const isDriverFile = (format: DocumentFormat, start: Uint8Array): boolean =>
  format === "application/postscript" || (format === "application/pdf" && hasHeader(start));
