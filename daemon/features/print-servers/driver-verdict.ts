// Decides whether a CUPS queue would still print as before once it is redirected through a box, and how the
// box must pass its jobs on. The decision uses the box's inspection of a test document produced by the
// queue's driver.
import type { RemovedCommand } from "#domain/jobs/driver-file.ts";
import { driverLanguages, type QueueDriver } from "#domain/printers/queue-driver.ts";
import { type DriverTrial, trialPages } from "./driver-output.ts";

/** What the box found when it inspected a test document produced by a CUPS queue's printer driver. */
export interface TrialInspection {
  readonly impressions: number;
  readonly removed: readonly RemovedCommand[];
  readonly original: boolean;
}

/**
 * How the box's queue passes jobs on. If neither field is set, documents are parsed and converted like any
 * client's.
 */
export interface QueuePassing {
  readonly driver?: Omit<QueueDriver, "printers">;
  readonly raw?: true;
}

export type DriverProblem = "not-counted" | "stores" | "extra-pages";

/**
 * Returns the settings for the box's queue, or why the driver is unsuitable. `inspect` returns undefined if
 * the box cannot count a file's pages.
 */
export async function judgeDriver(
  { writes, file, driver }: DriverTrial,
  inspect: (file: Uint8Array) => Promise<TrialInspection | undefined>,
): Promise<QueuePassing | { readonly why: DriverProblem }> {
  if (writes === "none") return { raw: true };
  if (file === undefined || driver === undefined) return {};
  const found = await inspect(file);
  // Allow one extra page: a duplex driver may add a blank back, which only rendering would reveal as blank.
  if (found === undefined || (found.impressions !== trialPages && found.impressions !== trialPages + 1))
    return { why: "not-counted" };
  if (found.removed.includes("storing")) return { why: "stores" };
  if (found.removed.includes("extra-pages")) return { why: "extra-pages" };
  const language = driverLanguages.find((each) => each === writes);
  if (language !== undefined && found.original) return { driver: { ...driver, language } };
  // The box cannot pass this driver's PostScript on unchanged, and converting it would lose the driver's
  // options, so the queue is not redirected.
  return writes === "application/postscript" ? { why: "not-counted" } : {};
}
