// Keeps on disk the readings that the cluster has not taken yet, because this box is cut off.
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Core } from "#core.ts";
import { isSoundReading, type MeterReading } from "#domain/printers/meter-reading.ts";
import { isMissing, replaceFile } from "#runtime/files.ts";

/** Twenty printers for a hundred days. */
export const maxWaitingReadings = 2_000;

const fileOf = (data: string): string => join(data, "meter-readings.json");

export async function loadWaitingReadings({
  data,
  log,
}: Pick<Core, "data" | "log">): Promise<MeterReading[]> {
  try {
    return (JSON.parse(await readFile(fileOf(data), "utf8")) as MeterReading[]).filter(isSoundReading);
  } catch (error) {
    if (!isMissing(error))
      log.warn("the meter readings that waited for the cluster cannot be read", { error });
    return [];
  }
}

export const saveWaitingReadings = (data: string, readings: readonly MeterReading[]): Promise<void> =>
  readings.length === 0
    ? rm(fileOf(data), { force: true })
    : replaceFile(fileOf(data), JSON.stringify(readings));
