// Capabilities of a queue: the union of its printers'. Nothing is announced that Quoin does not carry through to one of them.
import { type Engine, wayToPrint } from "../../domain/conversion.ts";
import {
  type DocumentFormat,
  drawnByPrinters,
  mostCopies,
  type PackedFacts,
  plainTicket,
  printedAs,
  type Quality,
  type Ticket,
} from "../../domain/document.ts";
import type { Capabilities, Printer, Queue, RasterKinds } from "../../domain/printing.ts";
import { defaultTicket } from "../../domain/queue-defaults.ts";
import { printOptionsFrom } from "../../state/levels.ts";
import { offerBasicOptions, offerOptions, type OptionOffer } from "./option-offer.ts";
import type { PrintService } from "./print-service.ts";
import { a4, type Media, unionOfMedia } from "../../ipp-protocol/media.ts";

export interface QueueOffer {
  readonly queue: Queue;
  readonly makeModel: string;
  /** Formats that may be declared; `application/octet-stream` is recognised by its content. */
  readonly formats: readonly DocumentFormat[];
  /** Only counted, not seen: taken from machines that can send nothing better, and never announced. */
  readonly oldFormats: readonly DocumentFormat[];
  readonly color: boolean;
  readonly duplex: boolean;
  readonly colorModes: readonly ("auto" | "monochrome" | "color")[];
  readonly numberUp: readonly number[];
  readonly pageRanges: boolean;
  readonly copies: number;
  readonly media: readonly Media[];
  /** Usual paper of the printers. */
  readonly usualMedia: Media;
  /** Paper that is loaded now; where no printer reports it, only the usual. */
  readonly ready: readonly Media[];
  readonly qualities: readonly Quality[];
  readonly options: OptionOffer;
  /** Ticket of a job that asks for nothing. */
  readonly defaults: Ticket;
  readonly raster: RasterKinds;
}

/** Capabilities of a printer that was not asked yet. */
const unknownPrinter: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: false,
  duplex: false,
  copies: 1,
  media: [],
  askedAt: 0,
};

/** Layouts our own n-up also knows; a printer's odd ones are not announced. */
const layouts: readonly number[] = [1, 2, 4, 6, 9, 16];

/** The last offer of each queue, for as long as it and its printers are the same records: every request asks for it. */
const offers = new WeakMap<
  Queue,
  { readonly printers: readonly Printer[]; readonly level: number; readonly offer: QueueOffer }
>();

/** The capabilities that a queue announces; cached until the record of the queue or of one of its printers changes. */
export function offerOf(queue: Queue, { query: ask, reads }: Pick<PrintService, "query" | "reads">): QueueOffer {
  const printers = queue.printers
    .map((printer) => ask({ name: "printer", printer }))
    .filter((printer) => printer !== undefined);
  const known = offers.get(queue);
  const level = ask({ name: "level" });
  if (
    known?.printers.length === printers.length &&
    known.level === level &&
    printers.every((printer, i) => printer === known.printers[i])
  )
    return known.offer;
  const offer = unionOf(queue, printers, reads, ask({ name: "engines" }), level);
  offers.set(queue, { printers, level, offer });
  return offer;
}

/** Document to ask about while none has come yet. */
const anyPage: PackedFacts = { pages: "A", copiesInside: 1, engine: "none" };

function unionOf(
  queue: Queue,
  printers: readonly Printer[],
  reads: readonly DocumentFormat[],
  engines: readonly Engine[],
  level: number,
): QueueOffer {
  const able = printers.map((printer) => printer.capabilities ?? unknownPrinter);
  /** Says whether a printer can print this, by itself or after a conversion here. */
  const can = (more: Partial<Ticket>, format: DocumentFormat = "application/pdf"): boolean =>
    able.some(
      (each) => !("lacks" in wayToPrint({ ...plainTicket, ...more }, anyPage, format, each, engines)),
    );
  const formats = reads.filter((format) => can({}, printedAs(format)));
  const color = able.some((each) => each.color);
  const media = unionOfMedia(able.map((each) => each.media));
  const duplex = able.some((each) => each.duplex);
  const defaults: Ticket = { ...defaultTicket(queue), ...(duplex ? {} : { sides: "one-sided" }) };
  const monochrome =
    defaults.color === "monochrome" ||
    able.some((each) => !each.color || each.colorModes?.includes("monochrome")) ||
    can({ color: "monochrome" });
  return {
    queue,
    makeModel: makeModel(printers),
    formats: [...(formats.length > 0 ? formats : ["application/pdf" as const]), "application/octet-stream"],
    oldFormats: drawnByPrinters.filter((format) => can({}, format)),
    color,
    duplex,
    colorModes: [
      "auto",
      ...(monochrome ? ["monochrome" as const] : []),
      ...(color ? ["color" as const] : []),
    ],
    numberUp: layouts.filter(
      (pages) =>
        pages === 1 || able.some((each) => each.numberUp?.includes(pages)) || can({ numberUp: pages }),
    ),
    pageRanges: able.some((each) => each.pageRanges === true) || can({ pageRanges: [[1, 1]] }),
    // iOS repeats the pages in the document when it is announced fewer copies than it wants, and each would be counted.
    copies: mostCopies,
    media,
    ...mediaInside(able, media),
    qualities: ([3, 4, 5] as const).filter(
      (quality) => quality === 4 || able.some((each) => each.qualities?.includes(quality)),
    ),
    options: level < printOptionsFrom ? offerBasicOptions(able) : offerOptions(able, defaults),
    defaults,
    raster: rasterOf(
      able.filter((each) => each.formats.includes("image/pwg-raster")),
      color,
    ),
  };
}

/** Clients choose among the loaded paper, and a printer that is asked for other paper waits for it. */
function mediaInside(
  able: readonly Capabilities[],
  media: readonly Media[],
): Pick<QueueOffer, "usualMedia" | "ready"> {
  const among = (names: readonly (string | undefined)[]): readonly Media[] =>
    media.filter(({ name }) => names.includes(name));
  const usual = able.flatMap(({ mediaDefault }) => among([mediaDefault]))[0] ?? a4;
  const ready = among(able.flatMap(({ mediaReady, mediaDefault }) => [...(mediaReady ?? [mediaDefault])]));
  return { usualMedia: usual, ready: ready.length > 0 ? ready : [usual] };
}

/**
 * Rasters that every printer with raster takes (PWG 5102.4 §4.3). A queue offers only what all of its printers take, since a drawn raster
 * may come out at any of them.
 */
const usualRaster = ({ color }: Pick<Capabilities, "color">): RasterKinds => ({
  types: ["sgray_8", ...(color ? ["srgb_8"] : [])],
  dpi: [300],
});

/** Raster the box can look into; other it could not price. Not `black_1`: Windows draws in the coarsest it is told of. */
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

/** Offers the rasters that all printers take, which need no rewriting, and always sGray and sRGB, which the box can rewrite for any. */
function rasterOf(able: readonly Capabilities[], color: boolean): RasterKinds {
  const kinds = able.map((each) => each.raster ?? usualRaster(each));
  const dpi = (kinds[0]?.dpi ?? []).filter((each) => kinds.every((kind) => kind.dpi.includes(each)));
  const usual = usualRaster({ color }).types;
  const types = readableTypes.filter(
    (type) => usual.includes(type) || kinds.every((kind) => kind.types.includes(type)),
  );
  return {
    types: kinds.length > 0 ? types : usual,
    dpi: dpi.length > 0 ? dpi.toSorted((a, b) => a - b) : [300],
  };
}

/** One printer is announced by its own name, several as what they are together. */
function makeModel(printers: readonly Printer[]): string {
  const [only] = printers;
  return printers.length === 1 && only?.capabilities?.makeModel ? only.capabilities.makeModel : "Quoin";
}
