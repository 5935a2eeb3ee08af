// The printers of this box, as the API uses them: their condition, probes, calibration and test pages.

import type { Config } from "#config/index.ts";
import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Habit } from "#domain/printers/printer-habits.ts";
import type { Printer } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import { printTestPage } from "#printing/documents/test-page.ts";
import { Calibrator } from "#printing/printers/calibrator.ts";
import {
  allInterfaces,
  loopbackInterfaces,
  type SearchedInterfaces,
} from "#printing/printers/discovery/interfaces.ts";
import type { PageCounts } from "#printing/printers/hourly-counter-log.ts";
import { findOtherOpenPorts, type OpenPort } from "#printing/printers/open-ports.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import type { TrialWatcher } from "#printing/printers/trial-watcher.ts";
import type { Printing } from "#printing/start.ts";
import { checkFolderAddress } from "#runtime/outgoing/address-guard.ts";
import { isReachable, type ListenAddresses } from "#settings/listen-addresses.ts";

export interface Printers
  extends Pick<
    PrinterMonitor,
    "condition" | "conditions" | "refuses" | "readMeter" | "pollNow" | "identify" | "verify"
  > {
  /** Finds other ports on which the printer accepts documents from anyone, bypassing the box. */
  openPorts(printer: Pick<Printer, "uri">): Promise<readonly OpenPort[]>;
  /** Returns a device's page counter readings of the last days, or undefined if it reports no counter. */
  readonly counted: PageCounts["of"];
  /**
   * Queries a newly set up printer and records its capabilities. Whichever TLS certificate the printer
   * presents now is trusted. If the query fails, throws a `Fault` with the code "printer-failed".
   */
  readonly probe: PrinterMonitor["probeAndTrust"];
  /** Prints test pages to learn whether the printer prints, how it counts and what it ignores. */
  readonly calibrate: Calibrator["calibrate"];
  /** Records what a person saw of the test pages. */
  readonly answerCalibration: Calibrator["answer"];
  /** Lists a printer's habits, also those that this box could not store yet. */
  habitsOf(printer: PrinterName): readonly Habit[];
  /** Prints a free test page, and resolves when the printer reports that the job has ended. */
  testPage(printer: PrinterName, by: Actor): Promise<{ readonly done: true } | Refusal>;
  /**
   * Calls `changed` whenever a printer's condition changes (stopped, unreachable, ready again). Returns a
   * function that unsubscribes.
   */
  follow(changed: () => void): () => void;
}

/**
 * Chooses the network interfaces on which to search for printers. A box that listens only on loopback never
 * searches the network.
 */
export const chooseSearchInterfaces = ({
  listen,
  config,
}: {
  readonly listen: ListenAddresses;
  readonly config: Config;
}): SearchedInterfaces => (isReachable(listen, config) ? allInterfaces : loopbackInterfaces);

export function createPrinterAccess(
  { data, box, accounting, clock, random, log }: Core,
  printing: Printing,
  trialLog?: TrialWatcher,
): Printers {
  const { monitor, delivery, pages, follow } = printing;
  const calibrator = new Calibrator({
    accounting,
    box,
    monitor,
    delivery,
    clock,
    random,
    log: log.child("printers"),
    trialLog,
  });
  return {
    refuses: (uri) => monitor.refuses(uri) ?? checkFolderAddress(uri, data),
    condition: (name) => monitor.condition(name),
    conditions: () => monitor.conditions(),
    pollNow: (name) => monitor.pollNow(name),
    identify: (uri) => monitor.identify(uri),
    verify: (name) => monitor.verify(name),
    readMeter: (name, signal) => monitor.readMeter(name, signal),
    openPorts: (printer) => findOtherOpenPorts(printer, printing.guard, clock),
    counted: (device) => pages.of(device),
    probe: (name) => monitor.probeAndTrust(name),
    calibrate: (name, request) => calibrator.calibrate(name, request),
    answerCalibration: (name, answers) => calibrator.answer(name, answers),
    habitsOf: (name) => monitor.habits.of(name),
    testPage: (name, by) => printTestPage({ delivery, clock, random, log: log.child("printers") }, name, by),
    follow,
  };
}
