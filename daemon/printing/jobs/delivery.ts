// Sends jobs to printers: one at a time to each, with the delivery record on disk before the first byte, a watch on stopped printers, and
// always an end with evidence. `daemon/printing/jobs/delivery-policy.ts` decides; drivers are in `daemon/printing/printers/drivers/`.
import { type Evidence, judge } from "../../domain/evidence.ts";
import type { JobId, PrinterName, ReservationId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Reservation } from "../../domain/reservation.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import type { CoverSheets } from "./cover-sheet.ts";
import { beginWatch, type DeliveryLimits, nextStep, seeProgress, usualLimits } from "./delivery-policy.ts";
import { createPrinterQueues } from "../printers/printer-queues.ts";
import { createStandstills } from "./stopped-printers.ts";
import type { JobWatcher, PrinterDevice, PrintOrder, Progress } from "../printers/drivers/contract.ts";

export interface DeliveryDeps {
  readonly clock: Clock;
  readonly log: Log;
  /** Both may throw Fault printer-failed for a printer that is not set up; `uri`: the address it had. */
  readonly addressOf: (printer: PrinterName) => string;
  readonly deviceFor: (printer: PrinterName, uri?: string) => PrinterDevice;
  /** Both durable when they resolve. */
  readonly record: {
    sending(job: JobId, record: { readonly reservation: ReservationId; readonly uri: string }): Promise<void>;
    handle(job: JobId, handle: string): Promise<void>;
  };
  /** Called with the progress of the printer that has a job now; undefined: the job is over. */
  readonly heard?: (printer: PrinterName, progress: Progress | undefined) => void;
  readonly cover?: CoverSheets;
  readonly limits?: DeliveryLimits;
}

export interface DeliveryObserver {
  readonly progress: (progress: Progress) => void;
  /** Stop and refund: the printer is asked to cancel. */
  readonly signal: AbortSignal;
  /** Aborts when the user leaves the terminal; absent without one. */
  readonly left?: AbortSignal;
}

export interface Delivery {
  /**
   * Prints a document and answers the evidence. Throws only while nothing was sent: Fault printer-failed, overloaded, or what the record
   * threw.
   */
  deliver(
    order: PrintOrder,
    job: Pick<Job, "id">,
    reservation: Pick<Reservation, "id" | "printer">,
    following: DeliveryObserver,
  ): Promise<Evidence>;
  /**
   * Asks after a restart what became of a job, at the address it was sent to, under the same policy for a stopped printer.
   * Sends nothing, so it waits for no other job: the payer's money is set aside until the answer. `stop`: the printer is told to cancel it,
   * as soon as it has answered. Throws Fault printer-failed while the printer cannot be reached.
   */
  recall(
    reservation: Pick<Reservation, "id" | "printer" | "quote">,
    handle: string | undefined,
    uri?: string,
    stop?: AbortSignal,
  ): Promise<Evidence>;
  /** Has the printer to itself, for a calibration print. */
  runExclusive<T>(
    printer: PrinterName,
    signal: AbortSignal,
    act: (device: PrinterDevice) => Promise<T>,
  ): Promise<T>;
  /** A job that waits for this printer has it next, or right after another one. False: it does not wait there. */
  next(printer: PrinterName, job: JobId, after?: JobId): boolean;
  /** Jobs that have or wait for this printer. */
  waitingAt(printer: PrinterName): number;
}

/** A driver answers an abort within its own limits (90 s for the slowest); beyond this it hangs, and nothing may hang with it. */
const driverGraceMs = 180_000;

/** Creates the delivery, with one queue for each printer. */
export function createDelivery(deps: DeliveryDeps): Delivery {
  const { clock, log, deviceFor, record } = deps;
  const limits = deps.limits ?? usualLimits;
  const queues = createPrinterQueues<PrinterName>(clock);
  const standstills = createStandstills();
  const note = (printer: PrinterName, progress: Progress | undefined): void => {
    standstills.note(printer, progress);
    deps.heard?.(printer, progress);
  };

  return {
    deliver(order, job, reservation, following) {
      const { printer } = reservation;
      const { waiting, begun } = standstills.wait(printer, following.progress);
      const print = async (): Promise<Evidence> => {
        begun();
        const uri = deps.addressOf(printer);
        const device = deviceFor(printer, uri);
        await deps.cover?.print(job.id, device, printer, following.signal);
        await record.sending(job.id, { reservation: reservation.id, uri });
        const guard = { pulled: false, over: false };
        const guarded = { ...order, document: () => guardedDocument(order, guard) };
        const started = (handle: string): Promise<void> => record.handle(job.id, handle);
        const run: Run = (watching) =>
          device.print(guarded, { ...watching, started }).catch((error: unknown) => {
            if (!guard.pulled) throw error;
            log.error("printer driver failed after bytes were sent", { error, job: job.id, printer });
            return lost("driver-failed");
          });
        const heard = (now: Progress): void => {
          note(printer, now);
          following.progress(now);
        };
        const evidence = await supervise(
          deps,
          limits,
          order.expected,
          { ...following, progress: heard },
          printer,
          run,
        ).finally(() => {
          guard.over = true;
          note(printer, undefined);
        });
        if (judge(evidence, order.expected, undefined).impressions > 0) deps.cover?.followed(job.id, printer);
        return evidence;
      };
      return queues.runExclusive(printer, following.signal, waiting, print, job.id).finally(begun);
    },

    async recall(reservation, handle, uri, stop) {
      const { id, printer, quote } = reservation;
      const expected = { impressions: quote.impressions, copies: 1, duplex: false };
      const answered = answeredFirst(stop);
      return supervise(deps, limits, expected, answered, printer, (watching) =>
        deviceFor(printer, uri).recall(id, handle, watching),
      ).finally(answered.end);
    },

    runExclusive: (printer, signal, act) =>
      queues.runExclusive(
        printer,
        signal,
        () => undefined,
        () => act(deviceFor(printer)),
      ),
    next: (printer, job, after) => queues.next(printer, job, after),
    waitingAt: (printer) => queues.length(printer),
  };
}

/** A driver that is told to stop before it has found the job asks the printer nothing, and could cancel nothing. */
function answeredFirst(
  stop: AbortSignal | undefined,
): Pick<DeliveryObserver, "progress" | "signal"> & { readonly end: () => void } {
  const cancel = new AbortController();
  let isFound = false;
  const pass = (): void => {
    if (isFound && stop?.aborted) cancel.abort();
  };
  stop?.addEventListener("abort", pass);
  const progress = (): void => {
    isFound = true;
    pass();
  };
  return { progress, signal: cancel.signal, end: () => stop?.removeEventListener("abort", pass) };
}

const lost = (reason: string): Evidence => ({
  source: "quote",
  final: "unknown",
  sent: true,
  reasons: [reason],
});

/** Notes that a byte left, so that a driver's own mistake is never taken for "nothing was sent"; gives none to a driver that was given up. */
async function* guardedDocument(
  order: PrintOrder,
  guard: { pulled: boolean; over: boolean },
): AsyncGenerator<Uint8Array> {
  for await (const chunk of order.document()) {
    if (guard.over) throw new Fault("printer-failed", "this delivery is over", { retry: "never" });
    guard.pulled = true;
    yield chunk;
  }
}

const withReasons = (evidence: Evidence, why: readonly string[]): Evidence =>
  evidence.final === "completed" || why.length === 0
    ? evidence
    : { ...evidence, reasons: [...new Set([...why, ...(evidence.reasons ?? [])])] };

type Run = (watching: Pick<JobWatcher, "progress" | "signal">) => Promise<Evidence>;

/** Runs a driver under the policy: offers, cancels, and gives up on a driver that does not end. */
async function supervise(
  { clock, log }: Pick<DeliveryDeps, "clock" | "log">,
  limits: DeliveryLimits,
  expected: PrintOrder["expected"],
  following: DeliveryObserver,
  printer: PrinterName,
  run: Run,
): Promise<Evidence> {
  const stop = new AbortController();
  const ended = new AbortController();
  let watch = { ...beginWatch(clock.monotonic(), expected, limits), left: following.left?.aborted ?? false };
  let stopTimer = (): void => undefined;
  let hung: (evidence: Evidence) => void = () => undefined;
  const hanging = new Promise<Evidence>((resolve) => (hung = resolve));

  const cancel = (why: string): void => {
    if (stop.signal.aborted) return;
    log.info("asking the printer to cancel", { printer, why });
    stop.abort(new Fault("printer-failed", why, { retry: "later" }));
    stopTimer();
    stopTimer = clock.after(driverGraceMs, () => {
      log.error("printer driver does not end", { printer });
      hung(lost("driver-hangs"));
    });
  };
  const step = (): void => {
    if (stop.signal.aborted || ended.signal.aborted) return;
    stopTimer();
    const now = clock.monotonic();
    const next = nextStep(watch, now, limits);
    if (next.do === "cancel") {
      cancel(next.why);
      return;
    }
    if (next.do === "offer") {
      watch = { ...watch, offered: true };
      following.progress({ ...latest, state: "stopped", mayStop: true });
      step();
      return;
    }
    stopTimer = clock.after(next.until - now, step);
  };
  let latest: Progress = { state: "sending" };
  /** Reasons why the printer had halted when the job was stopped: afterwards it reports only the cancellation. */
  let standstill: readonly string[] = [];
  const progress = (now: Progress): void => {
    if (ended.signal.aborted) return;
    if (!stop.signal.aborted) standstill = now.state === "stopped" ? (now.reasons ?? []) : [];
    watch = seeProgress(watch, now, clock.monotonic());
    latest = now;
    following.progress(watch.offered ? { ...now, mayStop: true } : now);
    step();
  };
  const leave = (): void => {
    watch = { ...watch, left: true };
    step();
  };
  following.signal.addEventListener("abort", () => cancel("stopped-by-person"), { signal: ended.signal });
  following.left?.addEventListener("abort", leave, { signal: ended.signal });
  try {
    step();
    if (following.signal.aborted) cancel("stopped-by-person");
    return withReasons(await Promise.race([run({ progress, signal: stop.signal }), hanging]), standstill);
  } finally {
    ended.abort();
    stopTimer();
  }
}
