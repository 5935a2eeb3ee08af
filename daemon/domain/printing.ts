// Printers, queues and terminals as the operator set them up.
import type { PrinterAccounting } from "./accounting-code.ts";
import { defined } from "./defined.ts";
import {
  type ColorMode,
  type DocumentFormat,
  impressionsInCopy,
  isBooklet,
  maxTicketCopies,
  type PackedFacts,
  pagesOf,
  type Quality,
  type Tally,
  type Ticket,
  tallyOfCopy,
  toPrintFormat,
} from "./document.ts";
import { driverOmissions } from "./driver-file.ts";
import type { CountingProfile, EvidenceProfile } from "./evidence.ts";
import { type Finishing, finishings } from "./finishes.ts";
import { capabilitiesForFormat, type FormatCapabilities } from "./format-support.ts";
import type { Hours } from "./hours.ts";
import type { PriceName, PrinterName, QueueName, TerminalName } from "./ids.ts";
import type { IdentityStrength } from "./job.ts";
import { chooseSubstitutePaper, mediaSize } from "./paper.ts";
import {
  listMissingOptions,
  type OptionCapabilities,
  type OptionFeature,
  paperInTray,
} from "./print-options.ts";
import type { QueueDefaults } from "./queue-defaults.ts";
import type { QueueDriver } from "./queue-driver.ts";
import type { ReleaseMode } from "./user.ts";

/** The capabilities that a printer last reported. Jobs are checked against them before they are sent. */
export interface Capabilities extends OptionCapabilities, FormatCapabilities {
  readonly makeModel: string;
  readonly formats: readonly string[];
  readonly color: boolean;
  readonly duplex: boolean;
  readonly copies: number;
  readonly media: readonly string[];
  /** The printer's default paper, if it reports one. */
  readonly mediaDefault?: string;
  /** The paper currently loaded, if the printer reports it. */
  readonly mediaReady?: readonly string[];
  /** IPP's print-color-mode-supported. If absent, the box cannot override the printer's colour mode. */
  readonly colorModes?: readonly string[];
  /** IPP's number-up-supported. If absent, only one page per side. */
  readonly numberUp?: readonly number[];
  /** Whether the printer supports page ranges. If not, it prints every page that it is sent. */
  readonly pageRanges?: boolean;
  /** IPP's print-quality-supported. If absent, only normal quality. */
  readonly qualities?: readonly Quality[];
  /**
   * The PWG raster variants that the printer accepts. If absent, the ones that every PWG raster printer
   * accepts.
   */
  readonly raster?: RasterKinds;
  /** Resolutions for Apple raster, dots per inch. */
  readonly urfDpi?: readonly number[];
  /** Pixel types for Apple raster, by the keywords of PWG raster. */
  readonly urfTypes?: readonly string[];
  /** Resolutions for PCLm, and the lines in each of its strips. */
  readonly pclm?: { readonly dpi: readonly number[]; readonly stripHeight?: number };
  /**
   * How the printer expects back sides to be oriented, by raster format. Defaults to the same as the front.
   */
  readonly backs?: Partial<
    Readonly<Record<"image/pwg-raster" | "image/urf" | "application/PCLm", SheetBack>>
  >;
  /** Set for a print server (CUPS), whose page count shows what it forwarded and not what was printed. */
  readonly passesOn?: true;
  /** When the printer was last queried. 0 if it has never answered, so these capabilities are assumed. */
  readonly askedAt: number;
}

/** Lists the finishings that at least one of these printers offers. */
export const listOfferedFinishings = (
  capabilities: readonly (Capabilities | undefined)[],
): readonly Finishing[] =>
  finishings.filter((finishing) =>
    capabilities.some((each) => listMissingOptions({ copies: 1, finishing }, each ?? {}).length === 0),
  );

/** Back-side orientation: PWG 5102.4's sheet-back, or Apple's DM1 to DM4. */
export type SheetBack = "normal" | "flipped" | "rotated" | "manual-tumble";

export interface RasterKinds {
  /** Raster types, by their IPP keywords, such as `srgb_8`. */
  readonly types: readonly string[];
  /** Dots per inch, the same both ways. */
  readonly dpi: readonly number[];
}

/** Level in percent at which a supply is low, where the printer names none. */
export const lowSupplyPercent = 10;

/**
 * A supply such as toner, ink, a drum or a waste box, as the printer last reported it. Sanitised when read,
 * and never used for decisions.
 */
export interface Supply {
  /** The printer's own word for it; may be empty. */
  readonly name: string;
  /** Percent, 0 to 100; absent where the printer does not say. */
  readonly level?: number;
  /** Set if the printer reports that some is left, but not how much. */
  readonly some?: true;
  readonly low?: true;
  /** Set for a container that fills up, such as a waste toner box. */
  readonly waste?: true;
  /** `#rrggbb`, several for a cartridge of several inks. */
  readonly colors: readonly string[];
}

/** A printer's lifetime page counter. */
export interface LifeCount {
  readonly unit: "impressions" | "sheets";
  readonly count: number;
  /** How many of the pages were in colour; absent if the maker does not report it. */
  readonly color?: number;
}

export type SnmpAuthentication = "sha256" | "sha1" | "md5";

/** The SNMPv3 user with which a printer is read. */
export interface SnmpReader {
  readonly user: string;
  /** The authentication protocol. If absent, only the user name is sent. */
  readonly authentication?: SnmpAuthentication;
  readonly encrypts?: true;
  /** Keys derived from the user's passwords, encrypted. */
  readonly keys?: string;
}

export interface Printer {
  readonly name: PrinterName;
  /** `ipp:`, `ipps:`, `socket:`, `lpd:`, `usb:` or `folder:`. */
  readonly uri: string;
  readonly price: PriceName;
  /** Display name, such as "Hall, ground floor". Defaults to `name`. */
  readonly title?: string;
  /** The operator's own note: the corridor, the contract, whom to call. */
  readonly comment?: string;
  readonly version?: number;
  readonly capabilities?: Capabilities;
  readonly evidence?: EvidenceProfile;
  /** Set if the calibration print came out but the printer reported no pages. */
  readonly countsNothing?: true;
  /** SNMPv3 credentials. Defaults to the box's SNMP settings. */
  readonly snmp?: SnmpReader;
  /** Opening hours. If absent, the printer is always open. */
  readonly open?: OpeningHours;
  /** Confidential documents may be printed here. */
  readonly cleared?: boolean;
  /** Site of the printer. */
  readonly site?: string;
  /** The printer groups that it belongs to, for access rights. */
  readonly groups?: readonly string[];
  /** If true, a card alone releases nothing at this printer; the user must also enter a PIN or password. */
  readonly pinNeeded?: boolean;
  /** The accounting code to send with jobs; absent if the printer needs none. */
  readonly accounting?: PrinterAccounting;
}

/** The hours in which a printer may be used, in its local time zone. */
export interface OpeningHours {
  readonly hours: readonly Hours[];
  readonly zone: string;
}

/** Name of a printer that people read. */
export const displayName = ({ name, title }: Pick<Printer, "name" | "title">): string => title ?? name;

/** Way in which a printer counts pages: `none` if it counts nothing, undefined if that is not known. */
export const countingOf = (
  printer: Pick<Printer, "evidence" | "countsNothing"> | undefined,
): CountingProfile | undefined => (printer?.countsNothing ? "none" : printer?.evidence);

/**
 * Whether two names may refer to the same model. The match is loose because a printer's port, SNMP agent and
 * IPP each spell it differently.
 */
export function isSameModel(first: string, second: string): boolean {
  const [firstKey = "", secondKey = ""] = [first, second].map((name) =>
    name.toLowerCase().replaceAll(/[^a-z0-9]/g, ""),
  );
  return firstKey.includes(secondKey) || secondKey.includes(firstKey);
}

/** Returns the printer's host name, or "". Printers on the same host are one device with one page counter. */
export const deviceOf = ({ uri }: Pick<Printer, "uri">): string =>
  URL.canParse(uri) ? new URL(uri).hostname.toLowerCase() : "";

/** direct: prints at once; pull: waits for a card at any of its printers; tracked: recorded, never held. */
export type QueueMode = "direct" | "pull" | "tracked";

export interface Queue {
  readonly name: QueueName;
  readonly mode: QueueMode;
  /** At least one printer. With several, a direct or tracked queue is a pool (`daemon/domain/pool.ts`). */
  readonly printers: readonly PrinterName[];
  /** Display name. Defaults to `name`. */
  readonly title?: string;
  /** Minimum identity strength of a sender. A job below it has no owner until it is claimed. */
  readonly leastStrength: IdentityStrength;
  /**
   * Addresses and networks of computers that authenticate their users. User names sent from there are
   * trusted, with identity strength `bound`. Boxes with older software preserve this field, but treat such
   * names as unverified (`named`).
   */
  readonly trustedComputers?: readonly string[];
  /**
   * What tapping a card does for users who have set no preference: `manual` (the default) lists their
   * documents, `automatic` prints them.
   */
  readonly release?: Exclude<ReleaseMode, "default">;
  /**
   * The state reported to clients for a held job: `held`, or `completed` for clients that block until a job
   * ends. `auto` chooses by User-Agent.
   */
  readonly tell: "auto" | "held" | "completed";
  /** If true, the queue accepts no jobs until an administrator reopens it. */
  readonly closed?: boolean;
  /**
   * Jobs created at or after this time (ms since 1970) do not print until an administrator resumes the queue.
   * 0 pauses all jobs.
   */
  readonly pausedSince?: number | false;
  /** Location, and a note for users, in the administrator's own words. */
  readonly location?: string;
  readonly notice?: string;
  /** If true, all jobs sent to this queue are confidential. */
  readonly confidential?: boolean;
  /** Default print options for the queue's jobs. */
  readonly defaults?: QueueDefaults;
  /** The driver whose files are passed to the queue's printers unconverted. */
  readonly driver?: QueueDriver | false;
  /** If true, documents go to the printer byte for byte, even those whose pages cannot be counted. */
  readonly raw?: boolean;
  readonly version?: number;
}

/**
 * Name of a user's personal variant of a queue. On a shared computer each user has one, besides the common
 * queue.
 */
export const personalQueueName = (queue: string, login: string): string => `${queue} (${login})`;

/** Whether a queue's pause holds this job back, which it does for jobs created since the pause began. */
export const isPaused = (
  { pausedSince = false }: Queue,
  { createdAt }: { readonly createdAt: number },
): boolean => pausedSince !== false && createdAt >= pausedSince;

export interface Terminal {
  readonly name: TerminalName;
  /** Printers beside the terminal. */
  readonly printers: readonly PrinterName[];
  readonly version?: number;
}

/** A screen or phone that is bound to a terminal, by a token of its own. */
export interface TerminalScreen {
  /** The hash of its token. */
  readonly id: string;
  readonly terminal: TerminalName;
  readonly createdAt: number;
}

/**
 * Features that a job can require of a printer, by IPP's names. Each one either affects the price or was
 * chosen by the paying user.
 */
export type Feature =
  | "document-format"
  | "copies"
  | "sides"
  | "print-color-mode"
  | "number-up"
  | "imposition-template"
  | "page-ranges"
  | "media"
  | OptionFeature;

/**
 * Capabilities assumed for a printer that was never queried. They include PDF, and features whose absence
 * would be harmless or obvious. They exclude features that the printer might silently ignore, since the print
 * would then not match the price.
 */
export const defaultCapabilities: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: maxTicketCopies,
  media: [],
  askedAt: 0,
};

/**
 * Features of a ticket that the printer lacks; empty when it has all. A capability that an older record does
 * not mention counts as missing.
 */
export function listUnsupportedFeatures(
  ticket: Ticket,
  format: string,
  printer: Capabilities = defaultCapabilities,
): readonly Feature[] {
  const capabilities = capabilitiesForFormat(printer, format);
  const lacks: readonly [feature: Feature, lacking: boolean][] = [
    ["document-format", !capabilities.formats.includes(format)],
    ["copies", ticket.copies > capabilities.copies],
    ["sides", ticket.sides !== "one-sided" && !capabilities.duplex],
    ["print-color-mode", !hasColorMode(ticket.color, capabilities)],
    ["number-up", ticket.numberUp > 1 && !capabilities.numberUp?.includes(ticket.numberUp)],
    ["imposition-template", isBooklet(ticket)],
    ["page-ranges", ticket.pageRanges !== undefined && !supportsPageRanges(ticket, capabilities)],
    ["media", ticket.media !== undefined && !capabilities.media.includes(ticket.media)],
  ];
  return [
    ...lacks.filter(([, isMissing]) => isMissing).map(([feature]) => feature),
    ...listMissingOptions(ticket, capabilities),
  ];
}

/**
 * Whether the printer can select pages. CUPS cannot with number-up, because it applies page-ranges to output
 * sides and not to the document's pages.
 */
const supportsPageRanges = ({ numberUp }: Ticket, { pageRanges, passesOn }: Capabilities): boolean =>
  pageRanges === true && !(passesOn && numberUp > 1);

/** A printer without colour prints monochrome without being told to. */
function hasColorMode(color: ColorMode, { color: hasColor, colorModes }: Capabilities): boolean {
  if (color === "auto") return true;
  if (color === "color") return hasColor;
  return !hasColor || (colorModes?.includes("monochrome") ?? false);
}

/**
 * Adapts a ticket to a printer. On a monochrome printer the job is printed and charged in black. A request
 * for colour is dropped if all pages are black, and one for duplex if there is only one page, since many
 * clients always request both.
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
    preferLoadedPaper(chooseMediaToSend(requestedMedia, pages, facts, capabilities), pages, capabilities);
  const wantsColor = ticket.color === "color" && pages.some(({ color }) => color);
  return {
    ...rest,
    ...defined({ media, paperType: ticket.paperType ?? inTray.paperType }),
    ...(uncollated && hasOrderOfCopies(ticket, facts) ? { uncollated } : {}),
    ...(capabilities.color || wantsColor ? {} : { color: "monochrome" }),
    ...(capabilities.duplex || (impressionsInCopy(facts, ticket) > 1 && facts.ownSides !== ticket.sides)
      ? {}
      : { sides: "one-sided" }),
  };
}

/** Copies of a single sheet come out the same, collated or not. */
const hasOrderOfCopies = (ticket: Ticket, facts: PackedFacts): boolean =>
  ticket.copies > 1 && impressionsInCopy(facts, ticket) > (ticket.sides === "one-sided" ? 1 : 2);

/**
 * Ways in which a print can differ from the request: black instead of colour, other paper, or the printer's
 * own orientation, scaling or collation. They are shown as warnings and never refuse a job.
 */
export const omittedOptions = [
  "color",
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
  return [
    ...(color ? (["color"] as const) : []),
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
  if (requestedPages.every((each) => each.size === size && size !== "other")) return [];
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
  { media, mediaReady }: Capabilities,
): string | undefined {
  const ready = mediaReady?.filter((each) => media.includes(each)) ?? [];
  const [own, another] = new Set(pages.map(({ size }) => size));
  const size = sentMedia === undefined && another === undefined ? own : mediaSize(sentMedia);
  const near = { a4: "letter", letter: "a4" }[size as "a4"];
  if (near === undefined || ready.some((each) => mediaSize(each) === size)) return sentMedia;
  return ready.find((each) => mediaSize(each) === near) ?? sentMedia;
}

/**
 * Returns the media name to send. An unsupported name is dropped if the pages already have that size;
 * otherwise it is kept and later reported as missing.
 */
function chooseMediaToSend(
  requestedMedia: string | undefined,
  pages: Tally,
  { odd }: PackedFacts,
  capabilities: Capabilities,
): string | undefined {
  const substitute = chooseSubstitutePaper(pages, odd, capabilities);
  if (requestedMedia === undefined) return substitute;
  const size = mediaSize(requestedMedia);
  return !capabilities.media.includes(requestedMedia) &&
    substitute === undefined &&
    pages.every((page) => page.size === size)
    ? undefined
    : requestedMedia;
}
