// Keeps on disk the readings that the cluster has not taken yet: those that wait while this box is cut off, and each
// device's latest, which is recorded only if it turns out to be the machine's last.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { Core } from "#core.ts";
import { isSoundReading, type MeterReading } from "#domain/printers/meter-reading.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, storedObject } from "#runtime/formats/json-file.ts";

export interface WaitingReading extends MeterReading {
  readonly isClosing?: true;
}

/** Twenty printers for a hundred days. */
export const maxWaitingReadings = 2_000;

export class ReadingsFile {
  readonly #path: string;
  #saved: readonly WaitingReading[] = [];

  constructor(data: string, name: "meter-readings.json" | "latest-meter-readings.json") {
    this.#path = join(data, name);
  }

  async load(log: Core["log"]): Promise<WaitingReading[]> {
    const reading = storedObject<WaitingReading>({ printer: z.string(), day: z.string(), at: z.number() });
    this.#saved =
      (await readDispensableFile(this.#path, z.array(reading), log))?.filter(isSoundReading) ?? [];
    return [...this.#saved];
  }

  /** Writes nothing if the file has these readings already. */
  async save(readings: readonly WaitingReading[]): Promise<void> {
    if (
      readings.length === this.#saved.length &&
      readings.every((each, place) => each === this.#saved[place])
    )
      return;
    await (readings.length === 0
      ? rm(this.#path, { force: true })
      : replaceFile(this.#path, JSON.stringify(readings)));
    this.#saved = readings;
  }
}
