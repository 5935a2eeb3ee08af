// Adapts a ticket to a printer's colour, sides and paper, and lists the options that are lost.
import { defined } from "#domain/defined.ts";
import { isStreamed } from "#domain/printers/format-support.ts";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { ignoresFeature } from "#domain/printers/printer-habits.ts";
import {
  type DocumentFormat,
  impressionsInCopy,
  type PackedFacts,
  pagesOf,
  type Tally,
  type Ticket,
  tallyOfCopy,
  toPrintFormat,
} from "../document.ts";
import { driverOmissions } from "../driver-file.ts";
import { findSpecialPaper } from "../paper/page-fitting.ts";
import { chooseSubstitutePaper, takesMedia } from "../paper/paper-choice.ts";
import { dimensionsOf, isSameSize, mediaSize, sizeOfMedia, usualPapers } from "../paper/paper-size.ts";
import { paperInTray } from "./print-options.ts";

/**
 * Adapts a job's print settings (its ticket) to a printer. On a monochrome printer the job is printed and
 * charged in black. Many clients always request colour and duplex. So colour is dropped if all pages are
 * black, and duplex is dropped if there is only one page. Both are dropped at a printer that announces and ignores
 * them, since computers go on asking for what they were once offered.
 */
export function adaptTicketToPrinter(
  ticket: Ticket,
  facts: PackedFacts,
  capabilities: Capabilities = defaultCapabilities,
): Ticket {
  const { media: requestedMedia, uncollated, ...rest } = ticket;
  const pages = pagesOf(facts, ticket);
  // A chosen tray determines the paper, and the job is priced for that paper.
  const inTray = paperInTray(ticket, capabilities);
  const media =
    (requestedMedia === undefined ? inTray.media : undefined) ??
    preferLoadedPaper(chooseMediaToSend(requestedMedia, pages, capabilities), pages, capabilities);
  const wantsColor =
    ticket.color === "color" && hasColorPages(facts, ticket) && !ignoresFeature(capabilities, "color");
  const wantsTwoSides =
    impressionsInCopy(facts, ticket) > 1 &&
    facts.ownSides !== ticket.sides &&
    !ignoresFeature(capabilities, "duplex");
  return {
    ...rest,
    ...defined({ media, paperType: ticket.paperType ?? inTray.paperType }),
    ...(uncollated && hasOrderOfCopies(ticket, facts) ? { uncollated } : {}),
    ...(capabilities.color || wantsColor ? {} : { color: "monochrome" }),
    ...(capabilities.duplex || wantsTwoSides ? {} : { sides: "one-sided" }),
  };
}

/** Whether any of the selected pages has colour, whichever colour mode the ticket asks for. */
export const hasColorPages = (facts: PackedFacts, ticket: Ticket): boolean =>
  pagesOf(facts, ticket).some(({ color }) => color);

/** Whether a ticket leaves the tray and the kind of paper to the printer, and names no unusual size. */
export const isOnPlainPaper = ({ tray, paperType, media }: Ticket): boolean =>
  tray === undefined && paperType === undefined && (media === undefined || usualPapers.includes(media));

/** Copies of a single sheet come out the same, collated or not. */
const hasOrderOfCopies = (ticket: Ticket, facts: PackedFacts): boolean =>
  ticket.copies > 1 && impressionsInCopy(facts, ticket) > (ticket.sides === "one-sided" ? 1 : 2);

/**
 * Ways in which a print can differ from the request: black instead of colour, one side, other paper, or the printer's
 * own orientation, scaling or collation. They are shown as warnings and never refuse a job.
 */
export const omittedOptions = [
  "color",
  "sides",
  "a3",
  "on-a4",
  "on-letter",
  "on-a3",
  "on-other",
  "orientation",
  "scaling",
  "collation",
  ...driverOmissions,
] as const;
export type OmittedOption = (typeof omittedOptions)[number];

/**
 * Lists how a printer's output will differ from the ticket, such as black instead of colour, or other paper.
 */
export function listOmittedOptions(
  ticket: Ticket,
  facts: PackedFacts,
  capabilities: Capabilities = defaultCapabilities,
  format: DocumentFormat = "application/pdf",
): readonly OmittedOption[] {
  const adapted = adaptTicketToPrinter(ticket, facts, capabilities);
  const requestedPages = tallyOfCopy(facts, ticket);
  const printedPages = tallyOfCopy(facts, adapted);
  const color = requestedPages.some((each) => each.color) && !printedPages.some((each) => each.color);
  const sides =
    ignoresFeature(capabilities, "duplex") &&
    adapted.sides !== ticket.sides &&
    impressionsInCopy(facts, ticket) > 1;
  return [
    ...(color ? (["color"] as const) : []),
    ...(sides ? (["sides"] as const) : []),
    ...listPaperOmissions(ticket.media, requestedPages, adapted.media),
    ...listLayoutOmissions(adapted, facts, capabilities, format),
  ];
}

/** Lists the layout options that will be ignored. `ticket` must already be adapted to the printer. */
function listLayoutOmissions(
  ticket: Ticket,
  facts: PackedFacts,
  capabilities: Capabilities,
  format: DocumentFormat,
): readonly OmittedOption[] {
  const { orientation = "portrait", scaling = "auto-fit" } = ticket;
  const rasters: readonly string[] = ["image/urf", "image/pwg-raster"];
  // The client has already rotated and scaled a raster's pages.
  const isRaster = rasters.includes(format);
  // If the box renders the pages instead of the printer, it never rotates them and always fits them to the
  // paper.
  const isRenderedByPrinter =
    capabilities.formats.includes(toPrintFormat(format)) || capabilities.formats.includes("application/pdf");
  const hasPaperSize = pagesOf(facts, ticket).every(
    ({ size }) => size !== "other" && size === (mediaSize(ticket.media) ?? size),
  );
  const turns =
    orientation === "portrait" || (isRenderedByPrinter && capabilities.orientations?.includes(orientation));
  const scales =
    scaling === "auto-fit" ||
    (isRenderedByPrinter ? capabilities.scalings?.includes(scaling) : scaling === "fit" || hasPaperSize);
  // The box makes a raster's copies itself, always collated.
  const getsRaster =
    isRaster || (!isRenderedByPrinter && capabilities.formats.some((each) => rasters.includes(each)));
  const makesCopies = capabilities.copies > 1 && !getsRaster && hasOrderOfCopies(ticket, facts);
  const collates =
    !makesCopies || ticket.uncollated || (capabilities.collations?.includes("collated") ?? true);
  return [
    ...(isRaster || turns ? [] : (["orientation"] as const)),
    ...(isRaster || scales ? [] : (["scaling"] as const)),
    ...(collates ? [] : (["collation"] as const)),
  ];
}

function listPaperOmissions(
  requestedMedia: string | undefined,
  requestedPages: Tally,
  sentMedia: string | undefined,
): readonly OmittedOption[] {
  if (sentMedia === undefined || sentMedia === requestedMedia) return [];
  const size = mediaSize(sentMedia);
  const sheet = sizeOfMedia(sentMedia);
  if (sheet && requestedPages.map(dimensionsOf).every((page) => page && isSameSize(page, sheet))) return [];
  if (requestedPages.some((each) => each.size === "a3") && size !== "a3") return ["a3"];
  return [size === "a4" || size === "letter" || size === "a3" ? `on-${size}` : "on-other"];
}

/**
 * Swaps A4 for Letter, or the reverse, if only the other size is loaded. The printer would otherwise wait for
 * paper and block later jobs. Other sizes are never swapped.
 */
function preferLoadedPaper(
  sentMedia: string | undefined,
  pages: Tally,
  printer: Capabilities,
): string | undefined {
  const ready = printer.mediaReady?.filter((each) => takesMedia(printer, each)) ?? [];
  const [own, another] = new Set(pages.map(({ size }) => size));
  const size = sentMedia === undefined && another === undefined ? own : mediaSize(sentMedia);
  const near = { a4: "letter", letter: "a4" }[size as "a4"];
  if (near === undefined || ready.some((each) => mediaSize(each) === size)) return sentMedia;
  return ready.find((each) => mediaSize(each) === near) ?? sentMedia;
}

/**
 * Returns the paper name to send to the printer. If the printer does not support the requested paper but the
 * pages already have that size, the name is dropped. Any other unsupported name is kept, and is later
 * reported as a feature that the printer lacks.
 */
function chooseMediaToSend(
  requestedMedia: string | undefined,
  pages: Tally,
  capabilities: Capabilities,
): string | undefined {
  const substitute = chooseSubstitutePaper(pages, capabilities) ?? findSpecialPaper(pages, capabilities);
  if (requestedMedia === undefined) return substitute;
  const size = mediaSize(requestedMedia);
  return !takesMedia(capabilities, requestedMedia) &&
    substitute === undefined &&
    pages.every((page) => page.size === size)
    ? undefined
    : requestedMedia;
}

/**
 * Returns the ticket for the printer, in black if no selected page is priced as colour. The noise of a scan, or colour
 * that the box cannot see in PCL, would otherwise come out for the price of black.
 */
export function withPricedInk(
  { ticket, printerTicket, format }: Record<"ticket" | "printerTicket", Ticket> & { readonly format: string },
  facts: PackedFacts,
  capabilities: Capabilities = defaultCapabilities,
): Ticket {
  const { colorModes, grayCommands } = capabilities;
  // A raster's colour mode must agree with the type of its pixels.
  const mayAsk = (colorModes?.includes("monochrome") || grayCommands?.length) && !isStreamed(format);
  return mayAsk && !hasColorPages(facts, ticket) ? { ...printerTicket, color: "monochrome" } : printerTicket;
}
