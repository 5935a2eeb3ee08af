// Prepares a process for walking: a folder in memory for its boxes, the fence around them, and their inspector.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hourMs } from "#domain/time-units.ts";
import { createInspection, type Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { scratchFolder } from "#runtime/sandbox.ts";
import { keepHeapRoomy } from "#test/runner/roomy-heap.ts";
import { type Fence, raiseFence } from "./fence.ts";

export interface Ground {
  /** The folder in which all sites of this process are made. */
  readonly folder: string;
  readonly fence: Fence;
  /** All boxes share it, because starting an inspector takes longer than a short life. */
  readonly inspection: Inspection;
}

export function prepareGround(): Ground {
  // Loading the daemon takes longer than a short walk.
  flushCompileCache();
  const folder = mkdtempSync(join(existsSync(scratchFolder) ? scratchFolder : tmpdir(), "quoin-walk-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  // A drawn word may be taken for a file's name.
  process.chdir(folder);
  process.umask(0o077);
  keepHeapRoomy();
  const settings = { inspectors: 1, idleMs: hourMs };
  const inspection = createInspection({ clock: systemClock, log: createLog({ level: "warn" }), settings });
  return { folder, fence: raiseFence(folder), inspection: { ...inspection, pause: () => () => undefined } };
}
