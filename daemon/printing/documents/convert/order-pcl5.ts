// Makes a PCL 5 document ask for the ordered sides, copies and paper only: its own commands win over what a printer is told of the job.
import type { Sides } from "../../../domain/document.ts";
import { sizeOfMedia } from "../../../domain/paper.ts";
import { paperNumber, paperOfNumber } from "../inspect/pcl5-page.ts";
import { Pcl5Syntax, type Pcl5Token } from "../inspect/pcl5-syntax.ts";

export interface PclOrder {
  /** Absent: as the document says, or else the printer is told. */
  readonly sides?: Sides;
  /** Each page so often. Absent: the printer is told. */
  readonly copies?: number;
  /** PWG name of the paper for all pages, whatever the document says. Absent: as it says. */
  readonly media?: string;
  /** PWG name of the paper for pages that name none. */
  readonly usualMedia?: string;
  /** Its pages come one after the other on the same paper: a reset between them, or the size once more, would begin a new sheet for each. */
  readonly isJoined?: true;
  /** Pages were drawn turned to the left, whatever the document says. */
  readonly liesAcross?: true;
}

const sideNumbers: Readonly<Record<Sides, number>> = {
  "one-sided": 0,
  "two-sided-long-edge": 1,
  "two-sided-short-edge": 2,
};

/** Margins above and below text together, and the height of a line, in points, where a document names none. */
const margins = 72;
const usualLine = 12;

const reset = "\x1bE";
/** Value of ESC & l # O: a page that was turned to the left comes out upright. */
const reverseLandscape = 3;

/** Value of ESC & l # A; undefined where the language has no number for that paper. */
function numberOfMedia(media = ""): number | undefined {
  const size = sizeOfMedia(media);
  return size && paperNumber(size);
}

/** Rewrites a PCL 5 document for an order while it streams. */
export async function* orderPcl5(
  document: AsyncIterable<Uint8Array>,
  order: PclOrder,
): AsyncGenerator<Uint8Array> {
  const writer = new OrderedPcl5(order);
  for await (const chunk of document) yield writer.push(chunk);
  yield writer.end();
}

/** Commands about the page are written one by one, so that any of them can be left out. */
const aboutPage = "\x1b&l";

class OrderedPcl5 {
  readonly #order: PclOrder;
  readonly #syntax = new Pcl5Syntax();
  #rest: Buffer = Buffer.alloc(0);
  /** Bytes to come that are no commands. */
  #data = 0;
  /** The ordered settings are still to be written. */
  #isDue = true;
  #hasBegun = false;
  /** Commands about the page, as they were given last. */
  readonly #given = new Map<string, number>();

  /** Values of ESC & l # A, for all pages, and for those before the document names its paper. */
  readonly #paper: number | undefined;
  readonly #firstPaper: number | undefined;

  constructor(order: PclOrder) {
    this.#order = order;
    this.#paper = numberOfMedia(order.media);
    this.#firstPaper = this.#paper ?? numberOfMedia(order.usualMedia);
  }

  push(chunk: Uint8Array): Buffer {
    const bytes = Buffer.concat([this.#rest, chunk]);
    const parts: Buffer[] = [];
    let at = Math.min(this.#data, bytes.length);
    this.#data -= at;
    /** Up to here all is written. */
    let written = 0;
    for (
      let token = this.#syntax.next(bytes, at);
      token !== undefined;
      token = this.#syntax.next(bytes, at)
    ) {
      const end = at + token.length;
      const before = this.#before(token);
      const instead = this.#instead(token, bytes.subarray(at, end));
      if (before !== "" || instead !== undefined) {
        const from = instead === undefined ? at : end;
        parts.push(bytes.subarray(written, at), Buffer.from(`${before}${instead ?? ""}`, "latin1"));
        written = from;
      }
      at = Math.min(end + token.data, bytes.length);
      this.#data = end + token.data - at;
    }
    this.#rest = bytes.subarray(at);
    return Buffer.concat([...parts, bytes.subarray(written, at)]);
  }

  end(): Buffer {
    return Buffer.concat([this.#rest, Buffer.from(this.#order.isJoined ? reset : "", "latin1")]);
  }

  /** Writes the ordered settings before the first page, and again after a reset. */
  #before({ what }: Pcl5Token): string {
    if (what === "E" || !this.#isDue) return "";
    this.#isDue = false;
    const { sides, copies = 1 } = this.#order;
    const paper = this.#firstPaper === undefined ? "" : `${aboutPage}${this.#firstPaper}A`;
    return `${paper}${sides ? `${aboutPage}${sideNumbers[sides]}S` : ""}${copies > 1 ? `${aboutPage}${copies}X` : ""}`;
  }

  /** undefined: it stays as it came. */
  #instead(token: Pcl5Token, bytes: Buffer): string | undefined {
    const { what } = token;
    if (what === "" && bytes.length === aboutPage.length && bytes.toString("latin1") === aboutPage) return "";
    if (what.startsWith("&l")) return this.#aboutPage(token, bytes.toString("latin1"));
    if (what !== "E") return undefined;
    const isLeftOut = this.#order.isJoined && this.#hasBegun;
    this.#isDue ||= !isLeftOut;
    this.#hasBegun = true;
    return isLeftOut ? "" : undefined;
  }

  /** Keeps page breaks where they were on the document's own paper, if that was shorter. */
  #lines(own: number): string {
    const [before, now] = [own, this.#paper ?? own].map((number) => paperOfNumber(number)?.[1] ?? 0) as [
      number,
      number,
    ];
    const isSpaced = this.#given.has("&lC") || this.#given.has("&lD");
    return before === 0 || before >= now || isSpaced
      ? ""
      : `${aboutPage}${Math.floor((before - margins) / usualLine)}F`;
  }

  #aboutPage({ what, value }: Pcl5Token, text: string): string {
    const { sides, isJoined } = this.#order;
    if (what === "&lX") return "";
    if (what === "&lA" && this.#paper !== undefined)
      return `${aboutPage}${this.#paper}A${this.#lines(value)}`;
    if (what === "&lS" && sides) return `${aboutPage}${sideNumbers[sides]}S`;
    const isSame = this.#given.get(what) === value;
    this.#given.set(what, value);
    if (isJoined && isSame && /[AO]$/.test(what)) return "";
    return (
      aboutPage + (what === "&lO" && this.#order.liesAcross ? `${reverseLandscape}O` : text.toUpperCase())
    );
  }
}
