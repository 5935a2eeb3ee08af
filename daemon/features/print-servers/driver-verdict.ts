// Decides from the box's inspection of a driver's trial document whether its queue would print as before, and how the box has to pass it on.
import type { RemovedCommand } from "../../domain/driver-file.ts";
import { driverLanguages, type QueueDriver } from "../../domain/queue-driver.ts";
import { type DriverTrial, trialPages } from "./driver-output.ts";

/** Result of the box's inspection of a trial document. */
export interface TrialInspection {
  readonly impressions: number;
  readonly removed: readonly RemovedCommand[];
  readonly original: boolean;
}

/** Settings of the queue at the box. Without either, its documents are read and converted like any client's. */
export interface QueuePassing {
  readonly driver?: Omit<QueueDriver, "printers">;
  readonly raw?: true;
}

export type DriverProblem = "not-counted" | "stores" | "extra-pages";

/** `inspect` answers undefined for a document that the box cannot count. */
export async function judgeDriver(
  { writes, file, driver }: DriverTrial,
  inspect: (file: Uint8Array) => Promise<TrialInspection | undefined>,
): Promise<QueuePassing | { readonly why: DriverProblem }> {
  if (writes === "none") return { raw: true };
  if (file === undefined || driver === undefined) return {};
  const found = await inspect(file);
  // A driver that prints on both sides may add a blank back, which only a drawn page shows as one.
  if (found === undefined || (found.impressions !== trialPages && found.impressions !== trialPages + 1))
    return { why: "not-counted" };
  if (found.removed.includes("storing")) return { why: "stores" };
  if (found.removed.includes("extra-pages")) return { why: "extra-pages" };
  const language = driverLanguages.find((each) => each === writes);
  if (language !== undefined && found.original) return { driver: { ...driver, language } };
  // A converted PostScript file would lose its driver's options.
  return writes === "application/postscript" ? { why: "not-counted" } : {};
}
