// Follows one print, judges whether it failed, and describes it without the document and its owner.
import {
  type Evidence,
  markDoubtfulZero,
  printedNothingReason,
} from "#domain/jobs/charges/page-count-evidence.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { isSuccess, operations } from "#ipp-protocol/codes.ts";
import type { PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import type { IppExchange, LineExchange, WatchedPrint } from "#printing/printers/print-watcher.ts";
import type { Clock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { FailedPrint } from "./file-format.ts";
import { KeptExchange } from "./kept-exchange.ts";
import { keepText } from "./kept-ipp.ts";
import { TextFilter } from "./text-filter.ts";

/** More than precede a document's first byte, so that the filter does not delay it. */
const maxUnfiltered = 16;
/** Of the places at which something was left out. */
const maxPlaces = 200;
const jobOperations: readonly number[] = [operations.createJob, operations.printJob, operations.sendDocument];

const isRefusalOfJob = (exchange: IppExchange | LineExchange): boolean =>
  "request" in exchange
    ? jobOperations.includes(exchange.request.code) && !(exchange.answer && isSuccess(exchange.answer.code))
    : typeof exchange.received === "number" && exchange.received !== 0;

export type FollowedPrinter = Pick<Printer, "uri" | "habits" | "format" | "login" | "identity" | "evidence">;

/** A person may yet say that the pages of a `calibration` did not come out. */
export type PrintKind = "unfinished" | "sent-again" | "calibration";

function judgePrint(
  order: PrintOrder,
  evidence: Evidence | undefined,
  wasRefused: boolean,
  profile: Printer["evidence"],
): PrintKind | undefined {
  if (evidence?.final !== "completed") return "unfinished";
  if (markDoubtfulZero(evidence, profile).reasons?.includes(printedNothingReason)) return "unfinished";
  if (wasRefused) return "sent-again";
  return order.reference.startsWith("calibration.") ? "calibration" : undefined;
}

/** Calls `keep` at the print's end, unless it was an ordinary one that went well. */
export function followPrint(
  clock: Clock,
  { habits, format, login, identity, evidence: profile }: FollowedPrinter,
  order: PrintOrder,
  signal: AbortSignal,
  keep: (kind: PrintKind, describe: () => FailedPrint) => void,
): WatchedPrint {
  const startedAt = clock.monotonic();
  const since = (time = clock.monotonic()): number => Math.round(time - startedAt);
  const filter = new TextFilter([identity?.serial, identity?.snmpSerial]);
  const kept = new KeptExchange(filter);
  const unfiltered: Parameters<KeptExchange["add"]>[] = [];
  const filterAll = (): void => {
    for (const each of unfiltered.splice(0)) kept.add(...each);
  };
  let wasRefused = false;
  let stoppedAt: number | undefined;
  const noteStop = (): void => void (stoppedAt = since());
  signal.addEventListener("abort", noteStop);
  return {
    note(exchange) {
      const at = since("request" in exchange ? exchange.askedAt : undefined);
      wasRefused ||= isRefusalOfJob(exchange);
      if (unfiltered.push([exchange, at, since() - at]) > maxUnfiltered) filterAll();
    },
    end({ evidence, error }) {
      signal.removeEventListener("abort", noteStop);
      const kind = judgePrint(order, evidence, wasRefused, profile);
      if (kind === undefined) return;
      const at = clock.now();
      keep(kind, () => {
        filterAll();
        const { final, impressions, sheets } = evidence ?? {};
        const fault = isFault(error) ? error : undefined;
        const reasons = (evidence ?? fault)?.reasons?.map((reason) => filter.masked.get(reason) ?? reason);
        return {
          at,
          end: { final, trouble: fault?.trouble, reasons, impressions, sheets },
          stoppedAt,
          printer: { habits: order.habits ?? habits, format, hasLogin: login && true },
          order: describeOrder(order, filter),
          steps: kept.list(),
          leftOut: Object.fromEntries([...filter.leftOut].slice(-maxPlaces)),
        };
      });
    },
  };
}

function describeOrder(order: PrintOrder, filter: TextFilter): FailedPrint["order"] {
  const { format, bytes, ticket, expected, original } = order;
  const { copies, sides, color, numberUp } = ticket;
  const keep = (name: string, text?: string) => text && keepText(name, text, true, filter);
  return {
    format,
    bytes: typeof bytes === "number" ? bytes : 0, // a converted document is not measured
    ticket: {
      ...{ copies, sides, color, numberUp },
      media: keep("media", ticket.media),
      tray: keep("media-source", ticket.tray),
      paperType: keep("media-type", ticket.paperType),
      outputBin: keep("output-bin", ticket.outputBin),
    },
    expected,
    original,
  };
}
