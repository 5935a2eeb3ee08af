// Reads toner and ink of Brother printers, which report only "some is left" in the Printer MIB and keep the levels in records of their own.
// Pure. The layout is not published; it is taken from the recordings of the project bieniu/brother.
import type { Supply } from "../../../domain/printing.ts";
import { mostSupplies, namedColors, supplyOf } from "../drivers/supply.ts";
import type { Value } from "./ber.ts";

/** One octet string of records: a tag, the byte 01, a length, and a value of that length. FF ends it. */
export const brotherMaintenance = "1.3.6.1.4.1.2435.2.3.9.4.2.1.5.5.8.0";

const colors = ["black", "cyan", "magenta", "yellow"] as const;

/** Percent left, by colour. */
export type TonerLevels = ReadonlyMap<(typeof colors)[number], number>;

/** Tags of the black level; the other colours follow in their order. Older inkjets use the second. */
const blackTags = [0x6f, 0xa1] as const;

/** Reads the levels among the maintenance records; empty for another maker's printer, and for models that keep none. */
export function readBrotherLevels(records: Value): TonerLevels {
  const levels = new Map<(typeof colors)[number], number>();
  if (!(records instanceof Uint8Array)) return levels;
  for (let at = 0; records[at + 1] === 1; ) {
    const tag = records[at] ?? 0;
    const end = at + 3 + (records[at + 2] ?? 0);
    if (end > records.length) break;
    const color = blackTags.map((black) => colors[tag - black]).find((each) => each !== undefined);
    const percent = percentIn(Buffer.from(records.subarray(at + 3, end)));
    if (color !== undefined && percent <= 100) levels.set(color, Math.round(percent));
    at = end;
  }
  return levels;
}

/** Four bytes are hundredths of a percent; two are steps left and steps of a full cartridge. Any other length is not a level. */
function percentIn(value: Buffer): number {
  if (value.length === 4) return value.readUInt32BE() / 100;
  return value.length === 2 ? (value.readUInt8(0) * 100) / value.readUInt8(1) : Number.NaN;
}

const isCartridge = ({ name, waste }: Supply): boolean => !waste && !/drum|belt|fuser|waste/i.test(name);

/** Says whether the printer's own list leaves a cartridge without a level. */
export const lacksTonerLevel = (supplies: readonly Supply[]): boolean =>
  !supplies.some(isCartridge) || supplies.some((supply) => isCartridge(supply) && supply.level === undefined);

/** Gives each cartridge without a level that of its colour, and adds the cartridges that the list lacks. */
export function withTonerLevels(supplies: readonly Supply[], levels: TonerLevels): readonly Supply[] {
  let all = supplies;
  for (const [color, level] of levels) {
    const ink = namedColors[color] ?? "";
    const isOfColor = (supply: Supply): boolean =>
      isCartridge(supply) && (supply.colors.join() === ink || supply.name.toLowerCase().includes(color));
    const measured = (name: string): Supply =>
      supplyOf({ name, level, low: undefined, high: undefined, colors: [ink], waste: false });
    all = all.some(isOfColor)
      ? all.map((supply) =>
          isOfColor(supply) && supply.level === undefined ? measured(supply.name) : supply,
        )
      : [...all, measured(`${color} cartridge`)];
  }
  return all.slice(0, mostSupplies);
}
