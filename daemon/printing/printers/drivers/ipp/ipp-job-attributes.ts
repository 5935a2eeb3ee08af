// Translates a job's print options (its ticket) into IPP job attributes for a printer. Pure. Attributes that
// the printer does not announce are silently left out. A job that needs a feature the printer lacks must
// therefore be refused earlier (`daemon/domain/printers/printing.ts`).
import { defined } from "#domain/defined.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { finishesOf, resolveFinish } from "#domain/jobs/options/finishings.ts";
import { finishesAt } from "#domain/jobs/options/print-options.ts";
import { nameCustomSize } from "#domain/jobs/paper/custom-sizes.ts";
import { findPrinterMedia } from "#domain/jobs/paper/paper-choice.ts";
import { millimetresInName } from "#domain/jobs/paper/paper-size.ts";
import {
  type Capabilities,
  type Feature,
  listUnsupportedFeatures,
} from "#domain/printers/printer-capabilities.ts";
import { attribute, collection, enumeration, integer, keyword, range } from "#ipp-protocol/build.ts";
import { collationKeywords, finishingNumbers, orientationNumber } from "#ipp-protocol/finishings.ts";
import { jobMediaCol, keywordOrName } from "#ipp-protocol/media.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import type { PrintOrder } from "../driver-interface.ts";

/**
 * Lists the features that an order needs and the printer lacks. Always empty for an original (a printer
 * driver's file that is passed on as it is), because that driver knows the printer.
 */
export const missingFeatures = (
  { original, ticket, format }: PrintOrder,
  capabilities: Capabilities,
): readonly Feature[] => (original ? [] : listUnsupportedFeatures(ticket, format, capabilities));

/**
 * The IPP job template attributes for an order. An original (a printer driver's file that is passed on as it
 * is) gets at most the greyscale attribute, because other attributes would override the driver's settings.
 */
export function orderAttributes(
  { original, ticket }: PrintOrder,
  capabilities: Capabilities,
): readonly Attribute[] {
  if (!original) return ticketAttributes(ticket, capabilities);
  const hasBlackMode = capabilities.colorModes?.includes("monochrome");
  return original.gray && hasBlackMode ? [keyword("print-color-mode", "monochrome")] : [];
}

/**
 * The job template attributes for a ticket (RFC 8011 §5.2, PWG 5100.13 §6.2). All are explicit, because the
 * printer's defaults may differ from what was priced.
 */
export function ticketAttributes(ticket: Ticket, capabilities: Capabilities): readonly Attribute[] {
  const { pageRanges, quality, outputBin, orientation, scaling } = ticket;
  const collation = ticket.uncollated ? "uncollated" : "collated";
  const [firstRange, ...otherRanges] = (pageRanges ?? []).map(([from, to]) => ({ from, to }));
  const attributes: readonly (Attribute | false | undefined)[] = [
    capabilities.copies > 1 && integer("copies", ticket.copies),
    capabilities.duplex && keyword("sides", ticket.sides),
    capabilities.colorModes?.includes(ticket.color) && keyword("print-color-mode", ticket.color),
    capabilities.numberUp?.includes(ticket.numberUp) && integer("number-up", ticket.numberUp),
    capabilities.pageRanges &&
      firstRange &&
      attribute("page-ranges", tags.rangeOfInteger, firstRange, ...otherRanges),
    mediaAttribute(ticket, capabilities),
    overridesAttribute(ticket, capabilities),
    quality !== undefined &&
      capabilities.qualities?.includes(quality) &&
      enumeration("print-quality", quality),
    finishingsAttribute(ticket, capabilities),
    outputBin !== undefined &&
      capabilities.outputBins?.includes(outputBin) &&
      keywordOrName("output-bin", outputBin),
    orientation &&
      capabilities.orientations?.includes(orientation) &&
      enumeration("orientation-requested", orientationNumber(orientation)),
    scaling && capabilities.scalings?.includes(scaling) && keyword("print-scaling", scaling),
    ticket.copies > 1 &&
      capabilities.collations?.includes(collation) &&
      keyword("multiple-document-handling", collationKeywords[collation]),
  ];
  return attributes.filter((each) => each !== false && each !== undefined);
}

/**
 * `media` and `media-col` exclude each other (PWG 5100.7), so the size goes into `media-col` when a tray or
 * paper type is named. So does a custom size, for which the printer has no name.
 */
function mediaAttribute(ticket: Ticket, capabilities: Capabilities): Attribute | undefined {
  const media = ticket.media === undefined ? undefined : findPrinterMedia(capabilities, ticket.media);
  const tray = capabilities.trays?.find((name) => name === ticket.tray);
  const paperType = capabilities.paperTypes?.find((name) => name === ticket.paperType);
  return (
    jobMediaCol(defined({ media, tray, paperType })) ??
    (media === undefined ? undefined : keyword("media", media))
  );
}

/** Names the paper of each run of pages (PWG 5100.6), always by its dimensions. */
function overridesAttribute(
  { pagePapers = [], tray, paperType }: Ticket,
  capabilities: Capabilities,
): Attribute | undefined {
  const [first, ...others] = pagePapers.flatMap(({ from, to, media }) => {
    const size = millimetresInName(media);
    const paper = size && jobMediaCol({ media: nameCustomSize(size), ...defined({ tray, paperType }) });
    return paper ? [[range("pages", from, to), paper]] : [];
  });
  return first && capabilities.takesPagePapers && collection("overrides", first, ...others);
}

function finishingsAttribute(ticket: Ticket, capabilities: Capabilities): Attribute | undefined {
  const available = finishesAt(capabilities);
  if (available.length === 0) return undefined;
  return enumeration(
    "finishings",
    ...finishingNumbers(finishesOf(ticket).flatMap((finish) => resolveFinish(finish, available) ?? [])),
  );
}
