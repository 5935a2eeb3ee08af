// Prints a test page for an administrator. It is free of charge and has no job, reservation or ledger row;
// only the log records who asked for it.
import type { PrinterName, ReservationId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Capabilities, listUnsupportedFeatures } from "#domain/printers/printer-capabilities.ts";
import { listCauses } from "#domain/printers/state-reasons.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { type Clock, dateOf } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import type { Delivery } from "../jobs/delivery.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "../printers/drivers/driver-interface.ts";
import { drawFrame, toPdfString, writeSimplePdf } from "./plain-pdf.ts";

export interface TestPageDeps {
  readonly delivery: Pick<Delivery, "runExclusive">;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** How long the console waits: enough for one page on a printer that must wake up first. */
const testPageMs = 90_000;

/**
 * Prints a test page. Refuses with `test-page-not-printed` and a reason if the page did not print or the
 * outcome is unknown.
 */
export async function printTestPage(
  { delivery, clock, random, log }: TestPageDeps,
  printer: PrinterName,
  by: Actor,
): Promise<{ readonly done: true } | Refusal> {
  const signal = clock.timeout(testPageMs);
  const reference = `test-page.${uuidv7(clock.now(), random)}` as ReservationId;
  let hasStarted = false;
  const reason = await delivery
    .runExclusive(printer, signal, (device) => {
      hasStarted = true;
      return sendTestPage(device, { reference, printer, by, at: clock.now() }, signal);
    })
    .catch((error: unknown) => {
      if (!isFault(error)) throw error;
      log.warn("test page not printed", { printer, error });
      // If the printer gave no reason: the print either timed out, or never left the queue because the printer
      // was busy.
      return error.trouble ?? (hasStarted ? "timed-out" : "printer-busy");
    });
  log.info("test page", { printer, by: by.name, outcome: reason ?? "printed" });
  return reason === undefined ? { done: true } : refuse("test-page-not-printed", { name: printer, reason });
}

interface TestPageRequest {
  readonly reference: ReservationId;
  readonly printer: PrinterName;
  readonly by: Actor;
  readonly at: number;
}

/**
 * Prints the page, and returns a keyword for why it failed, or undefined on success. Throws Fault
 * printer-failed only if nothing was sent.
 */
async function sendTestPage(
  device: PrinterDevice,
  request: TestPageRequest,
  signal: AbortSignal,
): Promise<string | undefined> {
  const order = buildTestPageOrder(request, await device.capabilities(signal));
  if (order === undefined) return "calibration-no-pdf";
  let stopReason: string | undefined;
  const progress: JobWatcher["progress"] = ({ state, reasons }) => {
    if (state === "stopped") stopReason = listCauses(reasons)[0] ?? stopReason;
  };
  const { final, reasons } = await device.print(order, { signal, progress, started: async () => undefined });
  if (final === "completed") return undefined;
  return (
    stopReason ?? listCauses(reasons)[0] ?? (final === "unknown" ? "test-page-unknown" : "test-page-stopped")
  );
}

/** Builds the print order; undefined if the printer does not accept PDF. */
function buildTestPageOrder(
  { reference, printer, by, at }: TestPageRequest,
  capabilities: Capabilities,
): PrintOrder | undefined {
  const ticket = { copies: 1, sides: "one-sided", color: "auto", numberUp: 1 } as const;
  if (listUnsupportedFeatures(ticket, "application/pdf", capabilities).length > 0) return undefined;
  const bytes = buildTestPagePdf([
    `Quoin test page: ${printer}`,
    `${dateOf(at).toISOString().slice(0, 16).replace("T", " ")} UTC, asked for by ${by.name}`,
  ]);
  return {
    reference,
    format: "application/pdf",
    bytes: bytes.length,
    ticket,
    expected: { impressions: 1, copies: 1, duplex: false },
    document: async function* () {
      yield bytes;
    },
  };
}

/**
 * Draws the page: a heading, a line of text, a square of each toner, and a frame that shows whether anything
 * is cut off.
 */
function buildTestPagePdf([heading = "", line = ""]: readonly string[]): Uint8Array {
  const squares = ["0 0 0 1", "1 0 0 0", "0 1 0 0", "0 0 1 0"].map(
    (ink, i) => `${ink} k ${72 + 118 * i} 480 96 96 re f`,
  );
  return writeSimplePdf([
    [
      `BT /F 24 Tf 72 720 Td ${toPdfString(heading)} Tj /F 12 Tf 0 -32 Td ${toPdfString(line)} Tj ET`,
      ...squares,
      drawFrame(),
    ].join("\n"),
  ]);
}
