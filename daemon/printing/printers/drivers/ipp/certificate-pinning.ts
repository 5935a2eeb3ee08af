// Pins each printer's certificate on first use, as CUPS and ssh do. Printers sign their own certificates, so
// no authority can vouch for them (PWG 5100.13 leaves this to the site).
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { z } from "zod";
import { Fault } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import { readJsonFile } from "#runtime/formats/json-file.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

export interface CertificateTrust {
  /**
   * Says whether this SHA-256 fingerprint is trusted for `authority` (host:port). The first one seen is saved
   * durably and trusted.
   */
  accept(authority: string, fingerprint: string): Promise<boolean>;
  /** Removes the pinned certificate, when an operator has replaced or reset the printer. */
  forget(authority: string): Promise<void>;
}

/** Accepts any certificate, for questions that carry no document. */
export const trustWithoutPinning: CertificateTrust = {
  accept: async () => true,
  forget: async () => undefined,
};

/**
 * Limit on pinned certificates. It is far above the number of printers at a box, because mistyped addresses
 * are pinned too.
 */
const maxPins = 10_000;

/**
 * Opens the store of pinned certificates: one JSON file that maps host:port to a fingerprint, rewritten as a
 * whole.
 */
export async function openTrust(file: string): Promise<CertificateTrust> {
  // Do not silently start over, or anyone who can damage the file could get a new certificate trusted.
  const saved = await readJsonFile(
    file,
    z.record(z.string(), z.string()),
    "Remove it to trust printers anew",
  );
  const pins = new Map(Object.entries(saved ?? {}));
  const enqueue = createSerialQueue();
  const save = (): Promise<void> => enqueue(() => writePins(file, pins));
  return {
    async accept(authority, fingerprint) {
      const pinned = pins.get(authority);
      if (pinned !== undefined) return pinned === fingerprint;
      if (pins.size >= maxPins) return false;
      pins.set(authority, fingerprint);
      try {
        await save();
      } catch (error) {
        pins.delete(authority);
        throw new Fault("disk-full", "the printer's certificate could not be written down", {
          retry: "later",
          cause: error,
        });
      }
      return true;
    },
    async forget(authority) {
      if (pins.delete(authority)) await save();
    },
  };
}

async function writePins(file: string, pins: ReadonlyMap<string, string>): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true });
  await replaceFile(file, JSON.stringify(Object.fromEntries(pins), undefined, 1));
}
