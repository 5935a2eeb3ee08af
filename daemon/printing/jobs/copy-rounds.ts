// Prints more copies than a printer supports in one job, by sending several printer jobs (rounds) one after
// the other. The printer's reports for the rounds are merged into one.

import type { ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { maxCopiesOf, trustedCapabilities } from "#domain/printers/format-support.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { isFault } from "#runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "../printers/drivers/driver-interface.ts";

/**
 * The progress of a print whose copies are split over several printer jobs (rounds). The page and sheet
 * counts are those that the printer reported, summed over the finished rounds.
 */
interface Rounds {
  /** Copies already printed. */
  readonly done: number;
  /** Copies in the current round, one of the printer jobs into which a large number of copies is split. */
  readonly now: number;
  /** Total copies to request from the printer over all rounds. */
  readonly ordered: number;
  /**
   * The number of copies that were priced. It exceeds `ordered` if the document itself contains several
   * copies. It is absent in data saved by older versions, and then equals `ordered`.
   */
  readonly priced?: number;
  /** The id that identifies the printer job now being sent; defaults to that of the whole print order. */
  readonly reference?: ReservationId;
  /** Printed sides per copy. */
  readonly sides: number;
  readonly impressions: number;
  readonly sheets: number;
  /** Set if the printer reports its counts for one copy only. */
  readonly perCopy?: true;
}

/**
 * Wraps a device so that orders beyond its copy limit are printed in rounds. `getPrinter` returns the
 * printer's record, or undefined if it was deleted.
 */
export function withCopyRounds(device: PrinterDevice, getPrinter: () => Printer | undefined): PrinterDevice {
  return {
    capabilities: (signal) => device.capabilities(signal),
    status: (signal) => device.status(signal),
    print(order, watcher) {
      const record = getPrinter();
      const capabilities = trustedCapabilities(record);
      // A file from a client's printer driver that is passed on unchanged cannot be given a copy count, so it
      // is sent once per copy.
      const maxCopies = order.original ? 1 : capabilities && maxCopiesOf(capabilities, order.format);
      if (maxCopies === undefined || order.inOneJob) return device.print(order, watcher);
      const perCopy = record?.evidence?.perCopy === true;
      // If the box repeated the pages inside the document, the printer sees a single copy. The printer's page
      // count is then the total, and must not be multiplied by the number of copies.
      const isCountWhole = perCopy && order.repeated === true;
      if (order.ticket.copies <= maxCopies && !isCountWhole) return device.print(order, watcher);
      return printAll(device, order, watcher, { maxCopies, perCopy });
    },
    async recall(reference, handle, watcher) {
      const { rounds, own: driverHandle } = parseHandle(handle);
      const evidence = await device.recall(rounds?.reference ?? reference, driverHandle, watcher);
      return rounds === undefined ? evidence : mergeEvidence(rounds, evidence);
    },
  };
}

async function printAll(
  device: PrinterDevice,
  order: PrintOrder,
  watcher: JobWatcher,
  { maxCopies, perCopy }: { readonly maxCopies: number; readonly perCopy: boolean },
): Promise<Evidence> {
  const { copies: ordered } = order.ticket;
  const { copies: priced, impressions } = order.expected;
  let rounds: Rounds = {
    done: 0,
    now: 0,
    ordered,
    priced,
    sides: impressions / ordered,
    impressions: 0,
    sheets: 0,
    ...(perCopy ? { perCopy } : {}),
  };
  for (;;) {
    // Split evenly: with a limit of 99, 120 copies become 60 and 60.
    const remainingCopies = ordered - rounds.done;
    // Give each printer job its own reference, which becomes part of the job's name at the printer. On
    // printers without IPP's Create-Job, a job is found by that name, so consecutive jobs must not share a
    // name.
    const reference =
      rounds.done === 0 ? order.reference : (`${order.reference}.${rounds.done}` as ReservationId);
    rounds = {
      ...rounds,
      reference,
      now: Math.ceil(remainingCopies / Math.ceil(remainingCopies / maxCopies)),
    };
    const evidence = await printRound(device, order, watcher, rounds);
    if (evidence.final !== "completed" || rounds.done + rounds.now === ordered)
      return mergeEvidence(rounds, evidence);
    rounds = addRound(rounds, evidence);
    if (watcher.signal.aborted)
      return mergeEvidence(rounds, { source: evidence.source, final: "canceled", sent: false });
  }
}

async function printRound(
  device: PrinterDevice,
  order: PrintOrder,
  watcher: JobWatcher,
  rounds: Rounds,
): Promise<Evidence> {
  const { now, sides, done, ordered, reference = order.reference } = rounds;
  const copies = (order.expected.copies / ordered) * now;
  const ticket: Ticket = { ...order.ticket, copies: now };
  const printedSides = done * sides;
  try {
    return await device.print(
      { ...order, reference, ticket, expected: { ...order.expected, impressions: sides * now, copies } },
      {
        ...watcher,
        started: (handle) => watcher.started(`${roundsPrefix}${JSON.stringify(rounds)}\n${handle}`),
        progress: ({ impressions, ...progress }) =>
          watcher.progress({
            ...progress,
            ...(impressions === undefined && printedSides === 0
              ? {}
              : { impressions: printedSides + (impressions ?? 0) }),
          }),
      },
    );
  } catch (error) {
    if (done === 0 || !isFault(error)) throw error;
    // Earlier rounds have printed, so report a partial result instead of throwing.
    return { source: "quote", final: "aborted", sent: false, reasons: [error.trouble ?? error.code] };
  }
}

/**
 * A job handle is the text that a driver saves to find its job at the printer after a restart. This prefix
 * marks a handle that also records how many rounds of copies have printed. No driver's own handle starts with
 * it.
 */
const roundsPrefix = "copies ";

function parseHandle(handle: string | undefined): {
  readonly rounds?: Rounds;
  readonly own: string | undefined;
} {
  const end = handle?.startsWith(roundsPrefix) ? handle.indexOf("\n") : -1;
  if (handle === undefined || end < 0) return { own: handle };
  return { rounds: JSON.parse(handle.slice(roundsPrefix.length, end)) as Rounds, own: handle.slice(end + 1) };
}

/**
 * Adds a completed round to the totals. If the printer gave no count, everything ordered is assumed to have
 * printed.
 */
function addRound(rounds: Rounds, { impressions = 0, sheets = 0 }: Evidence): Rounds {
  const { now, sides, perCopy } = rounds;
  const roundImpressions = impressions > 0 || sheets > 0 ? impressions * (perCopy ? now : 1) : sides * now;
  return {
    ...rounds,
    done: rounds.done + now,
    now: 0,
    impressions: rounds.impressions + roundImpressions,
    sheets: rounds.sheets + sheets,
  };
}

/**
 * Merges the printer's reports for all rounds of copies into the report that a single printer job would have
 * given.
 */
function mergeEvidence(rounds: Rounds, last: Evidence): Evidence {
  const isLast = rounds.done + rounds.now === rounds.ordered;
  if (last.final === "completed") {
    const isCounted = Boolean(last.impressions || last.sheets);
    const { impressions, sheets } = addRound(rounds, last);
    const { impressions: _, sheets: __, ...rest } = last;
    // A restart interrupted a print that was split into several printer jobs. The remaining ones are not
    // sent, so report it as aborted.
    if (!isLast) return { ...rest, final: "aborted", impressions, sheets };
    if (!isCounted) return last;
    const copies = rounds.perCopy ? (rounds.priced ?? rounds.ordered) : 1;
    // This printer's count for a completed job is read as pages per copy. A total that is not a multiple of
    // the number of copies cannot be stated that way. So report the job as aborted, because the counts of an
    // aborted job are read as totals.
    if (impressions % copies !== 0) return { ...rest, final: "aborted", impressions, sheets };
    return { ...rest, impressions: impressions / copies, sheets };
  }
  if (rounds.done === 0) return last;
  const impressions = rounds.impressions + (last.impressions ?? 0);
  const sheets = rounds.sheets + (last.sheets ?? 0);
  return { ...last, sent: true, impressions, sheets };
}
