// Translates a printer's five-digit status codes into states and IPP's reasons. Pure. After the manual's appendix "PJL Status Codes" and
// Lexmark's tables; the text on its display is in its own language, so only the code is read.
import type { PrinterStatus } from "./contract.ts";

/** Asleep, which some say among what halts them. */
const asleep: readonly number[] = [10_000, 30_078, 35_078, 40_000];
/** Warming up, clearing its memory, canceling, printing, data has come. */
const busy: readonly number[] = [10_003, 10_005, 10_007, 10_023, 10_024];

const known: Readonly<Record<number, string>> = {
  10006: "toner-low",
  40010: "toner-empty",
  40019: "output-area-full",
  40021: "door-open",
  40022: "media-jam",
  40038: "toner-low",
  40039: "toner-empty",
  40079: "offline",
  40096: "door-open",
};

/** Reasons by the first two digits of a code: 15 output bins, 41 paper to load, 42 and 44 jams. */
const families: Readonly<Record<number, string>> = {
  15: "output-area-full",
  41: "media-empty",
  42: "media-jam",
  44: "media-jam",
};
/** Codes that stop printing although the printer reports itself online; so do hardware errors. */
const halting: readonly number[] = [41, 42, 44, 50];
const haltingCodes: readonly number[] = [40_021, 40_022];

/** Translates a status code; undefined: it is no state of the device, such as a command that was not understood. */
export function conditionOf(code: number, online: boolean | undefined): PrinterStatus | undefined {
  const family = Math.floor(code / 1000);
  if (family < 10 || family >= 60 || (family >= 20 && family < 30) || family === 32) return undefined;
  if (asleep.includes(code)) return { state: "idle", reasons: [] };
  const stands =
    halting.includes(family) ||
    haltingCodes.includes(code) ||
    (online === undefined ? family >= 40 : !online);
  const reason =
    known[code] ?? (stands ? (families[family] ?? (family < 15 ? "offline" : undefined)) : undefined);
  return {
    state: stands ? "stopped" : busy.includes(code) ? "processing" : "idle",
    reasons: reason === undefined ? [] : [reason],
  };
}
