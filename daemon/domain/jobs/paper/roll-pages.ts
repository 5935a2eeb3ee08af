// Keeps each page of a document at its own size on a roll: turned if it is too wide, and with its paper named.

import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import {
  impressionsOfCopy,
  type PackedFacts,
  type PagePaper,
  plainTicket,
  type Ticket,
} from "../document.ts";
import { findPaperOfPage, findRollWidth, hasRoll, type PrinterPaper } from "./paper-choice.ts";

/** A page that is up to 3 mm wider than a paper counts as that paper. This is in points. */
const widthTolerance = 9;

/** Returns the width in points above which a page must be turned. Undefined for a printer without a roll. */
export function findMaxPageWidth(printer: PrinterPaper): number | undefined {
  const width = findRollWidth(printer);
  return width && Math.round(width) + widthTolerance;
}

/** Whether a client's raster has a page that lies across the roll and is too wide for it. No printer turns a raster. */
export const needsTurning = ({ raster }: PackedFacts, printer: PrinterPaper): boolean =>
  (raster?.landscapeWidth ?? 0) > (findMaxPageWidth(printer) ?? Number.POSITIVE_INFINITY);

/**
 * Names the paper of each page of a PDF of several sizes, for a printer with a roll that accepts a size for
 * each page. If the PDF is converted, `written` says which of its pages the printer gets, and how often.
 */
export function withPagePapers(
  ticket: Ticket,
  facts: PackedFacts,
  printer: Capabilities,
  written: Pick<Ticket, "pageRanges" | "copies"> = plainTicket,
): Ticket {
  if (ticket.media !== undefined || ticket.numberUp > 1 || !printer.takesPagePapers || !hasRoll(printer))
    return ticket;
  const { pageRanges, copies } = written;
  const papers = impressionsOfCopy(facts, pageRanges ? { ...plainTicket, pageRanges } : plainTicket).map(
    (page) => findPaperOfPage(printer, page),
  );
  const pagePapers: PagePaper[] = [];
  for (let page = 1; page <= papers.length * copies; page++) {
    const media = papers[(page - 1) % papers.length];
    if (media === undefined) continue;
    const previous = pagePapers.at(-1)?.media === media ? pagePapers.pop() : undefined;
    pagePapers.push({ from: previous?.from ?? page, to: page, media });
  }
  return { ...ticket, pagePapers };
}
