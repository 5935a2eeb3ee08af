// Reads a file produced by a printer driver, which holds both commands and documents. The documents are
// passed on to have their pages counted. The print settings in the commands are added to the result of that
// inspection.

import { defined } from "#domain/defined.ts";
import {
  type DocumentFacts,
  type DocumentFormat,
  packFacts,
  passThroughFormats,
} from "#domain/jobs/document.ts";
import type { DriverSettings } from "#domain/jobs/driver-file.ts";
import { findBlankBacks } from "#domain/jobs/options/blank-backs.ts";
import { type Finish, kindOfFinish } from "#domain/jobs/options/finishings.ts";
import { mediaSize } from "#domain/jobs/paper/paper-size.ts";
import type { DriverCommand } from "#domain/printers/queue-driver.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type FileSettings, HeaderReader } from "./header-settings.ts";
import { LearnedPostScript } from "./learned-postscript.ts";
import { PostScriptReader, WholeLines } from "./postscript-command-filter.ts";
import { readCommentSettings, withRecordedRequests } from "./postscript-settings.ts";
import { type DocumentPiece, type DriverFilePiece, DriverFileSplitter, hasDriverHeader } from "./splitter.ts";

/** How much of a document's start is searched for header comments. */
const commentBytes = 64 * 1024;

/** Says whether a document may follow another in the same file, to be counted and printed with it. */
export const mayFollowDocument = (
  first: DocumentFormat | undefined,
  next: DocumentFormat | undefined,
): boolean =>
  first === "application/postscript"
    ? next === first
    : [first, next].every((format) => passThroughFormats.some((each) => each === format));

/** Reads one file of the given format: feed it with `push`, then call `end`, then `describe`. */
export class DriverFileReader {
  readonly #format: DocumentFormat;
  readonly #splitter = new DriverFileSplitter();
  readonly #header: HeaderReader;
  readonly #postScript = new PostScriptReader();
  readonly learnedPostScript: LearnedPostScript;
  /** The meanings of the learned commands in the headers of all documents. */
  readonly #learnedInHeaders = new Set<DriverCommand["means"]>();
  #settings: FileSettings | undefined;
  #start = "";
  #hasHeader = false;
  #hasUncounted = false;

  constructor(format: DocumentFormat, commands: readonly DriverCommand[] = []) {
    this.#header = new HeaderReader(commands);
    this.learnedPostScript = new LearnedPostScript(commands);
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

  #read(pieces: readonly DriverFilePiece[]): readonly DocumentPiece[] {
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

  /**
   * A printer driver's file can hold several documents, and the settings of the first apply to all. The
   * settings of a later document count only if they raise the price, by asking for more copies or for colour.
   */
  #beginDocument({ format }: DocumentPiece): void {
    const first = this.#settings;
    const next = this.#header.settings();
    this.#settings = next;
    for (const means of this.#header.learnedMeanings()) this.#learnedInHeaders.add(means);
    if (first === undefined) return;
    this.#hasUncounted ||= !mayFollowDocument(this.#format, format);
    const gray = first.gray && next.gray;
    this.#settings = {
      ...first,
      copies: Math.max(first.copies ?? 1, next.copies ?? 1),
      ...(first.gray ? { gray: gray === true } : {}),
    };
  }

  /**
   * Adds the settings from the driver's file to the results of page counting. `inDocument` holds the settings
   * that the document itself requests, which override those in the driver's header. `blanks` lists the
   * numbers of the document's blank pages.
   */
  describe(
    facts: DocumentFacts | Refusal,
    inDocument: FileSettings,
    blanks: readonly number[] = [],
  ): DocumentFacts | Refusal {
    if (isRefusal(facts)) return facts;
    if (this.#hasUncounted) return refuse("document-format-not-supported");
    const header = this.#settings ?? {};
    const text = this.#postScript.settings();
    const comments = this.#format === "application/postscript" ? readCommentSettings(this.#start) : {};
    const orderedCopies = inDocument.copies ?? header.copies;
    const orderedSides = inDocument.sides ?? header.sides;
    const sides = orderedSides ?? comments.sides;
    const needsServer =
      (orderedCopies === undefined && (comments.copies ?? 1) > 1) ||
      (orderedSides === undefined && sides !== undefined && !this.#postScript.hasDuplexFeature);
    const flag = (isSet: boolean | undefined): true | undefined => isSet || undefined;
    const gray = inDocument.gray ?? header.gray;
    const learned = [...this.#learnedInHeaders, ...this.learnedPostScript.found];
    const driver: DriverSettings = {
      ...mergeOptions([header, text, { removed: this.#header.settings().removed ?? [] }]),
      ...defined({
        gray: flag(gray),
        hasGrayCommand: flag(gray && learned.includes("gray")),
        hasColorCommand: flag(gray && learned.includes("color")),
        hasHeader: flag(this.#hasHeader),
        needsServer: flag(needsServer),
        copiesInDocument: flag(inDocument.copies !== undefined && this.#format === "application/vnd.hp-PCL"),
        copiesIncluded: flag(this.#hasHeader && /^%%PDFTOPDFNumCopies/m.test(this.#start)),
        blankBackEvery: findBlankBacks(packFacts(facts).pages, blanks),
      }),
    };
    return {
      ...facts,
      copiesInside: orderedCopies ?? comments.copies ?? 1,
      ...defined({ sidesInside: sides, mediaInside: this.#mediaOf(facts) }),
      ...(Object.keys(driver).length > 0 ? { driver } : {}),
    };
  }

  /**
   * The paper size named in the driver's header, if it is still needed at print time. PCL needs it.
   * PostScript does not, because it has already been rendered on that paper.
   */
  #mediaOf({ pages }: DocumentFacts): string | undefined {
    const { media } = this;
    if (media === undefined || this.#format === "application/postscript") return undefined;
    return passThroughFormats.includes(this.#format) || pages.some(({ size }) => size !== mediaSize(media))
      ? media
      : undefined;
  }
}

/**
 * Merges the print options found in several parts of a printer driver's file. If two finishes are of the same
 * kind, such as two requests for stapling, the one that names a position on the page wins.
 */
function mergeOptions(
  sources: readonly FileSettings[],
): Pick<DriverSettings, "options" | "removed" | "finishes" | "paperType" | "tray"> {
  const hasPosition = (finish: Finish): number => Number(finish.includes("-"));
  const all = sources
    .flatMap(({ finishes = [] }) => finishes)
    .toSorted((a, b) => hasPosition(a) - hasPosition(b));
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
    tray: sources.findLast(({ tray }) => tray !== undefined)?.tray,
  });
}

/** Streams a PostScript or PDF file for counting: only its documents, without the commands around them. */
export async function* streamForCounting(
  format: DocumentFormat,
  file: AsyncIterable<Uint8Array>,
  reader: DriverFileReader,
): AsyncGenerator<Uint8Array> {
  const lines = new WholeLines();
  const learned = reader.learnedPostScript;
  const toBytes = (text: string): Buffer => Buffer.from(withRecordedRequests(text), "latin1");
  let hasBegun = false;
  function* copy(pieces: readonly DocumentPiece[]): Iterable<Uint8Array> {
    for (const { bytes, isFirst } of pieces) {
      if (format !== "application/postscript") yield bytes;
      else yield toBytes(learned.push((isFirst && hasBegun ? `${lines.end()}\n` : "") + lines.push(bytes)));
      hasBegun = true;
    }
  }
  for await (const chunk of file) yield* copy(reader.push(chunk));
  yield* copy(reader.end());
  yield toBytes(learned.push(lines.end()) + learned.end());
}

/**
 * Says whether a file with this format and these first bytes could contain a printer driver's commands.
 * Returns false for PCL, because a separate reader handles PCL.
 */
export const isDriverFile = (format: DocumentFormat, start: Uint8Array): boolean =>
  format === "application/postscript" || (format === "application/pdf" && hasDriverHeader(start));
