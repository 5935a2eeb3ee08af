// Pages of a document, the ticket by which a user wants them printed, and the impressions and sheets that result.
import { assert } from "./bug.ts";
import type { DriverSettings } from "./driver-file.ts";
import { mediaSize, type PaperSize, type SizeClass } from "./paper.ts";
import type { PrintOptions } from "./print-options.ts";

/** Formats of word processors, tables and slides; the older kind is one format for all three. */
export const officeFormats = [
  "application/msword",
  "application/rtf",
  "application/vnd.oasis.opendocument.presentation",
  "application/vnd.oasis.opendocument.spreadsheet",
  "application/vnd.oasis.opendocument.text",
  "application/vnd.openxmlformats-officedocument.presentationml.presentation",
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
] as const;

export type DocumentFormat =
  | (typeof officeFormats)[number]
  | "application/pdf"
  | "application/PCLm"
  | "application/postscript"
  | "application/vnd.hp-PCL"
  | "application/vnd.hp-PCLXL"
  | "image/heic"
  | "image/jpeg"
  | "image/png"
  | "image/pwg-raster"
  | "image/tiff"
  | "image/urf"
  | "text/plain"
  | "application/octet-stream";

/** Formats that are printed as something else: the box makes a PDF of them, looks into that, and sends it to the printer. */
const becomePdf: ReadonlySet<DocumentFormat> = new Set<DocumentFormat>([
  ...officeFormats,
  "application/PCLm", // it is one, with a comment for printers that read no other
  "application/postscript",
  "image/heic",
  "image/png",
  "image/tiff",
  "text/plain",
]);

/** Format that a document has by the time a printer is chosen for it. */
export const printedAs = (format: DocumentFormat): DocumentFormat =>
  becomePdf.has(format) ? "application/pdf" : format;

/** Languages of printers that nothing here can draw: counted, and sent only as they came. */
export const drawnByPrinters: readonly DocumentFormat[] = [
  "application/vnd.hp-PCL",
  "application/vnd.hp-PCLXL",
];

export type { SizeClass } from "./paper.ts";

export interface Page {
  readonly color: boolean;
  readonly size: SizeClass;
}

/** Resolution, pixel types and header settings of a client's PWG or Apple raster. */
export interface RasterFacts {
  /** Absent where pages differ, or dots are not square. */
  readonly dpi?: number;
  /** Pixel types of its pages, by IPP's keywords. */
  readonly types: readonly string[];
  /** Sides and copies in its page headers. */
  readonly sides: Sides;
  readonly copies: number;
  /** Its headers say that backs are turned, or do not agree on the sides. */
  readonly irregular?: true;
  /** Its pages are so many equal copies, collated or not; absent: one. */
  readonly repeats?: number;
}

/** Result of an inspection. Pages are the document's own, before copies, ranges and number-up. */
export interface DocumentFacts {
  readonly pages: readonly Page[];
  /** Copies the bytes themselves ask for; multiplies the ticket's until `asAsked` has moved them there. */
  readonly copiesInside: number;
  /** Sides that the bytes themselves ask for. */
  readonly sidesInside?: Sides;
  readonly raster?: RasterFacts;
  /** PWG name of the paper that PJL before the document asks for. Absent where all pages have that size. */
  readonly mediaInside?: string;
  /** Most pages lie across: several of them on a side are read with the sheet held the other way. */
  readonly across?: true;
  /** Width and height in points of pages that are of no named size, where they share one. */
  readonly odd?: PaperSize;
  /** Counted without being drawn: what is charged by it is not verified. */
  readonly estimated?: true;
  /** Absent: no driver wrote anything into it that matters. */
  readonly driver?: DriverSettings;
  /** A PDF with layers or faulty annotations: Ghostscript gets it as the inspector has corrected it. */
  readonly needsCorrection?: true;
  /** The engine that looked, such as "poppler" or "pdfium". */
  readonly engine: string;
}

/** Settings that a document carries itself: copies and sides in PJL, PostScript or PCL. */
export interface DocumentCommands {
  readonly copies?: number;
  readonly sides?: Sides;
  /** PWG media name. */
  readonly media?: string;
}

/** Facts as they are kept: a character per page, so that a thick book fits in a record (64 KB) and in memory. */
export type PackedFacts = Omit<DocumentFacts, "pages"> & {
  /** The document asked for these sides itself, not its client: a printer without them prints it all the same. */
  readonly ownSides?: Sides;
  /** Present where its queue may pass it on unconverted. */
  readonly original?: OriginalFacts;
  /** One letter of its size per page, upper case where it has colour. */
  readonly pages: string;
};

/** Kept with the facts of a document that came by a queue that is raw, or tied to its driver (`daemon/domain/original.ts`). */
export interface OriginalFacts {
  /** Name of the queue's driver; absent: the queue was raw. */
  readonly driver?: string;
  /** Ticket that the file's own commands make. */
  readonly own: Ticket;
  /** The job's ticket when it arrived at a raw queue, which ignores its clients' options. */
  readonly sent?: Ticket;
  /** Its pages could not be counted. It is recorded as one side. */
  readonly uncounted?: true;
}

/** Limit of pages: inspection refuses more. Two records of so many pages fit in a transaction. */
export const mostPages = 20_000;

const letterOf: Readonly<Record<SizeClass, string>> = {
  a4: "a",
  a3: "b",
  a5: "c",
  letter: "l",
  other: "o",
  a2: "d",
  a1: "e",
  a0: "f",
  legal: "g",
  ledger: "t",
  large: "x",
};

/** Packs the pages of a document into one letter each: the letter names the size, a capital means colour. */
export const pack = (facts: DocumentFacts): PackedFacts => ({
  ...facts,
  pages: facts.pages
    .map(({ color, size }) => (color ? letterOf[size].toUpperCase() : letterOf[size]))
    .join(""),
});

/** Pages of so many of each kind, packed. */
export const packCounts = (counts: Tally): PackedFacts["pages"] =>
  counts
    .map(({ color, size, count }) => (color ? letterOf[size].toUpperCase() : letterOf[size]).repeat(count))
    .join("");

/** Letter → page. Shared objects: a thick book is priced without making one per page. */
const pageOf = new Map<string, Page>(
  (Object.keys(letterOf) as SizeClass[]).flatMap((size) => [
    [letterOf[size], { color: false, size }] as const,
    [letterOf[size].toUpperCase(), { color: true, size }] as const,
  ]),
);

/** Page of a letter in packed facts; a letter of a later version is priced as its colour says. */
const page = (letter: string): Page =>
  pageOf.get(letter) ?? { color: letter !== letter.toLowerCase(), size: "other" };

export type Sides = "one-sided" | "two-sided-long-edge" | "two-sided-short-edge";
export type ColorMode = "auto" | "monochrome" | "color";

/** IPP's print-quality: draft, normal, high. Never priced. */
export type Quality = 3 | 4 | 5;

/** Ticket: how a document is to be printed. IPP's attributes, parsed. */
export interface Ticket extends PrintOptions {
  readonly copies: number;
  readonly sides: Sides;
  readonly color: ColorMode;
  readonly numberUp: number;
  /** Sheets to be folded in the middle, as long as the rest of the ticket allows it (`isBooklet`). */
  readonly booklet?: true;
  /** 1-based, inclusive; undefined: all. */
  readonly pageRanges?: readonly (readonly [number, number])[];
  /** PWG media name such as iso_a4_210x297mm; undefined: the document's own. */
  readonly media?: string;
  /** Absent: the printer's own. */
  readonly quality?: Quality;
  /** Print it as it was sent, whatever the rules make of it: for those whose group may print in colour by a tick of its own. */
  readonly asSent?: true;
  /** Its owner says so: it is printed only where printers are cleared for that. */
  readonly confidential?: true;
}

export const plainTicket: Ticket = { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 };

export const mostCopies = 999;

/** One printed side. */
export type Impression = Page;

const folded = {
  numberUp: 2,
  sides: "two-sided-short-edge",
  booklet: true,
} as const satisfies Partial<Ticket>;

/** The same ticket with the settings of a folded booklet. */
export const asBooklet = (ticket: Ticket): Ticket => ({ ...ticket, ...folded });

/** Says whether the ticket still makes a booklet: other sides, or more pages on one, end it. */
export const isBooklet = ({ booklet, numberUp, sides }: Ticket): boolean =>
  booklet === true && numberUp === folded.numberUp && sides === folded.sides;

/** Ticket with so many pages on a side, in reading order; a former booklet stays printed on both sides. */
export function withPagesOnSide(ticket: Ticket, numberUp: number): Ticket {
  const { booklet: _, ...rest } = ticket;
  return { ...rest, numberUp, sides: isBooklet(ticket) ? "two-sided-long-edge" : ticket.sides };
}

/** Pages on a side, or a booklet. */
export const layouts = ["1", "2", "4", "6", "9", "16", "booklet"] as const;
export type PageLayout = (typeof layouts)[number];

/** Layout of a ticket as users choose it: a booklet, or the number of pages on a side. */
export const layoutOf = (ticket: Ticket): PageLayout =>
  isBooklet(ticket) ? "booklet" : (`${ticket.numberUp}` as PageLayout);

/** The same ticket with another layout. */
export const laidOut = (ticket: Ticket, layout: PageLayout): Ticket =>
  layout === "booklet" ? asBooklet(ticket) : withPagesOnSide(ticket, Number(layout));

/** Pages from 1 on, two for each side in the order in which sides are printed; 0: a half without a page. */
export function bookletOrder(pages: number): readonly number[] {
  const all = Math.ceil(pages / 4) * 4;
  const order: number[] = [];
  for (let first = 1; first <= all / 2; first += 2)
    order.push(all + 1 - first, first, first + 1, all - first);
  // A single page has nothing on its back.
  return order.slice(0, pages === 1 ? 2 : undefined).map((page) => (page <= pages ? page : 0));
}

/** The sides a job really gets: in older records raster pages carry their own, unless they are laid on other sheets. */
export const sidesOf = (facts: PackedFacts, ticket: Ticket): Sides =>
  (isBooklet(ticket) ? undefined : facts.sidesInside) ?? ticket.sides;

/**
 * Makes what the document asks for itself a part of its job, once: where its client asked for copies, both sides or paper, that holds, else what the document says. From
 * here on only the ticket counts, people may change it, and the document's own words are left away on the way to the printer. PCL goes on saying its paper itself.
 */
export function asAsked(
  ticket: Ticket,
  format: DocumentFormat,
  facts: PackedFacts,
): { ticket: Ticket; facts: PackedFacts } {
  const { copiesInside, sidesInside = "one-sided", mediaInside, ...rest } = facts;
  const isOwn = ticket.sides === "one-sided" && sidesInside !== "one-sided";
  const saysPaper = drawnByPrinters.includes(format);
  return {
    ticket: {
      ...ticket,
      copies: holdsCopies(facts, ticket.copies) ? 1 : ticket.copies > 1 ? ticket.copies : copiesInside,
      sides: isOwn ? sidesInside : ticket.sides,
      ...(mediaInside === undefined || saysPaper || ticket.media !== undefined ? {} : { media: mediaInside }),
    },
    facts: {
      ...rest,
      copiesInside: 1,
      ...(isOwn ? { ownSides: sidesInside } : {}),
      ...(mediaInside !== undefined && saysPaper ? { mediaInside } : {}),
    },
  };
}

/** Macs draw every copy into a raster, and send the number of copies as well (OpenPrinting/cups 1143). */
const holdsCopies = ({ raster }: PackedFacts, copies: number): boolean =>
  raster?.repeats !== undefined && raster.copies === 1 && raster.repeats % copies === 0;

/** Number of copies that come out: those that the document itself asks for, times those of the ticket. */
export const copiesOf = (facts: PackedFacts, ticket: Ticket): number => facts.copiesInside * ticket.copies;

/** The impressions of one copy, in output order. */
export function impressionsOfCopy(facts: PackedFacts, ticket: Ticket): readonly Impression[] {
  const chosen = chosenPages(facts, ticket);
  if (ticket.numberUp === 1 && ticket.color !== "monochrome" && ticket.media === undefined) return chosen;
  assert(ticket.numberUp >= 1, "number-up starts at 1");
  const media = mediaSize(ticket.media);
  const laid = isBooklet(ticket) ? bookletOrder(chosen.length).map((n) => chosen[n - 1]) : chosen;
  const impressions: Impression[] = [];
  for (let i = 0; i < laid.length; i += ticket.numberUp) {
    const together = laid.slice(i, i + ticket.numberUp).filter((each) => each !== undefined);
    impressions.push({
      color: ticket.color !== "monochrome" && together.some(({ color }) => color),
      size: media ?? together[0]?.size ?? "other",
    });
  }
  return impressions;
}

/** Number of impressions of one copy, counted by ranges without listing them: lists of jobs ask for each job. */
export function impressionsInCopy(facts: PackedFacts, ticket: Ticket): number {
  let chosen = 0;
  for (const [from, to] of rangesOf(facts, ticket)) chosen += to - from + 1;
  return isBooklet(ticket) && chosen > 1 ? Math.ceil(chosen / 4) * 2 : Math.ceil(chosen / ticket.numberUp);
}

/** Impressions of one kind. */
export type Tally = readonly (Impression & { readonly count: number })[];

/** A job is priced again by every list that shows it; 20 000 pages are counted once. Packed facts are never changed. */
const tallies = new WeakMap<PackedFacts, Map<string, Tally>>();
/** Ways one document is asked for: its own, in black, at another size. */
const mostTallies = 8;

/** One copy's impressions by kind, of which there are ten at most. */
export function tallyOfCopy(facts: PackedFacts, ticket: Ticket): Tally {
  const way = [
    ticket.numberUp,
    isBooklet(ticket),
    ticket.color === "monochrome",
    ticket.media,
    ticket.pageRanges,
  ].join();
  const known = tallies.get(facts) ?? new Map<string, Tally>();
  const before = known.get(way);
  if (before) return before;
  const counted = tally([], impressionsOfCopy(facts, ticket), 1);
  if (known.size >= mostTallies) known.clear();
  tallies.set(facts, known.set(way, counted));
  return counted;
}

/** The document's pages that are to be printed, by kind. */
export const pagesOf = (facts: PackedFacts, { pageRanges }: Ticket): Tally =>
  tallyOfCopy(facts, pageRanges === undefined ? plainTicket : { ...plainTicket, pageRanges });

/** `counts` with each of `impressions` added `times` times. */
export function tally(counts: Tally, impressions: readonly Impression[], times: number): Tally {
  const all = counts.map((entry) => ({ ...entry }));
  for (const { color, size } of impressions) {
    const entry = all.find((one) => one.color === color && one.size === size); // ten kinds at most
    if (entry) entry.count += times;
    else all.push({ color, size, count: times });
  }
  return all;
}

function chosenPages(facts: PackedFacts, ticket: Ticket): readonly Page[] {
  const chosen: Page[] = [];
  for (const [from, to] of rangesOf(facts, ticket))
    for (let i = from - 1; i < to; i++) chosen.push(page(facts.pages.charAt(i)));
  return chosen;
}

/** The ranges of pages that are there, in order, none twice. */
export function rangesOf(
  { pages }: PackedFacts,
  { pageRanges }: Ticket,
): readonly (readonly [number, number])[] {
  if (pageRanges === undefined) return [[1, pages.length]];
  const merged: [number, number][] = [];
  for (const [from, to] of pageRanges.toSorted(([a], [b]) => a - b)) {
    const start = Math.max(from, (merged.at(-1)?.[1] ?? 0) + 1);
    const end = Math.min(to, pages.length);
    if (start <= end) merged.push([start, end]);
  }
  return merged;
}
