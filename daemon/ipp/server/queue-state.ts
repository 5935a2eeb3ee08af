// Computes a queue's `printer-state`. Only a queue that prints directly reports its printer as busy or
// stopped. A pull queue holds jobs until their owners release them, so it accepts jobs whatever its printers
// are doing. This matters because Android sends nothing to a busy printer and gives up after some minutes.
import { isPrinterStalled } from "#domain/printers/pool.ts";
import type { Queue } from "#domain/printers/printing.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";

export interface QueueState {
  readonly state: "idle" | "processing" | "stopped";
  readonly reasons: readonly string[];
}

/** The state reason for an unreachable printer that the box keeps trying to reach (RFC 8011 §5.4.12). */
const unreachableReason = "connecting-to-device";

/**
 * Derives a queue's `printer-state` and state reasons from whether it is paused, its mode, and its printers'
 * conditions. A queue with several printers counts as stopped only when all of them are stopped.
 */
export function computeQueueState(
  queue: Queue,
  conditions: readonly PrinterCondition[],
  processing: boolean,
): QueueState {
  if (queue.pausedSince === 0) return { state: "stopped", reasons: ["paused"] };
  const holdReasons = queue.pausedSince ? ["hold-new-jobs"] : [];
  const printer = conditions.find((each) => !isPrinterStalled(each)) ?? conditions[0];
  const activeState = processing && queue.mode !== "pull" ? "processing" : "idle";
  if (queue.mode === "pull" || printer === undefined) return { state: activeState, reasons: holdReasons };
  if (printer.state === "unreachable")
    return {
      state: "stopped",
      reasons: [printer.reasons.length === 0 ? unreachableReason : "other", ...holdReasons],
    };
  return {
    state: printer.state === "stopped" ? "stopped" : activeState,
    reasons: [...printer.reasons, ...holdReasons],
  };
}
