// Reads toner and ink levels of Brother printers, which report only "some left" in the Printer MIB and keep
// the real levels in private records. Pure. The layout is unpublished; it is taken from the recordings of the
// project bieniu/brother.
import type { Supply } from "#domain/printers/printer-supply.ts";
import { maxSupplies, namedColors, toSupply } from "../drivers/supply.ts";
import type { SnmpValue } from "./ber.ts";

/**
 * The OID of Brother's maintenance data. It is one octet string of records (tag, byte 01, length, value),
 * ending with FF.
 */
export const brotherMaintenanceOid = "1.3.6.1.4.1.2435.2.3.9.4.2.1.5.5.8.0";

const colors = ["black", "cyan", "magenta", "yellow"] as const;

/** Percent left, by colour. */
export type TonerLevels = ReadonlyMap<(typeof colors)[number], number>;

/**
 * The tags that mark the black level in Brother's maintenance data. The next three tag numbers are cyan,
 * magenta and yellow. Older inkjets use the tags that start at the second value.
 */
const blackTags = [0x6f, 0xa1] as const;

/** Reads the levels from the maintenance records; empty for other makes, and for models that have none. */
export function readBrotherLevels(records: SnmpValue): TonerLevels {
  const levels = new Map<(typeof colors)[number], number>();
  if (!(records instanceof Uint8Array)) return levels;
  for (let at = 0; records[at + 1] === 1;) {
    const tag = records[at] ?? 0;
    const end = at + 3 + (records[at + 2] ?? 0);
    if (end > records.length) break;
    const color = blackTags.map((black) => colors[tag - black]).find((each) => each !== undefined);
    const percent = decodePercent(Buffer.from(records.subarray(at + 3, end)));
    if (color !== undefined && percent <= 100) levels.set(color, Math.round(percent));
    at = end;
  }
  return levels;
}

/**
 * Decodes a toner or ink level to a percentage. A four-byte value is in hundredths of a percent. In a
 * two-byte value, the first byte is the amount left and the second is the amount in a full cartridge. A value
 * of any other length is not a level.
 */
function decodePercent(value: Buffer): number {
  if (value.length === 4) return value.readUInt32BE() / 100;
  return value.length === 2 ? (value.readUInt8(0) * 100) / value.readUInt8(1) : Number.NaN;
}

const isCartridge = ({ name, waste }: Supply): boolean => !waste && !/drum|belt|fuser|waste/i.test(name);

/** Says whether the standard supply list has no cartridge, or one without a level. */
export const lacksTonerLevel = (supplies: readonly Supply[]): boolean =>
  !supplies.some(isCartridge) || supplies.some((supply) => isCartridge(supply) && supply.level === undefined);

/** Fills in the missing cartridge levels by colour, and adds cartridges that the list lacks. */
export function withTonerLevels(supplies: readonly Supply[], levels: TonerLevels): readonly Supply[] {
  let merged = supplies;
  for (const [color, level] of levels) {
    const ink = namedColors[color] ?? "";
    const isOfColor = (supply: Supply): boolean =>
      isCartridge(supply) && (supply.colors.join() === ink || supply.name.toLowerCase().includes(color));
    const buildSupply = (name: string): Supply =>
      toSupply({ name, level, low: undefined, high: undefined, colors: [ink], waste: false });
    merged = merged.some(isOfColor)
      ? merged.map((supply) =>
          isOfColor(supply) && supply.level === undefined ? buildSupply(supply.name) : supply,
        )
      : [...merged, buildSupply(`${color} cartridge`)];
  }
  return merged.slice(0, maxSupplies);
}
