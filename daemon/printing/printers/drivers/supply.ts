// Turns a printer's report of one toner, ink or waste box into a supply as users see it. Pure. Levels below 0 are no levels (RFC 3805,
// prtMarkerSuppliesLevel): -1 other, -2 unknown, -3 some is left.
import { defined } from "../../../domain/defined.ts";
import { lowPercent, type Supply } from "../../../domain/printing.ts";
import { cut, printable } from "./printer-text.ts";

/** A press has a dozen; more is no printer's, and would be kept and shown for each. */
export const mostSupplies = 32;
const longestName = 80;
/** Limit of colours, for a cartridge that holds several. */
const mostColors = 4;

export const namedColors: Readonly<Record<string, string>> = {
  black: "#000000",
  cyan: "#00ffff",
  magenta: "#ff00ff",
  yellow: "#ffff00",
};

export interface ReportedSupply {
  readonly name: string;
  /** Level in percent, as are `low` and `high`. */
  readonly level: number | undefined;
  readonly low: number | undefined;
  readonly high: number | undefined;
  readonly colors: readonly string[];
  readonly waste: boolean;
}

/**
 * Makes a supply of a printer's report. A waste box is judged only by a printer that says from which level on it is full: some count what
 * is in it, others the room that is left (RFC 3805).
 */
export function supplyOf({ name, level, low = lowPercent, high, colors, waste }: ReportedSupply): Supply {
  const percent = level !== undefined && level >= 0 && level <= 100 ? level : undefined;
  const isLow =
    percent !== undefined && (waste ? high !== undefined && high > 0 && percent >= high : percent <= low);
  return {
    name: cut(printable(name), longestName),
    ...defined({ level: percent }),
    ...(level === -3 ? { some: true } : {}),
    ...(isLow ? { low: true } : {}),
    ...(waste ? { waste: true } : {}),
    colors: colors.slice(0, mostColors).map((color) => color.toLowerCase()),
  };
}
