// Prints more copies than a printer makes of one job, by sending several printer jobs (rounds) one after
// the other. The printer's reports for the rounds are merged into one.

import type { ReservationId } from "#domain/ids.ts";
import {
  type Evidence,
  type EvidenceProfile,
  judgeEvidence,
} from "#domain/jobs/charges/page-count-evidence.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { maxCopiesOf } from "#domain/printers/format-support.ts";
import { capabilitiesWith, createPassingHabits, type KnownHabits } from "#domain/printers/printer-habits.ts";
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
export function withCopyRounds(
  device: PrinterDevice,
  getPrinter: () => Printer | undefined,
  habits: KnownHabits = createPassingHabits(),
): PrinterDevice {
  return {
    capabilities: (signal) => device.capabilities(signal),
    status: (signal) => device.status(signal),
    async print(order, watcher) {
      const record = getPrinter();
      const capabilities = capabilitiesWith(record, order.habits);
      // A file from a client's printer driver that is passed on unchanged cannot be given a copy count, so it
      // is sent once per copy.
      const maxCopies = order.original ? 1 : capabilities && maxCopiesOf(capabilities, order.format);
      if (maxCopies === undefined || order.inOneJob) return device.print(order, watcher);
      const perCopy = record?.evidence?.perCopy === true;
      // If the box repeated the pages inside the document, the printer sees a single copy. The printer's page
      // count is then the total, and must not be multiplied by the number of copies.
      const isCountWhole = perCopy && order.repeated === true;
      const rounds = planRounds(order, perCopy);
      if (order.ticket.copies > maxCopies || isCountWhole)
        return printAll(device, order, watcher, maxCopies, rounds);
      const evidence = await device.print(order, watcher);
      if (!hasMadeOneCopy(order, evidence, record?.evidence, habits)) return evidence;
      habits.learn("ignores-copies");
      return printAll(device, order, watcher, 1, addRound({ ...rounds, now: 1 }, evidence));
    },
    async recall(reference, handle, watcher) {
      const { rounds, own: driverHandle } = parseHandle(handle);
      const evidence = await device.recall(rounds?.reference ?? reference, driverHandle, watcher);
      return rounds === undefined ? evidence : mergeEvidence(rounds, evidence);
    },
  };
}

/** Says whether a printer that was asked for several copies has made one, by its own word or its proven count. */
function hasMadeOneCopy(
  { ticket, expected }: PrintOrder,
  evidence: Evidence,
  profile: EvidenceProfile | undefined,
  habits: KnownHabits,
): boolean {
  if (ticket.copies === 1 || evidence.final !== "completed" || evidence.source !== "ipp") return false;
  const sides = expected.impressions / ticket.copies;
  const { impressions = 0, sheets = 0 } = evidence;
  const sheetsInCopy = expected.duplex && profile?.countsSheets ? Math.ceil(sides / 2) : sides;
  if (sheets > sheetsInCopy || impressions > sides + (sides % 2)) return false;
  const verdict = judgeEvidence(evidence, expected, profile);
  return (
    !verdict.none && (habits.has("ignores-copies") || (verdict.verified && verdict.impressions === sides))
  );
}

const planRounds = ({ ticket, expected }: PrintOrder, perCopy: boolean): Rounds => ({
  done: 0,
  now: 0,
  ordered: ticket.copies,
  priced: expected.copies,
  sides: expected.impressions / ticket.copies,
  impressions: 0,
  sheets: 0,
  ...(perCopy ? { perCopy } : {}),
});

async function printAll(
  device: PrinterDevice,
  order: PrintOrder,
  watcher: JobWatcher,
  maxCopies: number,
  before: Rounds,
): Promise<Evidence> {
  const { ordered } = before;
  let rounds = before;
  let source: Evidence["source"] = "ipp";
  for (;;) {
    if (rounds.done > 0 && watcher.signal.aborted)
      return mergeEvidence(rounds, { source, final: "canceled", sent: false });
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
    source = evidence.source;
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
  const started = (handle: string): Promise<void> =>
    watcher.started(`${roundsPrefix}${JSON.stringify(rounds)}\n${handle}`);
  try {
    return await device.print(
      { ...order, reference, ticket, expected: { ...order.expected, impressions: sides * now, copies } },
      {
        ...watcher,
        started,
        // Earlier rounds have printed, so only the driver's own part of the handle is taken back.
        ...(done === 0 ? {} : { refused: () => started("") }),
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
    return {
      source: "quote",
      final: "aborted",
      sent: false,
      reasons: [...(error.reasons ?? []), error.trouble ?? error.code],
    };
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
  return {
    rounds: JSON.parse(handle.slice(roundsPrefix.length, end)) as Rounds,
    own: handle.slice(end + 1) || undefined,
  };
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
    // A count of 0 would be taken for that of all rounds.
    if (!isCounted) return rounds.done === 0 ? last : rest;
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
