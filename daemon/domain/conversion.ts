// Decides whether a printer gets a document as it came, a converted one, or none. Price, reservation, offer and delivery all ask here, so
// that what is charged is what comes out.
import {
  bookletOrder,
  isBooklet,
  copiesOf,
  type DocumentFormat,
  drawnByPrinters,
  impressionsInCopy,
  mostCopies,
  mostPages,
  type PackedFacts,
  pagesOf,
  rangesOf,
  type Sides,
  type SizeClass,
  sidesOf,
  type Ticket,
} from "./document.ts";
import { finishesOf } from "./finishes.ts";
import { fitsOn, isSameSize, mediaSize, type PaperSize, sheets, sizeOfMedia, usualPapers } from "./paper.ts";
import { asTold, type Capabilities, type Feature, lacking, neverAsked, type SheetBack } from "./printing.ts";

/** Converters of a box: its own readers of rasters and pictures, and Ghostscript where it is installed. */
export type Engine = "rasters" | "ghostscript";

/** Best first: nothing is lost in a PDF, rasters are what IPP Everywhere and AirPrint ask of every printer, the last are slow or coarse. */
export const makeable = [
  "application/pdf",
  "image/pwg-raster",
  "image/urf",
  "application/vnd.hp-PCLXL",
  "application/postscript",
  "application/PCLm",
  "application/vnd.hp-PCL",
] as const;

export type Target = (typeof makeable)[number];

/** A document that is made for one printer. */
export interface ConversionOrder {
  readonly target: Target;
  /** Without colour, whatever the pages have. */
  readonly gray: boolean;
  /** Upwards, none twice. */
  readonly pageRanges?: NonNullable<Ticket["pageRanges"]>;
  /** Several pages on a side. Needs a sheet. */
  readonly layout?: Layout;
  /** So often after each other in the document itself, for a printer that prints one. */
  readonly copies: number;
  /** Written into formats that carry their own. */
  readonly sides: Sides;
  readonly back: SheetBack;
  /** Width and height in points, upright: every page is laid on it. Absent: each page has its own. */
  readonly sheet?: PaperSize;
  readonly dpi: number;
  /** Sides that must come of it: another number would be printed otherwise than it is paid for. */
  readonly impressions: number;
}

export interface Layout {
  readonly numberUp: number;
  /** Number of pages of one copy, empty ones included. */
  readonly pages: number;
  /** Pages lie across the sheet. */
  readonly across?: true;
  /** The document's pages as they are laid, 0 for an empty one; absent: those of the ranges, one after the other. */
  readonly order?: readonly number[];
}

export interface PrintPlan {
  /** Ticket as it is printed and charged. */
  readonly ticket: Ticket;
  /** Ticket as the printer hears it. */
  readonly told: Ticket;
  /** Absent: it gets the document that came. */
  readonly making?: ConversionOrder;
  /** Format as the printer spells it. */
  readonly format: string;
}

export interface MissingFeatures {
  readonly lacks: readonly [Feature, ...Feature[]];
}

/** Finds how the document is printed there as `wanted`, or which feature the printer lacks and this box cannot replace. */
export function wayToPrint(
  wanted: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  able: Capabilities = neverAsked,
  engines: readonly Engine[] = [],
): PrintPlan | MissingFeatures {
  const way = wayInOneJob(wanted, facts, format, able, engines);
  // More copies than it makes at a time are several jobs there (printing/jobs/copy-rounds.ts).
  return "lacks" in way && way.lacks.includes("copies")
    ? wayInOneJob(wanted, facts, format, { ...able, copies: mostCopies, collations: [] }, engines)
    : way;
}

function wayInOneJob(
  wanted: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  able: Capabilities,
  engines: readonly Engine[],
): PrintPlan | MissingFeatures {
  if (drawnByPrinters.includes(format)) return wayAsItCame(wanted, facts, format, able);
  const ticket = asTold(wanted, facts, able);
  const [first, ...more] = lacking(ticket, format, able);
  const asItCame: PrintPlan = { ticket, told: ticket, format };
  if (first === undefined) return isOnOtherPaper(ticket, facts) ? (fitted(ticket, facts, format, able, engines) ?? asItCame) : asItCame;
  const laid = onOnePaper(ticket, facts, able);
  const making = makingOf(laid, facts, able);
  const [lack, ...others] = [first, ...more].filter((feature) => !making || !makesUpFor(feature, ticket));
  if (lack !== undefined) return { lacks: [lack, ...others] };
  if (!making || !enginesFor(making, format).every((engine) => engines.includes(engine))) return { lacks: [first, ...more] };
  return { ticket: laid, told: toldOf(making, laid, facts, able), making, format: spelling(making.target, able) ?? making.target };
}

/**
 * A document in a printer's own language says itself how often and on which sides it is printed, so that it needs no printer that can be told: those who speak LPD cannot.
 * Copies are the printer's where it makes them, for then they come out one after the other.
 */
function wayAsItCame(wanted: Ticket, facts: PackedFacts, format: DocumentFormat, able: Capabilities): PrintPlan | MissingFeatures {
  const willing = facts.ownSides === wanted.sides ? { ...able, duplex: true } : able;
  const ticket = asTold(wanted, facts, willing);
  const [first, ...more] = lacking({ ...ticket, copies: 1 }, format, willing);
  if (first !== undefined) return { lacks: [first, ...more] };
  // Larger pages would be cut, for nothing here draws them smaller.
  const sheet = sizeOfMedia(ticket.media ?? "");
  if (sheet && pagesOf(facts, ticket).some(({ size }) => !fitsOn(size, facts.odd, sheet))) return { lacks: ["media"] };
  const copies = copiesOf(facts, ticket);
  return {
    ticket,
    told: { ...ticket, copies: copies > able.copies ? 1 : copies, sides: able.duplex ? ticket.sides : "one-sided" },
    format,
  };
}

/** Printers cut what is larger than the paper they are told, or ask for another: the page is made to fit here, where that can be done. */
function fitted(
  ticket: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  able: Capabilities,
  engines: readonly Engine[],
): PrintPlan | undefined {
  // A picture has no size of its own to printers.
  if (format === "image/jpeg") return undefined;
  if ((ticket.scaling === "none" || ticket.scaling === "fill") && able.scalings?.includes(ticket.scaling)) return undefined;
  const making = makingOf(ticket, facts, able);
  if (!making || !enginesFor(making, format).every((engine) => engines.includes(engine))) return undefined;
  return { ticket, told: toldOf(making, ticket, facts, able), making, format: spelling(making.target, able) ?? making.target };
}

/** Some page is of another size than the paper that it comes out on. Of several on a side each is made to fit anyway. */
function isOnOtherPaper(ticket: Ticket, facts: PackedFacts): boolean {
  const sheet = ticket.media === undefined ? undefined : sizeOfMedia(ticket.media);
  if (sheet === undefined || ticket.numberUp !== 1) return false;
  return pagesOf(facts, ticket).some(({ size }) => !isSameSize(sheets[size] ?? facts.odd ?? [1, 1], sheet));
}

function makesUpFor(feature: Feature, ticket: Ticket): boolean {
  switch (feature) {
    case "document-format":
    case "page-ranges":
    case "number-up":
    case "imposition-template":
    case "copies":
      return true;
    case "print-color-mode":
      return ticket.color === "monochrome";
    default:
      return false; // it has no such paper, turns none over, and has no stapler
  }
}

/**
 * One after the other in one document: only where each begins on a new sheet by itself and none is stapled, which would hold them all together,
 * and only for a printer of single copies, or a count of one copy's sides would be taken for all of them.
 */
function repeats(ticket: Ticket, facts: PackedFacts, able: Capabilities): boolean {
  const [each, copies] = [impressionsInCopy(facts, ticket), copiesOf(facts, ticket)];
  const isTurned = able.duplex && sidesOf(facts, ticket) !== "one-sided";
  return able.copies === 1 && finishesOf(ticket).length === 0 && each * copies <= mostPages && !(isTurned && each % 2 === 1);
}

const targetFor = (able: Capabilities): Target | undefined => makeable.find((each) => spelling(each, able) !== undefined);

/**
 * Slides have a size of no paper, and many a document is from where paper is Letter. Where such pages are laid together, or drawn for a printer that would wait
 * for paper of that very size, they come out, and are paid for, on what most of them have, or lies in it.
 */
function onOnePaper(ticket: Ticket, facts: PackedFacts, able: Capabilities): Ticket {
  const isLaidOut = layoutOf(ticket, facts, able) !== undefined;
  if (ticket.media !== undefined || (!isLaidOut && targetFor(able) === "application/pdf")) return ticket;
  const own = mediaSize(able.mediaDefault);
  const sides = new Map<SizeClass, number>();
  let isStrange = false;
  for (const { size, count } of pagesOf(facts, ticket)) {
    const sheet = (size === "letter" && own === "a4") || (size === "a4" && own === "letter") ? own : size;
    isStrange ||= sheet !== size || size === "other";
    if (size !== "other") sides.set(sheet, (sides.get(sheet) ?? 0) + count);
  }
  if (sides.size > 1 ? !isLaidOut : !isStrange) return ticket; // each has paper of its own, or all have the same
  const [most] = [...sides].toSorted(([, a], [, b]) => b - a)[0] ?? [];
  const usual = [able.mediaDefault ?? "", ...usualPapers.filter((each) => able.media.includes(each)), ...usualPapers].filter(sizeOfMedia);
  return {
    ...ticket,
    media: [...usual, ...able.media.filter(sizeOfMedia)].find((each) => mediaSize(each) === most) ?? (usual[0] as string),
  };
}

function makingOf(ticket: Ticket, facts: PackedFacts, able: Capabilities): ConversionOrder | undefined {
  const target = targetFor(able);
  if (target === undefined) return undefined; // nothing that is made here
  const copies = copiesOf(facts, ticket);
  if (copies > able.copies && !repeats(ticket, facts, able)) return undefined;
  const repeated = copies > able.copies ? copies : 1;
  const layout = layoutOf(ticket, facts, able);
  const sheet = target === "application/pdf" && !layout && !isOnOtherPaper(ticket, facts) ? undefined : sheetOf(ticket, facts);
  if (layout && !sheet) return undefined; // pages of several sizes are paid for as what they are laid on
  return {
    target,
    gray: ticket.color === "monochrome",
    ...(ticket.pageRanges ? { pageRanges: rangesOf(facts, ticket) } : {}),
    ...(layout ? { layout } : {}),
    copies: repeated,
    sides: able.duplex ? sidesOf(facts, ticket) : "one-sided",
    back: able.backs?.[target as "image/urf"] ?? "normal",
    ...(sheet ? { sheet } : {}),
    dpi: dpiOf((target === "image/urf" ? able.urfDpi : able.raster?.dpi) ?? []),
    impressions: impressionsInCopy(facts, layout ? ticket : { ...ticket, numberUp: 1 }) * repeated,
  };
}

function layoutOf(ticket: Ticket, facts: PackedFacts, able: Capabilities): Layout | undefined {
  const { numberUp } = ticket;
  const across = facts.across ? { across: true as const } : {};
  if (isBooklet(ticket)) {
    const chosen = rangesOf(facts, ticket).flatMap(([from, to]) => Array.from({ length: to - from + 1 }, (_, i) => from + i));
    const order = bookletOrder(chosen.length).map((n) => chosen[n - 1] ?? 0);
    return { numberUp, pages: order.length, ...across, order };
  }
  if (numberUp === 1 || able.numberUp?.includes(numberUp)) return undefined;
  return { numberUp, pages: impressionsInCopy(facts, { ...ticket, numberUp: 1 }), ...across };
}

/** Ticket for the printer, without what the conversion has already done to the document. */
function toldOf(making: ConversionOrder, ticket: Ticket, facts: PackedFacts, able: Capabilities): Ticket {
  const { pageRanges: _, booklet: __, orientation, ...rest } = ticket;
  const isTold = !making.gray || !able.color || able.colorModes?.includes("monochrome");
  return {
    ...rest,
    // Sheets that were laid out or drawn here must not be turned again.
    ...(orientation && making.target === "application/pdf" && !making.layout ? { orientation } : {}),
    numberUp: making.layout ? 1 : ticket.numberUp,
    copies: making.copies > 1 ? 1 : copiesOf(facts, ticket),
    sides: making.sides,
    color: isTold ? ticket.color : "auto",
  };
}

const pictures: readonly DocumentFormat[] = ["image/jpeg", "image/pwg-raster", "image/urf"];

/** Pictures become a PDF first; whatever else is done to it is Ghostscript's. */
export function enginesFor(
  { target, gray, pageRanges, layout, copies, sheet }: ConversionOrder,
  format: DocumentFormat,
): readonly Engine[] {
  const isPicture = pictures.includes(format);
  const isDone = isPicture && target === "application/pdf" && !gray && pageRanges === undefined && !layout && !sheet && copies === 1;
  return [...(isPicture ? (["rasters"] as const) : []), ...(isDone ? [] : (["ghostscript"] as const))];
}

/** Printers write media types in capitals and not (RFC 2045 §5.1: it is the same). */
const spelling = (target: Target, { formats }: Capabilities): string | undefined =>
  formats.find((each) => each.toLowerCase() === target.toLowerCase());

/** Resolution that text needs; finer rasters take four times the time and space. */
const enoughDpi = 300;

function dpiOf(able: readonly number[]): number {
  const upwards = able.toSorted((a, b) => a - b);
  return upwards.find((each) => each >= enoughDpi) ?? upwards.at(-1) ?? enoughDpi;
}

/** The paper that was asked for, or that all pages have. */
function sheetOf(ticket: Ticket, facts: PackedFacts): PaperSize | undefined {
  const asked = ticket.media === undefined ? undefined : sizeOfMedia(ticket.media);
  if (asked) return asked;
  const sizes = new Set(pagesOf(facts, ticket).map(({ size }) => size));
  const [only = "other"] = sizes;
  return sizes.size === 1 ? (sheets[only] ?? facts.odd) : undefined;
}
