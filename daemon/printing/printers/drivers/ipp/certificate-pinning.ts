// Pins each printer's certificate on first use, as CUPS and ssh do. Printers sign their own certificates, so
// no authority can vouch for them (PWG 5100.13 leaves this to the site).
import { mkdir, readFile } from "node:fs/promises";
import path from "node:path";
import { Fault } from "#runtime/faults.ts";
import { isMissing, replaceFile } from "#runtime/files.ts";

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
  const pins = await readPins(file);
  let lastSave: Promise<void> = Promise.resolve();
  const save = (): Promise<void> => {
    lastSave = lastSave.catch(() => undefined).then(() => writePins(file, pins));
    return lastSave;
  };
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

async function readPins(file: string): Promise<Map<string, string>> {
  let text: string;
  try {
    text = await readFile(file, "utf8");
  } catch (error) {
    if (isMissing(error)) return new Map();
    throw new Fault("data-damaged", `${file} cannot be read`, { retry: "never", cause: error });
  }
  try {
    const entries = Object.entries(JSON.parse(text) as Record<string, unknown>);
    return new Map(entries.filter((entry): entry is [string, string] => typeof entry[1] === "string"));
  } catch (error) {
    // Do not silently start over, or anyone who can damage the file could get a new certificate trusted.
    throw new Fault("data-damaged", `${file} is not what was written; remove it to trust printers anew`, {
      retry: "never",
      cause: error,
    });
  }
}

async function writePins(file: string, pins: ReadonlyMap<string, string>): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true });
  await replaceFile(file, JSON.stringify(Object.fromEntries(pins), undefined, 1));
}
