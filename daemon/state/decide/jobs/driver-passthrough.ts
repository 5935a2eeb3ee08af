// Handles queues that pass originals to the printer. Ties such a queue to a driver, chooses between the
// original and a conversion at each release, and records overruns (jobs that printed more pages than were
// counted).
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import { nameOverrun } from "#domain/jobs/charges/overrun.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import {
  type ConversionEngine,
  type MissingFeatures,
  type PrintPlan,
  planPrint,
} from "#domain/jobs/conversion-plan.ts";
import {
  type DocumentFormat,
  type PackedFacts,
  passThroughFormats,
  type Ticket,
  toPrintFormat,
} from "#domain/jobs/document.ts";
import type { DriverOption } from "#domain/jobs/driver-file.ts";
import {
  listLostOptions,
  type OriginalPlan,
  planOriginal,
  withoutDriverOption,
} from "#domain/jobs/driver-passthrough.ts";
import type { Job } from "#domain/jobs/job.ts";
import { trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import type { QueueDriver } from "#domain/printers/queue-driver.ts";
import { badInput, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable, setTableEntry } from "#state/storage/tables.ts";
import type { KeyReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface OriginalCommands {
  "clear-overrun": { input: { job: JobId }; answer: Done };
}

export const originalCommands: CommandTable<OriginalCommands> = {
  "clear-overrun": { decide: clearOverrun, ...usualRules.operator("queues.change") },
};

/** Checks the driver and the raw mode of a queue that is being set. */
export function checkOriginals(
  { driver, raw, printers }: Queue,
  change: Partial<Queue>,
): Refusal | undefined {
  if (driver && raw) return badInput("raw", "raw-or-driver");
  const foreignPrinter = change.driver
    ? change.driver.printers.find(({ name }) => !printers.includes(name))
    : undefined;
  return foreignPrinter && badInput("driver", "not-in-queue", { name: foreignPrinter.name });
}

export const originalsNote = ({ driver, raw }: Queue): string =>
  driver ? `, originals of ${driver.name}` : raw ? ", raw" : "";

/** How a job is printed at one printer. */
export interface PrintWay {
  /** The ticket that is printed and charged. */
  readonly ticket: Ticket;
  /**
   * Present if the printer gets the original file. Otherwise it gets only the pages, converted if necessary.
   */
  readonly original?: OriginalPlan;
  readonly making?: PrintPlan["making"];
  readonly lost?: readonly DriverOption[];
}

export interface WayRequest {
  readonly job: Job;
  readonly format: DocumentFormat;
  readonly facts: PackedFacts;
  readonly queue: Queue;
  readonly engines: readonly ConversionEngine[];
}

/** Plans printing the pages alone, without those of the driver's options that the printer does not take. */
function planConvertedPrint(
  request: WayRequest,
  ticket: Ticket,
  printer: Printer,
): PrintPlan | MissingFeatures {
  const { format, facts, engines } = request;
  const way = planPrint(ticket, facts, toPrintFormat(format), trustedCapabilities(printer), engines);
  const without =
    "lacks" in way
      ? way.lacks.flatMap((feature) => withoutDriverOption(ticket, facts, feature) ?? [])[0]
      : undefined;
  return without ? planConvertedPrint(request, without, printer) : way;
}

const toConvertedWay = (
  facts: PackedFacts,
  requested: Ticket,
  plan: PrintPlan | MissingFeatures,
): PrintWay | MissingFeatures =>
  "lacks" in plan
    ? plan
    : { ticket: plan.ticket, making: plan.making, lost: listLostOptions(facts, requested, plan.ticket) };

/** Plans how a job prints if its original may not pass. */
export const planConvertedWay = (
  request: WayRequest,
  ticket: Ticket,
  printer: Printer,
): PrintWay | MissingFeatures =>
  toConvertedWay(request.facts, ticket, planConvertedPrint(request, ticket, printer));

/** Returns a function that plans how this job prints with a given ticket and printer. */
export function createPrintPlanner(
  view: KeyReader,
  request: WayRequest,
): (ticket: Ticket, printer: Printer) => PrintWay | MissingFeatures {
  const { job, format, facts, queue, engines } = request;
  const { user } = job.sender;
  const isBarred =
    facts.original?.driver !== undefined &&
    user !== undefined &&
    readTable(view, "overruns").get(user) !== undefined;
  const canConvert = !passThroughFormats.includes(format) && engines.includes("rasters");
  return (ticket, printer) => {
    const original = isBarred ? undefined : planOriginal({ ticket, facts, queue, printer, canConvert });
    if (facts.original?.uncounted || (original && !queue.raw)) return original ?? unchangeableDocument;
    const way = planConvertedPrint(request, ticket, printer);
    if ("lacks" in way && facts.original && !canConvert && !original) return unchangeableDocument;
    if (!queue.raw) return toConvertedWay(facts, ticket, way);
    // IPP sends the options separately from the document, so they can be applied without changing it.
    const isUntouched =
      !("lacks" in way) && !way.making && toPrintFormat(format) === format && facts.driver === undefined;
    return isUntouched && /^ipps?:/.test(printer.uri) && !passThroughFormats.includes(format)
      ? { ticket: way.ticket }
      : (original ?? unchangeableDocument);
  };
}

/** For a document that can neither be converted nor be printed unchanged. */
export const unchangeableDocument: MissingFeatures = { lacks: ["document-format"] };

/**
 * Whether a print rule is allowed to change a job's print options to `ticket`. If not, the rule is skipped.
 * One exception stops drivers from bypassing a rule that forces black: if a driver's unconverted file cannot
 * be made black, the rule still applies and the job is refused. A tracked queue refuses no job, and leaves
 * locked prints unchanged.
 */
export function mayRuleChange(
  { mode }: Queue,
  facts: PackedFacts,
  ticket: Ticket,
  way: PrintWay | MissingFeatures,
): boolean {
  if ("lacks" in way)
    return (
      way === unchangeableDocument &&
      mode !== "tracked" &&
      ticket.color === "monochrome" &&
      /[A-Z]/.test(facts.pages)
    );
  return !(mode === "tracked" && facts.original && way.lost?.includes("locked-print"));
}

/** Returns the quote fields that tell the user whether the original is used and which options are lost. */
export const toQuoteFields = ({ original, lost = [] }: PrintWay): Pick<Quote, "original" | "lost"> =>
  original ? { original: true } : lost.length > 0 ? { lost } : {};

/**
 * Refuses to release a PIN-protected print automatically if converting the document would remove that
 * protection.
 */
export const checkLockedPrintKept = (
  { lost }: Quote,
  { original }: PackedFacts,
  by: Actor,
): Refusal<"locked-print-lost"> | undefined =>
  by.kind === "box" && original && lost?.includes("locked-print") ? refuse("locked-print-lost") : undefined;

/** Returns a queue's driver with the current model of each printer that the driver is for. */
export function withPrinterModels(view: View, driver: QueueDriver): QueueDriver {
  const printers = driver.printers.map(({ name }) => ({
    name,
    makeModel: view.get(keys.printer(name))?.capabilities?.makeModel ?? "",
  }));
  return { ...driver, printers };
}

/** Replaces any earlier overrun of the same sender. */
export function recordOverrun(
  view: View,
  { job, printer, quote }: Reservation,
  user: Job["sender"]["user"],
  counted: number,
): void {
  const overrun = { job, printer, counted, reserved: quote.impressions, at: view.at, ...defined({ user }) };
  setTableEntry(view, "overruns", nameOverrun(overrun), overrun);
}

/** Ends the warning, and lets that user's originals pass again. */
function clearOverrun(command: CommandOf<OriginalCommands, "clear-overrun">, view: View): Done | Refusal {
  const overrun = readTable(view, "overruns")
    .values()
    .find(({ job }) => job === command.job);
  if (!overrun) return refuse("job-not-found");
  setTableEntry(view, "overruns", nameOverrun(overrun), undefined);
  const login = overrun.user && view.get(keys.user(overrun.user))?.login;
  appendAuditRow(view, command, "overrun cleared", login ?? overrun.printer);
  return done;
}
