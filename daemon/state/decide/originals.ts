// Queues that pass originals: ties them to a driver, chooses between original and conversion for a release, and records overruns.
import type { Actor } from "../../domain/actor.ts";
import { type Engine, type MissingFeatures, wayToPrint } from "../../domain/conversion.ts";
import { defined } from "../../domain/defined.ts";
import {
  type DocumentFormat,
  drawnByPrinters,
  type PackedFacts,
  printedAs,
  type Ticket,
} from "../../domain/document.ts";
import type { DriverOption } from "../../domain/driver-file.ts";
import { trustedCapabilities } from "../../domain/format-support.ts";
import type { JobId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import { lostOptions, type OriginalPlan, planOriginal, withoutDriverOption } from "../../domain/original.ts";
import { maxOverruns } from "../../domain/overrun.ts";
import type { Quote } from "../../domain/price.ts";
import type { Printer, Queue } from "../../domain/printing.ts";
import type { QueueDriver } from "../../domain/queue-driver.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Reservation } from "../../domain/reservation.ts";
import { keys } from "../keys.ts";
import { levelOf, originalsFrom } from "../levels.ts";
import type { View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";

export interface OriginalCommands {
  /** Takes a job off the list of those that printed more than was counted. */
  "clear-overrun": { input: { job: JobId }; answer: { done: true } };
}

export const originalCommands: CommandTable<OriginalCommands> = {
  "clear-overrun": {
    decide: clearOverrun,
    level: 3,
    observer: "administrator",
    permission: "queues.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof OriginalCommands> = CommandOf<OriginalCommands, N>;

/** Checks the driver and the raw mode of a queue that is being set. */
export function checkOriginals(
  view: View,
  { driver, raw, printers }: Queue,
  given: Partial<Queue>,
): Refusal | undefined {
  if ((given.driver || given.raw) && levelOf(view.get(keys.meta)) < originalsFrom)
    return refuse("upgrade-under-way");
  if (driver && raw) return refuse("bad-input", { field: "raw", detail: "raw-or-driver" });
  const stranger = given.driver
    ? given.driver.printers.find(({ name }) => !printers.includes(name))
    : undefined;
  return stranger && refuse("bad-input", { field: "driver", detail: "not-in-queue", name: stranger.name });
}

/** Tells the audit log in which way a queue passes originals. */
export const originalsNote = ({ driver, raw }: Queue): string =>
  driver ? `, originals of ${driver.name}` : raw ? ", raw" : "";

/** The way in which a job is printed at one printer. */
export interface PrintWay {
  /** The ticket that is printed and charged. */
  readonly ticket: Ticket;
  /** Absent: the printer gets the pages alone, converted where it needs that. */
  readonly original?: OriginalPlan;
  readonly lost?: readonly DriverOption[];
}

interface WayRequest {
  readonly job: Job;
  readonly format: DocumentFormat;
  readonly facts: PackedFacts;
  readonly queue: Queue;
  readonly engines: readonly Engine[];
}

/** Finds the way of a job to a printer, for any ticket. */
export function waysOf(
  view: Pick<View, "get">,
  request: WayRequest,
): (ticket: Ticket, printer: Printer) => PrintWay | MissingFeatures {
  const { job, format, facts, queue, engines } = request;
  const { user } = job.sender;
  const isBarred =
    facts.original?.driver !== undefined &&
    user !== undefined &&
    view.get(keys.overruns)?.some((overrun) => overrun.user === user);
  const canConvert = !drawnByPrinters.includes(format) && engines.includes("ghostscript");
  const convert = (ticket: Ticket, printer: Printer): ReturnType<typeof wayToPrint> => {
    const way = wayToPrint(ticket, facts, printedAs(format), trustedCapabilities(printer), engines);
    const without =
      "lacks" in way
        ? way.lacks.flatMap((feature) => withoutDriverOption(ticket, facts, feature) ?? [])[0]
        : undefined;
    return without ? convert(without, printer) : way;
  };
  return (ticket, printer) => {
    const original = isBarred ? undefined : planOriginal({ ticket, facts, queue, printer, canConvert });
    if (facts.original?.uncounted || (original && !queue.raw)) return original ?? unchangeable;
    const way = convert(ticket, printer);
    if ("lacks" in way && facts.original && !canConvert && !original) return unchangeable;
    if (!queue.raw)
      return "lacks" in way ? way : { ticket: way.ticket, lost: lostOptions(facts, ticket, way.ticket) };
    // IPP carries the options beside the document, so there they change no byte of it.
    const isUntouched =
      !("lacks" in way) && !way.making && printedAs(format) === format && facts.driver === undefined;
    return isUntouched && /^ipps?:/.test(printer.uri) && !drawnByPrinters.includes(format)
      ? { ticket: way.ticket }
      : (original ?? unchangeable);
  };
}

/** The way of a document that can only be printed as it came. */
export const unchangeable: MissingFeatures = { lacks: ["document-format"] };

/**
 * Says whether a rule may give a job this ticket; a rule that may not is passed over. An original that cannot be made black is refused
 * instead, or its driver would be a way round the rule. A tracked queue holds nothing back, and so leaves a locked print as it is.
 */
export function mayRuleChange(
  { mode }: Queue,
  facts: PackedFacts,
  ticket: Ticket,
  way: PrintWay | MissingFeatures,
): boolean {
  if ("lacks" in way)
    return (
      way === unchangeable && mode !== "tracked" && ticket.color === "monochrome" && /[A-Z]/.test(facts.pages)
    );
  return !(mode === "tracked" && facts.original && way.lost?.includes("locked-print"));
}

/** The part of the way that people are told with the price. */
export const wayInQuote = ({ original, lost = [] }: PrintWay): Pick<Quote, "original" | "lost"> =>
  original ? { original: true } : lost.length > 0 ? { lost } : {};

/** Refuses to print a locked print of a tied queue unattended and without its lock. */
export const refusesUnlocked = (
  { lost }: Quote,
  { original }: PackedFacts,
  by: Actor,
): Refusal | undefined =>
  by.kind === "box" && original && lost?.includes("locked-print") ? refuse("locked-print-lost") : undefined;

/** Completes a driver with the models of its printers. */
export function tiedDriver(view: View, driver: QueueDriver): QueueDriver {
  const printers = driver.printers.map(({ name }) => ({
    name,
    makeModel: view.get(keys.printer(name))?.capabilities?.makeModel ?? "",
  }));
  return { ...driver, printers };
}

/** Records that a printer counted more than was reserved. It replaces an earlier entry of the same sender. */
export function recordOverrun(
  view: View,
  { job, printer, quote }: Reservation,
  user: Job["sender"]["user"],
  counted: number,
): void {
  const others = (view.get(keys.overruns) ?? []).filter(
    (each) => each.user !== user || (user === undefined && each.printer !== printer),
  );
  const overrun = { job, printer, counted, reserved: quote.impressions, at: view.at, ...defined({ user }) };
  view.put(keys.overruns, [...others, overrun].slice(-maxOverruns));
}

/** Removes an overrun: its finding ends, and the files of its user pass as originals again. */
function clearOverrun(command: Command<"clear-overrun">, view: View): { done: true } | Refusal {
  const overruns = view.get(keys.overruns) ?? [];
  const overrun = overruns.find(({ job }) => job === command.job);
  if (!overrun) return refuse("job-not-found");
  view.put(
    keys.overruns,
    overruns.filter((each) => each !== overrun),
  );
  const login = overrun.user && view.get(keys.user(overrun.user))?.login;
  audit(view, command, "overrun cleared", login ?? overrun.printer);
  return { done: true };
}
