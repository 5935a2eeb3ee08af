// Calculates how pages fit on paper of another size.
import { type PackedFacts, pagesOf, type Tally, type Ticket } from "../document.ts";
import { nameCustomSize } from "./custom-sizes.ts";
import { hasRoll, listSheetNames, type PrinterPaper, takesMedia } from "./paper-choice.ts";
import {
  bareMediaName,
  dimensionsOf,
  isSameSize,
  mediaSize,
  type PaperSize,
  type SizeClass,
  sizeClass,
  sizeOfMedia,
  toMillimetres,
  usualPapers,
} from "./paper-size.ts";

/** Lists the sizes of the selected pages, each once. Undefined stands for pages whose dimensions are not known. */
export function listPageSizes(facts: PackedFacts, ticket: Ticket): readonly (PaperSize | undefined)[] {
  const sizes = pagesOf(facts, ticket).map(dimensionsOf);
  return [...new Map(sizes.map((size) => [String(size), size])).values()];
}

/** The largest scale at which the whole page lies on the sheet, turned if need be. */
export const scaleToFit = (page: PaperSize, sheet: PaperSize): number =>
  Math.min(Math.min(...sheet) / Math.min(...page), Math.max(...sheet) / Math.max(...page));

/** Whether the page lies on the sheet at its own size, rounding aside. */
export const isWithinSheet = (page: PaperSize, sheet: PaperSize): boolean => scaleToFit(page, sheet) > 0.995;

/**
 * Returns the factor that takes fitted pages back to their own size, if the ticket forbids enlarging them. One
 * factor serves a whole conversion, so pages of mixed sizes stay fitted.
 */
export function zoomToOwnSize(facts: PackedFacts, ticket: Ticket, sheet: PaperSize): number | undefined {
  if (ticket.numberUp > 1 || (ticket.scaling !== "none" && ticket.scaling !== "auto-fit")) return undefined;
  const [page, ...others] = listPageSizes(facts, ticket);
  return page && others.length === 0 && !isWithinSheet(sheet, page) && scaleToFit(page, sheet) > 1
    ? 1 / scaleToFit(page, sheet)
    : undefined;
}

export const isOfficePaper = (size: PaperSize): boolean => ["a4", "letter"].includes(sizeClass(...size));

/** The proportions of screens, by which slides are known in a PDF or in the older Office format. */
const screenShapes = [4 / 3, 16 / 10, 16 / 9];

export const isSlide = ({ across }: PackedFacts, page: PaperSize): boolean =>
  across === true &&
  sizeClass(...page) === "other" &&
  screenShapes.some((shape) => Math.abs(Math.max(...page) / Math.min(...page) - shape) < 0.015);

/** Returns the factor that keeps fitted slides, which have no margin of their own, off the unprintable edge. */
export function zoomIntoMargins(
  facts: PackedFacts,
  ticket: Ticket,
  sheet: PaperSize,
  marginHundredthsMm: number,
): number | undefined {
  if (ticket.numberUp > 1 || ticket.scaling === "fill" || !isOfficePaper(sheet)) return undefined;
  const [page, ...others] = listPageSizes(facts, ticket);
  if (!page || others.length > 0 || !isSlide(facts, page)) return undefined;
  const margins = (2 * marginHundredthsMm * 72) / 2540;
  return scaleToFit(page, [sheet[0] - margins, sheet[1] - margins]) / scaleToFit(page, sheet);
}

/** Puts pages of mixed or unusual sizes on their most common size, or else on the printer's default paper. */
export function withCommonestPaper(
  ticket: Ticket,
  facts: PackedFacts,
  capabilities: PrinterPaper,
  isLaidOut: boolean,
): Ticket {
  if (!isLaidOut && hasRoll(capabilities)) return ticket;
  const own = isLaidOut ? undefined : findUnusualPaper(listPageSizes(facts, ticket), capabilities);
  if (own !== undefined) return { ...ticket, media: own };
  const defaultSize = mediaSize(capabilities.mediaDefault);
  const sides = new Map<SizeClass, number>();
  let hasUnusualSize = false;
  for (const { size, count } of pagesOf(facts, ticket)) {
    const sheet =
      (size === "letter" && defaultSize === "a4") || (size === "a4" && defaultSize === "letter")
        ? defaultSize
        : size;
    hasUnusualSize ||= sheet !== size || size === "other";
    if (size !== "other") sides.set(sheet, (sides.get(sheet) ?? 0) + count);
  }
  // No paper needs choosing if pages of mixed sizes each get their own sheet, or if all pages have the same
  // standard size.
  if (sides.size > 1 ? !isLaidOut : !hasUnusualSize) return ticket;
  const [commonestSize] = [...sides].toSorted(([, a], [, b]) => b - a)[0] ?? [];
  // Delivery would fail on a paper that the printer does not list.
  const usual = [capabilities.mediaDefault ?? "", ...usualPapers].filter(
    (each) => sizeOfMedia(each) && takesMedia(capabilities, each),
  );
  const media =
    [...usual, ...listSheetNames(capabilities)].find((each) => mediaSize(each) === commonestSize) ?? usual[0];
  return media === undefined ? ticket : { ...ticket, media };
}

/** Finds the printer's envelope, card or label that has the size of all pages. */
const findUnusualPaper = (
  pages: readonly (PaperSize | undefined)[],
  printer: PrinterPaper,
): string | undefined =>
  pages.every((page) => page && sizeClass(...page) === "other")
    ? listSheetNames(printer).find((name) => {
        const sheet = sizeOfMedia(name);
        return pages.every((page) => page && sheet && isSameSize(page, sheet));
      })
    : undefined;

/**
 * Returns the paper onto which a printer without A4 or Letter, such as one for labels or photos, would put pages
 * of a size that it does not take. Naming that paper lets the change be shown and priced.
 */
export function findSpecialPaper(pages: Tally, printer: PrinterPaper): string | undefined {
  if (printer.media.length === 0 || usualPapers.some((name) => takesMedia(printer, name))) return undefined;
  const names = listSheetNames(printer);
  const sheets = names.map(sizeOfMedia).filter((sheet) => sheet !== undefined);
  const isTaken = (page: PaperSize | undefined): boolean =>
    !page ||
    sheets.some((sheet) => isSameSize(page, sheet)) ||
    takesMedia(printer, nameCustomSize(toMillimetres(page)));
  if (pages.map(dimensionsOf).every(isTaken)) return undefined;
  return names.find((name) => name === bareMediaName(printer.mediaDefault ?? "")) ?? names[0];
}
