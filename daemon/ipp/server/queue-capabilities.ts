// Computes a queue's capabilities as the union of its printers' capabilities. An option is announced only if
// Quoin can pass it on to at least one of those printers.

import { type ConversionEngine, planPrint } from "#domain/jobs/conversion-plan.ts";
import {
  type DocumentFormat,
  maxTicketCopies,
  type PackedFacts,
  passThroughFormats,
  plainTicket,
  type Quality,
  type Ticket,
  toPrintFormat,
} from "#domain/jobs/document.ts";
import { listSizeRanges, mergeSizeRanges, type SizeRange } from "#domain/jobs/paper/custom-sizes.ts";
import { usualPapers } from "#domain/jobs/paper/paper-size.ts";
import type { Capabilities, RasterKinds } from "#domain/printers/printer-capabilities.ts";
import { ignoresFeature } from "#domain/printers/printer-habits.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { defaultTicket } from "#domain/printers/queue-defaults.ts";
import { a4, letter, type Media, unionOfMedia } from "#ipp-protocol/media.ts";
import { placeUsage, usualPaper } from "#words/place-usage.ts";
import { type OptionOffer, offerOptions } from "./option-offer.ts";
import type { PrintService } from "./print-service-interface.ts";

export interface QueueOffer {
  readonly queue: Queue;
  readonly makeModel: string;
  /**
   * Formats that a client may declare. For `application/octet-stream` the format is detected from the
   * content.
   */
  readonly formats: readonly DocumentFormat[];
  /**
   * Legacy formats whose pages the box can count but not inspect. They are accepted by every way in if a
   * printer of the queue reads them, but never announced.
   */
  readonly oldFormats: readonly DocumentFormat[];
  readonly color: boolean;
  readonly duplex: boolean;
  /** Set if a printer announces two sides and ignores them. A job may still ask for them, so that its owner is told. */
  readonly ignoresSides?: true;
  readonly colorModes: readonly ("auto" | "monochrome" | "color")[];
  readonly numberUp: readonly number[];
  readonly pageRanges: boolean;
  readonly copies: number;
  readonly media: readonly Media[];
  /** The rolls and custom sizes of the printers. */
  readonly sizeRanges: readonly SizeRange[];
  /** The printers' default paper. */
  readonly usualMedia: Media;
  /** The paper that is loaded now; just the default paper if no printer reports it. */
  readonly ready: readonly Media[];
  readonly qualities: readonly Quality[];
  readonly options: OptionOffer;
  /** The print settings of a job that specifies no options. */
  readonly defaults: Ticket;
  readonly raster: RasterKinds;
}

/** Capabilities assumed for a printer that has not been queried yet. */
const unknownPrinter: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: false,
  duplex: false,
  copies: 1,
  media: [],
  askedAt: 0,
};

/**
 * The numbers of pages per side of a sheet (n-up) that the box itself can lay out. If a printer offers other
 * numbers, they are not announced to clients.
 */
const numberUpLayouts: readonly number[] = [1, 2, 4, 6, 9, 16];

/**
 * Caches each queue's computed capabilities, which every request needs. A cached value is valid as long as
 * the queue and its printers are still the same objects in memory.
 */
const offerCache = new WeakMap<
  Queue,
  { readonly printers: readonly Printer[]; readonly offer: QueueOffer }
>();

/**
 * The capabilities that a queue announces; cached until the record of the queue or of one of its printers
 * changes.
 */
export function getQueueOffer(
  queue: Queue,
  { query: ask, reads }: Pick<PrintService, "query" | "reads">,
): QueueOffer {
  const printers = queue.printers
    .map((printer) => ask({ name: "printer", printer }))
    .filter((printer) => printer !== undefined);
  const cached = offerCache.get(queue);
  if (
    cached?.printers.length === printers.length &&
    printers.every((printer, i) => printer === cached.printers[i])
  )
    return cached.offer;
  const offer = buildOffer(queue, printers, reads, ask({ name: "engines" }));
  offerCache.set(queue, { printers, offer });
  return offer;
}

/** Lists the formats that a queue accepts, whether it announces them or not. */
export const listAcceptedFormats = ({ formats, oldFormats }: QueueOffer): readonly DocumentFormat[] => [
  ...formats,
  ...oldFormats,
];

/** A placeholder document, for checking capabilities before a real one exists. */
const placeholderFacts: PackedFacts = { pages: "A", copiesInside: 1, engine: "none" };

function buildOffer(
  queue: Queue,
  printers: readonly Printer[],
  reads: readonly DocumentFormat[],
  engines: readonly ConversionEngine[],
): QueueOffer {
  const capabilities = printers.map((printer) => printer.capabilities ?? unknownPrinter);
  /**
   * Says whether any of the queue's printers can print this format with these print settings, directly or
   * after conversion by the box.
   */
  const canPrint = (overrides: Partial<Ticket>, format: DocumentFormat = "application/pdf"): boolean =>
    capabilities.some(
      (each) =>
        !("lacks" in planPrint({ ...plainTicket, ...overrides }, placeholderFacts, format, each, engines)),
    );
  const formats = reads.filter((format) => canPrint({}, toPrintFormat(format)));
  const color = capabilities.some((each) => each.color);
  const media = unionOfMedia(
    usualMedia(),
    capabilities.map((each) => each.media),
  );
  const duplex = capabilities.some((each) => each.duplex);
  const defaults: Ticket = { ...defaultTicket(queue), ...(duplex ? {} : { sides: "one-sided" }) };
  const monochrome =
    defaults.color === "monochrome" ||
    capabilities.some((each) => !each.color || each.colorModes?.includes("monochrome")) ||
    canPrint({ color: "monochrome" });
  return {
    queue,
    makeModel: makeModel(printers),
    formats: [...(formats.length > 0 ? formats : ["application/pdf" as const]), "application/octet-stream"],
    oldFormats: passThroughFormats.filter((format) => canPrint({}, format)),
    color,
    duplex,
    ...(capabilities.some((each) => ignoresFeature(each, "duplex")) ? { ignoresSides: true } : {}),
    colorModes: [
      "auto",
      ...(monochrome ? ["monochrome" as const] : []),
      ...(color ? ["color" as const] : []),
    ],
    numberUp: numberUpLayouts.filter(
      (pages) =>
        pages === 1 ||
        capabilities.some((each) => each.numberUp?.includes(pages)) ||
        canPrint({ numberUp: pages }),
    ),
    pageRanges: capabilities.some((each) => each.pageRanges === true) || canPrint({ pageRanges: [[1, 1]] }),
    // Announce the highest possible number of copies. If iOS wants more copies than announced, it repeats the
    // pages inside the document, and each repeated page would be counted.
    copies: maxTicketCopies,
    media,
    sizeRanges: mergeSizeRanges(capabilities.flatMap((each) => listSizeRanges(each.media))),
    ...findLoadedMedia(capabilities, media),
    qualities: ([3, 4, 5] as const).filter(
      (quality) => quality === 4 || capabilities.some((each) => each.qualities?.includes(quality)),
    ),
    options: offerOptions(capabilities, defaults),
    defaults,
    raster: findCommonRaster(
      capabilities.filter((each) => each.formats.includes("image/pwg-raster")),
      color,
    ),
  };
}

/**
 * Returns the default paper size and the sizes that are loaded in the printers. Clients choose among the
 * loaded sizes, because a printer stalls when asked for any other.
 */
function findLoadedMedia(
  capabilities: readonly Capabilities[],
  media: readonly Media[],
): Pick<QueueOffer, "usualMedia" | "ready"> {
  const selectMedia = (names: readonly (string | undefined)[]): readonly Media[] =>
    media.filter(({ name }) => names.includes(name));
  const named = capabilities.flatMap(({ mediaDefault }) => selectMedia([mediaDefault]));
  const isAnySilent = capabilities.some(({ mediaDefault }) => mediaDefault === undefined);
  // A plotter or a label printer keeps its own paper, but not in a queue that also has an office printer.
  const [ofPrinters = usualMedia()] = [
    ...named.filter(({ name }) => usualPapers.includes(name)),
    ...(isAnySilent ? selectMedia([usualMedia().name]) : []),
    ...named,
  ];
  const followsPlace = placeUsage().paper !== undefined && usualPapers.includes(ofPrinters.name);
  const defaultMedia = followsPlace ? usualMedia() : ofPrinters;
  const ready = selectMedia(
    capabilities.flatMap(({ mediaReady, mediaDefault = defaultMedia.name }) => mediaReady ?? [mediaDefault]),
  );
  return { usualMedia: defaultMedia, ready: ready.length > 0 ? ready : [defaultMedia] };
}

/**
 * The raster types that every raster printer accepts (PWG 5102.4 §4.3). A queue offers only what all its
 * printers accept, because a job may be released at any of them.
 */
const baselineRaster = ({ color }: Pick<Capabilities, "color">): RasterKinds => ({
  types: ["sgray_8", ...(color ? ["srgb_8"] : [])],
  dpi: [300],
});

/**
 * The raster pixel types that the box can inspect and therefore price. `black_1` (one bit per pixel) is left
 * out, because Windows renders in the coarsest type on offer and so would choose it.
 */
const readableTypes: readonly string[] = [
  "sgray_8",
  "sgray_16",
  "srgb_8",
  "srgb_16",
  "adobe-rgb_8",
  "adobe-rgb_16",
  "cmyk_8",
  "cmyk_16",
];

/**
 * Offers the raster types that all printers accept unchanged, plus sGray and sRGB, which the box can convert
 * for any printer.
 */
function findCommonRaster(capabilities: readonly Capabilities[], color: boolean): RasterKinds {
  const kinds = capabilities.map((each) => each.raster ?? baselineRaster(each));
  const dpi = (kinds[0]?.dpi ?? []).filter((each) => kinds.every((kind) => kind.dpi.includes(each)));
  const baselineTypes = baselineRaster({ color }).types;
  const types = readableTypes.filter(
    (type) => baselineTypes.includes(type) || kinds.every((kind) => kind.types.includes(type)),
  );
  return {
    types: kinds.length > 0 ? types : baselineTypes,
    dpi: dpi.length > 0 ? dpi.toSorted((a, b) => a - b) : [300],
  };
}

/** A queue with one printer announces that printer's make and model; any other queue announces "Quoin". */
function makeModel(printers: readonly Printer[]): string {
  const [only] = printers;
  return printers.length === 1 && only?.capabilities?.makeModel ? only.capabilities.makeModel : "Quoin";
}

const usualMedia = (): Media => (usualPaper() === "letter" ? letter : a4);
