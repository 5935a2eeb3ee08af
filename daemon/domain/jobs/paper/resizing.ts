// Finds the pages whose size a planned print changes, and whether somebody must agree to that first.
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { type Quote, quoteDocument, type UserPrices } from "../charges/price.ts";
import type { ConversionSpec } from "../conversion-plan.ts";
import { type DocumentFormat, type PackedFacts, passThroughFormats, type Ticket } from "../document.ts";
import { isOfficePaper, isSlide, isWithinSheet, listPageSizes, scaleToFit } from "./page-fitting.ts";
import {
  isLarge,
  isSameSize,
  type PaperSize,
  paperSizes,
  sizeClass,
  sizeOfMedia,
  toMillimetres,
} from "./paper-size.ts";
import type { SizeChange } from "./size-change.ts";

interface PlannedPrint {
  readonly requested: Ticket;
  /** The ticket that is printed and charged. */
  readonly ticket: Ticket;
  readonly making?: ConversionSpec | undefined;
  readonly facts: PackedFacts;
  readonly format: DocumentFormat;
  readonly capabilities: Capabilities | undefined;
}

/** Returns the fields of a quote that describe changed sizes. There are none if every page gets its own paper. */
export function describeResizing(
  print: PlannedPrint,
  prices: UserPrices,
): Pick<Quote, "resized" | "asksSize"> {
  const { requested, ticket, facts } = print;
  const { media = "", ...onOwnPaper } = ticket;
  const sheet = sizeOfMedia(media);
  if (!sheet) return {};
  const pages = listPageSizes(facts, ticket).filter(
    (page) => !(page && isSameSize(page, sheet)) && !(isFreelyFitted(print, page, sheet) && !isPaper(page)),
  );
  if (pages.length === 0) return {};
  const named = sizeOfMedia(requested.media ?? "");
  const isChosen = named !== undefined && isSameSize(named, sheet);
  const isDearer =
    quoteDocument(facts, ticket, prices).total > quoteDocument(facts, onOwnPaper, prices).total;
  const isObvious = (page: PaperSize | undefined): boolean =>
    isFreelyFitted(print, page, sheet) || (page !== undefined && isExpected(print, page, sheet));
  const asks = !isChosen && (isDearer || !pages.every(isObvious));
  const resized = mergeOddSizes(pages).map((page) => ({
    ...findOutcome(print, page, sheet),
    from: page ? nameSize(page) : "",
    to: nameSize(sheet),
  }));
  return asks ? { resized, asksSize: true } : { resized };
}

/** A screen has room for a few sentences, and every page of a scan may have a size of its own. */
const maxNamedOddSizes = 3;

function mergeOddSizes(pages: readonly (PaperSize | undefined)[]): readonly (PaperSize | undefined)[] {
  const named = pages.filter((page) => page && paperSizes[sizeClass(...page)]);
  return pages.length - named.length > maxNamedOddSizes ? [...named, undefined] : pages;
}

const isPaper = (page: PaperSize | undefined): boolean =>
  page !== undefined && sizeClass(...page) !== "other";

const slidesAndPictures = /presentation$|^image\/(?!urf|pwg-raster)/;
/** Widths in points. The largest slides are 381 mm high, and A2 is 420 mm wide; Legal is the widest everyday paper. */
const maxSlideWidth = 1_130;
const maxSheetWidth = 640;

/** Slides and pictures have no paper size to keep, unless they are as large as a poster or go on large paper. */
function isFreelyFitted(print: PlannedPrint, page: PaperSize | undefined, sheet: PaperSize): boolean {
  if (Math.min(...sheet) > maxSheetWidth) return false;
  if (page && Math.min(...page) > maxSlideWidth) return false;
  return (
    (slidesAndPictures.test(print.format) || (page !== undefined && isSlide(print.facts, page))) &&
    findOutcome(print, page, sheet).outcome !== "cropped"
  );
}

/**
 * A4 and Letter stand in for each other, and a handout with several slides on a side belongs on one of them. A
 * photo has no size of its own, and only counts as one of the two.
 */
function isExpected({ ticket, format }: PlannedPrint, page: PaperSize, sheet: PaperSize): boolean {
  if (isOfficePaper(page)) return isOfficePaper(sheet) || format === "image/jpeg";
  return ticket.numberUp > 1 && isOfficePaper(sheet) && !isLarge(sizeClass(...page));
}

type Outcome = Pick<SizeChange, "outcome" | "percent">;

function findOutcome(print: PlannedPrint, page: PaperSize | undefined, sheet: PaperSize): Outcome {
  const { ticket, making, format, capabilities } = print;
  if (ticket.numberUp > 1) return { outcome: "fitted" };
  const fitted: Outcome = page
    ? describeScale(scaleToFit(page, sheet) * (making?.zoom ?? 1))
    : { outcome: "fitted" };
  if (making?.sheet) return fitted;
  // The box leaves these pages as they are, so the outcome depends on which options the printer accepts.
  const fits = page !== undefined && isWithinSheet(page, sheet);
  const scaling = passThroughFormats.includes(format)
    ? "none"
    : capabilities?.scalings?.find((each) => each === ticket.scaling);
  switch (scaling) {
    case "fit":
      return fitted;
    case "auto-fit":
      return fits ? { outcome: "kept" } : fitted;
    case "none":
      return { outcome: fits ? "kept" : "cropped" };
    case "fill":
      return { outcome: "cropped" };
    case undefined:
      if (format === "image/jpeg") return { outcome: "fitted" };
      return { outcome: fits ? "placed" : "cropped" };
  }
}

function describeScale(scale: number): Outcome {
  const percent = Math.round(scale * 100);
  return percent === 100 ? { outcome: "kept" } : { outcome: percent < 100 ? "reduced" : "enlarged", percent };
}

function nameSize(size: PaperSize): string {
  const name = sizeClass(...size);
  if (paperSizes[name]) return name.charAt(0).toUpperCase() + name.slice(1);
  return toMillimetres(size).join("x");
}
