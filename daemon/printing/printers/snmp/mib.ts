// Reads the Printer MIB (RFC 3805) and the Host Resources MIB (RFC 2790) by their columns. Pure.
import type { PaperLevel } from "../../../domain/paper-level.ts";
import type { LifeCount, Supply } from "../../../domain/printing.ts";
import { paperLevelsOf, type ReportedTray } from "../drivers/paper-level.ts";
import { cut, printable } from "../drivers/printer-text.ts";
import { namedColors, supplyOf } from "../drivers/supply.ts";
import type { Value } from "./ber.ts";
import type { Rows } from "./codec.ts";

const device = "1.3.6.1.2.1.25.3.2.1";
const printer = "1.3.6.1.2.1.25.3.5.1";
const marker = "1.3.6.1.2.1.43.10.2.1";
const supplies = "1.3.6.1.2.1.43.11.1.1";
const colorants = "1.3.6.1.2.1.43.12.1.1";
const alerts = "1.3.6.1.2.1.43.18.1.1";

/** Each table's columns, in the order in which they are read below. */
export const columns = {
  /** hrDeviceDescr, hrDeviceStatus, hrPrinterStatus, hrPrinterDetectedErrorState */
  state: [`${device}.3`, `${device}.5`, `${printer}.1`, `${printer}.2`],
  /** prtMarkerCounterUnit, prtMarkerLifeCount */
  counters: [`${marker}.3`, `${marker}.4`],
  /** sysObjectID */
  maker: ["1.3.6.1.2.1.1.2"],
  /** ColorantIndex, Class, Description, MaxCapacity, Level */
  supplies: [3, 4, 6, 8, 9].map((column) => `${supplies}.${column}`),
  /** prtMarkerColorantValue */
  colorants: [`${colorants}.4`],
  /** prtInputTable: CapacityUnit, MaxCapacity, CurrentLevel, Name, Description */
  trays: [8, 9, 10, 13, 18].map((column) => `1.3.6.1.2.1.43.8.2.1.${column}`),
  /** SeverityLevel, Code, Description */
  alerts: [2, 7, 8].map((column) => `${alerts}.${column}`),
} as const;

export interface PrinterState {
  readonly model: string;
  readonly state: "idle" | "processing" | "stopped";
  readonly reasons: readonly string[];
}

/** hrPrinterDetectedErrorState, bit by bit, in IPP's words (PWG 5100.9). */
const errors: readonly (string | undefined)[] = [
  "media-low",
  "media-empty",
  "toner-low",
  "toner-empty",
  "door-open",
  "media-jam",
  "offline",
  "service-needed",
  "input-tray-missing",
  "output-tray-missing",
  "marker-supply-missing",
  "output-area-almost-full",
  "output-area-full",
  "media-empty",
  undefined,
];

/** hrDeviceStatus: what only warns prints on. */
const down = 5;
/** hrPrinterStatus. */
const printing = 4;
const warmingUp = 5;

/**
 * Reads a printer's state from the rows of its devices; undefined: none is a printer. Where there are several, the first is what users see.
 */
export function readState(rows: Rows): PrinterState | undefined {
  const row = [...rows.values()].find(([, , status, error]) => status !== undefined || error !== undefined);
  if (row === undefined) return undefined;
  const [model, condition, status, error] = row;
  const bits = error instanceof Uint8Array ? error : new Uint8Array();
  const reasons = errors
    .filter((_, bit) => ((bits[bit >> 3] ?? 0) & (0x80 >> (bit & 7))) !== 0)
    .filter((word) => word !== undefined);
  const state =
    condition === down ? "stopped" : status === printing || status === warmingUp ? "processing" : "idle";
  return { model: textIn(model, 127), state, reasons: [...new Set(reasons)] };
}

/** prtMarkerSuppliesClass: a receptacle that is filled. */
const filled = 4;

/** Reads supplies from the rows of the supplies' table, with their colours from those of the colorants' table. */
export function readSupplies(rows: Rows, colors: Rows): Supply[] {
  return [...rows].flatMap(([index, [colorant, kind, description, most, level]]): Supply[] => {
    if (typeof level !== "number") return [];
    const device = index.split(".")[0];
    const color = namedColors[textIn(colors.get(`${device}.${colorant}`)?.[0], 40).toLowerCase()];
    const waste = kind === filled;
    const share = shareOf(level, most);
    return [
      supplyOf({
        name: textIn(description, 255),
        // A receptacle reports the room that is left.
        level: waste && share !== undefined && share >= 0 ? 100 - share : share,
        low: undefined,
        high: undefined,
        waste,
        colors: color === undefined || waste ? [] : [color],
      }),
    ];
  });
}

/** A level in percent; one below 0 is a code, and stays as it is. */
function shareOf(level: number, most: Value): number | undefined {
  if (level < 0) return level;
  return typeof most === "number" && most > 0 ? Math.min(100, Math.round((level * 100) / most)) : undefined;
}

/** PrtCapacityUnitTC; rolls are measured in lengths. */
const capacityUnits: Readonly<Record<number, ReportedTray["unit"]>> = { 8: "sheets", 19: "percent" };

/** Reads paper levels from the rows of the input trays' table. Kyocera names its trays in their description only. */
export const readTrays = (rows: Rows): PaperLevel[] =>
  paperLevelsOf(
    [...rows]
      .sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }))
      .map(([, [unit, capacity, level, name, description]]) => ({
        name: textIn(name, 63).trim() || textIn(description, 255),
        level: typeof level === "number" ? level : undefined,
        capacity: typeof capacity === "number" ? capacity : undefined,
        unit: typeof unit === "number" ? capacityUnits[unit] : undefined,
      })),
  );

/** prtMarkerCounterUnit; others count ink dots, lines or hours. */
const units: Readonly<Record<number, LifeCount["unit"]>> = { 7: "impressions", 8: "sheets" };

/** Life count of the first marker that counts: a printer with several counts every page at each. */
export function readLifeCount(rows: Rows): LifeCount | undefined {
  for (const [unit, count] of rows.values()) {
    const word = typeof unit === "number" ? units[unit] : undefined;
    if (word !== undefined && typeof count === "number" && count >= 0) return { unit: word, count };
  }
  return undefined;
}

/** prtAlertCode, as far as it says more than the error state does. */
const codes: Readonly<Record<number, string>> = {
  3: "cover-open",
  5: "interlock-open",
  8: "media-jam",
  501: "door-open",
  801: "input-tray-missing",
  807: "media-low",
  808: "media-empty",
  809: "media-needed",
  810: "media-needed",
  901: "output-tray-missing",
  902: "output-area-almost-full",
  903: "output-area-full",
  1101: "toner-empty",
  1102: "marker-supply-empty",
  1104: "toner-low",
  1105: "marker-supply-low",
  1107: "marker-waste-almost-full",
  1108: "marker-waste-almost-full",
  1109: "marker-waste-full",
  1110: "marker-waste-full",
};

/** prtAlertSeverityLevel: what stops the printer. */
const critical = 3;

/** Alerts in IPP's words; one that stops the printer and has no such word is given in its own. */
export function readAlerts(rows: Rows): string[] {
  const told = [...rows.values()].flatMap(([severity, code, description]) => {
    const word = typeof code === "number" ? codes[code] : undefined;
    return word ?? (severity === critical ? textIn(description, 80) : "");
  });
  return [...new Set(told)].filter((word) => word !== "");
}

const loose = new TextDecoder();
/** Cut before it is read: the printer chose its length. */
const textIn = (value: Value, octets: number): string =>
  value instanceof Uint8Array ? cut(printable(loose.decode(value.subarray(0, octets))), octets) : "";
