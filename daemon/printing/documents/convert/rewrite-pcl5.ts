// Rewrites a PCL 5 document so that it requests only the duplex mode, copies and paper that were chosen for
// the job. This is needed because the document's own commands override the job settings sent to the printer.
import type { Sides } from "#domain/jobs/document.ts";
import { sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";
import { fromPclPaperNumber, toPclPaperNumber } from "../inspect/pcl/pcl5-page.ts";
import { Pcl5Syntax, type Pcl5Token } from "../inspect/pcl/pcl5-syntax.ts";

export interface PclOrder {
  /**
   * The one-sided or two-sided mode to force. If omitted, the document's own commands apply, or else the job
   * settings.
   */
  readonly sides?: Sides;
  /** How many times to print each page. If omitted, the number of copies is left to the job's settings. */
  readonly copies?: number;
  /** PWG name of the paper to force for all pages. If omitted, the document's own choice stands. */
  readonly media?: string;
  /** PWG name of the paper for pages that name none. */
  readonly usualMedia?: string;
  /** Removes the resets and repeated size commands between pages, each of which would start a new sheet. */
  readonly isJoined?: true;
  /** The pages were rendered rotated to the left, so the document's orientation command is overridden. */
  readonly liesAcross?: true;
}

const sideNumbers: Readonly<Record<Sides, number>> = {
  "one-sided": 0,
  "two-sided-long-edge": 1,
  "two-sided-short-edge": 2,
};

/** PCL's defaults in points: the top and bottom margins together, and the line height. */
const margins = 72;
const defaultLineHeight = 12;

const reset = "\x1bE";
/** The value of ESC & l # O that prints a page upright after it was rendered rotated to the left. */
const reverseLandscape = 3;

/** Returns the value of ESC & l # A for a paper; undefined if PCL 5 has no number for it. */
function pclPaperNumberOf(media = ""): number | undefined {
  const size = sizeOfMedia(media);
  return size && toPclPaperNumber(size);
}

/**
 * Rewrites a PCL 5 stream so that it prints with the requested one- or two-sided mode, number of copies and
 * paper.
 */
export async function* rewritePcl5(
  document: AsyncIterable<Uint8Array>,
  order: PclOrder,
): AsyncGenerator<Uint8Array> {
  const writer = new Pcl5Rewriter(order);
  for await (const chunk of document) yield writer.push(chunk);
  yield writer.end();
}

/**
 * The prefix of PCL's page-control commands. PCL can combine several commands after one prefix. These are
 * written out as separate commands, so that any of them can be dropped.
 */
const pageControlPrefix = "\x1b&l";

class Pcl5Rewriter {
  readonly #order: PclOrder;
  readonly #syntax = new Pcl5Syntax();
  #rest: Buffer = Buffer.alloc(0);
  /** Bytes of binary data still to pass through unparsed. */
  #dataBytesLeft = 0;
  /** True while the requested print settings still have to be written into the PCL stream. */
  #areSettingsDue = true;
  #hasBegun = false;
  /** The latest value of each page-control command. */
  readonly #lastValues = new Map<string, number>();

  /**
   * Paper sizes, as the numbers used in the PCL command ESC & l # A. `#paper` is forced on all pages.
   * `#firstPaper` applies until the document selects a paper size itself.
   */
  readonly #paper: number | undefined;
  readonly #firstPaper: number | undefined;

  constructor(order: PclOrder) {
    this.#order = order;
    this.#paper = pclPaperNumberOf(order.media);
    this.#firstPaper = this.#paper ?? pclPaperNumberOf(order.usualMedia);
  }

  push(chunk: Uint8Array): Buffer {
    const bytes = Buffer.concat([this.#rest, chunk]);
    const parts: Buffer[] = [];
    let at = Math.min(this.#dataBytesLeft, bytes.length);
    this.#dataBytesLeft -= at;
    /** Everything before this offset is already in `parts`. */
    let written = 0;
    for (
      let token = this.#syntax.next(bytes, at);
      token !== undefined;
      token = this.#syntax.next(bytes, at)
    ) {
      const end = at + token.length;
      const inserted = this.#settingsToInsert(token);
      const replacement = this.#replacementFor(token, bytes.subarray(at, end));
      if (inserted !== "" || replacement !== undefined) {
        const from = replacement === undefined ? at : end;
        parts.push(bytes.subarray(written, at), Buffer.from(`${inserted}${replacement ?? ""}`, "latin1"));
        written = from;
      }
      at = Math.min(end + token.data, bytes.length);
      this.#dataBytesLeft = end + token.data - at;
    }
    this.#rest = bytes.subarray(at);
    return Buffer.concat([...parts, bytes.subarray(written, at)]);
  }

  end(): Buffer {
    return Buffer.concat([this.#rest, Buffer.from(this.#order.isJoined ? reset : "", "latin1")]);
  }

  /**
   * Returns the PCL commands for the job's sides, copies and paper. They go before the first page, and again
   * after each printer reset.
   */
  #settingsToInsert({ what }: Pcl5Token): string {
    if (what === "E" || !this.#areSettingsDue) return "";
    this.#areSettingsDue = false;
    const { sides, copies = 1 } = this.#order;
    const paper = this.#firstPaper === undefined ? "" : `${pageControlPrefix}${this.#firstPaper}A`;
    return `${paper}${sides ? `${pageControlPrefix}${sideNumbers[sides]}S` : ""}${copies > 1 ? `${pageControlPrefix}${copies}X` : ""}`;
  }

  /** Returns the text that replaces a token, or undefined to leave it unchanged. */
  #replacementFor(token: Pcl5Token, bytes: Buffer): string | undefined {
    const { what } = token;
    if (
      what === "" &&
      bytes.length === pageControlPrefix.length &&
      bytes.toString("latin1") === pageControlPrefix
    )
      return "";
    if (what.startsWith("&l")) return this.#rewritePageControl(token, bytes.toString("latin1"));
    if (what !== "E") return undefined;
    const isLeftOut = this.#order.isJoined && this.#hasBegun;
    this.#areSettingsDue ||= !isLeftOut;
    this.#hasBegun = true;
    return isLeftOut ? "" : undefined;
  }

  /**
   * Returns the command that sets the text length (lines per page), if the document's own paper is shorter
   * than the paper forced on it. Pages then still break at the same lines.
   */
  #textLengthCommand(ownPaper: number): string {
    const [ownHeight, forcedHeight] = [ownPaper, this.#paper ?? ownPaper].map(
      (number) => fromPclPaperNumber(number)?.[1] ?? 0,
    ) as [number, number];
    const isSpaced = this.#lastValues.has("&lC") || this.#lastValues.has("&lD");
    return ownHeight === 0 || ownHeight >= forcedHeight || isSpaced
      ? ""
      : `${pageControlPrefix}${Math.floor((ownHeight - margins) / defaultLineHeight)}F`;
  }

  #rewritePageControl({ what, value }: Pcl5Token, text: string): string {
    const { sides, isJoined } = this.#order;
    if (what === "&lX") return "";
    if (what === "&lA" && this.#paper !== undefined)
      return `${pageControlPrefix}${this.#paper}A${this.#textLengthCommand(value)}`;
    if (what === "&lS" && sides) return `${pageControlPrefix}${sideNumbers[sides]}S`;
    const isSame = this.#lastValues.get(what) === value;
    this.#lastValues.set(what, value);
    if (isJoined && isSame && /[AO]$/.test(what)) return "";
    return (
      pageControlPrefix +
      (what === "&lO" && this.#order.liesAcross ? `${reverseLandscape}O` : text.toUpperCase())
    );
  }
}
