// Decides a queue's printer-state. A queue that waits for cards takes jobs whatever its printers do, so only a queue that prints by itself
// is busy, or stops, with its printer: Android sends nothing to a busy one, and gives up after some minutes.
import { standsStill } from "../../domain/pool.ts";
import type { Queue } from "../../domain/printing.ts";
import type { PrinterCondition } from "../../printing/printers/printer-monitor.ts";

export interface QueueState {
  readonly state: "idle" | "processing" | "stopped";
  readonly reasons: readonly string[];
}

/** RFC 8011 §5.4.12: the box goes on trying to reach it. */
const silent = "connecting-to-device";

/** A queue's printer-state and its reasons, from its pause, its mode and its printer. A pool stops only with its last printer. */
export function queueState(
  queue: Queue,
  conditions: readonly PrinterCondition[],
  processing: boolean,
): QueueState {
  if (queue.pausedSince === 0) return { state: "stopped", reasons: ["paused"] };
  const held = queue.pausedSince ? ["hold-new-jobs"] : [];
  const printer = conditions.find((each) => !standsStill(each)) ?? conditions[0];
  const working = processing && queue.mode !== "pull" ? "processing" : "idle";
  if (queue.mode === "pull" || printer === undefined) return { state: working, reasons: held };
  if (printer.state === "unreachable") return { state: "stopped", reasons: [silent, ...held] };
  return { state: printer.state === "stopped" ? "stopped" : working, reasons: [...printer.reasons, ...held] };
}
