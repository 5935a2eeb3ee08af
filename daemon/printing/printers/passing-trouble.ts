// Waits out trouble that passes, while a printer has no job of a print yet: it is busy, asleep or out of paper, or it
// drops the line. This holds for every protocol and every kind of queue. The caller's signal ends the wait for a printer
// that answers (`daemon/printing/jobs/stopped-print-policy.ts`).
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault, isFault, type PrinterTrouble } from "#runtime/faults.ts";
import type { JobWatcher, PrinterDevice, PrinterStatus, PrintOrder } from "./drivers/driver-interface.ts";

export interface PassingTroubleDeps {
  readonly clock: Clock;
  /** Since when the printer has not answered the box's polls (monotonic ms); undefined if it answered the last. */
  readonly silentSince?: () => number | undefined;
}

/** Long enough for a copier to wake up or restart. A printer that is silent for longer is switched off. */
export const maxSilenceMs = 90_000;
/** A printer that is not stopped gets this long to recover from an error of its own, or from garbled answers. */
const maxErrorMs = 15_000;
const minPauseMs = 250;
const maxPauseMs = 5_000;
const statusTimeoutMs = 5_000;

const passingTroubles: readonly (PrinterTrouble | undefined)[] = [
  "printer-unreachable",
  "printer-busy",
  "printer-not-accepting",
  "printer-error",
  "printer-garbled",
];

/** Wraps a device, so that a print, and the question before a test print, is tried again while the trouble may pass. */
export const withPassingTroubleWaitedOut = (
  device: PrinterDevice,
  deps: PassingTroubleDeps,
): PrinterDevice => ({
  ...device,
  capabilities: (signal) =>
    waitOut(device, deps, { signal, progress: () => undefined }, () =>
      device.capabilities(signal).catch(keepPassing),
    ),
  print: (order, watcher) =>
    waitOut(device, deps, watcher, (last) => tryToPrint(device, order, watcher, last)),
});

/** Repeats `attempt` for as long as it returns a Fault. Throws the last one. */
async function waitOut<T>(
  device: PrinterDevice,
  { clock, silentSince }: PassingTroubleDeps,
  { signal, progress }: Pick<JobWatcher, "signal" | "progress">,
  attempt: (last: Fault | undefined) => Promise<T | Fault>,
): Promise<T> {
  let last: { readonly fault: Fault; readonly since: number } | undefined;
  for (let pauseMs = minPauseMs; ; pauseMs = Math.min(maxPauseMs, pauseMs * 2)) {
    const triedAt = clock.monotonic();
    const outcome = await attempt(last?.fault);
    if (!(outcome instanceof Fault)) return outcome;
    // A request that the box itself broke off says nothing about the printer.
    if (signal.aborted) throw last?.fault ?? outcome;
    const isSilent = outcome.trouble === "printer-unreachable";
    const status = isSilent ? undefined : await askStatus(device, clock, signal);
    const firstSince = isSilent && !last ? Math.min(triedAt, silentSince?.() ?? triedAt) : triedAt;
    const since = last !== undefined && last.fault.trouble === outcome.trouble ? last.since : firstSince;
    const fault = status?.state === "stopped" ? withOwnReasons(outcome, status.reasons) : outcome;
    last = { fault, since };
    if (clock.monotonic() - since >= limitOf(outcome, status)) throw fault;
    // A printer that is at work on another sender's job is in no trouble.
    const reasons = [...(fault.reasons ?? []), outcome.trouble ?? outcome.code];
    progress({ state: "waiting", ...(status?.state === "processing" ? {} : { reasons }) });
    await clock.sleep(pauseMs, signal).catch(() => undefined);
    if (signal.aborted) throw fault;
  }
}

/** Returns a trouble that may pass, and throws any other error. */
function keepPassing(error: unknown): Fault {
  if (isFault(error, "printer-failed") && error.retry !== "never" && passingTroubles.includes(error.trouble))
    return error;
  throw error;
}

/** Once the driver has read a byte that the printer did not refuse, no trouble counts as passing. */
function tryToPrint(
  device: PrinterDevice,
  order: PrintOrder,
  watcher: JobWatcher,
  last: Fault | undefined,
): Promise<Evidence | Fault> {
  let mayHavePrinted = false;
  async function* document(): AsyncIterable<Uint8Array> {
    for await (const chunk of order.document()) {
      // The printer has woken. Some drivers report nothing until it has the whole document.
      if (!mayHavePrinted && last?.trouble === "printer-unreachable") watcher.progress({ state: "sending" });
      mayHavePrinted = true;
      yield chunk;
    }
  }
  const refused = async (): Promise<void> => {
    await watcher.refused?.();
    mayHavePrinted = false;
  };
  return device
    .print({ ...order, document }, { ...watcher, refused })
    .catch((error: unknown) => (mayHavePrinted ? Promise.reject(error) : keepPassing(error)));
}

function limitOf({ trouble }: Fault, status: PrinterStatus | undefined): number {
  if (trouble === "printer-unreachable") return maxSilenceMs;
  const isOwnError =
    (trouble === "printer-error" || trouble === "printer-garbled") && status?.state !== "stopped";
  return isOwnError ? maxErrorMs : Number.POSITIVE_INFINITY;
}

const askStatus = (
  device: PrinterDevice,
  clock: Clock,
  signal: AbortSignal,
): Promise<PrinterStatus | undefined> =>
  device.status(AbortSignal.any([signal, clock.timeout(statusTimeoutMs)])).catch((error: unknown) => {
    if (isFault(error)) return undefined;
    throw error;
  });

const withOwnReasons = (fault: Fault, reasons: readonly string[]): Fault =>
  new Fault(fault.code, fault.message, { retry: fault.retry, trouble: fault.trouble, reasons, cause: fault });
