// Decides when a printer gets a driver's file as it came instead of a conversion, and what is lost when it does not. PostScript is a
// program, and can draw one page for the box and 500 for the printer, so originals pass only on queues that were set up for them.
import { defined } from "./defined.ts";
import {
  asAsked,
  type DocumentFormat,
  drawnByPrinters,
  impressionsInCopy,
  type PackedFacts,
  pagesOf,
  plainTicket,
  printedAs,
  type Ticket,
} from "./document.ts";
import type { DriverOption } from "./driver-file.ts";
import { finishesOf, withFinishes } from "./finishes.ts";
import type { Quote } from "./price.ts";
import { isSameModel, type OmittedOption, type Printer, type Queue } from "./printing.ts";
import { defaultTicket } from "./queue-defaults.ts";
import { driverLanguages, type QueueDriver } from "./queue-driver.ts";
import { isRefusal, type Refusal } from "./refusal.ts";

/** Plan for printing an original. */
export interface OriginalPlan {
  /** No byte is changed. Otherwise the commands of `removedCommands` are taken out. */
  readonly raw?: true;
  /** The file is sent so many times. */
  readonly times: number;
  /** The box orders grey. */
  readonly gray?: true;
}

/** Facts that stand in for those of a document that could not be counted. */
const uncountedFacts: PackedFacts = { pages: "o", copiesInside: 1, engine: "none", estimated: true };

/** Says whether a queue passes on documents that cannot be counted. */
export const passesUncounted = ({ raw, driver, mode }: Queue): boolean =>
  raw === true || (Boolean(driver) && mode === "tracked");

const unknownFormat = "application/octet-stream";

/** Clients that run a driver themselves send PCL, or its maker's own language, through the print server as it is. */
const isInDriverLanguage = ({ driver }: Queue, format: DocumentFormat): boolean =>
  driver ? [driver.language, unknownFormat, ...drawnByPrinters].includes(format) : false;

/** Formats whose pages are counted on a raw queue. Text is not among them: there it is the commands of a label or a receipt. */
const countedWhenRaw: readonly DocumentFormat[] = [
  ...driverLanguages,
  "image/jpeg",
  "image/pwg-raster",
  "image/urf",
];

/** The format in which a queue takes a document for its printers as it is; undefined: it is judged as on any queue. */
export function formatAsOriginal(
  queue: Queue,
  recognized: DocumentFormat | Refusal,
): DocumentFormat | undefined {
  if (queue.raw) return countedWhenRaw.find((format) => format === recognized) ?? unknownFormat;
  if (queue.driver && recognized === queue.driver.language) return recognized;
  return passesUncounted(queue) &&
    isRefusal(recognized) &&
    recognized.refused === "document-format-not-supported"
    ? unknownFormat
    : undefined;
}

/** Adds the grey, finishes and paper type that a driver's file asks for, where the client chose nothing. */
export function withDriverSettings(ticket: Ticket, { driver = {} }: PackedFacts): Ticket {
  const { gray, finishes, paperType } = driver;
  const chosen = {
    ...defined({ paperType }),
    ...ticket,
    ...(gray && ticket.color === "auto" ? { color: "monochrome" as const } : {}),
  };
  return finishes && finishesOf(ticket).length === 0 ? withFinishes(chosen, finishes) : chosen;
}

interface ArrivedDocument {
  readonly format: DocumentFormat;
  /** Undefined: the inspection found no pages. */
  readonly facts: PackedFacts | undefined;
}

/** Makes the ticket and the facts of a job from what its client and its document ask for. Undefined: the document cannot be printed. */
export function describeArrival(
  client: Ticket,
  { format, facts: found }: ArrivedDocument,
  queue: Queue | undefined,
): { readonly ticket: Ticket; readonly facts: PackedFacts } | undefined {
  const isRaw = queue?.raw === true && (printedAs(format) === format || format === "application/postscript");
  if (
    found === undefined &&
    !isRaw &&
    !(queue && passesUncounted(queue) && isInDriverLanguage(queue, format))
  )
    return undefined;
  const counted = found ?? uncountedFacts;
  const included = counted.driver?.copiesIncluded ? { ...client, copies: 1 } : client;
  const merged = asAsked(withDriverSettings(included, counted), format, counted);
  const own = asAsked(withDriverSettings(plainTicket, counted), format, counted).ticket;
  const uncounted = found === undefined ? { uncounted: true as const } : {};
  if (isRaw) {
    const sent = { ...merged.ticket, copies: client.copies * own.copies };
    return { ticket: sent, facts: { ...merged.facts, original: { own, sent, ...uncounted } } };
  }
  if (
    !queue?.driver ||
    (found !== undefined && !(format === queue.driver.language && mayPassAsOriginal(format, found)))
  )
    return merged;
  // A print server names by IPP what the driver has put into the file already, and a queue's defaults are for clients without a driver.
  const isPlain = client.numberUp === 1 && client.pageRanges === undefined;
  const fileDecides =
    found === undefined ||
    (isPlain && counted.driver?.hasHeader) ||
    hasSameEffect(client, defaultTicket(queue), counted);
  const { asSent, confidential } = client;
  const ticket = fileDecides
    ? { ...own, copies: merged.ticket.copies, ...defined({ asSent, confidential }) }
    : merged.ticket;
  const { facts } = fileDecides ? asAsked(plainTicket, format, counted) : merged;
  return { ticket, facts: { ...facts, original: { driver: queue.driver.name, own, ...uncounted } } };
}

/** Says whether a file tells its printer everything itself. A PDF without a header does not: its options come by IPP. */
export const mayPassAsOriginal = (format: DocumentFormat, { driver }: PackedFacts): boolean =>
  driverLanguages.some((language) => language === format) &&
  !driver?.needsServer &&
  (format !== "application/pdf" || driver?.hasHeader === true);

/** Says whether two tickets print a document the same way, copies aside. */
function hasSameEffect(first: Ticket, second: Ticket, facts: PackedFacts): boolean {
  const effectOf = (ticket: Ticket): string => {
    const {
      copies: _1,
      quality: _2,
      asSent: _3,
      confidential: _4,
      finishing: _5,
      finishes: _6,
      color,
      sides,
      ...rest
    } = ticket;
    const isGray = color === "monochrome" && pagesOf(facts, ticket).some((page) => page.color);
    const options = Object.entries(rest).toSorted(([a], [b]) => (a < b ? -1 : 1));
    return JSON.stringify([
      isGray,
      impressionsInCopy(facts, ticket) > 1 ? sides : "",
      finishesOf(ticket),
      options,
    ]);
  };
  return effectOf(first) === effectOf(second);
}

interface OriginalRequest {
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  readonly queue: Queue;
  readonly printer: Printer;
  /** The box can make the document grey itself. */
  readonly canConvert: boolean;
}

/** Plans the print of the original, with the ticket by which it is priced. Undefined: the job has to be converted. */
export function planOriginal(
  request: OriginalRequest,
): { readonly ticket: Ticket; readonly original: OriginalPlan } | undefined {
  const { ticket, facts, queue, printer, canConvert } = request;
  if (facts.original === undefined || (facts.original.uncounted && !passesUncounted(queue))) return undefined;
  const { own, sent = own } = facts.original;
  const times = ticket.copies / own.copies;
  if (!Number.isInteger(times) || !hasSameEffect(ticket, sent, facts)) return undefined;
  const priced = (isGray: boolean): Ticket => ({
    ...own,
    copies: ticket.copies,
    color: isGray ? "monochrome" : "auto",
  });
  const { color = true, colorModes = [] } = printer.capabilities ?? {};
  if (facts.original.driver === undefined)
    return queue.raw ? { ticket: priced(!color), original: { raw: true, times } } : undefined;
  if (!queue.driver || queue.driver.name !== facts.original.driver || !isTiedTo(queue.driver, printer))
    return undefined;
  const { colors = color ? "color" : "black" } = queue.driver;
  const wantsGray = own.color === "monochrome" && pagesOf(facts, own).some((page) => page.color);
  if (colors === "black" || !wantsGray) return { ticket: priced(colors === "black"), original: { times } };
  // The file's own word for grey may be one that this printer ignores.
  if (colors === "color-or-gray" || colorModes.includes("monochrome"))
    return { ticket: priced(true), original: { times, gray: true } };
  return canConvert ? undefined : { ticket: priced(false), original: { times } };
}

const isTiedTo = ({ printers }: QueueDriver, { name, capabilities }: Printer): boolean =>
  printers.some((tied) => tied.name === name && isSameModel(tied.makeModel, capabilities?.makeModel ?? ""));

/** Removes the finishes or the paper type from a ticket, where they came from the driver's file and not from a person. */
export function withoutDriverOption(
  ticket: Ticket,
  { driver = {} }: PackedFacts,
  feature: string,
): Ticket | undefined {
  const { finishes = [], paperType } = driver;
  if (feature === "finishings" && finishesOf(ticket).some((finish) => finishes.includes(finish)))
    return withFinishes(
      ticket,
      finishesOf(ticket).filter((finish) => !finishes.includes(finish)),
    );
  const { paperType: chosen, ...rest } = ticket;
  return feature === "media-type" && chosen !== undefined && chosen === paperType ? rest : undefined;
}

/** Lists the options of a driver's file that a conversion loses. `printed` keeps, or replaces, those that a ticket can express. */
export function lostOptions(
  { driver = {} }: PackedFacts,
  wanted: Ticket,
  printed: Ticket,
): readonly DriverOption[] {
  const isKept: Readonly<Partial<Record<DriverOption, boolean>>> = {
    finishing: finishesOf(printed).length === finishesOf(wanted).length,
    "paper-type": driver.paperType !== undefined && printed.paperType === wanted.paperType,
    tray: wanted.tray !== undefined,
    "output-bin": wanted.outputBin !== undefined,
  };
  return (driver.options ?? []).filter((option) => !isKept[option]);
}

/** Lists, for the person who is about to print, where the print differs from the document, and from what its driver asked for. */
export function omissionsOf(
  { original, lost = [] }: Pick<Quote, "original" | "lost">,
  facts: PackedFacts,
  differences: readonly OmittedOption[],
): readonly OmittedOption[] {
  const storing =
    facts.driver?.removed?.includes("storing") && facts.original?.sent === undefined
      ? (["driver-storing"] as const)
      : [];
  return [...(original ? [] : differences), ...lost.map((option) => `driver-${option}` as const), ...storing];
}
