// Prints more copies than a printer makes of one job: as several jobs, one after the other, with one evidence for them all.
import type { Evidence } from "../../domain/evidence.ts";
import type { Ticket } from "../../domain/document.ts";
import { maxCopiesOf, trustedCapabilities } from "../../domain/format-support.ts";
import type { ReservationId } from "../../domain/ids.ts";
import type { Printer } from "../../domain/printing.ts";
import { isFault } from "../../runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "../printers/drivers/contract.ts";

/** Progress of the jobs before, as the printer counts, and the whole order. */
interface Rounds {
  /** Copies that are out. */
  readonly done: number;
  /** Copies of the job that is being printed. */
  readonly now: number;
  /** Copies that the printer is asked for in all jobs. */
  readonly ordered: number;
  /** Copies that were priced: more than `ordered` where the document repeats itself. Absent in older records: `ordered`. */
  readonly priced?: number;
  /** Identity of the job that is being printed; absent: that of the order. */
  readonly reference?: ReservationId;
  /** Sides of each copy that the printer is asked for. */
  readonly sides: number;
  readonly impressions: number;
  readonly sheets: number;
  /** The printer counts one copy only. */
  readonly perCopy?: true;
}

/** A device whose printer makes fewer copies at a time than may be ordered; `printer`: its record, undefined where it is gone. */
export function inRounds(device: PrinterDevice, printer: () => Printer | undefined): PrinterDevice {
  return {
    capabilities: (signal) => device.capabilities(signal),
    status: (signal) => device.status(signal),
    print(order, following) {
      const record = printer();
      const capabilities = trustedCapabilities(record);
      // An original is not told its copies: it is sent as often.
      const maxCopies = order.original ? 1 : capabilities && maxCopiesOf(capabilities, order.format);
      if (maxCopies === undefined || order.inOneJob) return device.print(order, following);
      const perCopy = record?.evidence?.perCopy === true;
      // To the printer, copies that the box wrote into the document are one: its count must not be multiplied by them.
      const isCountWhole = perCopy && order.repeated === true;
      if (order.ticket.copies <= maxCopies && !isCountWhole) return device.print(order, following);
      return printAll(device, order, following, { maxCopies, perCopy });
    },
    async recall(reference, handle, following) {
      const { rounds, own } = parse(handle);
      const evidence = await device.recall(rounds?.reference ?? reference, own, following);
      return rounds === undefined ? evidence : together(rounds, evidence);
    },
  };
}

async function printAll(
  device: PrinterDevice,
  order: PrintOrder,
  following: JobWatcher,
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
    // Equal jobs, as many as are needed: 60 and 60 of 120 where 99 are the limit.
    const left = ordered - rounds.done;
    // Printers without Create-Job are searched for the job's name, which must not find the job before.
    const reference =
      rounds.done === 0 ? order.reference : (`${order.reference}.${rounds.done}` as ReservationId);
    rounds = { ...rounds, reference, now: Math.ceil(left / Math.ceil(left / maxCopies)) };
    const evidence = await printRound(device, order, following, rounds);
    if (evidence.final !== "completed" || rounds.done + rounds.now === ordered)
      return together(rounds, evidence);
    rounds = after(rounds, evidence);
    if (following.signal.aborted)
      return together(rounds, { source: evidence.source, final: "canceled", sent: false });
  }
}

async function printRound(
  device: PrinterDevice,
  order: PrintOrder,
  following: JobWatcher,
  rounds: Rounds,
): Promise<Evidence> {
  const { now, sides, done, ordered, reference = order.reference } = rounds;
  const copies = (order.expected.copies / ordered) * now;
  const ticket: Ticket = { ...order.ticket, copies: now };
  const out = done * sides;
  try {
    return await device.print(
      { ...order, reference, ticket, expected: { ...order.expected, impressions: sides * now, copies } },
      {
        ...following,
        started: (handle) => following.started(`${mark}${JSON.stringify(rounds)}\n${handle}`),
        progress: ({ impressions, ...progress }) =>
          following.progress({
            ...progress,
            ...(impressions === undefined && out === 0 ? {} : { impressions: out + (impressions ?? 0) }),
          }),
      },
    );
  } catch (error) {
    if (done === 0 || !isFault(error)) throw error;
    // Copies are out: only the rest cannot be had.
    return { source: "quote", final: "aborted", sent: false, reasons: [error.trouble ?? error.code] };
  }
}

/** Begins the handle of one of several jobs. No driver's own begins so. */
const mark = "copies ";

function parse(handle: string | undefined): { readonly rounds?: Rounds; readonly own: string | undefined } {
  const end = handle?.startsWith(mark) ? handle.indexOf("\n") : -1;
  if (handle === undefined || end < 0) return { own: handle };
  return { rounds: JSON.parse(handle.slice(mark.length, end)) as Rounds, own: handle.slice(end + 1) };
}

/** Adds a complete job. Without a count it is taken as ordered: the printer reported it complete. */
function after(rounds: Rounds, { impressions = 0, sheets = 0 }: Evidence): Rounds {
  const { now, sides, perCopy } = rounds;
  const all = impressions > 0 || sheets > 0 ? impressions * (perCopy ? now : 1) : sides * now;
  return {
    ...rounds,
    done: rounds.done + now,
    now: 0,
    impressions: rounds.impressions + all,
    sheets: rounds.sheets + sheets,
  };
}

/** One evidence for the jobs before and the last one, as the printer would give it for all copies in one job. */
function together(rounds: Rounds, last: Evidence): Evidence {
  const isLast = rounds.done + rounds.now === rounds.ordered;
  if (last.final === "completed") {
    const isCounted = Boolean(last.impressions || last.sheets);
    const { impressions, sheets } = after(rounds, last);
    const { impressions: _, sheets: __, ...rest } = last;
    // After a restart the rest is not sent any more.
    if (!isLast) return { ...rest, final: "aborted", impressions, sheets };
    if (!isCounted) return last;
    const copies = rounds.perCopy ? (rounds.priced ?? rounds.ordered) : 1;
    // A count that is short of whole copies cannot be given for one of them. That of a stopped job is taken as it is.
    if (impressions % copies !== 0) return { ...rest, final: "aborted", impressions, sheets };
    return { ...rest, impressions: impressions / copies, sheets };
  }
  if (rounds.done === 0) return last;
  const impressions = rounds.impressions + (last.impressions ?? 0);
  const sheets = rounds.sheets + (last.sheets ?? 0);
  return { ...last, sent: true, impressions, sheets };
}
