// Decides whether a printer gets a document as it came, a converted one, or none. Price, reservation, offer and delivery all ask here, so
// that what is charged is what comes out.
import { defined } from "./defined.ts";
import {
  bookletOrder,
  isBooklet,
  copiesOf,
  type DocumentFormat,
  drawnByPrinters,
  impressionsInCopy,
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
import { forFormat, isStreamed, maxCopiesOf } from "./format-support.ts";
import { fitsOn, isSameSize, mediaSize, type PaperSize, sheets, sizeOfMedia, usualPapers } from "./paper.ts";
import { asTold, type Capabilities, type Feature, lacking, neverAsked, type SheetBack } from "./printing.ts";
import {
  chooseDpi,
  chooseType,
  fitsPrinter,
  isColorType,
  isRaster,
  prefersUrf,
  type RasterType,
  sheetBackFor,
} from "./raster.ts";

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
  /** Each sheet is repeated before the next one. Rasters only. */
  readonly uncollated?: true;
  /** Written into formats that carry their own. */
  readonly sides: Sides;
  readonly back: SheetBack;
  /** Width and height in points, upright: every page is laid on it. Absent: each page has its own. */
  readonly sheet?: PaperSize;
  readonly dpi: number;
  /** Pixels of a PWG or Apple raster; absent: sGray or sRGB. */
  readonly rasterType?: RasterType;
  /** Lines in each strip of PCLm. */
  readonly stripHeight?: number;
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

/** One document for one printer. */
interface PrintRequest {
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  readonly format: DocumentFormat;
  readonly able: Capabilities;
}

/**
 * Finds how the document is printed there as `wanted`, or which feature the printer lacks and this box cannot replace. Where the plan tells
 * the printer more copies than it makes, they become several jobs (`daemon/printing/jobs/copy-rounds.ts`).
 */
export function wayToPrint(
  wanted: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  able: Capabilities = neverAsked,
  engines: readonly Engine[] = [],
): PrintPlan | MissingFeatures {
  const own = forFormat(able, format);
  if (drawnByPrinters.includes(format)) return wayAsItCame(wanted, facts, format, own);
  const ticket = asTold(wanted, facts, own);
  const request: PrintRequest = { ticket, facts, format, able };
  const [first, ...more] = lackingUnconverted(request);
  if (first === undefined) {
    const converted = gainsByConversion(request) ? planConversion(request, engines) : undefined;
    return checkCollation(converted ?? { ticket, told: ticket, format }, able);
  }
  const [lack, ...others] = [first, ...more].filter((feature) => !makesUpFor(feature, request));
  if (lack !== undefined) return { lacks: chooseTarget(request) ? [lack, ...others] : [first, ...more] };
  const keepsPaper = isRaster(format) && able.formats.includes(format) && ticket.numberUp === 1;
  const converted = planConversion(
    keepsPaper ? request : { ...request, ticket: onOnePaper(request) },
    engines,
  );
  return converted ? checkCollation(converted, able) : { lacks: [first, ...more] };
}

/** Lists what keeps the printer from printing the document as it came. Copies never do. */
function lackingUnconverted(request: PrintRequest): readonly Feature[] {
  const { ticket, facts, format, able } = request;
  const lacks = lacking(ticket, format, able).filter((feature) => feature !== "copies");
  if (!isRaster(format) || facts.raster === undefined || lacks.includes("document-format")) return lacks;
  const job = { sides: sidesOf(facts, ticket), isGray: ticket.color === "monochrome" };
  const isUnsure = format === "image/pwg-raster" && prefersUrf(able, job.sides);
  return fitsPrinter(facts.raster, format, able, job) && !isUnsure ? lacks : ["document-format", ...lacks];
}

/** Says whether a document that the printer takes is better converted, where the box can do that. */
function gainsByConversion(request: PrintRequest): boolean {
  const { ticket, facts, format, able } = request;
  // A picture has no size of its own to printers, and each of its copies should look like a single one.
  if (format === "image/jpeg") return false;
  // Printers cut what is larger than the paper they are told, or ask for another. A user may want just that.
  const isCutOnPurpose =
    (ticket.scaling === "none" || ticket.scaling === "fill") &&
    able.scalings?.includes(ticket.scaling) === true;
  if (isOnOtherPaper(ticket, facts)) return !isCutOnPurpose;
  // Printers announce ranges and layouts for the formats that they draw. Older records do not say how a raster was drawn.
  if (
    isRaster(format) &&
    (facts.raster === undefined || ticket.pageRanges !== undefined || ticket.numberUp > 1)
  )
    return true;
  return repeatsOf(request, format) > 1;
}

function planConversion(request: PrintRequest, engines: readonly Engine[]): PrintPlan | undefined {
  const { ticket, facts, format, able } = request;
  const making = makingOf(request, engines);
  if (!making || !enginesFor(making, format).every((engine) => engines.includes(engine))) return undefined;
  return {
    ticket,
    told: toldOf(making, ticket, facts, able),
    making,
    format: spelling(making.target, able) ?? making.target,
  };
}

/** Copies in several jobs cannot come out uncollated. */
function checkCollation(plan: PrintPlan, able: Capabilities): PrintPlan | MissingFeatures {
  const { told, format } = plan;
  return told.uncollated && told.copies > maxCopiesOf(able, format)
    ? { lacks: ["multiple-document-handling"] }
    : plan;
}

/**
 * A document in a printer's own language says itself how often and on which sides it is printed, so that it needs no printer that can be told: those who speak LPD cannot.
 * Copies are the printer's where it makes them, for then they come out one after the other.
 */
function wayAsItCame(
  wanted: Ticket,
  facts: PackedFacts,
  format: DocumentFormat,
  able: Capabilities,
): PrintPlan | MissingFeatures {
  const willing = facts.ownSides === wanted.sides ? { ...able, duplex: true } : able;
  const ticket = asTold(wanted, facts, willing);
  const [first, ...more] = lacking({ ...ticket, copies: 1 }, format, willing);
  if (first !== undefined) return { lacks: [first, ...more] };
  // Larger pages would be cut, for nothing here draws them smaller.
  const sheet = sizeOfMedia(ticket.media ?? "");
  if (sheet && pagesOf(facts, ticket).some(({ size }) => !fitsOn(size, facts.odd, sheet)))
    return { lacks: ["media"] };
  const copies = copiesOf(facts, ticket);
  return {
    ticket,
    told: {
      ...ticket,
      copies: copies > able.copies ? 1 : copies,
      sides: able.duplex ? ticket.sides : "one-sided",
    },
    format,
  };
}

/** Some page is of another size than the paper that it comes out on. Of several on a side each is made to fit anyway. */
function isOnOtherPaper(ticket: Ticket, facts: PackedFacts): boolean {
  const sheet = ticket.media === undefined ? undefined : sizeOfMedia(ticket.media);
  if (sheet === undefined || ticket.numberUp !== 1) return false;
  return pagesOf(facts, ticket).some(({ size }) => !isSameSize(sheets[size] ?? facts.odd ?? [1, 1], sheet));
}

function makesUpFor(feature: Feature, request: PrintRequest): boolean {
  const { ticket, able } = request;
  switch (feature) {
    case "document-format":
    case "page-ranges":
    case "number-up":
    case "imposition-template":
      return true;
    case "sides":
      return able.duplex; // in another format
    case "multiple-document-handling":
      return repeatsOf(request, chooseTarget(request) ?? "") > 1;
    case "print-color-mode":
      return ticket.color === "monochrome";
    default:
      return false; // it has no such paper, turns none over, and has no stapler
  }
}

/** Ghostscript draws every copy before the first is sent. Beyond so many sides a job for each copy starts sooner. */
const maxDrawnRepeats = 500;

/**
 * Returns how many copies go into the document itself: all or one. All, for a printer of single copies, where each copy begins on a new sheet
 * and none is finished: one staple would hold them all together.
 */
function repeatsOf({ ticket, facts, able }: PrintRequest, format: string): number {
  const copies = copiesOf(facts, ticket);
  if (copies === 1 || maxCopiesOf(able, format) > 1 || finishesOf(ticket).length > 0) return 1;
  const sides = impressionsInCopy(facts, ticket);
  // A single side is sent one-sided.
  if (able.duplex && sidesOf(facts, ticket) !== "one-sided" && sides % 2 === 1 && sides > 1) return 1;
  if (isRaster(format)) return sides * copies <= mostPages ? copies : 1;
  return sides * copies <= maxDrawnRepeats && !ticket.uncollated ? copies : 1;
}

/** A raster without colour stays without. */
const isGrayJob = ({ ticket, facts }: PrintRequest): boolean =>
  ticket.color === "monochrome" || facts.raster?.types.some(isColorType) === false;

/** Chooses the best format in which the printer prints this job. A raster stays in its own where it can. */
function chooseTarget(request: PrintRequest): Target | undefined {
  const { ticket, facts, format, able } = request;
  const sides = sidesOf(facts, ticket);
  const usable = [...(isRaster(format) ? [format] : []), ...makeable].filter(
    (target) =>
      spelling(target, able) !== undefined &&
      (sides === "one-sided" || forFormat(able, target).duplex === able.duplex) &&
      (!isRaster(target) || chooseType(target, able, isGrayJob(request)) !== undefined),
  );
  return usable[0] === "image/pwg-raster" && usable.includes("image/urf") && prefersUrf(able, sides)
    ? "image/urf"
    : usable[0];
}

/**
 * Slides have a size of no paper, and many a document is from where paper is Letter. Where such pages are laid together, or drawn for a printer that would wait
 * for paper of that very size, they come out, and are paid for, on what most of them have, or lies in it.
 */
function onOnePaper(request: PrintRequest): Ticket {
  const { ticket, facts, able } = request;
  const target = chooseTarget(request) ?? "application/pdf";
  const isLaidOut = layoutOf(request, target) !== undefined;
  if (ticket.media !== undefined || (!isLaidOut && target === "application/pdf")) return ticket;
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
  const usual = [
    able.mediaDefault ?? "",
    ...usualPapers.filter((each) => able.media.includes(each)),
    ...usualPapers,
  ].filter(sizeOfMedia);
  return {
    ...ticket,
    media:
      [...usual, ...able.media.filter(sizeOfMedia)].find((each) => mediaSize(each) === most) ??
      (usual[0] as string),
  };
}

function makingOf(request: PrintRequest, engines: readonly Engine[]): ConversionOrder | undefined {
  const { ticket, facts, format, able } = request;
  const target = chooseTarget(request);
  if (target === undefined) return undefined; // nothing that is made here
  // Without Ghostscript a picture still becomes a PDF, which is then sent once for each copy.
  const copies = isRaster(target) || engines.includes("ghostscript") ? repeatsOf(request, target) : 1;
  const layout = layoutOf(request, target);
  const keepsSizes = target === "application/pdf" || (isRaster(format) && isRaster(target));
  const sheet = keepsSizes && !layout && !isOnOtherPaper(ticket, facts) ? undefined : sheetOf(ticket, facts);
  if (layout && !sheet) return undefined; // pages of several sizes are paid for as what they are laid on
  const impressions = impressionsInCopy(facts, layout ? ticket : { ...ticket, numberUp: 1 });
  return {
    target,
    gray: ticket.color === "monochrome",
    ...(ticket.pageRanges ? { pageRanges: rangesOf(facts, ticket) } : {}),
    copies,
    sides: able.duplex && !(copies > 1 && impressions === 1) ? sidesOf(facts, ticket) : "one-sided",
    back: isRaster(target) || target === "application/PCLm" ? sheetBackFor(target, able) : "normal",
    dpi: chooseDpi(target, able, facts.raster?.dpi),
    impressions: impressions * copies,
    ...defined({
      layout,
      sheet,
      uncollated: copies > 1 ? ticket.uncollated : undefined,
      rasterType: isRaster(target) ? chooseType(target, able, isGrayJob(request)) : undefined,
      stripHeight: target === "application/PCLm" ? able.pclm?.stripHeight : undefined,
    }),
  };
}

function layoutOf(request: PrintRequest, target: Target): Layout | undefined {
  const { ticket, facts, able } = request;
  const { numberUp } = ticket;
  const across = facts.across ? { across: true as const } : {};
  if (isBooklet(ticket)) {
    const chosen = rangesOf(facts, ticket).flatMap(([from, to]) =>
      Array.from({ length: to - from + 1 }, (_, i) => from + i),
    );
    const order = bookletOrder(chosen.length).map((n) => chosen[n - 1] ?? 0);
    return { numberUp, pages: order.length, ...across, order };
  }
  // Left to the printer, the last side of a copy would be filled up with the first pages of the next.
  const printerLaysOut =
    forFormat(able, target).numberUp?.includes(numberUp) &&
    !isStreamed(target) &&
    repeatsOf(request, target) === 1;
  if (numberUp === 1 || printerLaysOut) return undefined;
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

/** Says whether a raster is only rewritten, and not drawn anew. */
export const isRasterRewrite = ({ target, layout, sheet }: ConversionOrder, format: string): boolean =>
  isRaster(format) && isRaster(target) && !layout && !sheet;

/** Other pictures become a PDF first; whatever else is done to it is Ghostscript's. */
export function enginesFor(making: ConversionOrder, format: DocumentFormat): readonly Engine[] {
  if (isRasterRewrite(making, format)) return ["rasters"];
  const { target, gray, pageRanges, layout, copies, sheet } = making;
  const isPicture = pictures.includes(format);
  const isDone =
    isPicture &&
    target === "application/pdf" &&
    !gray &&
    pageRanges === undefined &&
    !layout &&
    !sheet &&
    copies === 1;
  return [...(isPicture ? (["rasters"] as const) : []), ...(isDone ? [] : (["ghostscript"] as const))];
}

/** Printers write media types in capitals and not (RFC 2045 §5.1: it is the same). */
const spelling = (target: Target, { formats }: Capabilities): string | undefined =>
  formats.find((each) => each.toLowerCase() === target.toLowerCase());

/** The paper that was asked for, or that all pages have. */
function sheetOf(ticket: Ticket, facts: PackedFacts): PaperSize | undefined {
  const asked = ticket.media === undefined ? undefined : sizeOfMedia(ticket.media);
  if (asked) return asked;
  const sizes = new Set(pagesOf(facts, ticket).map(({ size }) => size));
  const [only = "other"] = sizes;
  return sizes.size === 1 ? (sheets[only] ?? facts.odd) : undefined;
}
