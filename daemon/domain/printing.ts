// Printers, queues and terminals as the operator set them up.
import type { PrinterAccounting } from "./accounting-code.ts";
import { defined } from "./defined.ts";
import {
  isBooklet,
  type ColorMode,
  type DocumentFormat,
  impressionsInCopy,
  mostCopies,
  type PackedFacts,
  pagesOf,
  printedAs,
  type Quality,
  type Tally,
  tallyOfCopy,
  type Ticket,
} from "./document.ts";
import { driverOmissions } from "./driver-file.ts";
import type { CountingProfile, EvidenceProfile } from "./evidence.ts";
import { type Finishing, finishings } from "./finishes.ts";
import { forFormat, type FormatCapabilities } from "./format-support.ts";
import type { Hours } from "./hours.ts";
import type { PriceName, PrinterName, QueueName, TerminalName } from "./ids.ts";
import type { IdentityStrength } from "./job.ts";
import type { QueueDriver } from "./queue-driver.ts";
import type { ReleaseMode } from "./user.ts";
import { mediaSize, paperInstead } from "./paper.ts";
import { missingOptions, type OptionCapabilities, type OptionFeature, paperInTray } from "./print-options.ts";
import type { QueueDefaults } from "./queue-defaults.ts";

/** Capabilities that a printer reported when it was last asked. Documents are checked against them; what comes back is judged. */
export interface Capabilities extends OptionCapabilities, FormatCapabilities {
  readonly makeModel: string;
  readonly formats: readonly string[];
  readonly color: boolean;
  readonly duplex: boolean;
  readonly copies: number;
  readonly media: readonly string[];
  /** Usual paper; absent: not reported. */
  readonly mediaDefault?: string;
  /** Paper that is loaded now; absent: not reported. */
  readonly mediaReady?: readonly string[];
  /** print-color-mode-supported; absent: none announced, so the printer's own choice cannot be overruled. */
  readonly colorModes?: readonly string[];
  /** number-up-supported; absent: 1 only. */
  readonly numberUp?: readonly number[];
  /** Absent: the printer prints every page it is sent. */
  readonly pageRanges?: boolean;
  /** print-quality-supported, by IPP's numbers; absent: normal only. */
  readonly qualities?: readonly Quality[];
  /** Accepted PWG rasters; absent: those that every printer with PWG raster accepts. */
  readonly raster?: RasterKinds;
  /** Resolutions for Apple raster, dots per inch. */
  readonly urfDpi?: readonly number[];
  /** Pixel types for Apple raster, by the keywords of PWG raster. */
  readonly urfTypes?: readonly string[];
  /** Resolutions for PCLm, and the lines in each of its strips. */
  readonly pclm?: { readonly dpi: readonly number[]; readonly stripHeight?: number };
  /** Orientation of the back of a sheet in a raster; absent: as the front. */
  readonly backs?: Partial<
    Readonly<Record<"image/pwg-raster" | "image/urf" | "application/PCLm", SheetBack>>
  >;
  /** A print server (CUPS): its count is of what it passed on, never of what came out. */
  readonly passesOn?: true;
  /** 0: it takes documents and never said a word, so this is what is believed of it. */
  readonly askedAt: number;
}

/** Finishing that all of these printers offer. */
export const finishingsOf = (able: readonly (Capabilities | undefined)[]): readonly Finishing[] =>
  finishings.filter((finishing) =>
    able.some((each) => missingOptions({ copies: 1, finishing }, each ?? {}).length === 0),
  );

/** PWG 5102.4, sheet-back; Apple's DM1, 2, 3 and 4. */
export type SheetBack = "normal" | "flipped" | "rotated" | "manual-tumble";

export interface RasterKinds {
  /** Raster types, by their IPP keywords, such as `srgb_8`. */
  readonly types: readonly string[];
  /** Dots per inch, the same both ways. */
  readonly dpi: readonly number[];
}

/** Level in percent at which a supply is low, where the printer names none. */
export const lowPercent = 10;

/** Toner, ink, a drum, a waste box, as a printer last told of it: cut to size where it is read, and believed by nothing that decides. */
export interface Supply {
  /** The printer's own word for it; may be empty. */
  readonly name: string;
  /** Percent, 0 to 100; absent where the printer does not say. */
  readonly level?: number;
  /** Without a level: something is left, not how much. */
  readonly some?: true;
  readonly low?: true;
  /** A box that printing fills. */
  readonly waste?: true;
  /** `#rrggbb`, several for a cartridge of several inks. */
  readonly colors: readonly string[];
}

/** Life count: pages that a printer has ever put out, by its own counter. */
export interface LifeCount {
  readonly unit: "impressions" | "sheets";
  readonly count: number;
  /** Part of them in colour; absent where the maker does not report it. */
  readonly color?: number;
}

export type SnmpAuthentication = "sha256" | "sha1" | "md5";

/** User for reading a printer by SNMP version 3. */
export interface SnmpReader {
  readonly user: string;
  /** Absent: it only says its name. */
  readonly authentication?: SnmpAuthentication;
  readonly encrypts?: true;
  /** Keys derived from its passwords, sealed. */
  readonly keys?: string;
}

export interface Printer {
  readonly name: PrinterName;
  /** `ipp:`, `ipps:`, `socket:`, `lpd:`, `usb:` or `folder:`. */
  readonly uri: string;
  readonly price: PriceName;
  /** Name for people, as they know the place: "Hall, ground floor". Absent: `name`. */
  readonly title?: string;
  /** The operator's own note: the corridor, the contract, whom to call. */
  readonly comment?: string;
  readonly version?: number;
  readonly capabilities?: Capabilities;
  readonly evidence?: EvidenceProfile;
  /** Its calibration print came out, and it told of no page. */
  readonly countsNothing?: true;
  /** Absent: as the settings of its box say. */
  readonly snmp?: SnmpReader;
  /** Absent: at any hour. */
  readonly open?: OpeningHours;
  /** Confidential documents may be printed here. */
  readonly cleared?: boolean;
  /** Site of the printer. */
  readonly site?: string;
  /** Groups of printers that it is in, to which access rights apply. */
  readonly groups?: readonly string[];
  /** A card alone releases nothing here: its owner types a PIN or password, too. */
  readonly pinNeeded?: boolean;
  /** Absent: its jobs need no code. */
  readonly accounting?: PrinterAccounting;
}

/** Hours in which a printer may be used, by the clock of its place. */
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

/** Says whether two names may mean one model: a printer's port, its SNMP agent and IPP each write it their own way. */
export function isSameModel(first: string, second: string): boolean {
  const [one = "", other = ""] = [first, second].map((name) =>
    name.toLowerCase().replaceAll(/[^a-z0-9]/g, ""),
  );
  return one.includes(other) || other.includes(one);
}

/** Printers at one host are one device with one counter; "" where there is none. */
export const deviceOf = ({ uri }: Pick<Printer, "uri">): string =>
  URL.canParse(uri) ? new URL(uri).hostname.toLowerCase() : "";

/** direct: prints at once; pull: waits for a card at any of its printers; tracked: recorded, never held. */
export type QueueMode = "direct" | "pull" | "tracked";

export interface Queue {
  readonly name: QueueName;
  readonly mode: QueueMode;
  /** One or more. Several make a direct or tracked queue a pool (`daemon/domain/pool.ts`). */
  readonly printers: readonly PrinterName[];
  /** Name for people, as in Printer. */
  readonly title?: string;
  /** Below this a job is unclaimed. */
  readonly leastStrength: IdentityStrength;
  /**
   * Addresses and networks of computers that sign people in themselves: the user name they give is bound to the person. A box that does not know
   * this field keeps it, and takes the name for a mere name.
   */
  readonly trustedComputers?: readonly string[];
  /** Effect of a card, for users who leave it to the queue: `manual` lists their documents, `automatic` prints them. Absent: manual. */
  readonly release?: Exclude<ReleaseMode, "default">;
  /** State reported to clients whose job waits: the true one, or `completed` for clients that block on it. `auto`: by User-Agent. */
  readonly tell: "auto" | "held" | "completed";
  /** Nothing is taken until an administrator opens it again. */
  readonly closed?: boolean;
  /** ms since 1970: what came since then is not printed until an administrator lets it go on; 0: nothing is. */
  readonly pausedSince?: number | false;
  /** Location, and a note for users, in the administrator's own words. */
  readonly location?: string;
  readonly notice?: string;
  /** Everything that is sent here is confidential. */
  readonly confidential?: boolean;
  /** Options that its jobs start from. */
  readonly defaults?: QueueDefaults;
  /** The files of this driver pass to its printers unconverted. */
  readonly driver?: QueueDriver | false;
  /** Documents pass byte for byte, also those that cannot be counted. */
  readonly raw?: boolean;
  readonly version?: number;
}

/** Name of a user's personal address of a queue: on a shared computer each user has one, beside the queue for all. */
export const personalName = (queue: string, login: string): string => `${queue} (${login})`;

/** Says whether a queue's pause holds a job back: it does for jobs that came since it began. */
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

/** Features of a printer, by IPP's names; each changes the price, or was chosen by the user who pays. */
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
 * Capabilities of a printer that was never asked: PDF, and whatever every printer can do or visibly leaves undone. Features that a printer
 * would ignore in silence are not assumed: it would print what was not paid for.
 */
export const neverAsked: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: true,
  duplex: true,
  copies: mostCopies,
  media: [],
  askedAt: 0,
};

/**
 * Features of a ticket that the printer lacks; empty when it has all. A capability that an older record does not mention counts as missing.
 */
export function lacking(
  ticket: Ticket,
  format: string,
  printer: Capabilities = neverAsked,
): readonly Feature[] {
  const able = forFormat(printer, format);
  const lacks: readonly [feature: Feature, lacking: boolean][] = [
    ["document-format", !able.formats.includes(format)],
    ["copies", ticket.copies > able.copies],
    ["sides", ticket.sides !== "one-sided" && !able.duplex],
    ["print-color-mode", !hasColorMode(ticket.color, able)],
    ["number-up", ticket.numberUp > 1 && !able.numberUp?.includes(ticket.numberUp)],
    ["imposition-template", isBooklet(ticket)],
    ["page-ranges", ticket.pageRanges !== undefined && !choosesPages(ticket, able)],
    ["media", ticket.media !== undefined && !able.media.includes(ticket.media)],
  ];
  return [
    ...lacks.filter(([, lacking]) => lacking).map(([feature]) => feature),
    ...missingOptions(ticket, able),
  ];
}

/** CUPS takes page-ranges for the sides that number-up leaves, not for the document's pages. */
const choosesPages = ({ numberUp }: Ticket, { pageRanges, passesOn }: Capabilities): boolean =>
  pageRanges === true && !(passesOn && numberUp > 1);

/** A printer without colour prints monochrome without being told to. */
function hasColorMode(color: ColorMode, { color: hasColor, colorModes }: Capabilities): boolean {
  if (color === "auto") return true;
  if (color === "color") return hasColor;
  return !hasColor || (colorModes?.includes("monochrome") ?? false);
}

/**
 * The ticket as this printer is told it: one without colour prints, and is paid for, in black. Many devices ask for colour and both sides with whatever
 * they print; of black pages, or a single one, that asks for nothing.
 */
export function asTold(ticket: Ticket, facts: PackedFacts, able: Capabilities = neverAsked): Ticket {
  const { media: asked, uncollated, ...rest } = ticket;
  const pages = pagesOf(facts, ticket);
  // A tray gives the paper that it holds, and the job is priced as that.
  const inTray = paperInTray(ticket, able);
  const media =
    (asked === undefined ? inTray.media : undefined) ??
    loadedInstead(mediaTold(asked, pages, facts, able), pages, able);
  const wantsColor = ticket.color === "color" && pages.some(({ color }) => color);
  return {
    ...rest,
    ...defined({ media, paperType: ticket.paperType ?? inTray.paperType }),
    ...(uncollated && hasOrderOfCopies(ticket, facts) ? { uncollated } : {}),
    ...(able.color || wantsColor ? {} : { color: "monochrome" }),
    ...(able.duplex || (impressionsInCopy(facts, ticket) > 1 && facts.ownSides !== ticket.sides)
      ? {}
      : { sides: "one-sided" }),
  };
}

/** Copies of a single sheet come out the same, collated or not. */
const hasOrderOfCopies = (ticket: Ticket, facts: PackedFacts): boolean =>
  ticket.copies > 1 && impressionsInCopy(facts, ticket) > (ticket.sides === "one-sided" ? 1 : 2);

/**
 * Differences between the pages and what this printer puts out: colour in black, A3 on smaller paper, other sizes on paper that the printer
 * has, its own orientation, scaling or order of copies. None is a reason to refuse, so users read them before they print.
 */
export const leftOuts = [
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
export type OmittedOption = (typeof leftOuts)[number];

/** Lists what a printer will do otherwise than the ticket asks: colour in black, or other paper. */
export function leftOut(
  ticket: Ticket,
  facts: PackedFacts,
  able: Capabilities = neverAsked,
  format: DocumentFormat = "application/pdf",
): readonly OmittedOption[] {
  const instead = asTold(ticket, facts, able);
  const wanted = tallyOfCopy(facts, ticket);
  const told = tallyOfCopy(facts, instead);
  const color = wanted.some((each) => each.color) && !told.some((each) => each.color);
  return [
    ...(color ? (["color"] as const) : []),
    ...paperLeftOut(ticket.media, wanted, instead.media),
    ...layoutLeftOut(instead, facts, able, format),
  ];
}

/** `ticket`: with the paper that the printer is told. */
function layoutLeftOut(
  ticket: Ticket,
  facts: PackedFacts,
  able: Capabilities,
  format: DocumentFormat,
): readonly OmittedOption[] {
  const { orientation = "portrait", scaling = "auto-fit" } = ticket;
  const rasters: readonly string[] = ["image/urf", "image/pwg-raster"];
  // The client has turned and scaled the pages of a raster already.
  const isRaster = rasters.includes(format);
  // Pages that the box draws for a printer are not turned, and are fitted where they are not of the paper's size.
  const isDrawnThere = able.formats.includes(printedAs(format)) || able.formats.includes("application/pdf");
  const hasPaperSize = pagesOf(facts, ticket).every(
    ({ size }) => size !== "other" && size === (mediaSize(ticket.media) ?? size),
  );
  const turns = orientation === "portrait" || (isDrawnThere && able.orientations?.includes(orientation));
  const scales =
    scaling === "auto-fit" ||
    (isDrawnThere ? able.scalings?.includes(scaling) : scaling === "fit" || hasPaperSize);
  // The box makes the copies of a raster itself, one after the other.
  const getsRaster = isRaster || (!isDrawnThere && able.formats.some((each) => rasters.includes(each)));
  const makesCopies = able.copies > 1 && !getsRaster && hasOrderOfCopies(ticket, facts);
  const collates = !makesCopies || ticket.uncollated || (able.collations?.includes("collated") ?? true);
  return [
    ...(isRaster || turns ? [] : (["orientation"] as const)),
    ...(isRaster || scales ? [] : (["scaling"] as const)),
    ...(collates ? [] : (["collation"] as const)),
  ];
}

function paperLeftOut(
  asked: string | undefined,
  wanted: Tally,
  told: string | undefined,
): readonly OmittedOption[] {
  if (told === undefined || told === asked) return [];
  const size = mediaSize(told);
  if (wanted.every((each) => each.size === size && size !== "other")) return [];
  if (wanted.some((each) => each.size === "a3") && size !== "a3") return ["a3"];
  return [size === "a4" || size === "letter" || size === "a3" ? `on-${size}` : "on-other"];
}

/**
 * Loaded paper for A4 and Letter, which replace each other: a printer that is asked for the missing one waits for it, and so do all jobs
 * behind it. Other sizes are not exchanged.
 */
function loadedInstead(
  told: string | undefined,
  pages: Tally,
  { media, mediaReady }: Capabilities,
): string | undefined {
  const ready = mediaReady?.filter((each) => media.includes(each)) ?? [];
  const [own, another] = new Set(pages.map(({ size }) => size));
  const size = told === undefined && another === undefined ? own : mediaSize(told);
  const near = { a4: "letter", letter: "a4" }[size as "a4"];
  if (near === undefined || ready.some((each) => mediaSize(each) === size)) return told;
  return ready.find((each) => mediaSize(each) === near) ?? told;
}

/**
 * A medium that the printer does not announce is left away where the pages have that size already, for then nothing changes; another that was asked for by name is
 * lacking there.
 */
function mediaTold(
  asked: string | undefined,
  pages: Tally,
  { odd }: PackedFacts,
  able: Capabilities,
): string | undefined {
  const instead = paperInstead(pages, odd, able);
  if (asked === undefined) return instead;
  const size = mediaSize(asked);
  return !able.media.includes(asked) && instead === undefined && pages.every((page) => page.size === size)
    ? undefined
    : asked;
}
