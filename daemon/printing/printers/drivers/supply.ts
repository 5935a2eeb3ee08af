// Converts a printer's report of one toner, ink or waste container to a supply as users see it. Pure. A
// negative level is a code (RFC 3805, prtMarkerSuppliesLevel): -1 other, -2 unknown, -3 some left.
import { defined } from "#domain/defined.ts";
import { lowSupplyPercent, type Supply } from "#domain/printers/printer-supply.ts";
import { toPrintableLine, truncateToBytes } from "./printer-text.ts";

/** Even a press has only a dozen supplies, and each one is stored and shown. */
export const maxSupplies = 32;
const maxNameBytes = 80;
/** Limit of colours, for a cartridge that holds several. */
const maxColors = 4;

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
 * Builds a supply (a toner, ink or waste container) from a printer's report. A waste container is flagged as
 * full only if the printer states the level at which it is full. The level alone is ambiguous: some printers
 * report how full the container is, and others how much space is left (RFC 3805).
 */
export function toSupply({
  name,
  level,
  low = lowSupplyPercent,
  high,
  colors,
  waste,
}: ReportedSupply): Supply {
  const percent = level !== undefined && level >= 0 && level <= 100 ? level : undefined;
  const isLow =
    percent !== undefined && (waste ? high !== undefined && high > 0 && percent >= high : percent <= low);
  return {
    name: truncateToBytes(toPrintableLine(name), maxNameBytes),
    ...defined({ level: percent }),
    ...(level === -3 ? { some: true } : {}),
    ...(isLow ? { low: true } : {}),
    ...(waste ? { waste: true } : {}),
    colors: colors.slice(0, maxColors).map((color) => color.toLowerCase()),
  };
}
