// Keeps on disk the readings that the cluster has not taken yet, because this box is cut off.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { Core } from "#core.ts";
import { isSoundReading, type MeterReading } from "#domain/printers/meter-reading.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, storedObject } from "#runtime/formats/json-file.ts";

/** Twenty printers for a hundred days. */
export const maxWaitingReadings = 2_000;

const fileOf = (data: string): string => join(data, "meter-readings.json");

export async function loadWaitingReadings({
  data,
  log,
}: Pick<Core, "data" | "log">): Promise<MeterReading[]> {
  const reading = storedObject<MeterReading>({ printer: z.string(), day: z.string(), at: z.number() });
  return (await readDispensableFile(fileOf(data), z.array(reading), log))?.filter(isSoundReading) ?? [];
}

export const saveWaitingReadings = (data: string, readings: readonly MeterReading[]): Promise<void> =>
  readings.length === 0
    ? rm(fileOf(data), { force: true })
    : replaceFile(fileOf(data), JSON.stringify(readings));
